#include "sim/serve/data/replica_scan.h"

#include "core/log/checkpoint_file.h"
#include "core/log/indexes/transaction_index.h"
#include "core/log/log_compaction.h"
#include "core/log/segment.h"
#include "core/record/control.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace brokerscope::sim::data {

namespace {

constexpr std::string_view epochs_file = "leader-epoch-checkpoint";

/// Checks the entries of the transaction indexes against the batches. Without its entry, consumers
/// would read an aborted transaction as a committed one.
class AbortedCheck {
public:
    void meet(const core::BatchView& batch) {
        Producer& producer = producers_[batch.producer_id()];
        if (!batch.is_control()) {
            if (!producer.open) starts_.insert(producer.open.emplace(batch.base_offset()));
            return;
        }
        if (producer.open) starts_.erase(*producer.open);
        if (const auto marker = core::read_marker(batch); !marker || !marker->commit)
            aborts_[batch.base_offset()] = {
                batch.producer_id(), producer,
                starts_.empty() ? batch.next_offset() : *starts_.begin()};
        producer = {.after_marker = batch.next_offset()};
    }

    /// For the batches since the last call. Retention and compaction remove records of a
    /// transaction, so its entry may start earlier than they do, and needs none of them.
    bool agrees_with(const std::vector<core::AbortedTxn>& entries) {
        std::map<core::Offset, Abort> aborts = std::exchange(aborts_, {});
        for (const core::AbortedTxn& entry : entries) {
            const auto found = aborts.extract(entry.last_offset);
            if (!found) return false;
            const Abort& abort = found.mapped();
            if (entry.producer_id != abort.producer_id ||
                entry.first_offset < abort.producer.after_marker ||
                entry.first_offset > abort.producer.open.value_or(entry.last_offset) ||
                entry.last_stable_offset > abort.last_stable_offset)
                return false;
        }
        return std::ranges::none_of(
            aborts, [](const auto& left) { return left.second.producer.open.has_value(); });
    }

private:
    struct Producer {
        core::Offset after_marker{0};
        std::optional<core::Offset> open = std::nullopt;  ///< its transaction's first offset
    };
    struct Abort {
        core::ProducerId producer_id;
        Producer producer;
        core::Offset last_stable_offset;
    };

    std::map<core::ProducerId, Producer> producers_;
    std::set<core::Offset> starts_;
    std::map<core::Offset, Abort> aborts_;  ///< by the offset of their marker
};

class ReplicaScanner {
public:
    ReplicaScanner(const FolderReader& reader, const std::string& folder, const ScanRules& rules)
        : reader_(reader),
          rules_(rules),
          scan_{
              .folder = folder, .exists = reader.exists(folder), .files = reader.files_in(folder)} {
    }

    ReplicaScan run() {
        read_epochs();
        const std::map<core::Offset, std::string> segments = find_segments();
        if (!segments.empty()) scan_.start = scan_.last.end = segments.begin()->first;
        bool follows_swap = false;
        for (auto at = segments.begin(); at != segments.end() && !scan_.damage; ++at) {
            if (follows_swap && at->first < scan_.last.end) continue;
            follows_swap = at->second.ends_with(core::swap_suffix);
            const auto next = std::next(at);
            is_last_ = next == segments.end();
            is_trusted_ = !follows_swap &&
                          (is_last_ ? core::Offset{INT64_MAX} : next->first) <= rules_.trusted_end;
            scan_segment(at->first, at->second);
        }
        if (scan_.damage && before_gap_) {
            scan_.last = before_gap_->last;
            scan_.segments.resize(before_gap_->segment + 1);
            scan_.segments.back().size = before_gap_->position;
            scan_.damage = {scan_.last_path(),
                            fmt::format("is damaged at byte {}: the batch has the wrong offset",
                                        before_gap_->position)};
            scan_.is_torn = false;
        }
        return std::move(scan_);
    }

private:
    std::string path_of(std::string_view name) const {
        return fmt::format("{}/{}", scan_.folder, name);
    }

    void read_epochs() {
        for (const auto& entry : reader_.checkpoint_entries(path_of(epochs_file), 2))
            epochs_[core::Offset{core::number_of(entry[1]).value_or(0)}] =
                core::number_of(entry[0]).value_or(0);
    }

    /// A kill can interrupt compaction. A whole `.swap` file then replaces the segments that it
    /// covers, as in Log::finish_swap.
    std::map<core::Offset, std::string> find_segments() const {
        std::map<core::Offset, std::string> segments;
        const std::string swapped = fmt::format(".log{}", core::swap_suffix);
        const bool is_cleaning = std::ranges::any_of(scan_.files, [](const auto& file) {
            return file.first.ends_with(core::cleaned_suffix);
        });
        for (const auto& [name, size] : scan_.files) {
            if (const auto base = core::offset_in_file_name(name, ".log"))
                segments.try_emplace(*base, name);
            if (const auto base = core::offset_in_file_name(name, swapped); base && !is_cleaning)
                segments[*base] = name;
        }
        return segments;
    }

