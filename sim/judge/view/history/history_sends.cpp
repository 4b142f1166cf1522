// The history of producers, and of the messages that carry records. See history_writer.h.

#include "sim/judge/view/history/history_writer.h"

namespace brokerscope::sim {

class SendFold {
    using Step = History::Step;
    static constexpr core::ErrorCode unanswered = core::ErrorCode::unknown_server_error;

public:
    SendFold(HistoryWriter& writer, const trace::Event& event, const ClusterView& view)
        : writer_(writer), history_(writer.history_), event_(event), view_(view) {}

    void operator()(const trace::RecordMade& fact) {
        if (fact.key == 0) return;
        std::vector<std::uint64_t>& keys = history_.keys[event_.node];
        const auto number = static_cast<std::size_t>(fact.record.value);
        if (keys.size() <= number) keys.resize(number + 1);
        keys[number] = fact.key;
    }
    void operator()(const trace::RecordSent& fact) { add(Step::sent, fact.record, fact.count); }
    void operator()(const trace::RecordRefused& fact) {
        add(Step::failed, fact.record, fact.count, fact.error);
    }

    void operator()(const trace::BatchSent& fact) {
        if (const NodeView* broker = view_.node(fact.to))
            history_.believed_leaders.set({event_.node, fact.partition}, event_, broker->broker);
        if (writer_.scenario_.cluster.fixes.is_taken_out(core::Fix::kafka_19012))
            writer_.sent_to_.emplace(fact.content, fact.partition);
        end_wait(fact.content);
        const ProducerBatchView* own = batch(fact.batch);
        if (own == nullptr || fact.count <= 0) return;
        Cargo cargo{.partition = fact.partition,
                    .count = fact.count,
                    .attempt = fact.attempt,
                    .error = unanswered,
                    .content = fact.content};
        for (std::int32_t i = 0; i < std::min(cargo.count, Cargo::named_max); ++i)
            cargo.records.push_back({event_.node, trace::RecordNumber{own->records.record_at(i)}});
        auto& [time, all] = writer_.requests_[{event_.node, fact.to, fact.correlation_id}];
        // A new process uses the same correlation IDs again.
        if (std::exchange(time, event_.time) != event_.time) all.clear();
        all.push_back(std::move(cargo));
    }
    void operator()(const trace::BatchRetried& fact) {
        history_.retry_errors.set({event_.node, fact.partition}, event_, fact.error);
        add(Step::retried, batch(fact.batch), fact.error);
    }
    void operator()(const trace::BatchAcknowledged& fact) {
        history_.retry_errors.set({event_.node, fact.partition}, event_, core::ErrorCode::none);
        add(Step::acked, batch(fact.batch));
    }
    void operator()(const trace::BatchFailed& fact) {
        add(fact.outcome == trace::Outcome::failed ? Step::failed : Step::unknown,
            batch(fact.batch), fact.error);
    }
    void operator()(const trace::LeaderLearned& fact) {
        history_.believed_leaders.set({event_.node, fact.partition}, event_, fact.leader);
    }
    void operator()(const trace::NodeCrashed&) { end_process(); }
    void operator()(const trace::NodeStopped&) { end_process(); }

    void operator()(const trace::BatchAppended& fact) {
        if (fact.role != trace::Role::leader || fact.control) return;
        end_wait(fact.content);
        const History::Batch key{fact.partition, fact.base_offset, fact.epoch};
        if (fact.base_sequence.value >= 0) history_.sequences.try_emplace(key, fact.base_sequence);
        const auto [first, last] = writer_.sent_to_.equal_range(fact.content);
        if (first != last && std::none_of(first, last, [&](const auto& one) {
                return one.second == fact.partition;
            }))
            history_.strays[key] = first->second;
    }
    void operator()(const trace::BatchDeduplicated& fact) {
        history_.deduplicated.add(fact.partition, event_, fact.base_offset);
    }
    void operator()(const trace::ProduceAnswered& fact) {
        history_.produce_errors.set(fact.partition, event_, fact.error);
        const auto request =
            writer_.requests_.find({fact.client, event_.node, fact.correlation_id});
        if (request == writer_.requests_.end()) return;
        for (Cargo& cargo : request->second.second)
            if (cargo.partition == fact.partition) cargo.error = fact.error;
    }

