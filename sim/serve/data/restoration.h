#pragma once
// The changes that make a damaged data folder whole. None deletes a log: whatever is replaced moves
// to `damaged/TIME/`, under its own path.

#include "sim/serve/data/replica_scan.h"

#include <expected>

namespace brokerscope::sim::data {

/// A replica's folder, built from the valid part of another one or of itself.
struct Replacement {
    std::string folder;
    std::string source;
    std::vector<ValidPart> parts;
    std::string partition_metadata;  ///< empty: there is no such file
};

/// Paths are relative to the data folder.
struct Restoration {
    std::vector<Replacement> replacements;
    std::vector<std::string> set_aside;
    std::vector<std::string> removed;  ///< the broker derives them again
    std::map<std::string, std::string> rewritten;

    /// `source` provides its valid segments and its snapshots, but for `bad_snapshots`.
    void replace(const std::string& folder, const ReplicaScan& source, std::string metadata,
                 const std::vector<std::string>& bad_snapshots = {});
};

/// Returns the folder with the files that were set aside, or an empty text. The replacements are
/// built first, so a full disk changes nothing.
std::expected<std::string, std::string> restore(const std::filesystem::path& root,
                                                const Restoration& plan);

}  // namespace brokerscope::sim::data
