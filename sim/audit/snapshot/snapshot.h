#pragma once
// Reads a live cluster's brokers, topics and settings.

#include <expected>
#include <functional>
#include <string>

namespace brokerscope::sim::snapshot {

/// Returns the text of a snapshot, which has only settings that can affect delivery. It connects to
/// `bootstrap_servers`, and to the brokers that the first of them to respond names.
/// `command_config` may be empty.
std::expected<std::string, std::string> take(const std::string& bootstrap_servers,
                                             const std::string& command_config,
                                             const std::function<bool()>& go_on);

}  // namespace brokerscope::sim::snapshot
