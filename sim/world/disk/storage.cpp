#include "sim/world/disk/storage.h"

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

namespace {

using core::StorageError;
using core::StorageResult;

using Failure = std::shared_ptr<const DiskFailure>;
using How = DiskFailure::How;
using Operation = DiskFailure::Operation;
using Refusal = core::trace::DiskRefusal;

std::unexpected<StorageError> failed(StorageError error) { return std::unexpected(error); }

bool is_reported(const Failure& failure) {
    return failure != nullptr && failure->how == How::reported;
}

/// Real file systems reject such a name, so a test must see that too.
bool has_overlong_name(std::string_view path) {
    constexpr std::size_t name_bytes_max = 255;
    while (path.size() > name_bytes_max) {
        const std::size_t slash = path.find('/');
        if (slash > name_bytes_max) return true;
        path.remove_prefix(slash + 1);
    }
    return false;
}

/// `orders-0/00000000000000000000.log`, and not what the cluster keeps for itself.
bool holds_records_of_clients(std::string_view path) {
    if (!path.ends_with(".log")) return false;
    const std::string_view directory = path.substr(0, path.rfind('/'));
    return !directory.substr(directory.rfind('/') + 1).starts_with("__");
}

}  // namespace

class DiskFile final : public core::File {
public:
    DiskFile(DiskStorage& storage, Disk& disk, InodePointer inode)
        : storage_(storage),
          disk_(disk),
          inode_(std::move(inode)),
          has_records_(inode_ != nullptr && holds_records_of_clients(inode_->path)) {}

    StorageResult<void> write(std::int64_t position, core::BytesView bytes,
                              core::BytesView rest) override;
    StorageResult<core::Bytes> read(std::int64_t position, std::int64_t count) override;
    StorageResult<void> truncate(std::int64_t size) override;
    StorageResult<void> sync() override;
    std::int64_t size() const override { return inode_->content.size(); }

private:
    DiskHost& host() const { return storage_.host_; }
    std::size_t store(std::int64_t position, core::BytesView bytes, core::BytesView rest,
                      std::size_t count);
    /// What it is told of what it wrote is false.
    void mistreat(const DiskFailure& failure, std::int64_t position, std::int64_t count);
    StorageResult<void> fail_to_sync();
    std::unexpected<StorageError> refuse(Refusal refusal) const {
        host().on_failed(inode_->path, refusal);
        return failed(refusal == Refusal::full ? StorageError::full : StorageError::io);
    }

    DiskStorage& storage_;
    Disk& disk_;
    InodePointer inode_;
    bool has_records_;
};

/// Returns how many of the first `count` bytes of the two found space.
std::size_t DiskFile::store(std::int64_t position, core::BytesView bytes, core::BytesView rest,
                            std::size_t count) {
    const std::size_t first = std::min(count, bytes.size());
    std::size_t stored = disk_.write(*inode_, position, bytes.first(first), host().now());
    if (stored == bytes.size() && count > first)
        stored += disk_.write(*inode_, position + static_cast<std::int64_t>(first),
                              rest.first(count - first), host().now());
    return stored;
}

StorageResult<void> DiskFile::write(std::int64_t position, core::BytesView bytes,
                                    core::BytesView rest) {
    if (storage_.is_gone_) return failed(StorageError::gone);
    const Applied applied = storage_.begin_change(disk_);
    const std::size_t size = bytes.size() + rest.size();
    std::size_t wanted = size;
    if (applied == Applied::none) wanted = 0;
    if (applied == Applied::part) wanted = size / 2;
    const Failure failure = storage_.is_gone_ ? nullptr : disk_.faults().meet(Operation::write);
    if (is_reported(failure)) wanted = size * static_cast<std::size_t>(failure->percent) / 100;
    const std::size_t written = store(position, bytes, rest, wanted);
    if (storage_.is_gone_) return failed(StorageError::gone);
    const auto count = static_cast<std::int64_t>(written);
    if (has_records_) disk_.copied().in_bytes += count;
    storage_.charge_transfer(disk_.device(), disk_.device().write(inode_->number, position, count));
    if (is_reported(failure)) return refuse(Refusal::write);
    if (failure) mistreat(*failure, position, count);
    if (written < size) return refuse(Refusal::full);
    return {};
}

StorageResult<core::Bytes> DiskFile::read(std::int64_t position, std::int64_t count) {
    if (storage_.is_gone_) return failed(StorageError::gone);
    if (disk_.faults().meet(Operation::read)) {
        host().charge(disk_.device().call());
        return refuse(Refusal::read);
    }
    core::Bytes bytes = inode_->content.read(position, count);
    const auto size = static_cast<std::int64_t>(bytes.size());
    if (has_records_) disk_.copied().out_bytes += size;
    const std::int64_t missed = disk_.device().pages_missed();
    storage_.charge_transfer(disk_.device(),
                             disk_.device().read(host().now(), inode_->number, position, size));
    const bool needs_device = disk_.device().pages_missed() > missed;
    if (disk_.is_stalled() && needs_device) host().on_stalled(disk_);
    return bytes;
}

StorageResult<void> DiskFile::truncate(std::int64_t size) {
    if (storage_.is_gone_) return failed(StorageError::gone);
    const Applied applied = storage_.begin_change(disk_);
    bool fits = true;
    if (applied == Applied::whole) fits = disk_.truncate(*inode_, size, host().now());
    if (storage_.is_gone_) return failed(StorageError::gone);
    host().charge(disk_.device().call());
    if (!fits) return refuse(Refusal::full);
    return {};
}

void DiskFile::mistreat(const DiskFailure& failure, std::int64_t position, std::int64_t count) {
    const bool is_misplaced = failure.how == How::misplaced;
    inode_->content.mistreat(position, count, is_misplaced);
    host().on_damaged(inode_->path, position, count,
                      is_misplaced ? core::trace::Damage::misplaced : core::trace::Damage::lost);
}

