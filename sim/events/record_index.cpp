#include "sim/events/record_index.h"

#include "core/base/assert.h"
#include "sim/events/batch_contents.h"
#include "sim/events/produce_queues.h"

#include <algorithm>
#include <ranges>
#include <type_traits>

namespace brokerscope::sim {

namespace trace = core::trace;

namespace {

/// The fields by which an event may name records, whatever its kind.
struct Mention {
    std::optional<std::int64_t> record, batch, base_offset, offset;
    std::optional<trace::Partition> partition;
    std::int64_t count = 1;
};

Mention mention_in(const trace::Event& event) {
    Mention mention;
    trace::visit_fields(event.payload, [&](std::string_view name, const auto& value) {
        using T = std::remove_cvref_t<decltype(value)>;
        if constexpr (std::is_same_v<T, trace::RecordNumber>) mention.record = value.value;
        if constexpr (std::is_same_v<T, trace::BatchNumber>)
            if (name == "batch") mention.batch = value.value;
        if constexpr (std::is_same_v<T, trace::Partition>) mention.partition = value;
        if constexpr (std::is_same_v<T, core::Offset>) {
            if (name == "base_offset") mention.base_offset = value.value;
            if (name == "offset") mention.offset = value.value;
        }
        if constexpr (std::is_same_v<T, std::int32_t>)
            if (name == "count") mention.count = value;
    });
    return mention;
}

}  // namespace

class RecordIndex::Impl {
public:
    void on_event(const trace::Event& event) {
        queues_.on_event(event);
        trace::visit_fact([&](const auto& fact) { on(event, fact); }, event.payload);
    }

    bool holds(const trace::Event& event, RecordId record) const {
        if (const auto* fact = std::get_if<trace::BatchAppended>(&event.payload))
            return is_in(find_stored(*fact, fact->base_offset), record, 0, fact->count);
        if (const auto* fact = std::get_if<trace::RecordPolled>(&event.payload))
            return is_in(find_stored(*fact, fact->batch_offset), record, fact->index, fact->count);
        if (const auto* fact = std::get_if<trace::BatchRecompressed>(&event.payload))
            return is_in(being_written(event, fact->partition, fact->content), record, 0,
                         fact->count);
        if (const auto* fact = std::get_if<trace::RecordsCompacted>(&event.payload))
            return in_log(event.node, fact->partition, fact->from, fact->to, record);
        if (const auto* fact = std::get_if<trace::AuditRead>(&event.payload))
            return in_epoch(fact->partition, fact->epoch, fact->base_offset,
                            fact->base_offset + fact->count, record);
        const Mention mention = mention_in(event);
        const std::int64_t number = record.number.value;
        if (mention.record)
            return event.node == record.client && number >= *mention.record &&
                   number < *mention.record + mention.count;
        if (mention.batch)
            return is_in(find(event.node, trace::BatchNumber{*mention.batch}), record, 0,
                         INT32_MAX);
        const auto first = mention.offset ? mention.offset : mention.base_offset;
        if (!mention.partition || !first) return false;
        const core::Offset from{*first};
        if (mention.count == 1)
            if (const auto polled = polled_at(event.node, *mention.partition, from))
                return *polled == record;
        return in_log(event.node, *mention.partition, from, from + mention.count, record);
    }

    /// Without an epoch: the latest batch with this content at this offset.
    std::optional<RecordId> record_at(trace::Partition partition, core::Offset base,
                                      trace::ContentHash content, std::int32_t index) const {
        if (const auto log = logs_.find(partition); log != logs_.end())
            for (const auto& [epoch, batches] : log->second | std::views::reverse)
                if (const auto at = batches.find(base);
                    at != batches.end() && at->second.content == content)
                    return record_in(at->second.batch, index);
        return record_in(latest_with(partition, content), index);
    }

    RecordId origin(RecordId record) const {
        const auto source = origins_.find(record);
        return source == origins_.end() ? record : source->second;
    }

private:
    using BatchIndex = std::uint32_t;
    static constexpr BatchIndex none = UINT32_MAX;

