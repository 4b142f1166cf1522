#include "sim/platform/control_channel.h"

namespace brokerscope::sim::platform {

namespace {

constexpr const char* no_socket =
    "there is no control socket on Windows; use serve --control-stdio";

}  // namespace

// NOLINTBEGIN(performance-unnecessary-value-param): other systems keep them
std::expected<std::unique_ptr<ControlChannel>, std::string> open_control_socket(
    const std::string&, std::string, std::function<void()>) {
    return std::unexpected(no_socket);
}
// NOLINTEND(performance-unnecessary-value-param)

std::expected<std::unique_ptr<ControlClient>, std::string> ControlClient::connect(
    const std::string&, bool (*)()) {
    return std::unexpected(no_socket);
}

}  // namespace brokerscope::sim::platform
