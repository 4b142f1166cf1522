#include "sim/live/serve/data_folder.h"

#include "sim/judge/trace/whole_file.h"
#include "sim/live/serve/real_disk.h"
#include "sim/world/node/world.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstring>
#include <fstream>

namespace brokerscope::sim {

namespace {

constexpr std::string_view description_file = "brokerscope.json";
constexpr const char* format_key = "brokerscope.data";
/// Recovery rewrites indexes and checkpoints.
constexpr std::uintmax_t free_bytes_min = 1 << 20;

/// What cannot change without losing replicas or the quorum.
nlohmann::json description_of(const scenario::Cluster& cluster) {
    nlohmann::json json{{format_key, DataFolder::format},
                        {"version", core::to_string(cluster.fixes.release())},
                        {"log.dirs", nlohmann::json::object()}};
    for (const scenario::Broker& broker : cluster.brokers) {
        json["brokers"].push_back(broker.id);
        if (!broker.log_dirs().empty()) json["log.dirs"][broker.id] = broker.log_dirs();
    }
    for (const scenario::Controller& controller : cluster.controllers)
        json["controllers"][controller.id] = controller.node_id.value;
    return json;
}

std::string mismatch(const std::filesystem::path& file, const nlohmann::json& wanted) {
    const auto is_shallow = [](int depth, auto, const auto&) { return depth < 8; };
    const auto stored = nlohmann::json::parse(std::ifstream(file), is_shallow, false);
    if (!stored.is_object() || !stored.contains(format_key))
        return fmt::format(
            "its {} is damaged or cannot be read. Restore that file, or use another folder",
            description_file);
    if (stored[format_key] != DataFolder::format)
        return fmt::format(
            "it has format {}, but this Brokerscope reads format {}. Use the release that wrote it",
            stored[format_key].dump(), DataFolder::format);
    for (const auto& item : wanted.items())
        if (const auto found = stored.value(item.key(), nlohmann::json()); found != item.value())
            return fmt::format(
                "it belongs to a different cluster, with {} {} instead of {}. Start the same "
                "cluster, or use another folder",
                item.key(), found.dump(), item.value().dump());
    return {};
}

/// File systems and version control leave some of these, and a killed first start the others.
bool is_incidental(const std::string& name) {
    return name == "lost+found" || name == ".gitkeep" || name == ".DS_Store" ||
           name == platform::lock_file || name.starts_with(fmt::format("{}.", description_file));
}

}  // namespace

std::expected<std::shared_ptr<DataFolder>, std::string> DataFolder::open(
    const std::string& path, const scenario::Cluster& cluster, Halt halt) {
    auto folder = std::make_shared<DataFolder>(path, std::move(halt));
    if (const auto claimed = folder->claim(cluster); !claimed)
        return std::unexpected(fmt::format("--data {}: {}.", path, claimed.error()));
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

    const fs::path file = path_ / description_file;
    if (!fs::is_regular_file(file, error)) {
        for (const fs::directory_entry& entry : fs::directory_iterator(path_, error))
            if (const std::string name = entry.path().filename().generic_string();
                !is_incidental(name))
                return std::unexpected(
                    fmt::format("it is not a Brokerscope data folder: it contains {}, but no {}. "
                                "Use an empty or new folder",
                                name, description_file));
        return write_whole_file(file.generic_string(), description_of(cluster).dump(1) + "\n");
    }
    if (std::string why = mismatch(file, description_of(cluster)); !why.empty())
        return std::unexpected(std::move(why));
    const auto has_files = [&](const auto& node) { return fs::exists(path_ / node.id, error); };
    is_used_ = std::ranges::any_of(cluster.controllers, has_files);
    // The brokers would take every log for a stray one.
    if (!is_used_ && std::ranges::any_of(cluster.brokers, has_files))
        return std::unexpected(
            fmt::format("its subfolder {} with the cluster metadata is missing. Restore it, or use "
                        "another folder",
                        cluster.controllers.front().id));
    return {};
}

void DataFolder::attach(World& world, const scenario::Cluster& cluster) {
    const auto attach = [&](const std::string& node, std::vector<std::string> directories) {
        if (directories.empty()) directories.emplace_back();
        for (const std::string& directory : directories)
            world.disk(world.node(node), directory)
                .attach(make_real_disk(path_ / node, directory, halt_));
    };
    for (const scenario::Controller& controller : cluster.controllers) attach(controller.id, {});
    for (const scenario::Broker& broker : cluster.brokers) attach(broker.id, broker.log_dirs());
}

}  // namespace brokerscope::sim
