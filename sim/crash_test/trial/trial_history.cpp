// Keeps what the program has fetched, sent and committed, so that the history of any record can be
// told afterward. See trial.h and record_history.h.

#include "core/base/printable.h"
#include "core/protocol/message.h"
#include "core/protocol/partitions/produce.h"
#include "core/record/record.h"
#include "core/trace/events.h"
#include "sim/crash_test/trial/trial.h"
#include "sim/judge/trace/trace_store.h"

#include <algorithm>

namespace brokerscope::sim::crash_test {

namespace {

constexpr std::size_t happenings_max = 200'000;
constexpr std::size_t history_bytes_max = 64 << 20;

/// Each record as in the result of a topic, and each of its headers.
Items contents_of_produce(const core::SharedBytes& frame) {
    Items contents;
    const auto text = [](const std::optional<core::BytesView>& bytes) {
        return bytes ? std::optional<std::string>(core::as_text(*bytes)) : std::nullopt;
    };
    const auto add = [&](const core::RecordView& record) {
        contents.push_back(item_of({.key = text(record.key), .value = text(record.value)}, ""));
        record.headers.for_each([&](const core::RecordHeader& header) {
            contents.push_back(core::printable(text(header.value).value_or("")));
        });
    };
    const auto request = core::decode_request<core::ProduceRequest>(frame);
    if (!request) return contents;
    core::Bytes scratch;
    for (const auto& topic : request->body.topic_data)
        for (const auto& data : topic.partition_data)
            if (data.records)
                if (const auto batch = core::BatchView::parse(data.records->view()))
                    (void)core::for_each_record(*batch, scratch, add);
    return contents;
}

Happening::Fate fate_under(FaultKind kind) {
    switch (kind) {
        case FaultKind::kill_before: return Happening::Fate::cut_off;
        case FaultKind::kill_after:
        case FaultKind::lose_response: return Happening::Fate::unanswered;
        case FaultKind::fatal_error:
        case FaultKind::retriable_error:
        case FaultKind::lose_request:
        case FaultKind::error_then_kill:
        case FaultKind::outage:
        case FaultKind::broker_down:
        case FaultKind::http_error: return Happening::Fate::rejected;
        default: return Happening::Fate::served;
    }
}

}  // namespace

Happening* Trial::remember(const Instance& instance, Happening::Kind kind, std::string text) {
    // A history with gaps would show that a record was never sent.
    if (is_stopping_ || is_reference() || outcome_.history.size() >= happenings_max ||
        history_bytes_ > history_bytes_max)
        return nullptr;
    return &outcome_.history.emplace_back(
        Happening{kind, server_.run().now().ns, instance.life.number, std::move(text)});
}

void Trial::remember_fetch(const Instance& instance, const core::TopicPartition& partition) {
    const std::int64_t from = instance.life.positions.at(partition).value;
    const std::int64_t end = high_watermark_of(server_.run(), partition).value;
    const std::pair key(instance.life.number, partition);
    if (const auto last = last_fetches_.find(key); last != last_fetches_.end()) {
        // Only the next Fetch shows how many records a response had.
        Happening& earlier = outcome_.history[last->second];
        if (from > earlier.from) earlier.to = std::min(earlier.to, from);
    }
    Happening* fetch = from < end ? remember(instance, Happening::Kind::fetch) : nullptr;
    if (fetch == nullptr) return;
    fetch->partition = partition;
    fetch->from = from;
    fetch->to = end;
    last_fetches_[key] = outcome_.history.size() - 1;
}

void Trial::remember_request(const Instance& instance, const ClientRequest& request,
                             const GuestInput& input) {
    outcome_.is_idempotent |= request.api == core::ApiKey::init_producer_id;
    if (request.joins) remember(instance, Happening::Kind::join);
    if (request.api == core::ApiKey::txn_offset_commit)
        remember(instance, Happening::Kind::offsets_in_transaction);
    if (request.api != core::ApiKey::produce || request.partitions.empty()) return;
    const core::TopicPartition& partition = request.partitions.begin()->first;
    Happening* send = remember(instance, Happening::Kind::send, core::printable(partition.topic));
    if (send == nullptr) return;
    send->partition = partition;
    send->contents = contents_of_produce(input.frame);
    for (const std::string& one : send->contents) history_bytes_ += one.size();
    if (outage_ == "") send->fate = Happening::Fate::rejected;
    if (links_[input.link].is_held) held_sends_.push_back(outcome_.history.size() - 1);
}

void Trial::remember_bytes(ProxyLink& link, const RelayInput& input, bool is_first_piece) {
    if (is_first_piece) {
        link.send.reset();
        if (remember(*link.owner, Happening::Kind::send, core::printable(input.proxy)) != nullptr)
            link.send = outcome_.history.size() - 1;
    }
    if (!link.send || history_bytes_ > history_bytes_max) return;
    // The lengths in a binary protocol must not become part of the words after them.
    std::string text = input.bytes;
    std::ranges::replace_if(text, [](unsigned char sign) { return sign < ' '; }, ' ');
    history_bytes_ += text.size();
    outcome_.history[*link.send].contents.push_back(std::move(text));
}

void Trial::remember_fate(const Fault& fault) {
    if (!target_) return;
    for (std::size_t i = target_->happenings; i < target_->happenings_end; ++i)
        outcome_.history[i].fate = fate_under(fault.kind);
}

void Trial::remember_cut_off(const Life& life) {
    for (const std::size_t place : held_sends_)
        if (Happening& send = outcome_.history[place];
            send.life == life.number && send.fate == Happening::Fate::served)
            send.fate = Happening::Fate::cut_off;
}

void Trial::add_cluster_history() {
    std::vector<Happening>& history = outcome_.history;
    if (history.size() >= happenings_max || history_bytes_ > history_bytes_max)
        return history.clear();
    TraceReader reader(server_.run().recorder().store());
    std::vector<Happening> found;
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        const auto add = [&](Happening::Kind kind, trace::Partition partition, core::Offset to) {
            found.push_back(
                {.kind = kind,
                 .time_ns = event.time.ns,
                 .partition = {std::string(reader.names().text(partition.topic)), partition.index},
                 .to = to.value});
        };
        if (const auto* commit = std::get_if<trace::OffsetsCommitted>(&event.payload))
            add(Happening::Kind::commit, commit->partition, commit->offset);
        else if (const auto* share = std::get_if<trace::ShareAdvanced>(&event.payload))
            add(Happening::Kind::commit, share->partition, share->start_offset);
        else if (const auto* batch = std::get_if<trace::BatchDeduplicated>(&event.payload))
            add(Happening::Kind::deduplicated, batch->partition, batch->base_offset);
    }
    // Within an instant, the cluster has worked before the program is heard.
    history.insert(history.begin(), found.begin(), found.end());
    std::ranges::stable_sort(history, {}, &Happening::time_ns);
}

}  // namespace brokerscope::sim::crash_test
