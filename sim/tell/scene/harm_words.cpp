#include "sim/tell/scene/harm_words.h"

#include "core/base/assert.h"
#include "sim/scenario/bilingual.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <utility>

namespace brokerscope::sim::scene {

namespace {

struct KindWords {
    Harm::Kind kind;
    std::int64_t HarmCounts::* count;
    Bilingual words;  ///< `{s}` marks a plural
    bool is_minor = false;
};

constexpr auto kind_words = std::to_array<KindWords>({
    {Harm::Kind::withdrawn, &HarmCounts::withdrawn, {"withdrawn", "已撤回却被处理"}},
    {Harm::Kind::dropped, &HarmCounts::dropped, {"dropped", "被丢弃"}},
    {Harm::Kind::outdated, &HarmCounts::outdated, {"outdated key{s}", "键值过时"}},
    {Harm::Kind::removed, &HarmCounts::removed, {"removed unread", "未读即删除"}, true},
    {Harm::Kind::bypassed, &HarmCounts::bypassed, {"skipped on purpose", "有意跳过"}, true},
});

struct CheckWords {
    Check check;
    Bilingual words;
    bool is_minor = false;
};

constexpr auto check_words = std::to_array<CheckWords>({
    {Check::torn_txn, {"torn transaction{s}", "事务撕裂"}},
    {Check::txn_lost, {"lost transaction{s}", "事务丢失"}},
    {Check::hung_txn, {"hanging transaction{s}", "事务悬挂"}},
    {Check::eos_loop, {"wrong result{s}", "结果与输入不符"}},
    {Check::ghost_effect, {"row mismatch{es}", "与数据库不符"}},
    {Check::phantom, {"in the wrong log", "写错日志"}},
    {Check::divergent, {"divergent offset{s}", "副本不一致"}},
    {Check::read_cycle, {"read cycle{s}", "读取成环"}},
    {Check::aborted_read, {"aborted read{s}", "读到已中止消息"}, true},
    {Check::failed_but_visible, {"failed but written", "报告失败却已写入"}, true},
    {Check::lost_unheard, {"unreported failure{s}", "失败未报告"}, true},
    {Check::unseen, {"unread", "未读"}, true},
    {Check::inconsistent_offset, {"reused offset{s}", "偏移量被重用"}, true},
    {Check::dup_delivery, {"redelivered", "重新投递"}, true},
    {Check::dirty_read, {"uncommitted read{s}", "读到未提交消息"}, true},
    {Check::commit_ahead, {"early commit{s}", "提前提交"}, true},
    {Check::commit_regress, {"backward commit{s}", "提交回退"}, true},
    {Check::poll_skip, {"skipped by a poll", "poll 跳过"}, true},
    {Check::nonmonotonic_poll, {"backward poll{s}", "poll 回退"}, true},
    {Check::write_cycle, {"write cycle{s}", "写入交错"}, true},
});

std::string for_count(Bilingual words, std::int64_t count, std::string_view language) {
    return fmt::format(fmt::runtime(words.in(language)), fmt::arg("s", count == 1 ? "" : "s"),
                       fmt::arg("es", count == 1 ? "" : "es"));
}

}  // namespace

std::string harm_name(const Harm& harm, std::string_view language) {
    if (const auto row = std::ranges::find(std::span(kind_words), harm.kind, &KindWords::kind);
        row != std::span(kind_words).end())
        return for_count(row->words, 1, language);
    const auto row = std::ranges::find(std::span(check_words), harm.check, &CheckWords::check);
    ASSERT(harm.kind == Harm::Kind::finding && row != std::span(check_words).end(),
           "a harm without words");
    return for_count(row->words, 1, language);
}

std::string harm_id(Harm::Kind kind, Check check) {
    if (kind == Harm::Kind::finding) return std::string(check_name(check));
    std::string id = harm_name({.kind = kind}, "en");
    std::ranges::replace(id, ' ', '-');
    return id;
}

std::vector<OtherHarm> other_harms(const HarmCounts& counts, std::string_view language) {
    std::vector<OtherHarm> all;
    const auto add = [&](std::int64_t count, const auto& row, Harm::Kind kind, Check check) {
        if (count > 0)
            all.push_back({fmt::format("{} {}", count, for_count(row.words, count, language)),
                           row.is_minor, harm_id(kind, check)});
    };
    for (const KindWords& row : kind_words) add(counts.*row.count, row, row.kind, {});
    for (const CheckWords& row : check_words)
        add(counts.findings[std::to_underlying(row.check)], row, Harm::Kind::finding, row.check);
    std::ranges::stable_sort(all, {}, &OtherHarm::is_minor);
    return all;
}

}  // namespace brokerscope::sim::scene
