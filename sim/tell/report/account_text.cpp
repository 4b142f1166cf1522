#include "sim/tell/report/account_text.h"

#include "sim/language/plural.h"
#include "sim/language/speech.h"
#include "sim/tell/report/report_text.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

struct EndWords {
    RecordEnd end;
    Translatable words;
};
constexpr auto end_words = std::to_array<EndWords>({
    {RecordEnd::once, msg("{done} once")},
    {RecordEnd::done_but_aborted, msg("{done} although aborted")},
    {RecordEnd::done_but_rolled_back, msg("{done} although rolled back")},
    {RecordEnd::repeated, msg("{done} more than once")},
    {RecordEnd::failed, msg("reported as failed")},
    {RecordEnd::output_failed, msg("not written by the consumer that had {them}")},
    {RecordEnd::abort_forced, msg("aborted after a failure")},
    {RecordEnd::aborted, msg("the end of records", "aborted")},
    {RecordEnd::ignored, msg("dropped after a failure that the application ignored")},
    {RecordEnd::forgotten, msg("dropped when the producer's process ended")},
    {RecordEnd::unpublished, msg("committed to the database but never published")},
    {RecordEnd::output_dropped, msg("dropped by a consumer that committed before writing {them}")},
    {RecordEnd::lost, msg("acknowledged but lost")},
    {RecordEnd::bypassed, msg("skipped by {reader} on purpose")},
    {RecordEnd::skipped, msg("skipped by {reader}")},
    {RecordEnd::dead_lettered, msg("skipped and sent to a dead-letter topic")},
    {RecordEnd::rejected, msg("rejected by {reader}")},
    {RecordEnd::archived, msg("archived at the delivery limit")},
    {RecordEnd::compacted, msg("removed by compaction before {reader} read {them}")},
    {RecordEnd::tombstone_missed, msg("removed by compaction before {reader} saw the deletion")},
    {RecordEnd::expired, msg("removed by retention or DeleteRecords before {reader} read {them}")},
    {RecordEnd::topic_deleted, msg("removed with the topic")},
    {RecordEnd::unsent, msg("still waiting to be sent")},
    {RecordEnd::uncommitted, msg("sent but not yet committed")},
    {RecordEnd::unprocessed, msg("still waiting for {reader}")},
    {RecordEnd::unassigned, msg("waiting in a partition that no consumer is assigned")},
    {RecordEnd::fetched, msg("fetched by {reader}, whose processing cannot be observed")},
    {RecordEnd::unobserved, msg("with an outcome that could not be observed")},
});
static_assert(end_words.size() == record_end_count &&
              std::ranges::is_sorted(end_words, {}, &EndWords::end));

struct EffectVerb {
    std::string_view effect;
    Translatable done, does;
};
/// A side effect can have any name, so only these are used as verbs.
constexpr auto effect_verbs = std::to_array<EffectVerb>({
    {"apply", msg("a side effect", "applied"), msg("a side effect", "applies")},
    {"bill", msg("a side effect", "billed"), msg("a side effect", "bills")},
    {"book", msg("a side effect", "booked"), msg("a side effect", "books")},
    {"charge", msg("a side effect", "charged"), msg("a side effect", "charges")},
    {"count", msg("a side effect", "counted"), msg("a side effect", "counts")},
    {"email", msg("a side effect", "emailed"), msg("a side effect", "emails")},
    {"index", msg("a side effect", "indexed"), msg("a side effect", "indexes")},
    {"mail", msg("a side effect", "mailed"), msg("a side effect", "mails")},
    {"pay", msg("a side effect", "paid"), msg("a side effect", "pays")},
    {"refund", msg("a side effect", "refunded"), msg("a side effect", "refunds")},
    {"reserve", msg("a side effect", "reserved"), msg("a side effect", "reserves")},
    {"ship", msg("a side effect", "shipped"), msg("a side effect", "ships")},
    {"store", msg("a side effect", "stored"), msg("a side effect", "stores")},
});

std::string work_word(const AccountEntry& entry, const Speech& say) {
    if (entry.work == AccountEntry::Work::written) return say(msg("in a sentence", "written"));
    if (entry.work == AccountEntry::Work::polled) return say("read");
    return effect_verb(entry.effect, Tense::past, say.language());
}

/// `a`, `a and b`, or `a, b, c and 5 more`.
std::string names_text(std::vector<std::string> names, const Speech& say) {
    constexpr std::size_t names_max = 4;
    if (const std::size_t count = names.size(); count > names_max) {
        names.resize(names_max - 1);
        names.push_back(say("{} more", count - names.size()));
    }
    std::string last = names.back();
    names.pop_back();
    if (names.empty()) return last;
    return say("{} and {}", fmt::format("{}", fmt::join(names, say(", "))), last);
}

