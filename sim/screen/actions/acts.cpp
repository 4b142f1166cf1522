#include "sim/screen/actions/acts.h"

#include "sim/scenario/event_fields.h"
#include "sim/screen/actions/acts_parts.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

using scenario::Action;
using scenario::NodeRef;
using scenario::NodeRefs;
using scenario::Text;

/// An action with a filter on one message.
template <class What>
Action on_message(std::int64_t message, What what) {
    const scenario::EventKind& sent = *scenario::event_kind("message.sent");
    const scenario::EventField& field = *sent.field("message");
    what.filter = scenario::MessageFilter{{{field.index, std::string(field.name), message}}};
    return {what};
}

std::int64_t number_in(std::string_view text) {
    std::int64_t number = 0;
    for (const char digit : text) {
        if (digit < '0' || digit > '9' || number > INT64_MAX / 100) return -1;
        number = number * 10 + (digit - '0');
    }
    return text.empty() ? -1 : number;
}

/// What is behind the first `:`, if the id begins with `kind`.
std::optional<std::string_view> rest_of(std::string_view entity, std::string_view kind) {
    if (!entity.starts_with(kind) || entity.size() <= kind.size() || entity[kind.size()] != ':')
        return std::nullopt;
    return entity.substr(kind.size() + 1);
}

/// `orders/0@broker-1`, with what may follow a `#`.
struct AtNode {
    std::string_view partition, node;
};
AtNode split_at_node(std::string_view text) {
    text = text.substr(0, text.find('#'));
    const std::size_t at = text.find('@');
    if (at == std::string_view::npos) return {text, {}};
    return {text.substr(0, at), text.substr(at + 1)};
}

}  // namespace

NodeRefs node_ref(std::string_view name) {
    return {{.kind = NodeRef::Kind::id, .name = std::string(name)}};
}

Situation::Situation(const ClusterView& view_now, const scenario::Scenario& from,
                     std::span<const scenario::Fault> edits_so_far)
    : view(view_now), scenario(from), edits(edits_so_far) {
    if (view.phase() == trace::Phase::boot)
        closed = translations(
            "The cluster is still starting. Actions are available once the scenario starts.");
    else if (view.phase() != trace::Phase::story)
        closed = translations("The scenario is over. The cluster is only finishing pending work.");
}

const NodeView* Situation::node(std::string_view name) const {
    const trace::Name* known = view.names().find(name);
    return known == nullptr ? nullptr : view.node(*known);
}

bool Situation::is_node(std::string_view name) const {
    const std::vector<std::string> ids = scenario.node_ids();
    return std::ranges::find(ids, name) != ids.end();
}

bool Situation::is_broker(std::string_view name) const {
    return std::ranges::any_of(scenario.cluster.brokers,
                               [&](const scenario::Broker& one) { return one.id == name; });
}

bool Situation::is_up(std::string_view name) const {
    const NodeView* known = node(name);
    return known != nullptr && known->state == ProcessState::up;
}

std::size_t Situation::connections(std::string_view a, std::string_view b) const {
    return static_cast<std::size_t>(
        std::ranges::count_if(view.connections(), [&](const ConnectionView& one) {
            const std::string_view from = view.names().text(one.from);
            const std::string_view to = view.names().text(one.to);
            if (b.empty()) return (from == a) != (to == a);
            return (from == a && to == b) || (from == b && to == a);
        }));
}

namespace {

bool is_lasting(const FaultView& seen, const scenario::Fault& fault) {
    const bool on_one = std::visit(
        [&](const auto& what) {
            using T = std::decay_t<decltype(what)>;
            if constexpr (std::is_same_v<T, scenario::Lose> || std::is_same_v<T, scenario::Answer>)
                return is_on_one_message(fault.action);
            else if constexpr (std::is_same_v<T, scenario::Delay>)
                return what.by && is_on_one_message(fault.action);
            else
                return false;
        },
        fault.action.what);
    if (on_one) return false;
    return std::visit(
        [&](const auto& what) {
            using T = std::decay_t<decltype(what)>;
            if constexpr (scenario::is_done_at_once<T> || std::is_same_v<T, scenario::OneOf>)
                return false;
            else if constexpr (requires { what.node; } && !std::is_same_v<T, scenario::Isolate>)
                return seen.touched > 0;  // a process that was there
            else
                return true;
        },
        fault.action.what);
}

}  // namespace

bool is_on_one_message(const Action& action) {
    return std::visit(
        [&](const auto& what) {
            if constexpr (requires { what.filter; })
                return !what.filter || scenario::message_number(action).has_value();
            else
                return false;
        },
        action.what);
}

std::vector<ActiveFault> Situation::active_faults() const {
    std::vector<ActiveFault> active;
    for (const FaultView& seen : view.faults()) {
        const scenario::Fault* known = scenario.fault(seen.fault, edits);
        if (known == nullptr || seen.ended || !is_lasting(seen, *known)) continue;
        std::string name = scenario::name_of(*known, static_cast<std::size_t>(seen.fault));
        active.push_back({&seen, known, std::move(name)});
    }
    return active;
}

