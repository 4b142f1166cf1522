#include "sim/screen/inspector/facts.h"

#include "sim/judge/trace/batch_identity.h"
#include "sim/judge/trace/event_text.h"
#include "sim/judge/trace/packed_event.h"
#include "sim/picture/scene/sentences/event_sentence.h"
#include "sim/picture/scene/timeline/timeline.h"
#include "sim/picture/scene/visible.h"
#include "sim/screen/inspector/cluster_facts.h"
#include "sim/screen/inspector/entity_ref.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>
#include <variant>

namespace brokerscope::sim::ui {

namespace {

/// Does an application's own code do this? What its client library does by itself is none.
bool isCall(const trace::Event& event) {
    return trace::visit_fact(
        []<class Fact>(const Fact&) {
            return std::is_same_v<Fact, trace::RecordSent> ||
                   std::is_same_v<Fact, trace::RecordRefused> ||
                   std::is_same_v<Fact, trace::BatchAcknowledged> ||
                   std::is_same_v<Fact, trace::BatchFailed> ||
                   std::is_same_v<Fact, trace::RecordPolled> ||
                   std::is_same_v<Fact, trace::RecordProcessed> ||
                   std::is_same_v<Fact, trace::CommitSent> ||
                   std::is_same_v<Fact, trace::CommitAnswered> ||
                   std::is_same_v<Fact, trace::RowWritten> ||
                   std::is_same_v<Fact, trace::CallMade> ||
                   std::is_same_v<Fact, trace::AlarmRaised>;
        },
        event.payload);
}

class Finder {
public:
    Finder(Playhead& run, const Speech& say)
        : say_(say),
          playback_(run),
          view_(playback_.view()),
          names_(run.recording().names()),
          index_(run.recording().index()),
          story_(run.recording().scenario()) {}

    Fact find(const std::string& entity);

private:
    // Rows.
    static std::string number(std::int64_t value) { return std::to_string(value); }
    std::string name(trace::Name known) const { return std::string(names_.text(known)); }
    std::string partition(trace::Partition known) const { return textOf(known, names_); }
    std::string time(core::Instant at) const { return scene::clock_text(at); }
    std::string yes(bool is) const { return is ? say_("yes") : say_("no"); }
    std::string broker(core::BrokerId id) const {
        return id == core::no_broker ? say_("none") : fmt::format("broker-{}", id.value);
    }
    std::string brokers(const trace::BrokerList& list) const {
        std::string ids;
        for (const std::int32_t id : list.view()) append_number(ids, id);
        return "[" + ids + "]";
    }
    Fact& add(Translatable what, std::string_view value, std::string_view entity = {},
              trace::EventId event = trace::no_event) {
        return found_.add(say_(what), value, entity, event);
    }
    /// A template, so that `{}` is an empty text and not 0.
    Fact& add(Translatable what, std::integral auto value) {
        return add(what, number(static_cast<std::int64_t>(value)));
    }
    void addNode(Translatable what, trace::Name node) {
        add(what, name(node), nodeId(names_.text(node)));
    }
    void addBroker(Translatable what, core::BrokerId id) {
        const std::string text = broker(id);
        add(what, text, id == core::no_broker ? std::string() : nodeId(text));
    }
    void addEvent(Fact& into, std::size_t place);
    void addCauses(std::size_t place);

    // Things.
    void node(const EntityRef& ref);
    void configuration(std::string_view node);
    void producer(trace::Name node);
    void consumer(trace::Name node);
    void application(trace::Name node);
    void link(const EntityRef& ref);
    void message(const EntityRef& ref);
    void carried(std::size_t sent);
    void partition(const EntityRef& ref);
    void replica(const ReplicaView& replica);
    void replica(const EntityRef& ref);
    void record(const EntityRef& ref);
    void mark(const EntityRef& ref);
    void effect(const EntityRef& ref);
    void group(const EntityRef& ref);
    void event(const EntityRef& ref);

    /// The place of an entry that has happened; nothing for others.
    std::optional<std::size_t> past(trace::EventId id);