/// `100 orders`, or `100 records in audit-log`. Names the reader if the topic has several.
std::string records_text(const AccountEntry& entry, const Account& account, const Speech& say) {
    if (entry.work == AccountEntry::Work::called)
        return with_count(say, msgs("{n} direct call", "{n} direct calls"), entry.total);
    const std::string& topic = entry.topic;
    if (topic.empty()) return with_count(say, msgs("{n} record", "{n} records"), entry.total);
    const bool is_plural = entry.total != 1 && topic.size() > 3 && topic.ends_with('s') &&
                           !topic.ends_with("ss") && !topic.ends_with("us");
    std::string text =
        is_plural ? say("{0} {1}", entry.total, topic)
                  : with_count(say, msgs("{n} record in {topic}", "{n} records in {topic}"),
                               entry.total, {{"topic", topic}});
    if (std::ranges::count(account, topic, &AccountEntry::topic) <= 1) return text;
    return entry.reader.empty() ? say("{} without a consumer", text)
                                : say("{} for {}", text, entry.reader);
}

std::string stale_keys_text(const CountedRecords& keys, const Speech& say) {
    return say("{} {} with an outdated value ({} came last)", keys.count,
               say(keys.count == 1 ? msg("key ends") : msg("keys end")), keys.example);
}

/// One line of the account, and the sentences that belong below it.
struct AccountLine {
    std::string text;
    bool is_notable = false;
    std::string note = {};
};

/// `reader_of` says who decided each end.
AccountLine line_of(const AccountEntry& entry, const Account& account, const auto& reader_of,
                    const Speech& say) {
    std::vector<std::string> parts;
    AccountEntry worded{.work = entry.work, .effect = entry.effect};
    for (const EndWords& words : end_words) {
        const std::int64_t count = entry[words.end].count;
        if (count == 0) continue;
        worded.reader = reader_of(words.end);
        parts.push_back(say(msg("a number of records", "{} {}"), count,
                            end_text(worded, words.end, count, say.language())));
    }
    std::string line = fmt::format("{}{}{}", records_text(entry, account, say), say(": "),
                                   fmt::join(parts, say(msg("between clauses", ", "))));
    if (entry.lost_later == entry.total)
        line += say(", and then lost from the log");
    else if (entry.lost_later > 0)
        line += say("; {} lost from the log afterward", entry.lost_later);
    if (entry.redelivered.count > 0) line += say("; {} redelivered", entry.redelivered.count);
    if (entry.stale_keys.count > 0) line += say("; {}", stale_keys_text(entry.stale_keys, say));
    return {line, entry[RecordEnd::once].count < entry.total || entry.stale_keys.count > 0 ||
                      entry.lost_later > 0};
}

std::string restless_text(const AccountEntry& entry, const Speech& say) {
    return entry.has_never_committed
               ? say("{} never committed an offset, and never came to rest", entry.reader)
               : say("{} never came to rest", entry.reader);
}

AccountLine line_of(const AccountEntry& entry, const Account& account, const Speech& say) {
    AccountLine line = line_of(entry, account, [&](RecordEnd) { return entry.reader; }, say);
    if (!entry.is_restless) return line;
    return {say("{}; {}", line.text, restless_text(entry, say)), true};
}

AccountLine line_of(const EffectEntry& effect, const Account& account, const Speech& say) {
    const auto reader_of = [&](RecordEnd end) {
        std::vector<std::string> readers;
        for (const EffectEntry::Flaw& flaw : effect.flaws)
            if (flaw.end == end && std::ranges::count(readers, account[flaw.entry].reader) == 0)
                readers.push_back(account[flaw.entry].reader);
        return readers.empty() ? std::string() : names_text(readers, say);
    };
    AccountLine line = line_of(effect.sum, {}, reader_of, say);
    for (const std::size_t index : effect.entries)
        if (account[index].is_restless && account[index].effect == effect.sum.effect) {
            line.text = say("{}; {}", line.text, restless_text(account[index], say));
            line.is_notable = true;
            break;
        }
    line.note = say("  {} share the effect {}; if they do different work, give it different names",
                    names_text(effect.readers, say), effect.sum.effect);
    return line;
}

