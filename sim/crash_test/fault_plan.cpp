#include "sim/crash_test/fault_plan.h"

#include "sim/crash_test/storms.h"

#include <algorithm>
#include <deque>
#include <map>
#include <tuple>
#include <utility>

namespace brokerscope::sim::crash_test {

namespace {

using Aim = std::pair<FaultKind, std::string_view>;
/// Those that take seconds of real time come last.
constexpr auto first_aims = std::to_array<Aim>({
    {FaultKind::kill_after, "OffsetCommit"}, {FaultKind::kill_before, "OffsetCommit"},
    {FaultKind::fatal_error, "Produce"},     {FaultKind::kill_after, proxy_step},
    {FaultKind::terminate, processing_step}, {FaultKind::kill_after, "EndTxn"},
    {FaultKind::kill_before, "EndTxn"},      {FaultKind::kill_before, "Produce"},
    {FaultKind::kill_after, "Produce"},      {FaultKind::kill_before, processing_step},
    {FaultKind::kill_before, proxy_step},    {FaultKind::lose_response, proxy_step},
    {FaultKind::http_error, proxy_step},     {FaultKind::lose_response, "Produce"},
    {FaultKind::error_then_kill, "Produce"}, {FaultKind::stall_then_kill, processing_step},
    {FaultKind::stall_then_kill, "Fetch"},   {FaultKind::outage, "Produce"},
    {FaultKind::outage, proxy_step},         {FaultKind::failover, "Produce"},
    {FaultKind::pause, "Produce"},           {FaultKind::rebalance, "Fetch"},
    {FaultKind::pause, proxy_step},
});

/// 1 to `count`: the first, the last, and then always the middle of the widest gap.
std::vector<int> spread(int count) {
    std::vector<int> order{1};
    if (count > 1) order.push_back(count);
    for (std::deque<std::pair<int, int>> gaps{{1, count}}; !gaps.empty(); gaps.pop_front()) {
        const auto [low, high] = gaps.front();
        if (high - low < 2) continue;
        const int middle = low + (high - low) / 2;
        order.push_back(middle);
        gaps.emplace_back(low, middle);
        gaps.emplace_back(middle, high);
    }
    return order;
}

/// A proxy cannot tell a write from a handshake. So the targets are the first requests, and as many
/// consecutive ones from the middle as one item takes, which include each of its writes.
bool is_targeted_request(FaultKind kind, int nth, int count, std::size_t items) {
    constexpr int first_requests = 3;
    constexpr int per_item_max = 12;
    const int per_item = std::min(
        count / static_cast<int>(std::clamp<std::size_t>(items, 1, INT32_MAX)) + 1, per_item_max);
    const int middle = std::max(0, count - per_item) / 2 + 1;
    if (kind == FaultKind::kill_before || kind == FaultKind::outage) return nth == middle;
    return (nth >= middle && nth < middle + per_item) ||
           (kind == FaultKind::kill_after && nth <= first_requests);
}

/// Not the last one, which has no record behind it.
int late_step(int count) { return count - (count + 2) / 4 + (count == 2 ? 1 : 0); }

bool applies(FaultKind kind, const Step& step, const std::map<Step, int>& counts) {
    const auto has = [&](const char* name) {
        return counts.contains({name, "", 0, "", step.service});
    };
    const bool has_group = has("JoinGroup") || has("ConsumerGroupHeartbeat");
    if (kind == FaultKind::rebalance) return has_group;
    if (kind == FaultKind::pause) return has_group || has("EndTxn") || has("ShareFetch");
    if (kind == FaultKind::error_then_kill && has("ShareAcknowledge")) return true;
    return (kind != FaultKind::stall_then_kill && kind != FaultKind::error_then_kill) ||
           has("OffsetCommit");
}

std::ptrdiff_t rank_of_aim(FaultKind kind, const Step& step, const PlanFacts& facts) {
    if (facts.commits_on_timer && kind == FaultKind::stall_then_kill &&
        step.name == processing_step)
        return -1;
    if (kind == FaultKind::pause && step.name == proxy_step && !facts.has_peers)
        return std::ssize(first_aims);
    return std::ranges::find(first_aims, Aim{kind, step.role()}) - first_aims.begin();
}

}  // namespace

std::vector<Fault> plan_faults(const std::vector<Step>& steps, const PlanFacts& facts) {
    std::map<Step, int> counts;
    for (const Step& step : steps) ++counts[step.kind()];
    using Rank = std::tuple<std::size_t, std::ptrdiff_t, std::ptrdiff_t, FaultKind, int>;
    std::multimap<Rank, Fault> ranked;
    for (const auto& [step, count] : counts) {
        const std::vector<int> order = spread(count);
        const auto step_rank =
            std::ranges::find(working_steps, step.role()) - working_steps.begin();
        for (std::size_t index = 0; index < fault_kind_count; ++index) {
            const auto kind = static_cast<FaultKind>(index);
            if (!fits(kind, step.role()) || !applies(kind, step, counts)) continue;
            const std::ptrdiff_t aim = rank_of_aim(kind, step, facts);
            for (std::size_t round = 0; round < order.size(); ++round) {
                Fault fault{kind, step};
                const int nth = fault.step.nth = order[round];
                fault.is_targeted =
                    aim < std::ssize(first_aims) &&
                    (step.proxy.empty() ? nth == 1
                                        : is_targeted_request(kind, nth, count, facts.items));
                fault.is_required =
                    fault.is_targeted || nth == 1 ||
                    (!step.is_starting() &&
                     (nth == late_step(count) || (nth == count && needs_whole_input(fault))));
                const std::size_t group = fault.is_targeted          ? 0
                                          : !fault.is_required       ? round + 4
                                          : needs_whole_input(fault) ? 1
                                          : nth == 1                 ? 2
                                                                     : 3;
                ranked.emplace(Rank{group, aim, step_rank, kind, nth}, fault);
            }
        }
    }
    std::vector<Fault> faults;
    faults.reserve(ranked.size());
    for (auto& [rank, fault] : ranked) faults.push_back(std::move(fault));
    return faults;
}

}  // namespace brokerscope::sim::crash_test
