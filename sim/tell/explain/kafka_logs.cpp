// What Apache Kafka 4.1 itself would log at these events, filled in with this run's values, so that
// whoever searches a real log with a part of a line finds it: its partitions (orders-0), its
// loggers, its blanks. "…" stands for what the simulated run has no equal of (directories, ids of
// topics).
//
// Messages as in NetworkClient.java (disconnections, cancelled requests), Sender.java (retries),
// SubscriptionState.java (resets), AbstractCoordinator.java, ConsumerCoordinator.java,
// ConsumerUtils.java and GroupMetadataManager.java (groups), Partition.scala (leaders, followers,
// ISR), UnifiedLog.java, AbstractFetcherThread.scala and ReplicaFetcherThread.scala (truncation),
// ReplicationControlManager.java and PartitionRegistration.java (fencing, unclean elections). A
// clean election is logged at DEBUG only; what brokers make of it is not.

#include "sim/events/log_file.h"
#include "sim/tell/explain/contains.h"
#include "sim/tell/explain/kafka_view.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>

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
constexpr std::string_view group_manager =
    "org.apache.kafka.coordinator.group.GroupMetadataManager";
constexpr std::string_view replication_control =
    "org.apache.kafka.controller.ReplicationControlManager";
constexpr std::string_view heartbeat_manager = "org.apache.kafka.controller.BrokerHeartbeatManager";
constexpr std::string_view replica_fetcher = "kafka.server.ReplicaFetcherThread";
constexpr std::string_view log_manager = "kafka.log.LogManager";
constexpr std::string_view unified_log = "org.apache.kafka.storage.internals.log.UnifiedLog";
constexpr std::string_view failure_channel =
    "org.apache.kafka.storage.internals.log.LogDirFailureChannel";
constexpr std::string_view partition_log = "kafka.cluster.Partition";
constexpr std::string_view state_change = "state.change.logger";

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
    return found == std::end(kafka_errors) ? KafkaError{code, "", core::to_string(code)} : *found;
}

std::string position(core::Offset offset) {
    return fmt::format("FetchPosition{{offset={}, offsetEpoch=…, currentLeader=…}}", offset.value);
}

class KafkaLog {
public:
    KafkaLog(TraceReader& reader, const Slice& slice, const Words& words)
        : reader_(reader), slice_(slice), words_(words) {}

    std::vector<LogLine> lines();

private:
    struct PartitionState {
        std::int32_t leader = -1;
        trace::BrokerList isr;
        core::PartitionEpoch epoch;
    };
    /// A Produce request with one of the records that has no result yet.
    struct Attempt {
        core::Instant sent;
        trace::Name to;
        std::int32_t correlation_id = 0;
        bool is_answered = false;
    };
    /// What a broker itself knows of a partition's leader.
    struct KnownLeader {
        core::BrokerId leader = core::no_broker;
        core::LeaderEpoch epoch = core::no_leader_epoch;
    };

    void add(std::string_view level, std::string_view source, std::string text) {
        // A real program has a log of its own, in the words of its library.
        if (words_.is_real(event_->node)) return;
        for (LogLine& line : lines_)
            if (line.text == text && line.node == words_.names.text(event_->node)) {
                ++line.repeats;
                return;
            }
        lines_.push_back({event_->time, words_.name(event_->node), std::string(level),
                          std::move(text), std::string(source), event_->id});
    }
    /// `what` failed like this before, and that is counted.
    bool comes_again(std::string_view what, core::ErrorCode error) {
        if (words_.is_real(event_->node)) return false;
        const auto [first, is_new] =
            failures_.try_emplace({event_->node, what, error}, lines_.size());
        if (!is_new) ++lines_[first->second].repeats;
        return !is_new;
    }
    bool concerns(trace::Partition partition) const {
        return slice_.partitions.contains(partition) && event_->time >= core::Instant{0};
    }
    bool is_about_records() const {
        return std::ranges::binary_search(slice_.trail.touches, place_, {}, &Touch::place);
    }
    std::string topic_partition(trace::Partition partition) const {
        return words_.topic_partition(partition);
    }
    std::int32_t id_of(trace::Name node) const;
    std::string ids(const trace::BrokerList& list, std::string_view between = ",") const {
        return fmt::format("{}", fmt::join(list.view(), between));
    }
    bool is_client() const { return words_.scenario.client(words_.names.text(event_->node)); }
    std::string client_prefix() const;
    /// "(under-min-isr)", or nothing.
    std::string_view under_min_isr(trace::Partition partition, const trace::BrokerList& isr) const;
    std::string previous_leader(trace::Partition partition, KnownLeader now);
    void add_cancelled(const Attempt& attempt);
    void add_stale_metadata(trace::Partition partition, core::ErrorCode error,
                            std::string_view message);

