#include "sim/experiment/explain/trail.h"

#include "sim/events/record_index.h"
#include "sim/experiment/explain/contains.h"

#include <algorithm>
#include <tuple>

namespace brokerscope::sim::narrative {

namespace {

/// Follows one record.
class RecordFollower {
public:
    RecordFollower(Trail& trail, std::size_t record) : trail_(trail), record_(record) {}

    void expect_at(const Placement& placement) { placements_.push_back(placement); }
    void on_event(Place place, const trace::Event& event) {
        place_ = place;
        node_ = event.node;
        std::visit([this](const auto& fact) { on(fact); }, event.payload);
    }

private:
    /// The record's position in a batch.
    struct Slot {
        trace::Partition partition;
        std::int32_t index = 0;
    };
    using RequestAt = std::pair<trace::Name, std::int32_t>;  // broker, correlation ID

    Fate& fate() { return trail_.fates[record_]; }
    bool is_sender() { return node_ == fate().id.client; }
    bool includes(trace::RecordNumber first, std::int64_t count) {
        return is_sender() && first <= fate().id.number && fate().id.number < first + count;
    }
    void touch(core::Offset offset = core::Offset{-1}) {
        fate().first = std::min(fate().first, place_);
        trail_.touches.push_back({place_, record_, offset});
    }
    void touch_if(bool condition) {
        if (condition) touch();
    }
    const Slot* slot(trace::BatchNumber batch) {
        const auto at = batches_.find(batch);
        return is_sender() && at != batches_.end() ? &at->second : nullptr;
    }
    const Placement* placed(trace::Partition partition, core::Offset from, std::int64_t count,
                            core::LeaderEpoch epoch) const {
        for (const Placement& at : placements_)
            if (at.partition == partition && at.epoch == epoch && from <= at.offset &&
                at.offset < from + count)
                return &at;
        return nullptr;
    }
    template <class Fact>
    const Slot* request_of(const Fact& fact) {
        const auto at = delivered_.find({node_, fact.correlation_id});
        const bool is_ours = fact.client == fate().id.client && at != delivered_.end() &&
                             at->second.partition == fact.partition;
        return is_ours ? &at->second : nullptr;
    }
    /// Touches an event of a consumer whose last poll of that offset returned the record.
    bool touch_polled(trace::Partition partition, core::Offset offset) {
        // An application can also take it from the table in which another one has stored it.
        const bool is_stored = !readers_.contains(node_) &&
                               std::ranges::any_of(polled_,
                                                   [&](const auto& one) {
                                                       return std::get<1>(one) == partition &&
                                                              std::get<2>(one) == offset;
                                                   }) &&
                               placements_.size() == 1;
        if (!polled_.contains({node_, partition, offset}) && !is_stored) return false;
        touch(offset);
        return true;
    }

    void on(const trace::NodeStarted&) {
        if (!is_sender()) return;
        // Batch numbers and correlation IDs start over, also those of a request that never left.
        batches_.clear();
        leaving_.clear();
    }
    void on(const trace::RecordMade& fact) {
        if (!includes(fact.record, 1)) return;
        fate().has_key = fact.key != 0;
        touch();
    }
    void on(const trace::RecordSent& fact) {
        if (!includes(fact.record, fact.count)) return;
        const auto index = static_cast<std::int32_t>(fact.index + (fate().id.number - fact.record));
        batches_[fact.batch] = {fact.partition, index};
        fate().partition = fact.partition;
        fate().last_send = place_;
        ++fate().sends;
        touch();
    }
    void on(const trace::BatchSplit& fact) {
        const Slot* in = slot(fact.batch);
        if (in == nullptr || in->index < fact.index || in->index >= fact.index + fact.count) return;
        batches_[fact.into] = {in->partition, in->index - fact.index};
        touch();
    }
    void on(const trace::BatchSent& fact) {
        const Slot* in = slot(fact.batch);
        if (in == nullptr) return;
        leaving_[{fact.to, fact.correlation_id}] = *in;
        ++fate().attempts;
        touch();
    }
    void on(const trace::BatchAcknowledged& fact) {
        const Slot* in = slot(fact.batch);
        if (in == nullptr) return;
        fate().acknowledged = true;
        touch(fact.base_offset < core::Offset{0} ? fact.base_offset : fact.base_offset + in->index);
    }
    void on(const trace::BatchRetried& fact) { touch_if(slot(fact.batch) != nullptr); }
    void on(const trace::BatchFailed& fact) { touch_if(slot(fact.batch) != nullptr); }
    void on(const trace::RecordRefused& fact) { touch_if(includes(fact.record, fact.count)); }
    void on(const trace::AlarmRaised& fact) { touch_if(includes(fact.record, fact.count)); }
    void on(const trace::CallMade& fact) { touch_if(includes(fact.record, 1)); }
    void on(const trace::CallAnswered& fact) {
        if (!includes(fact.record, 1)) return;
        fate().acknowledged = fate().acknowledged || fact.error == core::ErrorCode::none;
        touch();
    }
    template <class Fact>
        requires requires(const Fact& fact) { RecordId{fact.client, fact.record}; }
    void on(const Fact& fact) {
        touch_if(RecordId{fact.client, fact.record} == fate().id);
    }

