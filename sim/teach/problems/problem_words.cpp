#include "sim/teach/problems/problem_words.h"

#include "core/base/assert.h"
#include "sim/scenario/check_table.h"
#include "sim/scenario/speech.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>
#include <span>

namespace brokerscope::sim {

namespace {

/// `{s}` marks a plural.
constexpr auto problem_titles = std::to_array<std::pair<Check, Bilingual>>({
    {Check::lost_acked, {"{n} acknowledged record{s} lost", "{n} 条已确认的消息丢失"}},
    {Check::lost_delivery, {"{n} record{s} skipped unread", "{n} 条消息未读就被跳过"}},
    {Check::lost_effect, {"{n} record{s} never processed", "{n} 条消息从未被处理"}},
    {Check::lost_silent, {"{n} record{s} lost without an error", "{n} 条消息丢失且没有报错"}},
    {Check::lost_unheard, {"{n} failed send{s} not handled", "{n} 次发送失败没有被处理"}},
    {Check::dup_log, {"{n} duplicate{s} in the log", "日志中有 {n} 条重复"}},
    {Check::dup_delivery, {"{n} duplicate deliver{ies}", "{n} 次重复投递"}},
    {Check::dup_effect, {"{n} duplicate side effect{s}", "{n} 次重复的业务效果"}},
    {Check::order_log, {"{n} pair{s} swapped in the log", "日志中有 {n} 对顺序颠倒"}},
    {Check::order_key, {"{n} pair{s} swapped within a key", "同一个键内有 {n} 对顺序颠倒"}},
    {Check::order_global, {"{n} pair{s} processed out of order", "{n} 对消息的处理顺序颠倒"}},
    {Check::inconsistent_offset, {"{n} offset{s} used twice", "{n} 个偏移量被重用"}},
    {Check::phantom, {"{n} record{s} in the wrong log", "{n} 条消息写错了日志"}},
    {Check::failed_but_visible,
     {"{n} failed send{s} written anyway", "{n} 次发送报告失败却已写入"}},
    {Check::unseen, {"{n} record{s} not read", "{n} 条消息未被读取"}},
    {Check::divergent, {"{n} difference{s} between replicas", "副本之间有 {n} 处不一致"}},
    {Check::nonmonotonic_poll, {"{n} poll{s} went back", "{n} 次 poll 回退"}},
    {Check::poll_skip, {"{n} record{s} skipped by a poll", "poll 跳过了 {n} 条消息"}},
    {Check::commit_regress, {"{n} commit{s} went back", "{n} 次提交回退"}},
    {Check::commit_ahead, {"{n} commit{s} before processing", "{n} 次提交早于处理"}},
    {Check::ghost_effect, {"{n} mismatch{es} with the database", "{n} 处与数据库不符"}},
    {Check::aborted_read, {"{n} aborted record{s} read", "读到 {n} 条已中止的消息"}},
    {Check::dirty_read, {"{n} uncommitted record{s} read", "读到 {n} 条未提交的消息"}},
    {Check::torn_txn, {"{n} torn transaction{s}", "{n} 个事务撕裂"}},
    {Check::txn_lost, {"{n} committed transaction{s} lost", "{n} 个已提交的事务丢失"}},
    {Check::hung_txn, {"{n} hanging transaction{s}", "{n} 个事务悬挂"}},
    {Check::eos_loop, {"{n} input{s} with a wrong result", "{n} 条输入的结果不符"}},
    {Check::write_cycle, {"{n} write cycle{s}", "{n} 处写入交错"}},
    {Check::read_cycle, {"{n} read cycle{s}", "{n} 处读取成环"}},
});
static_assert(problem_titles.size() == check_table.size());

}  // namespace

std::string title_of(const ListedProblem& problem) {
    const Speech say(problem.question.language);
    if (problem.question.check == "vacuous")
        return std::string(say("A fault had no effect", "有故障没有生效"));
    if (problem.count == 0) return problem.example;
    const std::span titles(problem_titles);
    const auto row = std::ranges::find_if(
        titles, [&](const auto& one) { return problem.question.check == one.first; });
    ASSERT(row != titles.end(), "only a check has a count");
    const bool is_one = problem.count == 1;
    return fmt::format(fmt::runtime(row->second.in(say.language())), fmt::arg("n", problem.count),
                       fmt::arg("s", is_one ? "" : "s"), fmt::arg("es", is_one ? "" : "es"),
                       fmt::arg("ies", is_one ? "y" : "ies"));
}

std::string names_in_report(const ListedProblem& problem) {
    const Speech say(problem.question.language);
    if (problem.count == 0 && problem.checks.size() < 2) return {};
    return say.fill("In the report: {}", "在报告中：{}",
                    fmt::format("{}", fmt::join(problem.checks, say(", ", "、"))));
}

}  // namespace brokerscope::sim
