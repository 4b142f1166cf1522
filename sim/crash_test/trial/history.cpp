#include "sim/crash_test/trial/history.h"

#include "core/base/printable.h"
#include "core/protocol/partitions/produce.h"
#include "core/record/record.h"
#include "core/trace/events.h"
#include "sim/judge/trace/trace_store.h"

#include <algorithm>

namespace brokerscope::sim::crash_test {

namespace {

constexpr std::size_t moments_max = 100'000;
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

void History::note(const Instance& instance, std::string text, bool is_fault) {
    if (!trial_.is_stopping && !trial_.is_reference() &&
        trial_.outcome.timeline.size() < moments_max)
        trial_.outcome.timeline.push_back(
            {trial_.elapsed(), instance.number, std::move(text), is_fault, instance.service});
}

Happening* History::remember(const Instance& instance, Happening::Kind kind, std::string text) {
    // A history with gaps would show that a record was never sent.
    if (trial_.is_stopping || trial_.is_reference() ||
        trial_.outcome.history.size() >= happenings_max || history_bytes_ > history_bytes_max)
        return nullptr;
    return &trial_.outcome.history.emplace_back(
        Happening{kind, trial_.server.run().now().ns, instance.life.number, std::move(text)});
}

void History::remember_fetch(const Instance& instance, const core::TopicPartition& partition) {
    const std::int64_t from = instance.life.positions.at(partition).value;
    const std::int64_t end = high_watermark_of(trial_.server.run(), partition).value;
    const std::pair key(instance.life.number, partition);
    if (const auto last = last_fetches_.find(key); last != last_fetches_.end()) {
        // Only the next Fetch shows how many records a response had.
        Happening& earlier = trial_.outcome.history[last->second];
        if (from > earlier.from) earlier.to = std::min(earlier.to, from);
    }
    Happening* fetch = from < end ? remember(instance, Happening::Kind::fetch) : nullptr;
    if (fetch == nullptr) return;
    fetch->partition = partition;
    fetch->from = from;
    fetch->to = end;
    last_fetches_[key] = trial_.outcome.history.size() - 1;
}

std::optional<std::size_t> History::remember_request(const Instance& instance,
                                                     const ClientRequest& request,
                                                     const GuestInput& input) {
    trial_.outcome.is_idempotent |= request.api == core::ApiKey::init_producer_id;
    if (request.joins) remember(instance, Happening::Kind::join);
    if (request.api == core::ApiKey::txn_offset_commit)
        remember(instance, Happening::Kind::offsets_in_transaction);
    if (request.api != core::ApiKey::produce || request.partitions.empty()) return std::nullopt;
    const core::TopicPartition& partition = request.partitions.begin()->first;
    Happening* send = remember(instance, Happening::Kind::send, core::printable(partition.topic));
    if (send == nullptr) return std::nullopt;
    send->partition = partition;
    send->contents = contents_of_produce(input.frame);
    for (const std::string& one : send->contents) history_bytes_ += one.size();
    return trial_.outcome.history.size() - 1;
}

void History::remember_bytes(const Instance& instance, std::optional<std::size_t>& send,
                             const RelayInput& input, bool is_first_piece) {
    if (is_first_piece) {
        send.reset();
        if (remember(instance, Happening::Kind::send, core::printable(input.proxy)) != nullptr)
            send = trial_.outcome.history.size() - 1;
    }
    if (!send || history_bytes_ > history_bytes_max) return;
    // The lengths in a binary protocol must not become part of the words after them.
    std::string text = input.bytes;
    std::ranges::replace_if(text, [](unsigned char sign) { return sign < ' '; }, ' ');
    history_bytes_ += text.size();
    trial_.outcome.history[*send].contents.push_back(std::move(text));
}

void History::remember_fate(FaultKind kind, std::size_t first, std::size_t end) {
    for (std::size_t i = first; i < end; ++i) trial_.outcome.history[i].fate = fate_under(kind);
}

void History::remember_rejected(std::size_t send) {
    trial_.outcome.history[send].fate = Happening::Fate::rejected;
}

void History::remember_cut_off(const Life& life) {
    for (const std::size_t place : held_sends_)
        if (Happening& send = trial_.outcome.history[place];
            send.life == life.number && send.fate == Happening::Fate::served)
            send.fate = Happening::Fate::cut_off;
}

void History::add_cluster_history() {
    std::vector<Happening>& history = trial_.outcome.history;
    if (history.size() >= happenings_max || history_bytes_ > history_bytes_max)
        return history.clear();
    TraceReader reader(trial_.server.run().recorder().store());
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
