// Which of Kafka's own metrics would have moved, by their JMX names: those of ReplicaManager.scala,
// ControllerMetadataMetrics.java and GroupCoordinatorMetrics.java, of KafkaProducer and
// KafkaConsumer.

#include "sim/tell/explain/kafka_view.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::narrative {

namespace {

class Gauges {
public:
    explicit Gauges(const Explainable& what) : what_(what), names_(what.reader.names()) {}

    std::vector<MetricMove> moved();

private:
    struct PartitionState {
        core::BrokerId leader = core::no_broker;
        std::int32_t in_sync = 0;
        std::int32_t replicas = 0;  ///< without those that a reassignment is adding
        bool was_moved = false;     ///< until then, `replicas` is the largest ISR so far
        std::int32_t min_isr = 1;   ///< what its leader asks for
        std::optional<trace::BrokerList> proposed;
    };

    void set(std::string node, std::string_view name, std::string mbean, std::int64_t value);
    void add(std::string node, std::string_view name, std::string mbean, std::int64_t more) {
        const auto at = places_.find({node, std::string(name)});
        const std::int64_t now = at == places_.end() ? 0 : gauges_[at->second].after;
        set(std::move(node), name, std::move(mbean), now + more);
    }
    std::string broker(core::BrokerId id) const {
        for (const scenario::Broker& known : what_.scenario.cluster.brokers)
            if (known.node_id == id) return known.id;
        return {};
    }
    std::string here() const { return std::string(names_.text(event_->node)); }
    void count_replicas();
    void note_lag(trace::Name reader);

    void on(const trace::LeaderElected& fact) {
        PartitionState& state = partitions_[fact.partition];
        controller_ = here();
        state.leader = fact.leader;
        state.proposed.reset();
        state.in_sync = fact.isr.count;
        if (!state.was_moved)
            state.replicas = std::max<std::int32_t>(state.replicas, fact.isr.count);
        if (fact.first) state.min_isr = Words{names_, what_.scenario, "en"}.min_isr(fact.partition);
        if (fact.unclean && fact.leader != core::no_broker)
            add(here(), "UncleanLeaderElectionsPerSec", "kafka.controller:type=ControllerStats", 1);
        count_replicas();
    }
    void on_isr(const trace::Partition& partition, const trace::BrokerList& isr,
                std::string_view name) {
        PartitionState& state = partitions_[partition];
        state.in_sync = isr.count;
        // The same change takes the leadership away.
        if (std::ranges::count(isr.view(), state.leader.value) == 0) return;
        if (!state.was_moved) state.replicas = std::max<std::int32_t>(state.replicas, isr.count);
        // A leader counts the changes that it asked for, not those after a broker is fenced.
        const bool was_proposed =
            state.proposed && std::ranges::is_permutation(state.proposed->view(), isr.view());
        if (was_proposed) state.proposed.reset();
        if (was_proposed && !is_before())
            add(broker(state.leader), name, std::string(replica_manager), 1);
        count_replicas();
    }
    void on(const trace::IsrProposed& fact) { partitions_[fact.partition].proposed = fact.isr; }
    void on(const trace::IsrShrunk& fact) { on_isr(fact.partition, fact.isr, "IsrShrinksPerSec"); }
    void on(const trace::IsrExpanded& fact) {
        on_isr(fact.partition, fact.isr, "IsrExpandsPerSec");
    }
    void on(const trace::ReassignmentStarted& fact) {
        partitions_[fact.partition].was_moved = true;
    }
    void on(const trace::ReassignmentEnded& fact) {
        PartitionState& state = partitions_[fact.partition];
        state.was_moved = true;
        state.replicas = fact.replicas.count;
        state.in_sync = fact.isr.count;
        state.min_isr = std::min(state.min_isr, state.replicas);
        count_replicas();
    }
    void on(const trace::TopicDeleted& fact) {
        std::erase_if(partitions_, [&](const auto& one) { return one.first.topic == fact.topic; });
        count_replicas();
    }
    void on(const trace::BatchSent& fact) { counts_[{event_->node, fact.batch}] = fact.count; }
    void on(const trace::BatchRetried& fact) {
        add(here(), "record-retry-total", producer(), counts_[{event_->node, fact.batch}]);
    }
    void on(const trace::BatchFailed& fact) {
        add(here(), "record-error-total", producer(), fact.count);
    }
    void on(const trace::RecordPolled& fact) {
        positions_[{event_->node, fact.partition}] = fact.offset + fact.count;
        note_lag(event_->node);
    }
    void on(const trace::PartitionRevoked& fact) {
        if (positions_.erase({event_->node, fact.partition}) > 0) note_lag(event_->node);
    }
    void on(const trace::NodeCrashed&) { end_process(); }
    void on(const trace::NodeStopped&) { end_process(); }
    void on(const trace::NodePaused&) { silent_.insert(here()); }
    void on(const trace::NodeResumed&) { report_again(); }
    void on(const trace::LeaderStarted&) { report_again(); }
    void report_again() {
        if (silent_.erase(here()) > 0) count_replicas();
    }
    /// A consumer moves past a marker without polling it.
    void on(const trace::MarkerAppended& fact) {
        const bool aborts = !fact.commit && fact.first_offset >= core::Offset{0};
        skips_[{fact.partition, fact.offset}] = fact.offset + 1;
        if (aborts) skips_[{fact.partition, fact.first_offset}] = fact.offset + 1;
    }
    void end_process() {
        silent_.insert(here());
        if (std::erase_if(positions_,
                          [&](const auto& one) { return one.first.first == event_->node; }) > 0)
            note_lag(event_->node);
    }
    void on(const trace::HwAdvanced& fact) {
        if (fact.role != trace::Role::leader) return;
        ends_[fact.partition] = fact.hw;
        for (const auto& [reader, position] : positions_)
            if (reader.second == fact.partition) note_lag(reader.first);
    }
    void on(const trace::GroupRebalanced&) {
        if (is_before()) return;
        add(here(), "group-completed-rebalance-count",
            "kafka.server:type=group-coordinator-metrics", 1);
    }
    template <class Other>
    void on(const Other&) {}