    void on(const trace::ConnectionClosed&);
    void on(const trace::BatchSent& fact) {
        if (is_about_records())
            attempts_[{event_->node, fact.batch}] = {event_->time, fact.to, fact.correlation_id};
    }
    void on(const trace::BatchAcknowledged& fact) { attempts_.erase({event_->node, fact.batch}); }
    void on(const trace::MessageDelivered& fact);
    void on(const trace::BatchRetried&);
    void on(const trace::BatchFailed&);
    void on(const trace::PositionReset&);
    void on(const trace::PollOverdue&);
    void on(const trace::CommitAnswered&);
    void on(const trace::MemberLeft&);
    void on(const trace::LeaderElected&);
    void on(const trace::IsrShrunk& fact) { change(fact); }
    void on(const trace::IsrExpanded& fact) { change(fact); }
    void on(const trace::IsrProposed&);
    void on(const trace::IsrAdopted&);
    void on(const trace::LeaderStarted&);
    void on(const trace::FollowerStarted&);
    void on(const trace::LogTruncated&);
    void on(const trace::BrokerFenced&);
    void on(const trace::DiskFailed&);
    void on(const trace::LogDirFailed&);
    void on(const trace::NodeStopped&) { stopped_.insert(event_->node); }
    template <class Other>
    void on(const Other&) {}
    template <class Fact>
    void change(const Fact& fact) {
        states_[fact.partition].isr = fact.isr;
        states_[fact.partition].epoch = fact.partition_epoch;
    }

    TraceReader& reader_;
    const Slice& slice_;
    const Words& words_;
    const trace::Event* event_ = nullptr;
    Place place_ = 0;
    std::map<trace::Partition, PartitionState> states_;
    std::set<std::pair<trace::Name, trace::Partition>> proposers_;  ///< of an ISR change
    std::map<std::pair<trace::Name, trace::Partition>, KnownLeader> leader_of_;
    std::map<std::pair<trace::Name, trace::Partition>, trace::BrokerList> own_isr_;
    std::set<trace::Name> stopped_;
    std::map<trace::Name, core::Instant> offsets_fetched_;
    std::map<std::pair<trace::Name, trace::BatchNumber>, Attempt> attempts_;
    /// Failures that come again and again differ in numbers only: the line of the first.
    std::map<std::tuple<trace::Name, std::string_view, core::ErrorCode>, std::size_t> failures_;
    std::vector<LogLine> lines_;
};

std::int32_t KafkaLog::id_of(trace::Name node) const {
    const std::string_view name = words_.names.text(node);
    for (const scenario::Broker& broker : words_.scenario.cluster.brokers)
        if (broker.id == name) return broker.node_id.value;
    for (const scenario::Controller& controller : words_.scenario.cluster.controllers)
        if (controller.id == name) return controller.node_id.value;
    return -1;
}

std::string KafkaLog::client_prefix() const {
    const std::string name = words_.name(event_->node);
    const scenario::Client* client = words_.scenario.client(name);
    const bool produces = (client != nullptr && client->producer.has_value()) ||
                          std::holds_alternative<trace::BatchRetried>(event_->payload) ||
                          std::holds_alternative<trace::BatchFailed>(event_->payload);
    if (produces) return fmt::format("[Producer clientId={}] ", name);
    const std::string group = words_.group_of(event_->node);
    std::string instance = words_.setting(words_.name(event_->node), "group.instance.id", "");
    if (!instance.empty())
        instance = fmt::format("instanceId={}{}, ", instance, name.substr(client->family.size()));
    return fmt::format("[Consumer {}clientId={}, groupId={}] ", instance, name,
                       group.empty() ? "null" : group);
}

std::string_view KafkaLog::under_min_isr(trace::Partition partition,
                                         const trace::BrokerList& isr) const {
    const bool is_under = isr.count < words_.min_isr(partition);
    return is_under ? "(under-min-isr)" : "";
}

/// What a broker says at the end of a change of leaders; it knows `now` from here on.
std::string KafkaLog::previous_leader(trace::Partition partition, KnownLeader now) {
    const KnownLeader was = std::exchange(leader_of_[{event_->node, partition}], now);
    return fmt::format(
        "Previous leader {} and previous leader epoch was {}.",
        was.leader == core::no_broker ? "None" : fmt::format("Some({})", was.leader.value),
        was.epoch.value);
}

