// What Kafka's brokers and controllers would log, merged with the lines of the clients.
//
// Messages as in GroupMetadataManager.java (groups), Partition.scala (leaders, followers, ISR),
// UnifiedLog.java and AbstractFetcherThread.scala (truncation), ReplicationControlManager.java,
// BrokerHeartbeatManager.java and PartitionRegistration.java (fencing, unclean elections). The
// controller logs a clean election only at DEBUG.

#include "sim/events/log_file.h"
#include "sim/explain/kafka_logs/kafka_log_writer.h"
#include "sim/explain/kafka_logs/kafka_view.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <utility>

namespace brokerscope::sim::narrative {

namespace {

/// Loggers: the class that a line ends with.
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

class KafkaServerLog : KafkaLogWriter {
public:
    using KafkaLogWriter::KafkaLogWriter;

    std::vector<LogLine> lines();

private:
    /// A partition during one leader epoch. A value that changed in it is "…", because the trace
    /// does not show how much of the metadata a broker has read.
    struct Term {
        core::Instant elected;
        std::string partition_epoch = "…";
        std::string adding = "…";
        std::string removing = "…";
    };
    /// The controller's view.
    struct PartitionState {
        std::int32_t leader = -1;
        core::LeaderEpoch leader_epoch = core::no_leader_epoch;
        core::PartitionEpoch epoch;
        trace::BrokerList isr;
        trace::BrokerList previous_isr;  ///< before this partition epoch
        trace::BrokerList adding;
        trace::BrokerList removing;
        bool is_recovering = false;
        std::map<core::LeaderEpoch, Term> terms;
    };
    /// A broker's view, since its last start.
    struct Replica {
        std::optional<std::int32_t> leader;
        core::LeaderEpoch epoch = core::no_leader_epoch;
        trace::BrokerList isr;
        trace::BrokerList proposed;
        std::optional<core::Instant> follows_since;
        std::optional<core::Offset> restarted_at;  ///< the leader's log start offset
    };

    std::string ids(const trace::BrokerList& list, std::string_view between = ",") const {
        return fmt::format("{}", fmt::join(list.view(), between));
    }
    Replica& replica(trace::Partition partition) { return replicas_[event_->node][partition]; }
    std::string_view under_min_isr(trace::Partition partition, const trace::BrokerList& isr) const {
        if (!facts_.knows_min_isr()) return "…";
        return isr.count < facts_.min_isr(partition) ? "(under-min-isr)" : "";
    }
    Term term_of(trace::Partition partition, core::LeaderEpoch epoch);
    /// In a quorum, the controller decides when it appends, and the trace reports the commit.
    const trace::Event& decision() const { return decision_ ? *decision_ : *event_; }
    bool is_requested_by(std::int32_t broker);
    void change(trace::Partition partition, const trace::BrokerList& isr,
                core::PartitionEpoch epoch);
    void reassign(trace::Partition partition, const trace::BrokerList& adding,
                  const trace::BrokerList& removing);

    void on(const trace::NodeStarted&) {
        replicas_.erase(event_->node);
        without_metadata_log_.erase(event_->node);
    }
    void on(const trace::MetadataAppended& fact) {
        appended_[{fact.epoch, fact.base_offset}] = *event_;
    }
    void on(const trace::MetadataCommitted& fact) {
        const auto appended = appended_.extract({fact.epoch, fact.base_offset});
        decision_ = appended ? std::optional(appended.mapped()) : std::nullopt;
    }
    void on(const trace::BrokerRegistered& fact) {
        broker_epochs_[fact.broker] = fact.broker_epoch;
        shutting_down_.erase(fact.broker.value);
    }
    void on(const trace::IsrShrunk& fact) {
        change(fact.partition, fact.isr, fact.partition_epoch);
    }
    void on(const trace::IsrExpanded& fact) {
        change(fact.partition, fact.isr, fact.partition_epoch);
    }
    void on(const trace::ReassignmentStarted& fact) {
        reassign(fact.partition, fact.adding, fact.removing);
    }
    void on(const trace::ReassignmentEnded& fact) { reassign(fact.partition, {}, {}); }
    void on(const trace::LogDeleted& fact) { replica(fact.partition) = {}; }
    void on(const trace::MemberLeft&);
    void on(const trace::LeaderElected&);
    void on(const trace::IsrProposed&);
    void on(const trace::IsrAdopted&);
    void on(const trace::LeaderStarted&);
    void on(const trace::FollowerStarted&);
    void on(const trace::LogTruncated&);
    void on(const trace::BrokerFenced&);
    void on(const trace::DiskFailed&);
    void on(const trace::LogDirFailed&);
    template <class Other>
    void on(const Other&) {}

