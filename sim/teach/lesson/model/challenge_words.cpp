#include "sim/teach/lesson/model/challenge_words.h"

#include "sim/scenario/check_table.h"
#include "sim/tell/report/figure_words.h"
#include "sim/tell/scene/bilingual.h"
#include "sim/tell/scene/disk_plan.h"

#include <fmt/format.h>

#include <utility>

namespace brokerscope::sim::lesson {

namespace {

using scene::Bilingual;
using Relation = scenario::Comparison::Relation;
using Unit = scenario::Comparison::Unit;

constexpr std::pair<std::string_view, Bilingual> act_names[] = {
    {"lose", {"lose a message", "丢失一个报文"}},
    {"delay", {"delay a message", "延迟一个报文"}},
    {"hold", {"hold a message", "扣住一个报文"}},
    {"answer", {"respond with an error", "用错误回复"}},
    {"cut", {"cut a link", "切断一条连接"}},
    {"one-way", {"cut a link in one direction", "切断一个方向"}},
    {"isolate", {"isolate a node", "断开一个节点的网络"}},
    {"slow", {"slow down a link", "减慢一条连接"}},
    {"crash", {"crash a node", "让一个节点宕机"}},
    {"power-loss", {"cut power", "断电"}},
    {"pause", {"pause a node", "暂停一个节点"}},
    {"disk.flush", {"flush a disk", "刷盘"}},
    {"start", {"start a node", "启动一个节点"}},
    {"shutdown", {"shut down a node", "正常关闭一个节点"}},
    {"elect", {"elect a leader", "选举 Leader"}},
    {"set", {"change a setting", "更改一项配置"}}};

/// `{}` is an effect, or a partition.
constexpr std::pair<std::string_view, Bilingual> goal_names[] = {
    {"sent", {"Sent", "已发送"}},
    {"acked", {"Acknowledged", "已确认"}},
    {"failed", {"Failed and reported to the application", "失败并已告知发送方"}},
    {"polled", {"Consumed", "已读取"}},
    {"processed", {"Processed", "已处理"}},
    {"rebalances", {"Rebalances", "重平衡次数"}},
    {"elections", {"Leader elections", "Leader 选举次数"}},
    {check_name(Check::lost_acked), {"Acknowledged but lost", "确认后却丢失"}},
    {check_name(Check::lost_delivery), {"Never consumed", "从未读到"}},
    {check_name(Check::lost_effect), {"Marked done without a side effect", "记为完成却没有生效"}},
    {"lost-effect charge", {"Customers never charged", "从未扣款的顾客"}},
    {"lost-effect {}", {"Marked done without “{}”", "记为完成却没有“{}”"}},
    {check_name(Check::lost_unheard), {"Dropped without notice", "放弃且无人知晓"}},
    {check_name(Check::dup_log), {"Duplicates in the log", "日志中多出的份数"}},
    {check_name(Check::dup_effect), {"Duplicate side effects", "多余的生效次数"}},
    {"dup-effect charge", {"Duplicate charges", "多扣款的次数"}},
    {"dup-effect {}", {"Duplicate “{}” side effects", "多出的“{}”次数"}},
    {check_name(Check::order_log), {"Swapped pairs in the log", "日志中顺序颠倒的对数"}},
    {check_name(Check::order_key), {"Swapped pairs with the same key", "同一个键顺序颠倒的对数"}},
    {check_name(Check::order_global), {"Swapped pairs overall", "全体中顺序颠倒的对数"}},
    {check_name(Check::ghost_effect), {"Partially completed orders", "只做了一半的订单"}},
    {check_name(Check::aborted_read), {"Aborted records that were read", "读到的已中止消息"}},
    {"requests.fetch", {"Fetch requests", "Fetch 请求数"}},
    {"produce.latency.max", {"Longest wait for a response", "等待响应最久"}},
    {"unavailable {}", {"Time without writes to {}", "{} 无法写入的时长"}},
};

std::string name_of(const std::string& name, std::string_view language) {
    constexpr std::string_view unavailable = "unavailable.";
    const bool is_partition = name.starts_with(unavailable);
    const std::size_t end = is_partition ? unavailable.size() - 1 : name.find(' ');
    const std::string scope = end < name.size() ? name.substr(end + 1) : std::string();
    const std::string general = scope.empty() ? name : name.substr(0, end) + " {}";
    for (const std::string& wanted : {name, general})
        for (const auto& [goal, words] : goal_names)
            if (goal == wanted) return fmt::format(fmt::runtime(words.in(language)), scope);
    std::string figure = figure_words(name, language);
    if (figure.front() >= 'a' && figure.front() <= 'z')
        figure.front() = static_cast<char>(figure.front() - 'a' + 'A');
    return figure;
}

std::string amount(std::int64_t value, Unit unit) {
    if (unit == Unit::nanoseconds) return time_words(core::nanoseconds(value));
    if (unit == Unit::bytes) return scene::bytes_text(value);
    return fmt::format("{}{}", value, unit == Unit::percent ? " %" : "");
}

std::string wanted_words(const scenario::Comparison& wanted, std::string_view language) {
    if (wanted.value == 0 && wanted.relation != Relation::more)
        return std::string(Bilingual{"none", "没有"}.in(language));
    const auto relation = [&]() -> Bilingual {
        switch (wanted.relation) {
            case Relation::equal: return {"{}", "{}"};
            case Relation::less: return {"less than {}", "少于 {}"};
            case Relation::at_most: return {"at most {}", "最多 {}"};
            case Relation::more: return {"more than {}", "多于 {}"};
            case Relation::at_least: return {"at least {}", "至少 {}"};
        }
        UNREACHABLE("a relation that is none");
    }();
    return fmt::format(fmt::runtime(relation.in(language)), amount(wanted.value, wanted.unit));
}

}  // namespace

std::string time_words(core::Duration duration) {
    constexpr std::pair<std::int64_t, std::string_view> units[] = {
        {1'000'000'000, "s"}, {1'000'000, "ms"}, {1'000, "µs"}};
    for (const auto& [size, unit] : units) {
        if (duration.ns < size) continue;
        // Three digits, never rounded up: 999.9 ms is not yet a second.
        std::int64_t cut = 1;
        while (duration.ns / cut >= 1'000) cut *= 10;
        const std::int64_t ns = duration.ns / cut * cut;
        const std::int64_t thousandths = ns % size * 1'000 / size;
        std::string text = fmt::format("{}.{:03}", ns / size, thousandths);
        text.erase(text.find_last_not_of('0') + 1);
        if (text.ends_with('.')) text.pop_back();
        return fmt::format("{} {}", text, unit);
    }
    return duration.ns == 0 ? "0 s" : fmt::format("{} ns", duration.ns);
}

std::string goal_words(const Finding& finding, std::string_view language) {
    const Bilingual plain{"{}: {}", "{}：{}"};
    const Bilingual missed{"{}: {}{}; goal: {}", "{}：{}{}；目标：{}"};
    const std::string name = name_of(finding.name, language);
    const std::string found = amount(finding.found, finding.wanted.unit);
    if (finding.holds) return fmt::format(fmt::runtime(plain.in(language)), name, found);
    const Bilingual in_vain{", unchanged by your action", "，和没操作时一样"};
    return fmt::format(fmt::runtime(missed.in(language)), name, found,
                       finding.untouched == finding.found ? in_vain.in(language) : "",
                       wanted_words(finding.wanted, language));
}

std::string goal_sentence(const std::vector<Finding>& goal, std::string_view language,
                          const Bilingual& form) {
    const Bilingual part{"{} ({})", "{}（{}）"};
    std::string parts;
    for (const Finding& finding : goal) {
        if (!parts.empty()) parts += Bilingual{", ", "，"}.in(language);
        std::string name = name_of(finding.name, language);
        const bool is_capitalized = name.size() > 1 && name[0] >= 'A' && name[0] <= 'Z' &&
                                    name[1] >= 'a' && language != "zh";
        if (is_capitalized) name[0] = static_cast<char>(name[0] - 'A' + 'a');
        parts += fmt::format(fmt::runtime(part.in(language)), name,
                             wanted_words(finding.wanted, language));
    }
    return fmt::format(fmt::runtime(form.in(language)), parts);
}

std::string act_words(std::string_view act, std::string_view language) {
    for (const auto& [name, words] : act_names)
        if (name == act) return std::string(words.in(language));
    return std::string(act);
}

}  // namespace brokerscope::sim::lesson
