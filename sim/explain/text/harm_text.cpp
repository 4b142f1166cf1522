#include "sim/explain/text/harm_text.h"

#include <algorithm>

#include "sim/explain/remedy/remedies.h"
#include "sim/language/plural.h"
#include "sim/scenario/format/forms.h"
#include "sim/tell/report/account_text.h"
#include "sim/tell/report/check_words.h"
#include "sim/tell/report/figure_text.h"
#include "sim/tell/report/figure_words.h"
#include "sim/tell/report/report_text.h"

namespace brokerscope::sim::narrative {

namespace {

constexpr auto violation_words = std::to_array<std::pair<Check, Translatable>>({
    {Check::lost_acked, msg("{record} was acknowledged, and then lost")},
    {Check::lost_delivery, msg("{who} skipped {record} without reading it")},
    {Check::lost_effect, msg("{who} never {done} {record}")},
    {Check::lost_silent, msg("{record} was lost, and no application saw an error")},
    {Check::lost_unheard, msg("{sender} dropped {record} without reporting it")},
    {Check::dup_log, msg("{record} is in the log more than once")},
    {Check::dup_delivery, msg("{record} was delivered to {who} more than once")},
    {Check::dup_effect, msg("{who} {done} {record} more than once")},
    {Check::order_log, msg("{record} overtook {other} in {partition}")},
    {Check::order_key, msg("{record} overtook {other}, which has the same key")},
    {Check::order_global, msg("{record} took effect before the earlier {other}")},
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
    {Check::commit_ahead, msg("{who} committed offset {last} before processing offset {first}")},
    {Check::ghost_effect, msg("Of {record} and its database row, only one exists")},
    {Check::aborted_read, msg("{who} read {record}, which was never committed")},
    {Check::dirty_read, msg("{who} read {record} while a transaction was open")},
    {Check::torn_txn, msg("The transaction with {record} was not atomic")},
    {Check::txn_lost, msg("{sender} was notified that its transaction with {record} was committed, "
                          "but none of it can "
                          "be read")},
    {Check::hung_txn, msg("The transaction with {record} never finished")},
    {Check::eos_loop,
     msg("For {record}, the results that {who} committed do not match its committed offset")},
    {Check::write_cycle,
     msg("The transactions with {record} and {other} both committed, but their records interleave "
         "(G0)")},
    {Check::read_cycle,
     msg("The transactions with {record} and {other} read each other's records (G1c)")},
});
static_assert(violation_words.size() == check_table.size());

/// The harms that are no checks.
constexpr std::pair<std::string_view, PluralMessage> counted_words[] = {
    {"repeated",
     msgs("{n} record processed more than once", "{n} records processed more than once")},
    {"withdrawn", msgs("{n} withdrawn record processed", "{n} withdrawn records processed")},
    {"failed", msgs("{n} failed send", "{n} failed sends")},
    {"stopped", msgs("{n} stopped application", "{n} stopped applications")},
    {"dropped", msgs("{n} record dropped", "{n} records dropped")},
    {"waiting", msgs("{n} record still waiting", "{n} records still waiting")},
    {"unread", msgs("{n} record removed unread", "{n} records removed unread")},
};

/// A count has a plain name already.
std::string name_of(const cause::Harm& harm, const Words& words) {
    return harm.is_latency() ? figure_words(harm.name, words.language) : harm.name;
}

/// The side effect that a violation is about; empty if it has none, or it is not known.
std::string_view effect_behind(const cause::Harm& harm, const CheckRow::Seen& seen,
                               const Report& report) {
    if (!harm.effect.empty()) return harm.effect;
    const auto entry = std::ranges::find(report.account, seen.consumer, &AccountEntry::reader);
    return entry == report.account.end() ? std::string_view() : entry->effect;
}

std::string violation_text(const cause::Harm& harm, const CheckRow::Seen& seen,
                           const Report& report, const Words& words) {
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
    // Several groups have this side effect, so the one that repeated it may have had it only once.
    else if (harm.name == Check::dup_effect &&
             std::ranges::any_of(report.effects, [&](const EffectEntry& one) {
                 return one.sum.effect == effect_behind(harm, seen, report) &&
                        one.readers.size() > 1;
             }))
        pattern = msg("{record} was {done} more than once");
    if (harm.name == Check::lost_effect && seen.offsets.empty())
        pattern = msg("{record} never reached {who}");
    if (harm.name == Check::dup_log && seen.records.size() > 1)
        pattern = msg("{partition} has one result twice: {record} and {other}");
    const std::string sender = record.substr(0, record.rfind('/'));
    if (harm.name == Check::lost_acked && words.setting(sender, "acks", "") == "0")
        pattern = msg("{record} counted as sent, but was lost");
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
         {"who", seen.consumer.empty() ? words.say("a consumer") : seen.consumer},
         {"done", effect_verb(effect_behind(harm, seen, report), Tense::past, words.language)},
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
                                         msg("{who} could not send{where} for {length}"),
                                         msg("{who} committed no record for {length}")};
    return words.say(
               patterns[static_cast<std::size_t>(stall.subject)],
               {{"who", stall.name},
                {"length", duration_text(stall.length())},
                {"where", stall.partition.empty()
                              ? ""
                              : words.say(" on {partition}", {{"partition", stall.partition}})}}) +
           (stall.is_endless ? words.say(", until the run ended") : "");
}

std::string account_harm_text(const cause::Harm& harm, const Report& report, const Words& words) {
    using Flaw = EffectEntry::Flaw;
    const std::vector<Flaw> flaws = flaws_of(harm, report);
    const auto flaw = std::ranges::find_if(flaws, [&](const Flaw& one) {
        return one.end == harm.end &&
               (!harm.effect.empty() || report.account[one.entry].reader == harm.who);
    });
    ASSERT(flaw != flaws.end(), "a harm from the account is in the account");
    GuaranteeRow::Cause cause{.kind = kind_of(flaw->kind),
                              .entry = flaw->entry,
                              .end = harm.end,
                              .records = flaw->records,
                              .effect = report.account[flaw->entry].effect};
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
                         : msg("{count} sends failed, such as {record} ({error})"),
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
    if (harm.kind != cause::Harm::Kind::not_judged && std::ranges::contains(check_names, harm.name))
        return violations_text(harm.name, value, words.language);
    for (const auto& [name, counted] : counted_words)
        if (name == harm.name) return with_count(words.say, counted, value);
    return words.say(
        harm.kind == cause::Harm::Kind::stall ? msg("a stall of {n} for {who}") : msg("{name} {n}"),
        {{"n", amount_text(harm, value)}, {"name", name_of(harm, words)}, {"who", harm.who}});
}

std::string harm_text(const cause::Harm& harm, const cause::Outcome& outcome,
                      const CheckRow::Seen& seen, const Words& words) {
    using enum cause::Harm::Kind;
    const Report& report = outcome.report;
    const auto broken = std::ranges::find(report.invariants, harm.name, &InvariantRow::name);
    const Arguments arguments{
        {"who", harm.who}, {"error", harm.reason}, {"kind", harm.name}, {"count", harm.amount}};
    switch (harm.kind) {
        case check: return violation_text(harm, seen, report, words);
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
        {{"name", (harm.is_latency() ? words.say("The {}", name_of(harm, words)) : harm.name) +
                      words.aside(harm.scope)},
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
            return row.title() + " " + guarantee_text(row, report.account, words.language);
    if (report.verdict == RunVerdict::incomplete)
        return words.say("Nothing had gone wrong when the run was stopped early");
    if (report.verdict != RunVerdict::as_expected) return to_line(report, words.language);
    return words.say(
        "Nothing went wrong in this run: no check or invariant was violated, no send failed, and "
        "nothing stalled for long");
}

std::string record_harm_text(std::string_view check, const std::string& record,
                             const Report& report, const Words& words) {
    const auto row = std::ranges::find(report.checks, check, &CheckRow::name);
    const std::optional<scenario::RecordName> name = scenario::parse_record(record);
    if (row == report.checks.end() || !name) return {};
    // A report has a witness for only a few violations of each kind, but the record of all.
    for (const CheckRow::Kind& kind : row->kinds) {
        if (kind.first.records.empty() ||
            !kind.first.records.back().starts_with(name->client + "/") ||
            !std::ranges::contains(kind.numbers, name->number))
            continue;
        if (cause::is_one_of(check, "order-log|order-key"))
            return words.say("{record} was overtaken by a later record", {{"record", record}});
        if (!cause::is_one_of(check, "lost-acked|lost-delivery|lost-effect|dup-log|dup-effect"))
            return {};
        CheckRow::Seen seen = kind.first;
        seen.records = {record};
        return violation_text({.kind = cause::Harm::Kind::check, .name = row->name}, seen, report,
                              words);
    }
    return {};
}

std::string life_text(Moments life, const std::string& record, const Words& words) {
    std::vector<std::string> pollers;
    for (const Moment& one : life)
        if (one.is<trace::RecordPolled>() &&
            !std::ranges::contains(pollers, words.name(one.client)))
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