    KafkaFacts facts_{words_};
    std::map<trace::Partition, PartitionState> states_;
    std::map<trace::Name, std::map<trace::Partition, Replica>> replicas_;
    std::map<std::pair<core::LeaderEpoch, core::Offset>, trace::Event> appended_;
    std::optional<trace::Event> decision_;
    std::map<core::BrokerId, core::BrokerEpoch> broker_epochs_;
    std::set<std::int32_t> shutting_down_;  ///< brokers in a controlled shutdown
    std::set<trace::Name> without_metadata_log_;
};

KafkaServerLog::Term KafkaServerLog::term_of(trace::Partition partition, core::LeaderEpoch epoch) {
    Term term = states_[partition].terms[epoch];
    // A broker that is late may also have read changes without an event: ELR, log directories.
    if (event_->time - term.elected > core::milliseconds(500)) term.partition_epoch = "…";
    return term;
}

bool KafkaServerLog::is_requested_by(std::int32_t broker) {
    const auto request = handled_message(reader_, decision());
    return request && request->api == core::ApiKey::broker_heartbeat &&
           id_of(request->from) == broker;
}

void KafkaServerLog::change(trace::Partition partition, const trace::BrokerList& isr,
                            core::PartitionEpoch epoch) {
    PartitionState& state = states_[partition];
    if (std::exchange(state.epoch, epoch) != epoch) {
        state.previous_isr = state.isr;
        state.terms[state.leader_epoch].partition_epoch = "…";
    }
    state.isr = isr;
}

void KafkaServerLog::reassign(trace::Partition partition, const trace::BrokerList& adding,
                              const trace::BrokerList& removing) {
    PartitionState& state = states_[partition];
    state.adding = adding;
    state.removing = removing;
    state.terms.erase(state.leader_epoch);
}

void KafkaServerLog::on(const trace::MemberLeft& fact) {
    if (!slice_.nodes.contains(fact.client) || fact.departure != trace::Departure::expired) return;
    const std::string prefix = fmt::format(
        "[GroupCoordinator id={} topic=__consumer_offsets partition=…] ", id_of(event_->node));
    const std::string member = words_.name(fact.member), group = words_.name(fact.group);
    if (facts_.is_classic(fact.group))
        add("INFO", group_manager,
            fmt::format("{}Member {} in group {} has failed, removing it from the group.", prefix,
                        member, group));
    else
        add("INFO", group_manager,
            fmt::format("{}[GroupId {}] Member {} fenced from the group because the member session "
                        "expired.",
                        prefix, group, member));
}

void KafkaServerLog::on(const trace::LeaderElected& fact) {
    PartitionState& state = states_[fact.partition];
    if (fact.first) state = {};
    change(fact.partition, fact.isr, fact.partition_epoch);
    if (state.leader >= 0 && is_requested_by(state.leader)) shutting_down_.insert(state.leader);
    // Changes of elr and lastKnownElr come before the partition epoch.
    const bool has_elr = words_.scenario.cluster.fixes.has(core::Fix::kip_966);
    if (fact.unclean && concerns(fact.partition))
        add("INFO", replication_control,
            fmt::format("[QuorumController id={}] UNCLEAN partition change for {} with topic ID …: "
                        "isr: [{}] -> [{}], leader: {} -> {}, {}leaderEpoch: {} -> {}, "
                        "{}partitionEpoch: {} -> {}",
                        id_of(event_->node), topic_partition(fact.partition),
                        ids(state.previous_isr, ", "), ids(fact.isr, ", "), state.leader,
                        fact.leader.value,
                        state.is_recovering ? "" : "leaderRecoveryState: RECOVERED -> RECOVERING, ",
                        fact.epoch.value - 1, fact.epoch.value, has_elr ? "…" : "",
                        fact.partition_epoch.value - 1, fact.partition_epoch.value));
    state.is_recovering |= fact.unclean;
    state.leader = fact.leader.value;
    state.leader_epoch = fact.epoch;
    state.terms[fact.epoch] = {event_->time, std::to_string(fact.partition_epoch.value),
                               ids(state.adding), ids(state.removing)};
}

/// As LocalLog.maybeHandleIOException and CheckpointFileWithFailureHandler report it.
void KafkaServerLog::on(const trace::DiskFailed& fact) {
    const std::string_view file = below_log_dir(words_.names.text(fact.file));
    const bool is_metadata = file.contains("__cluster_metadata");
    if (is_metadata) without_metadata_log_.insert(event_->node);
    if (!slice_.nodes.contains(event_->node) || fact.refusal != trace::DiskRefusal::full) return;
    std::string doing;
    if (file.ends_with(".log"))
        doing = fmt::format("appending records to {} in dir …", file.substr(0, file.find('/')));
    else if (file.contains("-checkpoint"))
        doing = fmt::format("writing to checkpoint file …/{}", file.substr(0, file.rfind(".tmp")));
    else
        return;
    add("ERROR", failure_channel,
        fmt::format("Error while {} java.io.IOException: No space left on device", doing));
}

void KafkaServerLog::on(const trace::LogDirFailed& fact) {
    if (!slice_.nodes.contains(event_->node)) return;
    // LogManager handles neither the metadata log nor a failure during startup this way.
    if (without_metadata_log_.contains(event_->node) || !replicas_.contains(event_->node)) return;
    const std::string directory = words_.name(fact.directory);
    const std::string shown = directory.empty() ? "…" : "/" + directory;
    add("WARN", log_manager, fmt::format("Stopping serving logs in dir {}", shown));
    if (fact.halts && directory.empty())
        add("ERROR", log_manager, "Shutdown broker because all log dirs in … have failed");
}

void KafkaServerLog::on(const trace::BrokerFenced& fact) {
    const std::int32_t id = fact.broker.value;
    const bool had_leaderships = shutting_down_.erase(id) > 0;
    const trace::Name* node = words_.names.find(words_.broker(fact.broker));
    if (node == nullptr || !slice_.nodes.contains(*node) || event_->time < core::Instant{0}) return;
    const std::string prefix = fmt::format("[QuorumController id={}] ", id_of(decision().node));
    const std::size_t index = lines_.size();
    if (!handled_message(reader_, decision()))
        add("INFO", replication_control,
            fmt::format("{}Fencing broker {} at epoch {} because its session has timed out.",
                        prefix, id, broker_epochs_[fact.broker].value));
    else if (!is_requested_by(id))
        return;  // it registered again
    else if (had_leaderships)
        add("INFO", heartbeat_manager,
            fmt::format("{}The request from broker {} to shut down has been granted since the "
                        "lowest active offset … is now greater than the broker's controlled "
                        "shutdown offset ….",
                        prefix, id));
    else
        add("INFO", heartbeat_manager,
            fmt::format("{}Unfenced broker {} has requested and been granted an immediate "
                        "shutdown.",
                        prefix, id));
    if (lines_.size() == index) return;
    lines_.back().time = decision().time;
    lines_.back().node = words_.name(decision().node);
}

void KafkaServerLog::on(const trace::IsrProposed& fact) {
    if (!concerns(fact.partition)) return;
    const trace::BrokerList& was = replica(fact.partition).isr;
    const std::string prefix = fmt::format("[Partition {} broker={}] ",
                                           topic_partition(fact.partition), id_of(event_->node));
    // A retry of the AlterPartition request does not log this again.
    if (ids(std::exchange(replica(fact.partition).proposed, fact.isr)) == ids(fact.isr)) return;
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
void KafkaServerLog::on(const trace::IsrAdopted& fact) {
    replica(fact.partition).isr = fact.isr;
    const trace::BrokerList proposed = std::exchange(replica(fact.partition).proposed, {});
    if (!concerns(fact.partition) || !is_isr_response(reader_, *event_, proposed)) return;
    add("INFO", partition_log,
        fmt::format("[Partition {} broker={}] ISR updated to {} {} and version updated to {}",
                    topic_partition(fact.partition), id_of(event_->node), ids(fact.isr),
                    under_min_isr(fact.partition, fact.isr), fact.partition_epoch.value));
}

void KafkaServerLog::on(const trace::LeaderStarted& fact) {
    const Replica was =
        std::exchange(replica(fact.partition), {id_of(event_->node), fact.epoch, fact.isr});
    states_[fact.partition].is_recovering = false;
    if (!concerns(fact.partition)) return;
    const Term term = term_of(fact.partition, fact.epoch);
    add("INFO", state_change,
        fmt::format("[Broker id={}] Leader {} with topic id Some(…) starts at leader epoch {} from "
                    "offset {} with partition epoch {}, high watermark {}, ISR [{}], adding "
                    "replicas [{}] and removing replicas [{}] {}. Previous leader {} and previous "
                    "leader epoch was {}.",
                    id_of(event_->node), topic_partition(fact.partition), fact.epoch.value,
                    fact.log_end_offset.value, term.partition_epoch, fact.hw.value, ids(fact.isr),
                    term.adding, term.removing, under_min_isr(fact.partition, fact.isr),
                    was.leader ? fmt::format("Some({})", *was.leader) : "None", was.epoch.value));
}

/// Partition.makeFollower logs after it updates its fields, so "previous" shows the new values.
void KafkaServerLog::on(const trace::FollowerStarted& fact) {
    replica(fact.partition) = {
        .leader = fact.leader.value, .epoch = fact.epoch, .follows_since = event_->time};
    if (!concerns(fact.partition)) return;
    add("INFO", state_change,
        fmt::format("[Broker id={}] Follower {} starts at leader epoch {} from offset {} with "
                    "partition epoch {} and high watermark {}. Current leader is {}. Previous "
                    "leader Some({}) and previous leader epoch was {}.",
                    id_of(event_->node), topic_partition(fact.partition), fact.epoch.value,
                    fact.log_end_offset.value, term_of(fact.partition, fact.epoch).partition_epoch,
                    fact.hw.value, fact.leader.value, fact.leader.value, fact.epoch.value));
}

void KafkaServerLog::on(const trace::LogTruncated& fact) {
    if (!concerns(fact.partition)) return;
    Replica& own = replica(fact.partition);
    // UnifiedLog.truncateFullyAndStartAt logs only at DEBUG.
    if (fact.to >= fact.from) own.restarted_at = fact.to;
    if (fact.to >= fact.from || own.restarted_at == fact.from) return;
    const std::string partition = topic_partition(fact.partition);
    const std::string reason =
        own.follows_since == event_->time
            ? fmt::format("local high watermark {}", fact.to.value)
            : fmt::format(
                  "leader epoch and offset EpochEndOffset(errorCode=0, partition={}, "
                  "leaderEpoch=…, endOffset=…)",
                  fact.partition.index);
    add("INFO", replica_fetcher,
        fmt::format("[ReplicaFetcher replicaId={}, leaderId={}, fetcherId=…] Truncating partition "
                    "{} with TruncationState(offset={}, completed=…) due to {}",
                    id_of(event_->node), own.leader.value_or(-1), partition, fact.to.value,
                    reason));
    add("INFO", unified_log,
        fmt::format("[UnifiedLog partition={}, dir=…] Truncating to offset {}", partition,
                    fact.to.value));
}

std::vector<LogLine> KafkaServerLog::lines() {
    for_each_event([this](const trace::Event& event) {
        trace::visit_fact([this](const auto& fact) { on(fact); }, event.payload);
        facts_.apply(event);
    });
    return std::move(lines_);
}

}  // namespace

std::vector<LogLine> log_lines(TraceReader& reader, const Slice& slice, const Words& words) {
    constexpr std::ptrdiff_t lines_max = 30;
    std::vector<LogLine> lines = KafkaServerLog(reader, slice, words).lines();
    std::ranges::move(client_log_lines(reader, slice, words), std::back_inserter(lines));
    std::ranges::stable_sort(lines, {},
                             [](const LogLine& line) { return std::pair(line.time, line.event); });
    // The lines closest to the harm matter most.
    if (std::ssize(lines) > lines_max) lines.erase(lines.begin(), lines.end() - lines_max);
    return lines;
}

}  // namespace brokerscope::sim::narrative
