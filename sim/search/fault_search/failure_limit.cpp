#include "sim/search/fault_search/failure_limit.h"

#include <algorithm>
#include <ranges>
#include <type_traits>

namespace brokerscope::sim {

namespace trace = core::trace;

namespace {

template <class What, class... Kinds>
constexpr bool is_one_of = (std::is_same_v<What, Kinds> || ...);

/// What an action can do to brokers.
struct BrokerImpact {
    enum class Kind : std::uint8_t {
        none,
        stops,    ///< until the broker has registered again
        impairs,  ///< until the fault ends
        blocks    ///< links, until the fault ends
    };
    Kind kind = Kind::none;
    std::vector<scenario::NodeRefs> sides;
};

template <class What>
BrokerImpact impact_of(const What& what) {
    using Kind = BrokerImpact::Kind;
    if constexpr (is_one_of<What, scenario::Crash, scenario::PowerLoss, scenario::Shutdown>)
        return {Kind::stops, {what.node}};
    else if constexpr (is_one_of<What, scenario::Pause, scenario::CrashAt, scenario::DiskFull,
                                 scenario::DiskError, scenario::DiskStall>)
        return {Kind::impairs, {what.node}};
    else if constexpr (std::is_same_v<What, scenario::Isolate>)
        return {Kind::blocks, {what.node}};
    else if constexpr (std::is_same_v<What, scenario::Cut>)
        return {Kind::blocks, {what.a, what.b}};
    else if constexpr (std::is_same_v<What, scenario::OneWay>)
        return {Kind::blocks, {what.from, what.to}};
    else if constexpr (std::is_same_v<What, scenario::PartitionNetwork>)
        return {Kind::blocks, what.sides};
    else
        return {};
}

/// Whether `fault.fired` lists `node` in its target, such as `broker-1, shop | broker-2`.
bool target_lists(std::string_view target, std::string_view node) {
    for (std::size_t start = 0; start < target.size();) {
        const std::size_t end = std::min(target.find_first_of(", |", start), target.size());
        if (target.substr(start, end - start) == node) return true;
        start = end + 1;
    }
    return false;
}

}  // namespace

FailureLimit::FailureLimit(const scenario::Scenario& scenario, trace::NameTable& names)
    : scenario_(scenario), names_(names), roles_(scenario, names), health_(scenario, names) {
    for (std::size_t i = 0; i < health_.brokers().size(); ++i)
        racks_[health_.brokers()[i]] = scenario.cluster.brokers[i].rack;
    for (std::size_t i = 0; has(scenario::FaultModel::one_rack) && i < health_.controllers().size();
         ++i) {
        const std::string& rack = scenario.cluster.controllers[i].rack;
        if (rack.empty()) continue;
        if (std::ranges::count(racks_ | std::views::values, rack) == 0)
            witnesses_.push_back(health_.controllers()[i]);
        racks_[health_.controllers()[i]] = rack;
    }
}

bool FailureLimit::has(scenario::FaultModel model) const {
    return std::ranges::find(scenario_.fault_models, model) != scenario_.fault_models.end();
}

void FailureLimit::on_event(const trace::Event& event) {
    roles_.on_event(event);
    health_.on_event(event);
    if (const auto* fired = std::get_if<trace::FaultFired>(&event.payload)) {
        if (const scenario::Fault* fault = scenario_.fault(fired->fault))
            note_action(fault->action, event);
        return;
    }
    if (std::holds_alternative<trace::NodeStarted>(event.payload)) closing_.erase(event.node);
    if (failed_.empty()) return;
    if (std::holds_alternative<trace::FaultEnded>(event.payload)) lasting_.erase(event.cause);
    const auto is_back = [&](Name server) { return health_.is_running(server); };
    if (lasting_.empty() && health_.is_healthy() && std::ranges::all_of(failed_, is_back)) {
        failed_.clear();
        last_fault_ = -1;
    }
}

/// Of the alternatives of `one.of`, all with the word of the one that fired are counted.
void FailureLimit::note_action(const scenario::Action& action, const trace::Event& event) {
    using Kind = BrokerImpact::Kind;
    const auto& fired = std::get<trace::FaultFired>(event.payload);
    if (const auto* one_of = std::get_if<scenario::OneOf>(&action.what)) {
        for (const scenario::Action& alternative : one_of->actions) note_action(alternative, event);
        return;
    }
    if (name_of(action) != names_.text(fired.action)) return;
    if (const auto* shutdown = std::get_if<scenario::Shutdown>(&action.what))
        for (const Name node : roles_.resolve(shutdown->node, nullptr))
            if (target_lists(names_.text(fired.target), names_.text(node))) closing_.insert(node);
    const BrokerImpact impact =
        std::visit([](const auto& what) { return impact_of(what); }, action.what);
    if (impact.kind == Kind::blocks && has(scenario::FaultModel::network)) return;
    if (std::holds_alternative<scenario::PowerLoss>(action.what) &&
        has(scenario::FaultModel::power))
        return;
    // A blocked link counts against one side: the first that may fail, or else the smallest.
    std::vector<Name> hit;
    for (const scenario::NodeRefs& side : impact.sides) {
        std::vector<Name> brokers = servers_among(side, fired.target);
        if (brokers.empty() || (!hit.empty() && allows(hit))) continue;
        if (hit.empty() || allows(brokers) || brokers.size() < hit.size()) hit = std::move(brokers);
    }
    if (hit.empty()) return;
    last_fault_ = std::max(last_fault_, fired.fault);
    if (!allows(hit)) breaches_.push_back(last_fault_);
    failed_.insert(hit.begin(), hit.end());
    if (impact.kind != Kind::stops) lasting_.insert(event.id);
    if (impact.kind == Kind::stops)
        for (const Name broker : hit) health_.expect_restart(broker);
}

/// `drawn` is the target of `fault.fired`, which names the nodes that `any(…)` has drawn.
std::vector<FailureLimit::Name> FailureLimit::servers_among(const scenario::NodeRefs& refs,
                                                            Name drawn) const {
    std::vector<Name> brokers;
    for (const scenario::NodeRef& ref : refs)
        for (const Name node : roles_.resolve({ref}, nullptr))
            if (racks_.contains(node) && (ref.kind != scenario::NodeRef::Kind::any ||
                                          target_lists(names_.text(drawn), names_.text(node))))
                brokers.push_back(node);
    return brokers;
}

std::vector<FailureLimit::Name> FailureLimit::rack_of(Name server) const {
    const std::string& rack = racks_.at(server);
    if (rack.empty()) return {server};
    std::vector<Name> nodes =
        roles_.resolve({{.kind = scenario::NodeRef::Kind::rack, .name = rack}}, nullptr);
    // A combined controller goes with its broker, and a client may not have started yet.
    std::erase_if(nodes, [&](Name node) {
        return !racks_.contains(node) && (health_.is_controller(node) || !health_.is_running(node));
    });
    return nodes;
}

bool FailureLimit::allows(std::vector<Name> nodes) const {
    std::erase_if(nodes, [&](Name node) { return !racks_.contains(node); });
    const bool by_rack = has(scenario::FaultModel::one_rack);
    if (nodes.empty() || (!by_rack && !has(scenario::FaultModel::one_broker))) return true;
    const Name first = nodes.front();
    const auto fails_with_first = [&](Name other) {
        return other == first ||
               (by_rack && !racks_.at(first).empty() && racks_.at(other) == racks_.at(first));
    };
    return std::ranges::all_of(nodes, fails_with_first) &&
           std::ranges::all_of(failed_, fails_with_first);
}

}  // namespace brokerscope::sim
