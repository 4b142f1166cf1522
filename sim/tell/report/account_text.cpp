#include "sim/tell/report/account_text.h"

#include "sim/scenario/speech.h"
#include "sim/tell/report/report_text.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

struct EndWords {
    RecordEnd end;
    std::string_view english, chinese;
};
constexpr auto end_words = std::to_array<EndWords>({
    {RecordEnd::once, "{done} once", "{done}一次"},
    {RecordEnd::done_but_aborted, "{done} although aborted", "已中止却被{done}"},
    {RecordEnd::done_but_rolled_back, "{done} although rolled back", "已回滚却被{done}"},
    {RecordEnd::repeated, "{done} more than once", "重复{done}"},
    {RecordEnd::failed, "reported as failed", "已报告发送失败"},
    {RecordEnd::aborted, "aborted", "随事务中止"},
    {RecordEnd::ignored, "dropped after a failure that the application ignored",
     "发送失败且被应用忽略"},
    {RecordEnd::forgotten, "dropped when the producer's process ended", "随生产者进程结束而丢弃"},
    {RecordEnd::lost, "acknowledged but lost", "已确认却丢失"},
    {RecordEnd::bypassed, "skipped by {reader} on purpose", "被 {reader} 有意跳过"},
    {RecordEnd::skipped, "skipped by {reader}", "被 {reader} 跳过"},
    {RecordEnd::dead_lettered, "skipped and sent to a dead-letter topic", "被跳过并转入死信主题"},
    {RecordEnd::rejected, "rejected by {reader}", "被 {reader} 拒绝"},
    {RecordEnd::archived, "archived at the delivery limit", "达到投递次数上限而被归档"},
    {RecordEnd::compacted, "removed by compaction before {reader} read {them}",
     "在 {reader} 读取前被日志压缩清除"},
    {RecordEnd::expired, "removed by retention or DeleteRecords before {reader} read {them}",
     "在 {reader} 读取前被保留策略或 DeleteRecords 删除"},
    {RecordEnd::topic_deleted, "removed with the topic", "随主题一起被删除"},
    {RecordEnd::unsent, "still waiting to be sent", "尚未发送"},
    {RecordEnd::uncommitted, "sent but not yet committed", "已发送但尚未提交"},
    {RecordEnd::unprocessed, "still waiting for {reader}", "仍在等待 {reader} 处理"},
    {RecordEnd::fetched, "fetched by {reader}, whose processing cannot be observed",
     "已被 {reader} 拉取，但其处理无法观测"},
    {RecordEnd::unobserved, "with an outcome that could not be observed", "结果无法观测"},
});
static_assert(end_words.size() == record_end_count &&
              std::ranges::is_sorted(end_words, {}, &EndWords::end));

/// A side effect can have any name, so only these are used as verbs.
constexpr auto participles =
    std::to_array<std::pair<std::string_view, std::string_view>>({{"apply", "applied"},
                                                                  {"bill", "billed"},
                                                                  {"book", "booked"},
                                                                  {"charge", "charged"},
                                                                  {"count", "counted"},
                                                                  {"email", "emailed"},
                                                                  {"index", "indexed"},
                                                                  {"mail", "mailed"},
                                                                  {"pay", "paid"},
                                                                  {"refund", "refunded"},
                                                                  {"reserve", "reserved"},
                                                                  {"ship", "shipped"},
                                                                  {"store", "stored"}});

std::string_view work_word(const AccountEntry& entry, const Speech& say) {
    if (entry.work == AccountEntry::Work::written) return say("written", "写入");
    if (entry.work == AccountEntry::Work::polled) return say("read", "读取");
    for (const auto& [verb, participle] : participles)
        if (verb == entry.effect) return say(participle, "处理");
    return say("processed", "处理");
}

/// `a`, `a and b`, or `a, b, c and 5 more`.
std::string names_text(std::vector<std::string> names, const Speech& say) {
    constexpr std::size_t names_max = 4;
    if (const std::size_t count = names.size(); count > names_max) {
        names.resize(names_max - 1);
        names.push_back(say.fill("{} more", "另外 {} 个", count - names.size()));
    }
    std::string last = names.back();
    names.pop_back();
    if (names.empty()) return last;
    return say.fill("{} and {}", "{} 和 {}", fmt::format("{}", fmt::join(names, say(", ", "、"))),
                    last);
}

