// Faults and expectations, as parts of the format.

#include "sim/scenario/check_table.h"
#include "sim/scenario/fault_spec.h"
#include "sim/scenario/shape.h"

#include <algorithm>
#include <array>

namespace brokerscope::sim::scenario {
namespace {

using Words = std::string_view;

const Shape node_shape{.what = "a node", .scalar = Form::node};
/// A node, several, or one with more to say of it.
constexpr Shape on_nodes(std::span<const Key> keys) {
    return {.what = "a node, or a list of nodes",
            .scalar = Form::node,
            .item = &node_shape,
            .items_least = 1,
            .items_most = 100,
            .keys = keys};
}
const Shape error_shape{.what = "an error of Kafka", .scalar = Form::error_code};
constexpr Words notice_words[] = {"reset", "silence"};
const Shape notice_shape{.what = "how the ends notice", .words = notice_words};

constexpr Key lose_keys[] = {
    {"notice", &notice_shape, "reset", "reset: one latency later; silence: by their time-outs"},
};
const Shape lose_shape{
    .what = "a filter of messages", .keys = lose_keys, .names = Names::message_fields};
constexpr Key delay_keys[] = {
    {"by", &latency_shape, {}, "how much later"},
    {"until", &event_shape, {}, "until this event"},
};
const Shape delay_shape{
    .what = "a delay", .scalar = Form::latency, .keys = delay_keys, .names = Names::message_fields};
const Shape hold_shape{.what = "a filter of messages", .names = Names::message_fields};
constexpr Key answer_keys[] = {
    {"error", &error_shape, {}, "the error with which it is answered", true},
};
const Shape answer_shape{.what = "an error, or a filter of messages with one",
                         .scalar = Form::error_code,
                         .keys = answer_keys,
                         .names = Names::message_fields};

const Shape two_ends_shape{
    .what = "two nodes", .item = &nodes_shape, .items_least = 2, .items_most = 2};
const Shape sides_shape{.what = "two or more lists of nodes",
                        .item = &nodes_shape,
                        .items_least = 2,
                        .items_most = 100};
constexpr Key one_way_keys[] = {
    {"from", &nodes_shape, {}, "who is no longer heard", true},
    {"to", &nodes_shape, {}, "by whom", true},
};
const Shape one_way_shape{.what = "a direction", .keys = one_way_keys};
constexpr Key node_keys[] = {{"node", &nodes_shape, {}, "whom it hits", true}};
constinit const Shape on_node_shape = on_nodes(node_keys);
constexpr Key slow_keys[] = {
    {"between", &two_ends_shape, {}, "two nodes", true},
    {"latency", &latency_shape, {}, "instead of the link's"},
    {"bandwidth", &bandwidth_shape, {}, "instead of the link's"},
};
const Shape slow_shape{.what = "a slow link", .keys = slow_keys};
constexpr Words keep_words[] = {"by-seed", "none", "all"};
const Shape keep_shape{.what = "what survives", .words = keep_words};
const Shape share_shape{.what = "a share", .scalar = Form::share};
constexpr Key torn_keys[] = {
    {"partition", &partition_shape, {}, "whose last segment", true},
    {"at", &share_shape, "50%", "how much of what was not synced is left"},
};
const Shape torn_shape{.what = "a torn write", .keys = torn_keys};
constexpr Key power_keys[] = {
    {"node", &nodes_shape, {}, "whom it hits", true},
    {"keep", &keep_shape, "by-seed", "which pages that were not synced survive"},
    {"torn", &torn_shape, {}, "a partition's log ends in the middle of a write"},
};
constinit const Shape power_shape = on_nodes(power_keys);
const Shape factor_shape{
    .what = "how many times slower", .scalar = Form::integer, .least = 1, .most = 1'000'000};
constexpr Key slowed_keys[] = {
    {"node", &nodes_shape, {}, "whom it hits", true},
    {"factor", &factor_shape, "10", "how many times longer everything takes"},
};
constinit const Shape slowed_shape = on_nodes(slowed_keys);
const Shape log_dir_shape{.what = "a log directory", .scalar = Form::text};
/// Of whatever hits a disk.
constexpr Key log_dir_key{
    "log.dir", &log_dir_shape, {}, "which of several log directories lies on it; else each"};
constexpr Key disk_keys[] = {{"node", &nodes_shape, {}, "whose disk", true}, log_dir_key};
constinit const Shape on_disk_shape = on_nodes(disk_keys);
constexpr Key slowed_disk_keys[] = {
    {"node", &nodes_shape, {}, "whose disk", true},
    log_dir_key,
    {"factor", &factor_shape, "10", "how many times longer everything takes"},
};
constinit const Shape slowed_disk_shape = on_nodes(slowed_disk_keys);
constexpr Words operation_words[] = {"write", "read", "sync"};
const Shape operation_shape{.what = "an operation of a disk", .words = operation_words};
const Shape count_from_now_shape{
    .what = "which one from now on", .scalar = Form::integer, .least = 1, .most = 1'000'000'000};
constexpr Key disk_error_keys[] = {
    {"node", &nodes_shape, {}, "whose disk", true},
    log_dir_key,
    {"operation", &operation_shape, "write", "what it fails to do"},
    {"nth", &count_from_now_shape, "1", "the first from now on, or a later one"},
    {"partial", &share_shape, "0%", "how much of a write is done all the same"},
};
constinit const Shape disk_error_shape = on_nodes(disk_error_keys);
constexpr Key treated_write_keys[] = {
    {"node", &nodes_shape, {}, "whose disk", true},
    log_dir_key,
    {"nth", &count_from_now_shape, "1", "the first write from now on, or a later one"},
};
constinit const Shape treated_write_shape = on_nodes(treated_write_keys);
constexpr Words applied_words[] = {"none", "part", "whole"};
const Shape applied_shape{.what = "how much of the operation is done", .words = applied_words};
constexpr Key crash_at_keys[] = {
    {"node", &nodes_shape, {}, "whom it hits", true},
    {"operation", &count_from_now_shape, {}, "its n-th change of its disk from now on", true},
    {"applied", &applied_shape, "none", "how much of that change is done"},
};
const Shape crash_at_shape{.what = "a death at an operation of the disk", .keys = crash_at_keys};
const Shape shift_shape{.what = "a duration, or -5s", .scalar = Form::instant};
constexpr Key skew_keys[] = {
    {"node", &nodes_shape, {}, "whose wall clock", true},
    {"by", &shift_shape, {}, "how far it is ahead; -5s: behind", true},
};
const Shape skew_shape{.what = "a wrong clock", .keys = skew_keys};
const Shape ppm_shape{
    .what = "millionths", .scalar = Form::integer, .least = -500'000, .most = 500'000};
constexpr Key drift_keys[] = {
    {"node", &nodes_shape, {}, "whose clock", true},
    {"ppm", &ppm_shape, {}, "microseconds that it gains each second", true},
};
const Shape drift_shape{.what = "a clock that runs fast or slow", .keys = drift_keys};
constexpr Key elect_keys[] = {
    {"partition", &partition_shape, {}, "whose leader", true},
    {"leader", &node_shape, {}, "who leads; the preferred replica where it is left out"},
    {"unclean", &boolean_shape, "false", "even if the new leader is not in sync"},
};
const Shape elect_shape{.what = "an election", .keys = elect_keys};
constexpr Words heal_words[] = {"all"};
const Shape heal_shape{.what = "all, or a fault's id", .scalar = Form::id, .words = heal_words};

const Shape instances_shape{
    .what = "a number of instances", .scalar = Form::integer, .least = 0, .most = 100};
constexpr Key scale_keys[] = {
    {"client", &id_shape, {}, "which client", true},
    {"instances", &instances_shape, {}, "how many of it run from now on", true},
};
const Shape scale_shape{.what = "a number of instances", .keys = scale_keys};

constexpr Key add_partitions_keys[] = {
    {"topic", &topic_name_shape, {}, "which topic", true},
    {"to", &partitions_shape, {}, "how many partitions it has from then on", true},
};
const Shape add_partitions_shape{.what = "more partitions", .keys = add_partitions_keys};
const Shape offset_shape{.what = "an offset", .scalar = Form::integer, .least = 0};
constexpr Key corrupt_keys[] = {
    {"node", &nodes_shape, {}, "whose disk", true},
    {"partition", &partition_shape, {}, "which log", true},
    {"offset", &offset_shape, {}, "the record whose batch is hit", true},
};
const Shape corrupt_shape{.what = "a record on a disk", .keys = corrupt_keys};
constexpr Key delete_records_keys[] = {
    {"partition", &partition_shape, {}, "whose log", true},
    {"before", &offset_shape, {}, "where it begins from then on", true},
};
const Shape delete_records_shape{.what = "records to delete", .keys = delete_records_keys};
constexpr Words reset_to_words[] = {"earliest", "latest"};
const Shape reset_to_shape{.what = "earliest, latest, an offset or a moment",
                           .scalar = Form::choice,
                           .words = reset_to_words};
constexpr Key reset_offsets_keys[] = {
    {"group", &id_shape, {}, "a group without members", true},
    {"topic", &topic_name_shape, {}, "in which topic", true},
    {"to", &reset_to_shape, {}, "where it goes on: earliest, latest, an offset or a moment", true},
};
const Shape reset_offsets_shape{.what = "new offsets of a group", .keys = reset_offsets_keys};

extern const Shape action_shape;
extern const Shape actions_shape;

constexpr Words bare_actions[] = {"lose", "hold"};
constexpr Key action_keys[] = {
    {"lose", &lose_shape, {}, "drop messages by breaking their connections"},
    {"delay", &delay_shape, {}, "deliver later"},
    {"hold", &hold_shape, {}, "deliver when the fault ends"},
    {"answer", &answer_shape, {}, "answer with an error instead"},
    {"cut", &two_ends_shape, {}, "silence between two nodes"},
    {"partition", &sides_shape, {}, "silence between groups of nodes"},
    {"one-way", &one_way_shape, {}, "silence in one direction"},
    {"isolate", &on_node_shape, {}, "silence around a node"},
    {"slow", &slow_shape, {}, "another latency or bandwidth"},
    {"crash", &on_node_shape, {}, "kill the process; the page cache survives"},
    {"power-loss", &power_shape, {}, "switch the machine off"},
    {"pause", &on_node_shape, {}, "a long pause: alive and silent"},
    {"shutdown", &on_node_shape, {}, "end in good order"},
    {"start", &on_node_shape, {}, "start a node that is down"},
    {"elect", &elect_shape, {}, "move a partition's leader"},
    {"disk.flush", &on_node_shape, {}, "write the page cache back now"},
    {"disk.full", &on_disk_shape, {}, "no more fits on a disk than it holds"},
    {"wipe", &on_disk_shape, {}, "empty the disk of a node that is down"},
    {"disk.slow", &slowed_disk_shape, {}, "a disk that takes longer"},
    {"disk.error", &disk_error_shape, {}, "a disk that fails to write, to read or to sync"},
    {"disk.stall", &on_disk_shape, {}, "a disk that does not answer"},
    {"disk.lose-write", &treated_write_shape, {}, "a write that is confirmed and never done"},
    {"disk.misdirect", &treated_write_shape, {}, "a write that is done in the wrong place"},
    {"disk.corrupt", &corrupt_shape, {}, "a bit of a stored batch is turned over"},
    {"crash-at", &crash_at_shape, {}, "kill the process in the middle of writing"},
    {"cpu.slow", &slowed_shape, {}, "a processor that takes longer"},
    {"clock.skew", &skew_shape, {}, "a wall clock that is wrong"},
    {"clock.drift", &drift_shape, {}, "a clock that runs fast or slow"},
    {"heal", &heal_shape, {}, "end all faults, or one"},
    {"scale", &scale_shape, {}, "run more or fewer instances of a client"},
    {"create-topic", &create_topic_shape, {}, "make a topic"},
    {"delete-topic", &topic_name_shape, {}, "delete a topic"},
    {"add-partitions", &add_partitions_shape, {}, "more partitions for a topic"},
    {"delete-records", &delete_records_shape, {}, "let a partition's log begin later"},
    {"reset-offsets", &reset_offsets_shape, {}, "let a group without members begin elsewhere"},
    {"set-quota", &set_quota_shape, {}, "how much of each broker a client may have from now on"},
    {"send", &send_more_shape, {}, "more records from a client"},
    {"one.of", &actions_shape, {}, "one of these, drawn from the seed"},
    {"set-config", &pending_shape, {}, {}, false, true},
    {"reassign", &pending_shape, {}, {}, false, true},
};
template <class... What>
constexpr bool have_shapes(const std::variant<What...>*) {
    return (
        std::ranges::any_of(action_keys, [](const Key& key) { return key.name == What::word; }) &&
        ...);
}
static_assert(have_shapes(static_cast<const decltype(Action::what)*>(nullptr)),
              "each action is a key here");
const Shape action_shape{
    .what = "an action", .words = bare_actions, .keys = action_keys, .exactly_one = true};
const Shape actions_shape{
    .what = "a list of actions", .item = &action_shape, .items_least = 1, .items_most = 100};

constexpr Words all_word[] = {"all"};
const Shape nth_shape{.what = "the number of a match, or a list of them, or all",
                      .scalar = Form::integer,
                      .words = all_word,
                      .least = 1,
                      .item = &count_shape,
                      .items_least = 1,
                      .items_most = 1'000};
constexpr Key when_keys[] = {{"nth", &nth_shape, "1", "which matches, from 1: 3, [2, 5] or all"}};
constexpr Key after_keys[] = {
    {"nth", &nth_shape, "1", "which matches, from 1: 3, [2, 5] or all"},
    {"by", &duration_shape, "0s", "how much later"},
};
const Shape when_shape{.what = "an event", .keys = when_keys, .names = Names::event};
const Shape after_shape{.what = "an event", .keys = after_keys, .names = Names::event};
constexpr Words ever_word[] = {"ever"};
const Shape for_shape{.what = "how long", .scalar = Form::latency, .words = ever_word};
const Shape step_shape{.what = "the number of an input", .scalar = Form::integer, .least = 0};

constexpr Key fault_keys[] = {
    {"id", &id_shape, {}, "a name for heal"},
    {"at", &instant_shape, {}, "at this moment"},
    {"step", &step_shape, {}, "after so many inputs, where another has the same moment"},
    {"when", &when_shape, {}, "at the n-th event of this kind"},
    {"after", &after_shape, {}, "some time after the n-th event of this kind"},
    {"every", &latency_shape, {}, "again and again, this long apart"},
    {"from", &instant_shape, {}, "of every: the first interval begins here; 0s"},
    {"to", &instant_shape, {}, "of every: nothing at or after this moment"},
    {"do", &action_shape, {}, "what happens", true},
    {"for", &for_shape, {}, "how long it lasts; ever: also beyond the end of the story"},
    {"until", &until_shape, {}, "what ends it"},
};
const Shape fault_shape{.what = "a fault", .keys = fault_keys};

const Shape comparison_shape{.what = "a comparison", .scalar = Form::comparison};
/// Scopes are effects, clients, topics: names of this very file.
const Shape check_shape{.what = "a comparison, or a map of scopes and comparisons",
                        .scalar = Form::comparison,
                        .own_names = Form::name,
                        .value = &comparison_shape};
constexpr Words guarantee_words[] = {"at-most-once", "at-least-once", "effectively-once",
                                     "key-order", "total-order"};
constexpr Words guarantee_pending[] = {"exactly-once"};
const Shape one_guarantee_shape{
    .what = "a guarantee", .words = guarantee_words, .pending_words = guarantee_pending};
const Shape guarantee_shape{.what = "a guarantee, or a list of them",
                            .words = guarantee_words,
                            .pending_words = guarantee_pending,
                            .item = &one_guarantee_shape};
const Shape metrics_shape{
    .what = "a map of metrics", .names = Names::metrics, .value = &comparison_shape};
const Shape kind_shape{.what = "a kind of event", .scalar = Form::event_kind};
const Shape reaches_shape{.what = "a list of kinds of events", .item = &kind_shape};
constexpr Words invariant_words[] = {"I-epoch",  "I-truehw", "I-match", "I-log",
                                     "I-leader", "I-strong", "I-trunc", "I-disk",
                                     "I-pid",    "I-group",  "Q-conv"};
constexpr Words invariant_pending[] = {"I-chain", "I-super", "I-read", "I-lso", "I-txn", "I-meta"};
const Shape invariant_shape{
    .what = "an invariant", .words = invariant_words, .pending_words = invariant_pending};
const Shape broken_shape{.what = "a list of invariants", .item = &invariant_shape};

const Shape metric_shape{.what = "a metric", .scalar = Form::text};
const Shape variant_name_shape{.what = "a variant", .scalar = Form::id};
const Shape times_shape{.what = "a factor", .scalar = Form::factor};
constexpr Key compare_keys[] = {
    {"metric", &metric_shape, {}, "which figure", true},
    {"variant",
     &variant_name_shape,
     {},
     "whose figure it is divided by; story: of no variant",
     true},
    {"at.least", &times_shape, {}, "this run has at least so many times as much"},
    {"at.most", &times_shape, {}, "this run has at most so many times as much"},
};
const Shape compared_shape{.what = "a comparison with a variant", .keys = compare_keys};
const Shape compare_shape{
    .what = "a list of comparisons with variants", .item = &compared_shape, .items_most = 100};

constexpr Key other_expect_keys[] = {
    {"aborted-read", &pending_shape, {}, {}, false, true},
    {"compaction-state", &pending_shape, {}, {}, false, true},
    {"dirty-read", &pending_shape, {}, {}, false, true},
    {"eos-loop", &pending_shape, {}, {}, false, true},
    {"hung-txn", &pending_shape, {}, {}, false, true},
    {"precommitted-read", &pending_shape, {}, {}, false, true},
    {"torn-txn", &pending_shape, {}, {}, false, true},
    {"txn-lost", &pending_shape, {}, {}, false, true},
    {"sent", &comparison_shape, {}, "calls of send()"},
    {"acked", &comparison_shape, {}, "records that the application was told had succeeded"},
    {"failed", &comparison_shape, {}, "records certainly not written"},
    {"unknown", &comparison_shape, {}, "records of which nobody can say"},
    {"polled", &comparison_shape, {}, "records polled"},
    {"processed", &comparison_shape, {}, "records processed"},
    {"alarms", &comparison_shape, {}, "records given up with an alarm"},
    {"retries", &comparison_shape, {}, "batches sent again"},
    {"rebalances", &comparison_shape, {}, "new generations of groups"},
    {"elections", &comparison_shape, {}, "leaders elected, the first ones left out"},
    {"guarantee", &guarantee_shape, {}, "short for its checks at 0"},
    {"metrics", &metrics_shape, {}, "figures of virtual time"},
    {"reaches", &reaches_shape, {}, "kinds of events that must have occurred"},
    {"broken", &broken_shape, {}, "invariants that history may break here"},
    {"compare", &compare_shape, {}, "figures of this run beside those of its variants"},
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
