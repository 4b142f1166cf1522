#pragma once
// Which transactions their coordinators have not finished, as events tell it.

#include "core/trace/events.h"

#include <map>
#include <set>
#include <utility>

namespace brokerscope::sim {

class TransactionStates {
public:
    /// False for a change that a replaced coordinator reports late.
    bool on_change(const core::trace::Event& event, const core::trace::TxnChanged& change) {
        using core::trace::TxnState;
        const core::trace::Name id = change.transactional_id;
        auto& [coordinator, producer] = coordinators_[id];
        // A successor that has not loaded the ID would give it a new producer ID.
        if (change.cause != core::trace::TxnCause::loaded && event.node != coordinator &&
            (replaced_.erase({id, event.node}) > 0 || producer == change.producer_id))
            return false;
        producer = change.producer_id;
        if (coordinator != event.node)
            replaced_.emplace(id, std::exchange(coordinator, event.node));
        if (change.state >= TxnState::ongoing && change.state <= TxnState::prepare_abort)
            unfinished_[id] = {change.state, event.id};
        else
            unfinished_.erase(id);
        return true;
    }

    struct State {
        core::trace::TxnState state = core::trace::TxnState::ongoing;
        core::trace::EventId event;
    };
    /// By transactional ID.
    const std::map<core::trace::Name, State>& unfinished() const { return unfinished_; }

private:
    struct Coordinator {
        core::trace::Name node;
        core::ProducerId producer = core::no_producer_id;
    };
    std::map<core::trace::Name, Coordinator> coordinators_;
    /// IDs with a former coordinator. It had at most one change in progress.
    std::set<std::pair<core::trace::Name, core::trace::Name>> replaced_;
    std::map<core::trace::Name, State> unfinished_;
};

}  // namespace brokerscope::sim
