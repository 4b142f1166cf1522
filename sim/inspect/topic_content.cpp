#include "sim/inspect/topic_content.h"

#include "core/record/record.h"
#include "sim/run/disk_audit.h"
#include "sim/run/run.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

constexpr std::int64_t piece = 4 << 20;

std::optional<std::string> text_of(const std::optional<core::BytesView>& bytes) {
    if (!bytes) return std::nullopt;
    return std::string(core::as_text(*bytes));
}

/// Takes the records of a segment from `begin` on, below `end`, until there are `most`.
class SegmentReader {
public:
    SegmentReader(std::int32_t partition, core::Offset begin, core::Offset end, std::size_t most,
                  std::vector<StoredRecord>& out)
        : partition_(partition), begin_(begin), end_(end), most_(most), out_(out) {}

    void read(const core::StoredFile& file) {
        std::int64_t wanted = piece;
        for (std::int64_t at = 0; at < file.size && out_.size() < most_;) {
            const core::Bytes bytes = file.read(at, std::min(wanted, file.size - at));
            core::BatchIterator batches(bytes);
            while (const auto batch = batches.next()) take(*batch);
            at += static_cast<std::int64_t>(batches.position());
            if (batches.position() > 0) {
                wanted = piece;
            } else {
                // A batch that is larger than a piece, or no batch at all.
                if (wanted >= file.size - at) return;
                wanted *= 2;
            }
        }
    }

private:
    void take(const core::BatchView& batch) {
        if (batch.is_control() || !batch.check()) return;
        core::Bytes scratch;
        (void)core::for_each_record(batch, scratch, [&](const core::RecordView& record) {
            if (record.offset < begin_ || record.offset >= end_ || out_.size() >= most_) return;
            StoredRecord& stored = out_.emplace_back(StoredRecord{partition_,
                                                                  record.offset,
                                                                  record.timestamp,
                                                                  text_of(record.key),
                                                                  text_of(record.value),
                                                                  {}});
            record.headers.for_each([&](const core::RecordHeader& header) {
                stored.headers.emplace_back(header.key, text_of(header.value));
            });
        });
    }

    std::int32_t partition_;
    core::Offset begin_;
    core::Offset end_;
    std::size_t most_;
    std::vector<StoredRecord>& out_;
};

}  // namespace

std::vector<StoredRecord> content_of(Run& run, const scenario::Topic& topic,
                                     std::size_t records_max) {
    std::vector<StoredRecord> records;
    const trace::NameTable& names = run.world().names();
    const trace::Name* name = names.find(topic.name);
    if (name == nullptr) return records;
    for (std::int32_t i = 0; i < topic.partitions_max(); ++i) {
        const trace::Partition partition{*name, i};
        const auto leader = run.invariants().leader_of(partition);
        if (!leader) continue;
        const auto left = run.invariants().storage_of(partition, *leader);
        if (!left) continue;
        SegmentReader reader(i, left->log.start(), run.invariants().high_watermark(partition),
                             records_max, records);
        auto files =
            stored_files(run.world(), run.world().node(names.text(*leader)), {topic.name, i});
        std::ranges::sort(files, {}, &core::StoredFile::name);
        for (const core::StoredFile& file : files)
            if (file.name.ends_with(".log")) reader.read(file);
    }
    return records;
}

}  // namespace brokerscope::sim