    const Speech& say_;
    Playhead& playback_;
    const ClusterView& view_;
    const trace::NameTable& names_;
    const TraceIndex& index_;
    const scenario::Scenario& story_;
    Fact found_;
};

std::optional<std::size_t> Finder::past(trace::EventId id) {
    TraceReader& reader = playback_.reader();
    const std::size_t place = reader.lower_bound(id);
    if (place >= playback_.place() || reader.at(place).id != id) return std::nullopt;
    return place;
}

void Finder::addEvent(Fact& into, std::size_t place) {
    const trace::Event happened = playback_.reader().at(place);
    const scene::Teller teller{names_, index_, say_.language()};
    into.add(time(happened.time), scene::sentence_of(happened, teller), {}, happened.id);
}

void Finder::addCauses(std::size_t place) {
    const auto edges = index_.in_edges(static_cast<Place>(place));
    std::vector<Place> from;
    for (const InEdge& edge : edges)
        if (edge.from != no_place) from.push_back(edge.from);
    std::sort(from.begin(), from.end());
    from.erase(std::unique(from.begin(), from.end()), from.end());
    if (from.empty()) return;
    Fact& causes = add(msg("Caused by"), {});
    for (const Place cause : from) addEvent(causes, cause);
}

Translatable wordOf(ProcessState state) {
    switch (state) {
        case ProcessState::unknown: return msg("not started");
        case ProcessState::up: return msg("up");
        case ProcessState::paused: return msg("paused");
        case ProcessState::stopped: return msg("stopped");
        case ProcessState::crashed: return msg("crashed");
    }
    return {};
}

void Finder::node(const EntityRef& ref) {
    const NodeView* node = view_.node(ref.node);
    found_.name = name(ref.node);
    if (node == nullptr) return;
    add(msg("State"), say_(wordOf(node->state)));
    if (node->since.ns >= 0) add(msg("Since"), time(node->since));
    add(msg("Incarnation"), node->incarnation);
    if (node->power_lost) add(msg("Power"), say_(msg("power", "lost")));
    if (node->gave_up) add(msg("Application"), say_("exited"));
    if (node->registered) {
        add(msg("Broker ID"), node->broker.value);
        add(msg("Fenced"), yes(node->fenced));
    }
    if (std::ranges::find(story_.cluster.controllers, names_.text(ref.node),
                          &scenario::Controller::id) != story_.cluster.controllers.end())
        std::ranges::move(factsOfController(playback_, say_), std::back_inserter(found_.parts));
    for (const ParkedView& kept : view_.parked())
        if (kept.broker == ref.node)
            add(msg("Waiting request"),
                fmt::format("{}, {}", name(kept.client), core::to_string(kept.api)),
                nodeId(names_.text(kept.client)));
    std::ranges::move(factsOfDisks(playback_, say_, ref.node), std::back_inserter(found_.parts));
    producer(ref.node);
    consumer(ref.node);
    application(ref.node);
    Fact replicas{say_("Replicas"), {}, {}, trace::no_event, {}};
    for (const ReplicaView& replica : view_.replicas()) {
        // Kafka's own topics are no part of the story.
        if (replica.node != ref.node || names_.text(replica.partition.topic).starts_with("__"))
            continue;
        const std::string log = say_("{}, LEO {}, HW {}", name_of(replica.role),
                                     replica.log_end.value, replica.hw.value);
        replicas.add(partition(replica.partition), log,
                     replicaId(textOf(replica.partition, names_), names_.text(ref.node)));
    }
    replicas.value = number(static_cast<std::int64_t>(replicas.parts.size()));
    if (!replicas.parts.empty()) found_.parts.push_back(std::move(replicas));
    configuration(names_.text(ref.node));
}

void Finder::configuration(std::string_view node) {
    Fact set{say_("Configuration"), {}, {}, trace::no_event, {}};
    const auto take = [&](const scenario::Settings& settings) {
        for (const auto& [key, value] : settings) set.add(key, value);
    };
    for (const scenario::Broker& broker : story_.cluster.brokers)
        if (broker.id == node) take(broker.config);
    if (const scenario::Client* client = story_.client(node)) {
        if (client->producer) take(client->producer->config);
        if (client->consumer) take(client->consumer->config);
    }
    if (set.parts.empty()) return;
    set.value = number(static_cast<std::int64_t>(set.parts.size()));
    found_.parts.push_back(std::move(set));
}

void Finder::producer(trace::Name node) {
    for (const ProducerView& producer : view_.producers()) {
        if (producer.node != node) continue;
        if (producer.producer_id != core::no_producer_id)
            add(msg("Producer ID, epoch"),
                fmt::format("{}, {}", producer.producer_id.value, producer.producer_epoch.value));
        add(msg("Records sent"), producer.sent);
        add(msg("Acknowledged"), producer.acked);
        add(msg("Failed"), producer.failed);
        add(msg("Outcome unknown"), producer.unknown);
        add(msg("Rejected by send()"), producer.refused);
        add(msg("Retries"), producer.retries);
        add(msg("Alerts"), producer.alarms);
        Fact& open =
            add(msg("Pending batches"), static_cast<std::int64_t>(producer.batches.size()));
        for (const ProducerBatchView& batch : producer.batches)
            open.add(say_("batch {}", batch.batch.value),
                     say_("{}, {} records, attempt {}{}", partition(batch.partition), batch.count,
                          batch.attempt, batch.in_flight ? say_(", in flight") : std::string()),
                     partitionId(textOf(batch.partition, names_)));
    }
}

/// What its group knows of a member, and what its application did last and wrote to its database.
void Finder::application(trace::Name node) {
    for (const GroupView& group : view_.groups()) {
        const bool in_it = std::ranges::any_of(
            group.members, [&](const MemberView& member) { return member.client == node; });
        if (!in_it) continue;
        Fact& row = add(msg("Group"), name(group.group),
                        groupId(names_.text(group.group), names_.text(node)));
        row.parts = factsOfGroup(playback_, say_, group, node);
    }
    for (const TableView& table : view_.tables())
        if (table.node == node)
            add(msg("Rows in table"), number(table.written - table.undone)).name +=
                " " + name(table.table);
    constexpr std::size_t calls_shown = 12;
    std::vector<std::size_t> calls;
    for (std::size_t place = playback_.place(); place > 0 && calls.size() < calls_shown; --place) {
        const trace::Event& event = playback_.reader().at(place - 1);
        if (event.time < core::Instant{}) break;
        if (event.node == node && isCall(event)) calls.push_back(place - 1);
    }
    if (calls.empty()) return;
    Fact last{say_("Recent activity"), {}, {}, trace::no_event, {}};
    for (const std::size_t place : calls) addEvent(last, place);
    found_.parts.push_back(std::move(last));
}

void Finder::consumer(trace::Name node) {
    const NodeView* client = view_.node(node);
    const bool is_share = client != nullptr && client->is_share_consumer;
    for (const ConsumedView& consumed : view_.consumed()) {
        if (consumed.node != node) continue;
        const bool has_position = consumed.position || !is_share;
        Fact& row = add(has_position ? msg("Position in") : msg("Reads"),
                        consumed.position ? number(consumed.position->value) : "—",
                        partitionId(textOf(consumed.partition, names_)));
        row.name += " " + partition(consumed.partition);
        const auto part = [&](Translatable what, std::string_view value) {
            row.add(say_(what), value);
        };
        part(msg("Polled"), number(consumed.polled));
        if (story_.is_real(names_.text(node))) continue;  // its work is not seen
        part(msg("Processed"), number(consumed.processed));
        part(msg("Processing failed"), number(consumed.failures));
        std::string work;
        for (const core::Offset offset : consumed.in_work) append_number(work, offset.value);
        part(msg("In progress"), work.empty() ? "—" : work);
        for (const EffectRange& effect : consumed.effects)
            row.add(name(effect.effect),
                    effect.to - effect.from == 1
                        ? say_("offset {}", effect.from.value)
                        : say_("offsets {}–{}", effect.from.value, effect.to.value - 1));
    }
}

void Finder::link(const EntityRef& ref) {
    found_.name = name(ref.node) + " – " + name(ref.other);
    const auto between = [&](trace::Name a, trace::Name b) {
        return (a == ref.node && b == ref.other) || (a == ref.other && b == ref.node);
    };
    addNode(msg("Endpoint A"), ref.node);
    addNode(msg("Endpoint B"), ref.other);
    scenario::Latency latency = story_.cluster.network.latency;
    for (const scenario::Link& link : story_.cluster.network.links) {
        const trace::Name* a = names_.find(link.a);
        const trace::Name* b = names_.find(link.b);
        if (a != nullptr && b != nullptr && between(*a, *b)) latency = link.latency;
    }
    add(msg("One-way latency"), scenario::to_string(latency));
    Fact& open = add(msg("Connections"), {});
    for (const ConnectionView& connection : view_.connections()) {
        if (!between(connection.from, connection.to)) continue;
        open.add(say_(msg("who opened a connection", "from {}"), name(connection.from)),
                 say_("open since {}", time(connection.opened)));
    }
    open.value = number(static_cast<std::int64_t>(open.parts.size()));
    Fact& flying = add(msg("Messages in flight"), {});
    for (const MessageView& message : view_.in_flight()) {
        if (!between(message.message.from, message.message.to)) continue;
        flying.add(fmt::format("{} {}", core::to_string(message.message.api),
                               trace::name_of(message.message.kind)),
                   "→ " + name(message.message.to), messageId(message.message.message),
                   message.sent_event);
    }
    flying.value = number(static_cast<std::int64_t>(flying.parts.size()));
}

void Finder::message(const EntityRef& ref) {
    found_.name = say_("Message {}", ref.message.value);
    const Flight* flight = playback_.recording().flights().find(ref.message);
    if (flight == nullptr) return;
    const auto sent = past(flight->sent_event);
    if (!sent) return;
    const trace::Event left = playback_.reader().at(*sent);
    const auto* fact = std::get_if<trace::MessageSent>(&left.payload);
    if (fact == nullptr) return;
    found_.name = fmt::format("{} {} {}", core::to_string(fact->api), trace::name_of(fact->kind),
                              fact->correlation_id);
    addNode(msg("sender", "From"), fact->from);
    addNode(msg("receiver", "To"), fact->to);
    add(msg("Sent"), time(left.time), {}, left.id);
    const auto ended = past(flight->end_event);
    if (flight->end == FlightEnd::delivered && ended)
        add(msg("Arrived"), time(flight->ended), {}, flight->end_event);
    else if (flight->end == FlightEnd::lost && ended)
        add(msg("Lost"), time(flight->ended), {}, flight->end_event);
    else
        add(msg("State"), say_("in flight"));
    if (const MessageView* flying = view_.message(ref.message);
        flying != nullptr && flying->held_by >= 0)
        add(msg("Held by fault"), flying->held_by);
    add(msg("API version"), fact->version);
    add(msg("Correlation ID"), fact->correlation_id);
    add(msg("Size"), say_("{} bytes", fact->bytes));
    add(msg("Message number"), ref.message.value);
    carried(*sent);
    addCauses(*sent);
}

/// Batches in a Produce request, answers in a response: what it was made of.
void Finder::carried(std::size_t sent) {
    Fact load{say_("Contents"), {}, {}, trace::no_event, {}};
    const scene::Teller teller{names_, index_, say_.language()};
    for (const InEdge& edge : index_.in_edges(static_cast<Place>(sent))) {
        if (edge.from == no_place) continue;
        const trace::Event source = playback_.reader().at(edge.from);
        if (const auto* batch = std::get_if<trace::BatchSent>(&source.payload)) {
            load.add(scene::records_of(identity_of(index_, source), 0, batch->count, teller),
                     say_("{}, attempt {}, {} bytes", partition(batch->partition), batch->attempt,
                          batch->bytes),
                     partitionId(textOf(batch->partition, names_)), source.id);
        } else if (const auto* answer = std::get_if<trace::ProduceAnswered>(&source.payload)) {
            const bool good = answer->error == core::ErrorCode::none;
            load.add(partition(answer->partition),
                     good ? say_("written at offset {}", answer->base_offset.value)
                          : std::string(core::to_string(answer->error)),
                     partitionId(textOf(answer->partition, names_)), source.id);
        }
    }
    if (!load.parts.empty()) found_.parts.push_back(std::move(load));
}

void Finder::partition(const EntityRef& ref) {
    found_.name = partition(ref.partition);
    const PartitionView* partition = view_.partition(ref.partition);
    if (partition == nullptr) return;
    addBroker(msg("Leader"), partition->leader);
    add(msg("Leader epoch"), partition->epoch.value);
    add(msg("Partition epoch"), partition->partition_epoch.value);
    add(msg("In-sync replicas"), brokers(partition->isr));
    Fact& replicas = add(msg("Replicas"), {});
    for (const ReplicaView& replica : view_.replicas()) {
        if (replica.partition != ref.partition) continue;
        replicas.add(name(replica.node),
                     say_("{}, LEO {}, HW {}", name_of(replica.role), replica.log_end.value,
                          replica.hw.value),
                     replicaId(textOf(ref.partition, names_), names_.text(replica.node)));
    }
    replicas.value = number(static_cast<std::int64_t>(replicas.parts.size()));
    for (const scenario::Topic& topic : story_.cluster.topics) {
        if (topic.name != names_.text(ref.partition.topic) || topic.config.empty()) continue;
        Fact& set = add(msg("Topic configuration"), {});
        for (const auto& [key, value] : topic.config) set.add(key, value);
    }
}

void Finder::replica(const ReplicaView& replica) {
    add(msg("Role"), name_of(replica.role));
    add(msg("Leader epoch"), replica.epoch.value);
    if (replica.role == ReplicaRole::follower)
        addBroker(msg("that a follower follows", "Leader"), replica.leader);
    if (replica.role == ReplicaRole::leader) add(msg("ISR (leader's view)"), brokers(replica.isr));
    add(msg("Log start offset"), replica.log_start.value);
    add(msg("Log end offset (LEO)"), replica.log_end.value);
    add(msg("High watermark (HW)"), replica.hw.value);
    add(msg("Synced below offset"), replica.synced.value);
    add(msg("Batches"), static_cast<std::int64_t>(replica.log.size()));
    add(msg("Bytes"), replica.log.bytes());
}

void Finder::replica(const EntityRef& ref) {
    found_.name = partition(ref.partition) + " @ " + name(ref.node);
    const ReplicaView* known = view_.replica(ref.partition, ref.node);
    if (known == nullptr) return;
    addNode(msg("Broker"), ref.node);
    add(msg("Partition"), partition(ref.partition), partitionId(textOf(ref.partition, names_)));
    replica(*known);
}

void Finder::record(const EntityRef& ref) {
    found_.name =
        say_("Offset {} of {} @ {}", ref.offset.value, partition(ref.partition), name(ref.node));
    const ReplicaView* replica = view_.log_at(ref.partition, ref.node);
    if (replica == nullptr) return;
    const std::size_t at = replica->log.lower_bound(ref.offset);
    if (at >= replica->log.size() || replica->log[at].base > ref.offset) return;
    const LogBatch& batch = replica->log[at];
    const auto known =
        index_.record_at(identity_of(index_, ref.partition, batch.base, batch.epoch, batch.content),
                         batch.base, ref.offset);
    if (known) found_.name = to_string(*known, names_);
    const std::string partition_text = textOf(ref.partition, names_);
    add(msg("Offset"), ref.offset.value);
    add(msg("Replica"), partition_text + " @ " + name(replica->node),
        replicaId(partition_text, names_.text(replica->node)));
    add(msg("Committed"), yes(ref.offset < view_.committed_end(*replica)));
    add(msg("Synced to disk"), yes(ref.offset < replica->synced));
    if (replica->log.is_damaged(ref.offset)) add(msg("Corrupt on disk"), yes(true));
    if (known && index_.is_tombstone(*known)) add(msg("Tombstone"), yes(true));
    if (batch.control) add(msg("Control record"), yes(true));
    Fact& whole = add(msg("Batch"), fmt::format("{}–{}", batch.base.value, batch.end().value - 1));
    const auto part = [&](Translatable what, std::string_view value) {
        whole.add(say_(what), value);
    };
    part(msg("their number", "Records"), number(batch.count));
    part(msg("Leader epoch"), number(batch.epoch.value));
    part(msg("Bytes"), number(batch.bytes));
    part(msg("Content hash"), fmt::format("{:016x}", batch.content.value));
    if (!known) return;
    Fact& life = add(msg("History"), {});
    for (const Place place : index_.life_of(*known))
        if (place < playback_.place()) addEvent(life, place);
    life.value = number(static_cast<std::int64_t>(life.parts.size()));
}

void Finder::mark(const EntityRef& ref) {
    if (ref.mark == disk_mark) {
        found_.name = say_("Disks of {}", name(ref.node));
        addNode(msg("Broker"), ref.node);
        std::ranges::move(factsOfDisks(playback_, say_, ref.node),
                          std::back_inserter(found_.parts));
        return;
    }
    const bool consumed =
        ref.mark == "position" || view_.replica(ref.partition, ref.node) == nullptr;
    found_.name = ref.mark + ", " + partition(ref.partition) + " @ " + name(ref.node);
    if (consumed) return consumer(ref.node);
    const ReplicaView* known = view_.replica(ref.partition, ref.node);
    add(msg("Replica"), partition(ref.partition) + " @ " + name(ref.node),
        replicaId(textOf(ref.partition, names_), names_.text(ref.node)));
    replica(*known);
}

void Finder::effect(const EntityRef& ref) {
    found_.name = name(ref.what) + " @ " + name(ref.node);
    addNode(msg("Application"), ref.node);
    std::int64_t times = 0;
    for (const ConsumedView& consumed : view_.consumed())
        for (const EffectRange& range : consumed.effects)
            if (consumed.node == ref.node && range.effect == ref.what)
                times += range.to - range.from;
    add(msg("Occurrences"), times);
    consumer(ref.node);
}

void Finder::group(const EntityRef& ref) {
    found_.name = name(ref.what);
    if (const GroupView* known = view_.group(ref.what))
        found_.parts = factsOfGroup(playback_, say_, *known);
}

void Finder::event(const EntityRef& ref) {
    found_.name = fmt::format("#{}", ref.event.value);
    const auto place = past(ref.event);
    if (!place) return;
    const trace::Event happened = playback_.reader().at(*place);
    const scene::Teller teller{names_, index_, say_.language()};
    found_.name = scene::sentence_of(happened, teller);
    add(msg("Time"), time(happened.time), {}, happened.id);
    if (!names_.text(happened.node).empty()) addNode(msg("Node"), happened.node);
    add(msg("Type"), trace::kind_of(happened.payload));
    const KindSchema& schema = sim::schema(happened.payload.index());
    PackedFields words{};
    to_words(happened.payload, words);
    for (const FieldSchema& field : schema.fields) {
        Fact& row = found_.add(field.name, format_field(field, words, names_));
        if (field.name == "message") row.entity = "message:" + row.value;
        if (field.type == FieldType::partition) row.entity = partitionId(row.value);
    }
    addCauses(*place);
}

Fact Finder::find(const std::string& entity) {
    const auto ref = parseEntity(entity, names_);
    if (!ref) return {};
    switch (ref->kind) {
        case scene::EntityKind::node: node(*ref); break;
        case scene::EntityKind::link: link(*ref); break;
        case scene::EntityKind::message: message(*ref); break;
        case scene::EntityKind::partition: partition(*ref); break;
        case scene::EntityKind::replica: replica(*ref); break;
        case scene::EntityKind::record: record(*ref); break;
        case scene::EntityKind::mark: mark(*ref); break;
        case scene::EntityKind::effect: effect(*ref); break;
        case scene::EntityKind::group: group(*ref); break;
        case scene::EntityKind::event: event(*ref); break;
        case scene::EntityKind::time:
        case scene::EntityKind::button: break;
    }
    return std::move(found_);
}

}  // namespace

Fact& Fact::add(std::string_view what, std::string_view is, std::string_view thing,
                trace::EventId origin) {
    return parts.emplace_back(
        Fact{std::string(what), std::string(is), std::string(thing), origin, {}});
}

Fact factsOf(Playhead& run, const std::string& entity, const Speech& say) {
    return Finder(run, say).find(entity);
}

}  // namespace brokerscope::sim::ui
