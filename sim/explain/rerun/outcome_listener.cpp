#include "sim/explain/rerun/outcome_listener.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim::cause {

void OutcomeListener::set_names(const trace::NameTable& names) {
    names_ = &names;
    stalls_.set_names(names);
}

void OutcomeListener::on_event(const trace::Event& event) {
    count_work(event);
    stalls_.on_event(event);
    if (const auto* phase = std::get_if<trace::RunPhase>(&event.payload))
        is_over_ = phase->phase >= trace::Phase::audit;
    if (is_over_) return;
    measure_latencies(event);
    count_errors(event);
}

void OutcomeListener::count_work(const trace::Event& event) {
    // Fitted to the CPU time of random scenarios.
    constexpr std::int64_t per_event = 2000, per_byte = 3, per_fetched_partition = 180,
                           per_replica_start = 30'000, per_durable_write = 5000;
    nanoseconds_ += per_event;
    if (const auto* sent = std::get_if<trace::MessageSent>(&event.payload)) {
        nanoseconds_ += per_byte * sent->bytes;
        if (sent->api == core::ApiKey::fetch && sent->kind == trace::Kind::request)
            nanoseconds_ += per_fetched_partition * partitions_;
    } else if (const auto* idle = std::get_if<trace::Idle>(&event.payload)) {
        const std::int64_t fetched = idle->api == core::ApiKey::fetch ? partitions_ : 0;
        nanoseconds_ += idle->exchanges * (4 * per_event + per_fetched_partition * fetched);
    } else if (const auto* created = std::get_if<trace::TopicCreated>(&event.payload)) {
        partitions_ += created->partitions;
    } else if (std::holds_alternative<trace::LeaderStarted>(event.payload) ||
               std::holds_alternative<trace::FollowerStarted>(event.payload)) {
        nanoseconds_ += per_replica_start;
    } else if (std::holds_alternative<trace::RowWritten>(event.payload) ||
               std::holds_alternative<trace::DiskSynced>(event.payload)) {
        nanoseconds_ += per_durable_write;
    }
}

void OutcomeListener::measure_latencies(const trace::Event& event) {
    if (std::holds_alternative<trace::NodeStarted>(event.payload)) {
        producers_[event.node].batches.clear();
        producers_[event.node].started = event.time;
    } else if (const auto* sent = std::get_if<trace::RecordSent>(&event.payload)) {
        Producer& producer = producers_[event.node];
        for (std::int64_t i = 0; i < sent->count; ++i)
            producer.batches[sent->batch].push_back(
                {sent->record.value + i, event.time, event.time - producer.started >= warm_up});
    } else if (const auto* split = std::get_if<trace::BatchSplit>(&event.payload)) {
        auto& batches = producers_[event.node].batches;
        const auto part =
            batches[split->batch] | std::views::drop(split->index) | std::views::take(split->count);
        batches[split->into] = std::vector(part.begin(), part.end());
    } else if (const auto* acked = std::get_if<trace::BatchAcknowledged>(&event.payload)) {
        Producer& producer = producers_[event.node];
        for (const Send& send : producer.batches[acked->batch]) {
            const auto record = static_cast<std::size_t>(send.record);
            if (producer.latencies.size() <= record)
                producer.latencies.resize(record + 1, core::Duration{-1});
            if (send.is_warm) producer.latencies[record] = event.time - send.time;
        }
        producer.batches.erase(acked->batch);

    } else if (const auto* failed = std::get_if<trace::BatchFailed>(&event.payload)) {
        producers_[event.node].batches.erase(failed->batch);
    }
}

void OutcomeListener::count_errors(const trace::Event& event) {
    const auto count = [&](RepeatedError& known, trace::Name client, std::string_view name,
                           bool is_request) {
        if (known.count++ == 0)
            known = {std::string(names_->text(client)), std::string(name), is_request, 1, event.id};
    };
    const auto count_error = [&](const auto* fact) {
        if (fact != nullptr && fact->error != core::ErrorCode::none)
            count(errors_[{fact->client, fact->error}], fact->client, core::to_string(fact->error),
                  false);
    };
    count_error(std::get_if<trace::ProduceAnswered>(&event.payload));
    count_error(std::get_if<trace::CommitRejected>(&event.payload));
    count_error(std::get_if<trace::TxnRejected>(&event.payload));
    // No event has the errors of these requests, but a client that succeeds moves on to others.
    const auto* sent = std::get_if<trace::MessageSent>(&event.payload);
    if (sent == nullptr || sent->kind != trace::Kind::request) return;
    using enum core::ApiKey;
    if (sent->api == find_coordinator || sent->api == init_producer_id || sent->api == join_group ||
        sent->api == sync_group)
        count(unanswered_[sent->from][sent->api], sent->from, core::to_string(sent->api), true);
    else if (sent->api != metadata && sent->api != api_versions && sent->api != leave_group)
        unanswered_.erase(sent->from);
}

Rerun OutcomeListener::finish(Report report) && {
    outcome_.report = std::move(report);
    outcome_.stalls = stalls_.stalls();
    for (auto& [client, producer] : producers_)
        outcome_.latencies[std::string(names_->text(client))] = std::move(producer.latencies);
    for (const auto& [key, error] : errors_) outcome_.errors.push_back(error);
    for (const auto& [client, requests] : unanswered_)
        for (const auto& [api, request] : requests) outcome_.errors.push_back(request);
    std::ranges::sort(outcome_.errors, {},
                      [](const RepeatedError& one) { return std::pair(-one.count, one.first); });
    return {.outcome = std::move(outcome_), .work = work()};
}

Rerun measure_trace(TraceReader& reader, const scenario::Scenario& scenario, const Report& report) {
    OutcomeListener listener(scenario);
    listener.set_names(reader.names());
    for (std::size_t place = 0; place < reader.size(); ++place) listener.on_event(reader.at(place));
    return std::move(listener).finish(report);
}

}  // namespace brokerscope::sim::cause
