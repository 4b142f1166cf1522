#include "sim/judge/verdict/record_rules.h"

#include "sim/scenario/guarantees.h"

#include <algorithm>

namespace brokerscope::sim {

std::span<const RecordRule> record_rules() {
    using enum scenario::Guarantee;
    using enum RecordEnd;
    using enum EffectEntry::Flaw::Kind;
    // clang-format off
    static const std::vector<RecordRule> rules{
        {"Processed more than once", {repeated}, records,
         {by_default, at_least_once, latest_value}, {"dup-effect", "dup-log", "dup-delivery"}},
        {"Processed, although aborted or rolled back",
         {done_but_aborted, done_but_rolled_back}, records,
         {}, {"aborted-read", "ghost-effect"}},
        {"Its send failed, or a failure aborted it", {failed, abort_forced}, records,
         {at_most_once}, {"failed", "unknown"}},
        {"Dropped by its producer, unacknowledged", {ignored, forgotten}, records,
         {at_most_once}, {"lost-unheard", "lost-effect"}},
        {"Its row is committed, but it was never published", {unpublished}, records,
         {at_most_once}, {"ghost-effect", "lost-effect"}},
        {"Acknowledged but lost", {lost}, records,
         {at_most_once}, {"lost-acked", "lost-effect"}},
        {"Processed, and then lost from the log", {}, lost_later,
         {at_most_once}, {"lost-acked"}},
        {"Skipped, or deleted unread",
         {bypassed, skipped, rejected, archived, output_dropped, expired, topic_deleted,
          tombstone_missed}, records,
         {at_most_once}, {"lost-effect", "lost-delivery"}},
        {"Left in a dead-letter topic", {dead_lettered}, records,
         {at_most_once}, {"dead-letters", "lost-effect"}},
        {"Replaced by compaction before it was read", {compacted}, records,
         {latest_value, at_most_once}, {"lost-effect"}},
        {"Still waiting", {unsent, uncommitted, unprocessed, unassigned}, records,
         {}, {"waiting", "unseen"}, Status::not_judged},
        {"Not observable", {fetched, unobserved}, records,
         {}, {}, Status::not_judged},
        {"Applied last, although its key has a newer value", {}, stale_keys,
         {by_default, at_least_once, at_most_once, effectively_once, exactly_once},
         {"order-key", "order-log"}},
        {"Applied after a newer record with its key", {}, late_for_key,
         {total_order}, {"order-key", "order-log"}},
        {"Without a consumer: its key is in several partitions", {}, split_keys,
         {}, {}},
        {"Applied after any newer record", {}, late,
         {key_order}, {"order-global", "order-key", "order-log"}},
    };
    // clang-format on
    return rules;
}

const RecordRule* rule_for(const EffectEntry::Flaw& flaw) {
    for (const RecordRule& rule : record_rules())
        if (rule.kind == flaw.kind &&
            (rule.ends.empty() || std::ranges::count(rule.ends, flaw.end) > 0))
            return &rule;
    ASSERT(flaw.end == RecordEnd::aborted || flaw.end == RecordEnd::output_failed,
           "an end without a rule must be harmless");
    return nullptr;
}

bool is_asked_by(const RecordRule& rule, scenario::Guarantee guarantee) {
    const bool is_order = rule.kind > EffectEntry::Flaw::Kind::stale_keys;
    return guarantee != scenario::Guarantee::none &&
           (is_order == scenario::is_about_order(guarantee) ||
            rule.otherwise == Status::not_judged) &&
           std::ranges::count(rule.permitted_by, guarantee) == 0;
}

RecordVerdict judge_records(const EffectEntry& effect, const EffectEntry::Flaw& flaw,
                            scenario::Guarantee guarantee, const Acceptances& acceptances) {
    const RecordRule* rule = rule_for(flaw);
    if (rule == nullptr || !is_asked_by(*rule, guarantee)) return {};
    if (guarantee == scenario::Guarantee::latest_value && flaw.is_superseded) return {};
    // Whoever only copies or polls a compacted topic has no work that could be missing.
    const bool is_only_read =
        flaw.end == RecordEnd::compacted && effect.sum.work != AccountEntry::Work::processed;
    if (guarantee == scenario::Guarantee::by_default && (flaw.is_real || is_only_read)) return {};
    RecordVerdict verdict{.records = flaw.records};
    for (const std::string_view key : rule->accepted_by)
        if (acceptances.remove_accepted(key, effect, flaw, verdict.records))
            verdict.accepted_by.emplace(key);
    if (verdict.records.count > 0) verdict.status = rule->otherwise;
    return verdict;
}

}  // namespace brokerscope::sim
