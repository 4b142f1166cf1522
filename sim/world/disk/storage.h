#pragma once
// A process's access to its machine's disk, for one life of the process.
//
// Each call acts at once and reports to the host what it costs. Calls that change something are
// counted, from 1; the process can be told to die at one of them. From then on every call does
// nothing and returns `gone` (a killed process goes deaf and dumb, there are no exceptions).

#include "core/env/storage.h"
#include "core/trace/world_events.h"
#include "sim/world/disk/mounts.h"

#include <cstdint>
#include <optional>

namespace brokerscope::sim {

/// What the process that uses the storage is told; `sim/world/node` implements it.
class DiskHost {
public:
    virtual ~DiskHost() = default;

    /// The start of the current input, plus what it has been charged so far.
    virtual core::Instant now() const = 0;
    /// The current input takes `cost` longer.
    virtual void charge(core::Duration cost) = 0;
    /// The latest charge ends with this wait, so it depends on the speed of the device.
    virtual void on_wait(Device&, DeviceWait) {}
    /// From now on `size` bytes of the file `path` survive a power loss.
    virtual void on_durable(std::string_view path, std::int64_t size) = 0;
    /// The device of `disk` does not answer: the current input ends when it does again.
    virtual void on_stalled(const Disk& disk) = 0;
    /// The device keeps something else of `bytes` bytes of a file than it was given.
    virtual void on_damaged(std::string_view path, std::int64_t position, std::int64_t bytes,
                            core::trace::Damage how) = 0;
    /// The process is told that this was not done.
    virtual void on_failed(std::string_view path, core::trace::DiskRefusal refusal) = 0;
    /// The process died at the operation it was told to.
    virtual void on_killed() = 0;
};

/// How much of the last operation of a killed process was done: `part` is the first half of a
/// write's bytes, of a sync's pages, of a directory's files; what is atomic was not done.
enum class Applied : std::uint8_t { none, part, whole };

class DiskStorage final : public core::Storage {
public:
    /// The disks and `host` outlive the storage, the storage outlives the files it opens.
    DiskStorage(Mounts mounts, DiskHost& host) : mounts_(std::move(mounts)), host_(host) {}

    /// The process dies at its `operation`-th change (create, write, truncate, sync, rename,
    /// remove). Pre: it has not been reached.
    void kill_at(std::uint64_t operation, Applied applied);
    /// It does not die there after all.
    void spare() { kill_at_ = 0; }
    /// The process is dead, whatever the cause.
    void kill() { is_gone_ = true; }
    bool is_gone() const { return is_gone_; }
    /// How many changes were asked for so far.
    std::uint64_t operations() const { return operations_; }

    core::StorageResult<std::unique_ptr<core::File>> open(std::string_view path,
                                                          core::OpenMode mode) override;
    core::StorageResult<void> remove(std::string_view path) override;
    core::StorageResult<void> rename(std::string_view from, std::string_view to) override;
    core::StorageResult<void> remove_directory(std::string_view path) override;
    core::StorageResult<std::vector<std::string>> list(std::string_view directory) override;
    core::StorageResult<void> sync_directory(std::string_view directory) override;

private:
    friend class DiskFile;

    /// Counts an operation, and waits for the device. Returns how much of it is to be done.
    Applied begin_change(const Disk& disk);
    void charge_call(Disk& disk);
    /// `cost` is that of the latest write, read or sync of `device`.
    void charge_transfer(Device& device, core::Duration cost);

    Mounts mounts_;
    DiskHost& host_;
    std::uint64_t operations_ = 0;
    std::uint64_t kill_at_ = 0;  // 0: never
    Applied kill_applied_ = Applied::none;
    bool is_gone_ = false;
};

}  // namespace brokerscope::sim