    bool is_before() const { return event_->time < core::Instant{}; }
    std::string producer() const {
        return fmt::format("kafka.producer:type=producer-metrics,client-id={}", here());
    }

    static constexpr std::string_view replica_manager = "kafka.server:type=ReplicaManager";

    const Explainable& what_;
    const trace::NameTable& names_;
    const trace::Event* event_ = nullptr;
    std::map<trace::Partition, PartitionState> partitions_;
    std::map<std::pair<trace::Name, trace::BatchNumber>, std::int32_t> counts_;
    std::map<std::pair<trace::Name, trace::Partition>, core::Offset> positions_;
    std::map<trace::Partition, core::Offset> ends_;
    std::map<std::pair<trace::Partition, core::Offset>, core::Offset> skips_;
    std::string controller_;        ///< that held the last election
    std::set<std::string> silent_;  ///< nodes that are down or paused
    std::map<std::pair<std::string, std::string>, std::size_t> places_;
    std::vector<MetricMove> gauges_;
};

void Gauges::set(std::string node, std::string_view name, std::string mbean, std::int64_t value) {
    if (node.empty()) return;
    const auto [at, is_new] = places_.try_emplace({node, std::string(name)}, gauges_.size());
    if (is_new)
        gauges_.push_back(
            {.node = std::move(node), .name = std::string(name), .mbean = std::move(mbean)});
    MetricMove& gauge = gauges_[at->second];
    gauge.after = value;
    if (is_before()) gauge.before = gauge.highest = value;
    gauge.highest = std::max(gauge.highest, value);
}

/// The gauges that leaders and the controller work out from the state of all partitions.
void Gauges::count_replicas() {
    std::map<std::string, std::int64_t> behind, below;
    std::int64_t offline = 0;
    for (const scenario::Broker& known : what_.scenario.cluster.brokers)
        behind[known.id] = below[known.id] = 0;
    for (const auto& [partition, state] : partitions_) {
        if (state.leader == core::no_broker) ++offline;
        if (silent_.contains(broker(state.leader))) continue;
        if (state.in_sync < state.replicas && state.leader != core::no_broker)
            ++behind[broker(state.leader)];
        if (state.in_sync < state.min_isr && state.leader != core::no_broker)
            ++below[broker(state.leader)];
    }
    for (const auto& [leader, count] : behind)
        set(leader, "UnderReplicatedPartitions", std::string(replica_manager), count);
    for (const auto& [leader, count] : below)
        set(leader, "UnderMinIsrPartitionCount", std::string(replica_manager), count);
    set(controller_, "OfflinePartitionsCount", "kafka.controller:type=KafkaController", offline);
}

/// The largest lag among the partitions that the consumer still reads.
void Gauges::note_lag(trace::Name reader) {
    const std::string client(names_.text(reader));
    std::int64_t lag = 0;
    for (auto at = positions_.lower_bound({reader, {}});
         at != positions_.end() && at->first.first == reader; ++at) {
        while (skips_.contains({at->first.second, at->second}))
            at->second = skips_[{at->first.second, at->second}];
        lag = std::max<std::int64_t>(lag, ends_[at->first.second] - at->second);
    }
    set(client, "records-lag-max",
        fmt::format("kafka.consumer:type=consumer-fetch-manager-metrics,client-id={}", client),
        lag);
}

std::vector<MetricMove> Gauges::moved() {
    for (Place place = 0; place < what_.reader.size(); ++place) {
        const trace::Event event = what_.reader.at(place);
        event_ = &event;
        if (const auto* phase = std::get_if<trace::RunPhase>(&event.payload))
            if (phase->phase == trace::Phase::audit) break;
        std::visit([this](const auto& fact) { on(fact); }, event.payload);
    }
    std::erase_if(gauges_, [&](const MetricMove& gauge) {
        // Which gauges a real program has, only its library knows.
        if (what_.scenario.is_real(gauge.node)) return true;
        // Whoever reads is a few records behind now and then.
        const std::int64_t usual = gauge.name == "records-lag-max" ? 10 : 0;
        return gauge.highest - gauge.before <= usual && gauge.after == gauge.before;
    });
    return std::move(gauges_);
}

}  // namespace

std::vector<MetricMove> metric_moves(const Explainable& what) { return Gauges(what).moved(); }

}  // namespace brokerscope::sim::narrative
