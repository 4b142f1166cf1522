#include "sim/search/fault_search/protocol_steps.h"

#include "sim/scenario/yaml/yaml_text.h"
#include "sim/search/sweep/step_kinds.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

namespace brokerscope::sim {

namespace trace = core::trace;

namespace {

static_assert(std::ranges::all_of(protocol_step_names,
                                  [](std::string_view step) {
                                      return std::ranges::count_if(kinds_of_step,
                                                                   [&](const KindOfStep& kind) {
                                                                       return kind.has(step);
                                                                   }) == 1;
                                  }),
              "every step needs its kind in step_kinds.h");

/// By kind of event: the step that follows this action of an application.
constexpr auto steps_after_actions = [] {
    std::array<std::optional<ProtocolStep>, trace::kind_count> steps{};
    const auto after = [&](std::string_view kind, ProtocolStep step) {
        steps[trace::kind_index(kind).value_or(trace::kind_count)] = std::optional(step);
    };
    after(trace::RowWritten::kind_name, ProtocolStep::row_written);
    after(trace::RecordSent::kind_name, ProtocolStep::buffered_not_sent);
    after(trace::RecordTaken::kind_name, ProtocolStep::processing);
    after(trace::RecordEffect::kind_name, ProtocolStep::effect_done);
    after(trace::TxnOffsetSent::kind_name, ProtocolStep::offsets_added);
    after(trace::TxnEnding::kind_name, ProtocolStep::transaction_ending);
    after(trace::TxnBegun::kind_name, ProtocolStep::transaction_begun);
    after(trace::CommitAnswered::kind_name, ProtocolStep::commit_confirmed);
    after(trace::PartitionRevoked::kind_name, ProtocolStep::partition_revoked);
    after(trace::CallMade::kind_name, ProtocolStep::call_made);
    after(trace::RecordParked::kind_name, ProtocolStep::record_parked);
    after(trace::BatchFailed::kind_name, ProtocolStep::send_failed);
    return steps;
}();

/// The step that a message is, judged by its API alone.
std::optional<ProtocolStep> step_of_message(const trace::Message& message) {
    const bool is_request = message.kind == trace::Kind::request;
    switch (message.api) {
        case core::ApiKey::produce:
            return is_request ? ProtocolStep::produce_in_flight : ProtocolStep::response_in_flight;
        case core::ApiKey::offset_commit:
        case core::ApiKey::share_acknowledge:
            return is_request ? ProtocolStep::commit_in_flight
                              : ProtocolStep::commit_response_in_flight;
        case core::ApiKey::end_txn:
            return is_request ? ProtocolStep::end_in_flight : ProtocolStep::end_response_in_flight;
        case core::ApiKey::write_txn_markers: return ProtocolStep::marker_in_flight;
        case core::ApiKey::add_partitions_to_txn:
        case core::ApiKey::add_offsets_to_txn:
        case core::ApiKey::txn_offset_commit: return ProtocolStep::transaction_request_in_flight;
        case core::ApiKey::join_group:
        case core::ApiKey::sync_group: return ProtocolStep::rebalance;
        case core::ApiKey::consumer_group_heartbeat:
        case core::ApiKey::share_group_heartbeat:
            if (!message.quiet) return ProtocolStep::rebalance;
            break;
        case core::ApiKey::fetch:
            if (!is_request && !message.quiet) return ProtocolStep::fetch_in_flight;
            break;
        case core::ApiKey::share_fetch:  // its request can carry acknowledgments
            if (message.quiet) break;
            return is_request ? ProtocolStep::commit_in_flight : ProtocolStep::fetch_in_flight;
        case core::ApiKey::broker_heartbeat:
            if (is_request) return ProtocolStep::heartbeat;
            break;
        default: break;
    }
    if (is_request && !message.quiet) return ProtocolStep::request_in_flight;
    return std::nullopt;
}

}  // namespace

std::string StepOccurrence::trigger(const trace::NameTable& names) const {
    scenario::FlowMap fields;
    if (filter.node != trace::Name{})
        fields.add(is_message() ? "from" : "node", scenario::yaml_scalar(names.text(filter.node)));
    if (is_message()) {
        fields.add("to", scenario::yaml_scalar(names.text(filter.to)));
        fields.add("api", core::to_string(filter.api));
        fields.add("kind", trace::name_of(filter.direction));
        if (step == ProtocolStep::request_in_flight || filter.api == core::ApiKey::fetch ||
            filter.api == core::ApiKey::share_fetch ||
            filter.api == core::ApiKey::share_group_heartbeat ||
            filter.api == core::ApiKey::consumer_group_heartbeat)
            fields.add("quiet", "false");
    } else if (filter.partition != trace::Partition{}) {
        fields.add("partition",
                   scenario::yaml_scalar(fmt::format("{}/{}", names.text(filter.partition.topic),
                                                     filter.partition.index)));
    }
    return fmt::format("{{{}: {}, nth: {}}}", trace::kind_names[filter.kind], fields.text(), nth);
}

StepFinder::StepFinder(const scenario::Scenario& scenario, const trace::NameTable& names,
                       const ClusterHealth& health, Listener listener)
    : scenario_(scenario), names_(names), health_(health), listener_(std::move(listener)) {}

void StepFinder::on_event(const Event& event) {
    if (is_main_phase_ || std::holds_alternative<trace::RunPhase>(event.payload))
        trace::visit_fact([&](const auto& fact) { on(event, fact); }, event.payload);
    if (const auto step = steps_after_actions[event.payload.index()]; step && is_main_phase_)
        report_in_application(count(event, {.node = event.node}), *step, event.node);
}

StepOccurrence StepFinder::count(const Event& event, StepFilter filter) {
    filter.kind = event.payload.index();
    return {.event = event.id,
            .filter = filter,
            .nth = ++matches_[filter],
            .partition = filter.partition};
}

StepOccurrence StepFinder::count_on(const Event& event, Partition partition) {
    return count(event, {.node = event.node, .partition = partition});
}

void StepFinder::report(StepOccurrence occurrence, ProtocolStep step, Name broker, Name client) {
    // A trigger can name only the partitions and clients of the scenario.
    const Partition named = occurrence.filter.partition;
    if (!health_.is_broker(broker) || (named != Partition{} && !is_declared(named))) return;
    if (client != Name{} && client_named(client) == nullptr) return;
    occurrence.step = step;
    occurrence.broker = broker;
    occurrence.client = client;
    const bool is_produce = occurrence.filter.api == core::ApiKey::produce;
    occurrence.topic = is_produce ? last_topics_[client] : occurrence.partition.topic;
    if (occurrence.partition == Partition{}) occurrence.partition = last_written_[broker];
    listener_(occurrence);
}

void StepFinder::report_in_application(StepOccurrence occurrence, ProtocolStep step, Name client) {
    if (client_named(client) == nullptr) return;
    occurrence.step = step;
    occurrence.client = client;
    listener_(occurrence);
}

void StepFinder::report_other_message(StepOccurrence occurrence, ProtocolStep step) {
    // A trigger cannot name the node that carries out admin operations.
    const auto is_nameable = [&](Name node) {
        return health_.is_broker(node) || health_.is_controller(node) ||
               client_named(node) != nullptr;
    };
    if (!is_nameable(occurrence.filter.node) || !is_nameable(occurrence.filter.to)) return;
    occurrence.step = step;
    if (client_named(occurrence.filter.node) != nullptr) occurrence.client = occurrence.filter.node;
    listener_(occurrence);
}

StepFinder::Name StepFinder::leader_of(Partition partition) const {
    const ClusterHealth::Partition* state = health_.find(partition);
    return state == nullptr ? Name{} : state->leader;
}

StepFinder::Name StepFinder::coordinator_or_leader(Name client, Partition partition) const {
    const auto known = coordinators_.find(client);
    return known != coordinators_.end() ? known->second : leader_of(partition);
}

bool StepFinder::is_declared(Partition partition) const {
    const scenario::Topic* topic = scenario_.topic(names_.text(partition.topic));
    return topic != nullptr && partition.index < topic->partitions_max();
}

const scenario::Client* StepFinder::client_named(Name node) const {
    return scenario_.client(names_.text(node));
}

void StepFinder::on(const Event&, const trace::RunPhase& fact) {
    is_main_phase_ = fact.phase == trace::Phase::story;
}

void StepFinder::on(const Event& event, const trace::NodeStarted&) {
    committing_early_.erase(event.node);
    std::erase_if(unprocessed_, [&](const auto& entry) { return entry.first.first == event.node; });
}

void StepFinder::on(const Event& event, const trace::MessageSent& fact) {
    const auto step = step_of_message(fact);
    if (!step) return;
    StepOccurrence occurrence =
        count(event, {.node = fact.from, .to = fact.to, .api = fact.api, .direction = fact.kind});
    if (step == ProtocolStep::heartbeat) return report(occurrence, *step, fact.from);
    if (step == ProtocolStep::request_in_flight) return report_other_message(occurrence, *step);
    if (step == ProtocolStep::fetch_in_flight && health_.is_controller(fact.from))
        return report_other_message(occurrence, ProtocolStep::metadata_in_flight);
    const bool is_request = fact.kind == trace::Kind::request;
    const Name broker = is_request ? fact.to : fact.from;
    const Name client = is_request ? fact.from : fact.to;
    if (step == ProtocolStep::fetch_in_flight && health_.is_broker(client)) {
        const auto waiting = unfetched_.extract({broker, client});
        if (waiting.empty()) return;
        occurrence.partition = waiting.mapped();
        return report(occurrence, ProtocolStep::replication_in_flight, broker);
    }
    if (step == ProtocolStep::end_in_flight) transaction_coordinators_[client] = broker;
    if (step > ProtocolStep::heartbeat && health_.is_broker(client))
        return report(occurrence, *step, broker);
    if (step == ProtocolStep::rebalance || step == ProtocolStep::commit_in_flight)
        coordinators_[client] = broker;
    if (step == ProtocolStep::commit_in_flight && committing_early_.erase(client) > 0)
        report_in_application(occurrence, ProtocolStep::committing_not_processed, client);
    report(occurrence, *step, broker, client);
}

/// Fast processing ends before the coordinator stores the commit, so sending it is a step too.
void StepFinder::on(const Event& event, const trace::CommitSent& fact) {
    const std::set<std::int64_t>& offsets = unprocessed_[{event.node, fact.partition}];
    if (!offsets.empty() && *offsets.begin() < fact.offset.value)
        committing_early_.insert(event.node);
}

void StepFinder::on(const Event& event, const trace::BatchSent& fact) {
    producers_[fact.partition] = event.node;
    last_written_[fact.to] = fact.partition;
    last_produced_ = fact.partition;
    last_topics_[event.node] = fact.partition.topic;
}

void StepFinder::on(const Event& event, const trace::BatchAppended& fact) {
    if (fact.role == trace::Role::leader) last_written_[event.node] = fact.partition;
    if (!is_declared(fact.partition)) return;
    log_ends_[fact.partition][event.node] = core::Offset{fact.base_offset.value + fact.count};
    const StepOccurrence occurrence = count_on(event, fact.partition);
    if (fact.role == trace::Role::follower)
        return report(occurrence, ProtocolStep::appended_by_follower, event.node);
    if (const ClusterHealth::Partition* state = health_.find(fact.partition))
        for (const Name follower : state->isr) unfetched_[{event.node, follower}] = fact.partition;
    report(occurrence, ProtocolStep::appended_not_replicated, event.node,
           producers_[fact.partition]);
}

void StepFinder::on(const Event& event, const trace::BatchAcknowledged& fact) {
    const StepOccurrence occurrence = count_on(event, fact.partition);
    const Name leader = leader_of(fact.partition);
    const scenario::Topic* topic = scenario_.topic(names_.text(fact.partition.topic));
    // With acks=0 the offset is unknown, and no replica has the batch yet.
    const auto replicas = std::ranges::count_if(log_ends_[fact.partition], [&](const auto& end) {
        return fact.base_offset.value >= 0 && end.second > fact.base_offset;
    });
    if (topic != nullptr && replicas < topic->replication_factor)
        report(occurrence,
               replicas <= 1 ? ProtocolStep::acknowledged_on_leader_only
                             : ProtocolStep::acknowledged_not_replicated,
               leader, event.node);
    report(occurrence, ProtocolStep::acknowledged, leader, event.node);
}

void StepFinder::on(const Event& event, const trace::BatchRetried& fact) {
    report(count_on(event, fact.partition), ProtocolStep::retrying, leader_of(fact.partition),
           event.node);
}

void StepFinder::on(const Event& event, const trace::PositionReset& fact) {
    report(count_on(event, fact.partition), ProtocolStep::assigned_not_committed,
           coordinator_or_leader(event.node, fact.partition), event.node);
}

void StepFinder::on(const Event& event, const trace::RecordPolled& fact) {
    const scenario::Client* client = client_named(event.node);
    if (client != nullptr && client->consumer && client->consumer->process.given) {
        std::set<std::int64_t>& offsets = unprocessed_[{event.node, fact.partition}];
        for (std::int32_t i = 0; i < fact.count; ++i) offsets.insert(fact.offset.value + i);
    }
    report(count_on(event, fact.partition), ProtocolStep::polled_not_processed,
           leader_of(fact.partition), event.node);
}

void StepFinder::on(const Event& event, const trace::RecordProcessed& fact) {
    if (!fact.failed) unprocessed_[{event.node, fact.partition}].erase(fact.offset.value);
    report(count_on(event, fact.partition), ProtocolStep::processed_not_committed,
           coordinator_or_leader(event.node, fact.partition), event.node);
}

void StepFinder::on(const Event& event, const trace::RecordRecognised& fact) {
    unprocessed_[{event.node, fact.partition}].erase(fact.offset.value);
}

void StepFinder::on(const Event& event, const trace::OffsetsCommitted& fact) {
    const StepOccurrence occurrence = count_on(event, fact.partition);
    const std::set<std::int64_t>& offsets = unprocessed_[{fact.client, fact.partition}];
    if (!offsets.empty() && *offsets.begin() < fact.offset.value)
        report(occurrence, ProtocolStep::committed_not_processed, event.node, fact.client);
}

void StepFinder::on(const Event& event, const trace::ShareAccepted& fact) {
    const StepOccurrence occurrence = count_on(event, fact.partition);
    const std::set<std::int64_t>& offsets = unprocessed_[{fact.client, fact.partition}];
    if (offsets.lower_bound(fact.offset.value) !=
        offsets.lower_bound(fact.offset.value + fact.count))
        report(occurrence, ProtocolStep::committed_not_processed, event.node, fact.client);
}

void StepFinder::on(const Event& event, const trace::IsrShrunk& fact) {
    report(count(event, {.partition = fact.partition}), ProtocolStep::isr_shrunk,
           leader_of(fact.partition));
}

void StepFinder::on(const Event& event, const trace::IsrExpanded&) {
    StepOccurrence occurrence = count(event, {});
    occurrence.partition = last_produced_;
    if (health_.is_healthy())
        report(occurrence, ProtocolStep::isr_restored, leader_of(last_produced_));
}

void StepFinder::on(const Event& event, const trace::LeaderElected& fact) {
    const StepOccurrence occurrence = count(event, {.partition = fact.partition});
    if (!fact.first) report(occurrence, ProtocolStep::leader_elected, leader_of(fact.partition));
}

void StepFinder::on(const Event& event, const trace::LogRecovered& fact) {
    log_ends_[fact.partition][event.node] = fact.log_end_offset;
    report(count_on(event, fact.partition), ProtocolStep::log_recovered, event.node);
}

void StepFinder::on(const Event& event, const trace::LogTruncated& fact) {
    log_ends_[fact.partition][event.node] = fact.to;
    report(count_on(event, fact.partition), ProtocolStep::log_truncated, event.node);
}

void StepFinder::on(const Event& event, const trace::TxnChanged& fact) {
    const StepOccurrence occurrence = count(event, {.node = event.node});
    if (fact.state == trace::TxnState::prepare_commit ||
        fact.state == trace::TxnState::prepare_abort)
        report(occurrence, ProtocolStep::decided_without_markers, event.node, fact.client);
}

void StepFinder::on(const Event& event, const trace::TxnOpened& fact) {
    const StepOccurrence occurrence = count_on(event, fact.partition);
    if (fact.role == trace::Role::leader)
        report(occurrence, ProtocolStep::transaction_open, event.node, producers_[fact.partition]);
}

void StepFinder::on(const Event& event, const trace::TxnEnded&) {
    report(count(event, {.node = event.node}), ProtocolStep::transaction_ended,
           transaction_coordinators_[event.node], event.node);
}

}  // namespace brokerscope::sim