    struct Batch {
        trace::Name client;
        trace::ContentHash content;  ///< as last sent
        BatchContents records;
    };
    struct Stored {
        trace::ContentHash content;
        BatchIndex batch = none;
    };
    struct Request {
        trace::Name client;
        std::int32_t correlation_id = 0;
        trace::Partition partition;
        friend auto operator<=>(const Request&, const Request&) = default;
    };
    /// What the leader of each epoch wrote, by base offset.
    using Log = std::map<core::LeaderEpoch, std::map<core::Offset, Stored>>;
    /// A replica's leader epochs, by their first offset.
    using Epochs = std::map<core::Offset, core::LeaderEpoch>;
    using NodePartition = std::pair<trace::Name, trace::Partition>;

    /// A restarted client numbers its batches from 1 again.
    void on(const trace::Event& event, const trace::NodeStarted&) { numbered_.erase(event.node); }

    void on(const trace::Event& event, const trace::RecordSent& fact) {
        batches_[obtain(event.node, fact.batch)].records.add(
            {fact.record.value, fact.count, fact.index});
    }

    void on(const trace::Event& event, const trace::BatchSent& fact) {
        const BatchIndex sent = find(event.node, fact.batch);
        if (sent == none) return;
        requests_[{event.node, fact.correlation_id, fact.partition}].push_back(sent);
        batches_[sent].content = fact.content;
        latest_[{fact.content, fact.partition}] = sent;
    }

    void on(const trace::Event& event, const trace::BatchSplit& fact) {
        const BatchIndex whole = find(event.node, fact.batch);
        if (whole == none) return;
        BatchContents part = batches_[whole].records.part(fact.index, fact.count);
        batches_[obtain(event.node, fact.into)].records = std::move(part);
    }

    void on(const trace::Event& event, const trace::BatchRecompressed& fact) {
        recompressed_ = {fact.stored, being_written(event, fact.partition, fact.content)};
        if (recompressed_.batch != none)
            latest_.try_emplace({fact.stored, fact.partition}, recompressed_.batch);
    }

    void on(const trace::Event& event, const trace::BatchAppended& fact) {
        Epochs& epochs = epochs_[{event.node, fact.partition}];
        epochs.erase(epochs.lower_bound(fact.base_offset), epochs.end());
        if (epochs.empty() || epochs.rbegin()->second != fact.epoch)
            epochs.emplace(fact.base_offset, fact.epoch);

        auto& batches = logs_[fact.partition][fact.epoch];
        if (fact.role == trace::Role::follower) {
            // The batch is new only if its leader crashed before it could report the write.
            batches.try_emplace(fact.base_offset,
                                Stored{fact.content, latest_with(fact.partition, fact.content)});
            return;
        }
        const Stored recompressed = std::exchange(recompressed_, {});
        batches[fact.base_offset] =
            recompressed.batch != none && recompressed.content == fact.content
                ? recompressed
                : Stored{fact.content, being_written(event, fact.partition, fact.content)};
    }

    /// The leader names the request, which settles whose batch it has just appended.
    void on(const trace::Event& event, const trace::ProduceHandled& fact) {
        const auto request = requests_.find({fact.client, fact.correlation_id, fact.partition});
        if (request == requests_.end()) return;
        const bool is_written = fact.error == core::ErrorCode::none && !fact.duplicate;
        Stored* stored =
            is_written ? stored_on(event.node, fact.partition, fact.base_offset) : nullptr;
        std::vector<BatchIndex>& open = request->second;
        auto handled = stored != nullptr ? std::ranges::find(open, stored->batch) : open.end();
        if (handled == open.end()) --handled;
        if (stored != nullptr) stored->batch = *handled;
        open.erase(handled);
        if (open.empty()) requests_.erase(request);
    }

    /// The rest of a compacted batch has other bytes, but is still that batch.
    void on(const trace::Event& event, const trace::RecordsCompacted& fact) {
        const Stored* stored = stored_on(event.node, fact.partition, fact.batch_offset);
        if (stored != nullptr && stored->batch != none)
            latest_[{fact.left, fact.partition}] = stored->batch;
    }

    void on(const trace::Event&, const trace::TopicDeleted& fact) {
        std::erase_if(logs_, [&](const auto& log) { return log.first.topic == fact.topic; });
    }

