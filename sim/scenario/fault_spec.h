#pragma once
// Faults as a scenario writes them: a moment, an action, an end.

#include "core/base/error_code.h"
#include "sim/scenario/event_match.h"
#include "sim/scenario/send_spec.h"
#include "sim/scenario/topic_spec.h"

#include <concepts>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace brokerscope::sim::scenario {

// Actions. `word` is the action's name in a scenario file. A new one is a struct here and a place
// in `Action::what`. The compiler then asks for its keys (fault_shapes.cpp) and for its effect.

/// How the ends of a broken connection learn of it: one latency later, or by their own time-outs.
enum class Notice : std::uint8_t { reset, silence };
enum class Keep : std::uint8_t { by_seed, none, all };
/// Which of a broker's log directories, as `log.dirs` names them, lies on the disk that is hit;
/// empty: each.
using LogDir = std::string;

/// On messages: without a filter it is the message of `when` or `after`.
struct Lose {
    static constexpr std::string_view word = "lose";
    std::optional<MessageFilter> filter;
    Notice notice = Notice::reset;
    friend bool operator==(const Lose&, const Lose&) = default;
};
struct Delay {
    static constexpr std::string_view word = "delay";
    std::optional<MessageFilter> filter;
    std::optional<Latency> by;
    std::optional<EventMatch> until;  ///< exactly one of `by` and `until` is there
    friend bool operator==(const Delay&, const Delay&) = default;
};
struct Hold {
    static constexpr std::string_view word = "hold";
    std::optional<MessageFilter> filter;
    friend bool operator==(const Hold&, const Hold&) = default;
};
struct Answer {
    static constexpr std::string_view word = "answer";
    std::optional<MessageFilter> filter;
    core::ErrorCode error = core::ErrorCode::none;
    friend bool operator==(const Answer&, const Answer&) = default;
};
/// Between every node of `a` and every node of `b`, both ways.
struct Cut {
    static constexpr std::string_view word = "cut";
    NodeRefs a, b;
    friend bool operator==(const Cut&, const Cut&) = default;
};
struct PartitionNetwork {
    static constexpr std::string_view word = "partition";
    std::vector<NodeRefs> sides;
    friend bool operator==(const PartitionNetwork&, const PartitionNetwork&) = default;
};
struct OneWay {
    static constexpr std::string_view word = "one-way";
    NodeRefs from, to;  ///< nothing arrives in this direction
    friend bool operator==(const OneWay&, const OneWay&) = default;
};
struct Isolate {
    static constexpr std::string_view word = "isolate";
    NodeRefs node;
    friend bool operator==(const Isolate&, const Isolate&) = default;
};
struct Slow {
    static constexpr std::string_view word = "slow";
    NodeRefs a, b;
    std::optional<Latency> latency;
    std::optional<std::int64_t> bandwidth;  ///< bytes a second
    friend bool operator==(const Slow&, const Slow&) = default;
};
struct Crash {
    static constexpr std::string_view word = "crash";
    NodeRefs node;
    friend bool operator==(const Crash&, const Crash&) = default;
};
/// Only the first `percent` of what a partition's last segment had unsynced is left.
struct Torn {
    core::TopicPartition partition;
    std::int64_t percent = 50;
    friend bool operator==(const Torn&, const Torn&) = default;
};
struct PowerLoss {
    static constexpr std::string_view word = "power-loss";
    NodeRefs node;
    Keep keep = Keep::by_seed;
    std::optional<Torn> torn;
    friend bool operator==(const PowerLoss&, const PowerLoss&) = default;
};
struct Pause {
    static constexpr std::string_view word = "pause";
    NodeRefs node;
    friend bool operator==(const Pause&, const Pause&) = default;
};
struct Shutdown {
    static constexpr std::string_view word = "shutdown";
    NodeRefs node;
    friend bool operator==(const Shutdown&, const Shutdown&) = default;
};
struct Start {
    static constexpr std::string_view word = "start";
    NodeRefs node;
    friend bool operator==(const Start&, const Start&) = default;
};
struct Elect {
    static constexpr std::string_view word = "elect";
    core::TopicPartition partition;
    NodeRefs leader;  ///< empty: the preferred one
    bool unclean = false;
    friend bool operator==(const Elect&, const Elect&) = default;
};
struct DiskFlush {
    static constexpr std::string_view word = "disk.flush";
    NodeRefs node;
    friend bool operator==(const DiskFlush&, const DiskFlush&) = default;
};
/// No more fits on it than it holds.
struct DiskFull {
    static constexpr std::string_view word = "disk.full";
    NodeRefs node;
    LogDir log_dir;
    friend bool operator==(const DiskFull&, const DiskFull&) = default;
};
/// Its processor, or its disk, takes `factor` times as long.
struct CpuSlow {
    static constexpr std::string_view word = "cpu.slow";
    NodeRefs node;
    std::int64_t factor = 10;
    friend bool operator==(const CpuSlow&, const CpuSlow&) = default;
};
struct DiskSlow {
    static constexpr std::string_view word = "disk.slow";
    NodeRefs node;
    std::int64_t factor = 10;
    LogDir log_dir;
    friend bool operator==(const DiskSlow&, const DiskSlow&) = default;
};
enum class DiskOperation : std::uint8_t { write, read, sync };
/// The disk reports an error for the `nth` operation of this kind from now on.
struct DiskError {
    static constexpr std::string_view word = "disk.error";
    NodeRefs node;
    DiskOperation operation = DiskOperation::write;
    std::int64_t nth = 1;
    std::int64_t percent = 0;  ///< so much of a write is done all the same
    LogDir log_dir;
    friend bool operator==(const DiskError&, const DiskError&) = default;
};
/// It does not answer.
struct DiskStall {
    static constexpr std::string_view word = "disk.stall";
    NodeRefs node;
    LogDir log_dir;
    friend bool operator==(const DiskStall&, const DiskStall&) = default;
};
/// It confirms the `nth` write from now on, and never does it.
struct DiskLoseWrite {
    static constexpr std::string_view word = "disk.lose-write";
    NodeRefs node;
    std::int64_t nth = 1;
    LogDir log_dir;
    friend bool operator==(const DiskLoseWrite&, const DiskLoseWrite&) = default;
};
/// It does the `nth` write from now on in the wrong place.
struct DiskMisdirect {
    static constexpr std::string_view word = "disk.misdirect";
    NodeRefs node;
    std::int64_t nth = 1;
    LogDir log_dir;
    friend bool operator==(const DiskMisdirect&, const DiskMisdirect&) = default;
};
/// A bit of the batch that holds this record is turned over.
struct DiskCorrupt {
    static constexpr std::string_view word = "disk.corrupt";
    NodeRefs node;
    core::TopicPartition partition;
    core::Offset offset;
    friend bool operator==(const DiskCorrupt&, const DiskCorrupt&) = default;
};
/// How much of the last change is done; what is atomic is not done in part.
enum class Applied : std::uint8_t { none, part, whole };
/// The process dies at its `operation`-th change of its disk from now on.
struct CrashAt {
    static constexpr std::string_view word = "crash-at";
    NodeRefs node;
    std::int64_t operation = 1;
    Applied applied = Applied::none;
    friend bool operator==(const CrashAt&, const CrashAt&) = default;
};
/// The wall clock says something else.
struct ClockSkew {
    static constexpr std::string_view word = "clock.skew";
    NodeRefs node;
    core::Duration by;  ///< negative: it is slow
    friend bool operator==(const ClockSkew&, const ClockSkew&) = default;
};
/// The node's own time runs faster, or slower where `ppm` is negative.
struct ClockDrift {
    static constexpr std::string_view word = "clock.drift";
    NodeRefs node;
    std::int64_t ppm = 0;
    friend bool operator==(const ClockDrift&, const ClockDrift&) = default;
};
/// Skips idle time: all wall clocks gain `by` during the next `over` of virtual time.
struct ClockForward {
    static constexpr std::string_view word = "clock.forward";
    core::Duration by;
    core::Duration over = core::seconds(3600);

