#pragma once
// Decides, without changing a file, whether a data folder has all that was acknowledged.
//
// One process sees every replica, which no Kafka broker does. Left to themselves, the brokers would
// elect an empty replica and truncate the intact ones to match it.

#include "core/metadata/metadata_image.h"
#include "sim/scenario/scenario.h"
#include "sim/serve/data/acknowledged_offsets.h"
#include "sim/serve/data/restoration.h"

#include <set>

namespace brokerscope::sim::data {

struct Inspection {
    core::MetadataImage metadata;
    std::set<std::string> deleted_topic_ids;
    /// It also covers `losses`, so it needs the user's consent if there are any.
    Restoration plan;
    /// Sentences about acknowledged records or metadata that no file has any more.
    std::vector<std::string> losses;
    /// Sentences about what the plan or the brokers' recovery repairs.
    std::vector<std::string> notes;
    /// What each partition has after the plan.
    AckedRanges ranges;
    /// Every acknowledged record is known to be there.
    bool is_whole = true;
};

/// A broker's log directories, relative to the data folder.
std::vector<std::string> log_directories(const scenario::Broker& broker);

/// `keeps_ranges`: the folder's format has the file `acknowledged-offsets`.
Inspection inspect(FolderReader& reader, const scenario::Cluster& cluster, bool keeps_ranges);

/// The first half of `inspect`, which finds the metadata.
void inspect_metadata(FolderReader& reader, const scenario::Cluster& cluster, bool was_killed,
                      Inspection& found);

}  // namespace brokerscope::sim::data
