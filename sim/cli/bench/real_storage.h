#pragma once
// A directory of this machine as a node's disk: the same log writes real files.
//
// Calls block. What was written is in the kernel's page cache, as `Storage` says; `sync` is
// fsync, `sync_directory` is fsync of the directory. Only one process may use the directory.

#include "core/env/storage.h"

#include <string>

namespace brokerscope::sim {

class RealStorage final : public core::Storage {
public:
    /// `root` exists. No call reaches outside of it.
    explicit RealStorage(std::string root) : root_(std::move(root)) {}

    core::StorageResult<std::unique_ptr<core::File>> open(std::string_view path,
                                                          core::OpenMode mode) override;
    core::StorageResult<void> remove(std::string_view path) override;
    core::StorageResult<void> rename(std::string_view from, std::string_view to) override;
    core::StorageResult<void> remove_directory(std::string_view path) override;
    core::StorageResult<std::vector<std::string>> list(std::string_view directory) override;
    core::StorageResult<void> sync_directory(std::string_view directory) override;

private:
    std::string real_path(std::string_view path) const;

    std::string root_;
};

}  // namespace brokerscope::sim
