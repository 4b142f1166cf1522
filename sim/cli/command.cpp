#include "sim/cli/command.h"

#include "core/base/printable.h"
#include "core/base/shell_word.h"
#include "sim/platform/system.h"
#include "sim/scenario/input/input_file.h"
#include "sim/scenario/read/limits.h"
#include "sim/scenario/write/stored_text.h"
#include "sim/scenario/yaml/document.h"
#include "sim/session/library.h"
#include "sim/session/version.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <chrono>
#include <cmath>
#include <cstdio>
#include <cstring>
#include <expected>
#include <filesystem>
#include <memory>

namespace brokerscope::sim::cli {

namespace {

bool reader_has_left = false;

std::int64_t milliseconds_now() {
    using namespace std::chrono;
    return duration_cast<milliseconds>(steady_clock::now().time_since_epoch()).count();
}

/// Empty if a seed is written like this; CLI11 would let -1 become the largest number there is.
std::string find_seed_fault(const std::string& text) {
    std::uint64_t seed = 0;
    const char* const end = text.data() + text.size();
    const auto [stop, error] = std::from_chars(text.data(), end, seed);
    if (error == std::errc{} && stop == end) return {};
    return fmt::format("{} is not a valid seed. Use an integer from 0 to {}.", text, UINT64_MAX);
}

/// The beginning of a file, by one byte longer than a scenario may be, so that a larger one shows.
std::optional<std::string> read_beginning(const std::string& path) {
    auto text = read_input_start(path, scenario::document_bytes_max + 1);
    return text ? std::optional(*std::move(text)) : std::nullopt;
}

constexpr std::string_view standard_input = "-";

/// What stands in the file; complains and returns nothing if it cannot be read.
std::optional<std::string> read_scenario(const std::string& path) {
    if (path == standard_input) {
        // Read once: a run with all variants asks for it again.
        static const std::optional<std::string> text = read_beginning("/dev/stdin");
        if (!text) report_problem("cannot read standard input");
        return text;
    }
    std::error_code error;
    auto text = read_beginning(path);
    if (text) return text;
    const char* why =
        std::filesystem::is_directory(path, error) ? "this is a directory, not a scenario file"
        : std::filesystem::exists(path, error)     ? "cannot read the file; check its permissions"
                                                   : "there is no such file";
    report_problem(fmt::format("{}: {}", path, why));
    return std::nullopt;
}

}  // namespace

std::string ScenarioChoice::command_line(std::string_view verb) const {
    std::string line = fmt::format("brokerscope {} {}", verb, core::shell_word(name));
    if (seed) line += fmt::format(" --seed {}", *seed);
    if (!variant.empty()) line += " --variant " + core::shell_word(variant);
    for (const std::string& set : sets)
        line += " --set " + core::shell_word(scenario::set_to_show(set));
    return core::printable(line);
}

void ScenarioChoice::add_to(CLI::App& command) {
    command.add_option("SCENARIO", name, "A library scenario ID, a file, or - for standard input")
        ->required();
    command.add_option("--seed", seed, "Override the scenario's seed")->check(find_seed_fault, "");
    command.add_option("--variant", variant, "Use this variant of the scenario");
    command.add_option("--set", sets, "Override one value of the scenario (repeatable)")
        ->allow_extra_args(false);
}

void print(std::string_view text) {
    if (std::fwrite(text.data(), 1, text.size(), stdout) != text.size() && errno == EPIPE)
        reader_has_left = true;
}

void print_document(const nlohmann::ordered_json& json) {
    print(json.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n");
}

bool can_print() { return std::ferror(stdout) == 0; }

config_files::Secrets& known_secrets() {
    static config_files::Secrets secrets;
    return secrets;
}

void complain(std::string_view text) {
    std::fprintf(stderr, "%s\n", core::printable_lines(known_secrets().hide(text)).c_str());
}

void report_problem(std::string_view text) { complain("brokerscope: " + core::printable(text)); }

bool flush_output() {
    errno = 0;
    if (std::fflush(stdout) == 0 && std::ferror(stdout) == 0) return true;
    if (reader_has_left || errno == EPIPE) return true;
    report_problem("the output could not be written");
    return false;
}

std::optional<std::string> read_file(const std::string& path, std::size_t bytes_max) {
    auto bytes = read_input_file(path, bytes_max);
    if (bytes) return *std::move(bytes);
    report_problem(fmt::format("{}: cannot read: {}", path, bytes.error()));
    return std::nullopt;
}

std::optional<LoadedScenario> read_chosen_scenario(const ScenarioChoice& choice) {
    const auto path = choice.name == standard_input
                          ? std::expected<std::string, std::string>(choice.name)
                          : find_scenario(choice.name);
    if (!path) {
        report_problem(path.error());
        return std::nullopt;
    }
    auto text = read_scenario(*path);
    if (!text) return std::nullopt;
    return LoadedScenario{{}, std::move(*text), *path == standard_input ? "standard input" : *path};
}

std::optional<LoadedScenario> load_with_text(const ScenarioChoice& choice) {
    auto file = read_chosen_scenario(choice);
    if (!file) return std::nullopt;
    auto loaded =
        scenario::load(file->text, file->path, {choice.variant, choice.sets, choice.seed});
    if (!loaded) {
        for (const std::string& line : loaded.error().lines()) complain(core::printable(line));
        return std::nullopt;
    }
    for (const std::string& remark : loaded->remarks.lines) complain(core::printable(remark));
    file->scenario = std::move(*loaded);
    return file;
}

std::optional<scenario::Scenario> load(const ScenarioChoice& choice) {
    auto loaded = load_with_text(choice);
    if (!loaded) return std::nullopt;
    return std::move(loaded->scenario);
}

bool has_room(const LoadedScenario& loaded) {
    const std::int64_t needed = scenario::memory_needed(loaded.scenario);
    const std::int64_t there = platform::physical_memory();
    if (there <= 0 || needed <= there) return true;
    const auto in_gib = [](std::int64_t bytes) { return static_cast<double>(bytes) / (1 << 30); };
    complain(
        fmt::format("{}: the records need at least {:.0f} GiB of memory, but this machine has "
                    "{:.0f} GiB. Use fewer or smaller records.",
                    core::printable(loaded.path), in_gib(needed), in_gib(there)));
    return false;
}

TraceHeader trace_header(const LoadedScenario& scenario, const ScenarioChoice& choice) {
    TraceHeader header = this_product();
    header.scenario = scenario::text_to_store(scenario.text, scenario.path);
    header.variant = choice.variant;
    header.seed = scenario.scenario.seed;
    header.more.emplace_back("path", scenario.path);
    for (const std::string& set : choice.sets)
        header.more.emplace_back("set", scenario::set_to_store(set, scenario.path));
    return header;
}

Progress::Progress(const Common& common, std::string what)
    : what_(std::move(what)),
      quiet_(common.quiet),
      terminal_(platform::is_terminal(stderr)),
      began_ms_(milliseconds_now()) {
    what_ = core::printable(what_);
}

Progress::~Progress() {
    if (shown_ && terminal_) std::fprintf(stderr, "\r\x1b[K");
}

bool Progress::is_active() const { return !quiet_ && milliseconds_now() - began_ms_ >= 1000; }

bool Progress::is_due() const {
    const std::int64_t interval = terminal_ ? 200 : 10'000;
    return is_active() && milliseconds_now() - last_ms_ >= interval;
}

void Progress::note(const std::string& lines) const {
    std::fprintf(stderr, "%s%s", shown_ && terminal_ ? "\r\x1b[K" : "", lines.c_str());
}

void Progress::show(double done, std::string_view figures) {
    if (!is_due()) return;
    const std::string details = core::printable(figures);
    const std::int64_t now = milliseconds_now();
    const std::int64_t elapsed = now - began_ms_;
    last_ms_ = now;
    shown_ = true;
    if (done <= 0) {
        if (terminal_)
            std::fprintf(stderr, "\r\x1b[K%s", fmt::format("{}  {}", what_, details).c_str());
        else
            complain(fmt::format("{}: {}", what_, details));
        return;
    }
    const double share = std::clamp(done, 0.001, 1.0);
    // Neither "100 %" nor "0 s left" while there is work left.
    const double percent = std::floor(share * 100);
    const auto left_s = static_cast<std::int64_t>(
        std::ceil(static_cast<double>(elapsed) * (1 - share) / share / 1000));
    if (!terminal_) {
        complain(fmt::format("{}: {:.0f} %, {}, {} s left", what_, percent, details, left_s));
        return;
    }
    const auto bars = static_cast<std::size_t>(share * 30);
    std::fprintf(stderr, "\r\x1b[K%s",
                 fmt::format("{} [{:<30}] {:3.0f} %  {}  {} s left", what_, std::string(bars, '='),
                             percent, details, left_s)
                     .c_str());
}

}  // namespace brokerscope::sim::cli
