// control: sends commands to a running server and prints its responses.

#include "core/base/printable.h"
#include "sim/cli/command.h"
#include "sim/platform/control_channel.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstdio>
#include <memory>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

namespace brokerscope::sim::cli {

namespace {

struct ControlFlags {
    std::string socket;
    std::vector<std::string> asked;
};

/// The request lines in an argument: one JSON value on any number of lines, or one value per line.
/// Anything else becomes one line, which the server rejects. Empty if the argument is blank.
std::vector<std::string> request_lines(std::string argument) {
    std::vector<std::string> lines;
    std::istringstream in(argument);
    for (std::string line; std::getline(in, line);)
        if (line.find_first_not_of(" \t\r") != std::string::npos) lines.push_back(line);
    if (std::ranges::all_of(lines,
                            [](const std::string& line) { return nlohmann::json::accept(line); }))
        return lines;
    // Like a line feed, a tab is whitespace between JSON tokens and an error inside a string.
    std::ranges::replace(argument, '\n', '\t');
    return {std::move(argument)};
}

int missing_response(const ControlFlags& options) {
    if (was_interrupted()) return exit_interrupted;
    complain(fmt::format("brokerscope: {}: the server closed the connection before it responded",
                         core::printable(options.socket)));
    return exit_not_as_expected;
}

int control(const Common& common, const ControlFlags& options) {
    std::vector<std::string> requests;
    for (std::size_t i = 0; i < options.asked.size(); ++i) {
        const std::vector<std::string> lines = request_lines(options.asked[i]);
        if (lines.empty()) {
            complain(fmt::format(
                R"(brokerscope: command {} is empty; expected JSON, such as '{{"checks": true}}')",
                i + 1));
            return exit_bad_input;
        }
        requests.insert(requests.end(), lines.begin(), lines.end());
    }
    const auto server = platform::ControlClient::connect(options.socket, was_interrupted);
    if (!server) {
        if (was_interrupted()) return missing_response(options);
        report_problem(options.socket + ": " + server.error());
        return exit_bad_input;
    }
    const auto greeting = (*server)->receive();
    if (!greeting) return missing_response(options);
    if (requests.empty()) print(*greeting);
    int exit = exit_ok;
    for (const std::string& request : requests) {
        const auto response = (*server)->request(request);
        if (!response) return missing_response(options);
        if (!common.quiet) print(*response);
        // The next command may be a long `wait`. A write error is reported at exit.
        (void)std::fflush(stdout);
        if (response->starts_with("{\"ok\": false")) exit = exit_not_as_expected;
    }
    return exit;
}

}  // namespace

void add_control(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command = app.add_subcommand("control", "Send commands to a running server");
    auto options = std::make_shared<ControlFlags>();
    command->add_option("SOCKET", options->socket, "The socket given to serve --control")
        ->required();
    command->add_option("WHAT", options->asked,
                        "Commands as JSON objects, sent in order (default: print the server's "
                        "version and bootstrap.servers)");
    command->callback([&common, &exit, options] { exit = control(common, *options); });
}

}  // namespace brokerscope::sim::cli
