#pragma once
// A web server for files in memory.

#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <string>

namespace brokerscope::sim {

/// Serves `files` on loopback until `go_on` returns false. It takes `port` if that is free, and
/// passes the one it has to `on_ready`.
std::expected<void, std::string> serve_pages(const std::map<std::string, std::string>& files,
                                             std::uint16_t port,
                                             const std::function<void(std::uint16_t)>& on_ready,
                                             const std::function<bool()>& go_on);

}  // namespace brokerscope::sim