    void operator()(const trace::ShareAcquired& fact) {
        const ReplicaView* leader = view_.replica(fact.partition, event_.node);
        if (leader == nullptr) return;
        Cargo cargo{.partition = fact.partition, .offset = fact.offset};
        for (std::size_t i = leader->log.lower_bound(fact.offset);
             i < leader->log.size() && leader->log[i].base < fact.offset + fact.count; ++i)
            if (const LogBatch& next = leader->log[i]; !next.control)
                load(cargo, next, std::max(fact.offset, next.base));
        cargo.count = std::min<std::int64_t>(cargo.count, fact.count);
        cargo.records.resize(std::min(cargo.records.size(), static_cast<std::size_t>(cargo.count)));
        if (!cargo.records.empty())
            writer_.acquired_[{event_.node, fact.client}].push_back(std::move(cargo));
    }
    void operator()(const trace::MessageSent& fact) {
        const bool is_request = fact.kind == trace::Kind::request;
        if (fact.api == core::ApiKey::fetch && !is_request && !fact.quiet) send_records(fact);
        if (fact.api == core::ApiKey::share_fetch && !is_request)
            if (auto cargo = writer_.acquired_.extract({fact.from, fact.to}))
                history_.cargo[fact.message] = std::move(cargo.mapped());
        if (fact.api != core::ApiKey::produce) return;
        const auto request =
            writer_.requests_.find({is_request ? fact.from : fact.to,
                                    is_request ? fact.to : fact.from, fact.correlation_id});
        if (request == writer_.requests_.end()) return;
        // A fault can respond in place of the broker. Its error is then not known, but it is one.
        history_.cargo[fact.message] = request->second.second;
        if (is_request) return;
        for (const Cargo& cargo : request->second.second) end_wait(cargo.content);
        writer_.requests_.erase(request);
    }
    void operator()(const trace::MessageDelivered& fact) {
        const auto all = history_.cargo.find(fact.message);
        const bool is_request = fact.kind == trace::Kind::request;
        const NodeView* receiver = view_.node(fact.to);
        if (all == history_.cargo.end() || receiver == nullptr ||
            (!is_request && (fact.api != core::ApiKey::fetch || receiver->registered)))
            return;
        for (std::size_t i = 0; i < all->second.size(); ++i) {
            if (is_request) {
                end_wait(all->second[i].content);
                writer_.waiting_[all->second[i].content] = history_.arrivals.size();
            }
            history_.arrivals.push_back({fact, i, event_.id, event_.time});
        }
    }
    void operator()(const trace::MessageLost& fact) {
        if (const MessageView* message = view_.message(fact.message))
            history_.lost.push_back({*message, event_.id, event_.time});
        if (const auto all = history_.cargo.find(fact.message); all != history_.cargo.end())
            for (const Cargo& cargo : all->second)
                writer_.fetched_.erase({fact.to, cargo.partition});
    }
    void operator()(const trace::PartitionAcquired& fact) { forget_fetched(fact.partition); }
    void operator()(const trace::PartitionRevoked& fact) {
        history_.fetch_resets.add({event_.node, fact.partition}, event_, {});
    }
    void operator()(const trace::PositionReset& fact) { forget_fetched(fact.partition); }

    template <class Fact>
    void operator()(const Fact&) {}

private:
    std::span<const ProducerBatchView> batches() const {
        const auto own = std::ranges::find(view_.producers(), event_.node, &ProducerView::node);
        return own == view_.producers().end() ? std::span<const ProducerBatchView>() : own->batches;
    }
    const ProducerBatchView* batch(trace::BatchNumber number) const {
        const auto all = batches();
        const auto found = std::ranges::lower_bound(all, number, {}, &ProducerBatchView::batch);
        return found != all.end() && found->batch == number ? &*found : nullptr;
    }

