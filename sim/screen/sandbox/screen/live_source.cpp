#include "sim/screen/sandbox/screen/live_source.h"

#include "sim/screen/sandbox/screen/controls.h"

namespace brokerscope::sim::sandbox {

const Harm* shown_harm(const ViewState& state, const Sandbox& sandbox) {
    const ShownRecord* shown = state.shown_record();
    if (shown == nullptr || !shown->harm) return nullptr;
    const RecordId record = sandbox.run().id_of(shown->name);
    for (const Harm& harm : sandbox.account().harms())
        if (harm.record == record && harm.kind == shown->harm) return &harm;
    return nullptr;
}

LiveSource::LiveSource(const Sandbox& sandbox, const ViewState& state, std::string_view tongue)
    : Source(sandbox.run().scenario(), sandbox.run().view(), sandbox.run().history(), tongue),
      topic(sandbox.deployment().topics()[shown_topic(sandbox.deployment(), state)]),
      account(sandbox.account()),
      sandbox_(sandbox),
      run_(sandbox.run()),
      state_(state),
      words_(sandbox, tongue),
      barriers_({scenario, view, run_.added_faults()}),
      disks_({scenario, view, run_.added_faults()}) {
    is_live = true;
    barriers = &barriers_;
    disks = &disks_;
    time = run_.now();
    linger = core::seconds(2);
    edits = run_.added_faults();
    for (const Harm& harm : account.harms()) harms.push_back(&harm);
    cast_nodes();
    emphasize();
    using enum stage::Layer;
    layers = {replicas, buffers, causes, leaders};
    layers.set(watermarks, emphasis.zoom.has_value());
    layers = layers.with(state.stage.shown, state.stage.hidden);
}

void LiveSource::cast_nodes() {
    const Deployment& deployment = sandbox_.deployment();
    cast.topics = {{topic.name, topic.settings.partitions, topic.settings.min_insync_replicas,
                    topic.settings.acks == Acks::all}};
    for (int number = 1; number <= deployment.brokers_ever(); ++number) {
        // A removed broker stays as long as the topic has replicas on it.
        const auto is_on_it = [broker = name(broker_name(number)),
                               own = name(topic.name)](const ReplicaView& one) {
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
            if (number_of(text(one.node)) == client.number)
                cast.producers.back().lives.push_back(text(one.node));
    }
    for (const Group& one : topic.groups) {
        const std::size_t place = cast.readers.size();
        cast.readers.push_back({one.name,
                                topic.groups.size() > 1                ? one.name
                                : topic.settings.is_share_group(place) ? say("Share group")
                                                                       : say("Consumer group"),
                                fmt::format("group:{}", place),
                                {},
                                chosen_group(topic, state_) == place,
                                topic.settings.is_share_group(place)});
        for (const Client& consumer : one.consumers)
            cast.readers.back().members.push_back(consumer.node);
    }
}

void LiveSource::emphasize() {
    if (state_.zoom && *state_.zoom < topic.settings.partitions)
        emphasis.zoom = {name(topic.name), *state_.zoom};
    emphasis.is_aiming = state_.tool.has_value();
    emphasis.tool = state_.tool;
    // The picture has one subject, unless the user is aiming at the next.
    emphasis.has_subject = state_.subject.index() != 0 && !state_.tool;
    emphasis.shows_risk = !state_.is_playing || state_.tool;
    if (const auto* shown = std::get_if<ShownNode>(&state_.subject))
        emphasis.ringed.insert("node:" + shown->node);
    const ShownRecord* shown = state_.shown_record();
    if (shown == nullptr) return;
    const RecordId id = run_.id_of(shown->name);
    emphasis.records.insert(id);
    if (const Harm* harm = shown_harm(state_, sandbox_)) {
        if (harm->is_in_log() && !harm->is_loss())
            emphasis.offsets = {{harm->partition, harm->other_offset},
                                {harm->partition, harm->offset}};
    } else if (const LiveAccount::Record record = account.record(id); record.offset.value >= 0) {
        emphasis.offsets.emplace(trace::Partition{name(record.topic), record.partition},
                                 record.offset);
    }
}

bool LiveSource::counts_as_failed(RecordId record) const {
    return account.term_of(record) == Score::failed;
}

/// A node with a single cut link may still serve.
bool LiveSource::is_isolated(std::string_view id) const {
    const Firing* cut = run_.cut_of(id);
    return cut != nullptr && cut->action == "isolate";
}

double LiveSource::progress(const MessageView& message, core::Instant when) const {
    if (when - message.sent > Playthrough::message_life) return -1;
    if (state_.preferences.reduces_motion) return 0.5;
    const std::string from = text(message.message.from);
    const std::string to = text(message.message.to);
    const core::Duration latency = from.starts_with("broker") && to.starts_with("broker")
                                       ? replication_latency
                                       : client_latency;
    const bool is_cut = when < time || barriers_.between(from, to) == scene::Barrier::cut;
    return std::clamp(
        static_cast<double>((time - message.sent).ns) / static_cast<double>(latency.ns), 0.0,
        is_cut ? 0.5 : 1.0);
}

std::string LiveSource::description(std::string_view id) const {
    const std::string wrong = condition(id);
    return wrong.empty() ? words_.role(id, topic) : wrong;
}

std::string LiveSource::card_entity(RecordId record, const std::string& /*usual*/,
                                    const std::string& place) const {
    return fmt::format("record:{}@{}", scenario::to_string(run_.name_of(record)), place);
}

bool LiveSource::is_ringed(RecordId record, bool is_harmed) const {
    return emphasis.records.contains(record) &&
           (is_harmed || shown_harm(state_, sandbox_) == nullptr);
}

bool LiveSource::is_target(std::string_view id) const {
    return state_.tool && !sandbox_.refusal(command_of(*state_.tool, id));
}

}  // namespace brokerscope::sim::sandbox
