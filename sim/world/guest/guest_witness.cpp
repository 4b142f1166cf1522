#include "sim/world/guest/guest_witness.h"

#include "core/protocol/coordinator_partition.h"
#include "core/protocol/groups/consumer_group_heartbeat.h"
#include "core/protocol/groups/find_coordinator.h"
#include "core/protocol/groups/join_group.h"
#include "core/protocol/groups/offset_commit.h"
#include "core/protocol/partitions/fetch.h"
#include "core/protocol/partitions/metadata.h"
#include "core/protocol/partitions/produce.h"
#include "core/protocol/repeated_partitions.h"
#include "core/protocol/share/share_fetch.h"
#include "core/protocol/share/share_group.h"
#include "core/protocol/transactions/init_producer_id.h"
#include "core/protocol/transactions/txn_offset_commit.h"
#include "core/record/control.h"
#include "core/record/record.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace brokerscope::sim {

namespace trace = core::trace;
using core::ApiKey;
using core::ErrorCode;

GuestWitness::GuestWitness(core::Env& env, GuestMemory& memory) : env_(env), memory_(memory) {
    // What a crash has left without an answer.
    while (!memory_.unanswered.empty()) on_closed(memory_.unanswered.begin()->first.link);
    memory_.batches.begin_life();
}

trace::Partition GuestWitness::partition(const std::string& name, const core::Uuid& id,
                                         std::int32_t index) {
    auto known = memory_.topics.find(id);
    if (known == memory_.topics.end() && !id.is_zero() && memory_.look_up_topic)
        if (std::string found = memory_.look_up_topic(id); !found.empty())
            known = memory_.topics.emplace(id, std::move(found)).first;
    const std::string& text = known == memory_.topics.end() ? name : known->second;
    const trace::Name topic = env_.tracer().intern(text);
    if (!memory_.topic_order.contains(topic)) {
        const std::vector<std::string>& declared = memory_.declared_topics;
        memory_.topic_order[topic] = {std::ranges::find(declared, text) - declared.begin(), text};
    }
    return {topic, index};
}

bool GuestWitness::on_request(GuestLink link, trace::Name broker, const core::SharedBytes& frame) {
    const auto header = core::decode_request_header(frame);
    if (!header) return false;
    const core::RequestHeader& head = header->header;
    const core::Api* api = core::find_api(head.api_key);
    if (api == nullptr || !api->has(head.api_version)) return false;
    switch (head.api_key) {
        case ApiKey::produce:
            on_produce({link, head.correlation_id}, broker, frame, *header);
            return false;
        case ApiKey::fetch: return on_fetch(link, frame, *header);
        case ApiKey::heartbeat: return true;
        case ApiKey::share_fetch: return readings_[link].brought_nothing;
        case ApiKey::share_group_heartbeat:
            note_group<core::ShareGroupHeartbeatRequest>(frame, *header);
            return false;
        case ApiKey::find_coordinator:
        case ApiKey::init_producer_id: note_transaction(frame, *header); return false;
        case ApiKey::txn_offset_commit: on_offsets(frame, *header); return false;
        case ApiKey::end_txn: on_end_txn({link, head.correlation_id}, frame, *header); return false;
        case ApiKey::join_group: note_group<core::JoinGroupRequest>(frame, *header); return false;
        case ApiKey::offset_commit:
            note_group<core::OffsetCommitRequest>(frame, *header);
            return false;
        case ApiKey::consumer_group_heartbeat:
            note_group<core::ConsumerGroupHeartbeatRequest>(frame, *header);
            return false;
        default: return false;
    }
}

template <class Request>
void GuestWitness::note_group(const core::SharedBytes& frame,
                              const core::DecodedHeader<core::RequestHeader>& header) {
    const auto body =
        core::decode_request_body<Request>(frame, header.body_at, header.header.api_version);
    if (!body || body->group_id.empty() || body->group_id == memory_.group) return;
    if (!memory_.group.empty()) {
        const bool joins = Request::api != ApiKey::offset_commit;
        if (joins && memory_.on_second_group)
            std::exchange(memory_.on_second_group, {})(body->group_id);
    } else if (memory_.read_topics.empty()) {
        memory_.group = body->group_id;
        memory_.is_share = Request::api == ApiKey::share_group_heartbeat;
        memory_.on_group(memory_.group);
    }
}