void KafkaLog::on(const trace::ConnectionClosed& fact) {
    if (!is_client() || !slice_.nodes.contains(event_->node)) return;
    if (fact.reason == trace::CloseCause::orderly || event_->time < core::Instant{0}) return;
    const trace::Name broker = fact.from == event_->node ? fact.to : fact.from;
    const std::int32_t id = id_of(broker);
    if (fact.reason == trace::CloseCause::timed_out)
        return add("INFO", network_client,
                   fmt::format("{}Disconnecting from node {} due to socket connection setup "
                               "timeout. The timeout value is … ms.",
                               client_prefix(), id));
    if (fact.reason == trace::CloseCause::refused) {
        add("WARN", network_client,
            fmt::format("{}Connection to node {} (…) could not be established. Node may not be "
                        "available.",
                        client_prefix(), id));
    } else {
        add("INFO", network_client, fmt::format("{}Node {} disconnected.", client_prefix(), id));
    }
    for (const auto& [batch, attempt] : attempts_)
        if (batch.first == event_->node && attempt.to == broker) add_cancelled(attempt);
}

void KafkaLog::add_cancelled(const Attempt& attempt) {
    const std::int64_t waited_ms = (event_->time - attempt.sent).ns / 1'000'000;
    add("INFO", network_client,
        fmt::format("{}Cancelled in-flight PRODUCE request with correlation id {} due to node {} "
                    "being disconnected (elapsed time since creation: {}ms, elapsed time since "
                    "send: {}ms, throttle time: 0ms, request timeout: {}ms)",
                    client_prefix(), attempt.correlation_id, id_of(attempt.to), waited_ms,
                    waited_ms,
                    words_.setting(words_.name(event_->node), "request.timeout.ms", "30000")));
}

/// What a producer says whenever an error tells it that it knows the wrong leader.
void KafkaLog::add_stale_metadata(trace::Partition partition, core::ErrorCode error,
                                  std::string_view message) {
    if (!core::is_stale_metadata(error)) return;
    const std::string where = topic_partition(partition);
    if (error == core::ErrorCode::unknown_topic_or_partition)
        return add("WARN", sender,
                   fmt::format("{}Received unknown topic or partition error in produce request on "
                               "partition {}. The topic-partition may not exist or the user may "
                               "not have Describe access to it",
                               client_prefix(), where));
    const KafkaError known = kafka_error(error);
    if (known.exception.empty()) return;
    add("WARN", sender,
        fmt::format("{}Received invalid metadata error in produce request on partition {} due to "
                    "org.apache.kafka.common.errors.{}: {} Going to request metadata update now",
                    client_prefix(), where, known.exception,
                    message.empty() ? known.message : message));
}

void KafkaLog::on(const trace::BatchFailed& fact) {
    attempts_.erase({event_->node, fact.batch});
    if (!is_about_records()) return;
    const scenario::Client* client = words_.scenario.client(words_.name(event_->node));
    const bool is_closing = client != nullptr && client->producer &&
                            client->producer->close_timeout &&
                            fact.error == core::ErrorCode::unknown_server_error;
    if (is_closing)
        add("INFO", kafka_producer,
            fmt::format("{}Proceeding to force close the producer since pending requests could not "
                        "be completed within timeout {} ms.",
                        client_prefix(), client->producer->close_timeout->ns / 1'000'000));
    add_stale_metadata(fact.partition, fact.error, "");
}

void KafkaLog::on(const trace::MessageDelivered& fact) {
    if (fact.kind != trace::Kind::response) return;
    if (fact.api == core::ApiKey::offset_fetch) offsets_fetched_[fact.to] = event_->time;
    if (fact.api != core::ApiKey::produce) return;
    for (auto& [batch, attempt] : attempts_)
        attempt.is_answered |= batch.first == fact.to && attempt.to == fact.from &&
                               attempt.correlation_id == fact.correlation_id;
}

