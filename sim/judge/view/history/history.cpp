#include "sim/judge/view/history/history.h"

namespace brokerscope::sim {

std::uint64_t History::key_of(RecordId record) const {
    const auto own = keys.find(record.client);
    const auto number = static_cast<std::size_t>(record.number.value);
    return own != keys.end() && number < own->second.size() ? own->second[number] : 0;
}

core::ErrorCode History::retry_error(const ProducerView& producer, trace::EventId now) const {
    constexpr core::ErrorCode none = core::ErrorCode::none;
    for (const ProducerBatchView& batch : producer.batches)
        if (const auto error = retry_errors.value_or({producer.node, batch.partition}, now, none);
            error != none)
            return error;
    return none;
}

std::vector<RecordId> buffered_records(const ProducerView& producer) {
    std::vector<RecordId> records;
    for (const ProducerBatchView& batch : producer.batches)
        for (const RecordRun& run : batch.records.runs())
            for (std::int32_t i = 0; i < run.count; ++i)
                records.push_back({producer.node, trace::RecordNumber{run.first + i}});
    std::ranges::sort(records);
    return records;
}

}  // namespace brokerscope::sim
