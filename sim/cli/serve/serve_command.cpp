// serve: a simulated cluster on loopback ports, for real clients.

#include "core/base/printable.h"
#include "core/config/broker_config.h"
#include "sim/cli/output_files.h"
#include "sim/cli/serve/ready_file.h"
#include "sim/cli/serve/recording_file.h"
#include "sim/cli/serve/serve_setup.h"
#include "sim/cli/verdict.h"
#include "sim/judge/trace/files/whole_file.h"
#include "sim/platform/files.h"
#include "sim/platform/system.h"
#include "sim/scenario/format/forms.h"
#include "sim/serve/server.h"
#include "sim/serve/users.h"
#include "sim/session/stored_run.h"
#include "sim/session/version.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cstdio>
#include <filesystem>
#include <memory>

namespace brokerscope::sim::cli {

namespace {

struct ServeFlags {
    ClusterFlags cluster;
    std::string record;
    double speed = 1;
    std::string last;
    std::string ready_file;
    std::string control;
    bool controls_by_stdio = false;
    bool ends_with_input = false;
    std::string history;
};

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

/// A certificate's principal is its whole subject, which is easy to get wrong.
void warn_of_unknown_super_users(Server& server) {
    const scenario::Settings& settings = server.run().scenario().cluster.brokers.front().config;
    core::BrokerConfig config;
    if (const auto set = settings.find("super.users"); set != settings.end())
        (void)config.apply(set->first, set->second);
    const std::vector<ServedListener>& listeners = server.gateway().listeners();
    const bool has_tls = has_port(listeners, &security::PortRules::needs_tls);
    const bool has_sasl = has_port(listeners, &security::PortRules::needs_sasl);
    for (const std::string& principal : config.super_users) {
        const std::string name = principal.substr(principal.find(':') + 1);
        if (principal.starts_with("User:") &&
            (name == "ANONYMOUS" || (has_tls && name.contains('=')) ||
             (has_sasl && has_user(server, name))))
            continue;
        complain_of(fmt::format(
            "no client can be the super user {}: {}", principal,
            has_sasl  ? "there is no such user yet"
            : has_tls ? fmt::format("the principal of --client-cert {0} is User:CN={0}", name)
                      : "without --user or --client-cert, every client is User:ANONYMOUS"));
    }
}

/// Standard output has the settings for the first listener.
void print_addresses(const Common& common, const SecurityFlags& flags, Server& server) {
    const std::vector<ServedListener>& listeners = server.gateway().listeners();
    for (const ServedListener& listener : listeners) {
        if (listener.name.empty()) continue;
        std::vector<std::string> bound;
        bound.reserve(listener.ports.size());
        for (const ListenerPort& port : listener.ports)
            bound.push_back(host_and_port(port.host, port.number));
        complain(core::printable(fmt::format("listener {} ({}) on {}, advertised as {}",
                                             listener.name, listener.ports.front().rules.protocol(),
                                             fmt::join(bound, ","), listener.bootstrap_servers())));
    }
    if (!common.json)
        print(fmt::format("bootstrap.servers={}\n{}", core::printable(server.bootstrap_servers()),
                          flags.client_settings(server.gateway().options().security,
                                                listeners.front().ports.front().rules)));
}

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

/// Finds what would go wrong later, when a run is at stake.
std::expected<void, std::string> check_recording(const ServeFlags& options) {
    if (options.record.empty()) return {};
    if (!options.cluster.data.empty())
        return std::unexpected(
            "--data cannot be combined with --trace: a recording replays from empty disks, and "
            "the folder keeps changing. Use one of them.");
    // What is there and can be written is not tried: a pipe would end by it.
    std::error_code none;
    if (!platform::may_write(options.record) || std::filesystem::is_directory(options.record, none))
        if (WholeFile trial(options.record); !trial.is_good())
            return std::unexpected("--trace: " + trial.finish().error());
    return {};
}

std::expected<void, std::string> check_history(const std::string& history) {
    if (history.empty() || history == "all" || scenario::parse_integer(history) >= 0) return {};
    return std::unexpected(
        fmt::format("--history {}: expected a number of records, or all", history));
}

std::expected<std::unique_ptr<Server>, std::string> start_server(const ServeFlags& options,
                                                                 const ServeSetup& setup) {
    constexpr std::int64_t default_history = 250'000;
    ServerOptions wanted = setup.server;
    wanted.speed = options.speed;
    wanted.records = !options.record.empty();
    // A scenario that expects something gets the history that its verdict needs.
    if (!options.history.empty())
        wanted.history_max = scenario::parse_integer(options.history);
    else if (setup.loaded.scenario.expect == scenario::Expect{})
        wanted.history_max = default_history;
    return Server::start(setup.loaded.scenario, std::move(wanted));
}

int finish(const Common& common, Server& server, RecordingFile* recording) {
    // A signal is the normal way to stop a server.
    forget_interruption();
    server.end([] { return !was_interrupted(); });
    const Report report = server.run().report();
    server.close_data();
    int exit = was_interrupted() ? int{exit_interrupted} : exit_code(report);
    if (!server.run().error().empty()) {
        complain_of(server.run().error());
        exit = exit_bad_input;
    }
    // Saved first: a test may open the recording, or kill the server, once `end` has its response.
    if (recording != nullptr && !recording->save())
        exit = std::max(exit, int{exit_not_as_expected});
    if (server.control() != nullptr) server.control()->finish(report);
    tell(common, report, "");
    if (common.json) print(to_json(report, {}, 1) + "\n");
    return exit;
}

int serve(const Common& common, ServeFlags& options) {
    core::Instant last = core::Instant::never();
    if (!options.last.empty()) {
        const auto time = scenario::parse_duration(options.last);
        if (!time) {
            complain_of(fmt::format("--for {}: expected a duration, such as 30s", options.last));
            return exit_bad_input;
        }
        last = core::Instant{0} + *time;
    }
    auto usable = check_recording(options);
    if (usable) usable = check_history(options.history);
    if (!usable) {
        complain_of(usable.error());
        return exit_bad_input;
    }
    const std::array claims{claim_output(options.record), claim_output(options.ready_file)};
    for (const auto& claim : claims)
        if (!claim) {
            complain_of(claim.error());
            return exit_bad_input;
        }
    platform::allow_many_open_files();
    const auto setup = set_up_server(common, options.cluster);
    if (!setup) return was_interrupted() ? exit_interrupted : exit_bad_input;
    if (!common.quiet) warn_of_too_few_brokers(setup->loaded.scenario.cluster);
    auto started = start_server(options, *setup);
    if (!started) {
        complain_of(started.error());
        return exit_bad_input;
    }
    Server& server = **started;
    if (!common.quiet) {
        warn_of_unknown_super_users(server);
        print_addresses(common, options.cluster.security, server);
    }
    if (!flush_output()) return exit_not_as_expected;
    if (!open_control(server, options)) return exit_bad_input;
    std::shared_ptr<RecordingFile> recording;
    if (!options.record.empty()) {
        recording = std::make_shared<RecordingFile>(
            common, options.record, trace_header(setup->loaded, options.cluster.choice),
            server.run());
        server.on_progress([recording] { recording->append(); });
    }
    {
        ReadyFile ready_file;
        if (!options.ready_file.empty() &&
            !ready_file.write(options.ready_file, options.control, server)) {
            if (recording) recording->discard();
            return exit_not_as_expected;
        }
        Status status(common);
        server.serve([&] {
            status.show(server);
            return !was_interrupted() && server.run().now() < last &&
                   !(options.controls_by_stdio
                         ? server.control()->has_lost_input()
                         : options.ends_with_input && platform::is_input_closed());
        });
    }
    return finish(common, server, recording.get());
}

}  // namespace

void add_serve(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command =
        app.add_subcommand("serve", "Serve a simulated cluster to real clients on localhost");
    auto options = std::make_shared<ServeFlags>();
    options->cluster.add_to(*command);
    command->add_option("--speed", options->speed, "Simulated seconds per real second (default: 1)")
        ->check(CLI::Range(0.001, 1000.0));
    command->add_option("--for", options->last, "Stop after this much simulated time, such as 30s");
    command->add_flag("--until-eof", options->ends_with_input,
                      "Stop when standard input ends, as it does when the parent process dies");
    command->add_option("--history", options->history,
                        "Records to check in full before only counting, or all (default: 250000; "
                        "all with `expect`)");
    command->add_option("--trace", options->record,
                        "Save the run to this trace file, for replay, explain and the GUI");
    command->add_option("--control", options->control,
                        "Accept control commands on this Unix socket (see reference/control.md "
                        "in `brokerscope manual --folder`)");
    command->add_flag(
        "--control-stdio", options->controls_by_stdio,
        "Accept control commands on standard input, and stop when it ends; implies -q");
    command
        ->add_option("--ready-file", options->ready_file,
                     "Write bootstrap.servers to this JSON file once clients can connect")
        ->envname(ready_file_variable);
    command->callback([&common, &exit, options] {
        Common own = common;
        // Standard output then has only responses.
        own.quiet |= options->controls_by_stdio;
        own.json &= !options->controls_by_stdio;
        exit = serve(own, *options);
    });
}

}  // namespace brokerscope::sim::cli
