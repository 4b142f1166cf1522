#pragma once
// What was read from a configuration file, as text that a test can compare.

#include "sim/scenario/config_files/config_file.h"

#include <gmock/gmock.h>

namespace brokerscope::sim::config_files {

using core::ConfigRole;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

inline ConfigFile parsed(std::string_view path, std::string_view text,
                         const ReadOptions& options = {}) {
    auto file = parse_config_file(path, text, options);
    EXPECT_TRUE(file.has_value()) << file.error();
    return file.value_or(ConfigFile{});
}

inline std::string error_of(std::string_view path, std::string_view text) {
    const auto file = parse_config_file(path, text);
    return file ? "no error" : file.error();
}

/// `acks=all retries=3`
inline std::string listed(const Settings& settings) {
    std::string text;
    for (const Setting& setting : settings)
        text += (text.empty() ? "" : " ") + setting.name + "=" + setting.value;
    return text;
}

inline std::string listed(const std::optional<Client>& client) {
    return client ? listed(client->settings) : "none";
}

/// `orders 6x3 cleanup.policy=compact`
inline std::string listed(const Topic& topic) {
    return topic.name + " " + topic.partitions.value_or(Setting{}).value + "x" +
           topic.replication_factor.value_or(Setting{}).value + " " + listed(topic.settings);
}

inline std::string assumed(const ConfigFile& file) {
    std::string text;
    for (const Text& sentence : file.assumptions) text += sentence.in("en") + "\n";
    return text;
}

/// All settings and topics.
inline std::string values_of(const ConfigFile& file) {
    std::string text = std::string(to_string(file.kind)) + "\n" + listed(file.producer) + "\n" +
                       listed(file.consumer) + "\n" + listed(file.listener) + "\n";
    for (const Broker& node : file.controller_nodes) text += listed(node.settings) + "\n";
    for (const Broker& broker : file.brokers) text += listed(broker.settings) + "\n";
    for (const Topic& topic : file.topics) text += listed(topic) + "\n";
    return text;
}

/// Everything that a caller could print.
inline std::string everything_in(std::string_view path, std::string_view text) {
    const auto file = parse_config_file(path, text);
    if (!file) return file.error();
    std::string all = values_of(*file) + assumed(*file);
    for (const std::string& key : file->ignored) all += key + "\n";
    for (const Placeholder& placeholder : file->placeholders) all += placeholder.variable + "\n";
    return all;
}

}  // namespace brokerscope::sim::config_files