std::vector<AccountLine> all_lines(const Account& account, const Effects& effects,
                                   const Speech& say) {
    std::map<std::string_view, const EffectEntry*> shared;
    for (const EffectEntry& effect : effects)
        if (effect.is_shared()) shared[effect.sum.effect] = &effect;
    std::vector<AccountLine> lines;
    // What each of those readers did alone would read as a fact about the records.
    for (const AccountEntry& entry : account) {
        const auto effect = shared.find(entry.effect);
        if (effect == shared.end())
            lines.push_back(line_of(entry, account, say));
        else if (effect->second != nullptr)
            lines.push_back(line_of(*std::exchange(effect->second, nullptr), account, say));
    }
    for (const EffectEntry* effect : shared | std::views::values)
        if (effect != nullptr) lines.push_back(line_of(*effect, account, say));
    return lines;
}

std::string records_cause_text(const GuaranteeRow::Cause& cause, const Account& account,
                               const Speech& say) {
    const AccountEntry& entry = account[cause.entry];
    const CountedRecords& records = cause.records;
    AccountEntry worded = {.reader = entry.reader, .work = entry.work, .effect = entry.effect};
    // The entry of an unassigned partition is not that of the consumer that misses its records.
    std::string all = cause.end == RecordEnd::unassigned ? records_text(entry, {}, say)
                                                         : records_text(entry, account, say);
    if (cause.shared) {
        all = records_text(*cause.shared, {}, say);
        worded.effect = cause.shared->effect;
    }
    std::string text = say("{0} of {1} {2}", records.count, all,
                           cause.kind == GuaranteeRow::Cause::Kind::lost_later
                               ? work_word(worded, say) + say(", and then lost from the log")
                               : end_text(worded, cause.end, records.count, say.language()));
    if (cause.shared && cause.end == RecordEnd::repeated)
        text += say(" by {}", names_text(cause.readers, say));
    if (!records.example.empty())
        text = say("{} ({}{})", text, records.count == 1 ? "" : say("such as "), records.example);
    if (cause.writer.empty()) return text;
    return say("{}; make {} commit after the write", text, cause.writer);
}

/// A topic that nobody reads is likely the one that was meant.
std::string idle_text(const GuaranteeRow::Cause& cause, const Account& account, const Speech& say) {
    std::string text =
        say("{} reads {}, but no record was sent there", cause.readers.front(), cause.source);
    std::vector<std::string> unread;
    for (const AccountEntry& entry : account)
        if (entry.work == AccountEntry::Work::written) unread.push_back(entry.topic);
    if (unread.empty()) return text;
    return say("{}, and nobody reads {}: check the topic names", text, names_text(unread, say));
}

std::string cause_text(const GuaranteeRow::Cause& cause, const Account& account,
                       const Speech& say) {
    using Kind = GuaranteeRow::Cause::Kind;
    const CountedRecords& records = cause.records;
    switch (cause.kind) {
        case Kind::records:
        case Kind::lost_later: return records_cause_text(cause, account, say);
        case Kind::stale_keys: return stale_keys_text(records, say);
        case Kind::split_keys:
            return say("{} {} in several partitions of {}", records.count,
                       say(records.count == 1 ? msg("key is") : msg("keys are")),
                       account[cause.entry].topic);
        case Kind::late:
            return with_count(
                say,
                msgs("{n} record {done} after a newer one ({record})",
                     "{n} records {done} after a newer one (such as {record})"),
                records.count,
                {{"done",
                  work_word({.work = account[cause.entry].work, .effect = cause.effect}, say)},
                 {"record", records.example}});
        case Kind::check: return say("see explain --check {}", cause.accepted_by);
        case Kind::nothing_delivered:
            return cause.source.empty() ? say("no record was delivered")
                                        : say("no record of {} was delivered", cause.source);
        case Kind::idle_reader: return idle_text(cause, account, say);
        case Kind::unread_topic:
            return say("{} was created automatically, and nobody reads it: check the topic names",
                       cause.source);
        case Kind::stopped_early: return say("it covers only the start of the run");
        case Kind::no_reader: return say("the run has no consumer");
        case Kind::restless: return restless_text(account[cause.entry], say);
        case Kind::no_repeated_key: return say("no two delivered records share a key");
        case Kind::single_record: return say("only one record was delivered");
    }
    UNREACHABLE("a cause without words");
}

/// The declared readers that a guarantee says little about.
void add_left_out(const GuaranteeRow& row, const Speech& say, std::vector<std::string>& parts) {
    if (!row.observers.empty())
        parts.push_back(with_count(
            say,
            msgs("for {who}, which only polls what others process, it covers only skipped records",
                 "for {who}, which only poll what others process, it covers only skipped records"),
            std::ssize(row.observers), {{"who", names_text(row.observers, say)}}));
}

}  // namespace

