#include "sim/session/inspect/batch_bytes.h"

#include "core/protocol/partitions/fetch.h"
#include "core/protocol/partitions/produce.h"
#include "core/record/batch.h"
#include "sim/judge/trace/batch_identity.h"
#include "sim/run/ending/disk_audit.h"
#include "sim/run/run.h"

#include <fmt/format.h>

#include <optional>
#include <utility>

namespace brokerscope::sim {

namespace {

using core::BatchView;
using core::Bytes;
using core::BytesView;

/// The first whole batch in `batches` that `is_wanted`.
template <class Wanted>
std::optional<Bytes> find_batch(BytesView batches, const Wanted& is_wanted) {
    core::BatchIterator all(batches);
    while (const std::optional<BatchView> batch = all.next())
        if (is_wanted(*batch)) return Bytes(batch->bytes().begin(), batch->bytes().end());
    return std::nullopt;
}

/// A client, and the content of a batch as that client sent it.
struct Sender {
    std::string client;
    core::ContentHash content;
};

/// Another client may have sent equal bytes, so the log position decides.
std::optional<Sender> sender_of(const Recording& recording, const BatchPlace& batch,
                                trace::EventId until) {
    TraceReader reader(recording.store());
    const TraceIndex& index = recording.index();
    const trace::NameTable& names = recording.names();
    core::ContentHash identity = index.as_sent(batch.content);
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (event.id > until) break;
        const auto* fact = std::get_if<trace::BatchAppended>(&event.payload);
        if (fact != nullptr && fact->content == batch.content && fact->base_offset == batch.base &&
            fact->partition.index == batch.partition.partition &&
            names.text(fact->partition.topic) == batch.partition.topic &&
            names.text(event.node) == batch.node)
            identity = identity_of(index, event);
    }
    const std::optional<RecordId> record = index.record_at(identity, 0);
    if (!record) return std::nullopt;
    for (const Place place : index.life_of(*record)) {
        const trace::Event& event = reader.at(place);
        const auto* sent = std::get_if<trace::BatchSent>(&event.payload);
        if (sent != nullptr && identity_of(index, event) == identity)
            return Sender{std::string(names.text(event.node)), sent->content};
    }
    return std::nullopt;
}

/// Watches a run's frames for one batch.
class Capture final : public trace::EventSink, public FrameTap {
public:
    Capture(const Recording& recording, const BatchPlace& batch, trace::EventId until)
        : recording_(recording),
          batch_(batch),
          sender_(sender_of(recording, batch, until)),
          until_(until) {
        if (recording.file() == nullptr) return;
        // Today's run may number its events otherwise than the stored one.
        TraceReader reader(recording.store());
        const std::size_t place = reader.lower_bound(until);
        until_ = trace::no_event;
        if (place < reader.size()) until_time_ = reader.at(place).time;
    }

    bool is_over() const { return last_.value >= until_.value || last_time_ > until_time_; }
    std::optional<BatchCopy> sent;
    std::optional<BatchCopy> answered;

    void on_event(const trace::Event& event) override {
        last_ = event.id;
        last_time_ = event.time;
    }

    void on_frame(const trace::Message& message, core::Instant, BytesView bytes) override {
        if (last_.value > until_.value || last_time_ > until_time_) return;
        const bool request = message.kind == trace::Kind::request;
        const std::string_view to = recording_.names().text(message.to);
        if (message.api == core::ApiKey::produce && request && !sent) {
            read_request(message, bytes);
        } else if (message.api == core::ApiKey::fetch && !request && !answered) {
            if (recording_.scenario().client(to) != nullptr) read_answer(message, bytes);
        }
    }

private:
    void read_request(const trace::Message& message, BytesView bytes) {
        if (sender_ && recording_.names().text(message.from) != sender_->client) return;
        const auto request = core::decode_request<core::ProduceRequest>(
            core::SharedBytes(Bytes(bytes.begin(), bytes.end())));
        if (!request) return;
        const core::ContentHash content = sender_ ? sender_->content : batch_.content;
        const auto is_wanted = [&](const BatchView& one) {
            return core::content_hash(one) == content;
        };
        for (const auto& topic : request->body.topic_data)
            for (const auto& partition : topic.partition_data)
                if (partition.records && partition.index == batch_.partition.partition && !sent)
                    keep(sent, BatchCopy::Where::request, message.from,
                         find_batch(partition.records->view(), is_wanted));
    }

