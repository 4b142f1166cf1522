// The copies of the metadata log. The controllers' copies are its replicas. A broker's copy may
// lag, so it can show that metadata is missing, but never that none is.

#include "core/log/checkpoint_file.h"
#include "core/raft/metadata_log.h"
#include "core/raft/snapshot_format.h"
#include "sim/serve/data/inspection.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace brokerscope::sim::data {

namespace {

struct MetadataCopy {
    bool is_voter = false;
    ReplicaScan scan;
    std::optional<std::int64_t> quorum_epoch = std::nullopt;  ///< nothing: missing or damaged
    /// Its latest valid snapshot, if it has one.
    core::MetadataImage image = {};
    core::LogPosition snapshot = {};
    std::vector<std::string> bad_snapshots = {};

    /// The metadata can be rebuilt from its beginning.
    bool is_usable() const { return scan.start <= snapshot.end; }
    core::LogPosition last() const {
        return is_usable() ? std::max(scan.last, snapshot) : core::LogPosition{};
    }
};

class MetadataInspector {
public:
    MetadataInspector(FolderReader& reader, const scenario::Cluster& cluster, bool was_killed,
                      Inspection& found)
        : reader_(reader), cluster_(cluster), was_killed_(was_killed), found_(found) {}

    void run() {
        list_copies();
        rules_.epoch_max = highest_epoch();
        reader_.for_each(copies_.size(), [&](std::size_t i) { read(copies_[i]); });
        const MetadataCopy& best = *std::ranges::max_element(copies_, {}, [&](const auto& copy) {
            return std::pair{copy.last(), copy.is_voter && !damage_of(copy)};
        });
        fold(best);
        const auto intact = std::ranges::find_if(
            copies_, [&](const MetadataCopy& copy) { return copy.is_voter && !problem_of(copy); });
        for (const MetadataCopy& copy : copies_) {
            if (copy.is_voter)
                check_voter(copy, intact != copies_.end() ? &*intact : nullptr, best);
            else
                check_observer(copy);
        }
    }

private:
    void list_copies() {
        const std::string name = fmt::format("/{}-0", core::metadata_topic);
        for (const scenario::Controller& controller : cluster_.controllers) {
            MetadataCopy& copy = copies_.emplace_back(true, ReplicaScan{controller.id + name});
            copy.quorum_epoch = read_quorum_state(copy.scan.folder);
        }
        for (const scenario::Broker& broker : cluster_.brokers) {
            std::vector<std::string> places = log_directories(broker);
            places.push_back(broker.id);
            const auto place = std::ranges::find_if(
                places, [&](const std::string& one) { return reader_.exists(one + name); });
            if (place != places.end()) copies_.emplace_back(false, ReplicaScan{*place + name});
        }
    }

    std::optional<std::int64_t> read_quorum_state(const std::string& folder) const {
        const std::string text = reader_.text_of(folder + "/quorum-state").value_or("");
        const auto is_flat = [](int depth, auto, const auto&) { return depth < 2; };
        const auto state = nlohmann::json::parse(text, is_flat, false);
        const auto number = [&](const char* key) {
            return state.is_object() && state.contains(key) && state[key].is_number_integer()
                       ? state[key].get<std::int64_t>()
                       : -2;
        };
        const auto is_voter_or_none = [&](std::int64_t id) {
            return id == -1 || std::ranges::any_of(cluster_.controllers, [&](const auto& one) {
                       return one.node_id.value == id;
                   });
        };
        const std::int64_t epoch = number("leaderEpoch");
        if (text.find_first_of(" \t\r\n") != std::string::npos || epoch < 0 || epoch >= INT32_MAX ||
            !is_voter_or_none(number("leaderId")) || !is_voter_or_none(number("votedId")))
            return std::nullopt;
        return epoch;
    }

    /// Several files name it, so damage to one of them does not make a valid batch look wrong.
    core::LeaderEpoch highest_epoch() const {
        std::int64_t epoch = -1;
        for (const MetadataCopy& copy : copies_) {
            epoch = std::max(epoch, copy.quorum_epoch.value_or(-1));
            for (const auto& entry :
                 reader_.checkpoint_entries(copy.scan.folder + "/leader-epoch-checkpoint", 2))
                epoch = std::max(epoch, core::number_of(entry[0]).value_or(-1));
        }
        return core::LeaderEpoch{
            static_cast<std::int32_t>(epoch < 0 || epoch > INT32_MAX ? INT32_MAX : epoch)};
    }

    void read(MetadataCopy& copy) const {
        copy.scan = scan_replica(reader_, std::string(copy.scan.folder), rules_);
        for (const auto& [name, size] : copy.scan.files) {
            // 00000000000000004711-0000000003.checkpoint
            const auto end = core::number_of(name.substr(0, 20));
            if (!name.ends_with(".checkpoint") || name.size() != 42 || !end) continue;
            auto image = core::decode_snapshot(
                core::as_bytes(reader_.text_of(copy.scan.folder + '/' + name).value_or("")));
            if (!image) {
                copy.bad_snapshots.push_back(name);
                continue;
            }
            const auto epoch = core::number_of(name.substr(21, 10)).value_or(0);
            copy.snapshot = {core::LeaderEpoch{static_cast<std::int32_t>(epoch)},
                             core::Offset{*end}};
            copy.image = *std::move(image);
        }
    }

