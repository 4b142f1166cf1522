#include "sim/judge/check/record_counts.h"

#include <algorithm>
#include <variant>

namespace brokerscope::sim {

namespace {

constexpr std::size_t unsettled_batches_max = 20'000;
/// Transaction markers keep ranges from merging.
constexpr std::size_t settled_spans_max = 100'000;

}  // namespace

void RecordCounts::on_event(const trace::Event& event) {
    const trace::Name node = event.node;
    trace::visit_fact(
        [&]<class Fact>(const Fact& fact) {
            if constexpr (requires { this->on(node, fact); }) {
                on(node, fact);
            } else if constexpr (std::is_same_v<Fact, trace::HwAdvanced>) {
                if (Readable& log = logs_[fact.partition].readable; log.leader == node)
                    log.high_watermark = std::max(log.high_watermark, fact.hw);
            } else if constexpr (std::is_same_v<Fact, trace::BatchRecompressed>) {
                --unexplained_writes_;  // its append has other bytes than any client sent
                on_write(fact.partition, fact.content,
                         {logs_[fact.partition].lineage.epoch_of(node), fact.base_offset,
                          fact.base_offset + fact.count});
            } else if constexpr (std::is_same_v<Fact, trace::LogTruncated>) {
                logs_[fact.partition].lineage.on_end(node, fact.to);
            } else if constexpr (std::is_same_v<Fact, trace::LogRecovered>) {
                if (Readable& log = logs_[fact.partition].readable; log.leader == trace::Name{})
                    log.start = std::max(log.start, fact.log_start_offset);
            } else if constexpr (std::is_same_v<Fact, trace::BatchFailed>) {
                count(node,
                      fact.outcome == trace::Outcome::failed ? &Counts::failed : &Counts::unknown,
                      fact.count);
            } else if constexpr (std::is_same_v<Fact, trace::RecordRefused>) {
                count(node, &Counts::sent, fact.count);
                count(node, &Counts::failed, fact.count);
            } else if constexpr (std::is_same_v<Fact, trace::RecordPolled>) {
                count(node, &Counts::polled, fact.count);
            } else if constexpr (std::is_same_v<Fact, trace::RecordProcessed>) {
                count(node, &Counts::processed, fact.failed ? 0 : 1);
            } else if constexpr (std::is_same_v<Fact, trace::BatchRetried>) {
                count(node, &Counts::retries, 1);
            } else if constexpr (std::is_same_v<Fact, trace::AlarmRaised>) {
                count(node, &Counts::alarms, fact.count);
            } else if constexpr (std::is_same_v<Fact, trace::GroupRebalanced>) {
                ++total_.rebalances;
            } else if constexpr (std::is_same_v<Fact, trace::LeaderElected>) {
                if (!fact.first && fact.leader != core::no_broker && event.time >= core::Instant{0})
                    ++total_.elections;
            } else if constexpr (std::is_same_v<Fact, trace::NodeStarted>) {
                clients_[node].batches.clear();  // a new process numbers them from 1
            } else if constexpr (std::is_same_v<Fact, trace::TxnChanged>) {
                has_transactions_ = true;
                // The application may still be told that it has committed these records.
                if (fact.state == trace::TxnState::prepare_abort) past_.lost.is_exact = false;
            } else if constexpr (std::is_same_v<Fact, trace::RecordDerived> ||
                                 std::is_same_v<Fact, trace::BatchSplit>) {
                past_.duplicated.is_exact = false;
            } else if constexpr (std::is_same_v<Fact, trace::DiskLost>) {
                for (auto& [partition, log] : logs_)
                    log.may_be_shorter |= log.readable.leader == node;
            } else if constexpr (std::is_same_v<Fact, trace::DiskDamaged>) {
                doubt();
            }
        },
        event.payload);
}

void RecordCounts::count(trace::Name node, std::int64_t Counts::* which, std::int64_t amount) {
    total_.*which += amount;
    clients_[node].counts.*which += amount;
}

void RecordCounts::on(trace::Name node, const trace::RecordSent& fact) {
    std::int64_t& next = clients_[node].next_record;
    if (fact.record.value < next) has_resent_records_ = true;
    const std::int64_t end = std::max(next, fact.record.value + fact.count);
    count(node, &Counts::sent, end - std::max(next, fact.record.value));
    next = end;
}

void RecordCounts::on(trace::Name node, const trace::BatchSent& fact) {
    const auto [known, is_new] = clients_[node].batches.try_emplace(fact.batch, next_serial_);
    if (is_new) unsettled_.emplace(next_serial_++, Batch{node, fact.batch, fact.partition});
    if (is_new && fact.attempt > 1) doubt();
    Batch& batch = unsettled_.at(known->second);
    ++batch.attempts;
    if (std::ranges::count(batch.contents, fact.content) == 0) {
        batch.contents.push_back(fact.content);
        by_content_.emplace(fact.content, known->second);
    }
    if (unsettled_.size() <= unsettled_batches_max) return;
    const auto& [serial, oldest] = *unsettled_.begin();
    judge(oldest, past_);
    Log& log = logs_[oldest.partition];
    for (const Span& write : oldest.writes) log.forgotten_to = std::max(log.forgotten_to, write.to);
    forget(serial);
}

void RecordCounts::on(trace::Name node, const trace::BatchAcknowledged& fact) {
    count(node, &Counts::acked, fact.count);
    const auto& batches = clients_[node].batches;
    const auto known = batches.find(fact.batch);
    if (known == batches.end()) return doubt();
    unsettled_.at(known->second).is_acked = true;
    settle_if_done(known->second);
}

void RecordCounts::on(trace::Name node, const trace::BatchAppended& fact) {
    const Span span{fact.epoch, fact.base_offset, fact.base_offset + fact.count};
    logs_[fact.partition].lineage.on_append(node, span);
    if (fact.role == trace::Role::leader && !fact.control)
        on_write(fact.partition, fact.content, span);
}

/// Batches with equal bytes are taken in the order in which they were sent.
void RecordCounts::on_write(trace::Partition partition, trace::ContentHash content, Span span) {
    for (auto at = by_content_.lower_bound(content);
         at != by_content_.end() && at->first == content; ++at) {
        Batch& batch = unsettled_.at(at->second);
        if (batch.partition != partition || batch.writes.size() == batch.attempts) continue;
        if (batch.attempts > 1 && by_content_.count(content) > 1) doubt();
        batch.writes.push_back(span);
        return settle_if_done(at->second);
    }
    if (!names_.text(partition.topic).starts_with("__")) ++unexplained_writes_;
}

/// An earlier attempt of a retried batch may still arrive, so such a batch stays.
void RecordCounts::settle_if_done(Serial serial) {
    const Batch& batch = unsettled_.at(serial);
    if (!batch.is_acked || batch.attempts > 1 || batch.writes.empty()) return;
    const Span span = batch.writes.front();
    Log& log = logs_[batch.partition];
    if (!log.settled.empty() && log.settled.back().epoch == span.epoch &&
        log.settled.back().to == span.from) {
        log.settled.back().to = span.to;
    } else {
        log.settled.push_back(span);
        if (++settled_spans_ > settled_spans_max) forget_oldest(log);
    }
    forget(serial);
}

void RecordCounts::forget(Serial serial) {
    const auto entry = unsettled_.extract(serial);
    const Batch& batch = entry.mapped();
    for (const trace::ContentHash content : batch.contents) {
        auto at = by_content_.lower_bound(content);
        while (at->second != serial) ++at;
        by_content_.erase(at);
    }
    auto& own = clients_[batch.client].batches;
    if (const auto at = own.find(batch.number); at != own.end() && at->second == serial)
        own.erase(at);
}

void RecordCounts::forget_oldest(Log& log) {
    const Span span = log.settled.front();
    log.settled.pop_front();
    --settled_spans_;
    past_.lost.count += span.to - span.from - log.lineage.kept(span);
    log.forgotten_to = std::max(log.forgotten_to, span.to);
}

void RecordCounts::on(trace::Name node, const trace::LeaderStarted& fact) {
    Log& log = logs_[fact.partition];
    // The records of an earlier server.
    if (log.readable.leader == trace::Name{} &&
        !names_.text(fact.partition.topic).starts_with("__"))
        log.forgotten_to = fact.log_end_offset;
    // A leader that restarts within its epoch, with a shorter log, writes those offsets again.
    if (log.lineage.epoch_of(node) == fact.epoch &&
        log.lineage.kept({fact.epoch, fact.log_end_offset, core::Offset{INT64_MAX}}) > 0)
        doubt();
    if (!log.lineage.on_leader(node, fact.epoch, fact.log_end_offset)) return;
    if (fact.log_end_offset < std::max(log.forgotten_to, log.readable.start)) doubt();
    log.readable.leader = node;
    log.may_be_shorter = false;
    log.readable.high_watermark =
        std::max(fact.hw, std::min(log.readable.high_watermark, fact.log_end_offset));
}

void RecordCounts::on(trace::Name node, const trace::LogStartAdvanced& fact) {
    Log& log = logs_[fact.partition];
    if (log.readable.leader != node) return;
    log.readable.start = fact.log_start_offset;
    while (!log.settled.empty() && log.settled.front().to <= fact.log_start_offset)
        forget_oldest(log);
}

void RecordCounts::on(trace::Name, const trace::TopicDeleted& fact) {
    for (auto at = unsettled_.begin(); at != unsettled_.end();) {
        const auto& [serial, batch] = *at++;
        if (batch.partition.topic != fact.topic) continue;
        judge(batch, past_);
        forget(serial);
    }
    for (auto at = logs_.lower_bound({fact.topic, 0});
         at != logs_.end() && at->first.topic == fact.topic; at = logs_.erase(at))
        while (!at->second.settled.empty()) forget_oldest(at->second);
}

void RecordCounts::judge(const Batch& batch, Findings& findings) const {
    if (batch.writes.empty()) {
        // With acks=0 it may be lost or in flight. An earlier server may also have written it.
        findings.lost.is_exact &= !batch.is_acked;
        return;
    }
    const std::int64_t size = batch.writes.front().to - batch.writes.front().from;
    std::int64_t kept = 0;
    for (const Span& write : batch.writes) kept += logs_.at(batch.partition).lineage.kept(write);
    if (kept > size) findings.duplicated.count += kept - size;
    if (kept < size && batch.is_acked) findings.lost.count += size - kept;
}

RecordCounts::Findings RecordCounts::findings() const {
    Findings all = past_;
    for (const auto& [serial, batch] : unsettled_) judge(batch, all);
    for (const auto& [partition, log] : logs_)
        for (const Span& span : log.settled)
            all.lost.count += span.to - span.from - log.lineage.kept(span);
    if (std::ranges::any_of(logs_, [](const auto& one) { return one.second.may_be_shorter; }))
        all.lost.is_exact = all.duplicated.is_exact = false;
    // A record can be in another batch too, and an abort makes both findings harmless.
    if (has_resent_records_ || has_transactions_) all.lost.is_exact &= all.lost.count == 0;
    if (has_transactions_) all.duplicated.is_exact &= all.duplicated.count == 0;
    all.duplicated.is_exact &= !has_resent_records_ && unexplained_writes_ == 0;
    return all;
}

Counts RecordCounts::of(trace::Name node) const {
    const auto found = clients_.find(node);
    return found == clients_.end() ? Counts{} : found->second.counts;
}

RecordCounts::Readable RecordCounts::readable(trace::Partition partition) const {
    const auto found = logs_.find(partition);
    return found == logs_.end() ? Readable{} : found->second.readable;
}

}  // namespace brokerscope::sim
