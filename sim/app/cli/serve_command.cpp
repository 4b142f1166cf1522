// serve: a simulated cluster on loopback ports, for real clients.

#include "core/base/printable.h"
#include "sim/app/cli/output_files.h"
#include "sim/app/cli/recording_file.h"
#include "sim/app/cli/security_flags.h"
#include "sim/app/cli/verdict.h"
#include "sim/judge/trace/whole_file.h"
#include "sim/live/serve/data_folder.h"
#include "sim/live/serve/server.h"
#include "sim/platform/files.h"
#include "sim/platform/system.h"
#include "sim/scenario/forms.h"
#include "sim/session/stored_run.h"
#include "sim/session/version.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <memory>

namespace brokerscope::sim::cli {

namespace {

struct ServeFlags {
    ScenarioChoice choice;
    std::string address = "127.0.0.1";
    std::string advertise;
    std::uint16_t port = 0;
    std::string record;
    double speed = 1;
    std::string last;
    std::string ready_file;
    std::string control;
    bool controls_by_stdio = false;
    bool ends_with_input = false;
    std::string data;
    std::string history;
    SecurityFlags security;
};

/// Healthy brokers that create topics automatically: what most people test against. The replication
/// settings suit `brokers`, which `--set` may have changed.
std::string plain_cluster(std::size_t brokers) {
    return fmt::format(R"(scenario: cluster
title: {}
cluster:
  brokers: 3
  config: {{default.replication.factor: {}, min.insync.replicas: {}}}
  cpu: {{per.request: 0, per.KiB: 0}}
  network: {{latency: 1us, bandwidth: 100GB/s}}
clients: {{}}
expect: {{}}
)",
                       brokers == 3 ? "Three healthy brokers" : "A healthy cluster",
                       std::min<std::size_t>(brokers, 3), brokers < 3 ? 1 : 2);
}

std::optional<LoadedScenario> scenario_of(const ScenarioChoice& choice) {
    if (!choice.name.empty()) return load_with_text(choice);
    const scenario::LoadOptions options{choice.variant, choice.sets, choice.seed};
    std::string text = plain_cluster(1);
    auto loaded = scenario::load(text, "the default cluster", options);
    if (loaded && loaded->cluster.brokers.size() != 1) {
        text = plain_cluster(loaded->cluster.brokers.size());
        loaded = scenario::load(text, "the default cluster", options);
    }
    if (!loaded) {
        for (const std::string& line : loaded.error().lines()) complain(line);
        return std::nullopt;
    }
    return LoadedScenario{*std::move(loaded), std::move(text), "cluster"};
}

/// Clients of such a cluster only time out, as they do with Kafka.
void warn_of_too_few_brokers(const scenario::Cluster& cluster) {
    const auto setting = cluster.config.find("default.replication.factor");
    if (setting == cluster.config.end() ||
        scenario::parse_integer(setting->second).value_or(1) <= std::ssize(cluster.brokers))
        return;
    complain(
        fmt::format("brokerscope: default.replication.factor={} exceeds the number of brokers "
                    "({}), so no topic can be created automatically",
                    core::printable(setting->second), cluster.brokers.size()));
}

void complain_of(std::string_view error) { complain("brokerscope: " + core::printable(error)); }

/// Paths and host names can be any bytes; those that are not UTF-8 become U+FFFD.
std::string json_line(const nlohmann::ordered_json& json) {
    return json.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

/// Tells other processes where to connect. It appears atomically and is removed when this ends.
class ReadyFile {
public:
    ReadyFile() = default;
    ReadyFile(const ReadyFile&) = delete;
    ReadyFile& operator=(const ReadyFile&) = delete;
    ~ReadyFile() {
        // Never a pipe or a link such as /dev/stdout, nor a file that another server has rewritten.
        std::error_code ignored;
        if (!std::filesystem::is_regular_file(std::filesystem::symlink_status(path_, ignored)))
            return;
        std::string line;
        std::getline(std::ifstream(path_), line);
        if (line == line_) std::filesystem::remove(path_, ignored);
    }

    /// Prints the error and returns false if the file cannot be written.
    bool write(const ServeFlags& options, const Server& server) {
        nlohmann::ordered_json json{{"bootstrap.servers", server.bootstrap_servers()},
                                    {"pid", platform::this_process()}};
        if (!options.control.empty()) json["control"] = options.control;
        line_ = json_line(json);
        if (const auto written = write_whole_file(options.ready_file, line_ + "\n"); !written) {
            complain_of("--ready-file: " + written.error());
            return false;
        }
        path_ = options.ready_file;
        return true;
    }

private:
    std::filesystem::path path_;  ///< empty: nothing was written
    std::string line_;
};

/// One line that tells who is there, rewritten on a terminal; elsewhere only what is worth a line.
class Status {
public:
    explicit Status(const Common& common)
        : quiet_(common.quiet), terminal_(platform::is_terminal(stderr)) {}
    ~Status() { clear(); }

    void show(Server& server) {
        for (const std::string& line : server.notes()) {
            clear();
            if (!quiet_) complain(line);
        }
        if (quiet_) return;
        const core::Duration behind = server.behind();
        if (!terminal_) return tell_lag(behind);
        const auto present = server.run().guests()->present();
        std::string line = fmt::format(
            "{:.1f} s · {}", static_cast<double>(server.run().now().ns) / 1e9,
            present.empty() ? "no clients" : fmt::format("clients: {}", fmt::join(present, ", ")));
        if (behind > core::milliseconds(100))
            line += fmt::format(" · {:.1f} s behind", static_cast<double>(behind.ns) / 1e9);
        std::fprintf(stderr, "\r\x1b[K%s", core::printable(line).c_str());
        is_shown_ = true;
    }
    void clear() {
        if (std::exchange(is_shown_, false)) std::fprintf(stderr, "\r\x1b[K");
    }

private:
    /// At one second, and whenever it has doubled.
    void tell_lag(core::Duration behind) {
        if (behind < lag_to_tell_) return;
        complain(
            fmt::format("the simulation is {:.1f} s behind real time, so responses are delayed",
                        static_cast<double>(behind.ns) / 1e9));
        lag_to_tell_ = behind + behind;
    }

    core::Duration lag_to_tell_ = core::seconds(1);
    bool quiet_;
    bool terminal_;
    bool is_shown_ = false;
};

bool open_control(Server& server, const ServeFlags& options) {
    const nlohmann::ordered_json greeting{{"brokerscope", product_version()},
                                          {"control", control_version},
                                          {"bootstrap.servers", server.bootstrap_servers()}};
    const auto wake = [&gateway = server.gateway()] { gateway.wake(); };
    Control::Channels channels;
    if (!options.control.empty()) {
        auto socket = platform::open_control_socket(options.control, json_line(greeting), wake);
        if (!socket) {
            complain_of(socket.error());
            return false;
        }
        channels.push_back(*std::move(socket));
    }
    if (options.controls_by_stdio)
        channels.push_back(platform::open_control_stdio(json_line(greeting), wake));
    if (!channels.empty())
        server.set_control(std::make_unique<Control>(std::move(channels), server));
    return true;
}

/// Errors: what would go wrong later, when a run is at stake.
std::expected<ServerOptions, std::string> server_options(const ServeFlags& options,
                                                         std::size_t brokers) {
    if (options.port + brokers - 1 > UINT16_MAX)
        return std::unexpected(
            fmt::format("--port {}: {} brokers need consecutive ports, and the highest port is {}; "
                        "choose a lower one",
                        options.port, brokers, UINT16_MAX));
    constexpr std::size_t host_bytes_max = 253;
    if (std::ranges::count(options.advertise, ':') == 1 || options.advertise.contains('/') ||
        options.advertise.size() > host_bytes_max)
        return std::unexpected(
            fmt::format("--advertise {}: expected a host name or an IP address, without a port",
                        options.advertise));
    // What is there and can be written is not tried: a pipe would end by it.
    std::error_code none;
    if (!options.record.empty() && (!platform::may_write(options.record) ||
                                    std::filesystem::is_directory(options.record, none)))
        if (WholeFile trial(options.record); !trial.is_good())
            return std::unexpected("--record: " + trial.finish().error());
    ServerOptions wanted{
        .gateway = {.address = options.address, .advertised_host = options.advertise},
        .speed = options.speed,
        .records = !options.record.empty()};
    for (std::size_t i = 0; i < brokers; ++i)
        wanted.gateway.ports.push_back(
            static_cast<std::uint16_t>(options.port == 0 ? 0 : options.port + i));
    return wanted;
}

/// A scenario that expects something gets the history that its verdict needs.
std::expected<void, std::string> add_history_and_data(const ServeFlags& options,
                                                      const scenario::Scenario& scenario,
                                                      ServerOptions& wanted) {
    constexpr std::int64_t default_history = 250'000;
    if (options.history.empty() ? scenario.expect == scenario::Expect{}
                                : options.history != "all") {
        wanted.history_max = options.history.empty()
                                 ? default_history
                                 : scenario::parse_integer(options.history).value_or(-1);
        if (wanted.history_max < 0)
            return std::unexpected(
                fmt::format("--history {}: expected a number of records, or all", options.history));
    }
    if (options.data.empty()) return {};
    if (wanted.records)
        return std::unexpected(
            "--data cannot be combined with --record: a recording replays from empty disks, and "
            "the folder keeps changing. Use one of them.");
    auto folder = DataFolder::open(options.data, scenario.cluster, [](const std::string& error) {
        complain_of(
            fmt::format("--data: {}. The server has stopped, and has acknowledged nothing that it "
                        "could not write. Fix the cause, and start it again.",
                        error));
        std::_Exit(exit_not_as_expected);
    });
    if (!folder) return std::unexpected(folder.error());
    wanted.data = *std::move(folder);
    return {};
}

std::expected<std::unique_ptr<Server>, std::string> start_server(
    const ServeFlags& options, const scenario::Scenario& scenario) {
    auto wanted = server_options(options, scenario.cluster.brokers.size());
    if (!wanted) return std::unexpected(wanted.error());
    if (const auto added = add_history_and_data(options, scenario, *wanted); !added)
        return std::unexpected(added.error());
    auto security = options.security.open(wanted->gateway.host());
    if (!security) return std::unexpected(security.error());
    wanted->gateway.security = *std::move(security);
    return Server::start(scenario, *wanted);
}

int serve(const Common& common, const ServeFlags& options) {
    core::Instant last = core::Instant::never();
    if (!options.last.empty()) {
        const auto time = scenario::parse_duration(options.last);
        if (!time) {
            complain_of(fmt::format("--for {}: expected a duration, such as 30s", options.last));
            return exit_bad_input;
        }
        last = core::Instant{0} + *time;
    }
    const auto loaded = scenario_of(options.choice);
    if (!loaded) return exit_bad_input;
    if (!common.quiet) warn_of_too_few_brokers(loaded->scenario.cluster);
    platform::allow_many_open_files();
    auto started = start_server(options, loaded->scenario);
    if (!started) {
        complain_of(started.error());
        return exit_bad_input;
    }
    Server& server = **started;
    if (!common.quiet && !common.json)
        print(fmt::format("bootstrap.servers={}\n{}", core::printable(server.bootstrap_servers()),
                          options.security.client_settings(server.gateway().options().security)));
    if (!flush_output()) return exit_not_as_expected;
    if (!open_control(server, options)) return exit_bad_input;
    std::shared_ptr<RecordingFile> recording;
    if (!options.record.empty()) {
        recording = std::make_shared<RecordingFile>(
            common, options.record, trace_header(*loaded, options.choice), server.run());
        server.on_inputs([recording] { recording->append_inputs(); });
    }
    {
        ReadyFile ready_file;
        if (!options.ready_file.empty() && !ready_file.write(options, server)) {
            if (recording) recording->discard();
            return exit_not_as_expected;
        }
        Status status(common);
        server.serve([&] {
            status.show(server);
            server.tell_inputs();  // so that an idle server spools its events too
            return !was_interrupted() && server.run().now() < last &&
                   !(options.controls_by_stdio
                         ? server.control()->has_lost_input()
                         : options.ends_with_input && platform::is_input_closed());
        });
    }
    // Ctrl-C is how it ends: from here on a second one is an interruption.
    forget_interruption();
    server.end([] { return !was_interrupted(); });
    const Report report = server.run().report();
    server.close_data();
    int exit = was_interrupted() ? int{exit_interrupted} : exit_code(report);
    // Saved first: a test may open the recording, or kill the server, once `end` has its response.
    if (recording && !recording->save()) exit = std::max(exit, int{exit_not_as_expected});
    if (server.control() != nullptr) server.control()->finish(report);
    tell(common, report, "");
    if (common.json) print(to_json(report, {}, 1) + "\n");
    return exit;
}

}  // namespace

void add_serve(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command =
        app.add_subcommand("serve", "Serve a simulated cluster to real clients on localhost");
    auto options = std::make_shared<ServeFlags>();
    options->choice.add_to(*command);
    command->get_option("SCENARIO")->required(false);
    command->add_option(
        "--port", options->port,
        "Port of the first broker; the others use the following ports (default: any free ports)");
    command->add_option("--address", options->address,
                        "IP address to listen on (default: 127.0.0.1)");
    command->add_option("--advertise", options->advertise,
                        "Host name to advertise to clients (default: the listen address)");
    command->add_option("--speed", options->speed, "Simulated seconds per real second (default: 1)")
        ->check(CLI::Range(0.001, 1000.0));
    command->add_option("--for", options->last, "Stop after this much simulated time, such as 30s");
    command->add_flag("--until-eof", options->ends_with_input,
                      "Stop when standard input ends, as it does when the parent process dies");
    command
        ->add_option("--data", options->data,
                     "Keep the cluster's data in this folder, and continue from it")
        ->check([](const std::string& path) { return path.empty() ? "expected a folder" : ""; });
    command->add_option("--history", options->history,
                        "Records to check in full before only counting, or all (default: 250000; "
                        "all with `expect`)");
    command->add_option("--record", options->record,
                        "Save the run to this trace file, for replay, explain and the GUI");
    command->add_option("--control", options->control,
                        "Accept control commands on this Unix socket (see guides/real-clients.md "
                        "in `brokerscope manual --folder`)");
    command->add_flag(
        "--control-stdio", options->controls_by_stdio,
        "Accept control commands on standard input, and stop when it ends; implies -q");
    command->add_option("--ready-file", options->ready_file,
                        "Write bootstrap.servers to this JSON file once clients can connect");
    options->security.add_to(*command);
    command->callback([&common, &exit, options] {
        options->security.add_settings(options->choice);
        Common own = common;
        // Standard output then has only responses.
        own.quiet |= options->controls_by_stdio;
        own.json &= !options->controls_by_stdio;
        exit = serve(own, *options);
    });
}

}  // namespace brokerscope::sim::cli
