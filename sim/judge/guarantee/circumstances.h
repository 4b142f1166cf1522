#pragma once
// Events of a run that no setting rules out. The flags say whether one happened anywhere;
// `incidents` says what it hit, and decides which violations are allowed.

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
    /// So many copies were hit at a time that committed records are gone.
    bool logs_replaced = false;
    /// The first batch of an idempotent producer was refused, and the second taken as the first.
    bool first_batch_overtaken = false;
    /// A broker that had started again refused a batch that its log has: of each producer it knows
    /// the last one only, and the producer sends the records under a new epoch.
    bool retry_forgotten = false;
    /// A batch that was in a log, and whose producer had no answer yet, was sent again under a new
    /// epoch because another one of the partition could not be written any more.
    bool retry_renumbered = false;
    /// Who has sent under a later producer epoch than its first. Of a real program the reason is
    /// not seen: librdkafka takes one whenever a record times out
    /// (rd_kafka_idemp_drain_epoch_bump).
    std::set<trace::Name> with_new_epoch;
    /// An application worked for longer on the records of one poll than its group waits: its
    /// partitions go to another member, which begins where it did.
    bool poll_overdue = false;
    /// A commit on a connection that its client had given up came after a later one. A coordinator
    /// takes what a member of the present generation sends, in the order in which it comes.
    bool commit_overtaken = false;
    /// What a process had sent before it died came into a log behind what its next life sent: a
    /// broker answers a connection's requests one by one, and does not know that its other end is
    /// gone.
    bool old_life_came_late = false;
    /// Retention or DeleteRecords took records that a consumer had not read yet.
    bool reader_overtaken = false;
    /// The run was ended although an application still sent, polled or processed records.
    bool cut_off_at_work = false;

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
