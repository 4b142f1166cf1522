#include "sim/tell/report/account_text.h"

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
    {RecordEnd::aborted, msg("the end of records", "aborted")},
    {RecordEnd::ignored, msg("dropped after a failure that the application ignored")},
    {RecordEnd::forgotten, msg("dropped when the producer's process ended")},
    {RecordEnd::lost, msg("acknowledged but lost")},
    {RecordEnd::bypassed, msg("skipped by {reader} on purpose")},
    {RecordEnd::skipped, msg("skipped by {reader}")},
    {RecordEnd::dead_lettered, msg("skipped and sent to a dead-letter topic")},
    {RecordEnd::rejected, msg("rejected by {reader}")},
    {RecordEnd::archived, msg("archived at the delivery limit")},
    {RecordEnd::compacted, msg("removed by compaction before {reader} read {them}")},
    {RecordEnd::expired, msg("removed by retention or DeleteRecords before {reader} read {them}")},
    {RecordEnd::topic_deleted, msg("removed with the topic")},
    {RecordEnd::unsent, msg("still waiting to be sent")},
    {RecordEnd::uncommitted, msg("sent but not yet committed")},
    {RecordEnd::unprocessed, msg("still waiting for {reader}")},
    {RecordEnd::fetched, msg("fetched by {reader}, whose processing cannot be observed")},
    {RecordEnd::unobserved, msg("with an outcome that could not be observed")},
});
static_assert(end_words.size() == record_end_count &&
              std::ranges::is_sorted(end_words, {}, &EndWords::end));

/// A side effect can have any name, so only these are used as verbs.
constexpr auto participles = std::to_array<std::pair<std::string_view, Translatable>>({
    {"apply", msg("a side effect", "applied")},
    {"bill", msg("a side effect", "billed")},
    {"book", msg("a side effect", "booked")},
    {"charge", msg("a side effect", "charged")},
    {"count", msg("a side effect", "counted")},
    {"email", msg("a side effect", "emailed")},
    {"index", msg("a side effect", "indexed")},
    {"mail", msg("a side effect", "mailed")},
    {"pay", msg("a side effect", "paid")},
    {"refund", msg("a side effect", "refunded")},
    {"reserve", msg("a side effect", "reserved")},
    {"ship", msg("a side effect", "shipped")},
    {"store", msg("a side effect", "stored")},
});

std::string work_word(const AccountEntry& entry, const Speech& say) {
    if (entry.work == AccountEntry::Work::written) return say(msg("in a sentence", "written"));
    if (entry.work == AccountEntry::Work::polled) return say("read");
    for (const auto& [verb, participle] : participles)
        if (verb == entry.effect) return say(participle);
    return say(msg("in a sentence", "processed"));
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
    const std::string_view plural = entry.total == 1 ? "" : "s";
    if (entry.work == AccountEntry::Work::called)
        return say("{} direct call{}", entry.total, plural);
    const std::string& topic = entry.topic;
    if (topic.empty()) return say("{} record{}", entry.total, plural);
    const bool is_plural = entry.total != 1 && topic.size() > 3 && topic.ends_with('s') &&
                           !topic.ends_with("ss") && !topic.ends_with("us");
    std::string text = is_plural ? say("{0} {1}", entry.total, topic)
                                 : say("{0} record{2} in {1}", entry.total, topic, plural);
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
    if (entry.redelivered.count > 0) line += say("; {} redelivered", entry.redelivered.count);
    if (entry.stale_keys.count > 0) line += say("; {}", stale_keys_text(entry.stale_keys, say));
    return {line, entry[RecordEnd::once].count < entry.total || entry.stale_keys.count > 0};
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
    std::string all = records_text(entry, account, say);
    if (cause.shared) {
        all = records_text(*cause.shared, {}, say);
        worded.effect = cause.shared->effect;
    }
    std::string text = say("{0} of {1} {2}", records.count, all,
                           end_text(worded, cause.end, records.count, say.language()));
    if (cause.shared && cause.end == RecordEnd::repeated)
        text += say(" by {}", names_text(cause.readers, say));
    if (records.example.empty()) return text;
    return say("{} ({}{})", text, records.count == 1 ? "" : say("such as "), records.example);
}

std::string cause_text(const GuaranteeRow::Cause& cause, const Account& account,
                       const Speech& say) {
    using Kind = GuaranteeRow::Cause::Kind;
    const CountedRecords& records = cause.records;
    switch (cause.kind) {
        case Kind::records: return records_cause_text(cause, account, say);
        case Kind::stale_keys: return stale_keys_text(records, say);
        case Kind::stale_end: return say("{} came last, after a newer record", records.example);
        case Kind::split_keys:
            return say("{} {} in several partitions of {}", records.count,
                       say(records.count == 1 ? msg("key is") : msg("keys are")),
                       account[cause.entry].topic);
        case Kind::late:
            return say("{0} processed {1} record{2} out of order ({3}{4})",
                       names_text(cause.readers, say), records.count, records.count == 1 ? "" : "s",
                       records.count == 1 ? "" : say("such as "), records.example);
        case Kind::check: return say("see {}", cause.check);
        case Kind::nothing_delivered: return say("no record was delivered");
        case Kind::no_reader: return say("the run has no consumer");
        case Kind::restless: return restless_text(account[cause.entry], say);
        case Kind::no_repeated_key: return say("no two delivered records share a key");
        case Kind::single_record: return say("only one record was delivered");
    }
    UNREACHABLE("a cause without words");
}

/// The declared readers that a guarantee says nothing about.
void add_left_out(const GuaranteeRow& row, const Speech& say, std::vector<std::string>& parts) {
    if (!row.observers.empty())
        parts.push_back(say("it leaves out {}, which only poll{} what others process",
                            names_text(row.observers, say), row.observers.size() == 1 ? "s" : ""));
    if (!row.idle_readers.empty())
        parts.push_back(say("it leaves out {}, for which there was no record",
                            names_text(row.idle_readers, say)));
}

}  // namespace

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
    for (const GuaranteeRow::Cause& cause : row.causes)
        if (parts.size() < causes_max) parts.push_back(cause_text(cause, account, say));
    if (row.causes.size() > causes_max) parts.emplace_back(say("and more"));
    // Often that producer only feeds the application under test.
    if (row.causes.size() == 1 && row.causes.front().end == RecordEnd::forgotten)
        parts.emplace_back(say("to accept that, add lost-unheard: \">= 0\" to expect"));
    if (row.status == Status::held && !row.exceptions.empty())
        parts.push_back(say("except for what the scenario expects of {}",
                            fmt::format("{}", fmt::join(row.exceptions, ", "))));
    else if (row.status == Status::held && !row.configured.given)
        parts.push_back(say(msg("after it has held", "not guaranteed, because {}"),
                            in_words(row.configured, say.language())));
    if (row.status == Status::held) add_left_out(row, say, parts);
    return fmt::format("{}", fmt::join(parts, say("; ")));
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
