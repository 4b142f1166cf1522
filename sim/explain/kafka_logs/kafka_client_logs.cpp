// What Kafka's Java clients would log. Messages as in NetworkClient.java, Sender.java,
// SubscriptionState.java and ConsumerUtils.java; for groups, AbstractCoordinator.java and
// ConsumerCoordinator.java, or AbstractHeartbeatRequestManager.java and CommitRequestManager.java.

#include "sim/explain/kafka_logs/kafka_log_writer.h"
#include "sim/scenario/transactions.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::sim::narrative {

namespace {

/// Loggers: the class that a line ends with.
constexpr std::string_view network_client = "org.apache.kafka.clients.NetworkClient";
constexpr std::string_view kafka_producer = "org.apache.kafka.clients.producer.KafkaProducer";
constexpr std::string_view sender = "org.apache.kafka.clients.producer.internals.Sender";
constexpr std::string_view subscription_state =
    "org.apache.kafka.clients.consumer.internals.SubscriptionState";
constexpr std::string_view consumer_coordinator =
    "org.apache.kafka.clients.consumer.internals.ConsumerCoordinator";
constexpr std::string_view fetch_collector =
    "org.apache.kafka.clients.consumer.internals.FetchCollector";
constexpr std::string_view consumer_utils =
    "org.apache.kafka.clients.consumer.internals.ConsumerUtils";
constexpr std::string_view classic_consumer =
    "org.apache.kafka.clients.consumer.internals.ClassicKafkaConsumer";
constexpr std::string_view async_consumer =
    "org.apache.kafka.clients.consumer.internals.AsyncKafkaConsumer";
constexpr std::string_view commit_manager =
    "org.apache.kafka.clients.consumer.internals.CommitRequestManager";
constexpr std::string_view consumer_heartbeats =
    "org.apache.kafka.clients.consumer.internals.ConsumerHeartbeatRequestManager";

/// An error as Kafka's Errors.java has it: its exception, and what that says by itself.
struct KafkaError {
    core::ErrorCode code;
    std::string_view exception;
    std::string_view message;
};
constexpr KafkaError kafka_errors[] = {
    {core::ErrorCode::unknown_topic_or_partition, "UnknownTopicOrPartitionException",
     "This server does not host this topic-partition."},
    {core::ErrorCode::leader_not_available, "LeaderNotAvailableException",
     "There is no leader for this topic-partition as we are in the middle of a leadership "
     "election."},
    {core::ErrorCode::not_leader_or_follower, "NotLeaderOrFollowerException",
     "For requests intended only for the leader, this error indicates that the broker is not the "
     "current leader. For requests intended for any replica, this error indicates that the broker "
     "is not a replica of the topic partition."},
    {core::ErrorCode::request_timed_out, "TimeoutException", "The request timed out."},
    {core::ErrorCode::network_exception, "NetworkException",
     "The server disconnected before a response was received."},
    {core::ErrorCode::coordinator_load_in_progress, "CoordinatorLoadInProgressException",
     "The coordinator is loading and hence can't process requests."},
    {core::ErrorCode::coordinator_not_available, "CoordinatorNotAvailableException",
     "The coordinator is not available."},
    {core::ErrorCode::not_coordinator, "NotCoordinatorException",
     "This is not the correct coordinator."},
    {core::ErrorCode::illegal_generation, "IllegalGenerationException",
     "Specified group generation id is not valid."},
    {core::ErrorCode::unknown_member_id, "UnknownMemberIdException",
     "The coordinator is not aware of this member."},
    {core::ErrorCode::rebalance_in_progress, "RebalanceInProgressException",
     "The group is rebalancing, so a rejoin is needed."},
    {core::ErrorCode::kafka_storage_error, "KafkaStorageException",
     "Disk error when trying to access log file on the disk."},
    {core::ErrorCode::fenced_instance_id, "FencedInstanceIdException",
     "The broker rejected this static consumer since another consumer with the same "
     "group.instance.id has registered with a different member.id."},
};

/// With an empty exception for what is not in the table.
KafkaError kafka_error(core::ErrorCode code) {
    const auto* found = std::ranges::find(kafka_errors, code, &KafkaError::code);
    return found == std::end(kafka_errors) ? KafkaError{code, "", "…"} : *found;
}

std::string position(core::Offset offset) {
    return fmt::format("FetchPosition{{offset={}, offsetEpoch=…, currentLeader=…}}", offset.value);
}

enum class ConnectionUse : std::uint8_t { unknown, producer, consumer, coordinator };

ConnectionUse connection_use(core::ApiKey api) {
    using enum core::ApiKey;
    switch (api) {
        case produce:
        case add_partitions_to_txn:
        case add_offsets_to_txn:
        case txn_offset_commit:
        case end_txn: return ConnectionUse::producer;
        case fetch:
        case list_offsets:
        case offset_for_leader_epoch: return ConnectionUse::consumer;
        case join_group:
        case sync_group:
        case heartbeat:
        case leave_group:
        case consumer_group_heartbeat:
        case offset_commit:
        case offset_fetch: return ConnectionUse::coordinator;
        default: return ConnectionUse::unknown;
    }
}

class KafkaClientLog : KafkaLogWriter {
public:
    using KafkaLogWriter::KafkaLogWriter;

