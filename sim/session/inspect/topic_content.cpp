#include "sim/session/inspect/topic_content.h"

#include "core/record/control.h"
#include "core/record/record.h"
#include "sim/judge/check/record_counts.h"
#include "sim/run/ending/disk_audit.h"
#include "sim/run/run.h"

#include <algorithm>
#include <set>

namespace brokerscope::sim {

namespace {

constexpr std::int64_t piece = 4 << 20;

std::optional<std::string> text_of(const std::optional<core::BytesView>& bytes) {
    if (!bytes) return std::nullopt;
    return std::string(core::as_text(*bytes));
}

/// Calls `visit` for each batch in the segments, as long as it returns true.
void for_each_batch(const std::vector<core::StoredFile>& segments, const auto& visit) {
    for (const core::StoredFile& file : segments) {
        std::int64_t wanted = piece;
        for (std::int64_t at = 0; at < file.size;) {
            const core::Bytes bytes = file.read(at, std::min(wanted, file.size - at));
            core::BatchIterator batches(bytes);
            while (const auto batch = batches.next())
                if (!visit(*batch)) return;
            at += static_cast<std::int64_t>(batches.position());
            if (batches.position() > 0) {
                wanted = piece;
            } else {
                // A batch that is larger than a piece, or no batch at all.
                if (wanted >= file.size - at) break;
                wanted *= 2;
            }
        }
    }
}

/// The base offsets of the aborted batches. Lowers `end` to the last stable offset.
std::set<core::Offset> aborted_in(const std::vector<core::StoredFile>& segments,
                                  core::Offset& end) {
    std::set<core::Offset> aborted;
    std::map<core::ProducerId, std::vector<core::Offset>> open;
    for_each_batch(segments, [&](const core::BatchView& batch) {
        if (batch.base_offset() >= end) return false;
        if (!batch.is_transactional()) return true;
        if (!batch.is_control()) {
            open[batch.producer_id()].push_back(batch.base_offset());
        } else if (const auto marker = core::read_marker(batch)) {
            const auto ended = open.extract(batch.producer_id());
            if (ended && !marker->commit)
                aborted.insert(ended.mapped().begin(), ended.mapped().end());
        }
        return true;
    });
    for (const auto& [producer, batches] : open) end = std::min(end, batches.front());
    return aborted;
}

std::optional<trace::Name> source_of(Run& run, trace::Partition partition) {
    std::optional<trace::Name> source = run.invariants().leader_of(partition);
    if (source) return source;
    std::pair best(core::no_leader_epoch, core::Offset{0});
    for (const scenario::Broker& broker : run.scenario().cluster.brokers) {
        const trace::Name* node = run.world().names().find(broker.id);
        const auto stored =
            node == nullptr ? std::nullopt : run.invariants().storage_of(partition, *node);
        if (!stored || stored->log.batches().empty()) continue;
        if (const std::pair own(stored->log.batches().back().epoch, stored->log.end());
            own > best) {
            best = own;
            source = *node;
        }
    }
    return source;
}

RecordCounts::Readable readable_part(Run& run, trace::Partition partition) {
    if (run.only_counts()) return run.counts()->readable(partition);
    const auto leader = source_of(run, partition);
    const auto left = leader ? run.invariants().storage_of(partition, *leader) : std::nullopt;
    if (!leader || !left) return {};
    return {*leader, left->log.start(), run.invariants().high_watermark(partition)};
}

void read_partition(Run& run, const core::TopicPartition& partition, core::Offset begin,
                    const ContentChoice& choice, std::vector<StoredRecord>& out) {
    const trace::NameTable& names = run.world().names();
    const trace::Name* name = names.find(partition.topic);
    if (name == nullptr) return;
    const trace::Partition traced{*name, partition.partition};
    const RecordCounts::Readable log = readable_part(run, traced);
    begin = std::max(begin, log.start);
    core::Offset end = log.high_watermark;
    if (begin >= end) return;
    auto segments = stored_files(run.world(), run.world().node(names.text(log.leader)), partition);
    std::erase_if(segments, [](const auto& file) { return !file.name.ends_with(".log"); });
    std::ranges::sort(segments, {}, &core::StoredFile::name);
    core::Offset stable = end;
    const std::set<core::Offset> aborted =
        choice.reads_committed ? aborted_in(segments, stable) : std::set<core::Offset>{};
    if (!choice.includes_open) end = stable;

    const auto take = [&](const core::RecordView& record) {
        if (record.offset < begin || record.offset >= end || out.size() >= choice.records_max)
            return;
        StoredRecord& stored = out.emplace_back(StoredRecord{partition.partition,
                                                             record.offset,
                                                             record.timestamp,
                                                             text_of(record.key),
                                                             text_of(record.value),
                                                             {}});
        record.headers.for_each([&](const core::RecordHeader& header) {
            stored.headers.emplace_back(header.key, text_of(header.value));
        });
    };
    core::Bytes scratch;
    for_each_batch(segments, [&](const core::BatchView& batch) {
        if (batch.next_offset() > begin && !batch.is_control() &&
            !aborted.contains(batch.base_offset()) && batch.check())
            (void)core::for_each_record(batch, scratch, take);
        return out.size() < choice.records_max;
    });
}

}  // namespace

std::vector<StoredRecord> content_of(Run& run, const scenario::Topic& topic,
                                     std::size_t records_max) {
    return content_of(run, topic, ContentChoice{.records_max = records_max});
}

std::vector<StoredRecord> content_of(Run& run, const scenario::Topic& topic,
                                     const ContentChoice& choice) {
    std::vector<StoredRecord> records;
    if (choice.from.empty())
        for (std::int32_t i = 0; i < topic.partitions_max(); ++i)
            read_partition(run, {topic.name, i}, core::Offset{0}, choice, records);
    for (const auto& [index, offset] : choice.from)
        read_partition(run, {topic.name, index}, offset, choice, records);
    return records;
}

core::Offset high_watermark_of(Run& run, const core::TopicPartition& partition) {
    const trace::Name* name = run.world().names().find(partition.topic);
    if (name == nullptr) return core::Offset{0};
    if (run.only_counts())
        return run.counts()->readable({*name, partition.partition}).high_watermark;
    return std::max(core::Offset{0}, run.invariants().high_watermark({*name, partition.partition}));
}

}  // namespace brokerscope::sim