std::string effect_verb(std::string_view effect, Tense tense, std::string_view language) {
    EffectVerb verb{{}, msg("in a sentence", "processed"), msg("in a sentence", "processes")};
    for (const EffectVerb& known : effect_verbs)
        if (known.effect == effect) verb = known;
    return Speech(language)(tense == Tense::past ? verb.done : verb.does);
}

std::string end_text(const AccountEntry& entry, RecordEnd end, std::int64_t count,
                     std::string_view language) {
    const Speech say(language);
    return say(end_words[static_cast<std::size_t>(end)].words,
               {{"done", work_word(entry, say)},
                {"reader", entry.reader},
                {"them", count == 1 ? "it" : "them"}});
}

std::string account_line(const AccountEntry& entry, const Account& account, const Effects& effects,
                         std::string_view language) {
    const Speech say(language);
    for (const EffectEntry& effect : effects)
        if (effect.is_shared() && effect.sum.effect == entry.effect)
            return line_of(effect, account, say).text;
    return line_of(entry, {}, say).text;
}

std::vector<std::string> account_lines(const Account& account, const Effects& effects,
                                       std::string_view language, std::size_t lines_max) {
    const Speech say(language);
    const std::vector<AccountLine> all = all_lines(account, effects, say);
    const auto notable =
        static_cast<std::size_t>(std::ranges::count_if(all, &AccountLine::is_notable));
    std::size_t room_for_others = lines_max - std::min(lines_max, notable);
    std::size_t shown = 0;
    std::vector<std::string> lines;
    for (const AccountLine& line : all) {
        if (shown == lines_max || (!line.is_notable && room_for_others == 0)) continue;
        if (!line.is_notable) --room_for_others;
        ++shown;
        lines.push_back(line.text);
        if (!line.note.empty()) lines.push_back(line.note);
    }
    if (shown < all.size())
        lines.push_back(say("and {} more{}", all.size() - shown,
                            notable > lines_max ? "" : say(", with every record delivered once")));
    return lines;
}

std::string guarantee_reason(const GuaranteeRow& row, const Account& account,
                             std::string_view language) {
    constexpr std::size_t causes_max = 2;
    const Speech say(language);
    std::vector<std::string> parts;
    // Several side effects can miss the same records.
    for (const GuaranteeRow::Cause& cause : row.causes)
        if (std::string text = cause_text(cause, account, say);
            std::ranges::count(parts, text) == 0)
            parts.push_back(std::move(text));
    if (parts.size() > causes_max) {
        const auto more = static_cast<std::int64_t>(parts.size() - causes_max);
        parts.resize(causes_max);
        parts.push_back(
            with_count(say, msgs("and {n} more problem", "and {n} more problems"), more));
    }
    if (row.status == Status::held && !row.exceptions.empty())
        parts.push_back(say("except for what the scenario expects of {}",
                            fmt::format("{}", fmt::join(row.exceptions, ", "))));
    else if (row.status == Status::held && !row.configured.given)
        parts.push_back(say(msg("after it has held", "not guaranteed, because {}"),
                            in_words(row.configured, say.language())));
    if (row.status == Status::held) add_left_out(row, say, parts);
    return fmt::format("{}", fmt::join(parts, say("; ")));
}

std::string accepting_text(const std::vector<AcceptingLine>& lines, std::string_view language) {
    const Speech say(language);
    std::vector<std::string> entries, replaced;
    for (const AcceptingLine& line : lines) {
        entries.push_back(fmt::format("{}: {}", line.key, line.value));
        if (line.replaces) replaced.push_back(line.key);
    }
    if (entries.empty()) return {};
    const std::string all = fmt::format("{}", fmt::join(entries, ", "));
    if (replaced.empty()) return say("To accept that, add {} to expect.", all);
    return say("To accept that, add {} to expect, in place of what it has for {}.", all,
               names_text(replaced, say));
}

std::string guarantee_text(const GuaranteeRow& row, const Account& account,
                           std::string_view language) {
    const Speech say(language);
    const std::string reason = guarantee_reason(row, account, language);
    if (row.status == Status::violated) return say("violated: {}", reason);
    if (row.status == Status::not_judged) return say("not judged: {}", reason);
    if (reason.empty()) return say(msg("a guarantee", "held"));
    if (!row.exceptions.empty()) return say("held, {}", reason);
    if (row.configured.given) return say("held; {}", reason);
    return say("held in this run; {}", reason);
}

}  // namespace brokerscope::sim