    std::vector<LogLine> lines();

private:
    /// A batch in a Produce request that has no result yet.
    struct Attempt {
        core::Instant sent;
        trace::Name to;
        std::int32_t correlation_id = 0;
        bool is_shown = false;  ///< it has one of the slice's records
        bool is_answered = false;
        bool is_cancelled = false;
    };
    /// The state of a client since its last start.
    struct Process {
        std::map<trace::BatchNumber, Attempt> attempts;
        std::map<trace::LinkId, ConnectionUse> connections;
        std::map<std::int32_t, std::int32_t> commits;  ///< partition counts, by correlation ID
        std::int32_t commit_results = 0;  ///< still to come from the last OffsetCommit response
        std::optional<core::Instant> offsets_fetched;
        std::set<std::int32_t> disconnected;  ///< brokers, since the last Metadata response
        std::set<trace::Name> validators;     ///< sent OffsetForLeaderEpoch after their last Fetch
        bool resets_after_validation = false;
        bool has_metadata = false;
        bool seeks_coordinator = false;
        bool is_force_closed = false;
    };
    /// Failures of one kind differ only in numbers, so one line represents them all.
    struct CommitFailure {
        LogLine line;
        bool is_shown = false;
    };

    Process& process() { return processes_[event_->node]; }
    bool is_about_records() const { return slice_.lives.contains(place_); }
    std::string consumer_setting(const std::string& key) const;
    bool is_classic() const {
        const std::string protocol = consumer_setting("group.protocol");
        return protocol != "consumer" && protocol != "CONSUMER";
    }
    std::string producer_prefix() const;
    std::string consumer_prefix() const;
    std::string connection_prefix(ConnectionUse use) const;
    bool may_be_coordinator(trace::Name broker);
    std::string connection_id(trace::Name broker, ConnectionUse use);
    bool is_setup_timeout(trace::Name broker);
    std::string add_disconnect(const Attempt& attempt, core::ErrorCode error);
    void add_cancelled(const Attempt& attempt);
    void add_stale_metadata(trace::Partition partition, core::ErrorCode error,
                            std::string_view message);
    std::optional<LogLine> commit_line(const trace::CommitAnswered& fact) const;

    void on(const trace::NodeStarted&) { process() = {}; }
    void on(const trace::MessageSent&);
    void on(const trace::MessageDelivered&);
    void on(const trace::ConnectionClosed&);
    void on(const trace::BatchSent& fact) {
        process().attempts[fact.batch] = {event_->time, fact.to, fact.correlation_id,
                                          is_about_records()};
    }
    void on(const trace::BatchAcknowledged& fact) { process().attempts.erase(fact.batch); }
    void on(const trace::BatchSplit& fact) {
        if (process().attempts.erase(fact.batch) > 0 && concerns(fact.partition) &&
            slice_.nodes.contains(event_->node))
            add("WARN", sender,
                fmt::format(
                    "{}Got error produce response in correlation id … on topic-partition {}, "
                    "splitting and retrying (… attempts left). Error: MESSAGE_TOO_LARGE",
                    producer_prefix(), topic_partition(fact.partition)));
    }
    void on(const trace::BatchRetried&);
    void on(const trace::BatchFailed&);
    void on(const trace::PositionReset&);
    void on(const trace::PollOverdue&);
    void on(const trace::CommitSent& fact) { ++process().commits[fact.correlation_id]; }
    void on(const trace::CommitAnswered&);
    template <class Other>
    void on(const Other&) {}
    void on_cluster(const trace::Event& event);