    void on(const trace::MessageSent& fact) {
        if (fact.api != core::ApiKey::produce) return;
        if (fact.kind == trace::Kind::response)
            return touch_if(awaited_.erase({fact.connection, fact.correlation_id}) > 0);
        const auto leaving = leaving_.find({fact.to, fact.correlation_id});
        if (fact.from != fate().id.client || leaving == leaving_.end()) return;
        in_flight_[fact.message] = leaving->second;
        awaited_.insert({fact.connection, fact.correlation_id});
        leaving_.erase(leaving);
        touch();
    }
    void on(const trace::MessageDelivered& fact) {
        unclaimed_.reset();
        arrived_.reset();
        if (fact.api != core::ApiKey::produce || fact.from != fate().id.client) return;
        // A restarted producer uses the same correlation IDs again.
        if (const auto ours = in_flight_.find(fact.message); ours != in_flight_.end())
            arrived_.emplace(fact.to, delivered_[{fact.to, fact.correlation_id}] = ours->second);
        else
            delivered_.erase({fact.to, fact.correlation_id});
    }

    void on(const trace::BatchAppended& fact) {
        if (fact.role == trace::Role::leader) {
            appended_ = {place_, fact.epoch, fact.producer_id};
            unclaimed_ = {fact.partition, fact.base_offset, fact.epoch};
            // A later leader has lost the record, so its markers are about other records.
            std::erase_if(written_by_, [&](const auto& write) {
                const Placement& at = write.first;
                return at.partition == fact.partition && at.offset >= fact.base_offset &&
                       at.epoch < fact.epoch;
            });
        }
        const Placement* at = placed(fact.partition, fact.base_offset, fact.count, fact.epoch);
        if (at == nullptr) return;
        if (fact.role == trace::Role::leader && fate().writes.size() < placements_.size())
            fate().writes.push_back(*at);
        else if (fact.role == trace::Role::leader)
            return;  // another batch, at an offset that the leader lost
        if (fact.role == trace::Role::leader) written_by_.emplace_back(*at, fact.producer_id);
        touch(at->offset);
    }
    void on(const trace::MarkerAppended& fact) {
        for (const auto& [at, producer] : written_by_) {
            if (fact.role != trace::Role::leader || at.partition != fact.partition ||
                producer != fact.producer_id || fact.first_offset < core::Offset{0} ||
                at.offset < fact.first_offset || at.offset > fact.offset)
                continue;
            aborted_[{at.partition, at.offset, at.epoch}] = !fact.commit;
            touch(at.offset);
        }
    }
    void on(const trace::ProduceHandled& fact) {
        const std::optional<Placement> last = std::exchange(unclaimed_, std::nullopt);
        const Slot* in = request_of(fact);
        if (in == nullptr) return;
        arrived_.reset();
        core::Offset offset = fact.base_offset + in->index;
        // A batch stays in the log if only the fsync after its append fails.
        if (fact.error == core::ErrorCode::kafka_storage_error && last &&
            last->partition == fact.partition)
            offset = last->offset + in->index;
        else if (fact.error != core::ErrorCode::none)
            return touch();
        if (!fact.duplicate) claim(fact.partition, offset);
        touch(offset);
    }
    /// A broker can crash in the write itself, before any event says whose batch it was.
    void on(const trace::NodeCrashed&) {
        const auto arrived = std::exchange(arrived_, std::nullopt);
        if (arrived && arrived->first == node_ && unclaimed_ &&
            unclaimed_->partition == arrived->second.partition)
            claim(unclaimed_->partition, unclaimed_->offset + arrived->second.index);
    }
    /// The last append has written the record.
    void claim(trace::Partition partition, core::Offset offset) {
        placements_.push_back({partition, offset, appended_.epoch});
        written_by_.emplace_back(placements_.back(), appended_.producer);
        fate().writes.push_back(placements_.back());
        trail_.touches.push_back({appended_.place, record_, offset});
    }
    void on(const trace::ProduceAnswered& fact) {
        if (const Slot* in = request_of(fact)) touch(fact.base_offset + in->index);
    }
    void on(const trace::TopicCreated& fact) {
        std::erase_if(written_by_,
                      [&](const auto& write) { return write.first.partition.topic == fact.topic; });
        std::erase_if(placements_, [&](const Placement& at) {
            return at.partition.topic == fact.topic && !fate().writes.empty();
        });
    }

