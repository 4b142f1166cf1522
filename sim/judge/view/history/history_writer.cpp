#include "sim/judge/view/history/history_writer.h"

#include "sim/judge/view/records/batch_records.h"

namespace brokerscope::sim {

std::string reader_name(const scenario::Client& client) {
    const std::string group = client.consumer ? client.consumer->group() : "";
    return group.empty() ? client.id : group;
}

void HistoryWriter::apply(const trace::Event& event, const ClusterView& view) {
    note_send(event, view);
    note_work(event, view);
    note_group(event, view);
    note_control(event);
}

void HistoryWriter::note_group(const trace::Event& event, const ClusterView& view) {
    const trace::Payload& fact = event.payload;
    if (const auto* start = std::get_if<trace::GroupRebalancing>(&fact)) {
        history_.rebalances.add(start->group, event, *start);
    } else if (const auto* taken = std::get_if<trace::PartitionAcquired>(&fact)) {
        history_.owners.set({taken->group, taken->partition}, event, event.node);
    } else if (const auto* given = std::get_if<trace::PartitionRevoked>(&fact)) {
        if (history_.owners.value_or({given->group, given->partition}, event.id, {}) == event.node)
            history_.owners.set({given->group, given->partition}, event, {});
    } else if (const auto* sent = std::get_if<trace::MessageSent>(&fact)) {
        if (sent->kind == trace::Kind::request &&
            (sent->api == core::ApiKey::join_group || sent->api == core::ApiKey::heartbeat))
            history_.joins.set(event.node, event,
                               sent->api == core::ApiKey::join_group ? History::Join::waiting
                                                                     : History::Join::none);
    } else if (std::holds_alternative<trace::NodePaused>(fact) ||
               std::holds_alternative<trace::NodeResumed>(fact) ||
               std::holds_alternative<trace::NodeStarted>(fact)) {
        history_.frozen.set(event.node, event, std::holds_alternative<trace::NodePaused>(fact));
    } else if (std::holds_alternative<trace::NodeCrashed>(fact) ||
               std::holds_alternative<trace::NodeStopped>(fact)) {
        history_.joins.set(event.node, event, History::Join::none);
        for (const GroupView& group : view.groups())
            for (const GroupPartitionView& one : group.partitions)
                if (one.held_by == event.node)
                    history_.owners.set({group.group, one.partition}, event, {});
    }
}

void HistoryWriter::note_control(const trace::Event& event) {
    const trace::Payload& fact = event.payload;
    if (const auto* change = std::get_if<trace::TxnChanged>(&fact)) {
        history_.transactions.add(change->transactional_id, event, *change);
    } else if (const auto* vote = std::get_if<trace::VoteCast>(&fact)) {
        if (vote->granted && !vote->pre_vote) history_.votes.add(event.node, event, *vote);
    } else if (const auto* elected = std::get_if<trace::QuorumElected>(&fact)) {
        history_.quorum_leaders.add({}, event, {event.node, elected->epoch});
    } else if (const auto* batch = std::get_if<trace::MetadataAppended>(&fact)) {
        history_.metadata.add(event.node, event, {batch->base_offset, batch->count, batch->epoch});
    } else if (const auto* commit = std::get_if<trace::MetadataCommitted>(&fact)) {
        history_.metadata.add(event.node, event,
                              {commit->base_offset, commit->count, commit->epoch, true});
    }
}

StoredHistory::StoredHistory(const scenario::Scenario& scenario, const TraceStore& store,
                             HistoryWriter::RecordFinder find)
    : reader_(store), view_(store.names()), writer_(scenario, std::move(find)) {}

const History& StoredHistory::up_to(trace::EventId event) {
    reader_.read_on();
    for (; event != trace::no_event && place_ < reader_.size(); ++place_) {
        const trace::Event& next = reader_.at(place_);
        if (next.id > event) break;
        writer_.apply(next, view_);
        view_.apply(next);
    }
    return writer_.history();
}

}  // namespace brokerscope::sim
