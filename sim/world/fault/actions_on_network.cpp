// What faults do to the network. See injector_impl.h.

#include "core/base/assert.h"
#include "sim/world/fault/injector_impl.h"

#include <algorithm>

namespace brokerscope::sim {

namespace trace = core::trace;

namespace {

sim::Latency latency_of(const scenario::Latency& latency) {
    return {static_cast<sim::Latency::Shape>(latency.shape), latency.first, latency.second};
}
static_assert(static_cast<int>(sim::Latency::Shape::lognormal) ==
              static_cast<int>(scenario::Latency::Shape::lognormal));

}  // namespace

bool Coverage::covers(trace::Name from, trace::Name to) const {
    const auto in = [&](std::size_t side, trace::Name name) {
        return std::ranges::find(sides[side], name) != sides[side].end();
    };
    switch (kind) {
        case Kind::nothing: return false;
        case Kind::between: return (in(0, from) && in(1, to)) || (in(1, from) && in(0, to));
        case Kind::one_way: return in(0, from) && in(1, to);
        case Kind::around: return in(0, from) != in(0, to);
        case Kind::apart:
            // A role can put a node on two sides. It is then cut off from both, as in `Paths`.
            for (std::size_t i = 0; i < sides.size(); ++i)
                for (std::size_t j = 0; in(i, from) && j < sides.size(); ++j)
                    if (i != j && in(j, to)) return true;
            return false;
    }
    UNREACHABLE("a kind that is none");
}

/// Between each of `a` and each of `b`, by `change` of two nodes.
template <class Change>
Verdict Injector::Impl::change_pairs(Coverage::Kind kind, const scenario::NodeRefs& a,
                                     const scenario::NodeRefs& b, const Doing& doing,
                                     const Change& change) {
    Coverage& coverage = doing.effect.coverage;
    coverage = {kind, {nodes_of(a, doing.armed), {}}};
    coverage.sides[1] = nodes_of(b, doing.armed);
    for (const trace::Name one : coverage.sides[0])
        for (const trace::Name other : coverage.sides[1])
            if (one != other) doing.effect.changes.push_back(change(one, other));
    touch_crossing(doing.effect);
    return {};
}

Verdict Injector::Impl::act(const scenario::Cut& cut, const Doing& doing) {
    return change_pairs(
        Coverage::Kind::between, cut.a, cut.b, doing, [&](trace::Name a, trace::Name b) {
            return world_.network().cut(world_.names().text(a), world_.names().text(b));
        });
}

Verdict Injector::Impl::act(const scenario::Slow& slow, const Doing& doing) {
    std::optional<sim::Latency> latency;
    if (slow.latency) latency = latency_of(*slow.latency);
    return change_pairs(
        Coverage::Kind::between, slow.a, slow.b, doing, [&](trace::Name a, trace::Name b) {
            return world_.network().slow(node_id(a), node_id(b), latency, slow.bandwidth);
        });
}

Verdict Injector::Impl::act(const scenario::OneWay& way, const Doing& doing) {
    return change_pairs(Coverage::Kind::one_way, way.from, way.to, doing,
                        [&](trace::Name a, trace::Name b) {
                            return world_.network().one_way(node_id(a), node_id(b));
                        });
}

Verdict Injector::Impl::act(const scenario::Isolate& isolate, const Doing& doing) {
    Coverage& coverage = doing.effect.coverage;
    coverage = {Coverage::Kind::around, {nodes_of(isolate.node, doing.armed)}};
    for (const trace::Name node : coverage.sides[0])
        doing.effect.changes.push_back(world_.network().isolate(node_id(node)));
    touch_crossing(doing.effect);
    return {};
}

Verdict Injector::Impl::act(const scenario::PartitionNetwork& split, const Doing& doing) {
    Coverage& coverage = doing.effect.coverage;
    coverage.kind = Coverage::Kind::apart;
    std::vector<std::vector<NodeId>> groups;
    for (const scenario::NodeRefs& side : split.sides) {
        coverage.sides.push_back(nodes_of(side, doing.armed));
        std::vector<NodeId>& group = groups.emplace_back();
        for (const trace::Name node : coverage.sides.back()) group.push_back(node_id(node));
    }
    doing.effect.changes.push_back(world_.network().partition(groups));
    touch_crossing(doing.effect);
    return {};
}

/// A connection needs both its ways, whoever opened it.
void Injector::Impl::touch_crossing(FaultEffect& effect) {
    const auto crossing = std::ranges::count_if(connections_, [&](const auto& connection) {
        const auto [one, other] = connection.second;
        return effect.coverage.covers(one, other) || effect.coverage.covers(other, one);
    });
    if (crossing > 0) touch(effect, trace::Touched::connection, crossing);
}

}  // namespace brokerscope::sim
