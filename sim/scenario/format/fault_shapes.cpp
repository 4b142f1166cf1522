// Faults and expectations, as parts of the format.

#include "sim/scenario/check_table.h"
#include "sim/scenario/fault_spec.h"
#include "sim/scenario/format/binding.h"
#include "sim/scenario/guarantees.h"
#include "sim/scenario/scenario.h"

#include <algorithm>
#include <array>

namespace brokerscope::sim::scenario {
namespace {

using Words = std::string_view;

const Shape node_shape{.what = "a node", .scalar = Form::node};
/// An action on a node, on a list of nodes, or a map with `node` and other keys.
constexpr Shape on_nodes(std::span<const Key> keys) noexcept {
    return {.what = "a node, or a list of nodes",
            .scalar = Form::node,
            .item = &node_shape,
            .items_least = 1,
            .items_most = 100,
            .keys = keys,
            .word_key = "node",
            .is_shown_short = true};
}
template <class What>
constexpr Key node_key{"node", &nodes_shape, required, "the target nodes", member<&What::node>};
template <class What>
constexpr Key disk_node_key{"node", &nodes_shape, required, "the nodes whose disks are affected",
                            member<&What::node>};
const Shape error_shape{.what = "a Kafka error code", .scalar = Form::error_code};
constexpr Words notice_words[] = {"reset", "silence"};
const Shape notice_shape{.what = "how the connection loss is noticed", .words = notice_words};

constexpr Key lose_keys[] = {
    {"notice", &notice_shape, "reset",
     "reset: both ends see a reset after one network latency; silence: they time out",
     member<&Lose::notice>.if_changed()},
};
const Shape lose_shape{
    .what = "a message filter", .keys = lose_keys, .names = Names::message_fields};
constexpr Key delay_keys[] = {
    {"by", &latency_shape, {}, "the length of the delay", member<&Delay::by>},
    {"until", &event_shape, {}, "delay messages until this event"},
};
const Shape delay_shape{.what = "a delay",
                        .scalar = Form::latency,
                        .keys = delay_keys,
                        .names = Names::message_fields,
                        .word_key = "by"};
const Shape hold_shape{.what = "a message filter", .names = Names::message_fields};
constexpr Key answer_keys[] = {
    {"error", &error_shape, required, "the error code to respond with", member<&Answer::error>},
};
const Shape answer_shape{.what = "an error code, or a message filter with one",
                         .scalar = Form::error_code,
                         .keys = answer_keys,
                         .names = Names::message_fields,
                         .word_key = "error"};

const Shape two_ends_shape{
    .what = "two nodes", .item = &nodes_shape, .items_least = 2, .items_most = 2};
const Shape sides_shape{.what = "two or more lists of nodes",
                        .item = &nodes_shape,
                        .items_least = 2,
                        .items_most = 100};
constexpr Key one_way_keys[] = {
    {"from", &nodes_shape, required, "the nodes whose messages are blocked", member<&OneWay::from>},
    {"to", &nodes_shape, required, "the nodes that do not receive them", member<&OneWay::to>},
};
const Shape one_way_shape{.what = "a direction", .keys = one_way_keys};
template <class What>
constexpr Shape on_node_shape = on_nodes({&node_key<What>, 1});
constexpr Key slow_keys[] = {
    {"between", &two_ends_shape, required, "the two ends of the link", pair_of<&Slow::a, &Slow::b>},
    {"latency", &latency_shape, {}, "overrides the link's value", member<&Slow::latency>},
    {"bandwidth", &bandwidth_shape, {}, "overrides the link's value", member<&Slow::bandwidth>},
};
const Shape slow_shape{.what = "a slow link", .keys = slow_keys};
constexpr Words keep_words[] = {"by-seed", "none", "all"};
const Shape keep_shape{.what = "the unflushed pages to keep", .words = keep_words};
const Shape share_shape{.what = "a percentage", .scalar = Form::share};
constexpr Key torn_keys[] = {
    {"partition", &partition_shape, required, "the partition whose active segment is torn",
     member<&Torn::partition>},
    {"at", &share_shape, "50%", "the percentage of unflushed bytes that survive",
     member<&Torn::percent>},
};
const Shape torn_shape{.what = "a torn write", .keys = torn_keys};
constexpr Key power_keys[] = {
    node_key<PowerLoss>,
    {"keep", &keep_shape, "by-seed", "which unflushed pages survive", member<&PowerLoss::keep>},
    {"torn",
     &torn_shape,
     {},
     "make a partition's log end in the middle of a write",
     member<&PowerLoss::torn>},
};
constinit const Shape power_shape = on_nodes(power_keys);
const Shape factor_shape{
    .what = "a slowdown factor", .scalar = Form::integer, .least = 1, .most = 1'000'000};
constexpr Key slowed_keys[] = {
    node_key<CpuSlow>,
    {"factor", &factor_shape, "10", "the slowdown factor", member<&CpuSlow::factor>},
};
constinit const Shape slowed_shape = on_nodes(slowed_keys);
const Shape log_dir_shape{.what = "a log directory", .scalar = Form::text};
template <class What>
constexpr Key log_dir_key{"log.dir",
                          &log_dir_shape,
                          {},
                          "the log directory whose disk is affected; default: all of them",
                          member<&What::log_dir>};
template <class What>
constexpr Key on_disk_keys[] = {disk_node_key<What>, log_dir_key<What>};
template <class What>
constexpr Shape on_disk_shape = on_nodes(on_disk_keys<What>);
constexpr Key slowed_disk_keys[] = {
    disk_node_key<DiskSlow>,
    log_dir_key<DiskSlow>,
    {"factor", &factor_shape, "10", "the slowdown factor", member<&DiskSlow::factor>},
};
constinit const Shape slowed_disk_shape = on_nodes(slowed_disk_keys);
constexpr Words operation_words[] = {"write", "read", "sync"};
const Shape operation_shape{.what = "a disk operation", .words = operation_words};
const Shape count_from_now_shape{
    .what = "an operation number", .scalar = Form::integer, .least = 1, .most = 1'000'000'000};
constexpr Key disk_error_keys[] = {
    disk_node_key<DiskError>,
    log_dir_key<DiskError>,
    {"operation", &operation_shape, "write", "the operation that fails",
     member<&DiskError::operation>},
    {"nth", &count_from_now_shape, "1",
     "which operation fails, counted from the start of the fault", member<&DiskError::nth>},
    {"partial", &share_shape, "0%", "the percentage of a failed write that still reaches the disk",
     member<&DiskError::percent>.if_changed()},
};
constinit const Shape disk_error_shape = on_nodes(disk_error_keys);
template <class What>
constexpr Key treated_write_keys[] = {
    disk_node_key<What>,
    log_dir_key<What>,
    {"nth", &count_from_now_shape, "1",
     "which write is affected, counted from the start of the fault", member<&What::nth>},
};
template <class What>
constexpr Shape treated_write_shape = on_nodes(treated_write_keys<What>);
constexpr Words applied_words[] = {"none", "part", "whole"};
const Shape applied_shape{.what = "the completed part of the operation", .words = applied_words};
constexpr Key crash_at_keys[] = {
    node_key<CrashAt>,
    {"operation", &count_from_now_shape, required,
     "which disk modification the process crashes at, counted from the start of the fault",
     member<&CrashAt::operation>},
    {"applied", &applied_shape, "none", "how much of that modification completes",
     member<&CrashAt::applied>.if_changed()},
};
const Shape crash_at_shape{.what = "a crash at a disk operation", .keys = crash_at_keys};
const Shape shift_shape{.what = "a clock offset such as 5s or -5s", .scalar = Form::instant};
constexpr Key skew_keys[] = {
    {"node", &nodes_shape, required, "the nodes whose wall clock is skewed",
     member<&ClockSkew::node>},
    {"by", &shift_shape, required, "how far the clock is ahead; a negative value sets it behind",
     member<&ClockSkew::by>},
};
const Shape skew_shape{.what = "a clock skew", .keys = skew_keys};
constexpr Key forward_keys[] = {
    {"by", &duration_shape, required, "how much time to skip", member<&ClockForward::by>},
    {"over", &duration_shape, "1h", "the virtual time that skipping takes",
     member<&ClockForward::over>},
};
const Shape forward_shape{
    .what = "a time to skip", .scalar = Form::duration, .keys = forward_keys, .word_key = "by"};
const Shape ppm_shape{.what = "a drift in parts per million",
                      .scalar = Form::integer,
                      .least = -500'000,
                      .most = 500'000};
constexpr Key drift_keys[] = {
    {"node", &nodes_shape, required, "the nodes whose clock drifts", member<&ClockDrift::node>},
    {"ppm", &ppm_shape, required, "microseconds that the clock gains per second",
     member<&ClockDrift::ppm>},
};
const Shape drift_shape{.what = "a clock drift", .keys = drift_keys};
constexpr Key elect_keys[] = {
    {"partition", &partition_shape, required, "the partition to elect a leader for",
     member<&Elect::partition>},
    {"leader",
     &node_shape,
     {},
     "the new leader; default: the preferred replica",
     member<&Elect::leader>},
    {"unclean", &boolean_shape, "false", "allow an unclean election, of a replica outside the ISR",
     member<&Elect::unclean>.if_changed()},
};
const Shape elect_shape{.what = "an election", .keys = elect_keys};
constexpr Words heal_words[] = {"all"};
const Shape heal_shape{.what = "all, or a fault ID", .scalar = Form::id, .words = heal_words};

const Shape instances_shape{
    .what = "a number of instances", .scalar = Form::integer, .least = 0, .most = 100};
constexpr Key scale_keys[] = {
    {"client", &id_shape, required, "the client to scale", member<&Scale::client>},
    {"instances", &instances_shape, required, "the new number of instances",
     member<&Scale::instances>},
};
const Shape scale_shape{.what = "a number of instances", .keys = scale_keys};

constexpr Key add_partitions_keys[] = {
    {"topic", &topic_name_shape, required, "the topic to add partitions to",
     member<&AddPartitions::topic>},
    {"to", &partitions_shape, required, "the new total number of partitions",
     member<&AddPartitions::to>},
};
const Shape add_partitions_shape{.what = "more partitions", .keys = add_partitions_keys};
const Shape offset_shape{.what = "an offset", .scalar = Form::integer, .least = 0};
constexpr Key corrupt_keys[] = {
    disk_node_key<DiskCorrupt>,
    {"partition", &partition_shape, required, "the partition to corrupt",
     member<&DiskCorrupt::partition>},
    {"offset", &offset_shape, required, "the offset of a record in the batch to corrupt",
     member<&DiskCorrupt::offset>},
};
const Shape corrupt_shape{.what = "a record on a disk", .keys = corrupt_keys};
constexpr Key delete_records_keys[] = {
    {"partition", &partition_shape, required, "the partition to delete records from",
     member<&DeleteRecords::partition>},
    {"before", &offset_shape, required, "the new log start offset", member<&DeleteRecords::before>},
};
const Shape delete_records_shape{.what = "records to delete", .keys = delete_records_keys};
constexpr Words reset_to_words[] = {"earliest", "latest"};
const Shape reset_to_shape{.what = "earliest, latest, an offset or a time",
                           .scalar = Form::choice,
                           .words = reset_to_words};
struct ResetTarget {
    using Owner = ResetOffsets;
    using To = ResetOffsets::To;
    static void read(const ShapedValue& view, ResetOffsets& reset, const Reading& reading) {
        if (std::ranges::contains(reset_to_words, view.text())) {
            read_value(view, reset.to, reading);
        } else if (parse_integer(view.text())) {
            reset.to = To::offset;
            read_value(view, reset.offset, reading);
        } else {
            reset.to = To::time;
            reset.time = view.instant();
        }
    }
    static std::string write(const ResetOffsets& reset, const Shape& shape) {
        if (reset.to == To::offset) return write_value(reset.offset, shape);
        if (reset.to == To::time) return write_value(reset.time - core::Instant{}, shape);
        return write_value(reset.to, shape);
    }
};
constexpr Key reset_offsets_keys[] = {
    {"group", &words_shape, required, "the consumer group, which must have no members",
     member<&ResetOffsets::group>},
    {"topic", &topic_name_shape, required, "the topic whose offsets are reset",
     member<&ResetOffsets::topic>},
    {"to", &reset_to_shape, required, "the new position: earliest, latest, an offset or a time",
     converted<ResetTarget>},
};
const Shape reset_offsets_shape{.what = "an offset reset", .keys = reset_offsets_keys};

constexpr Key expire_keys[] = {
    {"group", &words_shape, {}, "the consumer group whose members expire", member<&Expire::group>},
    {"member",
     &words_shape,
     {},
     "a client.id or member ID; by default all members",
     member<&Expire::member>},
    {"transaction",
     &words_shape,
     {},
     "the transactional.id whose open transaction times out",
     member<&Expire::transaction>},
};
const Shape expire_shape{.what = "an expiry", .keys = expire_keys};

const Shape changed_settings_shape{.what = "topic settings", .names = Names::topic_settings};
constexpr Key set_config_keys[] = {
    {"topic", &topic_name_shape, {}, "the topic to change", member<&SetConfig::topic>},
    {"config", &changed_settings_shape, {}, "the topic's new values, by their Kafka names"},
    {"broker",
     &broker_number_shape,
     {},
     "the ID of the broker to change; by default all",
     member<&SetConfig::broker>},
    {"broker.config", &broker_settings_shape, {}, "the brokers' new values, instead of a topic's"},
};
const Shape set_config_shape{.what = "a change of settings", .keys = set_config_keys};
constexpr Key reassign_keys[] = {
    {"partition", &partition_shape, required, "the partition to move",
     member<&Reassign::partition>},
    {"replicas",
     &replica_list_shape,
     {},
     "the IDs of its new brokers, preferred leader first",
     member<&Reassign::replicas>},
    {"cancel", &boolean_shape, "false", "cancel the move in progress, instead of starting one"},
    {"throttle",
     &bandwidth_shape,
     {},
     "the most that a broker copies for the move",
     member<&Reassign::throttle>},
};
const Shape reassign_shape{.what = "a reassignment", .keys = reassign_keys};

extern const Shape actions_shape;

constexpr Words bare_actions[] = {"lose", "hold"};
constexpr Key action_keys[] = {
    {"lose", &lose_shape, {}, "drop messages by breaking their connections"},
    {"delay", &delay_shape, {}, "delay messages"},
    {"hold", &hold_shape, {}, "hold messages until the fault ends"},
    {"answer", &answer_shape, {}, "respond with an error instead of handling the request"},
    {"cut", &two_ends_shape, {}, "block traffic between two nodes"},
    {"partition", &sides_shape, {}, "partition the network into groups of nodes"},
    {"one-way", &one_way_shape, {}, "block traffic in one direction"},
    {"isolate", &on_node_shape<Isolate>, {}, "block all traffic to and from a node"},
    {"slow", &slow_shape, {}, "change a link's latency or bandwidth"},
    {"crash", &on_node_shape<Crash>, {}, "kill the process; the page cache survives"},
    {"power-loss", &power_shape, {}, "cut the machine's power; unflushed data may be lost"},
    {"pause", &on_node_shape<Pause>, {}, "pause the process, as in a long GC pause"},
    {"shutdown", &on_node_shape<Shutdown>, {}, "shut the process down cleanly"},
    {"start", &on_node_shape<Start>, {}, "start a node that is down"},
    {"elect", &elect_shape, {}, "elect a new leader for a partition"},
    {"disk.flush", &on_node_shape<DiskFlush>, {}, "flush the page cache to disk immediately"},
    {"disk.full", &on_disk_shape<DiskFull>, {}, "make a disk run out of space"},
    {"wipe", &on_disk_shape<Wipe>, {}, "erase the disk of a node that is down"},
    {"disk.slow", &slowed_disk_shape, {}, "slow down a disk"},
    {"disk.error", &disk_error_shape, {}, "fail a disk write, read or fsync"},
    {"disk.stall", &on_disk_shape<DiskStall>, {}, "make a disk stop responding"},
    {"disk.lose-write",
     &treated_write_shape<DiskLoseWrite>,
     {},
     "acknowledge a disk write without performing it"},
    {"disk.misdirect",
     &treated_write_shape<DiskMisdirect>,
     {},
     "perform a disk write at the wrong position"},
    {"disk.corrupt", &corrupt_shape, {}, "flip a bit in a stored batch"},
    {"crash-at", &crash_at_shape, {}, "kill the process at a given disk operation"},
    {"cpu.slow", &slowed_shape, {}, "slow down a node's CPU"},
    {"clock.skew", &skew_shape, {}, "set a node's wall clock ahead or behind"},
    {"clock.drift", &drift_shape, {}, "make a node's clock run fast or slow"},
    {"clock.forward", &forward_shape, {}, "skip idle time by moving all wall clocks forward"},
    {"heal", &heal_shape, {}, "end one fault, or all of them"},
    {"scale", &scale_shape, {}, "change the number of instances of a client"},
    {"create-topic", &create_topic_shape, {}, "create a topic"},
    {"delete-topic", &topic_name_shape, {}, "delete a topic"},
    {"add-partitions", &add_partitions_shape, {}, "add partitions to a topic"},
    {"delete-records", &delete_records_shape, {}, "advance a partition's log start offset"},
    {"reset-offsets",
     &reset_offsets_shape,
     {},
     "reset the committed offsets of a group that has no members"},
    {"expire", &expire_shape, {}, "let group members or a transaction time out now"},
    {"set-quota", &set_quota_shape, {}, "set or remove a client quota"},
    {"send", &send_more_shape, {}, "send more records from a client"},
    {"one.of", &actions_shape, {}, "pick one of these actions at random, based on the seed"},
    {"set-config", &set_config_shape, {}, "change settings of a running topic or broker"},
    {"reassign", &reassign_shape, {}, "move a partition to other brokers"},
};
template <class... What>
constexpr bool have_shapes(const std::variant<What...>*) {
    return (
        std::ranges::any_of(action_keys, [](const Key& key) { return key.name == What::word; }) &&
        ...);
}
static_assert(have_shapes(static_cast<const decltype(Action::what)*>(nullptr)),
              "each action is a key here");
const Shape actions_shape{
    .what = "a list of actions", .item = &action_shape, .items_least = 1, .items_most = 100};

constexpr Words all_word[] = {"all"};
const Shape nth_shape{.what = "a match number, or a list of them, or all",
                      .scalar = Form::integer,
                      .words = all_word,
                      .least = 1,
                      .item = &count_shape,
                      .items_least = 1,
                      .items_most = 1'000};
constexpr Key when_keys[] = {
    {"nth", &nth_shape, "1",
     "which matches of the event count, from 1: for example 3, [2, 5] or all"}};
constexpr Key after_keys[] = {
    {"nth", &nth_shape, "1",
     "which matches of the event count, from 1: for example 3, [2, 5] or all"},
    {"by", &duration_shape, "0s", "how long after the event the fault fires"},
};
const Shape when_shape{.what = "an event", .keys = when_keys, .names = Names::event};
const Shape after_shape{.what = "an event", .keys = after_keys, .names = Names::event};
constexpr Words ever_word[] = {"ever"};
const Shape for_shape{.what = "a duration", .scalar = Form::latency, .words = ever_word};
const Shape step_shape{.what = "a simulation step", .scalar = Form::integer, .least = 0};

const Shape fault_time_shape{.what = "a time", .scalar = Form::fault_time};
constexpr Key fault_keys[] = {
    {"id", &id_shape, {}, "a name that heal can refer to", member<&Fault::id>},
    {"at",
     &fault_time_shape,
     {},
     "inject the fault at this time, or at a time drawn from the seed"},
    {"step", &step_shape, {}, "only in files of release 0.4.0 and earlier: marks a saved action"},
    {"when", &when_shape, {}, "inject the fault at the nth matching event"},
    {"after", &after_shape, {}, "inject the fault some time after the nth matching event"},
    {"every", &latency_shape, {}, "inject the fault repeatedly, at this interval"},
    {"from",
     &instant_shape,
     {},
     "with every or a distribution in at, the time to count from; default 0s"},
    {"to", &instant_shape, {}, "with every, the end time; the fault does not fire at or after it"},
    {"do", &action_shape, required, "the action to take"},
    {"for",
     &for_shape,
     {},
     "how long the fault lasts; ever: it does not end, even when the run settles"},
    {"until", &until_shape, {}, "the event that ends the fault"},
};
const Shape fault_shape{.what = "a fault", .keys = fault_keys};

const Shape comparison_shape{.what = "a comparison", .scalar = Form::comparison};
/// Scopes are effects, clients, topics: names of this very file.
const Shape check_shape{.what = "a comparison, or a map of scopes and comparisons",
                        .scalar = Form::comparison,
                        .own_names = Form::name,
                        .value = &comparison_shape};
constexpr auto written_guarantees = std::span(guarantee_words).first(guarantee_words.size() - 1);
const Shape one_guarantee_shape{.what = "a guarantee", .words = written_guarantees};
const Shape guarantees_shape{.what = "a guarantee, or a list of them",
                             .words = written_guarantees,
                             .item = &one_guarantee_shape};
const Shape guarantee_shape{.what = "a guarantee, a list of them, or a map by topic or effect",
                            .words = written_guarantees,
                            .item = &one_guarantee_shape,
                            .own_names = Form::name,
                            .value = &guarantees_shape};
const Shape metrics_shape{
    .what = "a map of metrics", .names = Names::metrics, .value = &comparison_shape};
const Shape kind_shape{.what = "an event type", .scalar = Form::event_kind};
const Shape reaches_shape{.what = "a list of event types", .item = &kind_shape};
constexpr Words invariant_words[] = {"I-epoch",  "I-truehw", "I-match", "I-log",  "I-leader",
                                     "I-strong", "I-trunc",  "I-disk",  "I-pid",  "I-group",
                                     "Q-conv",   "I-lso",    "I-txn",   "I-vote", "I-commit",
                                     "I-meta",   "I-lock",   "I-accept"};
constexpr Words invariant_pending[] = {"I-chain", "I-super", "I-read"};
const Shape invariant_shape{
    .what = "an invariant", .words = invariant_words, .pending_words = invariant_pending};
const Shape broken_shape{.what = "a list of invariants", .item = &invariant_shape};

const Shape metric_shape{.what = "a metric", .scalar = Form::text};
const Shape variant_name_shape{.what = "a variant", .scalar = Form::id};
const Shape times_shape{.what = "a factor", .scalar = Form::factor};
constexpr Key compare_keys[] = {
    {"metric", &metric_shape, required, "the metric to compare", member<&Compared::metric>},
    {"variant", &variant_name_shape, required,
     "the variant to compare with; story means the base scenario", member<&Compared::variant>},
    {"at.least",
     &times_shape,
     {},
     "the minimum ratio of this run's value to the variant's",
     member<&Compared::at_least>},
    {"at.most",
     &times_shape,
     {},
     "the maximum ratio of this run's value to the variant's",
     member<&Compared::at_most>},
};
const Shape compared_shape{.what = "a comparison with a variant", .keys = compare_keys};
const Shape compare_shape{
    .what = "a list of comparisons with variants", .item = &compared_shape, .items_most = 100};

constexpr Key other_expect_keys[] = {
    {"compaction-state", &pending_shape, Need::pending},
    {"precommitted-read", &pending_shape, Need::pending},
    {"sent", &comparison_shape, {}, "calls to send()"},
    {"acked", &comparison_shape, {}, "records acknowledged to the application"},
    {"failed", &comparison_shape, {}, "failed sends, which pass only within this number"},
    {"unknown", &comparison_shape, {}, "records whose outcome is unknown"},
    {"dead-letters", &comparison_shape, {}, "records that end in a dead-letter topic"},
    {"waiting", &comparison_shape, {}, "records that are still waiting when the run ends"},
    {"polled", &comparison_shape, {}, "records polled"},
    {"processed", &comparison_shape, {}, "records processed"},
    {"alarms", &comparison_shape, {}, "failed records that raised an alarm"},
    {"retries", &comparison_shape, {}, "batches retried"},
    {"rebalances", &comparison_shape, {}, "consumer group rebalances"},
    {"elections", &comparison_shape, {}, "leader elections, not counting initial leaders"},
    {"guarantee", &guarantee_shape, {}, "what may happen to a record; without it, at-least-once"},
    {"metrics", &metrics_shape, {}, "expected metrics, measured in virtual time"},
    {"reaches", &reaches_shape, {}, "event types that must occur"},
    {"broken",
     &broken_shape,
     {},
     "invariants that the run may violate, for example because a Kafka fix is disabled"},
    {"compare",
     &compare_shape,
     {},
     "expected ratios between this run's metrics and those of a variant"},
};

constexpr auto expect_keys = [] {
    std::array<Key, check_table.size() + std::size(other_expect_keys)> keys{};
    auto next = keys.begin();
    for (const CheckInfo& check : check_table)
        *next++ = {check.name, &check_shape, {}, check.counts};
    std::ranges::copy(other_expect_keys, next);
    return keys;
}();

/// What may stand beside an event, or instead of one, to say what is right.
constexpr auto right_keys = [] {
    std::array<Key, std::size(expect_keys) + 1> keys{};
    std::ranges::copy(expect_keys, keys.begin());
    keys.back() = when_keys[0];
    return keys;
}();
constexpr Words end_word[] = {"end"};

}  // namespace

const Shape action_shape{
    .what = "an action", .words = bare_actions, .keys = action_keys, .exactly_one = true};
const Shape fault_list_shape{.what = "a list of faults", .item = &fault_shape, .items_most = 1'000};
const Shape expect_shape{.what = "a map of expectations", .keys = expect_keys};
const Shape event_shape{.what = "an event", .names = Names::event};
const Shape until_shape{.what = "an event", .keys = when_keys, .names = Names::event};
const Shape stop_shape{
    .what = "an event, or end", .words = end_word, .keys = when_keys, .names = Names::event};
const Shape right_shape{.what = "true, an event, or expectations",
                        .scalar = Form::boolean,
                        .keys = right_keys,
                        .names = Names::maybe_event};
const Shape nodes_shape{.what = "a node, or a list of nodes",
                        .scalar = Form::node,
                        .item = &node_shape,
                        .items_least = 1,
                        .items_most = 100};

}  // namespace brokerscope::sim::scenario