    void add(Step step, trace::RecordNumber first, std::int32_t count,
             core::ErrorCode error = core::ErrorCode::none) {
        history_.sends.add({event_.node, step}, event_, {{event_.node, first}, count, error});
    }
    void add(Step step, const ProducerBatchView* of,
             core::ErrorCode error = core::ErrorCode::none) {
        if (of == nullptr) return;
        for (const RecordRun& run : of->records.runs())
            add(step, trace::RecordNumber{run.first}, run.count, error);
    }

    void end_wait(trace::ContentHash content) {
        if (const auto known = writer_.waiting_.extract(content))
            history_.arrivals[known.mapped()].gone = event_.id;
    }
    void forget_fetched(trace::Partition partition) {
        writer_.fetched_.erase({event_.node, partition});
        history_.fetch_resets.add({event_.node, partition}, event_, {});
    }

    void end_process() {
        for (const ProducerBatchView& one : batches()) add(Step::dropped, &one);
        for (const PartitionView& one : view_.partitions()) {
            const History::ClientPartition key{event_.node, one.partition};
            if (history_.believed_leaders.latest(key, event_.id) == nullptr) continue;
            history_.believed_leaders.set(key, event_, core::no_broker);
            history_.retry_errors.set(key, event_, core::ErrorCode::none);
        }
    }

    /// Negative if `reader` does not read this partition.
    core::Offset next_wanted(const ReplicaView& leader, trace::Name reader) const {
        if (const ReplicaView* follower = view_.replica(leader.partition, reader))
            return follower->epoch == leader.epoch ? follower->log_end : core::Offset{-1};
        for (const ConsumedView& read : view_.consumed()) {
            if (read.node != reader || read.partition != leader.partition || !read.position)
                continue;
            const auto sent = writer_.fetched_.find({reader, leader.partition});
            return sent == writer_.fetched_.end() ? *read.position
                                                  : std::max(*read.position, sent->second);
        }
        return core::Offset{-1};
    }

    /// No event says which records a Fetch response has, but its size and the two ends' offsets do.
    void send_records(const trace::Message& message) {
        const NodeView* receiver = view_.node(message.to);
        const bool is_follower = receiver != nullptr && receiver->registered;
        std::int64_t bytes = message.bytes;
        for (const ReplicaView& leader : view_.replicas()) {
            if (leader.node != message.from || leader.role != ReplicaRole::leader) continue;
            const core::Offset from = next_wanted(leader, message.to);
            const core::Offset limit = is_follower ? leader.log_end : leader.hw;
            if (from < leader.log_start || from >= limit) continue;
            Cargo cargo{.partition = leader.partition, .offset = from};
            core::Offset end = from;
            for (std::size_t i = leader.log.lower_bound(from); i < leader.log.size(); ++i) {
                const LogBatch& next = leader.log[i];
                if (next.base >= limit || next.bytes > bytes) break;
                bytes -= next.bytes;
                if (!next.control) load(cargo, next, std::max(end, next.base));
                end = next.end();
            }
            if (cargo.records.empty()) continue;
            if (!is_follower) writer_.fetched_[{message.to, leader.partition}] = end;
            history_.cargo[message.message].push_back(std::move(cargo));
        }
    }

    void load(Cargo& cargo, const LogBatch& of, core::Offset from) const {
        cargo.count += of.end() - from;
        for (; from < of.end() && std::ssize(cargo.records) < Cargo::named_max; ++from) {
            const auto record = writer_.find_(cargo.partition, of, from);
            if (!record) return;
            cargo.records.push_back(*record);
        }
    }

    HistoryWriter& writer_;
    History& history_;
    const trace::Event& event_;
    const ClusterView& view_;
};

void HistoryWriter::note_send(const trace::Event& event, const ClusterView& view) {
    trace::visit_fact(SendFold(*this, event, view), event.payload);
}

}  // namespace brokerscope::sim
