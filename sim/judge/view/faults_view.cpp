#include "sim/judge/view/faults_view.h"

#include "sim/judge/view/fault_target.h"
#include "sim/judge/view/nodes_named.h"

#include <algorithm>
#include <string>

namespace brokerscope::sim {

namespace {

std::vector<trace::Name> holders_of_roles(std::string_view target, const ClusterView& view) {
    std::vector<trace::Name> holders;
    if (!target.contains('(')) return holders;
    for (const scenario::NodeRefs& side : sides_of(target))
        for (const scenario::NodeRef& ref : side)
            std::ranges::copy(holders_of(ref, view), std::back_inserter(holders));
    return holders;
}

}  // namespace

FaultView& FaultsView::fault(std::int32_t number) {
    const auto at = std::ranges::lower_bound(faults_, number, {}, &FaultView::fault);
    if (at != faults_.end() && at->fault == number) return *at;
    FaultView made;
    made.fault = number;
    return *faults_.insert(at, std::move(made));
}

void FaultsView::apply(const trace::FaultFired& fact, core::Instant time, const ClusterView& view) {
    FaultView& fired = fault(fact.fault);
    fired.action = fact.action;
    fired.target = fact.target;
    fired.since = time;
    fired.ended = false;
    fired.by_role = holders_of_roles(view.names().text(fact.target), view);
    ++fired.fired;
}

void FaultsView::apply(const trace::FaultTouched& fact) {
    fault(fact.fault).touched += std::max<std::int64_t>(fact.amount, 1);
}

void FaultsView::apply(const trace::LogDirFailed& fact, trace::Name node, core::Instant time) {
    failed_.push_back({node, fact.directory, time});
}

void FaultsView::start(trace::Name node) {
    std::erase_if(failed_, [&](const FailedLogDir& failed) { return failed.node == node; });
}

}  // namespace brokerscope::sim
