// manual: the manual page, in the language of man(1), made from the commands as they are. It is
// installed as brokerscope(1), so that it cannot say what the program does not know.

#include "sim/cli/command.h"
#include "sim/session/checkout.h"
#include "sim/session/library.h"
#include "sim/session/version.h"

#include <fmt/format.h>

#include <filesystem>
#include <string>
#include <string_view>

namespace brokerscope::sim::cli {

namespace {

constexpr std::string_view beginning = R"(.SH NAME
brokerscope \- a Kafka\-compatible message queue in a deterministic simulator
.SH SYNOPSIS
.B brokerscope
.RI [ OPTIONS ] " COMMAND " [ ARGUMENTS ]
.SH DESCRIPTION
Brokerscope runs a cluster of Kafka\-compatible brokers and their clients in a simulator. It injects
the faults that a scenario describes, checks the results and explains them. The same scenario and
seed always produce the same run, event for event.
.PP
SCENARIO is the ID of a library scenario (see
.BR "brokerscope list" ),
a YAML file, or \- for standard input. The GUI is
.BR brokerscope\-gui (1).
.SH OPTIONS
.TP
.B \-h,\-\-help
Show help and exit. After a COMMAND, show the help for that command.
)";

constexpr std::string_view end = R"(.SH ENVIRONMENT
.TP
.B BROKERSCOPE_SCENARIOS
The directory of the scenario library, which contains GROUP/ID.yaml, course.yaml and glossary.yaml.
The default is ../share/brokerscope/scenarios, relative to the executable. An executable that was
built but not installed uses the scenarios in its checkout.
.TP
.B NO_COLOR
Disable color, even on a terminal.
.SH OUTPUT FILES
No command overwrites one of its own inputs. An output file is replaced only when the new contents
are complete, so an interruption, a full disk or a lack of memory leaves the old file intact.
Symbolic links are followed. /dev/stdout, FIFOs and devices are written in place.
.SH EXIT STATUS
.TP
.B 0
Success: every check had the expected result.
.TP
.B 1
A check failed, a fault had no effect, a replay differs, a file is truncated or damaged, a sweep is
missing shards, or output could not be written.
.TP
.B 2
Invalid usage or input, no scenario library, or not enough memory.
.TP
.B 3
A core invariant was violated, or a run was not deterministic. That is a bug in Brokerscope, unless
the scenario selects a Kafka version that has the defect.
.TP
.B 130
Interrupted by SIGINT (Ctrl\-C), SIGTERM or SIGHUP.
.SH EXAMPLES
.nf
brokerscope run dup\-lost\-response
brokerscope explain dup\-lost\-response
brokerscope trace dup\-lost\-response \-\-record shop/3
.fi
)";

/// As text that man(1) prints letter by letter.
std::string escaped(std::string_view text) {
    std::string out;
    for (const char c : text) {
        switch (c) {
            case '\\': out += "\\e"; break;
            case '-': out += "\\-"; break;
            case '\'': out += "\\(aq"; break;
            case '`': out += "\\(ga"; break;
            default: out += c;
        }
    }
    return out.starts_with('.') ? "\\&" + out : out;
}

void add_options(const CLI::App& command, std::string& page) {
    for (const CLI::Option* option : command.get_options()) {
        if (option == command.get_help_ptr()) continue;
        const bool positional = option->get_positional();
        const std::string type = option->get_option_text();
        page += fmt::format(".TP\n\\fB{}\\fR{}\n{}\n",
                            escaped(option->get_name(positional, !positional)),
                            type.empty() ? "" : " \\fI" + escaped(type) + "\\fR",
                            escaped(option->get_description()));
    }
}

/// `path`: the words that lead to `command`, each with a blank behind it.
void add_commands(const CLI::App& command, const std::string& path, std::string& page) {
    for (const CLI::App* one : command.get_subcommands([](const CLI::App*) { return true; })) {
        const std::string name = path + one->get_name();
        page += fmt::format(".SS {}\n{}\n", escaped(name), escaped(one->get_description()));
        page += fmt::format(".PP\n.nf\n{}.fi\n", escaped(one->get_footer()));
        add_options(*one, page);
        add_commands(*one, name + " ", page);
    }
}

std::string manual_page(const CLI::App& app) {
    std::string page = fmt::format(".TH BROKERSCOPE 1 \"\" \"brokerscope {}\" \"Brokerscope\"\n",
                                   product_version());
    page += beginning;
    add_options(app, page);
    page += ".SH COMMANDS\n";
    add_commands(app, "", page);
    page += end;
    return page;
}

int print_manual_folder(const Common& common) {
    namespace fs = std::filesystem;
    const fs::path installed = fs::path(program_folder()).parent_path() / "share/brokerscope/docs";
    for (const fs::path& folder : {installed, fs::path(checkout_folder()) / "docs"}) {
        if (std::error_code ignored; !fs::is_directory(folder, ignored)) continue;
        if (common.json)
            print_document({{"folder", folder.generic_string()}});
        else
            print(folder.generic_string() + "\n");
        return exit_ok;
    }
    report_problem(fmt::format("the manual is missing from {}. Reinstall Brokerscope.",
                               installed.generic_string()));
    return exit_bad_input;
}

}  // namespace

void add_manual(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command =
        app.add_subcommand("manual", "Print the man page (brokerscope manual | man -l -)");
    const CLI::Option* folder =
        command->add_flag("--folder")
            ->description("Print the folder with the full manual and the exercises");
    command->callback([&app, &common, &exit, folder] {
        if (folder->count() > 0)
            exit = print_manual_folder(common);
        else if (common.json)
            print_document({{"page", manual_page(app)}});
        else
            print(manual_page(app));
    });
}

}  // namespace brokerscope::sim::cli
