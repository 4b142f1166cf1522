// control: sends commands to a running server and prints its responses.

#include "core/base/printable.h"
#include "sim/app/cli/command.h"

#include <fmt/format.h>
#include <boost/asio/io_context.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/write.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <memory>
#include <optional>
#include <sstream>
#include <string>
#include <thread>
#include <vector>

namespace brokerscope::sim::cli {

namespace {

struct ControlFlags {
    std::string socket;
    std::vector<std::string> asked;
};

/// A connection to a control socket. Ctrl-C ends each of its waits.
class ControlConnection {
public:
    /// Waits briefly for a server that is still starting.
    boost::system::error_code connect(const std::string& path) {
        namespace errc = boost::system::errc;
        if (path.size() >= sizeof(sockaddr_un::sun_path))
            return errc::make_error_code(errc::filename_too_long);
        const auto deadline = std::chrono::steady_clock::now() + startup_wait;
        while (true) {
            (void)socket_.close(error_);
            (void)socket_.connect(Protocol::endpoint(path), error_);
            const bool may_be_starting =
                error_ == errc::no_such_file_or_directory || error_ == errc::connection_refused;
            if (!may_be_starting || was_interrupted() ||
                std::chrono::steady_clock::now() > deadline)
                return error_;
            std::this_thread::sleep_for(poll_interval);
        }
    }

    /// The next line, with its line feed. Nothing if the server is gone or Ctrl-C was pressed.
    std::optional<std::string> receive() {
        boost::asio::async_read_until(socket_, boost::asio::dynamic_buffer(input_), '\n',
                                      Completion{this});
        if (!complete()) return std::nullopt;
        std::string line = input_.substr(0, transferred_);
        input_.erase(0, transferred_);
        return line;
    }

    /// Sends one request and receives its response.
    std::optional<std::string> request(const std::string& line) {
        output_ = line + "\n";
        boost::asio::async_write(socket_, boost::asio::buffer(output_), Completion{this});
        if (!complete()) return std::nullopt;
        return receive();
    }

private:
    using Protocol = boost::asio::local::stream_protocol;
    static constexpr std::chrono::seconds startup_wait{3};
    static constexpr std::chrono::milliseconds poll_interval{20};

    struct Completion {
        ControlConnection* connection;
        void operator()(const boost::system::error_code& error, std::size_t size) const {
            connection->error_ = error;
            connection->transferred_ = size;
        }
    };

    /// Runs the pending operation; true if it succeeded.
    bool complete() {
        io_.restart();
        while (!io_.stopped() && !was_interrupted()) io_.run_for(poll_interval);
        return io_.stopped() && !error_;
    }

    std::string input_;
    std::string output_;
    boost::asio::io_context io_;
    Protocol::socket socket_{io_};
    boost::system::error_code error_;
    std::size_t transferred_ = 0;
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
    ControlConnection server;
    if (const auto error = server.connect(options.socket)) {
        if (was_interrupted()) return missing_response(options);
        complain(fmt::format(
            "brokerscope: {}: no server is listening ({}); start one with serve --control",
            core::printable(options.socket), error.message()));
        return exit_bad_input;
    }
    const auto greeting = server.receive();
    if (!greeting) return missing_response(options);
    if (requests.empty()) print(*greeting);
    int exit = exit_ok;
    for (const std::string& request : requests) {
        const auto response = server.request(request);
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
