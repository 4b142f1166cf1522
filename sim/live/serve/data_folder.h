#pragma once
// The folder of `serve --data`.
//
//   brokerscope.json    the format number, and the cluster that the data belongs to
//   broker-1/ …         each node's log directory, in Kafka's layout

#include "sim/platform/files.h"
#include "sim/scenario/scenario.h"

#include <expected>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>

namespace brokerscope::sim {

class World;

class DataFolder {
public:
    static constexpr int format = 1;
    /// Gets the message when a file cannot be read or written. It must end the process, so that
    /// nothing is acknowledged that is not in the folder.
    using Halt = std::function<void(const std::string&)>;

    /// Creates and locks the folder. After an error, its contents are unchanged.
    static std::expected<std::shared_ptr<DataFolder>, std::string> open(
        const std::string& path, const scenario::Cluster& cluster, Halt halt);

    /// Use `open`.
    DataFolder(std::filesystem::path path, Halt halt)
        : path_(std::move(path)), halt_(std::move(halt)) {}

    /// Has an earlier server left data?
    bool is_used() const { return is_used_; }
    /// Puts the disks of all brokers and controllers here. This outlives `world`.
    void attach(World& world, const scenario::Cluster& cluster);

private:
    std::expected<void, std::string> claim(const scenario::Cluster& cluster);

    std::filesystem::path path_;
    Halt halt_;
    platform::File lock_;
    bool is_used_ = false;
};

}  // namespace brokerscope::sim
