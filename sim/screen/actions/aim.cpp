#include "sim/screen/actions/aim.h"

#include "core/base/assert.h"
#include "sim/scenario/load.h"
#include "sim/scenario/yaml/yaml_text.h"
#include "sim/screen/actions/acts_parts.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

using stage::Tool;

namespace {

/// In the order of `Tool`.
constexpr std::array<std::string_view, 7> tool_actions{"crash", "power-loss", "isolate", "pause",
                                                       "start", "lose",       "lose"};

std::optional<Act> pick_act(const std::vector<Act>& acts, std::string_view id,
                            std::string_view choice = {}) {
    const auto found = std::ranges::find(acts, id, &Act::id);
    if (found == acts.end()) return std::nullopt;
    const auto way = std::ranges::find(found->choices, choice, &ActChoice::id);
    Act act = *found;
    act.choices = {way == found->choices.end() ? found->choices.front() : *way};
    return act;
}

std::optional<Act> restart_act(const std::vector<Act>& acts) {
    const Act* recovery = act_for_key(acts, 'U');
    auto clean = pick_act(acts, "shutdown");
    if (recovery != nullptr && (recovery->legal() || !clean || !clean->legal())) return *recovery;
    if (clean) clean->choices.front().end = scenario::Latency::constant(core::seconds(5));
    return clean;
}

/// Drops the node's message that carries records or offsets: one in flight, or else the next.
std::optional<Act> drop_act(const Aim& aim, bool is_request, const std::string& node) {
    const Situation now(aim.view, aim.recording.scenario(), aim.recording.edits());
    const scenario::Client* client = now.scenario.client(node);
    if (client == nullptr && !now.is_broker(node)) return std::nullopt;
    const bool commits = client != nullptr && !client->producer && client->consumer &&
                         client->consumer->process.emit.empty();
    // Without an explicit commit, a share consumer's acknowledgments travel with its next fetch.
    const core::ApiKey key =
        !commits                      ? core::ApiKey::produce
        : !client->consumer->is_share ? core::ApiKey::offset_commit
        : client->consumer->process.commit.when == scenario::Commit::When::automatic
            ? core::ApiKey::share_fetch
            : core::ApiKey::share_acknowledge;
    const bool receives = is_request == (client == nullptr);
    // A served cluster is a moment ahead of its picture, so that message has arrived.
    for (const MessageView& one : aim.view.in_flight())
        if (!aim.recording.was_served() && one.message.api == key &&
            (one.message.kind == trace::Kind::request) == is_request &&
            aim.view.names().text(receives ? one.message.to : one.message.from) == node)
            return pick_act(aim.acts(fmt::format("message:{}", one.message.message.value)), "lose");

    const std::string_view api = core::to_string(key);
    const std::string_view kind = is_request ? "request" : "response";
    const std::string filter = fmt::format("{{api: {}, kind: {}, {}: {}}}", api, kind,
                                           receives ? "to" : "from", scenario::yaml_scalar(node));
    const auto fault = scenario::load_fault(
        fmt::format("{{at: 0s, do: {{lose: {0}}}, until: {{message.lost: {0}}}}}", filter),
        now.scenario);
    if (!fault) return std::nullopt;
    Act act{.id = "lose",
            .title = translations(is_request ? msg("Drop the next {} request of {}")
                                             : msg("Drop the next {} response of {}"),
                                  api, node),
            .choices = {{"next", {}, fault->action, fault->end}},
            .why_not = now.closed};
    if (act.legal() && aim.rule) act.why_not = aim.rule("lose", "node:" + node);
    return act;
}

}  // namespace

std::vector<Act> Aim::acts(std::string_view entity) const {
    std::vector<Act> all = acts_on(entity, view, recording.scenario(), recording.edits());
    for (Act& one : all)
        if (one.legal() && rule)
            one.why_not = rule(scenario::name_of(one.choices.front().action), entity);
    return all;
}

std::string Aim::target(const std::string& entity) const {
    // A node that is drawn in several places has a suffix in all but one.
    if (entity.starts_with("node:")) return entity.substr(0, entity.find('#'));
    return target_of(entity, [this](std::string_view one) { return acts(one); });
}

std::optional<Act> Aim::act(Tool tool, std::string_view entity) const {
    ASSERT(tool != Tool::other, "that opens a menu");
    const bool drops = tool == Tool::drop_request || tool == Tool::drop_response;
    if (drops && entity.starts_with("message:")) return pick_act(acts(entity), "lose");
    std::string node = node_under(entity);
    if (!node.starts_with("node:")) return std::nullopt;
    node = target(node);
    if (drops) return drop_act(*this, tool == Tool::drop_request, node.substr(node.find(':') + 1));
    if (tool == Tool::restart) return restart_act(acts(node));
    return pick_act(acts(node), tool_actions[std::to_underlying(tool)], "keep-none");
}

stage::Options Aim::with_targets(stage::Options options) const {
    if (!options.tool) return options;
    const Tool tool = *options.tool;
    for (const std::string& node : recording.scenario().node_ids())
        if (tool == Tool::other ? std::ranges::any_of(acts("node:" + node), &Act::legal)
                                : act(tool, "node:" + node).transform(&Act::legal).value_or(false))
            options.targets.insert(node);
    return options;
}

std::vector<Tool> tools_for(std::span<const std::string> allowed) {
    std::vector<Tool> tools;
    for (std::size_t i = 0; i < tool_actions.size(); ++i)
        if (std::ranges::count(allowed, tool_actions[i]) > 0) tools.push_back(static_cast<Tool>(i));
    if (!allowed.empty()) tools.push_back(Tool::other);
    return tools;
}

scenario::Text refuse_in_the_past(std::string_view /*act*/, std::string_view /*entity*/) {
    return translations("A run with real clients can be changed only while it is live.");
}

}  // namespace brokerscope::sim
