#pragma once
// The folder of `serve --data`.
//
//   brokerscope.json        the cluster that the data belongs to (description.h)
//   acknowledged-offsets    what each partition must have (acknowledged_offsets.h)
//   broker-1/ …             each node's log directory, in Kafka's layout (and identity.h)
//   damaged/                files that were set aside (restoration.h)

#include "sim/platform/files.h"
#include "sim/serve/data/description.h"
#include "sim/serve/data/inspection.h"
#include "sim/serve/data/real_disk.h"

#include <expected>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>

namespace brokerscope::sim {

class World;

class DataFolder {
public:
    /// Gets the message when a file cannot be read or written. It must end the process, so that
    /// nothing is acknowledged that is not in the folder.
    using Halt = std::function<void(const std::string&)>;

    struct Options {
        std::string path;
        int stored_format = 0;  ///< 0: there is no description, or it is damaged
        /// To be stored. With a `stored_format`, its cluster ID is the stored one. Otherwise it is
        /// a new one, which only a folder without data gets.
        data::Description description;
        bool may_repair = false;
        Halt halt;
        data::OnProgress on_progress = {};
    };

    /// Locks and inspects the folder, and creates it if it is missing. Its contents are unchanged
    /// until `prepare`. An error may have several lines.
    static std::expected<std::shared_ptr<DataFolder>, std::string> open(
        Options options, const scenario::Cluster& cluster);

    /// Use `open`.
    explicit DataFolder(Options options) : options_(std::move(options)), path_(options_.path) {}

    /// Restores what is damaged, and stores the description. Returns a sentence for each change.
    std::expected<std::vector<std::string>, std::string> prepare();

    /// Has an earlier server left data?
    bool is_used() const { return is_used_; }
    const std::string& cluster_id() const { return options_.description.cluster_id; }
    /// What the nodes say that every listener required at the last start.
    const data::Protections& last_protections() const { return last_protections_; }
    const data::Inspection& inspection() const { return inspection_; }
    /// Pre: `prepare` has succeeded.
    bool ignores_case() const;
    /// Puts the disks of all brokers and controllers here. This outlives `world`.
    void attach(World& world, const scenario::Cluster& cluster);
    /// The cluster is about to shut down.
    void begin_closing() { syncs_.is_closing = true; }
    /// Pre: `prepare` has succeeded.
    void on_event(const core::trace::Event& event, const core::trace::NameTable& names,
                  const data::AcknowledgedOffsets::FindTopicId& find_id);

private:
    std::expected<void, std::string> claim(const scenario::Cluster& cluster);
    std::expected<void, std::string> identify();
    std::expected<void, std::string> write_identities() const;
    std::expected<void, std::string> inspect(const scenario::Cluster& cluster);
    std::string foreign_contents(const scenario::Cluster& cluster) const;

    Options options_;
    std::filesystem::path path_;
    platform::File lock_;
    RealSyncs syncs_{path_};
    std::vector<std::string> nodes_;
    bool is_used_ = false;
    data::Protections last_protections_;
    data::Inspection inspection_;
    std::optional<data::AcknowledgedOffsets> acknowledged_;
};

}  // namespace brokerscope::sim
