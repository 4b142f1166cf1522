#include "sim/search/sweep/pinned_faults.h"

#include "core/trace/events.h"
#include "sim/run/run.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// The limit of the scenario format.
constexpr std::size_t firings_max = 1000;

struct Firing {
    core::trace::EventId event;
    core::Instant time;
    core::trace::FaultFired what;
    std::optional<core::Instant> ended;
};

class FiringLog final : public core::trace::EventSink {
public:
    explicit FiringLog(std::size_t fault) : fault_(static_cast<std::int32_t>(fault)) {}

    void on_event(const core::trace::Event& event) override {
        const auto* fired = std::get_if<core::trace::FaultFired>(&event.payload);
        if (fired != nullptr && fired->fault == fault_ && !is_full())
            firings_.push_back({event.id, event.time, *fired, {}});
        if (!std::holds_alternative<core::trace::FaultEnded>(event.payload)) return;
        const auto firing = std::ranges::find(firings_, event.cause, &Firing::event);
        if (firing != firings_.end()) firing->ended = event.time;
    }
    const std::vector<Firing>& firings() const { return firings_; }
    bool is_full() const { return firings_.size() > firings_max; }

private:
    std::int32_t fault_;
    std::vector<Firing> firings_;
};

/// The nodes that an action names, in the order in which `fault.fired` lists them.
std::vector<scenario::NodeRef*> nodes_in(scenario::Action& action) {
    std::vector<scenario::NodeRef*> nodes;
    const auto add = [&](scenario::NodeRefs& refs) {
        for (scenario::NodeRef& ref : refs) nodes.push_back(&ref);
    };
    std::visit(
        [&]<class What>(What& what) {
            if constexpr (requires { what.node; }) {
                add(what.node);
            } else if constexpr (requires { what.a; }) {
                add(what.a);
                add(what.b);
            } else if constexpr (std::is_same_v<What, scenario::OneWay>) {
                add(what.from);
                add(what.to);
            } else if constexpr (std::is_same_v<What, scenario::PartitionNetwork>) {
                for (scenario::NodeRefs& side : what.sides) add(side);
            } else if constexpr (std::is_same_v<What, scenario::Elect>) {
                add(what.leader);
            }
        },
        action.what);
    return nodes;
}

bool is_drawn(const scenario::NodeRef* ref) { return ref->kind == scenario::NodeRef::Kind::any; }

/// Splits the target of `fault.fired` at the commas and bars outside parentheses.
std::vector<std::string> names_in(std::string_view target) {
    std::vector<std::string> names;
    int depth = 0;
    bool is_between = true;
    for (const char c : target) {
        depth += c == '(' ? 1 : c == ')' ? -1 : 0;
        const bool separates = depth == 0 && (c == ',' || c == '|' || c == ' ');
        if (!separates && is_between) names.emplace_back();
        if (!separates) names.back() += c;
        is_between = separates;
    }
    return names;
}

/// The alternative of `action` that fired, with the nodes that were drawn.
std::optional<scenario::Action> action_fired(scenario::Action action, std::string_view word,
                                             const std::vector<std::string>& names) {
    if (const auto* one_of = std::get_if<scenario::OneOf>(&action.what)) {
        for (const scenario::Action& alternative : one_of->actions)
            if (auto fired = action_fired(alternative, word, names)) return fired;
        return std::nullopt;
    }
    if (name_of(action) != word) return std::nullopt;
    const std::vector<scenario::NodeRef*> nodes = nodes_in(action);
    // Some actions list their nodes only if one was drawn; `elect` lists its partition first.
    const bool is_election = std::holds_alternative<scenario::Elect>(action.what);
    const std::size_t skipped = is_election ? 1 : 0;
    if (names.size() <= skipped && std::ranges::none_of(nodes, is_drawn)) return action;
    if (nodes.empty() && !is_election) return action;
    if (names.size() != skipped + nodes.size()) return std::nullopt;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        if (is_drawn(nodes[i]))
            *nodes[i] = {.name = names[skipped + i]};
        else if (to_string(*nodes[i]) != names[skipped + i])
            return std::nullopt;
    }
    return action;
}

bool has_drawn_duration(const scenario::Fault& fault) {
    const auto* span = std::get_if<scenario::Latency>(&fault.end);
    return span != nullptr && span->shape != scenario::Latency::Shape::constant;
}

bool has_drawn_time(const scenario::Fault& fault) {
    const auto* at = std::get_if<scenario::AtInstant>(&fault.trigger);
    return std::holds_alternative<scenario::Repeatedly>(fault.trigger) ||
           (at != nullptr && at->drawn);
}

bool takes_no_end(const scenario::Action& action) {
    return std::visit([]<class What>(const What&) { return scenario::is_done_at_once<What>; },
                      action.what);
}

/// Gives `fault` the trigger and the duration of its firing with this `number`, from 0.
void pin_times(scenario::Fault& fault, const Firing& firing, std::size_t number,
               core::Duration resolution) {
    const auto rounded = [&](std::int64_t ns) { return ns - ns % resolution.ns; };
    if (has_drawn_time(fault)) {
        fault.trigger = scenario::AtInstant{core::Instant{rounded(firing.time.ns)}};
    } else if (auto* on = std::get_if<scenario::OnEvent>(&fault.trigger)) {
        // An action may need the message that triggers it, so the event stays.
        const std::int64_t nth =
            on->nth.all ? static_cast<std::int64_t>(number) + 1 : on->nth.matches[number];
        on->nth = {.matches = {nth}};
    }
    if (takes_no_end(fault.action)) {
        fault.end = std::monostate{};
    } else if (has_drawn_duration(fault)) {
        // A firing that changed nothing has no end, and any duration will do.
        const core::Duration span = firing.ended.value_or(firing.time) - firing.time;
        fault.end =
            scenario::Latency::constant(core::Duration{std::max(resolution.ns, rounded(span.ns))});
    }
}

}  // namespace

bool is_random_or_repeating(const scenario::Fault& fault) {
    const auto* on = std::get_if<scenario::OnEvent>(&fault.trigger);
    scenario::Action action = fault.action;
    return has_drawn_time(fault) ||
           (on != nullptr && (on->nth.all || on->nth.matches.size() > 1)) ||
           std::holds_alternative<scenario::OneOf>(action.what) ||
           std::ranges::any_of(nodes_in(action), is_drawn) || has_drawn_duration(fault);
}

std::optional<scenario::Scenario> with_fault_pinned(scenario::Scenario scenario, std::size_t index,
                                                    core::Duration resolution) {
    FiringLog log(index);
    Run run(scenario, {.record = false, .listener = &log});
    run.finish([&] { return !log.is_full(); });
    if (log.is_full()) return std::nullopt;
    const core::trace::NameTable& names = run.world().names();
    std::vector<scenario::Fault> pinned;
    for (const Firing& firing : log.firings()) {
        scenario::Fault fault = scenario.faults[index];
        if (auto action = action_fired(fault.action, names.text(firing.what.action),
                                       names_in(names.text(firing.what.target))))
            fault.action = std::move(*action);
        pin_times(fault, firing, pinned.size(), resolution);
        if (!pinned.empty()) fault.id.clear();  // IDs are unique
        pinned.push_back(std::move(fault));
    }
    const auto next =
        scenario.faults.erase(scenario.faults.begin() + static_cast<std::ptrdiff_t>(index));
    scenario.faults.insert(next, pinned.begin(), pinned.end());
    return scenario;
}

}  // namespace brokerscope::sim