Act Situation::end_of(const ActiveFault& active) const {
    const std::string_view action = view.names().text(active.seen->action);
    const std::string_view target = view.names().text(active.seen->target);
    const std::string what =
        target.empty() ? std::string(action) : fmt::format("{} {}", action, target);
    Act act;
    act.id = "end:" + active.name;
    act.key = 'U';
    act.title = translations("End fault: {}", what);
    act.meaning = translations("Everything this fault blocked, held or slowed resumes now.");
    act.choices.push_back({"now", translations("now"), {scenario::Heal{active.name}}, {}});
    act.why_not = closed;
    return act;
}

void Situation::add(std::vector<Act>& acts, Act act, Text why_not) const {
    if (act.choices.empty()) return;
    act.why_not = !closed.by_language.empty() ? closed : std::move(why_not);
    acts.push_back(std::move(act));
}

void Situation::add_spans(Act& act, const Action& action) const {
    act.choices.push_back({"open", translations("until ended manually"), action, {}});
    for (const std::int64_t span : {2, 10, 60})
        act.choices.push_back({fmt::format("for-{}s", span), translations("for {} s", span), action,
                               scenario::Latency::constant(core::seconds(span))});
}

namespace {

std::vector<Act> acts_on_ground(const Situation& now) {
    std::vector<Act> acts;
    const std::vector<ActiveFault> active = now.active_faults();
    Act all;
    all.id = "heal-all";
    all.key = 'U';
    all.title = translations("End all faults");
    all.meaning = translations("Nodes restart, links recover and held messages are released.");
    all.choices.push_back({"now", translations("now"), {scenario::Heal{}}, {}});
    now.add(acts, std::move(all), active.empty() ? translations("No fault is active.") : Text{});
    for (const ActiveFault& one : active) acts.push_back(now.end_of(one));
    return acts;
}

}  // namespace

std::vector<Act> acts_on(std::string_view entity, const ClusterView& view,
                         const scenario::Scenario& scenario,
                         std::span<const scenario::Fault> edits) {
    const Situation now(view, scenario, edits);
    if (entity.empty()) return acts_on_ground(now);
    if (const auto node = rest_of(entity, "node")) return acts_on_node(now, *node);
    if (const auto message = rest_of(entity, "message"))
        return acts_on_message(now, number_in(*message));
    if (const auto link = rest_of(entity, "link")) {
        const std::size_t middle = link->find('~');
        if (middle == std::string_view::npos) return {};
        return acts_on_link(now, link->substr(0, middle), link->substr(middle + 1));
    }
    if (const auto partition = rest_of(entity, "partition"))
        return acts_on_partition(now, *partition);
    for (const std::string_view kind : {"replica", "record"}) {
        const auto at = rest_of(entity, kind);
        if (!at) continue;
        const AtNode place = split_at_node(*at);
        const std::size_t hash = at->find('#');
        std::vector<Act> acts;
        if (hash != std::string_view::npos)
            acts = acts_on_record(now, place.partition, place.node,
                                  core::Offset{number_in(at->substr(hash + 1))});
        for (Act& act : acts_on_partition(now, place.partition, place.node))
            acts.push_back(std::move(act));
        for (Act& act : acts_on_node(now, place.node)) acts.push_back(std::move(act));
        return acts;
    }
    return {};
}

const Act* act_for_key(const std::vector<Act>& acts, char key) {
    const Act* first = nullptr;
    for (const Act& act : acts) {
        if (act.key != key) continue;
        if (act.legal()) return &act;
        if (first == nullptr) first = &act;
    }
    return first;
}

std::string target_of(const std::string& entity,
                      const std::function<std::vector<Act>(std::string_view)>& offered) {
    const std::string node = node_under(entity);
    const std::vector<Act> acts = offered(entity);
    if (node == entity || std::ranges::any_of(acts, &Act::legal)) return entity;
    return acts.empty() || std::ranges::any_of(offered(node), &Act::legal) ? node : entity;
}

std::string node_under(std::string_view entity) {
    const std::size_t at = entity.find('@');
    if (at == std::string_view::npos) return std::string(entity);
    return fmt::format("node:{}", entity.substr(at + 1, entity.find('#', at) - at - 1));
}

scenario::Action delay_message(std::int64_t message, core::Duration by) {
    return on_message(message, scenario::Delay{.by = scenario::Latency::constant(by)});
}
scenario::Action lose_message(std::int64_t message, scenario::Notice notice) {
    return on_message(message, scenario::Lose{.notice = notice});
}
scenario::Action hold_message(std::int64_t message) {
    return on_message(message, scenario::Hold{});
}
scenario::Action answer_message(std::int64_t message, core::ErrorCode error) {
    return on_message(message, scenario::Answer{.error = error});
}

}  // namespace brokerscope::sim