void KafkaLog::on(const trace::BatchRetried& fact) {
    const auto entry = attempts_.extract({event_->node, fact.batch});
    if (entry.empty()) return;
    const Attempt* attempt = &entry.mapped();
    const bool breaks = fact.error == core::ErrorCode::network_exception ||
                        fact.error == core::ErrorCode::request_timed_out;
    if (!breaks && comes_again("produce", fact.error)) return;
    const std::string wanted = words_.setting(words_.name(event_->node), "retries", "2147483647");
    std::int64_t retries = 0;
    std::from_chars(wanted.data(), wanted.data() + wanted.size(), retries);
    std::string message;
    if (fact.error == core::ErrorCode::network_exception)
        message = fmt::format("Disconnected from node {}", id_of(attempt->to));
    if (fact.error == core::ErrorCode::request_timed_out && !attempt->is_answered) {
        // The client gave up waiting: it has closed the connection by itself.
        message = fmt::format("Disconnected from node {} due to timeout", id_of(attempt->to));
        add("INFO", network_client,
            fmt::format("{}Disconnecting from node {} due to request timeout.", client_prefix(),
                        id_of(attempt->to)));
        add_cancelled(*attempt);
    }
    add("WARN", sender,
        fmt::format("{}Got error produce response with correlation id {} on topic-partition {}, "
                    "retrying ({} attempts left). Error: {}{}{}",
                    client_prefix(), attempt->correlation_id, topic_partition(fact.partition),
                    retries - fact.attempt, core::to_string(fact.error),
                    message.empty() ? "" : ". Error Message: ", message));
    add_stale_metadata(fact.partition, fact.error, message);
}

void KafkaLog::on(const trace::PositionReset& fact) {
    if (!concerns(fact.partition) || !slice_.nodes.contains(event_->node)) return;
    const std::string_view policy = words_.names.text(fact.policy);
    const std::string partition = topic_partition(fact.partition);
    const std::string to = position(fact.to);
    if (policy == "earliest" || policy == "latest") {
        const std::size_t before = lines_.size();
        if (fact.from.value < 0 && offsets_fetched_.contains(event_->node))
            add("INFO", consumer_coordinator,
                fmt::format("{}Found no committed offset for partition {}", client_prefix(),
                            partition));
        // The reset follows only once the leader has responded to ListOffsets.
        if (lines_.size() > before) lines_.back().time = offsets_fetched_[event_->node];
        if (fact.from.value >= 0)
            add("INFO", fetch_collector,
                fmt::format(
                    "{}Fetch position {} is out of range for partition {}, resetting offset",
                    client_prefix(), position(fact.from), partition));
        add("INFO", subscription_state,
            fmt::format("{}Resetting offset for partition {} to position {}.", client_prefix(),
                        partition, to));
    } else if (policy == "committed") {
        // This one has no client's name in front: its logger is one for all.
        add("INFO", consumer_utils,
            fmt::format("Setting offset for partition {} to the committed offset {}", partition,
                        to));
    } else if (policy == "beginning" || policy == "end") {
        add("INFO", subscription_state,
            fmt::format("{}Seeking to AutoOffsetResetStrategy{{type={}}} offset of partition {}",
                        client_prefix(), policy == "end" ? "latest" : "earliest", partition));
        add("INFO", subscription_state,
            fmt::format("{}Resetting offset for partition {} to position {}.", client_prefix(),
                        partition, to));
    } else if (policy == "seek" || policy == "time") {
        add("INFO", classic_consumer,
            fmt::format("{}Seeking to offset {} for partition {}", client_prefix(), fact.to.value,
                        partition));
    } else if (policy == "truncation") {
        add("INFO", subscription_state,
            fmt::format("{}Truncation detected for partition {} at offset {}, resetting offset to "
                        "the first offset known to diverge {}",
                        client_prefix(), partition, position(fact.from), to));
    }
}

void KafkaLog::on(const trace::PollOverdue&) {
    if (!slice_.nodes.contains(event_->node)) return;
    add("WARN", consumer_coordinator,
        client_prefix() +
            "consumer poll timeout has expired. This means the time between subsequent calls to "
            "poll() was longer than the configured max.poll.interval.ms, which typically implies "
            "that the poll loop is spending too much time processing messages. You can address "
            "this either by increasing max.poll.interval.ms or by reducing the maximum size of "
            "batches returned in poll() with max.poll.records.");
}

void KafkaLog::on(const trace::CommitAnswered& fact) {
    const auto tells_it = [&](const Sentence& step) { return contains(step.events, event_->id); };
    if (fact.error == core::ErrorCode::none || std::ranges::none_of(slice_.steps, tells_it)) return;
    if (comes_again("commit", fact.error)) return;
    add(core::is_retriable(fact.error) ? "WARN" : "ERROR", consumer_coordinator,
        fmt::format("{}Offset commit failed on partition {} at offset {}: {}", client_prefix(),
                    topic_partition(fact.partition), fact.offset.value,
                    kafka_error(fact.error).message));
}

