// Who is on the stage, what it is about, and what things are called. See source.h.

#include "sim/picture/stage/source.h"

#include "core/base/printable.h"
#include "sim/judge/view/history/history_writer.h"
#include "sim/picture/scene/harm_marks.h"
#include "sim/picture/scene/membership.h"
#include "sim/picture/scene/partition_nodes.h"
#include "sim/picture/scene/timeline/timeline.h"
#include "sim/picture/stage/stage.h"

#include <charconv>

namespace brokerscope::sim::stage {

Source::Source(const scene::Moment& moment, const scene::Look& look, const Options& options)
    : scenario(moment.scenario),
      view(moment.view),
      history(moment.history->up_to(moment.view.last_event())),
      language(look.language),
      is_live(options.live != nullptr),
      moment_(moment),
      labels_(moment, options.zoom_hides_clients ? options.zoomed_topic() : ""),
      barriers_({moment.scenario, moment.view, moment.edits}),
      disks_({moment.scenario, moment.view, moment.edits}),
      options_(options) {
    time = moment.time;
    linger = is_live ? core::seconds(2) : moment.pace * 2;
    edits = moment.edits;
    barriers = &barriers_;
    disks = &disks_;
    places = look.places;
    is_wide_ = look.size.width >= 600;
    pace = options.pace;
    emphasis.is_aiming = options.tool.value_or(Tool::other) != Tool::other;
    emphasis.tool = options.tool;
    emphasis.is_at_rest = options.is_at_rest;
    emphasis.subjects = options.subjects;
    emphasis.has_problem = !options.steps.empty();
    emphasis.may_swap = options.may_swap && options.has_controls;
    layers = is_live ? Layers{Layer::replicas, Layer::buffers, Layer::causes, Layer::leaders}
                     : layers_for(scenario);
    for (const Harm& harm : moment.harms) {
        if (!harm.holds_at(now())) continue;
        if (harm.is_on_a_card()) harms.push_back(&harm);
        if (harm.kind == Harm::Kind::dropped) dropped.push_back(harm.record);
        if (harm.kind == Harm::Kind::dropped || harm.kind == Harm::Kind::failed)
            undelivered.push_back(harm.record);
    }
    for (std::vector<RecordId>* records : {&dropped, &undelivered}) {
        if (!std::ranges::is_sorted(*records)) std::ranges::sort(*records);
        records->erase(std::ranges::unique(*records).begin(), records->end());
    }
    if (is_live) {
        cast = options.live->cast;
        emphasis = options.live->emphasis;
        layers.set(Layer::watermarks, emphasis.zoom.has_value());
    }
    layers = layers.with(options.shown, options.hidden);
    if (is_live) return;
    cast_nodes(look);
    cast_topics();
    emphasize(look, options);
}

void Source::cast_nodes(const scene::Look& look) {
    for (const scenario::Broker& broker : scenario.cluster.brokers)
        cast.brokers.push_back(broker.id);
    const auto is_idle = [&](const scenario::Controller& one) { return condition(one.id).empty(); };
    const bool are_folded = options_.folds_controllers && !options_.tool && !shows(Layer::quorum) &&
                            std::ranges::all_of(scenario.cluster.controllers, is_idle);
    for (const scenario::Controller& one : scenario.cluster.controllers)
        if (shows(Layer::leaders) && !are_folded) cast.controllers.push_back(one.id);
    for (const scenario::Service& service : scenario.services) cast.services.push_back(service.id);
    const std::string topic = options_.zoomed_topic();
    const bool hides_clients = options_.zoom_hides_clients && scenario.topic(topic) != nullptr;
    for (const scenario::Client& client : scenario.clients) {
        if (hides_clients && !scene::uses_topic(client, topic)) {
            cast.left_out.insert(client.id);
            continue;
        }
        // An instance that may be added later would tell the future.
        if (const std::string id = "node:" + client.id;
            client.dormant && node(client.id) == nullptr && !look.focus.contains(id) &&
            !look.kept.contains(id) && !options_.subjects.contains(client.id))
            continue;
        if (client.producer || !client.consumer) cast.producers.push_back({client.id, {client.id}});
        if (!client.consumer) continue;
        const std::string reader = reader_name(client);
        if (std::ranges::count(cast.readers, reader, &Cast::Reader::name) == 0)
            cast.readers.push_back({reader,
                                    client.consumer->group().empty() ? ""
                                    : client.consumer->is_share
                                        ? say("Share group {}", core::printable(reader))
                                        : say("Group {}", core::printable(reader)),
                                    fmt::format("group:{}@{}", reader, client.id),
                                    {},
                                    false,
                                    client.consumer->is_share});
        std::ranges::find(cast.readers, reader, &Cast::Reader::name)->members.push_back(client.id);
    }
}

void Source::cast_topics() {
    for (const scenario::Topic& topic : scenario.cluster.topics)
        cast.topics.push_back({topic.name});
    for (const PartitionView& one : view.partitions()) {
        const std::string topic = text(one.partition.topic);
        if (topic.starts_with("__")) continue;
        if (std::ranges::count(cast.topics, topic, &Cast::Topic::name) == 0)
            cast.topics.push_back({topic});
        int& count = std::ranges::find(cast.topics, topic, &Cast::Topic::name)->partitions;
        count = std::max(count, one.partition.index + 1);
    }
    std::erase_if(cast.topics, [](const Cast::Topic& topic) { return topic.partitions == 0; });
    for (const Cast::Topic& topic : cast.topics) all_topics_.push_back(topic.name);
    if (std::ranges::count(all_topics_, options_.zoom) > 0)
        std::erase_if(cast.topics,
                      [&](const Cast::Topic& topic) { return topic.name != options_.zoom; });
    for (Cast::Topic& topic : cast.topics)
        topic.min_in_sync = min_in_sync_at(moment_, topic.name).value_or(1);
}

void Source::emphasize(const scene::Look& look, const Options& options) {
    // The other run of a comparison has a record at another offset, so its ring goes by its name.
    emphasis.ringed = look.focus;
    const auto is_record = [](const std::string& id) { return id.starts_with("record:"); };
    if (!options.focus.empty() &&
        (std::erase_if(emphasis.ringed, is_record) > 0 || options.scores || shows(Layer::flow)))
        for (const scenario::RecordName& record : options.focus)
            focus_.insert({name(record.client), trace::RecordNumber{record.number}});
    for (const scenario::RecordName& record : options.records)
        emphasis.records.insert({name(record.client), trace::RecordNumber{record.number}});
    for (const scenario::RecordName& record : options.marked)
        emphasis.marked.insert({name(record.client), trace::RecordNumber{record.number}});
    for (const trace::Partition partition : partitions()) {
        if (text(partition) == options.zoom) emphasis.zoom = partition;
        const std::string prefix = fmt::format("record:{}@", text(partition));
        for (const auto* ids : {&look.focus, &look.kept, &look.lit, &look.selected})
            for (auto id = ids->lower_bound(prefix); id != ids->end() && id->starts_with(prefix);
                 ++id) {
                core::Offset offset{-1};
                std::from_chars(id->data() + id->rfind('#') + 1, id->data() + id->size(),
                                offset.value);
                emphasis.offsets.emplace(partition, offset);
            }
    }
}

std::optional<RecordId> Source::record_in(trace::Partition partition, const LogBatch& batch,
                                          core::Offset offset) const {
    return moment_.history->finder()(partition, batch, offset);
}

double Source::progress(const MessageView& message, core::Instant when) const {
    constexpr double waits_at = 0.35;
    const auto ratio = [](core::Duration a, core::Duration b) {
        return std::clamp(
            static_cast<double>(a.ns) / static_cast<double>(std::max<std::int64_t>(b.ns, 1)), 0.0,
            1.0);
    };
    if (is_live) {
        // Its arrival has not happened yet, so the usual latency must do.
        if (when - message.sent > core::seconds(10)) return -1;
        if (options_.live->reduces_motion) return 0.5;
        const std::string from = text(message.message.from);
        const std::string to = text(message.message.to);
        const bool is_cut = when < time || barriers_.between(from, to) == scene::Barrier::cut;
        return std::min(
            ratio(time - message.sent, from.starts_with("broker") && to.starts_with("broker")
                                           ? options_.live->between_brokers
                                           : scenario.cluster.network.latency.first),
            is_cut ? 0.5 : 1.0);
    }
    const core::Duration hop = scenario.cluster.network.latency.first;
    const core::Duration flown = when - message.sent;
    const Flight* flight = moment_.flights.find(message.message.message);
    const FlightEnd end = flight != nullptr ? flight->end : FlightEnd::none;
    const scene::Barrier barrier =
        barriers_.between(text(message.message.from), text(message.message.to));
    const bool is_stuck = message.held_by >= 0 || barrier == scene::Barrier::cut;
    if (end == FlightEnd::delivered && !is_stuck) return ratio(flown, flight->ended - flight->sent);
    // It flies like one that arrives: nothing may tell in advance that it will not.
    if (end == FlightEnd::lost && !is_stuck) return std::min(ratio(flown, hop), 0.8);
    if (end == FlightEnd::delivered && flight->ended - when < hop / 2)
        return 1 - (1 - waits_at) * ratio(flight->ended - when, hop / 2);
    return std::min(ratio(flown, hop), waits_at);
}

std::string Source::label(RecordId record) const {
    return scene::numbered(labels_.of(record, view.names()));
}

std::string Source::record_name(RecordId record, std::string_view holder) const {
    if (is_live) return say("Record {}", label(record));
    return fmt::format("{} @ {}", to_string(record, view.names()), holder);
}

std::string Source::condition(std::string_view id) const {
    const NodeView* known = node(id);
    if (known == nullptr)
        return !is_live            ? say("not started")
               : id.contains("-v") ? say("restarting")
                                   : say("starting");
    if (known->gave_up) return say("gave up");
    if (known->state == ProcessState::crashed)
        return known->power_lost ? say("no power") : say("crashed");
    if (known->state == ProcessState::stopped) return say("stopped");
    if (known->state == ProcessState::paused) return say("paused");
    if (is_isolated(id)) return say("isolated");
    // The sandbox draws no idle links, so it marks the nodes.
    if (is_live && barriers_.is_cut_off(id)) return say("link cut");
    if (is_live && id.starts_with("broker") && (!known->registered || known->fenced))
        return say("joining");
    return known->registered && known->fenced ? say("fenced") : "";
}

std::string Source::description(std::string_view id) const {
    const NodeView* known = node(id);
    std::string words = condition(id);
    if (is_live && words.empty())
        if (const auto role = options_.live->roles.find(id); role != options_.live->roles.end())
            return role->second;
    if (known == nullptr || is_live) return words;
    if (known->state != ProcessState::up)
        return say("{} at {}", words, scene::clock_text(known->since));
    if (words.empty()) words = say("up");
    if (const ProducerView* own = producer(id))
        words += say(", sent {}, acked {}, retries {}", own->sent, own->acked, own->retries);
    // A narrow broker has no room to say so.
    if (std::ranges::any_of(view.parked(), [&](const ParkedView& one) {
            return one.client == known->name && one.api == core::ApiKey::offset_commit;
        }))
        words += say(", waits for its commit");
    const GroupView* own = scene::membership_of(moment_, id).group;
    for (int listed = 0; const ConsumedView& read : view.consumed()) {
        if (read.node != known->name || !read.position || listed++ >= 8) continue;
        const core::Offset position = read.position.value_or(core::Offset{0});
        words += say(", position {} in {}", position.value, text(read.partition));
        const GroupPartitionView* owned = own != nullptr ? own->partition(read.partition) : nullptr;
        if (owned == nullptr) continue;
        if (scene::commits_now(moment_, *owned, position))
            words += say(" (commit in flight)");
        else if (!owned->committed)
            words += say(" (no offset committed)");
    }
    return words;
}

std::string Source::zoom_entity(trace::Partition partition) const {
    if (is_live) return fmt::format("partition:{}", partition.index);
    return options_.has_controls && !options_.tool ? "button:zoom:" + text(partition) : "";
}

std::string Source::card_entity(RecordId record, const std::string& usual,
                                const std::string& place) const {
    return is_live ? fmt::format("record:{}@{}", to_string(record, view.names()), place) : usual;
}

bool Source::is_ringed(RecordId record, bool is_harmed) const {
    return is_live
               ? emphasis.records.contains(record) && (is_harmed || !options_.live->is_about_harm)
               : focus_.contains(record);
}

std::optional<int> min_in_sync_at(const scene::Moment& moment, const std::string& name) {
    constexpr std::string_view key = "min.insync.replicas";
    const scenario::Topic* topic = moment.scenario.topic(name);
    if (topic == nullptr || moment.scenario.came.outside != nullptr) return std::nullopt;
    int least = 1;
    const auto apply = [&](const scenario::Settings& config) {
        if (const auto own = config.find(key); own != config.end())
            std::from_chars(own->second.data(), own->second.data() + own->second.size(), least);
    };
    apply(moment.scenario.cluster.config);
    apply(topic->config);
    core::Instant latest;
    for (const FaultView& fired : moment.view.faults()) {
        const scenario::Fault* fault = moment.scenario.fault(fired.fault, moment.edits);
        const auto* change =
            fault != nullptr ? std::get_if<scenario::SetConfig>(&fault->action.what) : nullptr;
        if (change == nullptr || !change->config.contains(key)) continue;
        if (change->topic.empty()) return std::nullopt;
        if (change->topic != name || fired.since < latest) continue;
        latest = fired.since;
        apply(change->config);
    }
    return least <= topic->replication_factor ? std::optional(least) : std::nullopt;
}

}  // namespace brokerscope::sim::stage
