// Which of Kafka's own metrics would have moved, by their JMX names: those of ReplicaManager.scala,
// ControllerMetadataMetrics.java and GroupCoordinatorMetrics.java, of KafkaProducer and
// KafkaConsumer.

#include "sim/explain/kafka_logs/kafka_facts.h"
#include "sim/explain/kafka_logs/kafka_view.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::sim::narrative {

namespace {

class Gauges {
public:
    explicit Gauges(const Explainable& what)
        : what_(what), words_{what.reader.names(), what.scenario, "en"} {}

    std::vector<MetricMove> moved();

private:
    /// A partition as its leader sees it, even if the controller has elected another.
    struct Leadership {
        std::int32_t in_sync = 0;
        bool is_under_replicated = false;
        bool is_under_min_isr = false;
        trace::BrokerList proposed;
        core::Offset hw;
        std::optional<core::Offset> lso;  ///< while it is below the high watermark
    };
    struct Batch {
        std::optional<core::Instant> created;
        std::optional<std::int32_t> request;  ///< the correlation ID, while it is in flight
        std::int32_t count = 0;
    };
    /// A consumer knows the end of a partition only from Fetch responses.
    struct Reading {
        bool is_read_committed = false;
        std::optional<std::pair<trace::MessageId, core::Offset>> in_flight;
        std::set<core::Offset> ends;  ///< received, and not yet passed
    };
    /// The state of a node since its last start.
    struct Process {
        core::Instant started;
        std::map<trace::Partition, Leadership> led;
        std::map<trace::BatchNumber, Batch> batches;
        std::int32_t last_response = -1;  ///< to a Produce request
        std::map<trace::Partition, Reading> readings;
    };
    /// One partition's part of a poll, which can take several events.
    struct Poll {
        trace::Name client;
        trace::Partition partition;
        core::Instant time;
        std::int64_t lag = 0;
    };
    /// The effect of a metadata batch. Only the first controller to apply it has the events.
    struct Committed {
        core::Instant time;
        std::int64_t offline = 0;
        std::int64_t unclean = 0;
    };

    MetricMove& gauge(trace::Name node, std::string_view name, std::string_view mbean);
    void set(MetricMove& gauge, std::int64_t value) const;
    void add(std::string_view name, std::string_view mbean, std::int64_t more) {
        MetricMove& counter = gauge(event_->node, name, mbean);
        set(counter, counter.after + more);
    }
    Process& process() { return processes_[event_->node]; }
    void adopt(trace::Partition partition, const trace::BrokerList& isr);
    void resign(trace::Partition partition) {
        if (process().led.erase(partition) > 0) count_replicas();
    }
    void count_replicas();
    void report_controller(std::int64_t offline, std::int64_t unclean);
    void count_offline(bool is_unclean);
    void advance(trace::Partition partition, core::Offset position);
    void end_poll();
    void set_lag(trace::Name client, trace::Partition partition, std::int64_t lag);
    void stop_reading(trace::Partition partition) {
        if (process().readings.erase(partition) > 0) set_lag(event_->node, partition, 0);
    }
    void end_process();
    bool is_shown(const MetricMove& gauge) const;

    void on(const trace::NodeStarted&);
    void on(const trace::NodeCrashed&) { end_process(); }
    void on(const trace::NodeStopped&) { end_process(); }
    void on(const trace::MetadataCommitted&);
    void on(const trace::LeaderElected& fact) {
        offline_.erase(fact.partition);
        if (fact.leader == core::no_broker) offline_.insert(fact.partition);
        count_offline(fact.unclean);
    }
    void on(const trace::TopicDeleted& fact) {
        std::erase_if(offline_, [&](trace::Partition one) { return one.topic == fact.topic; });
        count_offline(false);
    }
    void on(const trace::LeaderStarted& fact) {
        process().led[fact.partition] = {.hw = fact.hw};
        adopt(fact.partition, fact.isr);
    }
    void on(const trace::FollowerStarted& fact) { resign(fact.partition); }
    void on(const trace::ReplicaOffline& fact) { resign(fact.partition); }
    void on(const trace::LogDeleted& fact) { resign(fact.partition); }
    void on(const trace::IsrProposed& fact) { process().led[fact.partition].proposed = fact.isr; }
    void on(const trace::IsrAdopted& fact) {
        Leadership& led = process().led[fact.partition];
        const bool shrinks = fact.isr.count < led.in_sync;
        if (is_isr_response(what_.reader, *event_, std::exchange(led.proposed, {})))
            add(shrinks ? "IsrShrinksPerSec" : "IsrExpandsPerSec", replica_manager, 1);
        adopt(fact.partition, fact.isr);
    }
    void on(const trace::HwAdvanced& fact) {
        if (fact.role == trace::Role::leader) process().led[fact.partition].hw = fact.hw;
    }
    void on(const trace::LsoChanged& fact) {
        process().led[fact.partition].lso =
            fact.lso < fact.hw ? std::optional(fact.lso) : std::nullopt;
    }
    /// Kafka counts when a classic group becomes stable.
    void on(const trace::GroupRebalanced& fact) {
        if (fact.members > 0 && facts_.is_classic(fact.group))
            add("group-completed-rebalance-count", "kafka.server:type=group-coordinator-metrics",
                1);
    }
    void on(const trace::MessageSent&);
    void on(const trace::MessageDelivered&);
    void on(const trace::RecordSent& fact) {
        Batch& batch = process().batches[fact.batch];
        if (!batch.created) batch.created = event_->time;
    }
    /// KafkaProducer.doSend counts neither IllegalArgumentException nor IllegalStateException.
    void on(const trace::RecordRefused& fact) {
        if (fact.error != core::ErrorCode::unknown_server_error &&
            fact.error != core::ErrorCode::invalid_txn_state)
            add("record-error-total", producer(), fact.count);
    }
    void on(const trace::BatchSent& fact) {
        Batch& batch = process().batches[fact.batch];
        batch.request = fact.correlation_id;
        batch.count = fact.count;
    }
    void on(const trace::BatchRetried& fact) {
        Batch& batch = process().batches[fact.batch];
        batch.request.reset();
        add("record-retry-total", producer(), batch.count);
    }
    void on(const trace::BatchAcknowledged& fact) { process().batches.erase(fact.batch); }
    void on(const trace::BatchFailed&);
    void on(const trace::PositionReset& fact) {
        const std::string level = words_.setting(words_.name(event_->node), "isolation.level", "");
        process().readings[fact.partition] = {.is_read_committed = level == "read_committed"};
    }
    void on(const trace::RecordPolled& fact) { advance(fact.partition, fact.offset + fact.count); }
    void on(const trace::TxnSkipped& fact) { advance(fact.partition, fact.to); }
    void on(const trace::PartitionRevoked& fact) { stop_reading(fact.partition); }
    /// Only the high watermarks of leaders are tracked here.
    void on(const trace::ReadReplicaChanged&) {
        follower_readers_.insert(words_.name(event_->node));
    }
    template <class Other>
    void on(const Other&) {}