void KafkaLog::on(const trace::MemberLeft& fact) {
    if (!slice_.nodes.contains(fact.client) || fact.departure != trace::Departure::expired) return;
    add("INFO", group_manager,
        fmt::format("[GroupCoordinator id={} topic=__consumer_offsets partition=…] Member {} in "
                    "group {} has failed, removing it "
                    "from the group.",
                    id_of(event_->node), words_.name(fact.member), words_.name(fact.group)));
}

void KafkaLog::on(const trace::LeaderElected& fact) {
    PartitionState& state = states_[fact.partition];
    state.epoch = fact.partition_epoch;
    if (fact.unclean && concerns(fact.partition))
        add("INFO", replication_control,
            fmt::format("[QuorumController id={}] UNCLEAN partition change for {} with topic ID …: "
                        "isr: [{}] -> [{}], leader: {} -> {}, leaderRecoveryState: RECOVERED -> "
                        "RECOVERING, leaderEpoch: {} -> {}, partitionEpoch: {} -> {}",
                        id_of(event_->node), topic_partition(fact.partition), ids(state.isr, ", "),
                        ids(fact.isr, ", "), state.leader, fact.leader.value, fact.epoch.value - 1,
                        fact.epoch.value, fact.partition_epoch.value - 1,
                        fact.partition_epoch.value));
    state.leader = fact.leader.value;
    state.isr = fact.isr;
}

/// As LocalLog.maybeHandleIOException and CheckpointFileWithFailureHandler report it.
void KafkaLog::on(const trace::DiskFailed& fact) {
    if (!slice_.nodes.contains(event_->node) || fact.refusal != trace::DiskRefusal::full) return;
    const std::string_view file = below_log_dir(words_.names.text(fact.file));
    const std::string doing =
        file.contains('/') && !file.contains("checkpoint")
            ? fmt::format("appending records to {} in dir …", file.substr(0, file.find('/')))
            : fmt::format("writing to checkpoint file …/{}", file);
    add("ERROR", failure_channel,
        fmt::format("Error while {} java.io.IOException: No space left on device", doing));
}

void KafkaLog::on(const trace::LogDirFailed& fact) {
    if (!slice_.nodes.contains(event_->node)) return;
    const std::string directory = words_.name(fact.directory);
    const std::string shown = directory.empty() ? "…" : "/" + directory;
    add("WARN", log_manager, fmt::format("Stopping serving logs in dir {}", shown));
    if (fact.halts && directory.empty())
        add("ERROR", log_manager, "Shutdown broker because all log dirs in … have failed");
}

void KafkaLog::on(const trace::BrokerFenced& fact) {
    const trace::Name* node = words_.names.find(words_.broker(fact.broker));
    if (node == nullptr || !slice_.nodes.contains(*node) || stopped_.contains(*node)) return;
    if (event_->time < core::Instant{0}) return;
    // On a request of its own the broker is let go, or it has registered anew.
    const auto behind = reader_.resolve(event_->cause, {});
    const trace::Event asked = behind ? reader_.at(*behind) : *event_;
    const auto* request = std::get_if<trace::MessageDelivered>(&asked.payload);
    const bool at_once = request != nullptr && asked.time == event_->time;
    if (at_once && request->api != core::ApiKey::broker_heartbeat) return;
    if (at_once)
        return add("INFO", heartbeat_manager,
                   fmt::format("[QuorumController id={}] The request from broker {} to shut down "
                               "has been granted since the lowest active offset … is now greater "
                               "than the broker's controlled shutdown offset ….",
                               id_of(event_->node), fact.broker.value));
    add("INFO", replication_control,
        fmt::format("[QuorumController id={}] Fencing broker {} because its session has timed out.",
                    id_of(event_->node), fact.broker.value));
}

void KafkaLog::on(const trace::IsrProposed& fact) {
    if (!concerns(fact.partition)) return;
    const trace::BrokerList& was = own_isr_[{event_->node, fact.partition}];
    const std::string prefix = fmt::format("[Partition {} broker={}] ",
                                           topic_partition(fact.partition), id_of(event_->node));
    proposers_.emplace(event_->node, fact.partition);
    if (fact.isr.count >= was.count) return;
    std::string out;
    for (const std::int32_t id : was.view())
        if (!fact.isr.contains(core::BrokerId{id}))
            out += fmt::format("{}(brokerId: {}, endOffset: …, lastCaughtUpTimeMs: …)",
                               out.empty() ? "" : " ", id);
    add("INFO", partition_log,
        fmt::format("{}Shrinking ISR from {} to {}. Leader: (highWatermark: …, endOffset: …). Out "
                    "of sync replicas: {}.",
                    prefix, ids(was), ids(fact.isr), out));
}

