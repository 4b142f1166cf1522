// Which polled record a consumer is working on. See trace_index_builder.h.

#include "sim/judge/trace/causes/trace_index_builder.h"

namespace brokerscope::sim {

/// The last poll that gave this record; a consumer works on what it polled lately.
const TraceIndexBuilder::Polled* TraceIndexBuilder::poll_of(trace::Partition partition,
                                                            core::Offset offset) {
    const auto& polls = polled_[{event_->node, partition}];
    for (std::size_t back = 1; back <= polls.size() && back <= 4096; ++back) {
        const Polled& poll = polls[polls.size() - back];
        if (poll.from <= offset && offset < poll.to) return &poll;
    }
    return nullptr;
}

void TraceIndexBuilder::on(const trace::RecordDerived& fact) {
    process(fact.partition, fact.offset, false);
    if (const Polled* poll = poll_of(fact.partition, fact.offset))
        index_.sources_[{event_->node, fact.record}] = {
            poll->identity, static_cast<std::int32_t>(fact.offset - poll->batch)};
}

}  // namespace brokerscope::sim