    /// The clocks run normally for this long at the start, so that pending timeouts expire, and at
    /// the end, so that every periodic check sees the new time.
    core::Duration margin() const { return over / 3; }
    friend bool operator==(const ClockForward&, const ClockForward&) = default;
};
struct Wipe {
    static constexpr std::string_view word = "wipe";
    NodeRefs node;
    LogDir log_dir;
    friend bool operator==(const Wipe&, const Wipe&) = default;
};
struct Heal {
    static constexpr std::string_view word = "heal";
    std::string id;  ///< the name of a fault; empty: all
    friend bool operator==(const Heal&, const Heal&) = default;
};
/// How many instances of a family run from now on; the first ones stay.
struct Scale {
    static constexpr std::string_view word = "scale";
    std::string client;
    std::int32_t instances = 1;
    friend bool operator==(const Scale&, const Scale&) = default;
};
/// The topic stands in `Cluster::topics` too, as one that is made later.
struct CreateTopic {
    static constexpr std::string_view word = "create-topic";
    Topic topic;
    bool again = false;  ///< it was deleted, and comes back as it was declared
    friend bool operator==(const CreateTopic&, const CreateTopic&) = default;
};
struct DeleteTopic {
    static constexpr std::string_view word = "delete-topic";
    std::string topic;
    friend bool operator==(const DeleteTopic&, const DeleteTopic&) = default;
};
/// The topic has so many partitions from then on.
struct AddPartitions {
    static constexpr std::string_view word = "add-partitions";
    std::string topic;
    std::int32_t to = 0;
    friend bool operator==(const AddPartitions&, const AddPartitions&) = default;
};
/// A partition's log begins at `before`: what lies in front of it is gone for everybody.
struct DeleteRecords {
    static constexpr std::string_view word = "delete-records";
    core::TopicPartition partition;
    core::Offset before;
    friend bool operator==(const DeleteRecords&, const DeleteRecords&) = default;
};
/// A group that has no members begins somewhere else in a topic.
struct ResetOffsets {
    static constexpr std::string_view word = "reset-offsets";
    enum class To : std::uint8_t { earliest, latest, offset, time };
    std::string group;
    std::string topic;
    To to = To::earliest;
    core::Offset offset;  ///< of `To::offset`; brought into what the log holds
    core::Instant time;   ///< of `To::time`: the first record that is not older
    friend bool operator==(const ResetOffsets&, const ResetOffsets&) = default;
};
/// Group members reach their session timeout now, or an open transaction reaches its timeout.
struct Expire {
    static constexpr std::string_view word = "expire";
    std::string group;
    std::string member;       ///< a member ID or a client.id; empty: all members
    std::string transaction;  ///< a transactional.id, instead of a group
    friend bool operator==(const Expire&, const Expire&) = default;
};
/// How much of each broker a client may have; what is not said stays as it is.
struct Quota {
    static constexpr std::int64_t none = 0;          ///< as much as it likes
    std::optional<std::int64_t> producer_byte_rate;  ///< bytes a second
    std::optional<std::int64_t> consumer_byte_rate;
    std::optional<std::int64_t> request_percentage;  ///< 100: all the time of a thread
    friend bool operator==(const Quota&, const Quota&) = default;
};
struct SetQuota {
    static constexpr std::string_view word = "set-quota";
    std::string client;                ///< empty: all that have no quota of their own
    std::vector<std::string> clients;  ///< its instances
    Quota quota;
    friend bool operator==(const SetQuota&, const SetQuota&) = default;
};
/// Changes settings of a running topic or of brokers, as `kafka-configs.sh --alter` does.
struct SetConfig {
    static constexpr std::string_view word = "set-config";
    std::string topic;  ///< empty: the settings are for brokers
    Settings config;
    core::BrokerId broker = core::no_broker;  ///< without a topic; no_broker: all
    static constexpr std::string_view all_brokers = "all brokers";  ///< as a target in the trace
    friend bool operator==(const SetConfig&, const SetConfig&) = default;
};
/// Moves a partition, as `kafka-reassign-partitions.sh --execute` or `--cancel` does.
struct Reassign {
    static constexpr std::string_view word = "reassign";
    core::TopicPartition partition;
    std::vector<core::BrokerId> replicas;  ///< empty: cancel the move in progress
    std::optional<std::int64_t> throttle;  ///< bytes a second
    friend bool operator==(const Reassign&, const Reassign&) = default;
};
/// A client that sends does so once more; `entry.start` counts from the moment.
struct SendMore {
    static constexpr std::string_view word = "send";
    std::string client;
    Send entry;
    friend bool operator==(const SendMore&, const SendMore&) = default;
};
struct Action;
struct OneOf {
    static constexpr std::string_view word = "one.of";
    std::vector<Action> actions;  ///< drawn each time it fires
    friend bool operator==(const OneOf&, const OneOf&);
};
/// Is what it does done at once, so that no end can be set to it?
template <class What>
inline constexpr bool is_done_at_once =
    std::is_same_v<What, Start> || std::is_same_v<What, Elect> || std::is_same_v<What, DiskFlush> ||
    std::is_same_v<What, DiskCorrupt> || std::is_same_v<What, Wipe> || std::is_same_v<What, Heal> ||
    std::is_same_v<What, Scale> || std::is_same_v<What, CreateTopic> ||
    std::is_same_v<What, DeleteTopic> || std::is_same_v<What, AddPartitions> ||
    std::is_same_v<What, DeleteRecords> || std::is_same_v<What, ResetOffsets> ||
    std::is_same_v<What, SetQuota> || std::is_same_v<What, SendMore> ||
    std::is_same_v<What, ClockForward> || std::is_same_v<What, Expire> ||
    std::is_same_v<What, SetConfig> || std::is_same_v<What, Reassign>;

