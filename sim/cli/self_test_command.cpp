// self-test: whether this build works on this machine.
#include "core/base/printable.h"
#include "sim/audit/snapshot/snapshot.h"
#include "sim/cli/command.h"
#include "sim/platform/crew.h"
#include "sim/platform/processes.h"
#include "sim/scenario/config_files/text.h"
#include "sim/scenario/input/input_file.h"
#include "sim/scenario/load.h"
#include "sim/serve/broker_port.h"
#include "sim/serve/server.h"
#include "sim/session/library.h"

#include <fmt/format.h>

#include <algorithm>
#include <future>
#include <thread>

namespace brokerscope::sim::cli {

namespace {

/// What was checked, or what is wrong.
using Checked = std::expected<std::string, std::string>;

/// `line` has a scenario, a variant or `-`, a seed and a hash. Returns what differs.
std::string difference_from(std::string_view line) {
    const std::vector<std::string_view> words = config_files::tokens(line);
    const std::vector<LibraryEntry> library = list_library(library_folder());
    const auto entry =
        words.size() < 4 ? library.end() : std::ranges::find(library, words[0], &LibraryEntry::id);
    if (entry == library.end()) return "the library has no such scenario";
    auto loaded =
        scenario::load_file(entry->path, {.variant = std::string(words[1] == "-" ? "" : words[1]),
                                          .seed = config_files::to_count(words[2])});
    if (!loaded) return loaded.error().lines().front();
    Run run(*std::move(loaded), {.store_trace = false});
    run.finish();
    const std::string hash = fmt::format("{:016x}", run.recorder().hash());
    return hash == words[3] ? "" : "the hash is " + hash;
}

Checked check_hashes(const Common& common, bool wants_all) {
    const std::string path = library_folder() + "/hashes.txt";
    const auto text = read_input_file(path);
    if (!text || text->empty()) return std::unexpected(path + " is missing or empty");
    const std::vector<std::string_view> lines = config_files::tokens(*text, "\n");
    const std::size_t step = wants_all ? 1 : 20, count = (lines.size() + step - 1) / step;
    std::size_t equal = 0;
    std::string failure = "interrupted";
    Progress progress(common, "hashes");
    do_apart(
        count, workers_of_this_machine(),
        [&](std::uint64_t piece) { return difference_from(lines[piece * step]); },
        [&](const PieceDone* done) {
            if (done != nullptr && (done->died || !done->text.empty())) {
                failure = fmt::format("{}: {}", lines[done->piece * step], done->text);
                return false;
            }
            equal += done != nullptr ? 1 : 0;
            progress.show(static_cast<double>(equal) / static_cast<double>(count),
                          fmt::format("{} runs", equal));
            return !was_interrupted();
        });
    if (equal == 0 || equal < count) return std::unexpected(failure);
    return fmt::format("{} runs have their recorded trace hashes", count);
}

Checked check_sockets() {
    const auto cluster = scenario::load(
        "{scenario: s, title: S, cluster: {brokers: 3, topics: {own: {}}}, clients: {}, expect: "
        "{}}",
        "self-test");
    const auto server = Server::start(cluster.value(), {});
    if (!server) return std::unexpected(server.error());
    auto client = std::async(std::launch::async, [address = (*server)->bootstrap_servers()] {
        return snapshot::take(address, "", [] { return true; });
    });
    (*server)->serve(
        [&] { return client.wait_for(std::chrono::seconds(0)) != std::future_status::ready; });
    Checked seen = client.get();
    if (!seen) return seen;
    if (!seen->contains("\"own\"") || seen->contains("\"error\""))
        return std::unexpected("a client saw " + *seen);
    return "a client reached three served brokers on loopback";
}

/// If it hung instead, clients would see every crash as a network partition.
Checked check_refusal() {
    boost::asio::io_context io;
    Notes notes;
    BrokerPort port(io, notes, [](const boost::asio::ip::tcp::socket&) {});
    const std::string loopback = "127.0.0.1";
    if (const auto error = port.listen(loopback, 0))
        return std::unexpected("cannot listen: " + error.message());
    port.set_listening(false);
    if (const auto error = probe_port(loopback, port.number());
        error != boost::asio::error::connection_refused)
        return std::unexpected("a broker that is down does not refuse connections: " +
                               error.message());
    port.set_listening(true);
    if (const auto error = probe_port(loopback, port.number()))
        return std::unexpected("a restarted broker does not get its port back: " + error.message());
    return "a broker's port refuses connections while the broker is down";
}

/// No test can suspend the machine, so it moves the clock as macOS and Windows do meanwhile.
Checked check_suspend() {
    RealTime time(1);
    time.notice_suspend();
    const auto woken = RealTime::Clock::now() + std::chrono::hours(8);
    time.notice_suspend(woken);
    if (time.now(woken) > core::Instant{0} + core::seconds(5))
        return std::unexpected("sessions would expire during a suspend");
    return "no simulated time passes during a gap of eight hours";
}

bool happens_soon(const std::function<bool()>& condition) {
    for (int i = 0; i < 1000; ++i) {
        if (condition()) return true;
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    return false;
}

Checked check_processes() {
    using platform::Signal;
    const auto started = platform::ProcessTree::start(
        {.command = platform::shell_command(
             platform::abilities().has_posix_shell
                 ? "(while :; do :; done) & exit 7"
                 : R"(start /b cmd /c "for /l %i in (1,1,2000000000) do @rem" & exit 7)"),
         .folder = "."});
    if (!started) return std::unexpected("cannot start a shell: " + started.error());
    auto& tree = **started;
    if (!happens_soon([&] { return tree.status() == 7 && tree.is_busy(); }))
        return std::unexpected("an orphaned process is not seen");
    tree.signal(Signal::pause);
    int idle = 0;
    if (!happens_soon([&] { return (idle = tree.is_busy() ? 0 : idle + 1) > 20; }))
        return std::unexpected("a process cannot be paused");
    tree.signal(Signal::resume);
    if (!happens_soon([&] { return tree.is_busy(); }))
        return std::unexpected("a process cannot be resumed");
    tree.signal(Signal::kill);
    if (!happens_soon([&] { return tree.is_empty(); }))
        return std::unexpected("a process cannot be killed");

    return "an orphaned process was found, paused, resumed and killed";
}

}  // namespace

void add_self_test(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command = app.add_subcommand(
        "self-test", "Check trace hashes, sockets and process control on this machine");
    const CLI::Option* all =
        command->add_flag("--all")->description("Check the hashes of every library scenario");
    command->callback([&common, &exit, all] {
        auto checks = nlohmann::ordered_json::array();
        const auto add = [&](std::string_view name, const Checked& result) {
            const std::string text = result ? *result : result.error();
            if (!result) exit = exit_not_as_expected;
            checks.push_back({{"name", name}, {"ok", result.has_value()}, {"text", text}});
            if (!common.json && (!common.quiet || !result))
                print(fmt::format("{:<7}{:<11}{}\n", result ? "ok" : "FAILED", name,
                                  core::printable(text)));
        };
        add("hashes", check_hashes(common, all->count() > 0));
        add("processes", check_processes());
        add("sockets", check_sockets());
        add("crashes", check_refusal());
        add("suspend", check_suspend());
        add("owners",
            platform::can_find_socket_owners()
                ? Checked("the process of a connection was found")
                : std::unexpected(
                      "the process of a connection is unknown, so crash-test can run only one"));
        if (common.json) print_document({{"checks", checks}});
    });
}

}  // namespace brokerscope::sim::cli
