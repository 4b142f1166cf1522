#pragma once
// A metadata image as a whole, for snapshots: the records that rebuild it, and what changes when
// one image replaces another.

#include "core/metadata/metadata_image.h"

#include <vector>

namespace brokerscope::core {

/// Applying them to an empty image, in order, gives the same metadata (MetadataImage.write).
std::vector<MetadataRecord> records_of(const MetadataImage& image);

MetadataDelta delta_between(const MetadataImage& before, const MetadataImage& after);

}  // namespace brokerscope::core