    void scan_segment(core::Offset base, const std::string& name) {
        if (base != scan_.last.end) {
            scan_.damage = {path_of(name),
                            fmt::format("starts at offset {}, but the segment before it ends at {}",
                                        base.value, scan_.last.end.value)};
            return;
        }
        before_gap_.reset();
        std::string error;
        std::string index_error;
        std::vector<core::StoredFile> files{
            reader_.open(path_of(name), scan_.files.at(name), error)};
        files.front().name = core::segment_file_name(base, ".log");
        if (is_trusted_) add_indexes(base, files, index_error);
        position_ = 0;
        const std::vector<core::StoredFault> faults = core::inspect_stored_log(
            files, {.judges_index = files.size() == 3,
                    .meet = [this](const core::BatchView& batch) { return meet(batch); }});
        scan_.segments.push_back({name, position_, files.front().name});
        for (const core::StoredFault& fault : faults) {
            if (fault.file != files.front().name)
                scan_.stale_file = path_of(fault.file);
            else if (!error.empty())
                scan_.damage = {path_of(name), "cannot be read: " + error};
            else
                note_damage(path_of(name), files.front(), fault);
        }
        if (is_trusted_ && !scan_.damage) check_aborted(base);
    }

    /// Without one of them, the broker reads the segment again.
    void add_indexes(core::Offset base, std::vector<core::StoredFile>& files,
                     std::string& error) const {
        for (const std::string_view suffix : {".index", ".timeindex"})
            if (const auto file = scan_.files.find(core::segment_file_name(base, suffix));
                file != scan_.files.end())
                files.push_back(reader_.open(path_of(file->first), file->second, error));
    }

    std::optional<std::string> meet(const core::BatchView& batch) {
        const core::LeaderEpoch epoch = batch.leader_epoch();
        if (epoch > rules_.epoch_max || epoch < scan_.last.epoch)
            return fmt::format("the batch cannot have leader epoch {}", epoch.value);
        if (batch.base_offset() != scan_.last.end && is_last_ &&
            batch.next_offset() > rules_.committed_end)
            return fmt::format("the batch starts at offset {} instead of {}",
                               batch.base_offset().value, scan_.last.end.value);
        before_gap_.reset();
        if (batch.base_offset() != scan_.last.end)
            before_gap_ = {scan_.last, scan_.segments.size(), position_};
        if (is_trusted_) check_epoch(batch);
        if (is_trusted_ && batch.is_transactional()) transactions_.meet(batch);
        if (rules_.on_batch) rules_.on_batch(batch);
        scan_.last = {epoch, batch.next_offset()};
        scan_.has_batches = true;
        position_ += static_cast<std::int64_t>(batch.size());
        return std::nullopt;
    }

    void check_epoch(const core::BatchView& batch) {
        const auto after = epochs_.upper_bound(batch.last_offset());
        if (after != epochs_.begin() && std::prev(after)->second != batch.leader_epoch().value)
            scan_.stale_file = path_of(epochs_file);
    }

    void check_aborted(core::Offset base) {
        const std::string path = path_of(core::segment_file_name(base, core::txn_index_suffix));
        const auto stored =
            core::decode_txn_index(core::as_bytes(reader_.text_of(path).value_or("")), base);
        if (!stored || !transactions_.agrees_with(*stored)) scan_.stale_file = path;
    }

    void note_damage(const std::string& path, const core::StoredFile& file,
                     const core::StoredFault& fault) {
        scan_.damage = {path, fmt::format("is damaged at byte {}: {}", fault.position, fault.what)};
        if (!is_last_ || fault.what != core::to_string(core::BatchFault::truncated)) return;
        constexpr std::int64_t batch_bytes_max = 128 << 20;
        const std::int64_t size = file.size - fault.position;
        if (size > batch_bytes_max) return;
        core::Bytes rest = file.read(fault.position, size);
        if (rest.size() >= core::batch_header_size) {
            // If the checksum fits the rest of the file, only the batch's length is wrong.
            core::store_big_endian(
                rest.data() + 8, static_cast<std::int32_t>(rest.size() - core::batch_prefix_size));
            const auto batch = core::BatchView::parse(rest);
            if (!batch || batch->check()) return;
        }
        scan_.is_torn = true;
    }

    const FolderReader& reader_;
    const ScanRules& rules_;
    ReplicaScan scan_;
    std::map<core::Offset, std::int64_t> epochs_;  ///< by their first offset
    AbortedCheck transactions_;
    /// The last batch follows a gap. Its offset counts only if what follows fits it.
    struct BeforeGap {
        core::LogPosition last;
        std::size_t segment = 0;
        std::int64_t position = 0;
    };
    std::optional<BeforeGap> before_gap_;
    // Of the current segment.
    std::int64_t position_ = 0;
    bool is_last_ = false;
    bool is_trusted_ = false;
};

}  // namespace

std::string ReplicaScan::last_path() const {
    return segments.empty() ? folder : folder + '/' + segments.back().name;
}

ReplicaScan scan_replica(const FolderReader& reader, const std::string& folder,
                         const ScanRules& rules) {
    return ReplicaScanner(reader, folder, rules).run();
}

bool is_derived_file(std::string_view name) {
    return name == epochs_file || name.ends_with(".index") || name.ends_with(".timeindex") ||
           name.ends_with(core::txn_index_suffix);
}

}  // namespace brokerscope::sim::data