/// Copied, compared and destroyed in fault_spec.cpp, so that not every reader of a scenario
/// compiles that anew for all alternatives; the same holds for `Fault` and `Scenario`.
struct Action {
    Action();
    template <class What>
        requires(!std::same_as<std::remove_cvref_t<What>, Action>)
    Action(What action) : what(std::move(action)) {}
    Action(const Action&);
    Action(Action&&) noexcept;
    Action& operator=(const Action&);
    Action& operator=(Action&&) noexcept;
    ~Action();

    std::variant<Lose, Delay, Hold, Answer, Cut, PartitionNetwork, OneWay, Isolate, Slow, Crash,
                 PowerLoss, Pause, Shutdown, Start, Elect, DiskFlush, DiskFull, Wipe, Heal, Scale,
                 CpuSlow, DiskSlow, DiskError, DiskStall, DiskLoseWrite, DiskMisdirect, DiskCorrupt,
                 CrashAt, ClockSkew, ClockDrift, CreateTopic, DeleteTopic, AddPartitions,
                 DeleteRecords, ResetOffsets, SetQuota, SendMore, OneOf, ClockForward, Expire,
                 SetConfig, Reassign>
        what;
    friend bool operator==(const Action&, const Action&);
};

/// The action's word in a scenario file: `power-loss`.
std::string_view name_of(const Action& action);