/// Who syncs is told, once; what was to be written counts as written from then on.
StorageResult<void> DiskFile::fail_to_sync() {
    const std::int64_t dirty = inode_->content.dirty_bytes();
    const std::int64_t from = std::min(inode_->content.durable_size(), size());
    disk_.sync_in_vain(*inode_);
    host().charge(disk_.device().call());
    if (dirty > 0) host().on_damaged(inode_->path, from, dirty, core::trace::Damage::dropped);
    return refuse(Refusal::sync);
}

StorageResult<void> DiskFile::sync() {
    if (storage_.is_gone_) return failed(StorageError::gone);
    const Applied applied = storage_.begin_change(disk_);
    if (applied == Applied::whole && !storage_.is_gone_) {
        if (disk_.is_stalled()) {
            disk_.put_off_sync(inode_);
            return {};
        }
        if (disk_.faults().meet(Operation::sync)) return fail_to_sync();
    }
    const std::int64_t dirty = inode_->content.dirty_bytes();
    const bool was_dirty = inode_->content.is_dirty();
    if (applied != Applied::none) disk_.sync(*inode_, applied == Applied::part);
    if (applied != Applied::none && was_dirty)
        host().on_durable(inode_->path, inode_->content.durable_size());
    if (storage_.is_gone_) return failed(StorageError::gone);
    if (FileBacking* real = inode_->content.backing()) real->sync();
    storage_.charge_transfer(disk_.device(), disk_.device().sync(host().now(), dirty));
    return {};
}

void DiskStorage::kill_at(std::uint64_t operation, Applied applied) {
    ASSERT(operation > operations_);
    kill_at_ = operation;
    kill_applied_ = applied;
}

Applied DiskStorage::begin_change(const Disk& disk) {
    ASSERT(!is_gone_);
    ++operations_;
    if (operations_ != kill_at_) {
        if (disk.is_stalled()) host_.on_stalled(disk);
        return Applied::whole;
    }
    is_gone_ = true;
    host_.on_killed();
    return kill_applied_;
}

void DiskStorage::charge_transfer(Device& device, core::Duration cost) {
    host_.charge(cost);
    if (const DeviceWait wait = device.take_wait(); wait.length.ns > 0) host_.on_wait(device, wait);
}

void DiskStorage::charge_call(Disk& disk) {
    if (!is_gone_) host_.charge(disk.device().call());
}

StorageResult<std::unique_ptr<core::File>> DiskStorage::open(std::string_view path,
                                                             core::OpenMode mode) {
    if (is_gone_) return failed(StorageError::gone);
    Disk& disk = mounts_.of(path);
    charge_call(disk);
    InodePointer inode = disk.find(path);
    if (inode && mode == core::OpenMode::create_new) return failed(StorageError::exists);
    if (!inode) {
        if (mode == core::OpenMode::existing) return failed(StorageError::not_found);
        if (has_overlong_name(path)) return failed(StorageError::io);
        if (begin_change(disk) == Applied::whole) inode = disk.create(path);
        if (is_gone_) return failed(StorageError::gone);
    }
    return std::make_unique<DiskFile>(*this, disk, std::move(inode));
}

StorageResult<void> DiskStorage::remove(std::string_view path) {
    if (is_gone_) return failed(StorageError::gone);
    Disk& disk = mounts_.of(path);
    charge_call(disk);
    if (!disk.find(path)) return failed(StorageError::not_found);
    if (begin_change(disk) == Applied::whole) disk.remove(path);
    if (is_gone_) return failed(StorageError::gone);
    return {};
}

StorageResult<void> DiskStorage::rename(std::string_view from, std::string_view to) {
    if (is_gone_) return failed(StorageError::gone);
    Disk& disk = mounts_.of(from);
    charge_call(disk);
    if (has_overlong_name(to)) return failed(StorageError::io);
    const Applied applied = begin_change(disk);
    const bool found = applied != Applied::whole || disk.rename(from, to);
    if (is_gone_) return failed(StorageError::gone);
    if (!found) return failed(StorageError::not_found);
    return {};
}

StorageResult<void> DiskStorage::remove_directory(std::string_view path) {
    if (is_gone_) return failed(StorageError::gone);
    Disk& disk = mounts_.of(path);
    charge_call(disk);
    const Applied applied = begin_change(disk);
    const std::size_t files = disk.remove_directory(path, 0);
    if (applied == Applied::part) disk.remove_directory(path, files / 2);
    if (applied == Applied::whole) disk.remove_directory(path);
    if (is_gone_) return failed(StorageError::gone);
    return {};
}

StorageResult<std::vector<std::string>> DiskStorage::list(std::string_view directory) {
    if (is_gone_) return failed(StorageError::gone);
    Disk& disk = mounts_.of(directory);
    charge_call(disk);
    return disk.list(directory);
}

StorageResult<void> DiskStorage::sync_directory(std::string_view directory) {
    if (is_gone_) return failed(StorageError::gone);
    Disk& disk = mounts_.of(directory);
    const Applied applied = begin_change(disk);
    const std::int64_t dirty = disk.has_pending_names() ? FileContent::page_bytes : 0;
    if (applied == Applied::whole && disk.is_stalled())
        disk.put_off_sync(nullptr);
    else if (applied == Applied::whole)
        disk.commit_names();
    if (is_gone_) return failed(StorageError::gone);
    if (DiskBacking* real = disk.backing()) real->sync_directory(std::string(directory));
    charge_transfer(disk.device(), disk.device().sync(host_.now(), dirty));
    return {};
}

}  // namespace brokerscope::sim
