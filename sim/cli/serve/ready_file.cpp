#include "sim/cli/serve/ready_file.h"

#include "sim/cli/command.h"
#include "sim/judge/trace/files/whole_file.h"
#include "sim/platform/system.h"
#include "sim/serve/broker_port.h"

#include <fmt/format.h>

#include <fstream>

namespace brokerscope::sim::cli {

namespace {

/// Empty if every broker listens. A killed server leaves its file, so that alone proves nothing.
std::string why_unhealthy(const std::string& path) {
    const auto is_shallow = [](int depth, auto, const auto&) { return depth < 4; };
    const auto ready = nlohmann::json::parse(std::ifstream(path), is_shallow, false);
    if (!ready.is_object() || !ready.contains("listening") || !ready["listening"].is_array())
        return path + " is missing, or is not the --ready-file of a server";
    for (const nlohmann::json& port : ready["listening"]) {
        if (!port.is_object() || !port.value("address", nlohmann::json()).is_string() ||
            !port.value("port", nlohmann::json()).is_number_unsigned())
            return path + " is not the --ready-file of a server";
        const auto address = port["address"].get<std::string>();
        const auto number = port["port"].get<std::uint16_t>();
        if (const auto error = probe_port(address, number))
            return fmt::format("{}: {}", host_and_port(address, number), error.message());
    }
    return {};
}

}  // namespace

ReadyFile::~ReadyFile() {
    // Never a pipe or a link such as /dev/stdout, nor a file that another server has rewritten.
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(std::filesystem::symlink_status(path_, ignored))) return;
    std::string line;
    std::getline(std::ifstream(path_), line);
    if (line == line_) std::filesystem::remove(path_, ignored);
}

bool ReadyFile::write(const std::string& path, const std::string& control, Server& server) {
    nlohmann::ordered_json json{{"bootstrap.servers", server.bootstrap_servers()},
                                {"pid", platform::this_process()}};
    if (!control.empty()) json["control"] = control;
    for (const ServedListener& listener : server.gateway().listeners()) {
        if (!listener.name.empty()) json["listeners"][listener.name] = listener.bootstrap_servers();
        for (const ListenerPort& port : listener.ports)
            json["listening"].push_back({{"address", port.host}, {"port", port.number}});
    }
    // Paths and host names can be any bytes; those that are not UTF-8 become U+FFFD.
    line_ = json.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
    if (const auto written = write_whole_file(path, line_ + "\n"); !written) {
        report_problem("--ready-file: " + written.error());
        return false;
    }
    path_ = path;
    return true;
}

void add_health(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command = app.add_subcommand("health", "Check that every broker of a server listens");
    auto path = std::make_shared<std::string>();
    command->add_option("READY_FILE", *path, "The file given to serve --ready-file")
        ->envname(ready_file_variable)
        ->required();
    command->callback([&common, &exit, path] {
        const std::string why = why_unhealthy(*path);
        if (!why.empty()) {
            report_problem(why);
            exit = exit_not_as_expected;
        }
        if (common.json)
            print_document({{"healthy", why.empty()}});
        else if (why.empty() && !common.quiet)
            print("healthy\n");
    });
}

}  // namespace brokerscope::sim::cli
