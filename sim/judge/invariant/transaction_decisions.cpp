#include "sim/judge/invariant/transaction_decisions.h"

#include <fmt/format.h>

#include <variant>

namespace brokerscope::sim {

namespace trace = core::trace;
using trace::TxnState;

std::optional<std::string> TransactionDecisions::on_event(const trace::Event& event) {
    if (const auto* change = std::get_if<trace::TxnChanged>(&event.payload)) {
        if (!states_.on_change(event, *change)) return std::nullopt;
        Known& known =
            ids_.try_emplace(change->transactional_id, Known{*change, {}, {}}).first->second;
        // A coordinator loads its log up to the end, not the high watermark
        // (TransactionStateManager.loadTransactionMetadata), so its successor may know less.
        const bool is_loaded = change->cause == trace::TxnCause::loaded;
        known.loader = is_loaded ? event.node : trace::Name{};
        std::set<trace::Partition> loaded = std::exchange(known.loaded, {});
        if (!is_loaded) {
            known.replicated.reset();
            known.partitions.merge(loaded);
        } else if (!known.replicated) {
            known.replicated = known.last;
        } else if (known.replicated->state == change->state &&
                   known.replicated->producer_epoch == change->producer_epoch) {
            known.last = *known.replicated;
            if (!states_.unfinished().contains(change->transactional_id)) known.partitions.clear();
        }
        std::optional<std::string> fault = on_change(known, *change);
        known.last = *change;
        if (change->state == TxnState::dead) ids_.erase(change->transactional_id);
        return fault;
    }
    if (const auto* added = std::get_if<trace::TxnPartitionAdded>(&event.payload)) {
        const auto known = ids_.find(added->transactional_id);
        if (known != ids_.end() && states_.unfinished().contains(known->first) &&
            known->second.last.producer_epoch == added->producer_epoch)
            (event.node == known->second.loader ? known->second.loaded : known->second.partitions)
                .insert(added->partition);
    } else if (const auto* marker = std::get_if<trace::MarkerAppended>(&event.payload)) {
        if (marker->role == trace::Role::leader)
            markers_[marker->producer_id].emplace(marker->partition, marker->commit);
    } else if (const auto* deleted = std::get_if<trace::TopicDeleted>(&event.payload)) {
        deleted_topics_.insert(deleted->topic);
    }
    return std::nullopt;
}

std::optional<std::string> TransactionDecisions::on_change(Known& known,
                                                           const trace::TxnChanged& change) {
    const trace::TxnChanged& last = known.last;
    const std::string_view id = names_.text(change.transactional_id);
    if (change.producer_id == last.producer_id && change.producer_epoch < last.producer_epoch)
        return fmt::format("the producer epoch of {} went back from {} to {}", id,
                           last.producer_epoch.value, change.producer_epoch.value);
    if (change.state == last.state) return std::nullopt;
    const bool commits = last.state == TxnState::prepare_commit;
    if (!commits && last.state != TxnState::prepare_abort) {
        const bool prepares =
            change.state == TxnState::prepare_commit || change.state == TxnState::prepare_abort;
        if (prepares) markers_.erase(change.producer_id);
        if (prepares || last.state != TxnState::ongoing) return std::nullopt;
        return fmt::format("{} went from Ongoing to {} without a decision", id,
                           name_of(change.state));
    }
    const std::set<trace::Partition> partitions = std::exchange(known.partitions, {});
    if (change.state != (commits ? TxnState::complete_commit : TxnState::complete_abort))
        return fmt::format("{} went from {} to {}", id, name_of(last.state), name_of(change.state));
    for (const trace::Partition partition : partitions)
        if (!markers_[last.producer_id].contains({partition, commits}) &&
            !deleted_topics_.contains(partition.topic))
            return fmt::format("{} reached {}, but {}/{} got no {} marker", id,
                               name_of(change.state), names_.text(partition.topic), partition.index,
                               commits ? "commit" : "abort");
    return std::nullopt;
}

}  // namespace brokerscope::sim
