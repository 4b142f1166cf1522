#pragma once
// How an idempotent producer can write a batch twice, with no fault of anybody.
//
//   batch 1 ──▶ refused for good                         a gap: the producer takes a new epoch
//   batch 2 ──▶ written, its answer is on its way or lost     and numbers batch 2 anew
//   batch 2 ──▶ written again: by its new number nobody can recognise it
//
// A gap is also left where a leader took batch 2 for the first of an unknown producer, and batch 1
// comes too late. Kafka's producer does not wait until nothing is in flight
// (TransactionManager.handleFailedBatch, bumpIdempotentProducerEpoch).

#include "sim/judge/guarantee/circumstances.h"

#include <map>
#include <set>
#include <utility>

namespace brokerscope::sim {

class RenumberingFinder {
public:
    void on_event(const trace::Event& event, Circumstances& circumstances);

private:
    using Producer = std::pair<trace::Partition, core::ProducerId>;
    /// By which a leader knows a producer's batch.
    struct Numbers {
        core::ProducerEpoch epoch;
        core::Sequence sequence;
        friend auto operator<=>(const Numbers&, const Numbers&) = default;
    };
    /// The first batch of a producer's present epoch in a partition, and the last.
    struct Written {
        Numbers first;
        Numbers last;
        trace::EventId since;  ///< that wrote `first`
    };

    void on_written(const trace::Event& event, const trace::BatchAppended& batch,
                    Circumstances& circumstances);
    void on_out_of_order(const trace::Event& event, const trace::BatchRejected& refused,
                         Circumstances& circumstances);
    void on_failed(trace::Name client, const trace::BatchFailed& failed);
    void on_sent(const trace::Event& event, const trace::BatchSent& sent,
                 Circumstances& circumstances);

    std::map<trace::Name, int> starts_;
    std::map<Producer, Written> written_;
    /// The same for its earlier epochs.
    std::map<std::pair<Producer, core::ProducerEpoch>, Written> written_before_;
    /// Batches without an outcome, as they were sent last.
    std::map<std::pair<trace::Name, trace::BatchNumber>, trace::BatchSent> sent_;
    /// The last epoch in which the producer left a gap.
    std::map<Producer, core::ProducerEpoch> gap_in_;
    /// What batches were called before the epoch that came for a gap.
    std::set<std::pair<Producer, Numbers>> renumbered_;
};

}  // namespace brokerscope::sim