void GuestWitness::note_transaction(const core::SharedBytes& frame,
                                    const core::DecodedHeader<core::RequestHeader>& header) {
    const std::int16_t version = header.header.api_version;
    if (header.header.api_key == ApiKey::init_producer_id) {
        const auto body =
            core::decode_request_body<core::InitProducerIdRequest>(frame, header.body_at, version);
        if (!body || body->transactional_id.value_or("").empty()) return;
        if (!memory_.transactional_id) memory_.transactional_id = body->transactional_id;
        memory_.transaction_timeout_ms =
            std::max(memory_.transaction_timeout_ms, body->transaction_timeout_ms);
    } else if (!memory_.transactional_id) {
        constexpr std::int8_t transaction_key = 1;
        const auto body =
            core::decode_request_body<core::FindCoordinatorRequest>(frame, header.body_at, version);
        if (body && body->key_type == transaction_key)
            memory_.transactional_id =
                body->coordinator_keys.empty() ? body->key : body->coordinator_keys.front();
    }
}

void GuestWitness::on_offsets(const core::SharedBytes& frame,
                              const core::DecodedHeader<core::RequestHeader>& header) {
    const auto body = core::decode_request_body<core::TxnOffsetCommitRequest>(
        frame, header.body_at, header.header.api_version);
    if (!body) return;
    core::Tracer& tracer = env_.tracer();
    const std::int64_t number =
        transactions_.on_write(tracer, body->transactional_id, core::ProducerId{body->producer_id},
                               core::ProducerEpoch{body->producer_epoch});
    if (number == 0) return;
    for (const auto& topic : body->topics)
        for (const auto& offset : topic.partitions)
            tracer.emit(
                trace::TxnOffsetSent{number, tracer.intern(body->group_id),
                                     partition(topic.name, topic.topic_id, offset.partition_index),
                                     core::Offset{offset.committed_offset}});
}

void GuestWitness::on_end_txn(Asked asked, const core::SharedBytes& frame,
                              const core::DecodedHeader<core::RequestHeader>& header) {
    const auto body = core::decode_request_body<core::EndTxnRequest>(frame, header.body_at,
                                                                     header.header.api_version);
    if (body && transactions_.on_end(env_.tracer(), *body)) ending_[asked] = *body;
}

void GuestWitness::on_produce(Asked asked, trace::Name broker, const core::SharedBytes& frame,
                              const core::DecodedHeader<core::RequestHeader>& header) {
    auto body = core::decode_request_body<core::ProduceRequest>(frame, header.body_at,
                                                                header.header.api_version);
    if (!body) return;
    core::drop_repeated_partitions(*body);
    const bool is_answered = body->acks != 0;
    // 1 is less than all (-1), and nobody (0) is the least.
    const auto worth = [](std::int16_t acks) { return acks < 0 ? 2 : acks; };
    if (!memory_.acks || worth(body->acks) < worth(*memory_.acks)) memory_.acks = body->acks;
    std::vector<GuestBatch> sent;
    for (const auto& topic : body->topic_data) {
        for (const auto& data : topic.partition_data) {
            if (!data.records) continue;
            if (const auto& id = body->transactional_id) {
                const auto whole = core::BatchView::parse(data.records->view());
                if (whole && whole->is_transactional())
                    transactions_.on_write(env_.tracer(), *id, whole->producer_id(),
                                           whole->producer_epoch());
            }
            auto batch = memory_.batches.send(
                env_.tracer(), partition(topic.name, topic.topic_id, data.index), *data.records);
            if (!batch) continue;
            const auto view = core::BatchView::parse(batch->records.view());
            memory_.is_idempotent &= view->is_idempotent();
            if (!memory_.producer_id) memory_.producer_id = view->producer_id();
            memory_.has_several_producers |= memory_.producer_id != view->producer_id();
            env_.tracer().emit(trace::BatchSent{
                batch->partition, batch->number, batch->attempts, broker, asked.correlation_id,
                batch->contents.count(), static_cast<std::int32_t>(view->size()), batch->content,
                view->producer_id(), view->producer_epoch(), view->base_sequence()});
            if (is_answered)
                sent.push_back(*std::move(batch));
            else
                env_.tracer().emit(trace::BatchAcknowledged{
                    batch->partition, batch->number, core::Offset{-1}, batch->contents.count()});
        }
    }
    if (!sent.empty()) memory_.unanswered[asked] = std::move(sent);
}

