#include "sim/judge/metrics/traffic.h"

#include "core/base/int128.h"
#include "sim/events/dispatch.h"

#include <algorithm>
#include <array>

namespace brokerscope::sim {

namespace {

/// Requests of one connection that wait for an answer; those with acks=0 never get one.
constexpr std::size_t asked_max = 1'000;

}  // namespace

void Traffic::on_event(const trace::Event& event) {
    visit_handled(event.payload,
                  [&](const auto& fact) -> decltype(this->on(event, fact)) { on(event, fact); });
}

/// A client's new life numbers its batches anew.
void Traffic::on(const trace::Event& event, const trace::NodeStarted&) {
    const auto first = open_.lower_bound({event.node, trace::BatchNumber{0}});
    auto last = first;
    while (last != open_.end() && last->first.first == event.node) ++last;
    open_.erase(first, last);
}

void Traffic::on(const trace::Event& event, const trace::RecordSent& fact) {
    if (!produced_.first) produced_.first = event.time;
    open_[{event.node, fact.batch}].sent.emplace_back(event.time, fact.count);
}

void Traffic::on(const trace::Event& event, const trace::BatchSent& fact) {
    framed_bytes_ += fact.bytes;
    if (fact.attempt > 1) return;
    batch_records_.add(fact.count);
    batch_bytes_.add(fact.bytes);
    open_[{event.node, fact.batch}].bytes = fact.bytes;
}

void Traffic::on(const trace::Event& event, const trace::BatchSplit& fact) {
    const auto whole = open_.find({event.node, fact.batch});
    if (whole == open_.end()) return;
    std::vector<std::pair<core::Instant, std::int32_t>> part;
    std::int32_t index = 0;
    for (const auto& [when, count] : whole->second.sent) {
        const std::int32_t from = std::max(index, fact.index);
        const std::int32_t to = std::min(index + count, fact.index + fact.count);
        if (from < to) part.emplace_back(when, to - from);
        index += count;
    }
    if (fact.index + fact.count == index) open_.erase(whole);
    open_[{event.node, fact.into}].sent = std::move(part);
}

void Traffic::on(const trace::Event& event, const trace::BatchAcknowledged& fact) {
    const auto open = open_.find({event.node, fact.batch});
    if (open == open_.end()) return;
    for (const auto& [when, count] : open->second.sent)
        produced_after_.add((event.time - when).ns, count);
    produced_.last = event.time;
    produced_.records += fact.count;
    produced_.bytes += open->second.bytes;
    open_.erase(open);
}

void Traffic::on(const trace::Event& event, const trace::BatchFailed& fact) {
    open_.erase({event.node, fact.batch});
}

void Traffic::on(const trace::Event& event, const trace::MessageDelivered& fact) {
    if (fact.api != core::ApiKey::produce || fact.kind != trace::Kind::request) return;
    std::deque<Asked>& asked = asked_[fact.connection];
    if (asked.size() == asked_max) asked.pop_front();
    asked.push_back({fact.correlation_id, event.time});
}

void Traffic::on(const trace::Event& event, const trace::MessageSent& fact) {
    if (fact.api != core::ApiKey::produce || fact.kind != trace::Kind::response) return;
    const auto connection = asked_.find(fact.connection);
    if (connection == asked_.end()) return;
    std::deque<Asked>& asked = connection->second;
    // Answers come in the order of the requests: what is passed over gets none.
    while (!asked.empty()) {
        const Asked first = asked.front();
        asked.pop_front();
        if (first.correlation_id != fact.correlation_id) continue;
        appended_after_.add((event.time - first.since).ns);
        return;
    }
}

void Traffic::on(const trace::Event&, const trace::ConnectionClosed& fact) {
    asked_.erase(fact.connection);
}

void Traffic::on(const trace::Event& event, const trace::BatchAppended& fact) {
    if (is_internal(fact.partition)) return;
    if (fact.role != trace::Role::leader) {
        framed_bytes_ += fact.bytes;
        return;
    }
    written_bytes_ += fact.bytes;
    std::vector<Stored>& log = logs_[fact.partition];
    // What a new leader writes stands in the place of what was cut.
    while (!log.empty() && log.back().base >= fact.base_offset) log.pop_back();
    log.push_back({fact.base_offset, fact.count, fact.bytes, event.time});
}

void Traffic::on(const trace::Event& event, const trace::PositionReset&) {
    reads_since_.try_emplace(event.node, event.time);
}

void Traffic::on(const trace::Event& event, const trace::RecordPolled& fact) {
    if (!consumed_.first) {
        const auto since = reads_since_.find(event.node);
        consumed_.first = std::max(since == reads_since_.end() ? core::Instant{0} : since->second,
                                   produced_.first.value_or(core::Instant{0}));
    }
    consumed_.last = event.time;
    consumed_.records += fact.count;
    const auto log = logs_.find(fact.partition);
    if (log == logs_.end()) return;
    const auto batch = std::ranges::lower_bound(log->second, fact.batch_offset, {}, &Stored::base);
    if (batch == log->second.end() || batch->base != fact.batch_offset) return;
    consumed_after_.add((event.time - batch->since).ns, fact.count);
    if (fact.index == 0) framed_bytes_ += batch->bytes;
    // Its share, so that the shares of all its records make up the batch.
    const auto upto = [&](std::int64_t index) { return batch->bytes * index / batch->count; };
    consumed_.bytes += upto(fact.index + fact.count) - upto(fact.index);
}

void Traffic::Stream::put(const std::string& name, MetricValues& values) const {
    if (records == 0 || !first || last <= *first) return;
    const auto per_second = [&](std::int64_t count) {
        return static_cast<std::int64_t>(core::Int128{count} * 1'000'000'000 / (last - *first).ns);
    };
    values[name + "_per_s"] = per_second(records);
    values[name + ".bytes_per_s"] = per_second(bytes);
}

void Traffic::put(MetricValues& values) const {
    put_latency("produce.latency", produced_after_, values);
    put_latency("append.latency", appended_after_, values);
    put_latency("consume.latency", consumed_after_, values);
    produced_.put("produce.throughput", values);
    consumed_.put("consume.throughput", values);
    if (batch_bytes_.is_empty()) return;
    constexpr std::array median{50};
    values["batch.records.p50"] = batch_records_.at(median).front();
    values["batch.size.p50_bytes"] = batch_bytes_.at(median).front();
}

}  // namespace brokerscope::sim