    void on(const trace::RecordPolled& fact) {
        // Before the write, any poll may be of another record at its future offset.
        if (placements_.empty() || (placements_.front().partition == fact.partition &&
                                    fact.offset <= placements_.front().offset))
            readers_.insert(node_);
        std::erase_if(polled_, [&](const auto& earlier) {
            const auto& [node, partition, offset] = earlier;
            return node == node_ && partition == fact.partition && fact.offset <= offset &&
                   offset < fact.offset + fact.count;
        });
        const Placement* at = placed(fact.partition, fact.offset, fact.count, fact.epoch);
        if (at == nullptr) return;
        polled_.insert({node_, fact.partition, at->offset});
        fate().polled_by.push_back(node_);
        fate().polled_copies.emplace(at->partition, at->offset, at->epoch);
        touch(at->offset);
    }
    void on(const trace::RecordProcessed& fact) {
        if (touch_polled(fact.partition, fact.offset) && !fact.failed)
            fate().processed_by.insert(node_);
    }
    void on(const trace::RecordTaken& fact) { touch_polled(fact.partition, fact.offset); }
    void on(const trace::RecordEffect& fact) { touch_polled(fact.partition, fact.offset); }
    void on(const trace::RecordParked& fact) { touch_polled(fact.partition, fact.offset); }
    void on(const trace::RecordDerived& fact) {
        // Only an emitted record has been touched by now, by its `record.made`.
        if (!touch_polled(fact.partition, fact.offset))
            touch_if(includes(fact.record, 1) && fate().first != no_place);
    }
    void on(const trace::RecordRecognised& fact) { touch_polled(fact.partition, fact.offset); }
    void on(const trace::AuditRead& fact) {
        const Placement* at = placed(fact.partition, fact.base_offset, fact.count, fact.epoch);
        if (at == nullptr) return;
        if (aborted_[{at->partition, at->offset, at->epoch}])
            fate().is_aborted = true;
        else
            fate().readable.push_back(*at);
        touch(at->offset);
    }
    /// A fetch returns a whole batch, also its records below the log start offset.
    void on(const trace::AuditEnded& fact) {
        std::erase_if(fate().readable, [&](const Placement& at) {
            return at.partition == fact.partition && at.offset < fact.log_start_offset;
        });
    }
    template <class Other>
    void on(const Other&) {}

