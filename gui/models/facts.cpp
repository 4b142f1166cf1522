#include "gui/models/facts.h"

#include "gui/engine/entity_ref.h"
#include "gui/models/cluster_facts.h"
#include "sim/judge/trace/batch_identity.h"
#include "sim/judge/trace/event_text.h"
#include "sim/judge/trace/packed_event.h"
#include "sim/picture/scene/sentences/event_sentence.h"
#include "sim/picture/scene/timeline/timeline.h"
#include "sim/picture/scene/visible.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>
#include <variant>

namespace brokerscope::gui {

namespace scene = sim::scene;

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
    explicit Finder(Workspace& workspace)
        : workspace_(workspace),
          playback_(*workspace.playback()),
          view_(playback_.view()),
          names_(workspace.recording().names()),
          index_(workspace.recording().index()),
          story_(workspace.recording().scenario()) {}

    Fact find(const std::string& entity);

private:
    // Rows.
    static QString number(std::int64_t value) { return QString::number(value); }
    QString name(trace::Name known) const { return toQt(names_.text(known)); }
    QString partition(trace::Partition known) const { return toQt(textOf(known, names_)); }
    QString time(core::Instant at) const { return toQt(scene::clock_text(at)); }
    QString yes(bool is) const { return is ? workspace_.say("yes") : workspace_.say("no"); }
    QString broker(core::BrokerId id) const {
        return id == core::no_broker ? workspace_.say("none")
                                     : toQt(fmt::format("broker-{}", id.value));
    }
    QString brokers(const trace::BrokerList& list) const {
        QStringList ids;
        for (const std::int32_t id : list.view()) ids << QString::number(id);
        return QStringLiteral("[") + ids.join(QStringLiteral(", ")) + QStringLiteral("]");
    }
    Fact& add(Translatable what, const QString& value, std::string entity = {},
              trace::EventId event = trace::no_event) {
        found_.parts.push_back({workspace_.say(what), value, std::move(entity), event, {}});
        return found_.parts.back();
    }
    /// A template, so that `{}` is an empty text and not 0.
    Fact& add(Translatable what, std::integral auto value) {
        return add(what, number(static_cast<std::int64_t>(value)));
    }
    void addNode(Translatable what, trace::Name node) {
        add(what, name(node), nodeId(names_.text(node)));
    }
    void addBroker(Translatable what, core::BrokerId id) {
        const QString text = broker(id);
        add(what, text, id == core::no_broker ? std::string() : nodeId(fromQt(text)));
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
    void replica(const sim::ReplicaView& replica);
    void replica(const EntityRef& ref);
    void record(const EntityRef& ref);
    void mark(const EntityRef& ref);
    void effect(const EntityRef& ref);
    void group(const EntityRef& ref);
    void event(const EntityRef& ref);

    /// The place of an entry that has happened; nothing for others.
    std::optional<std::size_t> past(trace::EventId id);

    Workspace& workspace_;
    Playback& playback_;
    const sim::ClusterView& view_;
    const trace::NameTable& names_;
    const sim::TraceIndex& index_;
    const scenario::Scenario& story_;
    Fact found_;
};

std::optional<std::size_t> Finder::past(trace::EventId id) {
    sim::TraceReader& reader = playback_.reader();
    const std::size_t place = reader.lower_bound(id);
    if (place >= playback_.place() || reader.at(place).id != id) return std::nullopt;
    return place;
}

void Finder::addEvent(Fact& into, std::size_t place) {
    const trace::Event happened = playback_.reader().at(place);
    const scene::Teller teller{names_, index_, workspace_.language()};
    into.parts.push_back(
        {time(happened.time), toQt(scene::sentence_of(happened, teller)), {}, happened.id, {}});
}

void Finder::addCauses(std::size_t place) {
    const auto edges = index_.in_edges(static_cast<sim::Place>(place));
    std::vector<sim::Place> from;
    for (const sim::InEdge& edge : edges)
        if (edge.from != sim::no_place) from.push_back(edge.from);
    std::sort(from.begin(), from.end());
    from.erase(std::unique(from.begin(), from.end()), from.end());
    if (from.empty()) return;
    Fact& causes = add(msg("Caused by"), {});
    for (const sim::Place cause : from) addEvent(causes, cause);
}

Translatable wordOf(sim::ProcessState state) {
    switch (state) {
        case sim::ProcessState::unknown: return msg("not started");
        case sim::ProcessState::up: return msg("up");
        case sim::ProcessState::paused: return msg("paused");
        case sim::ProcessState::stopped: return msg("stopped");
        case sim::ProcessState::crashed: return msg("crashed");
    }
    return {};
}

void Finder::node(const EntityRef& ref) {
    const sim::NodeView* node = view_.node(ref.node);
    found_.name = name(ref.node);
    if (node == nullptr) return;
    add(msg("State"), workspace_.say(wordOf(node->state)));
    if (node->since.ns >= 0) add(msg("Since"), time(node->since));
    add(msg("Incarnation"), node->incarnation);
    if (node->power_lost) add(msg("Power"), workspace_.say(msg("power", "lost")));
    if (node->gave_up) add(msg("Application"), workspace_.say("exited"));
    if (node->registered) {
        add(msg("Broker ID"), node->broker.value);
        add(msg("Fenced"), yes(node->fenced));
    }
    if (std::ranges::find(story_.cluster.controllers, names_.text(ref.node),
                          &scenario::Controller::id) != story_.cluster.controllers.end())
        std::ranges::move(factsOfController(workspace_), std::back_inserter(found_.parts));
    for (const sim::ParkedView& kept : view_.parked())
        if (kept.broker == ref.node)
            add(msg("Waiting request"),
                QStringLiteral("%1, %2").arg(name(kept.client), toQt(core::to_string(kept.api))),
                nodeId(names_.text(kept.client)));
    std::ranges::move(factsOfDisks(workspace_, ref.node), std::back_inserter(found_.parts));
    producer(ref.node);
    consumer(ref.node);
    application(ref.node);
    Fact replicas{workspace_.say("Replicas"), {}, {}, trace::no_event, {}};
    for (const sim::ReplicaView& replica : view_.replicas()) {
        // Kafka's own topics are no part of the story.
        if (replica.node != ref.node || names_.text(replica.partition.topic).starts_with("__"))
            continue;
        const QString log = workspace_.say("{}, LEO {}, HW {}", toQt(sim::name_of(replica.role)),
                                           replica.log_end.value, replica.hw.value);
        replicas.parts.push_back(
            {partition(replica.partition),
             log,
             replicaId(textOf(replica.partition, names_), names_.text(ref.node)),
             trace::no_event,
             {}});
    }
    replicas.value = number(static_cast<std::int64_t>(replicas.parts.size()));
    if (!replicas.parts.empty()) found_.parts.push_back(std::move(replicas));
    configuration(names_.text(ref.node));
}

void Finder::configuration(std::string_view node) {
    Fact set{workspace_.say("Configuration"), {}, {}, trace::no_event, {}};
    const auto take = [&](const scenario::Settings& settings) {
        for (const auto& [key, value] : settings)
            set.parts.push_back({toQt(key), toQt(value), {}, trace::no_event, {}});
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
    for (const sim::ProducerView& producer : view_.producers()) {
        if (producer.node != node) continue;
        if (producer.producer_id != core::no_producer_id)
            add(msg("Producer ID, epoch"), toQt(fmt::format("{}, {}", producer.producer_id.value,
                                                            producer.producer_epoch.value)));
        add(msg("Records sent"), producer.sent);
        add(msg("Acknowledged"), producer.acked);
        add(msg("Failed"), producer.failed);
        add(msg("Outcome unknown"), producer.unknown);
        add(msg("Rejected by send()"), producer.refused);
        add(msg("Retries"), producer.retries);
        add(msg("Alerts"), producer.alarms);
        Fact& open =
            add(msg("Pending batches"), static_cast<std::int64_t>(producer.batches.size()));
        for (const sim::ProducerBatchView& batch : producer.batches)
            open.parts.push_back(
                {workspace_.say("batch {}", batch.batch.value),
                 workspace_.say("{}, {} records, attempt {}{}", partition(batch.partition),
                                batch.count, batch.attempt,
                                batch.in_flight ? workspace_.say(", in flight") : QString()),
                 partitionId(textOf(batch.partition, names_)),
                 trace::no_event,
                 {}});
    }
}

/// What its group knows of a member, and what its application did last and wrote to its database.
void Finder::application(trace::Name node) {
    for (const sim::GroupView& group : view_.groups()) {
        const bool in_it = std::ranges::any_of(
            group.members, [&](const sim::MemberView& member) { return member.client == node; });
        if (!in_it) continue;
        Fact& row = add(msg("Group"), name(group.group),
                        groupId(names_.text(group.group), names_.text(node)));
        row.parts = factsOfGroup(workspace_, group, node);
    }
    for (const sim::TableView& table : view_.tables())
        if (table.node == node)
            add(msg("Rows in table"), number(table.written - table.undone)).name +=
                QStringLiteral(" ") + name(table.table);
    constexpr std::size_t calls_shown = 12;
    std::vector<std::size_t> calls;
    for (std::size_t place = playback_.place(); place > 0 && calls.size() < calls_shown; --place) {
        const trace::Event& event = playback_.reader().at(place - 1);
        if (event.time < core::Instant{}) break;
        if (event.node == node && isCall(event)) calls.push_back(place - 1);
    }
    if (calls.empty()) return;
    Fact last{workspace_.say("Recent activity"), {}, {}, trace::no_event, {}};
    for (const std::size_t place : calls) addEvent(last, place);
    found_.parts.push_back(std::move(last));
}

void Finder::consumer(trace::Name node) {
    const sim::NodeView* client = view_.node(node);
    const bool is_share = client != nullptr && client->is_share_consumer;
    for (const sim::ConsumedView& consumed : view_.consumed()) {
        if (consumed.node != node) continue;
        const bool has_position = consumed.position || !is_share;
        Fact& row = add(has_position ? msg("Position in") : msg("Reads"),
                        consumed.position ? number(consumed.position->value) : QStringLiteral("—"),
                        partitionId(textOf(consumed.partition, names_)));
        row.name += QStringLiteral(" ") + partition(consumed.partition);
        const auto part = [&](Translatable what, const QString& value) {
            row.parts.push_back({workspace_.say(what), value, {}, trace::no_event, {}});
        };
        part(msg("Polled"), number(consumed.polled));
        if (story_.is_real(names_.text(node))) continue;  // its work is not seen
        part(msg("Processed"), number(consumed.processed));
        part(msg("Processing failed"), number(consumed.failures));
        QStringList work;
        for (const core::Offset offset : consumed.in_work) work << number(offset.value);
        part(msg("In progress"),
             work.isEmpty() ? QStringLiteral("—") : work.join(QStringLiteral(", ")));
        for (const sim::EffectRange& effect : consumed.effects)
            row.parts.push_back(
                {name(effect.effect),
                 effect.to - effect.from == 1
                     ? workspace_.say("offset {}", effect.from.value)
                     : workspace_.say("offsets {}–{}", effect.from.value, effect.to.value - 1),
                 {},
                 trace::no_event,
                 {}});
    }
}

void Finder::link(const EntityRef& ref) {
    found_.name = name(ref.node) + QStringLiteral(" – ") + name(ref.other);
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
    add(msg("One-way latency"), toQt(scenario::to_string(latency)));
    Fact& open = add(msg("Connections"), {});
    for (const sim::ConnectionView& connection : view_.connections()) {
        if (!between(connection.from, connection.to)) continue;
        open.parts.push_back(
            {workspace_.say(msg("who opened a connection", "from {}"), name(connection.from)),
             workspace_.say("open since {}", time(connection.opened)),
             {},
             trace::no_event,
             {}});
    }
    open.value = number(static_cast<std::int64_t>(open.parts.size()));
    Fact& flying = add(msg("Messages in flight"), {});
    for (const sim::MessageView& message : view_.in_flight()) {
        if (!between(message.message.from, message.message.to)) continue;
        flying.parts.push_back({toQt(fmt::format("{} {}", core::to_string(message.message.api),
                                                 trace::name_of(message.message.kind))),
                                QStringLiteral("→ ") + name(message.message.to),
                                messageId(message.message.message),
                                message.sent_event,
                                {}});
    }
    flying.value = number(static_cast<std::int64_t>(flying.parts.size()));
}

void Finder::message(const EntityRef& ref) {
    found_.name = workspace_.say("Message {}", ref.message.value);
    const sim::Flight* flight = workspace_.recording().flights().find(ref.message);
    if (flight == nullptr) return;
    const auto sent = past(flight->sent_event);
    if (!sent) return;
    const trace::Event left = playback_.reader().at(*sent);
    const auto* fact = std::get_if<trace::MessageSent>(&left.payload);
    if (fact == nullptr) return;
    found_.name = toQt(fmt::format("{} {} {}", core::to_string(fact->api),
                                   trace::name_of(fact->kind), fact->correlation_id));
    addNode(msg("sender", "From"), fact->from);
    addNode(msg("receiver", "To"), fact->to);
    add(msg("Sent"), time(left.time), {}, left.id);
    const auto ended = past(flight->end_event);
    if (flight->end == sim::FlightEnd::delivered && ended)
        add(msg("Arrived"), time(flight->ended), {}, flight->end_event);
    else if (flight->end == sim::FlightEnd::lost && ended)
        add(msg("Lost"), time(flight->ended), {}, flight->end_event);
    else
        add(msg("State"), workspace_.say("in flight"));
    if (const sim::MessageView* flying = view_.message(ref.message);
        flying != nullptr && flying->held_by >= 0)
        add(msg("Held by fault"), flying->held_by);
    add(msg("API version"), fact->version);
    add(msg("Correlation ID"), fact->correlation_id);
    add(msg("Size"), workspace_.say("{} bytes", fact->bytes));
    add(msg("Message number"), ref.message.value);
    carried(*sent);
    addCauses(*sent);
}

/// Batches in a Produce request, answers in a response: what it was made of.
void Finder::carried(std::size_t sent) {
    Fact load{workspace_.say("Contents"), {}, {}, trace::no_event, {}};
    const scene::Teller teller{names_, index_, workspace_.language()};
    for (const sim::InEdge& edge : index_.in_edges(static_cast<sim::Place>(sent))) {
        if (edge.from == sim::no_place) continue;
        const trace::Event source = playback_.reader().at(edge.from);
        if (const auto* batch = std::get_if<trace::BatchSent>(&source.payload)) {
            load.parts.push_back(
                {toQt(scene::records_of(sim::identity_of(index_, source), 0, batch->count, teller)),
                 workspace_.say("{}, attempt {}, {} bytes", partition(batch->partition),
                                batch->attempt, batch->bytes),
                 partitionId(textOf(batch->partition, names_)),
                 source.id,
                 {}});
        } else if (const auto* answer = std::get_if<trace::ProduceAnswered>(&source.payload)) {
            const bool good = answer->error == core::ErrorCode::none;
            load.parts.push_back(
                {partition(answer->partition),
                 good ? workspace_.say("written at offset {}", answer->base_offset.value)
                      : toQt(core::to_string(answer->error)),
                 partitionId(textOf(answer->partition, names_)),
                 source.id,
                 {}});
        }
    }
    if (!load.parts.empty()) found_.parts.push_back(std::move(load));
}

void Finder::partition(const EntityRef& ref) {
    found_.name = partition(ref.partition);
    const sim::PartitionView* partition = view_.partition(ref.partition);
    if (partition == nullptr) return;
    addBroker(msg("Leader"), partition->leader);
    add(msg("Leader epoch"), partition->epoch.value);
    add(msg("Partition epoch"), partition->partition_epoch.value);
    add(msg("In-sync replicas"), brokers(partition->isr));
    Fact& replicas = add(msg("Replicas"), {});
    for (const sim::ReplicaView& replica : view_.replicas()) {
        if (replica.partition != ref.partition) continue;
        replicas.parts.push_back(
            {name(replica.node),
             workspace_.say("{}, LEO {}, HW {}", toQt(sim::name_of(replica.role)),
                            replica.log_end.value, replica.hw.value),
             replicaId(textOf(ref.partition, names_), names_.text(replica.node)),
             trace::no_event,
             {}});
    }
    replicas.value = number(static_cast<std::int64_t>(replicas.parts.size()));
    for (const scenario::Topic& topic : story_.cluster.topics) {
        if (topic.name != names_.text(ref.partition.topic) || topic.config.empty()) continue;
        Fact& set = add(msg("Topic configuration"), {});
        for (const auto& [key, value] : topic.config)
            set.parts.push_back({toQt(key), toQt(value), {}, trace::no_event, {}});
    }
}

void Finder::replica(const sim::ReplicaView& replica) {
    add(msg("Role"), toQt(sim::name_of(replica.role)));
    add(msg("Leader epoch"), replica.epoch.value);
    if (replica.role == sim::ReplicaRole::follower)
        addBroker(msg("that a follower follows", "Leader"), replica.leader);
    if (replica.role == sim::ReplicaRole::leader)
        add(msg("ISR (leader's view)"), brokers(replica.isr));
    add(msg("Log start offset"), replica.log_start.value);
    add(msg("Log end offset (LEO)"), replica.log_end.value);
    add(msg("High watermark (HW)"), replica.hw.value);
    add(msg("Synced below offset"), replica.synced.value);
    add(msg("Batches"), static_cast<std::int64_t>(replica.log.size()));
    add(msg("Bytes"), replica.log.bytes());
}

void Finder::replica(const EntityRef& ref) {
    found_.name = partition(ref.partition) + QStringLiteral(" @ ") + name(ref.node);
    const sim::ReplicaView* known = view_.replica(ref.partition, ref.node);
    if (known == nullptr) return;
    addNode(msg("Broker"), ref.node);
    add(msg("Partition"), partition(ref.partition), partitionId(textOf(ref.partition, names_)));
    replica(*known);
}

void Finder::record(const EntityRef& ref) {
    found_.name = workspace_.say("Offset {} of {} @ {}", ref.offset.value, partition(ref.partition),
                                 name(ref.node));
    const sim::ReplicaView* replica = view_.log_at(ref.partition, ref.node);
    if (replica == nullptr) return;
    const std::size_t at = replica->log.lower_bound(ref.offset);
    if (at >= replica->log.size() || replica->log[at].base > ref.offset) return;
    const sim::LogBatch& batch = replica->log[at];
    const auto known = index_.record_at(
        sim::identity_of(index_, ref.partition, batch.base, batch.epoch, batch.content), batch.base,
        ref.offset);
    if (known) found_.name = toQt(sim::to_string(*known, names_));
    const std::string partition_text = textOf(ref.partition, names_);
    add(msg("Offset"), ref.offset.value);
    add(msg("Replica"), toQt(partition_text) + QStringLiteral(" @ ") + name(replica->node),
        replicaId(partition_text, names_.text(replica->node)));
    add(msg("Committed"), yes(ref.offset < view_.committed_end(*replica)));
    add(msg("Synced to disk"), yes(ref.offset < replica->synced));
    if (replica->log.is_damaged(ref.offset)) add(msg("Corrupt on disk"), yes(true));
    if (known && index_.is_tombstone(*known)) add(msg("Tombstone"), yes(true));
    if (batch.control) add(msg("Control record"), yes(true));
    Fact& whole =
        add(msg("Batch"), toQt(fmt::format("{}–{}", batch.base.value, batch.end().value - 1)));
    const auto part = [&](Translatable what, const QString& value) {
        whole.parts.push_back({workspace_.say(what), value, {}, trace::no_event, {}});
    };
    part(msg("their number", "Records"), number(batch.count));
    part(msg("Leader epoch"), number(batch.epoch.value));
    part(msg("Bytes"), number(batch.bytes));
    part(msg("Content hash"), toQt(fmt::format("{:016x}", batch.content.value)));
    if (!known) return;
    Fact& life = add(msg("History"), {});
    for (const sim::Place place : index_.life_of(*known))
        if (place < playback_.place()) addEvent(life, place);
    life.value = number(static_cast<std::int64_t>(life.parts.size()));
}

void Finder::mark(const EntityRef& ref) {
    if (ref.mark == disk_mark) {
        found_.name = workspace_.say("Disks of {}", name(ref.node));
        addNode(msg("Broker"), ref.node);
        std::ranges::move(factsOfDisks(workspace_, ref.node), std::back_inserter(found_.parts));
        return;
    }
    const bool consumed =
        ref.mark == "position" || view_.replica(ref.partition, ref.node) == nullptr;
    found_.name = toQt(ref.mark) + QStringLiteral(", ") + partition(ref.partition) +
                  QStringLiteral(" @ ") + name(ref.node);
    if (consumed) return consumer(ref.node);
    const sim::ReplicaView* known = view_.replica(ref.partition, ref.node);
    add(msg("Replica"), partition(ref.partition) + QStringLiteral(" @ ") + name(ref.node),
        replicaId(textOf(ref.partition, names_), names_.text(ref.node)));
    replica(*known);
}

void Finder::effect(const EntityRef& ref) {
    found_.name = name(ref.what) + QStringLiteral(" @ ") + name(ref.node);
    addNode(msg("Application"), ref.node);
    std::int64_t times = 0;
    for (const sim::ConsumedView& consumed : view_.consumed())
        for (const sim::EffectRange& range : consumed.effects)
            if (consumed.node == ref.node && range.effect == ref.what)
                times += range.to - range.from;
    add(msg("Occurrences"), times);
    consumer(ref.node);
}

void Finder::group(const EntityRef& ref) {
    found_.name = name(ref.what);
    if (const sim::GroupView* known = view_.group(ref.what))
        found_.parts = factsOfGroup(workspace_, *known);
}

void Finder::event(const EntityRef& ref) {
    found_.name = toQt(fmt::format("#{}", ref.event.value));
    const auto place = past(ref.event);
    if (!place) return;
    const trace::Event happened = playback_.reader().at(*place);
    const scene::Teller teller{names_, index_, workspace_.language()};
    found_.name = toQt(scene::sentence_of(happened, teller));
    add(msg("Time"), time(happened.time), {}, happened.id);
    if (!names_.text(happened.node).empty()) addNode(msg("Node"), happened.node);
    add(msg("Type"), toQt(trace::kind_of(happened.payload)));
    const sim::KindSchema& schema = sim::schema(happened.payload.index());
    sim::PackedFields words{};
    sim::to_words(happened.payload, words);
    for (const sim::FieldSchema& field : schema.fields) {
        Fact row{toQt(field.name),
                 toQt(sim::format_field(field, words, names_)),
                 {},
                 trace::no_event,
                 {}};
        if (field.name == "message") row.entity = "message:" + fromQt(row.value);
        if (field.type == sim::FieldType::partition) row.entity = partitionId(fromQt(row.value));
        found_.parts.push_back(std::move(row));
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
        case scene::EntityKind::branch:
        case scene::EntityKind::button: break;
    }
    return std::move(found_);
}

}  // namespace

Fact factsOf(Workspace& workspace, const std::string& entity) {
    if (!workspace.isOpen() || entity.empty()) return {};
    return Finder(workspace).find(entity);
}

}  // namespace brokerscope::gui
