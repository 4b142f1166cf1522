#pragma once
// Stalls: times in which something had work and made no progress, and who waited for whom.

#include "core/trace/event_sink.h"
#include "sim/judge/trace/trace_store.h"
#include "sim/scenario/scenario.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim::cause {

struct Stall {
    enum class Subject : std::uint8_t {
        group,      ///< committed records were waiting, and no member processed one
        consumer,   ///< the same for a consumer without a group
        producer,   ///< it had unacknowledged records, and none was acknowledged
        partition,  ///< records were waiting to be committed, and the high watermark did not move
    };
    Subject subject = Subject::group;
    std::string name;  ///< of the group, client or partition
    /// `orders/0`: where the work was. Empty for a producer that was blocked in send().
    std::string partition;
    core::Instant from, to;
    trace::EventId first = trace::no_event;  ///< the last progress, or the arrival of work
    trace::EventId last = trace::no_event;   ///< the event that ended the stall
    bool recovered = false;  ///< progress ended it; false: the work was dropped, or the run ended

    /// The longest stall of the same subject in each partition.
    std::map<std::string, std::pair<core::Instant, core::Instant>> by_partition = {};
    std::optional<core::Offset> offset = std::nullopt;  ///< if it waits for one record
    bool is_endless = false;                            ///< it lasted until the end of the run

    core::Duration length() const { return to - from; }
};

/// Finds the longest stall of every group, consumer, producer and partition in a stream of events.
class StallFinder final : public trace::EventSink {
public:
    /// `scenario` outlives the finder.
    explicit StallFinder(const scenario::Scenario& scenario);
    ~StallFinder() override;
    /// Call before the first event. `names` outlives the finder, and may still grow.
    void set_names(const trace::NameTable& names);
    void on_event(const trace::Event& event) override;
    /// One stall per subject, longest first.
    std::vector<Stall> stalls() const;

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

/// The same for a stored trace.
std::vector<Stall> find_stalls(TraceReader& reader, const scenario::Scenario& scenario);

/// One reason for a stall, during a part of it. Each comment says what `whom` is.
struct Wait {
    enum class For : std::uint8_t {
        member_to_rejoin,  ///< a rebalance waits for this member (max.poll.interval.ms)
        session_timeout,   ///< this unresponsive member is still in the group (session timeout)
        rebalance,         ///< this group is rebalancing, and no single member delays it
        no_member,         ///< this group has no running member
        coordinator,       ///< this broker, the group's coordinator, is unavailable (empty: none)
        processing,        ///< this consumer is processing the record at `partition`, `offset`
        failing_record,    ///< this consumer keeps failing on the record at `partition`, `offset`
        no_leader,         ///< this partition has no leader
        leader,            ///< this broker is unavailable, and still the leader of `partition`
        follower,          ///< this broker is unavailable, and still in the ISR of `partition`
        min_isr,           ///< this partition's ISR is below min.insync.replicas
        controller,        ///< this controller is unavailable, so no leader or ISR can change
        fencing,           ///< the controller has not fenced this broker yet (its session timeout)
        registration,      ///< this broker has restarted, and is not registered and unfenced yet
        down,              ///< this node's process is not running
        stopped,           ///< this application stopped itself; `value` is the error, if any
        paused,            ///< this node's process is paused
        network,           ///< `fault` blocks, drops or delays traffic between `who` and this node
        slow_node,         ///< `fault` stalls or slows this node's disk or CPU
        throttled,         ///< this broker throttles `who` for exceeding a quota
        retries,           ///< `who` retries a batch for this partition; `value` is the error
        response,          ///< this broker has not responded to a `request` (request.timeout.ms)
        fenced_rejoin,   ///< this member keeps rejoining, while its old membership has not expired
        quorum,          ///< without this controller, no majority of the controllers is available
        stale_metadata,  ///< `who` still takes this broker for the leader of `partition`
        markers,         ///< this producer's last transaction is decided, but not complete
        transaction_coordinator,  ///< this producer's transaction coordinator cannot serve it
        open_transaction,         ///< a transaction holds back this partition's last stable offset
        commit,                   ///< this consumer is in a synchronous offset commit
        connection,               ///< `who` is connecting to this broker, and will time out
        producer_id,     ///< this idempotent producer has asked for a producer ID, and has none yet
        high_watermark,  ///< it does not advance in this partition, although the ISR is healthy
        deleted,         ///< this partition was deleted with its topic
        election,        ///< the replicas of this partition run, but none has been elected
        activation,      ///< a majority of the controllers is available, but none is active
        read_replica,    ///< `who` fetches from this follower
        transaction_end,     ///< this producer has not asked to commit or abort yet
        assignment,          ///< the coordinator of this group cannot store an assignment
        former_coordinator,  ///< this broker holds a rebalance, although it has been replaced
        coordinator_lookup,  ///< `who` asks this broker for its coordinator in vain
        pending_member,  ///< a rebalance of this group waits for a member ID that nobody received
        heartbeat,       ///< this member learns of its assignment from its next heartbeat
    };
    For reason = For::rebalance;
    std::string who;  ///< the group, client, broker or partition that waits
    std::string whom;
    std::string partition;               ///< may be empty
    std::optional<std::int64_t> offset;  ///< none if the wait spans several records
    std::string request;                 ///< the API, such as `Produce`
    core::Instant from, to;              ///< within the stall
    std::vector<trace::EventId> events;  ///< that show it, such as the crash
    std::optional<std::int32_t> fault;   ///< that directly caused it
    std::string setting, value;          ///< the setting that limits this wait; may be empty
    std::vector<Wait> because;           ///< why `whom` was not ready, longest first
    /// `response`: the broker has restarted since it got the request. `network`: one message.
    bool is_lost = false;
    core::Duration gaps = {};  ///< the time between `from` and `to` in which it did not hold

    /// The times in which it held, in order.
    std::vector<std::pair<core::Instant, core::Instant>> spans = {};

    core::Duration length() const { return to - from - gaps; }
};

/// Who waited for whom during `stall`, longest wait first. Empty if the trace shows no obstacle.
/// Only `subject`, `name`, `partition`, `offset`, `from` and `to` are read, so any interval can be
/// asked about, such as the life of a batch that failed.
std::vector<Wait> find_waits(TraceReader& reader, const scenario::Scenario& scenario,
                             const Stall& stall);

}  // namespace brokerscope::sim::cause
