#pragma once
// I-txn: a coordinator never takes back a decision or an epoch, also across a failover, and
// completes a transaction only when each of its partitions has the marker.

#include "core/trace/events.h"
#include "sim/events/transaction_states.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace brokerscope::sim {

class TransactionDecisions {
public:
    explicit TransactionDecisions(const core::trace::NameTable& names) : names_(names) {}

    /// What is wrong with this event, if anything.
    std::optional<std::string> on_event(const core::trace::Event& event);

private:
    struct Known {
        core::trace::TxnChanged last;
        std::set<core::trace::Partition> partitions;
        /// The last change that is known to be replicated, if `last` was only loaded.
        std::optional<core::trace::TxnChanged> replicated;
        /// The coordinator that has loaded `last`, and the partitions that it found. They may not
        /// be replicated either.
        core::trace::Name loader = {};
        std::set<core::trace::Partition> loaded = {};
    };
    std::optional<std::string> on_change(Known& known, const core::trace::TxnChanged& change);

    const core::trace::NameTable& names_;
    TransactionStates states_;
    std::map<core::trace::Name, Known> ids_;
    /// Since the producer's transaction was prepared: where a commit or abort marker was appended.
    std::map<core::ProducerId, std::set<std::pair<core::trace::Partition, bool>>> markers_;
    std::set<core::trace::Name> deleted_topics_;
};

}  // namespace brokerscope::sim
