#include "sim/cli/command_help.h"

#include "core/base/assert.h"
#include "sim/cli/output_files.h"
#include "sim/explain/text/wrapped_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::cli {

namespace {

struct CommandHelp {
    std::string_view group;
    std::string_view path;
    std::string_view examples;
};

constexpr std::string_view understand = "Run a scenario and understand it";
constexpr std::string_view your_system = "Test your own system";
constexpr std::string_view search = "Search for failures";
constexpr std::string_view inside = "Look inside a run";
constexpr std::string_view teach = "Teach";
constexpr std::string_view installation = "Check this installation";

/// In the order of the help. An example may use the files that the ones above it write.
constexpr CommandHelp command_helps[] = {
    {understand, "list", "list"},
    {understand, "run",
     "run dup-lost-response --trace lost.trace\nrun dup-lost-response --all-variants"},
    {understand, "explain", "explain dup-lost-response\nexplain lost.trace --record shop/3"},
    {understand, "gui", "gui dup-lost-response"},
    {understand, "show", "show dup-lost-response > mine.yaml"},
    {understand, "schema", "schema > scenario.schema.json"},
    {your_system, "audit", "audit .\naudit producer.properties --require at-least-once"},
    {your_system, "crash-test",
     "crash-test --input orders=orders.txt --exactly-once topic:invoices -- python3 app.py"},
    {your_system, "serve", "serve --port 9092 --control kafka.sock --ready-file ready.json"},
    {your_system, "control", R"(control kafka.sock '{"checks": true}')"},
    {your_system, "health", "health ready.json"},
    {search, "sweep", "sweep dup-lost-response --seeds 1..8 --out sweep.json"},
    {search, "shrink", "shrink dup-lost-response --check dup-log --out small.yaml"},
    {search, "merge", "merge sweep.json --junit sweep.xml"},
    {inside, "trace", "trace dup-lost-response --record shop/3"},
    {inside, "replay", "replay lost.trace"},
    {inside, "export", "export dup-lost-response --to svg --out stage.svg"},
    {inside, "disk", "disk dup-lost-response --node broker-1 --at 600ms --out broker-1"},
    {inside, "dump", "dump broker-1"},
    {teach, "lesson", "lesson list"},
    {{}, "lesson list", "lesson list --track class"},
    {{}, "lesson show", "lesson show why-a-queue"},
    {{}, "lesson new", "lesson new my-lesson.yaml"},
    {{}, "lesson test", "lesson test my-lesson.yaml"},
    {{}, "lesson site", "lesson site site my-lesson.yaml --recorded"},
    {{}, "lesson check", "lesson check once-or-twice solution.yaml"},
    {{}, "lesson marks", "lesson marks --roster students.csv --csv answers/*.json"},
    {installation, "manual", "manual --folder"},
    {installation, "self-test", "self-test"},
    {installation, "bench", "bench"},
};

struct ValueName {
    std::string_view name;
    /// An option after a command's name applies to that command only, and takes precedence.
    std::string_view options;
};

constexpr ValueName value_names[] = {
    {"FILE",
     "--account --baseline --command-config --file --gradescope --html --junit --only --out "
     "--ready-file --roster --sarif --snapshot --template --trace --users --write-baseline"},
    {"DIR", "--cwd --data --save --tls disk--out show--out"},
    {"PATH", "--course"},
    {"SOCKET", "--control"},
    {"TIME", "--at --budget --for --from --outage --patience --settle --start-timeout --until"},
    {"N", "--count --explore --history --instances --jobs --runs test--seeds"},
    {"SEED", "--print --seed"},
    {"FIRST..LAST", "--seeds"},
    {"I/N", "--shard"},
    {"FACTOR", "--speed"},
    {"NAME", "--client-cert --group --profile --super-user --track --unit --variant"},
    {"ID", "--student"},
    {"NODE", "--node"},
    {"RECORD", "--record"},
    {"KIND", "--kind"},
    {"CHECK", "--check"},
    {"GUARANTEE", "--require"},
    {"MODELS", "--faults"},
    {"KEY", "--ignore --key"},
    {"VALUE", "--value"},
    {"PATH=VALUE", "--set"},
    {"NAME=VALUE", "--define --env --override"},
    {"VARIANT", "--compare"},
    {"TOPIC", "--dead-letters --topic"},
    {"NAME[:PARTITIONS]", "crash-test--topic"},
    {"TOPIC=FILE", "--input --records"},
    {"RESULT", "--at-least-once --exactly-once"},
    {"COMMAND", "--drive --ready --run --setup --teardown --with"},
    {"NAME=COMMAND", "--service"},
    {"NAME=HOST:PORT", "--proxy"},
    {"NAME:PASSWORD", "--user"},
    {"FAULT[:STEP]", "--skip"},
    {"HOST:PORT", "--bootstrap-server"},
    {"HOST", "--advertise"},
    {"IP", "--address"},
    {"PORT", "--port"},
    {"PROTECTION", "--drop-security"},
    {"PATTERN", "--exclude"},
    {"LIBRARY", "--client"},
    {"VERSION", "--kafka"},
    {"LANGUAGE", "--lang"},
    {"FORMAT", "--to"},
    {"VIEW", "--view"},
    {"THEME", "--theme"},
    {"WIDTHxHEIGHT", "--size"},
};

constexpr std::size_t help_width = 100;

std::vector<const CLI::App*> commands_of(const CLI::App& app) {
    return app.get_subcommands([](const CLI::App*) { return true; });
}

std::map<std::string, std::string_view> value_names_by_option() {
    std::map<std::string, std::string_view> names;
    for (const ValueName& value : value_names) {
        std::istringstream options{std::string(value.options)};
        for (std::string option; options >> option;) names[option] = value.name;
    }
    return names;
}

void name_value(const CLI::App& command, CLI::Option& option) {
    if (option.get_items_expected_max() == 0) return;  // a flag
    // CLI11's type ends with what each validator says of itself. Only choices help a reader.
    const std::string type = option.get_type_name();
    const std::size_t colon = type.find(":{");
    const std::string choices = colon == std::string::npos ? "" : type.substr(colon);
    if (option.get_positional()) {
        if (!choices.empty()) option.option_text(choices.substr(1));
        return;
    }
    static const auto names = value_names_by_option();
    auto name = names.find(command.get_name() + option.get_name());
    if (name == names.end()) name = names.find(option.get_name());
    ASSERT(name != names.end(), "an option has no row in value_names");
    ASSERT(name->second != "FILE" || is_known_file_option(command, option),
           "an option that takes a file has no row in file_options");
    option.option_text(std::string(name->second) + choices);
}

/// `text` starts at `column`, on the next line if `name` reaches that far.
std::string help_row(const std::string& name, const std::string& text, std::size_t column) {
    std::string start = "  " + name;
    if (start.size() >= column)
        start += "\n" + std::string(column, ' ');
    else
        start.resize(column, ' ');
    return start + wrapped(text, column, column, help_width);
}

std::string usage_of(const CLI::App& command, const std::string& path) {
    std::string usage = "Usage: " + path + " [OPTIONS]";
    for (const CLI::Option* option : command.get_options()) {
        if (!option->get_positional()) continue;
        const std::string name = option->get_name() + (option->get_expected_max() > 1 ? "..." : "");
        usage += option->get_required() ? " " + name : " [" + name + "]";
    }
    return usage + (commands_of(command).empty() ? "\n" : " SUBCOMMAND\n");
}

std::string option_rows(const CLI::App& command, bool positional) {
    std::string rows;
    for (const CLI::Option* option : command.get_options()) {
        if (option->get_positional() != positional) continue;
        std::string name = option->get_name(positional, !positional);
        std::string text = option->get_description();
        if (!option->get_option_text().empty()) name += " " + option->get_option_text();
        if (!option->get_default_str().empty())
            text += " (default: " + option->get_default_str() + ")";
        if (!option->get_envname().empty()) text += " (default: $" + option->get_envname() + ")";
        rows += help_row(name, text, 28);
    }
    return rows.empty() ? rows : (positional ? "\nArguments:\n" : "\nOptions:\n") + rows;
}

std::string command_rows(const CLI::App& app) {
    const std::string prefix = app.get_parent() == nullptr ? "" : app.get_name() + " ";
    std::string rows;
    std::string_view group;
    for (const CommandHelp& help : command_helps)
        for (const CLI::App* command : commands_of(app)) {
            if (help.path != prefix + command->get_name()) continue;
            if (help.group != group) rows += fmt::format("\n {}\n", help.group);
            group = help.group;
            rows += help_row(command->get_name(), command->get_description(), 14);
        }
    return rows.empty() ? rows : "\nSubcommands:\n" + rows;
}

std::string help_of(const CLI::App* command, const std::string& path, CLI::AppFormatMode) {
    std::string help = command->get_description() + "\n" + usage_of(*command, path) +
                       option_rows(*command, true) + option_rows(*command, false) +
                       command_rows(*command) + "\nExamples:\n";
    std::istringstream examples(command->get_footer());
    for (std::string line; std::getline(examples, line);) help += "  $ " + line + "\n";
    return help;
}

void describe(CLI::App& command, std::string_view examples) {
    std::string footer;
    std::istringstream lines{std::string(examples)};
    for (std::string line; std::getline(lines, line);) footer += "brokerscope " + line + "\n";
    command.footer(footer);
    command.formatter_fn(help_of);
    for (CLI::Option* option : command.get_options()) name_value(command, *option);
}

void describe_subcommands(CLI::App& app, const std::string& prefix) {
    for (CLI::App* command : app.get_subcommands([](CLI::App*) { return true; })) {
        const std::string path = prefix + command->get_name();
        const auto* help = std::ranges::find(command_helps, path, &CommandHelp::path);
        ASSERT(help != std::end(command_helps), "a command has no row in command_helps");
        describe(*command, help->examples);
        describe_subcommands(*command, path + " ");
    }
}

}  // namespace

void describe_commands(CLI::App& app) {
    describe(app, "run dup-lost-response\nhelp run");
    describe_subcommands(app, "");
}

}  // namespace brokerscope::sim::cli
