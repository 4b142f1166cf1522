#include "sim/tell/report/account_text.h"

#include "sim/scenario/speech.h"
#include "sim/tell/report/report_text.h"

#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

struct EndWords {
    RecordEnd end;
    std::string_view english, chinese;
};
constexpr auto end_words = std::to_array<EndWords>({
    {RecordEnd::once, "{done} once", "{done}一次"},
    {RecordEnd::repeated, "{done} more than once", "重复{done}"},
    {RecordEnd::failed, "reported as failed", "已报告发送失败"},
    {RecordEnd::aborted, "aborted", "随事务中止"},
    {RecordEnd::ignored, "dropped after a failure that the application ignored",
     "发送失败且被应用忽略"},
    {RecordEnd::forgotten, "dropped when the producer's process ended", "随生产者进程结束而丢弃"},
    {RecordEnd::lost, "acknowledged but lost", "已确认却丢失"},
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

std::string end_text(const AccountEntry& entry, RecordEnd end, const Speech& say) {
    const EndWords& words = end_words[static_cast<std::size_t>(end)];
    return fmt::format(fmt::runtime(say(words.english, words.chinese)),
                       fmt::arg("done", work_word(entry, say)), fmt::arg("reader", entry.reader),
                       fmt::arg("them", entry[end].count == 1 ? "it" : "them"));
}

/// `100 orders`, or `100 records in audit-log`. Names the reader if the topic has several.
std::string records_text(const AccountEntry& entry, const Account& account, const Speech& say) {
    const std::string_view plural = say(entry.total == 1 ? "" : "s", "");
    if (entry.work == AccountEntry::Work::called)
        return say.fill("{} direct call{}", "{} 次直接调用{}", entry.total, plural);
    const std::string& topic = entry.topic;
    const bool is_plural = entry.total != 1 && topic.size() > 3 && topic.ends_with('s') &&
                           !topic.ends_with("ss") && !topic.ends_with("us");
    std::string text = is_plural ? say.fill("{0} {1}", "{1} 的 {0} 条消息", entry.total, topic)
                                 : say.fill("{0} record{2} in {1}", "{1} 的 {0} 条消息{2}",
                                            entry.total, topic, plural);
    if (std::ranges::count(account, topic, &AccountEntry::topic) == 1) return text;
    return entry.reader.empty() ? say.fill("{} without a consumer", "{}（没有消费者）", text)
                                : say.fill("{} for {}", "{}（{}）", text, entry.reader);
}

std::string stale_keys_text(const CountedRecords& keys, const Speech& say) {
    return say.fill("{} {} with an outdated value ({} came last)",
                    "{} {}的最终值已过时（{} 最后生效）", keys.count,
                    say(keys.count == 1 ? "key ends" : "keys end", "个键"), keys.example);
}

std::string entry_line(const AccountEntry& entry, const Account& account, const Speech& say) {
    std::vector<std::string> parts;
    for (const EndWords& words : end_words)
        if (const std::int64_t count = entry[words.end].count; count > 0)
            parts.push_back(say.fill("{} {}", "{} 条{}", count, end_text(entry, words.end, say)));
    std::string line = fmt::format("{}{}{}", records_text(entry, account, say), say(": ", "："),
                                   fmt::join(parts, say(", ", "，")));
    if (entry.redelivered.count > 0)
        line += say.fill("; {} redelivered", "；{} 条被重新投递", entry.redelivered.count);
    if (entry.stale_keys.count > 0)
        line += say.fill("; {}", "；{}", stale_keys_text(entry.stale_keys, say));
    return line;
}

std::string cause_text(const GuaranteeRow::Cause& cause, const Account& account,
                       const Speech& say) {
    using Kind = GuaranteeRow::Cause::Kind;
    if (cause.kind == Kind::check) return say.fill("see {}", "见 {}", cause.check);
    if (cause.kind == Kind::nothing_delivered)
        return std::string(say("no record was delivered", "没有消息送达"));
    if (cause.kind == Kind::no_reader)
        return std::string(say("the run has no consumer", "这次运行没有消费者"));
    const AccountEntry& entry = account[cause.entry];
    if (cause.kind == Kind::stale_keys) return stale_keys_text(entry.stale_keys, say);
    if (cause.kind == Kind::stale_end)
        return say.fill("{} came last, after a newer record", "{} 在更新的消息之后才最后生效",
                        entry.stale_end.example);
    if (cause.kind == Kind::split_keys)
        return say.fill("{} {} in several partitions of {}", "{} {}分散在 {} 的多个分区",
                        entry.split_keys.count,
                        say(entry.split_keys.count == 1 ? "key is" : "keys are", "个键"),
                        entry.topic);
    const auto& [count, example] = entry[cause.end];
    std::string text = say.fill("{0} of {1} {2}", "{1}中有 {0} 条{2}", count,
                                records_text(entry, account, say), end_text(entry, cause.end, say));
    if (example.empty()) return text;
    return say.fill("{} ({}{})", "{}（{}{}）", text, count == 1 ? "" : say("such as ", "例如 "),
                    example);
}

}  // namespace

std::vector<std::string> account_lines(const Account& account, std::string_view language,
                                       std::size_t lines_max) {
    const Speech say(language);
    const auto is_notable = [](const AccountEntry& entry) {
        return entry[RecordEnd::once].count < entry.total || entry.stale_keys.count > 0;
    };
    const auto notable = static_cast<std::size_t>(std::ranges::count_if(account, is_notable));
    std::size_t room_for_others = lines_max - std::min(lines_max, notable);
    std::vector<std::string> lines;
    for (const AccountEntry& entry : account) {
        if (lines.size() == lines_max || (!is_notable(entry) && room_for_others == 0)) continue;
        if (!is_notable(entry)) --room_for_others;
        lines.push_back(entry_line(entry, account, say));
    }
    if (lines.size() < account.size())
        lines.push_back(say.fill("and {} more{}", "另有 {} 项{}", account.size() - lines.size(),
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
    return say.fill("held in this run; {}", "本次运行成立；{}", reason);
}

}  // namespace brokerscope::sim