/// The one message that an action's filter names by its number.
std::optional<core::trace::MessageId> message_number(const Action& action);

/// `at: 3s`
struct AtInstant {
    core::Instant at;
    std::optional<Latency> drawn;  ///< `at: uniform(1s, 5s)`: drawn from the seed, added to `at`
    friend bool operator==(const AtInstant&, const AtInstant&) = default;
};
/// `when: {EVENT: {…}, nth: …}`; `after` acts `by` later.
struct OnEvent {
    EventMatch event;
    Nth nth;
    core::Duration by;
    bool after = false;  ///< written as `after`
    friend bool operator==(const OnEvent&, const OnEvent&) = default;
};
/// `every: exponential(2s)`, `from`, `to`: first one interval after `from`.
struct Repeatedly {
    Latency every;
    core::Instant from;
    core::Instant to = core::Instant::never();
    friend bool operator==(const Repeatedly&, const Repeatedly&) = default;
};
using Trigger = std::variant<AtInstant, OnEvent, Repeatedly>;

/// Nothing: it lasts until the run settles. `ForEver` outlives even that.
struct ForEver {
    friend bool operator==(const ForEver&, const ForEver&) = default;
};
struct UntilEvent {
    EventMatch event;
    Nth nth;
    friend bool operator==(const UntilEvent&, const UntilEvent&) = default;
};
using End = std::variant<std::monostate, Latency, ForEver, UntilEvent>;

struct Fault {
    Fault();
    Fault(const Fault&);
    Fault(Fault&&) noexcept;
    Fault& operator=(const Fault&);
    Fault& operator=(Fault&&) noexcept;
    ~Fault();

    std::string id;  ///< may be empty; see `name_of`
    Trigger trigger;
    Action action;
    End end;
    Place place;  ///< for messages; no part of what the fault is
    friend bool operator==(const Fault&, const Fault&);
};

/// What `heal` calls the fault that stands at `index` (from 0) of a list: its id, else `fault-3`
/// for the third.
std::string name_of(const Fault& fault, std::size_t index);

}  // namespace brokerscope::sim::scenario
