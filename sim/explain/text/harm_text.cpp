#include "sim/explain/text/harm_text.h"
#include "sim/scenario/format/forms.h"
#include "sim/tell/report/account_text.h"
#include "sim/tell/report/figure_text.h"
#include "sim/tell/report/report_text.h"

namespace brokerscope::sim::narrative {

namespace {

constexpr auto violation_words = std::to_array<std::pair<Check, Translatable>>({
    {Check::lost_acked,
     msg("{record} was acknowledged to {sender}, but cannot be read from {partition}")},
    {Check::lost_delivery, msg("{record} was written to {partition} at offset {first}, but {who} "
                               "skipped it without polling "
                               "it")},
    {Check::lost_effect,
     msg("{record} was written to {partition} at offset {first}, but {who} went past it without "
         "processing it")},
    {Check::lost_silent, msg("{record} was lost, and no application saw an error")},
    {Check::lost_unheard, msg("{record} cannot be read, and {sender} never reported a failure")},
    {Check::dup_log, msg("{record} was written more than once, at {places}")},
    {Check::dup_delivery, msg("{record} was delivered to {who} more than once")},
    {Check::dup_effect, msg("{record} was processed more than once by {who}")},
    {Check::order_log, msg("{record} was sent after {other}, but is ahead of it in {partition}")},
    {Check::order_key,
     msg("{record} took effect before {other}, an earlier record with the same key")},
    {Check::order_global, msg("{record} took effect before {other}, which should have come first")},
    {Check::inconsistent_offset,
     msg("Clients saw both {record} and {other} at offset {first} of {partition}")},
    {Check::phantom, msg("{record} was polled from {partition}, although it was never sent there")},
    {Check::failed_but_visible,
     msg("{sender} received a definite failure for {record}, but it is at {places}")},
    {Check::unseen,
     msg("{record} is committed at offset {first} of {partition}, but {who} had not moved past it "
         "when the run ended")},
    {Check::divergent,
     msg("The replicas of {partition} differ between offsets {first} and {last}")},
    {Check::nonmonotonic_poll,
     msg("A poll of {who} went back from offset {first} to {last} of {partition}")},
    {Check::poll_skip, msg("A poll of {who} jumped from offset {first} to {last} of {partition}, "
                           "and skipped {record}")},
    {Check::commit_regress,
     msg("The committed offset of {who} in {partition} went back from {first} to {last}")},
    {Check::commit_ahead, msg("Offset {last} of {partition} was committed for {who} before offset "
                              "{first} was processed")},
    {Check::ghost_effect, msg("Of {record} and its database row, only one exists")},
    {Check::aborted_read,
     msg("{who} read {record} at offset {first} of {partition}, although its transaction was not "
         "committed")},
    {Check::dirty_read,
     msg("{who} read {record} at offset {first} of {partition} while a transaction was still open "
         "there")},
    {Check::torn_txn,
     msg("The transaction of {sender} that holds {record} did not take effect as a whole")},
    {Check::txn_lost, msg("{sender} was notified that its transaction with {record} was committed, "
                          "but none of it can "
                          "be read")},
    {Check::hung_txn, msg("The transaction of {sender} that holds {record} was never finished")},
    {Check::eos_loop,
     msg("For {record}, the results that {who} committed do not match its committed offset")},
    {Check::write_cycle,
     msg("The transactions with {record} and {other} both committed, but their records interleave "
         "(G0)")},
    {Check::read_cycle,
     msg("The transactions with {record} and {other} read each other's records (G1c)")},
});
static_assert(violation_words.size() == check_table.size());

constexpr std::pair<std::string_view, Translatable> counted_words[] = {
    {"lost-acked", msg("{n} lost")},
    {"lost-unheard", msg("{n} dropped without notice")},
    {"lost-effect", msg("{n} never processed")},
    {"dup-log", msg("{n} duplicate{s} in the log")},
    {"dup-effect", msg("{n} duplicate side effect{s}")},
    {"order-log", msg("{n} swapped pair{s}")},
    {"repeated", msg("{n} processed more than once")},
    {"withdrawn", msg("{n} processed although withdrawn")},
    {"failed", msg("{n} failed send{s}")},
    {"stopped", msg("{n} stopped application{s}")},
    {"waiting", msg("{n} still waiting")},
    {"unread", msg("{n} removed unread")},
    {"stall", msg("a stall of {n} for {who}")},
};

std::string violation_text(const cause::Harm& harm, const CheckRow::Seen& seen,
                           const Words& words) {
    const std::string record = seen.records.empty() ? words.say("A record") : seen.records.front();
    std::vector<core::Offset> offsets;
    offsets.reserve(seen.offsets.size());
    for (const std::int64_t offset : seen.offsets) offsets.emplace_back(offset);
    const std::string partitions = seen.first_partition.empty()
                                       ? seen.partition
                                       : words.list({seen.first_partition, seen.partition});
    Translatable pattern = std::ranges::find_if(violation_words, [&](const auto& row) {
                               return harm.name == row.first;
                           })->second;
    if (harm.name == Check::dup_effect && seen.consumer.empty())
        pattern = msg("The side effect of {record} happened more than once");
    if (harm.name == Check::dup_log && seen.records.size() > 1)
        pattern = msg("{partition} has one result twice: {other} is a duplicate of {record}");
    const std::string sender = record.substr(0, record.rfind('/'));
    if (harm.name == Check::lost_acked && words.setting(sender, "acks", "") == "0")
        pattern = msg("{sender} counted {record} as sent, but it is not in {partition}");
    if (harm.name == Check::lost_unheard && words.scenario.is_real(sender))
        pattern =
            msg("{record} is in no log, and a recording cannot show whether {sender} handled the "
                "failure");
    return words.say(
        pattern,
        {{"record", record},
         {"other", seen.records.empty() ? record : seen.records.back()},
         {"sender", sender},
         {"partition", seen.partition.empty() ? words.say("the log") : seen.partition},
         {"who", seen.consumer.empty() ? words.say("a consumer") : words.consumer(seen.consumer)},
         {"first", offsets.empty() ? -1 : offsets.front().value},
         {"last", offsets.empty() ? -1 : offsets.back().value},
         {"places", words.say("{offsets} of {partition}",
                              {{"offsets", words.offsets(offsets)}, {"partition", partitions}})}});
}

std::string stall_text(const cause::Stall& stall, const Words& words) {
    if (stall.lookups > 0)
        return words.say(
            "{who} did not refresh its metadata: it sent {count} ListOffsets requests over "
            "{length} to the former leader {broker}, which responds with NOT_LEADER_OR_FOLLOWER",
            {{"who", stall.name},
             {"count", std::to_string(stall.lookups)},
             {"length", duration_text(stall.length())},
             {"broker", stall.former_leader}});
    constexpr Translatable patterns[] = {msg("Group {who} made no progress{where} for {length}"),
                                         msg("{who} made no progress{where} for {length}"),
                                         msg("{who} completed no send{where} for {length}"),
                                         msg("{who} committed no record for {length}")};
    return words.say(
               patterns[static_cast<std::size_t>(stall.subject)],
               {{"who", stall.name},
                {"length", duration_text(stall.length())},
                {"where", stall.partition.empty()
                              ? ""
                              : words.say(" on {partition}", {{"partition", stall.partition}})}}) +
           words.say(
               stall.is_endless ? msg(", from {from} until the run ended") : msg(", from {from}"),
               {{"from", duration_text(stall.from - core::Instant{})}});
}

std::string account_harm_text(const cause::Harm& harm, const Report& report, const Words& words) {
    using Of = GuaranteeRow::Cause::Kind;
    using Flaw = EffectEntry::Flaw;
    const std::vector<Flaw> flaws = flaws_of(harm, report);
    const auto flaw = std::ranges::find_if(flaws, [&](const Flaw& one) {
        return one.end == harm.end &&
               (!harm.effect.empty() || report.account[one.entry].reader == harm.who);
    });
    ASSERT(flaw != flaws.end(), "a harm from the account is in the account");
    constexpr std::array kinds{Of::records,    Of::stale_keys, Of::stale_end,
                               Of::split_keys, Of::late,       Of::late};
    GuaranteeRow::Cause cause{.kind = kinds[std::to_underlying(flaw->kind)],
                              .entry = flaw->entry,
                              .end = harm.end,
                              .records = flaw->records};
    for (const EffectEntry& effect : report.effects)
        if (!harm.effect.empty() && effect.sum.effect == harm.effect) {
            cause.shared = effect.sum;
            cause.readers = effect.readers;
        }
    std::string text = guarantee_reason({.status = Status::violated, .causes = {cause}},
                                        report.account, words.language);
    if (class_of(harm.end) != RecordClass::waiting) return text;
    return words.say(
        "After {time}: {text}",
        {{"time", duration_text(core::Duration{report.virtual_time_ns})}, {"text", text}});
}

std::string failures_text(const cause::Harm& harm, const CheckRow::Seen& seen, const Words& words) {
    if (seen.records.empty()) return counted_text(harm, harm.amount, words);
    return words.say(
        harm.amount == 1 ? msg("The send of {record} failed with {error}")
                         : msg("{count} sends failed, such as that of {record} with {error}"),
        {{"record", seen.records.front()}, {"count", harm.amount}, {"error", harm.reason}});
}

}  // namespace

std::string amount_text(const cause::Harm& harm, std::int64_t value) {
    const bool is_time =
        harm.kind == cause::Harm::Kind::stall || harm.is_latency() ||
        (harm.expected && harm.expected->unit == scenario::Comparison::Unit::nanoseconds);
    return is_time ? duration_text(core::Duration{value}) : std::to_string(value);
}

std::string counted_text(const cause::Harm& harm, std::int64_t value, const Words& words) {
    const auto* row =
        std::ranges::find(counted_words, harm.name, [](const auto& one) { return one.first; });
    return words.say(row != std::end(counted_words) ? row->second : msg("{name} {n}"),
                     {{"n", amount_text(harm, value)},
                      {"s", value == 1 ? "" : "s"},
                      {"name", harm.name},
                      {"who", harm.who}});
}

std::string harm_text(const cause::Harm& harm, const cause::Outcome& outcome,
                      const CheckRow::Seen& seen, const Words& words) {
    using enum cause::Harm::Kind;
    const Report& report = outcome.report;
    const auto broken = std::ranges::find(report.invariants, harm.name, &InvariantRow::name);
    const Arguments arguments{
        {"who", harm.who}, {"error", harm.reason}, {"kind", harm.name}, {"count", harm.amount}};
    switch (harm.kind) {
        case check: return violation_text(harm, seen, words);
        case stall: return stall_text(harm.stall, words);
        case records:
        case keys: return account_harm_text(harm, report, words);
        case failed_sends: return failures_text(harm, seen, words);
        case not_reached:
            return words.say("The scenario expects a {kind} event, but none occurred", arguments);
        case stopped:
            if (harm.reason == "APPLICATION_ERROR")
                return words.say("{who} stopped at a record that it could not process", arguments);
            return words.say("{who} stopped with {error}", arguments);
        case errors:
            return words.say(
                std::ranges::find(outcome.errors, harm.reason, &cause::RepeatedError::name)
                        ->is_request
                    ? msg("{who} sent {count} {error} requests, and got no further")
                    : msg("{who} got {error} {count} times"),
                arguments);
        case not_judged: {
            const CheckRow* row = row_of(harm, report);
            return words.say("{check} was not judged: {reason}",
                             {{"check", harm.name},
                              {"reason", in_words(row != nullptr ? row->reason : broken->reason,
                                                  words.language)}});
        }
        case invariant: {
            const Break first = broken->first.value_or(Break{});
            return words.say("The invariant {invariant} was violated at {time}: {what}",
                             {{"invariant", harm.name},
                              {"time", duration_text(first.time - core::Instant{})},
                              {"what", first.what}});
        }
        case figure: break;
    }
    const auto metric = std::ranges::find(report.metrics, harm.name,
                                          [](const auto& one) { return plain(one.first); });
    return words.say(
        harm.fails_run ? msg("{name} is {value}, but the scenario expects {expected}")
                       : msg("{name} is {value}"),
        {{"name", harm.name + words.aside(harm.scope)},
         {"value", !value_of(harm, outcome)         ? words.say("not measured")
                   : metric != report.metrics.end() ? value_text(metric->first, harm.amount)
                                                    : amount_text(harm, harm.amount)},
         {"expected", harm.expected ? scenario::to_string(*harm.expected) : ""}});
}

std::string no_harm_text(const Report& report, std::string_view check, const Words& words) {
    constexpr std::pair<std::string_view, Translatable> answers[] = {
        {"failed", msg("No send failed")},
        {"stopped", msg("No application stopped with an error")},
        {"unread", msg("No record was deleted unread")},
        {"stall", msg("No client or partition stalled")},
        {"vacuous", msg("Every fault had an effect")},
        {"waiting", msg("No record is known to be stuck")},
        {"errors", msg("No write, commit or transaction was rejected")}};
    for (const auto& [name, answer] : answers)
        if (name == check) return words.say(answer);
    if (!check.empty()) return words.say("{check} found no violation", {{"check", check}});
    for (const GuaranteeRow& row : report.guarantees)
        if (row.status != Status::held)
            return row.name + " " + guarantee_text(row, report.account, words.language);
    if (report.verdict == RunVerdict::incomplete)
        return words.say("Nothing had gone wrong when the run was stopped early");
    if (report.verdict != RunVerdict::as_expected) return to_line(report, words.language);
    return words.say(
        "Nothing went wrong in this run: no check or invariant was violated, no send failed, and "
        "nothing stalled for long");
}

std::string life_text(Moments life, const std::string& record, const Words& words) {
    std::vector<std::string> pollers;
    for (const Moment& one : life)
        if (one.is<trace::RecordPolled>() && !contains(pollers, words.name(one.client)))
            pollers.push_back(words.name(one.client));
    if (first<trace::RecordSent>(life) == nullptr)
        return words.say("{record} never reached a producer's buffer", {{"record", record}});
    const Speech say(words.language);
    return say("{} was written {}, {}, and polled by {}", record,
               say.times(std::ranges::count_if(life, &Moment::is_write)),
               first<trace::BatchAcknowledged>(life) != nullptr ? say("acknowledged")
                                                                : say("not acknowledged"),
               pollers.empty() ? say(msg("as a name", "no consumer")) : words.list(pollers));
}

}  // namespace brokerscope::sim::narrative
