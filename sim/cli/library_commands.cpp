// list, show, schema: the library and the language.

#include "core/base/fixes.h"
#include "core/base/printable.h"
#include "sim/cli/command.h"
#include "sim/language/catalog.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/format/schema.h"
#include "sim/scenario/write/writer.h"
#include "sim/scenario/yaml/document.h"
#include "sim/session/confirmed.h"
#include "sim/session/library.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace brokerscope::sim::cli {

namespace {

using Json = nlohmann::ordered_json;

struct ListOptions {
    std::string group;
    bool fixes = false;
};

std::string json_text(const Json& json) {
    return json.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

/// `3.7`, `3.2.3`
std::string first_release(core::Release release) {
    return fmt::format("{}.{}{}", release.major, release.minor,
                       release.patch == 0 ? "" : fmt::format(".{}", release.patch));
}

int list_fixes(const Common& common) {
    Json json = Json::array();
    for (const core::FixRow& fix : core::fix_table) {
        const std::string since = first_release(fix.since);
        if (common.json)
            json.push_back({{"id", fix.name}, {"what", fix.what}, {"since", since}});
        else
            print(fmt::format("{:<12} {} (since {})\n", fix.name, fix.what, since));
    }
    if (common.json) print(json_text(json));
    return exit_ok;
}

/// A scenario's document as JSON, which is a scenario file, too.
Json json_of(const scenario::Node& node) {
    switch (node.kind) {
        case scenario::Node::Kind::null: return nullptr;
        case scenario::Node::Kind::scalar: {
            if (!node.plain) return node.scalar;
            if (const auto number = scenario::parse_integer(node.scalar)) return *number;
            if (const auto truth = scenario::parse_boolean(node.scalar)) return *truth;
            return node.scalar;
        }
        case scenario::Node::Kind::sequence: {
            Json list = Json::array();
            for (const scenario::Node& item : node.items) list.push_back(json_of(item));
            return list;
        }
        case scenario::Node::Kind::map: {
            Json map = Json::object();
            for (const scenario::Entry& entry : node.entries) map[entry.key] = json_of(entry.value);
            return map;
        }
    }
    UNREACHABLE("a kind that is none");
}

int show(const Common& common, const ScenarioChoice& choice) {
    const auto scenario = load(choice);
    if (!scenario) return exit_bad_input;
    const std::string yaml =
        scenario::to_yaml(*scenario, {.configuration_defaults = true, .comparisons = true});
    if (!common.json) {
        print(yaml);
        return exit_ok;
    }
    print(json_text(json_of(scenario::parse_written_document(yaml))));
    return exit_ok;
}

struct ListedRun {
    std::string variant;  ///< empty: the base scenario
    std::string fingerprint;
    std::string kafka;  ///< the version that had the same outcome, or empty
};

/// Loading a variant takes milliseconds, so without `all` only those that may be confirmed get a
/// fingerprint.
std::vector<ListedRun> runs_of(const LibraryEntry& entry, const scenario::Scenario& base,
                               const Confirmations& confirmations, bool all) {
    std::vector<ListedRun> runs{{"", fingerprint(base), ""}};
    for (const scenario::VariantInfo& variant : base.variants) {
        runs.push_back({variant.name, "", ""});
        if (!all && !confirmations.lists(base.id + ":" + variant.name)) continue;
        if (const auto loaded = scenario::load_file(entry.path, {.variant = variant.name}))
            runs.back().fingerprint = fingerprint(*loaded);
    }
    for (ListedRun& run : runs) run.kafka = confirmations.version_for(run.fingerprint);
    return runs;
}

Json json_of(const std::vector<ListedRun>& runs) {
    const auto or_null = [](const std::string& text) { return text.empty() ? Json() : Json(text); };
    Json json = Json::array();
    for (const ListedRun& run : runs)
        json.push_back({{"variant", or_null(run.variant)},
                        {"fingerprint", run.fingerprint},
                        {"confirmed_on", or_null(run.kafka)}});
    return json;
}

void print_confirmed(const Common& common, const std::vector<ListedRun>& runs) {
    const std::string base(msg("base").in(common.language));
    std::map<std::string, std::vector<std::string>> by_version;
    for (const ListedRun& run : runs)
        if (!run.kafka.empty())
            by_version[run.kafka].push_back(run.variant.empty() ? base : run.variant);
    for (const auto& [version, names] : by_version) {
        const std::string which =
            names.size() == runs.size() ? "" : fmt::format(": {}", fmt::join(names, ", "));
        print(fmt::format("  {:<26} {}{}\n", "", confirmed_on(version, common.language),
                          core::printable(which)));
    }
}

int list(const Common& common, const ListOptions& options) {
    if (options.fixes) return list_fixes(common);
    if (const std::string why = why_no_library(); !why.empty()) {
        report_problem(why);
        return exit_bad_input;
    }
    Json json = Json::array();
    std::string group;
    std::set<std::string> groups;
    const Confirmations confirmations;
    for (const LibraryEntry& entry : list_library(library_folder())) {
        const auto loaded = scenario::load_file(entry.path);
        if (!loaded) {
            for (const std::string& line : loaded.error().lines()) complain(core::printable(line));
            return exit_bad_input;
        }
        groups.insert(loaded->group);
        if (!options.group.empty() && loaded->group != options.group) continue;
        Json variants = Json::array();
        std::string names;
        for (const scenario::VariantInfo& variant : loaded->variants) {
            variants.push_back(variant.name);
            names += (names.empty() ? "" : ", ") + variant.name;
        }
        const std::vector<ListedRun> runs = runs_of(entry, *loaded, confirmations, common.json);
        if (common.json) {
            json.push_back({{"id", loaded->id},
                            {"group", loaded->group},
                            {"title", loaded->title.in(common.language)},
                            {"variants", std::move(variants)},
                            {"runs", json_of(runs)}});
            continue;
        }
        if (loaded->group != group)
            print((group.empty() ? "" : "\n") + core::printable(loaded->group) + "\n");
        group = loaded->group;
        print(fmt::format("  {:<26} {}\n", core::printable(loaded->id),
                          core::printable(loaded->title.in(common.language))));
        if (!names.empty())
            print(fmt::format("  {:<26} variants: {}\n", "", core::printable(names)));
        print_confirmed(common, runs);
    }
    if (!options.group.empty() && !groups.contains(options.group)) {
        const std::vector<std::string_view> known(groups.begin(), groups.end());
        report_problem(fmt::format("there is no group \"{}\"{} ({})", options.group,
                                   scenario::did_you_mean(options.group, known),
                                   fmt::join(groups, ", ")));
        return exit_bad_input;
    }
    if (common.json) print(json_text(json));
    return exit_ok;
}

}  // namespace

void add_list(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command = app.add_subcommand("list", "List the scenarios and their variants");
    auto options = std::make_shared<ListOptions>();
    command->add_option("--group", options->group, "List only the scenarios in this group");
    command->add_flag("--fixes", options->fixes,
                      "List the Kafka fixes that a scenario's `version` and `without` select");
    command->callback([&common, &exit, options] { exit = list(common, *options); });
}

void add_show(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command = app.add_subcommand("show", "Print a scenario as YAML, with all defaults");
    auto choice = std::make_shared<ScenarioChoice>();
    choice->add_to(*command);
    command->callback([&common, &exit, choice] { exit = show(common, *choice); });
}

void add_schema(CLI::App& app, const Common&, int& exit) {
    CLI::App* command = app.add_subcommand("schema", "Print the JSON Schema for scenario files");
    command->callback([&exit] {
        print(scenario::json_schema() + "\n");
        exit = exit_ok;
    });
}

}  // namespace brokerscope::sim::cli