    /// An idle controller appends records that change nothing. Losing those is no loss.
    void fold(const MetadataCopy& copy) {
        if (!copy.is_usable()) return;
        found_.metadata = copy.image;
        last_change_ = copy.snapshot;
        core::MetadataDelta delta;
        ScanRules rules = rules_;
        rules.on_batch = [&](const core::BatchView& batch) {
            if (batch.base_offset() < copy.snapshot.end) return;
            const auto records = core::metadata_records_in(batch);
            if (!records || !core::changes_metadata(*records)) return;
            last_change_ = {batch.leader_epoch(), batch.next_offset()};
            // A controller cannot start from a record that fails here, and the server says so.
            for (const core::MetadataRecord& record : *records)
                (void)found_.metadata.apply(record, delta);
        };
        reader_.for_each(1, [&](std::size_t) { scan_replica(reader_, copy.scan.folder, rules); });
        for (const auto& [id, name] : delta.removed_topics)
            found_.deleted_topic_ids.insert(core::to_string(id));
    }

    std::optional<Damage> damage_of(const MetadataCopy& copy) const {
        const ReplicaScan& scan = copy.scan;
        if (!copy.bad_snapshots.empty())
            return Damage{scan.folder + '/' + copy.bad_snapshots.front(), "is damaged"};
        if (!copy.is_usable())
            return Damage{scan.folder, fmt::format("has no segment or snapshot for the offsets "
                                                   "before {}",
                                                   scan.start.value)};
        return scan.is_torn && was_killed_ ? std::nullopt : scan.damage;
    }

    std::optional<Damage> problem_of(const MetadataCopy& copy) const {
        if (auto damage = damage_of(copy)) return damage;
        if (copy.last() >= last_change_) return std::nullopt;
        if (!copy.scan.exists) return Damage{copy.scan.folder, "is missing"};
        if (copy.scan.segments.empty()) return Damage{copy.scan.folder, "has no .log file"};
        return Damage{copy.scan.last_path(),
                      fmt::format("ends at offset {}, but the metadata goes on to offset {}",
                                  copy.last().end.value, last_change_.end.value)};
    }

    /// A record needs only a majority, so the others may stop without it. They fetch it later.
    bool only_lags(const MetadataCopy& copy) const {
        const auto whole = std::ranges::count_if(
            copies_, [&](const MetadataCopy& one) { return one.is_voter && !problem_of(one); });
        return !damage_of(copy) && copy.scan.has_batches &&
               2 * whole > std::ssize(cluster_.controllers);
    }

    void check_voter(const MetadataCopy& copy, const MetadataCopy* intact,
                     const MetadataCopy& best) {
        const auto problem = problem_of(copy);
        if (!problem || only_lags(copy)) return check_quorum_state(copy);
        const std::string said = reader_.shown(problem->path) + ' ' + problem->what;
        const MetadataCopy& source = intact != nullptr ? *intact : best;
        if (source.is_usable())
            found_.plan.replace(copy.scan.folder, source.scan, "", source.bad_snapshots);
        else
            found_.plan.set_aside.push_back(copy.scan.folder);
        if (intact != nullptr)
            return found_.notes.push_back(
                fmt::format("{}; restored it from {}", said, reader_.shown(source.scan.folder)));
        found_.losses.push_back(
            fmt::format("{}. No controller has the whole cluster metadata; {}", said,
                        best.last().end > core::Offset{0}
                            ? fmt::format("the longest copy is {}, up to offset {}",
                                          reader_.shown(best.scan.folder), best.last().end.value)
                            : "no broker has a copy"));
    }

    /// Without the file, a controller continues from the last epoch of its log.
    void check_quorum_state(const MetadataCopy& copy) {
        if (!copy.scan.has_batches && !copy.scan.files.contains("quorum-state")) return;
        if (copy.quorum_epoch.value_or(-1) >= copy.scan.last.epoch.value) return;
        const std::string path = copy.scan.folder + "/quorum-state";
        found_.plan.set_aside.push_back(path);
        found_.notes.push_back(reader_.shown(path) +
                               " is missing or damaged; rebuilt it from the metadata log");
    }

    void check_observer(const MetadataCopy& copy) {
        const auto damage = damage_of(copy);
        if (!damage) return;
        found_.plan.set_aside.push_back(copy.scan.folder);
        found_.notes.push_back(fmt::format("{} {}; the broker fetches its metadata again",
                                           reader_.shown(damage->path), damage->what));
    }

    FolderReader& reader_;
    const scenario::Cluster& cluster_;
    bool was_killed_;
    Inspection& found_;
    ScanRules rules_;
    std::vector<MetadataCopy> copies_;  ///< the voters first
    core::LogPosition last_change_;
};

}  // namespace

void inspect_metadata(FolderReader& reader, const scenario::Cluster& cluster, bool was_killed,
                      Inspection& found) {
    MetadataInspector(reader, cluster, was_killed, found).run();
}

}  // namespace brokerscope::sim::data
