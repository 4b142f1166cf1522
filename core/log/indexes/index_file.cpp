#include "core/log/indexes/index_file.h"

#include "core/base/assert.h"

#include <algorithm>

namespace brokerscope::core {

std::expected<void, LogError> IndexFile::append(BytesView missing) {
    if (missing.empty()) return {};
    is_dirty_ = true;
    auto written = file_->write(stored_, missing);
    if (!written) return std::unexpected(from_storage(written.error()));
    stored_ += static_cast<std::int64_t>(missing.size());
    return {};
}

std::expected<void, LogError> IndexFile::reconcile(BytesView all) {
    const auto size = static_cast<std::int64_t>(all.size());
    if (file_->size() == size) {
        const auto held = file_->read(0, size);
        if (!held) return std::unexpected(from_storage(held.error()));
        if (std::ranges::equal(*held, all)) {
            stored_ = size;
            return {};
        }
    }
    is_dirty_ = true;
    auto cut = file_->truncate(0);
    if (!cut) return std::unexpected(from_storage(cut.error()));
    stored_ = 0;
    return append(all);
}

std::expected<void, LogError> IndexFile::cut(std::int64_t size) {
    ASSERT(size >= 0);
    if (stored_ <= size) return {};
    stored_ = size;
    is_dirty_ = true;
    return from_storage(file_->truncate(size));
}

std::expected<Bytes, LogError> IndexFile::load() {
    auto bytes = from_storage(file_->read(0, file_->size()));
    if (!bytes) return bytes;
    stored_ = std::ssize(*bytes);
    is_dirty_ = false;
    return bytes;
}

std::expected<void, LogError> IndexFile::sync() {
    if (!is_dirty_) return {};
    const auto synced = file_->sync();
    if (!synced) return std::unexpected(from_storage(synced.error()));
    is_dirty_ = false;
    return {};
}

}  // namespace brokerscope::core