    void on(const trace::Event& event, const trace::RecordPolled& fact) {
        polled_[{event.node, fact.partition}].push_back(
            {fact.offset, fact.count, fact.index, find_stored(fact, fact.batch_offset)});
    }

    void on(const trace::Event& event, const trace::RecordDerived& fact) {
        if (const auto source = polled_at(event.node, fact.partition, fact.offset))
            origins_[{event.node, fact.record}] = origin(*source);
    }

    template <class Other>
    void on(const trace::Event&, const Other&) {}

    /// A batch of the client's current process.
    BatchIndex find(trace::Name client, trace::BatchNumber number) const {
        const auto life = numbered_.find(client);
        if (life == numbered_.end()) return none;
        const auto known = life->second.find(number);
        return known == life->second.end() ? none : known->second;
    }

    BatchIndex obtain(trace::Name client, trace::BatchNumber number) {
        const auto next = static_cast<BatchIndex>(batches_.size());
        const auto [at, fresh] = numbered_[client].try_emplace(number, next);
        if (fresh) batches_.push_back({.client = client});
        return at->second;
    }

    /// The latest batch with this content that was sent to the partition, or else to any other.
    BatchIndex latest_with(trace::Partition partition, trace::ContentHash content) const {
        auto at = latest_.find({content, partition});
        if (at == latest_.end()) at = latest_.lower_bound({content, {trace::Name{}, INT32_MIN}});
        return at != latest_.end() && at->first.first == content ? at->second : none;
    }

    /// The batch that the leader of `event` is writing.
    BatchIndex being_written(const trace::Event& event, trace::Partition partition,
                             trace::ContentHash content) const {
        for (const ProduceQueues::Request& one : queues_.candidates(event)) {
            const auto request = requests_.find({one.client, one.correlation_id, partition});
            if (request == requests_.end()) continue;
            for (const BatchIndex batch : request->second | std::views::reverse)
                if (batches_[batch].content == content) return batch;
        }
        return latest_with(partition, content);
    }

    /// `fact` has a partition, a leader epoch and a content. The content differs from the stored
    /// one after compaction, or if the topic was re-created.
    template <class Fact>
    BatchIndex find_stored(const Fact& fact, core::Offset base) const {
        if (const auto* batches = written_in(fact.partition, fact.epoch))
            if (const auto at = batches->find(base);
                at != batches->end() && at->second.content == fact.content)
                return at->second.batch;
        return latest_with(fact.partition, fact.content);
    }

    const std::map<core::Offset, Stored>* written_in(trace::Partition partition,
                                                     core::LeaderEpoch epoch) const {
        const auto log = logs_.find(partition);
        if (log == logs_.end()) return nullptr;
        const auto batches = log->second.find(epoch);
        return batches == log->second.end() ? nullptr : &batches->second;
    }

    /// The batch that starts at `base` in a broker's replica.
    Stored* stored_on(trace::Name broker, trace::Partition partition, core::Offset base) {
        const Epochs& epochs = epochs_[{broker, partition}];
        const auto next = epochs.upper_bound(base);
        if (next == epochs.begin()) return nullptr;
        auto& batches = logs_[partition][std::prev(next)->second];
        const auto at = batches.find(base);
        return at == batches.end() ? nullptr : &at->second;
    }

    std::optional<RecordId> record_in(BatchIndex batch, std::int32_t index) const {
        const std::int64_t number = batch == none ? 0 : batches_[batch].records.record_at(index);
        if (number == 0) return std::nullopt;
        return RecordId{batches_[batch].client, trace::RecordNumber{number}};
    }

    /// Is the record at one of `count` indexes of the batch, starting at `first`?
    bool is_in(BatchIndex batch, RecordId record, std::int64_t first, std::int64_t count) const {
        if (batch == none || batches_[batch].client != record.client) return false;
        const std::int32_t index = batches_[batch].records.index_of(record.number.value);
        return index >= 0 && index >= first && index < first + count;
    }

    /// The record that a consumer last received at this offset.
    std::optional<RecordId> polled_at(trace::Name consumer, trace::Partition partition,
                                      core::Offset offset) const {
        const auto polls = polled_.find({consumer, partition});
        if (polls == polled_.end()) return std::nullopt;
        for (const Polled& poll : polls->second | std::views::reverse)
            if (poll.offset <= offset && offset < poll.offset + poll.count)
                return record_in(poll.batch,
                                 poll.index + static_cast<std::int32_t>(offset - poll.offset));
        return std::nullopt;
    }