    std::string producer() const {
        return "kafka.producer:type=producer-metrics,client-id=" + words_.name(event_->node);
    }

    static constexpr std::string_view replica_manager = "kafka.server:type=ReplicaManager";
    static constexpr std::string_view offline_count = "OfflinePartitionsCount";
    static constexpr std::string_view under_min_isr = "UnderMinIsrPartitionCount";
    /// Not records-lag-max, which keeps its peak for a sampling window of 30 to 60 seconds.
    static constexpr std::string_view records_lag = "records-lag";

    const Explainable& what_;
    const Words words_;
    KafkaFacts facts_{words_};
    const trace::Event* event_ = nullptr;
    std::map<trace::Name, Process> processes_;
    std::optional<Poll> poll_;
    std::set<std::string> follower_readers_;
    std::set<trace::Partition> offline_;
    std::map<core::Offset, Committed> committed_;
    std::set<std::string> controllers_;  ///< that held an election during the run
    std::map<std::tuple<trace::Name, std::string, std::string>, std::size_t> places_;
    std::vector<MetricMove> gauges_;
};

MetricMove& Gauges::gauge(trace::Name node, std::string_view name, std::string_view mbean) {
    const auto [at, is_new] =
        places_.try_emplace({node, std::string(name), std::string(mbean)}, gauges_.size());
    if (is_new) gauges_.push_back({words_.name(node), std::string(name), std::string(mbean)});
    return gauges_[at->second];
}

void Gauges::set(MetricMove& gauge, std::int64_t value) const {
    gauge.after = value;
    if (event_->time < core::Instant{}) gauge.before = gauge.highest = value;
    gauge.highest = std::max(gauge.highest, value);
}

/// Counters start at 0 in a new process. A controller reads the offline partitions from its log.
void Gauges::on(const trace::NodeStarted&) {
    process() = {.started = event_->time};
    for (MetricMove& own : gauges_)
        if (own.node == words_.names.text(event_->node) && own.name != offline_count) set(own, 0);
}

void Gauges::end_process() {
    while (!process().readings.empty()) stop_reading(process().readings.begin()->first);
    if (!std::exchange(process().led, {}).empty()) count_replicas();
}

void Gauges::adopt(trace::Partition partition, const trace::BrokerList& isr) {
    Leadership& led = process().led[partition];
    led.in_sync = isr.count;
    led.is_under_replicated = led.in_sync < facts_.replication_factor(partition);
    led.is_under_min_isr = led.in_sync < facts_.min_isr(partition);
    count_replicas();
}

void Gauges::count_replicas() {
    std::int64_t behind = 0, below = 0;
    for (const auto& [partition, led] : process().led) {
        if (led.is_under_replicated) ++behind;
        if (led.is_under_min_isr) ++below;
    }
    set(gauge(event_->node, "UnderReplicatedPartitions", replica_manager), behind);
    set(gauge(event_->node, under_min_isr, replica_manager), below);
}

void Gauges::report_controller(std::int64_t offline, std::int64_t unclean) {
    set(gauge(event_->node, offline_count, "kafka.controller:type=KafkaController"), offline);
    add("UncleanLeaderElectionsPerSec", "kafka.controller:type=ControllerStats", unclean);
}

void Gauges::count_offline(bool is_unclean) {
    if (event_->time >= core::Instant{}) controllers_.insert(words_.name(event_->node));
    report_controller(std::ssize(offline_), is_unclean ? 1 : 0);
    if (committed_.empty()) return;
    Committed& batch = committed_.rbegin()->second;
    batch.offline = std::ssize(offline_);
    if (is_unclean) ++batch.unclean;
}

/// Standby controllers have these metrics too (ControllerMetadataMetricsPublisher).
void Gauges::on(const trace::MetadataCommitted& fact) {
    const Committed& batch =
        committed_.try_emplace(fact.base_offset, Committed{event_->time, std::ssize(offline_)})
            .first->second;
    // After a restart, a controller publishes only the result of the replay.
    if (batch.time < process().started) return report_controller(std::ssize(offline_), 0);
    report_controller(batch.offline, batch.unclean);
}

/// Sender.failBatch counts failed and expired batches. It does not see the batches that a forced
/// close or a failed transaction aborts.
void Gauges::on(const trace::BatchFailed& fact) {
    const Batch batch = process().batches[fact.batch];
    process().batches.erase(fact.batch);
    bool counts = batch.request && (batch.request == process().last_response ||
                                    fact.error == core::ErrorCode::network_exception);
    if (fact.error == core::ErrorCode::request_timed_out)
        counts = batch.request || !batch.created ||
                 event_->time - *batch.created >=
                     producer_config_at(words_, event_->node).delivery_timeout;
    if (counts) add("record-error-total", producer(), fact.count);
}

void Gauges::on(const trace::MessageSent& fact) {
    if (fact.api != core::ApiKey::fetch || fact.kind != trace::Kind::response) return;
    for (auto& [partition, reading] : processes_[fact.to].readings) {
        const auto found = process().led.find(partition);
        if (found == process().led.end()) continue;
        const Leadership& led = found->second;
        reading.in_flight.emplace(fact.message,
                                  reading.is_read_committed ? led.lso.value_or(led.hw) : led.hw);
    }
}

void Gauges::on(const trace::MessageDelivered& fact) {
    if (fact.api == core::ApiKey::produce) process().last_response = fact.correlation_id;
    if (fact.api != core::ApiKey::fetch) return;
    for (auto& [partition, reading] : process().readings)
        if (reading.in_flight && reading.in_flight->first == fact.message)
            reading.ends.insert(reading.in_flight->second);
}

/// FetchCollector.fetchRecords measures from the position after a poll to the end offset in the
/// response. That is taken to be the first response that could contain the records.
void Gauges::advance(trace::Partition partition, core::Offset position) {
    if (poll_ && (poll_->client != event_->node || poll_->partition != partition ||
                  poll_->time != event_->time))
        end_poll();
    std::set<core::Offset>& ends = process().readings[partition].ends;
    ends.erase(ends.begin(), ends.lower_bound(position));
    poll_ =
        Poll{event_->node, partition, event_->time, ends.empty() ? 0 : *ends.begin() - position};
}

void Gauges::end_poll() {
    if (poll_) set_lag(poll_->client, poll_->partition, poll_->lag);
    poll_.reset();
}

void Gauges::set_lag(trace::Name client, trace::Partition partition, std::int64_t lag) {
    const std::string mbean = fmt::format(
        "kafka.consumer:type=consumer-fetch-manager-metrics,client-id={},topic={},partition={}",
        words_.name(client), words_.name(partition.topic), partition.index);
    set(gauge(client, records_lag, mbean), lag);
}

bool Gauges::is_shown(const MetricMove& gauge) const {
    if (!runs_kafka_code(what_.scenario, gauge.node)) return false;
    if (gauge.name == under_min_isr && !facts_.knows_min_isr()) return false;
    if (gauge.name == records_lag && follower_readers_.contains(gauge.node)) return false;
    if (gauge.mbean.starts_with("kafka.controller") && !controllers_.contains(gauge.node))
        return false;
    // Every consumer is a few records behind now and then.
    const std::int64_t usual = gauge.name == records_lag ? 10 : 0;
    return gauge.highest - gauge.before > usual || gauge.after != gauge.before;
}

std::vector<MetricMove> Gauges::moved() {
    trace::Event event;
    event_ = &event;
    for (Place place = 0; place < what_.reader.size(); ++place) {
        event = what_.reader.at(place);
        if (const auto* phase = std::get_if<trace::RunPhase>(&event.payload))
            if (phase->phase == trace::Phase::audit) break;
        if (!std::holds_alternative<trace::RecordPolled>(event.payload) &&
            !std::holds_alternative<trace::TxnSkipped>(event.payload))
            end_poll();
        facts_.apply(event);
        trace::visit_fact([this](const auto& fact) { on(fact); }, event.payload);
    }
    end_poll();
    event_ = nullptr;
    std::erase_if(gauges_, [this](const MetricMove& gauge) { return !is_shown(gauge); });
    return std::move(gauges_);
}

}  // namespace

std::vector<MetricMove> metric_moves(const Explainable& what) { return Gauges(what).moved(); }

}  // namespace brokerscope::sim::narrative
