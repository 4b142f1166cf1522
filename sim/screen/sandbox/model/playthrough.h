#pragma once
// One run of a sandbox scenario, as far as it has been played. It stores no trace: only the present
// state of the cluster, and what the account needs.

#include "core/trace/event_sink.h"
#include "sim/events/record_index.h"
#include "sim/judge/view/history/history_writer.h"
#include "sim/screen/sandbox/model/live_account.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::sandbox {

/// A fault that has fired.
struct Firing {
    core::Instant time;
    std::string action;  ///< its word in a scenario file: `power-loss`
    /// The nodes that it names; for a cut network, those on the smaller side.
    std::vector<std::string> nodes;
    core::ApiKey api = core::ApiKey::none;  ///< of the message that it dropped
    trace::Kind kind = trace::Kind::request;
    std::int32_t number = 0;
    bool has_ended = false;
};

class Playthrough final : private trace::EventSink {
public:
    /// By then its sender has given up on a message.
    static constexpr core::Duration message_life = core::seconds(10);

    /// Pre: `text` comes from a `Deployment`.
    explicit Playthrough(std::string_view text);
    ~Playthrough() override;
    Playthrough(const Playthrough&) = delete;
    Playthrough& operator=(const Playthrough&) = delete;

    /// Runs up to and including `time`, but stops after about `events` events. True if it got
    /// there.
    bool run_until(core::Instant time, std::uint64_t events = UINT64_MAX);
    /// Carries out an entry of `faults` that is timed for one nanosecond from now.
    void add_fault(std::string_view entry);

    core::Instant now() const;
    const ClusterView& view() const { return view_; }
    std::uint64_t events() const;
    const History& history() const { return writer_.history(); }
    const scenario::Scenario& scenario() const;
    std::span<const scenario::Fault> added_faults() const { return added_; }
    std::span<const Firing> firings() const { return firings_; }

    /// Valid until the run continues, or until it is asked for with other groups.
    const LiveAccount& account(const std::set<std::string>& removed_groups = {}) const;
    /// Making the account takes time for every record. While this is set, that of a long run is
    /// kept for a while, so that a second of play costs the same however many came before it.
    void let_account_lag(bool may_lag) { may_lag_ = may_lag; }
    /// In the order in which they were sent.
    std::vector<RecordId> sent_records() const;
    bool is_acked(RecordId record) const;
    RecordContent content_of(RecordId record) const;
    std::optional<RecordId> record_in(trace::Partition partition, const LogBatch& batch,
                                      core::Offset offset) const;
    /// Another run of the same script may give a record another ID, but not another name.
    scenario::RecordName name_of(RecordId record) const;
    RecordId id_of(const scenario::RecordName& record) const;

    /// Null: it has never started.
    const NodeView* node(std::string_view name) const;
    bool is_running(std::string_view name) const;
    /// The network fault that keeps it from some or all other nodes; null: none.
    const Firing* cut_of(std::string_view name) const;

private:
    void on_event(const trace::Event& event) override;
    void note_fault(const trace::Event& event);

    std::unique_ptr<Run> run_;
    ClusterView view_;
    RecordIndex index_;
    HistoryWriter writer_;
    std::vector<Firing> firings_;
    std::vector<scenario::Fault> added_;
    /// The first event of each instant at which the account may have changed.
    std::vector<std::pair<trace::EventId, core::Instant>> times_;
    bool may_lag_ = false;
    mutable std::optional<LiveAccount> account_;
    mutable std::set<std::string> removed_groups_;   // that `account_` was made for
    mutable std::optional<core::Instant> outdated_;  // since when it is
};

}  // namespace brokerscope::sim::sandbox
