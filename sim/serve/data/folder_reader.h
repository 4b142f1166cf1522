#pragma once
// Reads a data folder on all cores, and never writes to it.

#include "core/log/stored_log.h"

#include <atomic>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim::data {

/// Gets the bytes that were read so far, and returns false to stop.
using OnProgress = std::function<bool(std::int64_t bytes)>;

/// Paths are relative to the data folder, with forward slashes.
class FolderReader {
public:
    FolderReader(std::filesystem::path root, OnProgress on_progress)
        : root_(std::move(root)), on_progress_(std::move(on_progress)) {}

    /// For messages: the path as the user would type it.
    std::string shown(const std::string& path) const { return (root_ / path).generic_string(); }
    const std::filesystem::path& root() const { return root_; }
    bool exists(const std::string& path) const;
    /// The sizes of the files in a folder, by name.
    std::map<std::string, std::int64_t> files_in(const std::string& folder) const;
    std::vector<std::string> folders_in(const std::string& folder) const;
    /// Nothing if it cannot be read.
    std::optional<std::string> text_of(const std::string& path) const;
    /// The entries of one of Kafka's checkpoint files, split into words. None if it is damaged.
    std::vector<std::vector<std::string>> checkpoint_entries(const std::string& path,
                                                             std::size_t words) const;
    /// A read that fails returns zeros, and sets `error`.
    core::StoredFile open(const std::string& path, std::int64_t size, std::string& error) const;

    /// Runs `work(0)` to `work(count - 1)`, several at a time.
    void for_each(std::size_t count, const std::function<void(std::size_t)>& work);
    /// The user has interrupted it, and every result is incomplete.
    bool is_stopped() const { return is_stopped_; }

private:
    std::filesystem::path root_;
    OnProgress on_progress_;
    mutable std::atomic<std::int64_t> bytes_read_ = 0;
    std::atomic<bool> is_stopped_ = false;
};

}  // namespace brokerscope::sim::data