/// Partition.handleAlterPartitionUpdate logs only the changes that the leader asked for.
void KafkaLog::on(const trace::IsrAdopted& fact) {
    own_isr_[{event_->node, fact.partition}] = fact.isr;
    if (proposers_.erase({event_->node, fact.partition}) == 0) return;
    add("INFO", partition_log,
        fmt::format("[Partition {} broker={}] ISR updated to {} {} and version updated to {}",
                    topic_partition(fact.partition), id_of(event_->node), ids(fact.isr),
                    under_min_isr(fact.partition, fact.isr), fact.partition_epoch.value));
}

void KafkaLog::on(const trace::LeaderStarted& fact) {
    own_isr_[{event_->node, fact.partition}] = fact.isr;
    const std::string previous =
        previous_leader(fact.partition, {core::BrokerId{id_of(event_->node)}, fact.epoch});
    if (!concerns(fact.partition)) return;
    add("INFO", state_change,
        fmt::format("[Broker id={}] Leader {} with topic id Some(…) starts at leader epoch {} from "
                    "offset {} with partition epoch {}, high watermark {}, ISR [{}], adding "
                    "replicas [] and removing replicas [] {}. {}",
                    id_of(event_->node), topic_partition(fact.partition), fact.epoch.value,
                    fact.log_end_offset.value, states_[fact.partition].epoch.value, fact.hw.value,
                    ids(fact.isr), under_min_isr(fact.partition, fact.isr), previous));
}

void KafkaLog::on(const trace::FollowerStarted& fact) {
    const std::string previous = previous_leader(fact.partition, {fact.leader, fact.epoch});
    if (!concerns(fact.partition)) return;
    add("INFO", state_change,
        fmt::format("[Broker id={}] Follower {} starts at leader epoch {} from offset {} with "
                    "partition epoch {} and high watermark {}. Current leader is {}. {}",
                    id_of(event_->node), topic_partition(fact.partition), fact.epoch.value,
                    fact.log_end_offset.value, states_[fact.partition].epoch.value, fact.hw.value,
                    fact.leader.value, previous));
}

void KafkaLog::on(const trace::LogTruncated& fact) {
    if (!concerns(fact.partition)) return;
    const std::string partition = topic_partition(fact.partition);
    const std::string fetcher =
        fmt::format("[ReplicaFetcher replicaId={}, leaderId={}, fetcherId=0] ", id_of(event_->node),
                    leader_of_[{event_->node, fact.partition}].leader.value);
    add("INFO", replica_fetcher,
        fmt::format("{}Truncating partition {} with TruncationState(offset={}, completed=true) due "
                    "to leader epoch and offset EpochEndOffset(errorCode=0, partition={}, "
                    "leaderEpoch=…, endOffset=…)",
                    fetcher, partition, fact.to.value, fact.partition.index));
    if (fact.to < fact.hw)
        add("WARN", replica_fetcher,
            fmt::format("{}Truncating {} to offset {} below high watermark {}", fetcher, partition,
                        fact.to.value, fact.hw.value));
    add("INFO", unified_log,
        fmt::format("[UnifiedLog partition={}, dir=…] Truncating to offset {}", partition,
                    fact.to.value));
}

std::vector<LogLine> KafkaLog::lines() {
    constexpr std::ptrdiff_t lines_max = 30;
    for (place_ = 0; place_ <= slice_.until && place_ < reader_.size(); ++place_) {
        const trace::Event event = reader_.at(place_);
        event_ = &event;
        std::visit([this](const auto& fact) { on(fact); }, event.payload);
    }
    std::ranges::stable_sort(lines_, {}, &LogLine::time);
    // The lines closest to the harm matter most.
    if (std::ssize(lines_) > lines_max) lines_.erase(lines_.begin(), lines_.end() - lines_max);
    return std::move(lines_);
}

}  // namespace

std::vector<LogLine> log_lines(TraceReader& reader, const Slice& slice, const Words& words) {
    return KafkaLog(reader, slice, words).lines();
}

}  // namespace brokerscope::sim::narrative
