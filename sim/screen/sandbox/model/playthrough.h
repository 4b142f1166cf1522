#pragma once
// One run of a sandbox scenario, as far as it has been played. It stores no trace: only the present
// state of the cluster, and an entry for each record.

#include "core/trace/event_sink.h"
#include "sim/judge/view/history/history_writer.h"
#include "sim/screen/sandbox/model/record_ledger.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {
class Run;
}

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
    std::optional<RecordId> record = std::nullopt;  ///< of a `send`, if it was sent immediately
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
    const RecordLedger& ledger() const { return ledger_; }
    const History& history() const { return writer_.history(); }
    const scenario::Scenario& scenario() const;
    std::span<const scenario::Fault> added_faults() const { return added_; }
    std::span<const Firing> firings() const { return firings_; }
    LiveAccount account(const Deployment& deployment) const {
        return ledger_.account(view_, deployment);
    }
    HarmCounts harm() const { return count_harm(ledger_.harms(), view_.last_event()); }

    /// Null: it has never started.
    const NodeView* node(std::string_view name) const;
    bool is_running(std::string_view name) const;
    /// The network fault that keeps it from some or all other nodes; null: none.
    const Firing* cut_of(std::string_view name) const;

private:
    void on_event(const trace::Event& event) override;
    void note_send(const trace::Event& event);
    void note_fault(const trace::Event& event);

    std::unique_ptr<Run> run_;
    ClusterView view_;
    RecordLedger ledger_;
    HistoryWriter writer_;
    std::vector<Firing> firings_;
    std::vector<scenario::Fault> added_;
};

}  // namespace brokerscope::sim::sandbox
