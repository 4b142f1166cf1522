#pragma once
// One run of a sandbox scenario: a cursor on an open recording, which runs on as far as the cursor
// goes.

#include "sim/screen/playback/playhead.h"
#include "sim/screen/sandbox/model/live_account.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace brokerscope::sim::sandbox {

class Playthrough final : public Playhead {
public:
    /// Pre: `text` comes from a `Deployment`.
    explicit Playthrough(std::string_view text);

    /// Puts the cursor there, unless that takes more than about `events` new events. True if it
    /// got there.
    bool go_to(core::Instant time, std::uint64_t events = UINT64_MAX);
    /// The same without moving the cursor.
    bool run_ahead(core::Instant time, std::uint64_t events);
    /// Carries out an entry of `faults` at `time`, where the cursor then is. Pre: the run has not
    /// got there yet.
    void add_fault(core::Instant time, std::string_view entry);
    std::uint64_t events() const { return recording().store().size(); }

    /// At the cursor. Valid until that moves, or until it is asked for with other groups.
    const LiveAccount& account(const std::set<std::string>& removed_groups = {}) const;
    /// Making the account takes time for every record. While this is set, that of a long run is
    /// kept for a while, so that a second of play costs the same however many came before it.
    void let_account_lag(bool may_lag);
    bool is_acked(RecordId record) const;
    RecordContent content_of(RecordId record) const;
    /// Another run of the same script may give a record another ID, but not another name.
    scenario::RecordName name_of(RecordId record) const;
    RecordId id_of(const scenario::RecordName& record) const;

    /// Null: it has never started.
    const NodeView* node(std::string_view name) const;
    bool is_running(std::string_view name) const;

private:
    explicit Playthrough(const std::shared_ptr<Recording>& open);
    std::set<std::string> later_groups() const;
    void on_reaching(core::Instant time) override;

    Recording& open_;
    bool may_lag_ = false;
    mutable std::optional<RunScores> scores_;
    mutable std::set<std::string> absent_groups_;   // for which nobody waits in `scores_`
    mutable std::set<std::string> removed_groups_;  // that `account_` was made for
    mutable std::optional<LiveAccount> account_;
};

}  // namespace brokerscope::sim::sandbox
