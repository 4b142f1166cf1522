#include "core/raft/snapshot_format.h"

#include "core/metadata/whole_image.h"
#include "core/raft/metadata_log.h"
#include "core/record/control.h"

#include <algorithm>
#include <array>

namespace brokerscope::core {

Bytes encode_snapshot(const MetadataImage& image, LeaderEpoch epoch, WallTime last_timestamp) {
    constexpr std::size_t records_per_batch = 1000;
    Bytes bytes;
    Offset next{0};
    const auto add = [&](Bytes batch, std::int64_t count) {
        stamp(batch, next, epoch);
        next = next + count;
        bytes.insert(bytes.end(), batch.begin(), batch.end());
    };
    // Both control records start with version 0 and end with an empty list of tagged fields.
    std::array<std::byte, 11> header{};
    store_big_endian(header.data() + 2, last_timestamp.value);
    add(control_batch(ControlType::snapshot_header, header, last_timestamp), 1);
    const std::vector<MetadataRecord> records = records_of(image);
    for (std::span rest{records}; !rest.empty();) {
        const auto part = rest.first(std::min(rest.size(), records_per_batch));
        add(metadata_batch(part, last_timestamp), std::ssize(part));
        rest = rest.subspan(part.size());
    }
    constexpr std::array<std::byte, 3> footer{};
    add(control_batch(ControlType::snapshot_footer, footer, last_timestamp), 1);
    return bytes;
}

std::optional<MetadataImage> decode_snapshot(BytesView bytes) {
    MetadataImage image;
    MetadataDelta unused;
    int control_batches = 0;
    BatchIterator batches{bytes};
    while (const auto batch = batches.next()) {
        if (!batch->check()) return std::nullopt;
        if (batch->is_control()) ++control_batches;
        const auto records = metadata_records_in(*batch);
        if (!records) return std::nullopt;
        for (const MetadataRecord& record : *records)
            if (!image.apply(record, unused)) return std::nullopt;
    }
    if (control_batches != 2 || batches.position() != bytes.size()) return std::nullopt;
    return image;
}

}  // namespace brokerscope::core
