// The menu of a node: the sandbox's tools, and every other action that a document has. See
// controls.h.

#include "sim/scenario/write/writer.h"
#include "sim/screen/actions/acts.h"
#include "sim/screen/sandbox/controls/commands.h"
#include "sim/screen/sandbox/controls/controls.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace brokerscope::sim::sandbox {

namespace {

/// A tool or a control does it, and keeps track of who is running and what exists.
bool has_own_control(const Act& act, const ShownNode& shown) {
    constexpr auto ids = std::to_array<std::string_view>(
        {"crash", "power-loss", "pause", "start", "isolate", "send", "scale-up", "scale-down"});
    if (shown.part.starts_with("replica:")) return !act.id.starts_with("elect");
    return std::ranges::contains(ids, act.id) || act.id.starts_with("end:") ||
           (act.id == "shutdown" && !shown.node.starts_with("broker"));
}

std::vector<Act> acts_of(const ShownNode& shown, const Playthrough& run) {
    std::vector<Act> acts =
        acts_on(shown.part.empty() ? "node:" + shown.node : shown.part, run.view(),
                run.recording().scenario(), run.recording().edits());
    std::erase_if(acts,
                  [&](const Act& act) { return !act.legal() || has_own_control(act, shown); });
    return acts;
}

Inject injection_of(const ActChoice& choice, const std::string& node) {
    scenario::Fault fault;
    fault.trigger = scenario::AtInstant{};
    fault.action = choice.action;
    fault.end = choice.end;
    const std::string text = to_yaml(fault);
    const std::size_t from = text.find("do: ");
    const bool is_at_once = std::visit(
        []<class What>(const What&) { return scenario::is_done_at_once<What>; }, fault.action.what);
    return {node, text.substr(from, text.size() - from - 1),
            !is_at_once && std::holds_alternative<std::monostate>(fault.end)};
}

/// The node's links to the brokers and the controllers, and its replicas, with their titles.
std::vector<Menu::Entry> parts_of(const std::string& node, const Deployment& deployment,
                                  const ViewState& state, const Speech& say) {
    constexpr int listed_max = 6;
    std::vector<Menu::Entry> parts;
    const auto add_links = [&](int count, std::string (*name_of)(int)) {
        for (int number = 1; number <= count; ++number)
            if (const std::string other = name_of(number); other != node)
                parts.emplace_back(fmt::format("link:{}~{}", node, other),
                                   say("Link to {}…", other));
    };
    add_links(deployment.brokers(), broker_name);
    if (!node.starts_with("broker")) return parts;
    add_links(deployment.controllers(), controller_name);
    const Topic& topic = deployment.topics()[shown_topic(deployment, state)];
    for (int index = 0; index < topic.settings.partitions; ++index)
        if (state.zoom ? state.zoom == index : topic.settings.partitions <= listed_max)
            parts.emplace_back(fmt::format("replica:{}/{}@{}", topic.name, index, node),
                               say("Replica of {}/{}…", topic.name, index));
    return parts;
}

}  // namespace

Menu Controls::menu(std::string_view language) const {
    const auto* shown = std::get_if<ShownNode>(&state_.subject);
    if (shown == nullptr) return {};
    Menu offered{shown->node};
    const auto offer = [&](const std::string& entry, std::string text) {
        offered.entries.emplace_back("use:" + entry, std::move(text));
    };
    const bool is_first = shown->part.empty() && shown->act.empty();
    for (std::size_t i = 0; is_first && i < std::to_underlying(Tool::other); ++i)
        if (const auto one = static_cast<Tool>(i); !sandbox_.refusal(command_of(one, shown->node)))
            offer(std::string(stage::tool_ids[i]), std::string(title_of(one).in(language)));
    for (const Act& act : acts_of(*shown, sandbox_.run())) {
        if (shown->act.empty())
            offer("act:" + act.id, act.title.in(language) + (act.choices.size() > 1 ? "…" : ""));
        if (shown->act != act.id) continue;
        offered.title = act.title.in(language);
        for (const ActChoice& way : act.choices) offer("way:" + way.id, way.title.in(language));
    }
    if (!is_first) return offered;
    for (Menu::Entry& part : parts_of(shown->node, sandbox_.deployment(), state_, Speech(language)))
        if (!acts_of({shown->node, part.entity}, sandbox_.run()).empty())
            offer(part.entity, std::move(part.text));
    return offered;
}

Request Controls::press_menu(std::string_view entry, ShownNode& shown) {
    if (const auto one = stage::tool_named(entry)) {
        if (shown.resumes) sandbox_.run().play();
        perform(command_of(*one, shown.node));
        return Request::none;
    }
    const std::string_view id = entry.substr(entry.find(':') + 1);
    const bool is_way = entry.starts_with("way:");
    if (!is_way && !entry.starts_with("act:")) {
        shown.part = entry;
        return Request::choose;
    }
    if (!is_way) shown.act = id;
    const std::vector<Act> acts = acts_of(shown, sandbox_.run());
    const auto act = std::ranges::find(acts, shown.act, &Act::id);
    if (act != acts.end() && !is_way && act->choices.size() > 1) return Request::choose;
    if (shown.resumes) sandbox_.run().play();
    state_.notice = Refusal::not_possible_now;
    if (act == acts.end()) return Request::none;
    const auto way =
        is_way ? std::ranges::find(act->choices, id, &ActChoice::id) : act->choices.begin();
    if (way != act->choices.end()) perform(injection_of(*way, shown.node));
    return Request::none;
}

}  // namespace brokerscope::sim::sandbox
