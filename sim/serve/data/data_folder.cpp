#include "sim/serve/data/data_folder.h"

#include "sim/judge/trace/files/whole_file.h"
#include "sim/serve/data/identity.h"
#include "sim/world/node/world.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstring>

namespace brokerscope::sim {

namespace {

/// Recovery rewrites indexes and checkpoints.
constexpr std::uintmax_t free_bytes_min = 1 << 20;
constexpr std::size_t losses_shown_max = 20;

/// File systems and version control leave some of these, and a killed first start the others.
bool is_incidental(const std::string& name) {
    return name == "lost+found" || name == ".gitkeep" || name == ".DS_Store" ||
           name == platform::lock_file || name == data::description_file ||
           name.starts_with(fmt::format("{}.", data::description_file));
}

std::string refusal_of(std::vector<std::string> losses) {
    if (const std::size_t count = losses.size(); count > losses_shown_max) {
        losses.resize(losses_shown_max);
        losses.push_back(fmt::format("There are {} more such problems", count - losses_shown_max));
    }
    return fmt::format(
        "acknowledged data is missing, so the server did not start.\n  {}.\nNothing was changed. "
        "Restore these files, or add --repair to set the damaged ones aside and continue with "
        "what is left",
        fmt::join(losses, ".\n  "));
}

}  // namespace

std::expected<std::shared_ptr<DataFolder>, std::string> DataFolder::open(
    Options options, const scenario::Cluster& cluster) {
    auto folder = std::make_shared<DataFolder>(std::move(options));
    auto done = folder->claim(cluster);
    if (done) done = folder->identify();
    if (done) done = folder->inspect(cluster);
    if (!done)
        return std::unexpected(fmt::format("--data {}: {}.", folder->options_.path, done.error()));
    return folder;
}

std::expected<void, std::string> DataFolder::claim(const scenario::Cluster& cluster) {
    namespace fs = std::filesystem;
    for (const scenario::Broker& broker : cluster.brokers)
        for (const std::string& directory : broker.log_dirs())
            if (std::ranges::count(fs::path(directory), "..") > 0)
                return std::unexpected("log.dirs must not contain \"..\"");
    std::error_code error;
    if (fs::create_directories(path_, error))
        fs::permissions(path_, fs::perms::owner_all, error);
    else if (error)
        return std::unexpected("cannot create this folder: " + error.message());
    lock_ = platform::File::lock_folder(path_.generic_string(), false);
    if (!lock_ || !platform::may_write(path_.generic_string()))
        return std::unexpected(
            errno == EWOULDBLOCK
                ? "another server is using it. Stop that server, or use another folder"
                : std::strerror(errno));
    if (fs::space(path_, error).available < free_bytes_min)
        return std::unexpected("the disk is full. Free some space, and start again");
    for (const scenario::Controller& controller : cluster.controllers)
        nodes_.push_back(controller.id);
    for (const scenario::Broker& broker : cluster.brokers) nodes_.push_back(broker.id);
    is_used_ = std::ranges::any_of(
        nodes_, [&](const std::string& node) { return fs::exists(path_ / node, error); });
    if (options_.stored_format > 0) return {};
    if (std::string why = foreign_contents(cluster); !why.empty())
        return std::unexpected(std::move(why));
    return {};
}

/// Without a description, the folder must be empty, or have the subfolders of exactly this cluster.
std::string DataFolder::foreign_contents(const scenario::Cluster& cluster) const {
    namespace fs = std::filesystem;
    std::error_code error;
    std::set<std::string> names;
    for (const fs::directory_entry& entry : fs::directory_iterator(path_, error))
        if (std::string name = entry.path().filename().generic_string(); !is_incidental(name))
            names.insert(std::move(name));
    if (names.empty()) return {};
    const bool has_metadata =
        fs::exists(path_ / cluster.controllers.front().id / "__cluster_metadata-0", error);
    if (!has_metadata || !options_.may_repair)
        return fmt::format("it is not a Brokerscope data folder: it contains {}, but no {}. {}",
                           *names.begin(), data::description_file,
                           has_metadata ? "Restore that file, or add --repair and the options that "
                                          "created the folder"
                                        : "Use an empty or new folder");
    std::erase_if(names, [&](const std::string& name) {
        return name == "damaged" || name.starts_with('.') || !fs::is_directory(path_ / name, error);
    });
    const std::set<std::string> nodes(nodes_.begin(), nodes_.end());
    if (names == nodes) return {};
    return fmt::format(
        "it has the nodes {}, but the options describe {}. Give the options that "
        "created the folder",
        fmt::join(names, ", "), fmt::join(nodes, ", "));
}

std::expected<void, std::string> DataFolder::identify() {
    std::map<std::string, std::string> ids;  // by node
    std::map<std::string, int> votes;
    for (const std::string& node : nodes_)
        if (const auto identity = data::read_identity(path_ / node)) {
            ++votes[ids[node] = identity->cluster_id];
            last_protections_.insert(identity->protections.begin(), identity->protections.end());
        }
    std::string& own = options_.description.cluster_id;
    if (options_.stored_format == 0 && is_used_)
        own = votes.empty() ? std::string(data::Description::first_cluster_id)
                            : std::ranges::max_element(votes, {}, [](const auto& vote) {
                                  return vote.second;
                              })->first;
    for (const auto& [node, id] : ids)
        if (id != own)
            return std::unexpected(fmt::format(
                "{} belongs to another data folder: it has the cluster ID {}, but this folder has "
                "{}. Nothing was changed. {}",
                node, id, own,
                votes.contains(own)
                    ? "Restore this folder's own, or move it away, so that the next "
                      "start restores its replicas from the other nodes"
                    : "Restore this folder's own brokerscope.json"));
    return {};
}

std::expected<void, std::string> DataFolder::write_identities() const {
    const auto& listeners = options_.description.security.listeners;
    ASSERT(!listeners.empty());
    data::NodeIdentity identity{cluster_id(), listeners.begin()->second};
    for (const auto& listener : listeners)
        std::erase_if(identity.protections,
                      [&](const std::string& one) { return !listener.second.contains(one); });
    for (const std::string& node : nodes_)
        if (auto written = data::write_identity(path_ / node, identity); !written) return written;
    return {};
}

std::expected<void, std::string> DataFolder::inspect(const scenario::Cluster& cluster) {
    data::FolderReader reader(path_, options_.on_progress);
    inspection_ = data::inspect(reader, cluster, options_.stored_format != 1);
    if (reader.is_stopped()) return std::unexpected("interrupted. Nothing was changed");
    for (const auto& [id, registration] : inspection_.metadata.brokers())
        if (std::ranges::count(cluster.brokers, id, &scenario::Broker::node_id) == 0)
            return std::unexpected(
                fmt::format("its metadata has a broker {}, which its {} lacks. Restore that file",
                            id.value, data::description_file));
    if (!inspection_.losses.empty() && !options_.may_repair)
        return std::unexpected(refusal_of(inspection_.losses));
    if (options_.stored_format == 0)
        inspection_.plan.set_aside.emplace_back(data::description_file);
    return {};
}

std::expected<std::vector<std::string>, std::string> DataFolder::prepare() {
    const auto failed = [&](const std::string& error) {
        return std::unexpected(fmt::format("--data {}: {}.", options_.path, error));
    };
    const auto aside = data::restore(path_, inspection_.plan);
    if (!aside) return failed(aside.error());
    auto written = write_whole_file((path_ / data::description_file).generic_string(),
                                    description_text(options_.description));
    if (written) written = write_identities();
    if (!written) return failed(written.error());
    auto acknowledged = data::AcknowledgedOffsets::create(path_, inspection_.ranges);
    if (!acknowledged) return failed(acknowledged.error());
    acknowledged_ = *std::move(acknowledged);

    std::vector<std::string> lines;
    lines.reserve(inspection_.losses.size());
    for (const std::string& loss : inspection_.losses) lines.push_back("--repair: " + loss);
    lines.insert(lines.end(), inspection_.notes.begin(), inspection_.notes.end());
    if (!aside->empty()) lines.push_back("the replaced files are in " + *aside);
    return lines;
}

bool DataFolder::ignores_case() const {
    std::error_code ignored;
    return std::filesystem::exists(path_ / "BROKERSCOPE.JSON", ignored);
}

void DataFolder::attach(World& world, const scenario::Cluster& cluster) {
    const auto attach = [&](const std::string& node, std::vector<std::string> directories) {
        if (directories.empty()) directories.emplace_back();
        for (const std::string& directory : directories)
            world.disk(world.node(node), directory)
                .attach(make_real_disk(path_ / node, directory, syncs_, options_.halt));
    };
    for (const scenario::Controller& controller : cluster.controllers) attach(controller.id, {});
    for (const scenario::Broker& broker : cluster.brokers) attach(broker.id, broker.log_dirs());
}

void DataFolder::on_event(const core::trace::Event& event, const core::trace::NameTable& names,
                          const data::AcknowledgedOffsets::FindTopicId& find_id) {
    ASSERT(acknowledged_.has_value());
    if (acknowledged_->on_event(event, names, find_id)) return;
    const std::string error = std::strerror(errno);
    options_.halt(fmt::format("{}: {}", (path_ / data::acknowledged_file).generic_string(), error));
}

}  // namespace brokerscope::sim
