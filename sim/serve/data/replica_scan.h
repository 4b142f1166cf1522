#pragma once
// Reads every batch of one replica's folder, and finds how much of its log is valid.

#include "core/raft/raft_messages.h"
#include "sim/serve/data/folder_reader.h"

namespace brokerscope::sim::data {

struct ScanRules {
    /// No checksum covers a batch's offset and leader epoch, so these two bound them. Only
    /// compaction leaves gaps between offsets, and none after `committed_end`.
    core::Offset committed_end{0};
    core::LeaderEpoch epoch_max{INT32_MAX};
    /// The broker will believe the indexes of the segments that end at or before this offset.
    core::Offset trusted_end{0};
    std::function<void(const core::BatchView&)> on_batch = {};
};

struct Damage {
    std::string path;
    std::string what;  ///< completes a sentence that starts with the path
};

/// The valid beginning of a file.
struct ValidPart {
    std::string name;
    std::int64_t size = 0;
    std::string restored_name;
};

struct ReplicaScan {
    std::string folder;
    bool exists = false;
    std::map<std::string, std::int64_t> files = {};
    /// The valid log is [start, last.end). `last.epoch` is 0 without a batch.
    core::Offset start{0};
    core::LogPosition last = {};
    bool has_batches = false;
    std::vector<ValidPart> segments = {};
    /// Why the files go on after the valid log.
    std::optional<Damage> damage = std::nullopt;
    /// The damage is an incomplete batch at the very end, as a kill leaves it.
    bool is_torn = false;
    /// A file that the broker can rebuild from the log, and that does not match it.
    std::string stale_file = {};

    /// The last segment, or the folder if there is none.
    std::string last_path() const;
};

ReplicaScan scan_replica(const FolderReader& reader, const std::string& folder,
                         const ScanRules& rules);

/// Indexes and the leader epoch checkpoint. Without them, a broker reads the whole log again.
bool is_derived_file(std::string_view name);

}  // namespace brokerscope::sim::data