/// `100 orders`, or `100 records in audit-log`. Names the reader if the topic has several.
std::string records_text(const AccountEntry& entry, const Account& account, const Speech& say) {
    const std::string_view plural = say(entry.total == 1 ? "" : "s", "");
    if (entry.work == AccountEntry::Work::called)
        return say.fill("{} direct call{}", "{} 次直接调用{}", entry.total, plural);
    const std::string& topic = entry.topic;
    if (topic.empty()) return say.fill("{} record{}", "{} 条消息{}", entry.total, plural);
    const bool is_plural = entry.total != 1 && topic.size() > 3 && topic.ends_with('s') &&
                           !topic.ends_with("ss") && !topic.ends_with("us");
    std::string text = is_plural ? say.fill("{0} {1}", "{1} 的 {0} 条消息", entry.total, topic)
                                 : say.fill("{0} record{2} in {1}", "{1} 的 {0} 条消息{2}",
                                            entry.total, topic, plural);
    if (std::ranges::count(account, topic, &AccountEntry::topic) <= 1) return text;
    return entry.reader.empty() ? say.fill("{} without a consumer", "{}（没有消费者）", text)
                                : say.fill("{} for {}", "{}（{}）", text, entry.reader);
}

std::string stale_keys_text(const CountedRecords& keys, const Speech& say) {
    return say.fill("{} {} with an outdated value ({} came last)",
                    "{} {}的最终值已过时（{} 最后生效）", keys.count,
                    say(keys.count == 1 ? "key ends" : "keys end", "个键"), keys.example);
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
        parts.push_back(say.fill("{} {}", "{} 条{}", count,
                                 end_text(worded, words.end, count, say.language())));
    }
    std::string line = fmt::format("{}{}{}", records_text(entry, account, say), say(": ", "："),
                                   fmt::join(parts, say(", ", "，")));
    if (entry.redelivered.count > 0)
        line += say.fill("; {} redelivered", "；{} 条被重新投递", entry.redelivered.count);
    if (entry.stale_keys.count > 0)
        line += say.fill("; {}", "；{}", stale_keys_text(entry.stale_keys, say));
    return {line, entry[RecordEnd::once].count < entry.total || entry.stale_keys.count > 0};
}

std::string restless_text(const AccountEntry& entry, const Speech& say) {
    return entry.has_never_committed
               ? say.fill("{} never committed an offset, and never came to rest",
                          "{} 从未提交偏移量，也始终没有停下来", entry.reader)
               : say.fill("{} never came to rest", "{} 始终没有停下来", entry.reader);
}

AccountLine line_of(const AccountEntry& entry, const Account& account, const Speech& say) {
    AccountLine line = line_of(entry, account, [&](RecordEnd) { return entry.reader; }, say);
    if (!entry.is_restless) return line;
    return {say.fill("{}; {}", "{}；{}", line.text, restless_text(entry, say)), true};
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
            line.text = say.fill("{}; {}", "{}；{}", line.text, restless_text(account[index], say));
            line.is_notable = true;
            break;
        }
    line.note =
        say.fill("  {} share the effect {}; if they do different work, give it different names",
                 "  {} 共用业务效果 {}；如果它们做的事不同，请使用不同的名称",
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
    std::string text = say.fill("{0} of {1} {2}", "{1}中有 {0} 条{2}", records.count, all,
                                end_text(worded, cause.end, records.count, say.language()));
    if (cause.shared && cause.end == RecordEnd::repeated)
        text += say.fill(" by {}", "，涉及 {}", names_text(cause.readers, say));
    if (records.example.empty()) return text;
    return say.fill("{} ({}{})", "{}（{}{}）", text,
                    records.count == 1 ? "" : say("such as ", "例如 "), records.example);
}

