// control: a word to a cluster that serves, and its answer.

#include "sim/cli/command.h"

#include <fmt/format.h>
#include <boost/asio/local/stream_protocol.hpp>

#include <memory>
#include <string>

namespace brokerscope::sim::cli {

namespace {

struct ControlFlags {
    std::string socket;
    std::vector<std::string> asked;
};

using Protocol = boost::asio::local::stream_protocol;

/// Why it cannot be reached; empty: it can.
std::string connect(Protocol::iostream& server, const std::string& path) {
    try {
        server.connect(Protocol::endpoint(path));
        return server ? "" : server.error().message();
    } catch (const boost::system::system_error& too_long) {
        return too_long.code().message();
    }
}

int control(const Common& common, const ControlFlags& options) {
    Protocol::iostream server;
    if (const std::string why = connect(server, options.socket); !why.empty()) {
        complain(fmt::format("brokerscope: {}: no server listens there ({})", options.socket, why));
        return exit_bad_input;
    }
    std::string line;
    if (std::getline(server, line) && options.asked.empty()) print(line + "\n");
    int exit = exit_ok;
    for (const std::string& asked : options.asked) {
        server << asked << std::endl;
        if (!std::getline(server, line)) {
            complain("brokerscope: the server has left");
            return exit_not_as_expected;
        }
        if (!common.quiet) print(line + "\n");
        if (line.starts_with("{\"ok\": false")) exit = exit_not_as_expected;
    }
    return exit;
}

}  // namespace

void add_control(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command = app.add_subcommand("control", "a word to a cluster that serves");
    auto options = std::make_shared<ControlFlags>();
    command->add_option("SOCKET", options->socket, "the one that `serve --control` made")
        ->required();
    command->add_option("WHAT", options->asked,
                        "JSON objects, one after the other; without one, who is there");
    command->callback([&common, &exit, options] { exit = control(common, *options); });
}

}  // namespace brokerscope::sim::cli
