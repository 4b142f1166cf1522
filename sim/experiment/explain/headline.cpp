// States what went wrong: the first sentence of an explanation, and the list of all findings.

#include "sim/experiment/explain/contains.h"
#include "sim/experiment/explain/subject.h"
#include "sim/judge/trace/event_text.h"
#include "sim/scenario/check_table.h"
#include "sim/scenario/metric_names.h"
#include "sim/tell/report/account_text.h"
#include "sim/tell/report/figure_text.h"

namespace brokerscope::sim::narrative {

namespace {

using HarmKind = cause::Harm::Kind;

/// `offsets 2 and 3 of orders/0`, for each partition.
std::string placements_text(const std::vector<Placement>& placements, const Words& words) {
    std::map<trace::Partition, std::vector<core::Offset>> offsets;
    for (const Placement& at : placements) offsets[at.partition].push_back(at.offset);
    std::vector<std::string> items;
    items.reserve(offsets.size());
    for (const auto& [partition, in] : offsets)
        items.push_back(
            words.say(Message::word_offsets_of,
                      {{"offsets", words.offsets(in)}, {"partition", words.partition(partition)}}));
    return words.list(items);
}

bool is_partly_deleted(const cause::Harm& harm, const Fate& fate) {
    return harm.name == Check::dup_log && fate.readable.size() < 2;
}

Message violation_message(const cause::Harm& harm, const Subject& subject, const Slice& slice,
                          const Words& words) {
    const Fate* fate = slice.trail.fates.empty() ? nullptr : &slice.trail.fates.front();
    if (fate == nullptr) return find_message("head_plain", harm.name).value_or(Message::head_plain);
    if (harm.name == Check::ghost_effect && !subject.example.partition.empty())
        return Message::head_ghost_effect;
    if (harm.name == Check::dup_log && slice.trail.fates.size() > 1)
        return Message::head_dup_log_emitted;
    if (harm.name == Check::dup_effect && slice.trail.fates.size() > 1)
        return Message::head_dup_effect_emitted;
    if (is_partly_deleted(harm, *fate)) return Message::head_written_twice;
    if (harm.name == Check::dup_log && fate->sends > 1) return Message::head_dup_log_resent;
    if (fate->is_aborted && fate->readable.empty() && !words.is_real(fate->id.client)) {
        if (harm.name == Check::ghost_effect) return Message::head_row_aborted;
        if (harm.name == Check::lost_unheard) return Message::head_aborted_unheard;
        if (harm.name == Check::eos_loop) return Message::head_result_for_aborted;
    }
    if (harm.name == Check::lost_acked &&
        words.setting(words.name(fate->id.client), "acks", "") == "0")
        return Message::head_lost_unconfirmed;
    if (harm.name == Check::ghost_effect && fate->readable.empty()) return Message::head_row_alone;
    if (harm.name == Check::lost_unheard && words.is_real(fate->id.client))
        return Message::head_lost_unheard_real;
    if (harm.name == Check::lost_unheard && !fate->writes.empty())
        return Message::head_unreadable_unheard;
    if (harm.name == Check::dup_effect && subject.focus.consumer.empty())
        return Message::head_dup_call;
    return find_message("head", harm.name).value_or(Message::head_plain);
}

std::string violation_text(const cause::Harm& harm, const Subject& subject, const Slice& slice,
                           const Words& words) {
    const CheckRow::Seen& seen = subject.example;
    const std::vector<Fate>& fates = slice.trail.fates;
    std::string partition = seen.partition;
    if (partition.empty() && !slice.partitions.empty())
        partition = words.partition(*slice.partitions.begin());
    Arguments arguments{{"check", harm.name},
                        {"partition", partition},
                        {"who", words.consumer(subject.focus.consumer)},
                        {"first", seen.offsets.empty() ? -1 : seen.offsets.front()},
                        {"last", seen.offsets.empty() ? -1 : seen.offsets.back()}};
    if (!fates.empty()) {
        arguments.emplace_back("record", fates.front().label);
        arguments.emplace_back("source", seen.records.empty() ? "" : seen.records.front());
        arguments.emplace_back("other", fates.back().label);
        arguments.emplace_back("sender", words.name(fates.front().id.client));
        arguments.emplace_back("places", placements_text(is_partly_deleted(harm, fates.front())
                                                             ? fates.front().writes
                                                             : fates.front().readable,
                                                         words));
    }
    std::string text = words.say(violation_message(harm, subject, slice, words), arguments);
    if (harm.amount > 1)
        text += words.aside(words.say(Message::head_one_of, {{"count", harm.amount}}));
    return text;
}

std::string failure_cause(const FailureGroup& group, const Words& words) {
    std::string error(core::to_string(group.error));
    if (group.retried_for == core::ErrorCode::none) return error;
    return words.say(Message::word_after_retries,
                     {{"error", error}, {"retried", core::to_string(group.retried_for)}});
}

/// Also tells apart groups that have the same error.
std::string failure_kind(const FailureGroup& group, const Words& words) {
    std::string cause = failure_cause(group, words);
    if (group.in_send) return words.say(Message::word_in_send, {{"error", cause}});
    if (!group.unknown || words.is_real(group.example.client)) return cause;
    return words.say(Message::word_maybe_written, {{"error", cause}});
}

std::string failure_text(const FailureGroup& group, bool is_certain, const Words& words) {
    const bool is_one = group.count == 1;
    Message message = is_one ? Message::head_failed_one : Message::head_failed;
    if (group.unknown && !is_certain)
        message = is_one ? Message::head_unknown_one : Message::head_unknown;
    return words.say(message, {{"sender", words.name(group.example.client)},
                               {"record", to_string(group.example, words.names)},
                               {"count", group.count},
                               {"error", failure_cause(group, words)}});
}

std::string stall_text(const cause::Stall& stall, const Words& words) {
    using Of = cause::Stall::Subject;
    Message message = Message::head_stall_consumer;
    if (stall.subject == Of::group) message = Message::head_stall_group;
    if (stall.subject == Of::producer)
        message = words.setting(stall.name, "acks", "") == "0" ? Message::head_stall_unsent
                                                               : Message::head_stall_producer;
    if (stall.subject == Of::partition) message = Message::head_stall_partition;
    return words.say(
        message, {{"who", stall.name},
                  {"where", stall.partition.empty() ? ""
                                                    : words.say(Message::word_on_partition,
                                                                {{"partition", stall.partition}})},
                  {"length", duration_text(stall.length())},
                  {"from", duration_text(stall.from - core::Instant{})}});
}

/// For every kind of harm but a check's violations and failed sends.
std::string harm_text(const Findings& findings, const cause::Harm& harm) {
    const Words& words = findings.words;
    if (harm.stall) {
        const std::string text = stall_text(*harm.stall, words);
        const bool is_endless = !harm.stall->recovered && harm.stall->to == findings.survey.end;
        return is_endless ? words.say(Message::head_until_end, {{"text", text}}) : text;
    }
    if (is_unread(harm))
        return words.say(Message::head_unread, {{"count", harm.amount}, {"topic", harm.topic}});
    if (harm.kind == HarmKind::stopped)
        return words.say(harm.name.empty() || harm.name == "APPLICATION_ERROR"
                             ? Message::head_stopped_over_record
                             : Message::head_stopped,
                         {{"who", harm.who}, {"error", harm.name}});
    if (harm.kind == HarmKind::not_reached)
        return words.say(Message::head_not_reached, {{"kind", harm.name}});
    if (const CheckRow* row = findings.row_of(harm); row && harm.kind == HarmKind::not_judged)
        return words.say(Message::head_not_judged,
                         {{"check", harm.name}, {"reason", in_words(row->reason, words.language)}});
    for (const InvariantRow& row : findings.what.report.invariants)
        if (harm.kind == HarmKind::invariant && row.name == harm.name && row.first)
            return words.say(Message::head_invariant,
                             {{"invariant", row.name},
                              {"time", duration_text(row.first->time - core::Instant{})},
                              {"what", row.first->what}});
    const std::string value = measure_text(harm, cause::value_of(harm, findings.outcome));
    return words.say(harm.fails_run ? Message::head_figure_missed : Message::head_figure,
                     {{"name", harm.name + words.aside(harm.scope)},
                      {"value", value},
                      {"expected", harm.expected ? scenario::to_string(*harm.expected) : ""}});
}

bool is_same(const cause::Harm& a, const cause::Harm& b) {
    return std::tie(a.kind, a.name, a.scope, a.who, a.topic, a.reason) ==
           std::tie(b.kind, b.name, b.scope, b.who, b.topic, b.reason);
}

std::string violations_text(const cause::Harm& harm, const Findings& findings) {
    const Words& words = findings.words;
    // The first thing that rules out a guarantee need not be what caused the violation.
    std::string reason = in_words({.because = harm.reason}, words.language);
    if (const CheckRow* row = findings.row_of(harm);
        row != nullptr && std::ranges::any_of(row->kinds, [&](const CheckRow::Kind& kind) {
            return kind.promise.because == harm.reason && !kind.promise.given;
        }))
        reason = words.say(Message::group_not_guaranteed, {{"reason", reason}});
    std::vector<std::string> where;
    if (!harm.who.empty()) where.push_back(words.consumer(harm.who));
    if (harm.who.empty() && words.scenario.client(harm.scope) != nullptr)
        where.push_back(harm.scope);
    if (!harm.topic.empty())
        where.push_back(words.say(Message::word_topic, {{"topic", harm.topic}}));
    return words.say(Message::group_violations,
                     {{"check", harm.name},
                      {"count", harm.amount},
                      {"where", words.aside(words.join(where, Message::word_comma))},
                      {"reason", reason}});
}

/// A harm that is limited to no topic also counts the violations that have a line of their own.
cause::Harm without_listed_topics(cause::Harm harm, const std::vector<cause::Harm>& all) {
    const auto limits = [](const cause::Harm& one) {
        return std::tie(one.kind, one.name, one.scope, one.who, one.reason, one.fails_run);
    };
    for (const cause::Harm& other : all)
        if (harm.kind == HarmKind::check && harm.topic.empty() && !other.topic.empty() &&
            limits(other) == limits(harm))
            harm.amount -= other.amount;
    return harm;
}

}  // namespace

std::string headline_of(const Findings& findings, const cause::Harm& harm, const Subject& subject,
                        const Slice& slice) {
    const Words& words = findings.words;
    if (harm.kind == HarmKind::check)
        return words.sentence(violation_text(harm, subject, slice, words));
    if (harm.kind == HarmKind::failed_sends && subject.failure != nullptr)
        return words.sentence(
            failure_text(*subject.failure, slice.failed_for_certain, words) +
            words.aside(harm.amount > subject.failure->count
                            ? words.say(Message::head_failed_in_all, {{"count", harm.amount}})
                            : ""));
    return words.sentence(harm_text(findings, harm));
}

std::string headline_without_harm(const Findings& findings, std::string_view check) {
    const Words& words = findings.words;
    std::vector<std::string> others;
    for (const cause::Harm& harm : findings.harms)
        if (!contains(others, question_for(harm))) others.push_back(question_for(harm));
    // The account can show harm that no check counts, and then the run was not clean.
    const Report& report = findings.what.report;
    for (const AccountEntry& entry : report.account)
        if (check == "unread" && entry.count(RecordClass::removed) > 0)
            return words.sentence(account_lines({entry}, words.language, 1).front());
    for (const GuaranteeRow& row : report.guarantees)
        if (row.status != Status::held && others.empty() &&
            report.verdict != RunVerdict::incomplete)
            return words.sentence(row.name + " " +
                                  guarantee_text(row, report.account, words.language));
    std::string text;
    if (!check.empty())
        words.append(text, find_message("head_no", check).value_or(Message::head_nothing_found),
                     {{"check", check}});
    if (!others.empty())
        words.append(text, Message::head_other_findings, {{"checks", words.list(others)}});
    else if (findings.what.report.verdict == RunVerdict::incomplete)
        words.append(text, Message::head_clean_so_far);
    else
        words.append(text, Message::head_clean);
    return text;
}

std::vector<HarmGroup> groups_of(const Findings& findings, const cause::Harm* explained,
                                 const FailureGroup* failure) {
    const Words& words = findings.words;
    std::vector<HarmGroup> groups;
    bool has_stall = false;
    for (const cause::Harm& whole : findings.harms) {
        const cause::Harm harm = without_listed_topics(whole, findings.harms);
        HarmGroup group{.check = question_for(harm),
                        .who = harm.who,
                        .topic = harm.topic,
                        .cause = harm.kind == HarmKind::stopped ? harm.name : harm.reason,
                        .count = harm.amount,
                        .explained = explained != nullptr && is_same(whole, *explained)};
        if (harm.kind == HarmKind::failed_sends) {
            for (const FailureGroup& failed : findings.survey.failures) {
                if (words.names.text(failed.example.client) != harm.who) continue;
                HarmGroup& sends = groups.emplace_back(group);
                sends.cause = core::to_string(failed.retried_for == core::ErrorCode::none
                                                  ? failed.error
                                                  : failed.retried_for);
                sends.count = failed.count;
                sends.explained = group.explained && &failed == failure;
                sends.text =
                    words.say(Message::group_failed, {{"count", failed.count},
                                                      {"sender", harm.who},
                                                      {"error", failure_kind(failed, words)}});
            }
            continue;
        }
        // One stall drags others along; the longest stands for them.
        if (harm.stall && std::exchange(has_stall, true)) continue;
        if (harm.kind != HarmKind::check && harm.kind != HarmKind::invariant && !is_unread(harm))
            group.count = 1;
        const std::string text = harm_text(findings, harm);
        if (harm.kind == HarmKind::check)
            group.text = violations_text(harm, findings);
        else if (text.starts_with(group.check))
            group.text = text;
        else
            group.text = words.say(Message::group_other, {{"check", group.check}, {"text", text}});
        groups.push_back(std::move(group));
    }
    for (HarmGroup& group : groups)
        group.text = words.sentence(
            group.explained ? words.say(Message::group_explained, {{"text", group.text}})
                            : group.text);
    return groups;
}

std::string measure_name(const cause::Harm& harm, const Words& words) {
    switch (harm.kind) {
        case HarmKind::failed_sends:
            return words.say(
                harm.reason.empty() ? Message::measure_failed : Message::measure_failed_with,
                {{"error", harm.reason}});
        case HarmKind::stopped: return words.say(Message::measure_stopped);
        case HarmKind::stall: return words.say(Message::measure_stall);
        case HarmKind::not_judged: return words.say(Message::measure_not_judged);
        default: return is_unread(harm) ? words.say(Message::measure_polled) : harm.name;
    }
}

std::string measure_text(const cause::Harm& harm, std::int64_t value) {
    if (harm.kind == HarmKind::stall) return duration_text(core::Duration{value});
    const bool is_metric = harm.kind == HarmKind::figure && !scenario::find_metric_fault(harm.name);
    return is_metric ? value_text(scenario::metric_key(harm.name), value) : std::to_string(value);
}

}  // namespace brokerscope::sim::narrative