std::string cause_text(const GuaranteeRow::Cause& cause, const Account& account,
                       const Speech& say) {
    using Kind = GuaranteeRow::Cause::Kind;
    const CountedRecords& records = cause.records;
    switch (cause.kind) {
        case Kind::records: return records_cause_text(cause, account, say);
        case Kind::stale_keys: return stale_keys_text(records, say);
        case Kind::stale_end:
            return say.fill("{} came last, after a newer record", "{} 在更新的消息之后才最后生效",
                            records.example);
        case Kind::split_keys:
            return say.fill("{} {} in several partitions of {}", "{} {}分散在 {} 的多个分区",
                            records.count, say(records.count == 1 ? "key is" : "keys are", "个键"),
                            account[cause.entry].topic);
        case Kind::late:
            return say.fill("{0} processed {1} record{2} out of order ({3}{4})",
                            "{0} 处理的 {1} 条消息乱序{2}（{3}{4}）",
                            names_text(cause.readers, say), records.count,
                            say(records.count == 1 ? "" : "s", ""),
                            records.count == 1 ? "" : say("such as ", "例如 "), records.example);
        case Kind::check: return say.fill("see {}", "见 {}", cause.check);
        case Kind::nothing_delivered:
            return std::string(say("no record was delivered", "没有消息送达"));
        case Kind::no_reader:
            return std::string(say("the run has no consumer", "这次运行没有消费者"));
        case Kind::restless: return restless_text(account[cause.entry], say);
        case Kind::no_repeated_key:
            return std::string(
                say("no two delivered records share a key", "送达的消息中没有两条的键相同"));
        case Kind::single_record:
            return std::string(say("only one record was delivered", "只有一条消息送达"));
    }
    UNREACHABLE("a cause without words");
}

/// The declared readers that a guarantee says nothing about.
void add_left_out(const GuaranteeRow& row, const Speech& say, std::vector<std::string>& parts) {
    if (!row.observers.empty())
        parts.push_back(say.fill("it leaves out {}, which only poll{} what others process",
                                 "不包括只拉取、不处理消息的 {}{}", names_text(row.observers, say),
                                 say(row.observers.size() == 1 ? "s" : "", "")));
    if (!row.idle_readers.empty())
        parts.push_back(say.fill("it leaves out {}, for which there was no record",
                                 "不包括没有消息可读的 {}", names_text(row.idle_readers, say)));
}

}  // namespace

std::string end_text(const AccountEntry& entry, RecordEnd end, std::int64_t count,
                     std::string_view language) {
    const Speech say(language);
    const EndWords& words = end_words[static_cast<std::size_t>(end)];
    return fmt::format(fmt::runtime(say(words.english, words.chinese)),
                       fmt::arg("done", work_word(entry, say)), fmt::arg("reader", entry.reader),
                       fmt::arg("them", count == 1 ? "it" : "them"));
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
        lines.push_back(say.fill("and {} more{}", "另有 {} 项{}", all.size() - shown,
                                 notable > lines_max ? ""
                                                     : say(", with every record delivered once",
                                                           "，每条消息都恰好送达一次")));
    return lines;
}

std::string guarantee_reason(const GuaranteeRow& row, const Account& account,
                             std::string_view language) {
    constexpr std::size_t causes_max = 2;
    const Speech say(language);
    std::vector<std::string> parts;
    for (const GuaranteeRow::Cause& cause : row.causes)
        if (parts.size() < causes_max) parts.push_back(cause_text(cause, account, say));
    if (row.causes.size() > causes_max) parts.emplace_back(say("and more", "等等"));
    // Often that producer only feeds the application under test.
    if (row.causes.size() == 1 && row.causes.front().end == RecordEnd::forgotten)
        parts.emplace_back(say(R"(to accept that, add lost-unheard: ">= 0" to expect)",
                               R"(若可以接受，请在 expect 中加上 lost-unheard: ">= 0")"));
    if (row.status == Status::held && !row.exceptions.empty())
        parts.push_back(say.fill("except for what the scenario expects of {}",
                                 "场景对 {} 另有预期的部分除外",
                                 fmt::format("{}", fmt::join(row.exceptions, ", "))));
    else if (row.status == Status::held && !row.configured.given)
        parts.push_back(say.fill("not guaranteed, because {}", "但不保证，因为{}",
                                 in_words(row.configured, say.language())));
    if (row.status == Status::held) add_left_out(row, say, parts);
    return fmt::format("{}", fmt::join(parts, say("; ", "；")));
}

std::string guarantee_text(const GuaranteeRow& row, const Account& account,
                           std::string_view language) {
    const Speech say(language);
    const std::string reason = guarantee_reason(row, account, language);
    if (row.status == Status::violated) return say.fill("violated: {}", "不成立：{}", reason);
    if (row.status == Status::not_judged) return say.fill("not judged: {}", "无法判定：{}", reason);
    if (reason.empty()) return std::string(say("held", "成立"));
    if (!row.exceptions.empty()) return say.fill("held, {}", "成立，{}", reason);
    if (row.configured.given) return say.fill("held; {}", "成立；{}", reason);
    return say.fill("held in this run; {}", "本次运行成立；{}", reason);
}

}  // namespace brokerscope::sim