    /// Did the leader of `epoch` write the record at an offset in [from, to)?
    bool in_epoch(trace::Partition partition, core::LeaderEpoch epoch, core::Offset from,
                  core::Offset to, RecordId record) const {
        const auto* batches = written_in(partition, epoch);
        if (batches == nullptr) return false;
        auto at = batches->upper_bound(from);
        if (at != batches->begin()) --at;
        for (; at != batches->end() && at->first < to; ++at)
            if (is_in(at->second.batch, record, from - at->first, to - from)) return true;
        return false;
    }

    /// Is the record at an offset in [from, to) of the node's replica? For a node without one, the
    /// latest leader that wrote there decides.
    bool in_log(trace::Name node, trace::Partition partition, core::Offset from, core::Offset to,
                RecordId record) const {
        const auto own = epochs_.find({node, partition});
        const Epochs epochs = own != epochs_.end() ? own->second : latest_epochs(partition);
        for (auto at = epochs.begin(); at != epochs.end(); ++at) {
            const auto next = std::next(at);
            const core::Offset first = std::max(from, at->first);
            const core::Offset end = next == epochs.end() ? to : std::min(to, next->first);
            if (first < end && in_epoch(partition, at->second, first, end, record)) return true;
        }
        return false;
    }

    Epochs latest_epochs(trace::Partition partition) const {
        Epochs epochs;
        const auto log = logs_.find(partition);
        if (log == logs_.end()) return epochs;
        for (const auto& [epoch, batches] : log->second) {
            if (batches.empty()) continue;
            epochs.erase(epochs.lower_bound(batches.begin()->first), epochs.end());
            epochs.emplace(batches.begin()->first, epoch);
        }
        return epochs;
    }

    struct Polled {
        core::Offset offset;
        std::int32_t count = 0;
        std::int32_t index = 0;
        BatchIndex batch = none;
    };

    std::vector<Batch> batches_;
    std::map<trace::Name, std::map<trace::BatchNumber, BatchIndex>> numbered_;
    std::map<std::pair<trace::ContentHash, trace::Partition>, BatchIndex> latest_;
    // Not handled yet, oldest first. A restarted client uses the same correlation IDs again.
    std::map<Request, std::vector<BatchIndex>> requests_;
    ProduceQueues queues_;
    Stored recompressed_;  // about to be appended
    std::map<trace::Partition, Log> logs_;
    std::map<NodePartition, Epochs> epochs_;
    std::map<NodePartition, std::vector<Polled>> polled_;
    std::map<RecordId, RecordId> origins_;
};

RecordIndex::RecordIndex() = default;
RecordIndex::RecordIndex(const RecordIndex& other)
    : impl_(other.impl_ ? std::make_unique<Impl>(*other.impl_) : nullptr) {}
RecordIndex& RecordIndex::operator=(const RecordIndex& other) {
    if (this != &other) impl_ = other.impl_ ? std::make_unique<Impl>(*other.impl_) : nullptr;
    return *this;
}
RecordIndex::~RecordIndex() = default;

void RecordIndex::begin() {
    if (!impl_) impl_ = std::make_unique<Impl>();
}

void RecordIndex::on_event(const trace::Event& event) {
    if (impl_) impl_->on_event(event);
}

bool RecordIndex::holds(const trace::Event& event, trace::Name client, std::int64_t number) const {
    ASSERT(impl_ != nullptr, "the record index was not started");
    return impl_->holds(event, {client, trace::RecordNumber{number}});
}

std::optional<RecordId> RecordIndex::record_at(trace::Partition partition,
                                               core::Offset batch_offset,
                                               trace::ContentHash content,
                                               std::int32_t index) const {
    ASSERT(impl_ != nullptr, "the record index was not started");
    return impl_->record_at(partition, batch_offset, content, index);
}

RecordId RecordIndex::origin(RecordId record) const {
    return impl_ ? impl_->origin(record) : record;
}

}  // namespace brokerscope::sim
