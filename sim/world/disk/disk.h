#pragma once
// One machine's disk: what outlives the processes that write to it.
//
// Content: see content.h. Names (create, rename, remove) and cuts go through one ordered journal,
// as in ext4 with data=ordered: every change is seen at once, and is durable when the journal was
// committed up to it. Any sync, of a file or of a directory, commits the whole journal, and so does
// write-behind. After a power loss a prefix of the uncommitted changes is left: none of them, all,
// or a drawn number. So a file may have its new name and not its content: who replaces a file by
// rename syncs it first.
//
// A process reaches it through `DiskStorage`; tools that look at a disk use `paths` and `read`.

#include "core/base/random.h"
#include "core/env/storage.h"
#include "sim/world/disk/content.h"
#include "sim/world/disk/device.h"
#include "sim/world/disk/dirty_files.h"
#include "sim/world/disk/disk_fault.h"
#include "sim/world/disk/inode.h"
#include "sim/world/disk/profile.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

struct PowerLoss {
    Keep keep = Keep::none;
    struct Torn {
        std::string directory;     ///< its last `.log` file is the one that is torn
        std::int64_t percent = 0;  ///< this much of its unsynced tail is left, 0 to 100
    };
    std::optional<Torn> torn;
};

/// `bytes` bytes of the file that ended at `size` are gone.
struct LostContent {
    std::string path;
    std::int64_t size = 0;
    std::int64_t bytes = 0;
};

/// From now on `size` bytes of the file survive a power loss.
struct DurableContent {
    std::string path;
    std::int64_t size = 0;
};

/// How much of the logs of clients' records processes have put into the page cache, and taken out.
struct CopiedRecords {
    std::int64_t in_bytes = 0;
    std::int64_t out_bytes = 0;
};

class Disk {
public:
    /// `blocks`: those of other disks that may hold the same; may be null, and outlives the disk.
    explicit Disk(const DiskProfile& profile, SharedBlocks* blocks = nullptr);

    /// Continues with the files of `backing`, and keeps all files there. Pre: the disk is empty.
    void attach(std::shared_ptr<DiskBacking> backing);
    DiskBacking* backing() const { return backing_.get(); }

    /// The power fails; no process may be running on it. Draws from `stream` only for
    /// `Keep::by_seed`, file after file in the order of their names. Returns which files lost
    /// something, in that order.
    std::vector<LostContent> power_loss(const PowerLoss& how, core::RandomStream& stream);
    /// Everything that was written is durable now. Returns what was not before.
    std::vector<DurableContent> flush_all();
    /// When write-behind has something to do; `never` if nothing waits for it. To be asked after
    /// whatever may have changed something.
    core::Instant next_writeback(core::Instant now);
    /// Writes behind what is due, oldest file first, each whole, as Linux does by inode: those
    /// whose oldest unsynced write is `DiskProfile::writeback` old, and more while too much is
    /// dirty.
    std::vector<DurableContent> write_back(core::Instant now);
    /// An empty disk, durably. Returns the number of bytes that it held.
    std::int64_t wipe();
    std::int32_t wipes() const { return wipes_; }

    /// Writes that would need more than `bytes` in all fail with `full`.
    void set_capacity(std::int64_t bytes) { capacity_ = bytes; }
    /// What it does wrong from now on.
    DiskFaults& faults() { return faults_; }
    /// The device does not answer: what is to be made durable waits.
    void stall() { is_stalled_ = true; }
    bool is_stalled() const { return is_stalled_; }
    /// It answers again. Returns what is durable now and was not before.
    std::vector<DurableContent> resume();
    std::int64_t used_bytes() const { return used_bytes_; }

    /// Every file, sorted.
    std::vector<std::string> paths() const;
    /// A file as processes see it; nothing if there is none. Free of cost, for tools.
    std::optional<core::Bytes> read(std::string_view path) const;

    DeviceCounters counters() const { return device_.counters(); }
    const Device& device() const { return device_; }
    /// What a power loss could take, in whole pages.
    std::int64_t dirty_bytes() const;
    const CopiedRecords& copied() const { return copied_; }

    // For DiskStorage.
    Device& device() { return device_; }
    CopiedRecords& copied() { return copied_; }
    InodePointer find(std::string_view path) const;
    /// Pre: no file has this name.
    InodePointer create(std::string_view path);
    /// False if there is no such file.
    bool remove(std::string_view path);
    /// A file or a whole directory. False if there is no `from`.
    bool rename(std::string_view from, std::string_view to);
    /// Removes the first `limit` files of a directory. Returns how many there were.
    std::size_t remove_directory(std::string_view path, std::size_t limit = SIZE_MAX);
    std::vector<std::string> list(std::string_view directory) const;
    /// Returns how many of `bytes` found space.
    std::size_t write(Inode& inode, std::int64_t position, core::BytesView bytes,
                      core::Instant now);
    /// False if an extension finds no space.
    bool truncate(Inode& inode, std::int64_t size, core::Instant now);
    /// Makes content durable, and names as the profile says; `half`: the machine of a process that
    /// dies in it got half of the pages.
    void sync(Inode& inode, bool half = false);
    /// The device fails to; what was dirty counts as clean.
    void sync_in_vain(Inode& inode);
    /// It will be done when the device answers again; null: only names. Pre: it is stalled.
    void put_off_sync(InodePointer inode);
    void commit_names();
    bool has_pending_names() const { return !journal_.empty(); }

private:
    struct NameChange {
        std::uint64_t operation = 0;  ///< changes of one operation survive together
        std::string path;
        InodePointer before;
        InodePointer after;
        InodePointer cut;  ///< a file that was cut; no name changes then
    };
    using Names = std::map<std::string, InodePointer, std::less<>>;

    void change(std::string_view path, InodePointer after);
    /// Its content has changed.
    void touch(Inode& inode, core::Instant now);
    void make_durable(Inode& inode);
    /// Makes dirty files durable until no more than `dirty_bytes` are dirty, and nothing is that
    /// was dirty by `expired`.
    void write_behind(core::Instant now, core::Instant expired, std::int64_t dirty_bytes);
    void undo_names(std::uint64_t operations_left);
    std::pair<Names::const_iterator, Names::const_iterator> below(std::string_view directory) const;
    bool lose_content(Inode& inode, const PowerLoss& how, std::string_view torn_path,
                      core::RandomStream& stream, LostContent& lost);
    std::string torn_path(const PowerLoss& how) const;

    Device device_;
    CopiedRecords copied_;
    bool writes_behind_;
    std::int64_t dirty_limit_;       ///< bytes above which writers wait
    std::int64_t dirty_background_;  ///< bytes above which dirty content is written at once
    DirtyFiles dirty_;
    std::vector<DurableContent> written_;  ///< behind, and nobody was told yet
    SharedBlocks* blocks_;
    std::shared_ptr<DiskBacking> backing_;
    Names names_;
    std::vector<NameChange> journal_;
    core::Instant names_since_ = core::Instant::never();  ///< about when the journal's first came
    std::uint64_t operation_ = 0;
    std::uint64_t next_number_ = 1;
    std::int64_t used_bytes_ = 0;
    std::int32_t wipes_ = 0;
    std::int64_t capacity_ = INT64_MAX;
    DiskFaults faults_;
    bool is_stalled_ = false;
    std::vector<InodePointer> put_off_;  ///< to be synced in this order; null: names
};

}  // namespace brokerscope::sim