    Trail& trail_;
    std::size_t record_;
    Place place_ = 0;
    trace::Name node_;
    std::map<trace::BatchNumber, Slot> batches_;  // of the sender's current process
    std::map<RequestAt, Slot> leaving_;
    std::map<trace::MessageId, Slot> in_flight_;
    std::map<RequestAt, Slot> delivered_;
    std::optional<std::pair<trace::Name, Slot>> arrived_;  // in the last message, at this broker
    std::set<std::pair<trace::LinkId, std::int32_t>> awaited_;
    struct Append {
        Place place{};
        core::LeaderEpoch epoch;
        core::ProducerId producer;
    } appended_;                          // the last one by any leader
    std::optional<Placement> unclaimed_;  // its start, until an event says whose batch it was
    std::vector<Placement> placements_;
    std::set<trace::Name> readers_;  // that may have polled its offset
    std::vector<std::pair<Placement, core::ProducerId>> written_by_;
    std::map<std::tuple<trace::Partition, core::Offset, core::LeaderEpoch>, bool> aborted_;
    std::set<std::tuple<trace::Name, trace::Partition, core::Offset>> polled_;
};

void note_roles(const trace::Event& event, Trail& trail) {
    const auto joins = [&](trace::Name client, trace::Name group) {
        std::vector<trace::Name>& groups = trail.groups[client];
        if (!contains(groups, group)) groups.push_back(group);
    };
    if (const auto* leader = std::get_if<trace::LeaderStarted>(&event.payload))
        trail.replicas[leader->partition].insert(event.node);
    else if (const auto* follower = std::get_if<trace::FollowerStarted>(&event.payload))
        trail.replicas[follower->partition].insert(event.node);
    else if (const auto* member = std::get_if<trace::MemberJoined>(&event.payload))
        joins(member->client, member->group);
    else if (const auto* commit = std::get_if<trace::OffsetsCommitted>(&event.payload))
        joins(commit->client, commit->group);
}

}  // namespace

Trail follow_records(TraceReader& reader, const std::vector<RecordId>& records,
                     const std::optional<Placement>& found_at) {
    Trail trail;
    std::vector<RecordFollower> followers;
    for (const RecordId& record : records) {
        followers.emplace_back(trail, trail.fates.size());
        trail.fates.push_back({.id = record, .label = to_string(record, reader.names())});
    }
    if (found_at && !followers.empty()) followers.front().expect_at(*found_at);
    for (Place place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        note_roles(event, trail);
        for (RecordFollower& follower : followers) follower.on_event(place, event);
    }
    std::ranges::stable_sort(trail.touches, {}, &Touch::place);
    return trail;
}

std::vector<RecordId> outputs_of(TraceReader& reader, RecordId source, trace::Name topic) {
    RecordIndex index;
    index.begin();
    std::vector<RecordId> outputs;
    for (Place place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        index.on_event(event);
        const auto* sent = std::get_if<trace::RecordSent>(&event.payload);
        if (sent == nullptr || sent->partition.topic != topic) continue;
        for (std::int32_t i = 0; i < sent->count; ++i)
            if (const RecordId id{event.node, sent->record + i};
                id != source && index.origin(id) == source)
                outputs.push_back(id);
    }
    return outputs;
}

std::optional<RecordId> record_written_at(TraceReader& reader, trace::Partition partition,
                                          core::Offset offset, Place until) {
    RecordIndex index;
    index.begin();
    std::optional<trace::BatchAppended> batch;
    std::map<trace::Name, trace::BatchAppended> by_broker;
    for (Place place = 0; place < reader.size() && place <= until; ++place) {
        const trace::Event& event = reader.at(place);
        index.on_event(event);
        const auto* appended = std::get_if<trace::BatchAppended>(&event.payload);
        if (appended != nullptr && appended->partition == partition &&
            appended->base_offset <= offset && offset < appended->base_offset + appended->count) {
            by_broker[event.node] = *appended;
            if (appended->role == trace::Role::leader) batch = *appended;
        }
        // A former leader may be elected again, and commit what it wrote first.
        if (const auto* end = std::get_if<trace::HwAdvanced>(&event.payload);
            end != nullptr && end->role == trace::Role::leader && end->partition == partition &&
            end->hw > offset && by_broker.contains(event.node))
            batch = by_broker.at(event.node);
    }
    if (!batch) return std::nullopt;
    return index.record_at(partition, batch->base_offset, batch->content,
                           static_cast<std::int32_t>(offset - batch->base_offset));
}

}  // namespace brokerscope::sim::narrative
