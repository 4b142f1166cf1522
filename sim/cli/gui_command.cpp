// `brokerscope gui …`: the window, a program of its own beside this one, with the same arguments.
// Without that program, the web app takes its place.

#include "sim/cli/command.h"
#include "sim/language/catalog.h"
#include "sim/lessons/publish/live_site.h"
#include "sim/platform/files.h"
#include "sim/platform/system.h"
#include "sim/scenario/input/input_file.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/stored_text.h"
#include "sim/serve/page_server.h"
#include "sim/serve/security/credentials.h"
#include "sim/session/library.h"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <string>
#include <vector>

namespace brokerscope::sim::cli {

namespace {

/// A browser keeps the course's progress for each port, so it should stay the same.
constexpr std::uint16_t usual_web_port = 19090;

/// The fragment that opens a library scenario or a file. A file gets an address that no other page
/// can guess.
std::expected<std::string, std::string> fragment_for(const std::string& name,
                                                     std::map<std::string, std::string>& files) {
    if (std::ranges::count(list_library(library_folder()), name, &LibraryEntry::id) > 0)
        return "#scenario=" + name;
    const auto bytes = is_trace_file(name) ? read_trace_bytes(name) : read_input_file(name);
    if (!bytes) return std::unexpected(name + ": " + bytes.error());
    std::string address;
    for (const char c : security::random_bytes(16))
        address += fmt::format("{:02x}", static_cast<unsigned char>(c));
    address += '/';
    for (const char c : name.substr(name.find_last_of("/\\") + 1))
        address += c == '.' || std::isalnum(static_cast<unsigned char>(c)) != 0 ? c : '-';
    // The browser cannot read what a scenario includes.
    files[address] = scenario::load(*bytes, name) ? scenario::text_to_store(*bytes, name) : *bytes;
    return "#open=" + address;
}

int serve_web_app(const std::string& app, std::vector<std::string> arguments) {
    CLI::App parser("Open the web app in a browser. The brokerscope-gui package has more options.",
                    "brokerscope gui");
    parser.allow_windows_style_options(false);
    std::string name, lesson_id, language;
    parser.add_option("FILE", name,
                      "A scenario, lesson, trace or snapshot, or a library scenario ID");
    parser.add_option("--lesson", lesson_id, "Open this lesson")->excludes("FILE");
    parser.add_option("--lang", language, "The language")
        ->check(CLI::IsMember(std::vector<std::string>(languages().begin(), languages().end())));
    try {
        std::ranges::reverse(arguments);
        parser.parse(arguments);
    } catch (const CLI::ParseError& error) {
        return parser.exit(error) == 0 ? exit_ok : exit_bad_input;
    }
    lesson::Site site;
    if (const std::string why = why_no_library(); !why.empty()) site.errors.push_back(why);
    const lesson::Library library = lesson::load_library(library_folder());
    auto files = lesson::live_site_files(library, app, site);
    if (!lesson_id.empty() && library.find(lesson_id) == nullptr)
        site.errors.push_back("there is no lesson " + lesson_id + "; see brokerscope lesson list");
    std::expected<std::string, std::string> fragment =
        lesson_id.empty() ? "" : "#lesson=" + lesson_id;
    if (!name.empty()) fragment = fragment_for(name, files);
    if (!fragment) site.errors.push_back(fragment.error());
    const auto on_ready = [&](std::uint16_t port) {
        const std::string address =
            fmt::format("http://127.0.0.1:{}/{}{}{}", port,
                        language.empty() ? "" : "?lang=", language, *fragment);
        print(address +
              "\nBrokerscope runs in your browser at this address. Press Ctrl-C to stop.\n");
        (void)flush_output();
        platform::open_browser(address);
    };
    if (site.errors.empty())
        if (const auto served =
                serve_pages(files, usual_web_port, on_ready, [] { return !was_interrupted(); });
            !served)
            site.errors.push_back(served.error());
    for (const std::string& error : site.errors) report_problem(error);
    return site.errors.empty() ? exit_ok : exit_bad_input;
}

}  // namespace

int become_window(const std::vector<std::string>& arguments) {
    const std::string program = program_folder() + "/brokerscope-gui";
    if (!platform::identity_of(program)) {
        const auto app = lesson::web_app_folder();
        if (app && !app->empty()) return serve_web_app(*app, arguments);
        report_problem(
            !app ? app.error()
                 : fmt::format(
                       "the GUI is not installed: {} is missing. Install the brokerscope-gui "
                       "package, or build it with `./dev run` in a checkout.",
                       program));
        return exit_bad_input;
    }
    std::vector<std::string> words = {program};
    words.insert(words.end(), arguments.begin(), arguments.end());
    platform::become(words);
    report_problem(fmt::format("cannot start {}: {}", program, std::strerror(errno)));
    return exit_bad_input;
}

void add_gui(CLI::App& app, const Common&, int& exit) {
    // For the list of commands: main knows `gui` before anything else reads the words behind it.
    CLI::App* command = app.add_subcommand("gui", "Open the GUI (options: gui --help)");
    command->callback([&exit] { exit = become_window({}); });
}

}  // namespace brokerscope::sim::cli
