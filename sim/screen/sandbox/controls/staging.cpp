#include "sim/screen/sandbox/controls/staging.h"

#include "sim/picture/stage/source.h"
#include "sim/screen/sandbox/controls/commands.h"
#include "sim/screen/sandbox/controls/words.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

trace::Name name_in(const ClusterView& view, std::string_view text) {
    const trace::Name* known = view.names().find(text);
    return known != nullptr ? *known : trace::Name{};
}

stage::Cast cast_of(const Sandbox& sandbox, const Topic& topic, const ViewState& state,
                    const Speech& say) {
    const Deployment& deployment = sandbox.deployment();
    const ClusterView& view = sandbox.run().view();
    stage::Cast cast;
    cast.topics = {{topic.name, topic.settings.partitions, topic.settings.min_insync_replicas,
                    topic.settings.acks == Acks::all}};
    for (int number = 1; number <= deployment.brokers_ever(); ++number) {
        // A removed broker stays as long as the topic has replicas on it.
        const auto is_on_it = [broker = name_in(view, broker_name(number)),
                               own = name_in(view, topic.name)](const ReplicaView& one) {
            return one.node == broker && one.partition.topic == own;
        };
        if (number <= deployment.brokers() || std::ranges::any_of(view.replicas(), is_on_it))
            cast.brokers.push_back(broker_name(number));
    }
    for (int number = 1; number <= deployment.controllers(); ++number)
        cast.controllers.push_back(controller_name(number));
    for (const Client& client : topic.producers) {
        // A producer that restarted with new settings is another node.
        cast.producers.push_back({client.node, {}});
        for (const ProducerView& one : view.producers())
            if (const auto name = view.names().text(one.node); number_of(name) == client.number)
                cast.producers.back().lives.emplace_back(name);
    }
    for (const Group& one : topic.groups) {
        const std::size_t place = cast.readers.size();
        cast.readers.push_back({one.name,
                                topic.groups.size() > 1                ? one.name
                                : topic.settings.is_share_group(place) ? say("Share group")
                                                                       : say("Consumer group"),
                                fmt::format("group:{}", place),
                                {},
                                chosen_group(topic, state) == place,
                                topic.settings.is_share_group(place)});
        for (const Client& consumer : one.consumers)
            cast.readers.back().members.push_back(consumer.node);
    }
    return cast;
}

stage::Emphasis emphasis_of(const Sandbox& sandbox, const Topic& topic, const ViewState& state,
                            std::optional<Tool> tool) {
    const Playthrough& run = sandbox.run();
    stage::Emphasis emphasis;
    if (state.zoom && *state.zoom < topic.settings.partitions)
        emphasis.zoom = {name_in(run.view(), topic.name), *state.zoom};
    emphasis.is_aiming = tool.has_value();
    emphasis.tool = tool;
    // The picture has one subject, unless the user is aiming at the next.
    emphasis.has_subject = state.subject.index() != 0 && !tool;
    emphasis.shows_risk = !run.playing() || tool;
    if (const auto* shown = std::get_if<ShownNode>(&state.subject))
        emphasis.ringed.insert("node:" + shown->node);
    const ShownRecord* shown = state.shown_record();
    if (shown == nullptr) return emphasis;
    const RecordId id = run.id_of(shown->name);
    emphasis.records.insert(id);
    if (const Harm* harm = shown_harm(state, sandbox)) {
        if (harm->is_in_log() && !harm->is_loss())
            emphasis.offsets = {{harm->partition, harm->other_offset},
                                {harm->partition, harm->offset}};
    } else if (const auto record = sandbox.account().record(id); record.offset.value >= 0) {
        emphasis.offsets.emplace(
            trace::Partition{name_in(run.view(), record.topic), record.partition}, record.offset);
    }
    return emphasis;
}

}  // namespace

const Harm* shown_harm(const ViewState& state, const Sandbox& sandbox) {
    const ShownRecord* shown = state.shown_record();
    if (shown == nullptr || !shown->harm) return nullptr;
    const RecordId record = sandbox.run().id_of(shown->name);
    for (const Harm& harm : sandbox.account().harms())
        if (harm.record == record && harm.kind == shown->harm) return &harm;
    return nullptr;
}

stage::Options staged(stage::Options options, const Sandbox& sandbox, const ViewState& state,
                      std::string_view language) {
    const Words words(sandbox, language);
    const Topic& topic = sandbox.deployment().topics()[shown_topic(sandbox.deployment(), state)];
    stage::Live live{.cast = cast_of(sandbox, topic, state, words.say),
                     .emphasis = emphasis_of(sandbox, topic, state, options.tool),
                     .is_about_harm = shown_harm(state, sandbox) != nullptr,
                     .between_brokers = replication_latency,
                     .reduces_motion = state.preferences.reduces_motion,
                     .hint = words.hint(state, options.tool),
                     .is_hint_urgent = std::holds_alternative<Refusal>(state.notice)};
    std::vector<std::string> nodes = live.cast.brokers;
    nodes.append_range(live.cast.controllers);
    for (const auto& producer : live.cast.producers) nodes.push_back(producer.node);
    for (const auto& reader : live.cast.readers) nodes.append_range(reader.members);
    for (const std::string& node : nodes) {
        live.roles[node] = words.role(node, topic);
        if (options.tool && !sandbox.refusal(command_of(*options.tool, node)))
            options.targets.insert(node);
    }
    options.live = std::make_shared<stage::Live>(std::move(live));
    const std::optional<trace::Partition>& zoom = options.live->emphasis.zoom;
    options.zoom = zoom ? fmt::format("{}/{}", topic.name, zoom->index) : topic.name;
    options.zoom_hides_clients = true;
    options.scores = sandbox.account().scores();
    options.tools.emplace();
    if (!state.preferences.is_slide)
        options.tools->assign(stage::first_tools.begin(), stage::first_tools.end());
    return options;
}

}  // namespace brokerscope::sim::sandbox