    void read_answer(const trace::Message& message, BytesView bytes) {
        const auto answer = core::decode_response<core::FetchResponse>(
            core::SharedBytes(Bytes(bytes.begin(), bytes.end())), message.version);
        if (!answer) return;
        const auto is_wanted = [&](const BatchView& one) {
            return one.base_offset() == batch_.base && core::content_hash(one) == batch_.content;
        };
        for (const auto& topic : answer->body.responses)
            for (const auto& partition : topic.partitions)
                if (partition.records && partition.partition_index == batch_.partition.partition)
                    keep(answered, BatchCopy::Where::response, message.to,
                         find_batch(partition.records->view(), is_wanted));
    }

    void keep(std::optional<BatchCopy>& as, BatchCopy::Where where, trace::Name node,
              std::optional<Bytes> bytes) const {
        if (bytes && !as)
            as = BatchCopy{where, std::string(recording_.names().text(node)), std::move(*bytes)};
    }

    const Recording& recording_;
    const BatchPlace& batch_;
    std::optional<Sender> sender_;
    trace::EventId until_;
    core::Instant until_time_ = core::Instant::never();
    trace::EventId last_{0};
    core::Instant last_time_{INT64_MIN};
};

/// `by_content`: what lies at the offset may be another batch than the one that is meant.
std::optional<Bytes> in_segment(World& world, const BatchPlace& batch, bool by_content) {
    for (const core::StoredFile& file :
         stored_files(world, world.node(batch.node), batch.partition)) {
        if (!file.name.ends_with(".log")) continue;
        auto found = find_batch(file.read(0, file.size), [&](const BatchView& one) {
            return one.base_offset() == batch.base &&
                   (!by_content || core::content_hash(one) == batch.content);
        });
        if (found) return found;
    }
    return std::nullopt;
}

}  // namespace

std::vector<BatchCopy> copies_of(const Recording& recording, const BatchPlace& batch,
                                 trace::EventId until, const std::function<bool()>& go_on) {
    constexpr std::uint64_t asked_every = 4096;
    Capture capture(recording, batch, until);
    Run run(recording.scenario(), {.store_trace = false,
                                   .run_checks = false,
                                   .edits = recording.edits(),
                                   .listener = &capture,
                                   .tap = &capture});
    for (std::uint64_t i = 1; !capture.is_over() && run.step(); ++i)
        if (i % asked_every == 0 && go_on && !go_on()) return {};
    std::vector<BatchCopy> copies;
    if (capture.sent) copies.push_back(std::move(*capture.sent));
    if (auto stored = in_segment(run.world(), batch, recording.file() != nullptr))
        copies.push_back({BatchCopy::Where::segment, batch.node, std::move(*stored)});
    if (capture.answered) copies.push_back(std::move(*capture.answered));
    return copies;
}

std::vector<BatchField> fields_of(BytesView bytes) {
    const auto batch = BatchView::parse(bytes);
    if (!batch) return {};
    const auto number = [](auto value) { return fmt::format("{}", value); };
    std::string attributes(core::to_string(batch->codec()));
    if (batch->is_transactional()) attributes += ", transactional";
    if (batch->is_control()) attributes += ", control";
    return {
        {"baseOffset", 0, 8, number(batch->base_offset().value), true},
        {"batchLength", 8, 4, number(batch->size() - core::batch_prefix_size), false},
        {"partitionLeaderEpoch", 12, 4, number(batch->leader_epoch().value), true},
        {"magic", 16, 1, "2", false},
        {"crc", 17, 4, fmt::format("{:08x}", batch->crc()), false},
        {"attributes", 21, 2, std::move(attributes), false},
        {"lastOffsetDelta", 23, 4, number(batch->last_offset_delta()), false},
        {"baseTimestamp", 27, 8, number(batch->base_timestamp().value), false},
        {"maxTimestamp", 35, 8, number(batch->max_timestamp().value), false},
        {"producerId", 43, 8, number(batch->producer_id().value), false},
        {"producerEpoch", 51, 2, number(batch->producer_epoch().value), false},
        {"baseSequence", 53, 4, number(batch->base_sequence().value), false},
        {"recordsCount", 57, 4, number(batch->record_count()), false},
        {"records", core::batch_header_size, batch->size() - core::batch_header_size, {}, false},
    };
}

}  // namespace brokerscope::sim