bool GuestWitness::on_fetch(GuestLink link, const core::SharedBytes& frame,
                            const core::DecodedHeader<core::RequestHeader>& header) {
    const auto body = core::decode_request_body<core::FetchRequest>(frame, header.body_at,
                                                                    header.header.api_version);
    if (!body) return false;
    Reading& reading = readings_[link];
    const auto before = reading.positions;
    reading.reads_committed = body->isolation_level == 1;
    memory_.reads_uncommitted |= !reading.reads_committed;
    if (body->session_epoch <= 0) reading.positions.clear();
    for (const auto& topic : body->forgotten_topics_data)
        for (const std::int32_t index : topic.partitions)
            reading.positions.erase(partition(topic.topic, topic.topic_id, index));
    const trace::Name of_groups = env_.tracer().intern(core::offsets_topic);
    for (const auto& topic : body->topics)
        for (const auto& asked : topic.partitions) {
            const trace::Partition name = partition(topic.topic, topic.topic_id, asked.partition);
            // No producer has sent what lies there.
            if (name.topic != of_groups &&
                memory_.topic_order.at(name.topic).second != core::transaction_state_topic &&
                memory_.topic_order.at(name.topic).second != core::share_state_topic)
                reading.positions[name] = core::Offset{asked.fetch_offset};
        }
    std::vector<trace::Partition> moved;
    for (const auto& [name, from] : reading.positions) {
        memory_.read_topics.insert(name.topic);
        const auto next = next_.find(name);
        if (next == next_.end() || next->second != from) moved.push_back(name);
    }
    std::ranges::sort(moved, {}, [this](const trace::Partition& name) {
        return std::tie(memory_.topic_order.at(name.topic), name.index);
    });
    for (const trace::Partition name : moved) move_to(name, reading.positions.at(name));
    return reading.brought_nothing && reading.positions == before;
}

void GuestWitness::move_to(trace::Partition partition, core::Offset from) {
    core::Offset& next = next_.try_emplace(partition, core::Offset{-1}).first->second;
    if (next != from)
        env_.tracer().emit(
            trace::PositionReset{partition, next, from, env_.tracer().intern("seek")});
    next = from;
}

void GuestWitness::on_answer(GuestLink link, const core::FrameInfo& info,
                             const core::SharedBytes& frame) {
    switch (info.api) {
        case ApiKey::produce: on_produced({link, info.correlation_id}, info.version, frame); return;
        case ApiKey::fetch: on_fetched(link, info.version, frame); return;
        case ApiKey::end_txn:
            if (const auto request = ending_.extract({link, info.correlation_id}))
                if (const auto response =
                        core::decode_response<core::EndTxnResponse>(frame, info.version)) {
                    if (response->body.error_code == core::ErrorCode::none)
                        memory_.batches.end_transaction(
                            env_.tracer(), core::ProducerId{request.mapped().producer_id});
                    transactions_.on_ended(env_.tracer(), request.mapped(),
                                           response->body.error_code);
                }
            return;
        case ApiKey::share_fetch: on_share_fetched(link, info.version, frame); return;
        case ApiKey::metadata: on_metadata(info.version, frame); return;
        default: return;
    }
}

void GuestWitness::on_produced(Asked asked, std::int16_t version, const core::SharedBytes& frame) {
    auto sent = memory_.unanswered.extract(asked);
    if (sent.empty()) return;
    const auto answer = core::decode_response<core::ProduceResponse>(frame, version);
    const auto answer_to = [&](const GuestBatch& batch) {
        if (answer)
            for (const auto& topic : answer->body.responses)
                for (const auto& part : topic.partition_responses)
                    if (partition(topic.name, topic.topic_id, part.index) == batch.partition)
                        return std::pair{part.error_code, core::Offset{part.base_offset}};
        return std::pair{ErrorCode::network_exception, core::Offset{-1}};
    };
    for (GuestBatch& batch : sent.mapped()) {
        const auto [error, base_offset] = answer_to(batch);
        if (error != ErrorCode::none && error != ErrorCode::duplicate_sequence_number) {
            memory_.batches.put_back(std::move(batch), error);
            continue;
        }
        memory_.batches.succeed(batch);
        env_.tracer().emit(trace::BatchAcknowledged{batch.partition, batch.number, base_offset,
                                                    batch.contents.count()});
    }
}

void GuestWitness::on_fetched(GuestLink link, std::int16_t version,
                              const core::SharedBytes& frame) {
    Reading& reading = readings_[link];
    const auto answer = core::decode_response<core::FetchResponse>(frame, version);
    reading.brought_nothing = answer.has_value();
    if (!answer) return;
    for (const auto& topic : answer->body.responses) {
        for (const auto& data : topic.partitions) {
            if (data.error_code != ErrorCode::none) reading.brought_nothing = false;
            if (!data.records || data.records->empty()) continue;
            const core::SharedBytes& records = *data.records;
            reading.brought_nothing = false;
            const trace::Partition name =
                partition(topic.topic, topic.topic_id, data.partition_index);
            const auto asked = reading.positions.find(name);
            if (asked == reading.positions.end()) continue;
            Aborted aborted;
            if (reading.reads_committed && data.aborted_transactions)
                for (const auto& one : *data.aborted_transactions)
                    aborted.emplace(core::Offset{one.first_offset},
                                    core::ProducerId{one.producer_id});
            on_records(name, asked->second, records.view(), std::move(aborted));
        }
    }
}

