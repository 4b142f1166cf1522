#include "sim/picture/scene/barriers.h"

#include "sim/judge/view/fault_target.h"
#include "sim/judge/view/nodes_named.h"
#include "sim/picture/scene/lasting_faults.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <variant>

namespace brokerscope::sim::scene {

namespace {

using scenario::NodeRef;
using scenario::NodeRefs;

/// The nodes that stand on one side of a fault, by their roles now. The fault met who had the role
/// when it struck; the trace does not tell that of sides.
std::vector<std::string> resolve(const NodeRefs& refs, const FaultMoment& moment) {
    std::vector<std::string> out;
    for (const NodeRef& ref : refs)
        for (std::string& node : nodes_named(ref, moment.scenario, moment.view))
            out.push_back(std::move(node));
    return out;
}

bool has(const std::vector<std::string>& list, std::string_view node) {
    return std::ranges::find(list, node) != list.end();
}

}  // namespace

Barriers::Barriers(const FaultMoment& moment) {
    const auto add = [&](std::vector<std::string> from, std::vector<std::string> to, Barrier kind,
                         bool both) {
        if (both) spans_.push_back({to, from, kind});
        spans_.push_back({std::move(from), std::move(to), kind});
    };
    for (const LastingFault& fault : lasting_faults(moment)) {
        const auto& what = fault.action->what;
        const auto side = [&](const NodeRefs& refs, std::size_t number) {
            return resolve(as_drawn(refs, moment.view.names().text(fault.seen->target), number),
                           moment);
        };
        if (const auto* cut = std::get_if<scenario::Cut>(&what)) {
            add(side(cut->a, 0), side(cut->b, 1), Barrier::cut, true);
        } else if (const auto* slow = std::get_if<scenario::Slow>(&what)) {
            add(side(slow->a, 0), side(slow->b, 1), Barrier::slow, true);
        } else if (const auto* one_way = std::get_if<scenario::OneWay>(&what)) {
            add(side(one_way->from, 0), side(one_way->to, 1), Barrier::cut, false);
        } else if (const auto* isolate = std::get_if<scenario::Isolate>(&what)) {
            for (std::string& node :
                 nodes_hit(*fault.seen, isolate->node, moment.scenario, moment.view))
                isolated_.push_back(std::move(node));
        } else if (const auto* split = std::get_if<scenario::PartitionNetwork>(&what)) {
            for (std::size_t i = 0; i < split->sides.size(); ++i)
                for (std::size_t j = i + 1; j < split->sides.size(); ++j)
                    add(side(split->sides[i], i), side(split->sides[j], j), Barrier::cut, true);
        }
    }
}

bool Barriers::is_cut_off(std::string_view node) const {
    const auto has = [&](const std::vector<std::string>& side) {
        return std::ranges::contains(side, node);
    };
    return std::ranges::any_of(spans_, [&](const Span& span) {
        return span.kind == Barrier::cut &&
               ((has(span.from) && span.from.size() <= span.to.size()) ||
                (has(span.to) && span.to.size() <= span.from.size()));
    });
}

bool Barriers::is_isolated(std::string_view node) const { return has(isolated_, node); }

Barrier Barriers::between(std::string_view from, std::string_view to) const {
    if (is_isolated(from) || is_isolated(to)) return Barrier::cut;
    Barrier worst = Barrier::none;
    for (const Span& span : spans_)
        if (has(span.from, from) && has(span.to, to)) worst = std::max(worst, span.kind);
    return worst;
}

std::vector<std::pair<std::string, std::string>> Barriers::pairs() const {
    std::set<std::pair<std::string, std::string>> found;
    for (const Span& span : spans_)
        for (const std::string& a : span.from)
            for (const std::string& b : span.to)
                if (a != b) found.insert(std::minmax(a, b));
    return {found.begin(), found.end()};
}

}  // namespace brokerscope::sim::scene
