#pragma once
// What the subcommands share: common options, exit codes, output that notices when it fails,
// interruption, and getting a scenario or a trace from what a person typed.

#include "sim/judge/trace/files/trace_file.h"
#include "sim/scenario/config_files/secret_values.h"
#include "sim/scenario/input/input_file.h"
#include "sim/scenario/load.h"
#include "sim/scenario/scenario.h"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::cli {

enum Exit : int {
    exit_ok = 0,
    exit_not_as_expected = 1,  ///< a check failed, a file is damaged, output could not be written
    exit_bad_input = 2,        ///< nothing was run
    exit_broken = 3,           ///< an invariant of the core, or determinism
    exit_interrupted = 130,
};

struct Common {
    bool json = false;
    bool quiet = false;
    bool verbose = false;
    std::string language = "en";
    /// Stdout is a terminal and NO_COLOR is not set.
    bool colour = false;
};

/// Which scenario, in which form.
struct ScenarioChoice {
    std::string name;
    std::string variant;
    std::vector<std::string> sets;
    std::optional<std::uint64_t> seed;

    /// Adds SCENARIO, --seed, --variant, --set.
    void add_to(CLI::App& command);
    /// `brokerscope VERB` with this choice, to paste into a shell. Secrets are masked.
    std::string command_line(std::string_view verb) const;
};

/// Everything goes to stdout through here; `flush_output` says whether it arrived. Who reads no
/// further (`| head -1`) has got what he wanted: that is no failure.
void print(std::string_view text);
/// Prints the output of --json. Bytes that are not UTF-8 become U+FFFD.
void print_document(const nlohmann::ordered_json& json);
bool can_print();  ///< false: what is printed from now on goes nowhere
/// Those that the command has found in its input. Add to them only while there is one thread.
config_files::Secrets& known_secrets();
/// Prints lines on stderr, without secrets. Control characters other than line feeds are escaped.
void complain(std::string_view text);
/// Prints `brokerscope: TEXT` on stderr as exactly one line, whatever `text` contains.
void report_problem(std::string_view text);
[[nodiscard]] bool flush_output();

/// Loads it, or prints every error and returns nothing.
std::optional<scenario::Scenario> load(const ScenarioChoice& choice);
/// The same, with the text of the file for a trace's header.
struct LoadedScenario {
    scenario::Scenario scenario;
    std::string text;
    std::string path;
};
std::optional<LoadedScenario> load_with_text(const ScenarioChoice& choice);
/// Only its text and its path.
std::optional<LoadedScenario> read_chosen_scenario(const ScenarioChoice& choice);

/// Has this machine the memory for a run of it? Else it complains.
bool has_room(const LoadedScenario& loaded);

/// Reads a file whole; complains and returns nothing if it cannot.
std::optional<std::string> read_file(const std::string& path,
                                     std::size_t bytes_max = text_file_bytes_max);

/// What made a run, for the header of its trace.
TraceHeader trace_header(const LoadedScenario& scenario, const ScenarioChoice& choice);

/// Ctrl-C was pressed, or whoever started us wants an end: finish what is sensible and leave with
/// `exit_interrupted`. A second signal ends the process immediately.
bool was_interrupted();
void watch_for_interruption();
/// For a command whose normal end is a signal. The next one is still the second.
void forget_interruption();
/// What no check foresaw ends with a sentence, too.
void watch_for_lack_of_memory();

/// Shows how far a long run is, on stderr: on a terminal one line that is rewritten, else a line
/// now and then. Silent for the first second, and with `quiet`.
class Progress {
public:
    Progress(const Common& common, std::string what);
    ~Progress();
    /// False with --quiet, and in the first second, so that quick work shows only its result.
    bool is_active() const;
    /// Would `show` say something now? Asked by who has to work for the figures.
    bool is_due() const;
    /// `done`: from 0, where nobody knows it, to 1.
    void show(double done, std::string_view figures);
    /// Writes whole lines that stay above the progress line.
    void note(const std::string& lines) const;

private:
    std::string what_;
    bool quiet_;
    bool terminal_;
    bool shown_ = false;
    std::int64_t began_ms_;
    std::int64_t last_ms_ = 0;
};

// Each adds one subcommand; its callback sets `exit`.
void add_list(CLI::App& app, const Common& common, int& exit);
void add_show(CLI::App& app, const Common& common, int& exit);
void add_schema(CLI::App& app, const Common& common, int& exit);
void add_lesson(CLI::App& app, const Common& common, int& exit);
void add_run(CLI::App& app, const Common& common, int& exit);
void add_sweep(CLI::App& app, const Common& common, int& exit);
void add_audit(CLI::App& app, const Common& common, int& exit);
void add_merge(CLI::App& app, const Common& common, int& exit);
void add_shrink(CLI::App& app, const Common& common, int& exit);
void add_explain(CLI::App& app, const Common& common, int& exit);
void add_trace(CLI::App& app, const Common& common, int& exit);
void add_dump(CLI::App& app, const Common& common, int& exit);
void add_replay(CLI::App& app, const Common& common, int& exit);
void add_export(CLI::App& app, const Common& common, int& exit);
void add_disk(CLI::App& app, const Common& common, int& exit);
void add_bench(CLI::App& app, const Common& common, int& exit);
void add_self_test(CLI::App& app, const Common& common, int& exit);
void add_manual(CLI::App& app, const Common& common, int& exit);
void add_control(CLI::App& app, const Common& common, int& exit);
void add_health(CLI::App& app, const Common& common, int& exit);
void add_serve(CLI::App& app, const Common& common, int& exit);
/// `program` has the words after `--`, which the parser must not see.
void add_crash_test(CLI::App& app, const Common& common, int& exit,
                    std::vector<std::string> program);
void add_gui(CLI::App& app, const Common& common, int& exit);

/// Replaces this process by `brokerscope-gui`, which lies beside it; comes back only if it cannot,
/// with the exit code.
int become_window(const std::vector<std::string>& arguments);

}  // namespace brokerscope::sim::cli