/// The records from `from` on, each row of them that lies together in a batch at once.
void GuestWitness::on_records(trace::Partition partition, core::Offset from,
                              core::BytesView records, Aborted aborted) {
    move_to(partition, from);  // another consumer of this name may have read meanwhile
    core::BatchIterator batches(records);
    std::set<core::ProducerId> aborting;
    while (const auto batch = batches.next()) {
        if (batch->last_offset() < from) continue;
        next_[partition] = batch->next_offset();
        while (!aborted.empty() && aborted.begin()->first <= batch->last_offset())
            aborting.insert(aborted.extract(aborted.begin()).mapped());
        if (batch->is_control() ||
            (batch->is_transactional() && aborting.contains(batch->producer_id()))) {
            if (const auto marker = core::read_marker(*batch); marker && !marker->commit)
                aborting.erase(marker->producer_id);
            env_.tracer().emit(trace::TxnSkipped{partition, std::max(from, batch->base_offset()),
                                                 batch->next_offset()});
            continue;
        }
        report_polled(partition, *batch, from, batch->next_offset());
    }
}

void GuestWitness::report_polled(trace::Partition partition, const core::BatchView& batch,
                                 core::Offset from, core::Offset end) {
    trace::RecordPolled row{.partition = partition,
                            .batch_offset = batch.base_offset(),
                            .content = core::content_hash(batch),
                            .epoch = batch.leader_epoch()};
    const auto tell = [&](core::Offset first, std::int32_t count) {
        if (count == 0) return;
        row.offset = first;
        row.count = count;
        row.index = static_cast<std::int32_t>(first - row.batch_offset);
        env_.tracer().emit(row);
    };
    if (batch.record_count() == batch.last_offset_delta() + 1) {  // nothing was compacted away
        const core::Offset first = std::max(from, batch.base_offset());
        tell(first, static_cast<std::int32_t>(end - first));
        return;
    }
    core::Offset first = from;
    std::int32_t count = 0;
    if (!batch.check()) return;
    core::Bytes scratch;
    (void)core::for_each_record(batch, scratch, [&](const core::RecordView& record) {
        if (record.offset < from || record.offset >= end) return;
        if (first + count != record.offset) {
            tell(first, std::exchange(count, 0));
            first = record.offset;
        }
        ++count;
    });
    tell(first, count);
}

void GuestWitness::on_share_fetched(GuestLink link, std::int16_t version,
                                    const core::SharedBytes& frame) {
    const auto response = core::decode_response<core::ShareFetchResponse>(frame, version);
    readings_[link].brought_nothing = response && response->body.responses.empty();
    if (!response || !memory_.is_share) return;
    for (const auto& [topic, results] : response->body.responses)
        for (const auto& result : results) {
            if (result.error_code != ErrorCode::none) continue;
            const trace::Partition name = partition("", topic, result.partition_index);
            memory_.read_topics.insert(name.topic);
            core::BatchIterator batches(result.records.view());
            while (const auto batch = batches.next())
                for (const core::AcquiredRecords& range : result.acquired_records) {
                    const core::Offset from =
                        std::max(core::Offset{range.first_offset}, batch->base_offset());
                    const core::Offset end =
                        std::min(core::Offset{range.last_offset + 1}, batch->next_offset());
                    if (from < end && !batch->is_control()) report_polled(name, *batch, from, end);
                }
        }
}

void GuestWitness::on_metadata(std::int16_t version, const core::SharedBytes& frame) {
    const auto answer = core::decode_response<core::MetadataResponse>(frame, version);
    if (!answer) return;
    for (const auto& topic : answer->body.topics)
        if (topic.name && topic.topic_id != core::Uuid{})
            memory_.topics[topic.topic_id] = *topic.name;
}

void GuestWitness::on_closed(GuestLink link) {
    readings_.erase(link);
    memory_.batches.doubt_recent_responses();
    std::erase_if(ending_, [&](const auto& entry) { return entry.first.link == link; });
    while (true) {
        const auto first = memory_.unanswered.lower_bound({link, INT32_MIN});
        if (first == memory_.unanswered.end() || first->first.link != link) return;
        for (GuestBatch& batch : first->second)
            memory_.batches.put_back(std::move(batch), ErrorCode::network_exception);
        memory_.unanswered.erase(first);
    }
}

}  // namespace brokerscope::sim
