#pragma once
// The bytes of a metadata snapshot (KIP-630): a SNAPSHOT_HEADER control batch, batches of the
// records that rebuild the image, and a SNAPSHOT_FOOTER control batch.

#include "core/base/time.h"
#include "core/metadata/metadata_image.h"

#include <optional>

namespace brokerscope::core {

/// `epoch` and `last_timestamp` are those of the last record that the image contains.
Bytes encode_snapshot(const MetadataImage& image, LeaderEpoch epoch, WallTime last_timestamp);
/// Nothing if the snapshot is incomplete or corrupt.
std::optional<MetadataImage> decode_snapshot(BytesView bytes);

}  // namespace brokerscope::core
