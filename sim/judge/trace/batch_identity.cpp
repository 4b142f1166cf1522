#include "sim/judge/trace/batch_identity.h"

#include "sim/judge/trace/batch_identifier.h"

namespace brokerscope::sim {

namespace {

trace::ContentHash look_up_alias(const TraceIndex& index, trace::ContentHash key,
                                 trace::ContentHash content) {
    const trace::ContentHash identity = index.as_sent(key);
    return identity != key ? identity : index.as_sent(content);
}

}  // namespace

trace::ContentHash identity_of(const TraceIndex& index, const trace::Event& event) {
    const auto identify = [&](const auto& fact) {
        if constexpr (requires { fact.content; })
            return look_up_alias(index, BatchIdentifier::key_of(event.id), fact.content);
        else
            return trace::ContentHash{};
    };
    return trace::visit_fact(identify, event.payload);
}

trace::ContentHash identity_of(const TraceIndex& index, trace::Partition partition,
                               core::Offset base, core::LeaderEpoch epoch,
                               trace::ContentHash content) {
    return look_up_alias(index, BatchIdentifier::key_of(partition, base, epoch, content), content);
}

}  // namespace brokerscope::sim