    const scenario::Client* client_ = nullptr;  ///< of the current event
    std::map<trace::Name, Process> processes_;
    std::set<std::int32_t> unfenced_;
    std::set<std::int32_t> coordinators_;  ///< now or earlier
    std::set<trace::Name> throttled_;
    /// The index in `lines_` of the first retry that is shown.
    std::map<std::tuple<trace::Name, trace::Partition, core::ErrorCode>, std::size_t> retries_;
    std::map<std::pair<trace::Name, core::ErrorCode>, CommitFailure> commit_failures_;
};

std::string KafkaClientLog::consumer_setting(const std::string& key) const {
    if (!client_->consumer) return {};
    const auto found = client_->consumer->config.find(key);
    return found == client_->consumer->config.end() ? "" : found->second;
}

std::string KafkaClientLog::producer_prefix() const {
    const std::string id = scenario::transactional_id_of(*client_);
    return fmt::format("[Producer clientId={}{}{}] ", client_->id,
                       id.empty() ? "" : ", transactionalId=", id);
}

std::string KafkaClientLog::consumer_prefix() const {
    const std::string group = words_.group_of(event_->node);
    std::string instance = consumer_setting("group.instance.id");
    if (!instance.empty())
        instance =
            fmt::format("instanceId={}{}, ", instance, client_->id.substr(client_->family.size()));
    return fmt::format("[Consumer {}clientId={}, groupId={}] ", instance, client_->id,
                       group.empty() ? "null" : group);
}

std::string KafkaClientLog::connection_prefix(ConnectionUse use) const {
    if (use == ConnectionUse::producer || !client_->consumer) return producer_prefix();
    const scenario::Process& work = client_->consumer->process;
    const bool produces =
        client_->producer || !work.emit.empty() || work.on_error == scenario::OnError::dead_letter;
    if (use != ConnectionUse::unknown || !produces) return consumer_prefix();
    return fmt::format("[… clientId={}…] ", client_->id);
}

bool KafkaClientLog::may_be_coordinator(trace::Name broker) {
    return client_->consumer && process().seeks_coordinator &&
           coordinators_.contains(id_of(broker));
}

/// A group's coordinator is node Integer.MAX_VALUE - ID. Bootstrap servers have negative IDs, and a
/// client returns to them when no broker is available.
std::string KafkaClientLog::connection_id(trace::Name broker, ConnectionUse use) {
    const std::int64_t id = id_of(broker);
    if (use == ConnectionUse::coordinator) return std::to_string(INT32_MAX - id);
    const bool may_bootstrap =
        !process().has_metadata || std::ranges::includes(process().disconnected, unfenced_);
    if (use == ConnectionUse::unknown && (may_bootstrap || may_be_coordinator(broker))) return "…";
    return std::to_string(id);
}

/// The trace has the same event for an attempt that the client cancels: when it exits, reacts to a
/// response or gives up on its coordinator.
bool KafkaClientLog::is_setup_timeout(trace::Name broker) {
    if (may_be_coordinator(broker) || handled_message(reader_, *event_)) return false;
    for (Place place = place_ + 1; place < reader_.size(); ++place) {
        const trace::Event& next = reader_.at(place);
        if (next.time > event_->time) break;
        if (next.node == event_->node &&
            (std::holds_alternative<trace::NodeStopped>(next.payload) ||
             std::holds_alternative<trace::NodeCrashed>(next.payload)))
            return false;
    }
    return true;
}

void KafkaClientLog::on(const trace::MessageSent& fact) {
    const ConnectionUse use = connection_use(fact.api);
    if (use != ConnectionUse::unknown) process().connections[fact.connection] = use;
    if (use == ConnectionUse::coordinator) process().seeks_coordinator = false;
    if (fact.api == core::ApiKey::list_offsets)
        process().resets_after_validation = process().validators.contains(fact.to);
}

void KafkaClientLog::on(const trace::MessageDelivered& fact) {
    Process& own = process();
    switch (fact.api) {
        case core::ApiKey::metadata:
            own.has_metadata = true;
            own.disconnected.clear();
            break;
        case core::ApiKey::find_coordinator: own.seeks_coordinator = true; break;
        case core::ApiKey::offset_fetch: own.offsets_fetched = event_->time; break;
        case core::ApiKey::offset_for_leader_epoch: own.validators.insert(fact.from); break;
        case core::ApiKey::fetch: own.validators.erase(fact.from); break;
        case core::ApiKey::offset_commit:
            own.commit_results = own.commits[fact.correlation_id];
            own.commits.erase(fact.correlation_id);
            break;
        case core::ApiKey::produce:
            for (auto& [batch, attempt] : own.attempts)
                attempt.is_answered |= attempt.correlation_id == fact.correlation_id;
            break;
        default: break;
    }
}

void KafkaClientLog::on(const trace::ConnectionClosed& fact) {
    const ConnectionUse use = process().connections[fact.connection];
    process().connections.erase(fact.connection);
    if (!slice_.nodes.contains(event_->node) || id_of(fact.to) < 0) return;
    const std::string id = connection_id(fact.to, use);
    process().disconnected.insert(id_of(fact.to));
    if (fact.reason == trace::CloseCause::orderly || event_->time < core::Instant{0}) return;
    const std::string prefix = connection_prefix(use);
    if (fact.reason != trace::CloseCause::timed_out)
        add("INFO", network_client, fmt::format("{}Node {} disconnected.", prefix, id));
    else if (is_setup_timeout(fact.to))
        add("INFO", network_client,
            fmt::format("{}Disconnecting from node {} due to socket connection setup timeout. The "
                        "timeout value is … ms.",
                        prefix, id));
    if (fact.reason == trace::CloseCause::refused)
        add("WARN", network_client,
            fmt::format("{}Connection to node {} (…) could not be established. Node may not be "
                        "available.",
                        prefix, id));
}

/// Logs the requests that were lost with the connection, once each. Returns the error message.
std::string KafkaClientLog::add_disconnect(const Attempt& attempt, core::ErrorCode error) {
    const bool timed_out = error == core::ErrorCode::request_timed_out;
    if (attempt.is_answered || (!timed_out && error != core::ErrorCode::network_exception))
        return {};
    if (!attempt.is_cancelled) {
        if (timed_out)
            add("INFO", network_client,
                fmt::format("{}Disconnecting from node {} due to request timeout.",
                            producer_prefix(), id_of(attempt.to)));
        std::map<std::int32_t, Attempt> requests{{attempt.correlation_id, attempt}};
        for (auto& [batch, other] : process().attempts) {
            if (other.to != attempt.to || !other.is_shown) continue;
            other.is_cancelled = true;
            requests.emplace(other.correlation_id, other);
        }
        for (const auto& [id, request] : requests) add_cancelled(request);
    }
    return fmt::format("Disconnected from node {}{}", id_of(attempt.to),
                       timed_out ? " due to timeout" : "");
}

void KafkaClientLog::add_cancelled(const Attempt& attempt) {
    const std::int64_t waited_ms = (event_->time - attempt.sent).ns / 1'000'000;
    add("INFO", network_client,
        fmt::format(
            "{}Cancelled in-flight PRODUCE request with correlation id {} due to node {} "
            "being disconnected (elapsed time since creation: {}ms, elapsed time since "
            "send: {}ms, throttle time: {}ms, request timeout: {}ms)",
            producer_prefix(), attempt.correlation_id, id_of(attempt.to), waited_ms, waited_ms,
            throttled_.contains(event_->node) ? "…" : "0",
            producer_config_at(words_, event_->node).client.request_timeout.ns / 1'000'000));
}

/// What a producer says whenever an error tells it that it knows the wrong leader.
void KafkaClientLog::add_stale_metadata(trace::Partition partition, core::ErrorCode error,
                                        std::string_view message) {
    if (!core::is_stale_metadata(error)) return;
    const std::string where = topic_partition(partition);
    if (error == core::ErrorCode::unknown_topic_or_partition)
        return add("WARN", sender,
                   fmt::format("{}Received unknown topic or partition error in produce request on "
                               "partition {}. The topic-partition may not exist or the user may "
                               "not have Describe access to it",
                               producer_prefix(), where));
    const KafkaError known = kafka_error(error);
    if (known.exception.empty()) return;
    add("WARN", sender,
        fmt::format("{}Received invalid metadata error in produce request on partition {} due to "
                    "org.apache.kafka.common.errors.{}: {} Going to request metadata update now",
                    producer_prefix(), where, known.exception,
                    message.empty() ? known.message : message));
}

void KafkaClientLog::on(const trace::BatchFailed& fact) {
    const auto entry = process().attempts.extract(fact.batch);
    if (!is_about_records()) return;
    if (entry && (entry.mapped().is_answered || fact.error == core::ErrorCode::network_exception))
        return add_stale_metadata(fact.partition, fact.error,
                                  add_disconnect(entry.mapped(), fact.error));
    const std::optional<core::Duration> timeout =
        client_->producer ? client_->producer->close_timeout : std::nullopt;
    if (timeout && fact.error == core::ErrorCode::unknown_server_error &&
        !std::exchange(process().is_force_closed, true))
        add("INFO", kafka_producer,
            fmt::format("{}Proceeding to force close the producer since pending requests could not "
                        "be completed within timeout {} ms.",
                        producer_prefix(), timeout.value_or(core::Duration{}).ns / 1'000'000));
}

void KafkaClientLog::on(const trace::BatchRetried& fact) {
    const auto entry = process().attempts.extract(fact.batch);
    if (entry.empty()) return;
    const Attempt& attempt = entry.mapped();
    const std::tuple kind{event_->node, fact.partition, fact.error};
    if (const auto first = retries_.find(kind); first != retries_.end()) {
        ++lines_[first->second].repeats;
        return add_stale_metadata(fact.partition, fact.error, "");
    }
    if (!attempt.is_shown) return;
    const core::ProducerConfig config = producer_config_at(words_, event_->node);
    const std::string message = add_disconnect(attempt, fact.error);
    std::string suffix = message.empty() ? "" : ". Error Message: " + message;
    // A broker that cannot verify a transaction sends this error with a message.
    if (fact.error == core::ErrorCode::not_enough_replicas && !config.transactional_id.empty())
        suffix = "…";
    const std::size_t index = lines_.size();
    add("WARN", sender,
        fmt::format("{}Got error produce response with correlation id {} on topic-partition {}, "
                    "retrying ({} attempts left). Error: {}{}",
                    producer_prefix(), attempt.correlation_id, topic_partition(fact.partition),
                    config.retries - fact.attempt, core::to_string(fact.error), suffix));
    const bool breaks = fact.error == core::ErrorCode::network_exception ||
                        fact.error == core::ErrorCode::request_timed_out;
    if (!breaks && lines_.size() > index) retries_[kind] = index;
    add_stale_metadata(fact.partition, fact.error, message);
}

void KafkaClientLog::on(const trace::PositionReset& fact) {
    if (!concerns(fact.partition) || !slice_.nodes.contains(event_->node)) return;
    const std::string_view policy = words_.names.text(fact.policy);
    const std::string partition = topic_partition(fact.partition);
    const std::string to = position(fact.to);
    if (policy == "earliest" || policy == "latest") {
        const auto fetched = process().offsets_fetched;
        const std::size_t before = lines_.size();
        if (fact.from.value < 0 && fetched)
            add("INFO", is_classic() ? consumer_coordinator : commit_manager,
                fmt::format("{}Found no committed offset for partition {}", consumer_prefix(),
                            partition));
        // The reset follows only once the leader has responded to ListOffsets.
        if (fetched && lines_.size() > before) lines_.back().time = *fetched;
        if (fact.from.value >= 0 && !process().resets_after_validation)
            add("INFO", fetch_collector,
                fmt::format(
                    "{}Fetch position {} is out of range for partition {}, resetting offset",
                    consumer_prefix(), position(fact.from), partition));
        add("INFO", subscription_state,
            fmt::format("{}Resetting offset for partition {} to position {}.", consumer_prefix(),
                        partition, to));
    } else if (policy == "committed") {
        // This one has no client's name in front: its logger is one for all.
        add("INFO", consumer_utils,
            fmt::format("Setting offset for partition {} to the committed offset {}", partition,
                        to));
    } else if (policy == "beginning" || policy == "end") {
        add("INFO", subscription_state,
            fmt::format("{}Seeking to AutoOffsetResetStrategy{{type={}}} offset of partition {}",
                        consumer_prefix(), policy == "end" ? "latest" : "earliest", partition));
        add("INFO", subscription_state,
            fmt::format("{}Resetting offset for partition {} to position {}.", consumer_prefix(),
                        partition, to));
    } else if (policy == "seek" || policy == "time") {
        add("INFO", is_classic() ? classic_consumer : async_consumer,
            fmt::format("{}Seeking to offset {} for partition {}", consumer_prefix(), fact.to.value,
                        partition));
    } else if (policy == "truncation") {
        add("INFO", subscription_state,
            fmt::format("{}Truncation detected for partition {} at offset {}, resetting offset to "
                        "the first offset known to diverge {}",
                        consumer_prefix(), partition, position(fact.from), to));
    }
}

void KafkaClientLog::on(const trace::PollOverdue&) {
    if (!slice_.nodes.contains(event_->node)) return;
    add("WARN", is_classic() ? consumer_coordinator : consumer_heartbeats,
        consumer_prefix() + (is_classic() ? "consumer" : "Consumer") +
            " poll timeout has expired. This means the time between subsequent calls to "
            "poll() was longer than the configured max.poll.interval.ms, which typically implies "
            "that the poll loop is spending too much time processing messages. You can address "
            "this either by increasing max.poll.interval.ms or by reducing the maximum size of "
            "batches returned in poll() with max.poll.records.");
}

std::optional<LogLine> KafkaClientLog::commit_line(const trace::CommitAnswered& fact) const {
    if (is_classic())
        return line_of(core::is_retriable(fact.error) ? "WARN" : "ERROR", consumer_coordinator,
                       fmt::format("{}Offset commit failed on partition {} at offset {}: {}",
                                   consumer_prefix(), topic_partition(fact.partition),
                                   fact.offset.value, kafka_error(fact.error).message));
    if (fact.error == core::ErrorCode::unknown_member_id)
        return line_of("ERROR", commit_manager,
                       consumer_prefix() + "OffsetCommit failed with UNKNOWN_MEMBER_ID");
    if (fact.error == core::ErrorCode::stale_member_epoch)
        return line_of("ERROR", commit_manager,
                       consumer_prefix() +
                           "OffsetCommit failed for member … with stale member epoch error. Last "
                           "epoch sent: …");
    return std::nullopt;
}

/// Kafka logs only the first error of a response, and none of this without a response.
void KafkaClientLog::on(const trace::CommitAnswered& fact) {
    const bool is_response = process().commit_results > 0;
    if (is_response) --process().commit_results;
    if (fact.error == core::ErrorCode::none) return;
    process().commit_results = 0;
    const std::pair kind{event_->node, fact.error};
    if (const auto line = is_response ? commit_line(fact) : std::nullopt) {
        const auto [first, is_new] = commit_failures_.try_emplace(kind, CommitFailure{*line});
        if (!is_new) ++first->second.line.repeats;
    }
    if (const auto failure = commit_failures_.find(kind); failure != commit_failures_.end())
        failure->second.is_shown |= slice_.steps.contains(place_);
}

void KafkaClientLog::on_cluster(const trace::Event& event) {
    if (const auto* fact = std::get_if<trace::BrokerUnfenced>(&event.payload))
        unfenced_.insert(fact->broker.value);
    if (const auto* fact = std::get_if<trace::BrokerFenced>(&event.payload))
        unfenced_.erase(fact->broker.value);
    if (const auto* fact = std::get_if<trace::ClientThrottled>(&event.payload))
        throttled_.insert(fact->client);
    if (const auto* fact = std::get_if<trace::LeaderElected>(&event.payload)) {
        if (words_.names.text(fact->partition.topic) != "__consumer_offsets") return;
        coordinators_.insert(fact->leader.value);
    }
}

std::vector<LogLine> KafkaClientLog::lines() {
    std::map<trace::Name, const scenario::Client*> clients;
    for (const scenario::Client& client : words_.scenario.clients)
        if (const trace::Name* name = words_.names.find(client.id))
            if (runs_kafka_code(words_.scenario, client.id)) clients[*name] = &client;
    for_each_event([&](const trace::Event& event) {
        client_ = clients[event.node];
        if (client_ == nullptr) return on_cluster(event);
        trace::visit_fact([this](const auto& fact) { on(fact); }, event.payload);
    });
    for (const auto& [kind, failure] : commit_failures_)
        if (failure.is_shown) lines_.push_back(failure.line);
    return std::move(lines_);
}

}  // namespace

std::vector<LogLine> client_log_lines(TraceReader& reader, const Slice& slice, const Words& words) {
    return KafkaClientLog(reader, slice, words).lines();
}

}  // namespace brokerscope::sim::narrative
