#pragma once
// Events of a run that no setting rules out. `incidents` says what each one hit, and decides which
// violations are allowed.

#include "core/trace/events.h"
#include "sim/judge/guarantee/closing_commits.h"
#include "sim/judge/guarantee/incidents.h"

#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

namespace brokerscope::sim {

namespace trace = core::trace;

/// From here on nothing that Kafka says of a log need hold: a disk showed something else than it
/// had confirmed. Kafka takes a batch from its own disk as it finds it.
struct OutsideContract {
    trace::EventId event;
    core::Instant time;
    trace::Name node;  ///< whose disk
    trace::Damage how = trace::Damage::dropped;
};

struct Circumstances {
    std::optional<OutsideContract> outside;
    Incidents incidents;
};

/// So long a run may take to come to rest after its story. What has not by then is cut off.
inline constexpr core::Duration settle_limit = core::seconds(600);

/// Finds those of them that single events tell.
class CircumstanceFinder {
public:
    void on_event(const trace::Event& event, Circumstances& circumstances);

private:
    void note_phase(const trace::Event& event, trace::Phase next, Circumstances& circumstances);
    void note_damage(const trace::Event& event, Circumstances& circumstances);

    void note_work(const trace::Event& event, Circumstances& circumstances);
    void note_waiting(const trace::Event& event);
    void note_touched_response(const trace::Event& event, Incidents& all);
    void note_stored(const trace::OffsetsCommitted& commit, Incidents& all);
    void note_commit(const trace::Event& event, Circumstances& circumstances);

    /// Disks that hold something else than they have confirmed: it shows when the power fails.
    std::map<trace::Name, std::map<trace::Name, trace::Damage>> damaged_;
    /// The newest commit that a coordinator began to handle, and when, by sender.
    std::map<trace::Name, std::pair<trace::MessageId, trace::EventId>> last_commit_;
    /// Commits that arrived and wait behind other requests, by broker, sender and correlation ID.
    std::map<std::tuple<trace::Name, trace::Name, std::int32_t>, trace::MessageId> queued_commits_;
    std::vector<std::int32_t> in_progress_;  ///< by the node's name: records that workers hold
    std::map<trace::Name, core::Instant> throttled_until_;
    std::map<std::pair<trace::Name, trace::Partition>, core::ProducerEpoch> epochs_;  ///< above 0
    std::map<trace::Name, trace::EventId> overdue_;        ///< who has not gone on since
    std::vector<std::optional<core::Instant>> last_work_;  ///< by the node's name
    std::map<std::pair<trace::Name, trace::Partition>, core::Offset> committed_;  ///< by group
    /// The action of each fault that has fired, and of the one that hit a message in flight.
    std::map<std::int32_t, trace::Name> fault_actions_;
    std::map<trace::MessageId, trace::Name> touched_messages_;
    std::pair<trace::EventId, trace::Name> touched_delivery_;  ///< the last one
    ClosingCommitFinder closing_commits_;
    core::Instant phase_since_;
    trace::Phase phase_ = trace::Phase::boot;
};

}  // namespace brokerscope::sim
