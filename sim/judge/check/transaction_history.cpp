#include "sim/judge/check/transaction_history.h"

#include "sim/events/dispatch.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

bool can_change_transaction(core::ApiKey api) {
    using enum core::ApiKey;
    return api == produce || api == add_partitions_to_txn || api == add_offsets_to_txn ||
           api == txn_offset_commit || api == end_txn || api == write_txn_markers;
}

}  // namespace

void TransactionHistory::on_event(const trace::Event& event) {
    is_used_ |= std::holds_alternative<trace::TxnChanged>(event.payload) ||
                std::holds_alternative<trace::TxnBegun>(event.payload);
    if (!is_used_) return;
    visit_handled(event.payload,
                  [&](const auto& fact) -> decltype(this->on(event, fact)) { on(event, fact); });
}

TransactionIndex TransactionHistory::open_in(trace::Name client,
                                             std::optional<core::ProducerId> producer) const {
    const auto open = open_.find(client);
    if (open == open_.end()) return no_transaction;
    for (const TransactionIndex index : open->second | std::views::reverse)
        if (!producer || all_[index].as.producer_id == *producer) return index;
    return no_transaction;
}

TransactionIndex TransactionHistory::find(trace::Name client, std::int64_t number) const {
    if (const auto open = open_.find(client); open != open_.end())
        for (const TransactionIndex index : open->second)
            if (all_[index].as.transaction == number) return index;
    return no_transaction;
}

const TransactionHistory::Marker* TransactionHistory::marker_at(const Place& place) const {
    const auto found = markers_.find(place);
    return found == markers_.end() ? nullptr : &found->second;
}

TransactionIndex TransactionHistory::offsets_at(const Place& place) const {
    const auto found = offsets_.find(place);
    return found == offsets_.end() ? no_transaction : found->second;
}

bool TransactionHistory::has_marker_of_same_epoch(const Transaction& transaction) const {
    return same_epoch_.contains({transaction.as.producer_id, transaction.as.producer_epoch});
}

trace::EventId TransactionHistory::last_marker_of(core::ProducerId producer) const {
    const auto last = last_markers_.find(producer);
    return last == last_markers_.end() ? trace::EventId{0} : last->second;
}

trace::EventId TransactionHistory::first_unanswered(trace::Name node) const {
    const auto outlived = outlived_.find(node);
    trace::EventId first = outlived == outlived_.end() ? trace::no_event : outlived->second;
    for (const auto& [request, sent] : unanswered_)
        if (std::get<0>(request) == node) first = std::min(first, sent);
    return first;
}

void TransactionHistory::on(const trace::Event& event, const trace::TxnBegun& fact) {
    std::vector<TransactionIndex>& open = open_[event.node];
    std::erase_if(open, [&](TransactionIndex index) {
        return all_[index].as.producer_id == fact.producer_id;
    });
    open.push_back(static_cast<TransactionIndex>(all_.size()));
    all_.push_back({.client = event.node, .as = fact, .begun = event.id});
}

void TransactionHistory::on(const trace::Event& event, const trace::TxnOffsetSent& fact) {
    const TransactionIndex index = find(event.node, fact.transaction);
    if (index == no_transaction) return;
    all_[index].offsets.push_back(fact);
    senders_[{all_[index].as.producer_id, fact.partition, fact.offset}] = index;
}

void TransactionHistory::on(const trace::Event& event, const trace::TxnEnding& fact) {
    const TransactionIndex index = find(event.node, fact.transaction);
    if (index != no_transaction && fact.commit)
        all_[index].commit_asked = std::min(all_[index].commit_asked, event.id);
}

void TransactionHistory::on(const trace::Event& event, const trace::TxnEnded& fact) {
    const TransactionIndex index = find(event.node, fact.transaction);
    if (index == no_transaction) return;
    all_[index].ended = event.id;
    all_[index].is_committed = fact.commit;
    std::erase(open_[event.node], index);
    if (!outlived_.contains(event.node))
        if (const trace::EventId sent = first_unanswered(event.node); sent != trace::no_event)
            outlived_.emplace(event.node, sent);
}

void TransactionHistory::on(const trace::Event& event, const trace::TxnFailed& fact) {
    const TransactionIndex index = find(event.node, fact.transaction);
    if (index != no_transaction) all_[index].has_failed = true;
}

void TransactionHistory::on(const trace::Event& event, const trace::TxnChanged& fact) {
    states_.on_change(event, fact);
}

void TransactionHistory::on(const trace::Event&, const trace::TxnOpened& fact) {
    if (fact.role == trace::Role::leader)
        opened_[{fact.partition, fact.producer_id, fact.first_offset}] = fact.producer_epoch;
}

void TransactionHistory::on(const trace::Event&, const trace::BatchAppended& fact) {
    last_appended_ = {fact.partition, fact.base_offset, fact.content};
}

void TransactionHistory::on(const trace::Event&, const trace::TxnOffsetStored& fact) {
    const auto sender = senders_.find({fact.producer_id, fact.partition, fact.offset});
    if (sender != senders_.end()) offsets_[last_appended_] = sender->second;
}

void TransactionHistory::on(const trace::Event& event, const trace::MarkerAppended& fact) {
    const bool is_new =
        markers_.try_emplace({fact.partition, fact.offset, fact.content}, Marker{fact, event.id})
            .second;
    if (is_new) last_markers_[fact.producer_id] = event.id;
    const auto opened = opened_.find({fact.partition, fact.producer_id, fact.first_offset});
    if (is_new && opened != opened_.end() && opened->second == fact.producer_epoch)
        same_epoch_.emplace(fact.producer_id, fact.producer_epoch);
}

void TransactionHistory::on(const trace::Event& event, const trace::NodeStarted&) {
    open_.erase(event.node);
}

void TransactionHistory::on(const trace::Event& event, const trace::MessageSent& fact) {
    constexpr std::int16_t end_txn_with_bump = 5;
    if (fact.kind != trace::Kind::request || !can_change_transaction(fact.api)) return;
    if (fact.api == core::ApiKey::write_txn_markers)
        marker_senders_.try_emplace(fact.from, event.id);
    else if (!open_.contains(fact.from))
        return;
    if (fact.api == core::ApiKey::add_partitions_to_txn ||
        fact.api == core::ApiKey::add_offsets_to_txn ||
        (fact.api == core::ApiKey::end_txn && fact.version < end_txn_with_bump))
        old_clients_.insert(fact.from);
    unanswered_.try_emplace({fact.from, fact.connection, fact.correlation_id}, event.id);
}

void TransactionHistory::on(const trace::Event&, const trace::MessageDelivered& fact) {
    if (fact.kind == trace::Kind::response && can_change_transaction(fact.api))
        unanswered_.erase({fact.to, fact.connection, fact.correlation_id});
}

}  // namespace brokerscope::sim
