// list, show, schema: the library and the language.

#include "core/base/fixes.h"
#include "sim/cli/command.h"
#include "sim/scenario/document.h"
#include "sim/scenario/forms.h"
#include "sim/scenario/schema.h"
#include "sim/scenario/writer.h"
#include "sim/session/library.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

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

std::string_view fix_text(core::Fix fix) {
    switch (fix) {
        case core::Fix::kafka_3968:
            return "a log that is flushed syncs the names of its files, too";
        case core::Fix::kafka_5211: return "consumers stop at a damaged batch, and do not skip it";
        case core::Fix::kafka_12257:
            return "clients believe the leader epochs of a topic that was made anew";
        case core::Fix::kafka_14196:
            return "a consumer that gives its partitions up reads on no more while it commits";
        case core::Fix::kafka_15583:
            return "min.insync.replicas is at most the number of copies; below it the high "
                   "watermark stands still";
        case core::Fix::kafka_19012:
            return "producers use the memory of a request again only when it was answered";
        case core::Fix::kip_211: return "offsets of a group that has members do not grow old";
        case core::Fix::kip_320: return "consumers notice that their position was truncated away";
        case core::Fix::kip_794:
            return "records without a key are spread by bytes, and a slow broker gets fewer";
        case core::Fix::kip_841: return "a fenced replica may not enter the ISR";
        case core::Fix::kip_903:
            return "a replica enters the ISR only under its present broker epoch";
        case core::Fix::kip_966: return "eligible leader replicas: the last one standing";
    }
    UNREACHABLE("a fix without a text");
}

int list_fixes(const Common& common) {
    Json json = Json::array();
    for (std::size_t i = 0; i < core::fix_count; ++i) {
        const auto fix = static_cast<core::Fix>(i);
        if (common.json)
            json.push_back({{"id", to_string(fix)}, {"what", fix_text(fix)}});
        else
            print(fmt::format("{:<12} {}\n", to_string(fix), fix_text(fix)));
    }
    if (common.json) print(json.dump(2) + "\n");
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
    scenario::Diagnostics diagnostics({choice.name});
    const auto document = scenario::parse_document(yaml, 0, diagnostics);
    ASSERT(document.has_value(), "what we write can be read");
    print(json_of(*document).dump(2) + "\n");
    return exit_ok;
}

int list(const Common& common, const ListOptions& options) {
    if (options.fixes) return list_fixes(common);
    if (const std::string why = why_no_library(); !why.empty()) {
        complain("brokerscope: " + why);
        return exit_bad_input;
    }
    Json json = Json::array();
    std::string group;
    std::set<std::string> groups;
    for (const LibraryEntry& entry : list_library(library_folder())) {
        const auto loaded = scenario::load_file(entry.path);
        if (!loaded) {
            for (const std::string& line : loaded.error().lines()) complain(line);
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
        if (common.json) {
            json.push_back({{"id", loaded->id},
                            {"group", loaded->group},
                            {"title", loaded->title.in(common.language)},
                            {"variants", std::move(variants)}});
            continue;
        }
        if (loaded->group != group) print((group.empty() ? "" : "\n") + loaded->group + "\n");
        group = loaded->group;
        print(fmt::format("  {:<26} {}\n", loaded->id, loaded->title.in(common.language)));
        if (!names.empty()) print(fmt::format("  {:<26} variants: {}\n", "", names));
    }
    if (!options.group.empty() && !groups.contains(options.group)) {
        const std::vector<std::string_view> known(groups.begin(), groups.end());
        complain(fmt::format("brokerscope: there is no group \"{}\"{} ({})", options.group,
                             scenario::did_you_mean(options.group, known),
                             fmt::join(groups, ", ")));
        return exit_bad_input;
    }
    if (common.json) print(json.dump(2) + "\n");
    return exit_ok;
}

}  // namespace

void add_list(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command = app.add_subcommand("list", "the library: id, group, title, variants");
    auto options = std::make_shared<ListOptions>();
    command->add_option("--group", options->group, "only this group");
    command->add_flag("--fixes", options->fixes, "what `without` can take out");
    command->callback([&common, &exit, options] { exit = list(common, *options); });
}

void add_show(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command =
        app.add_subcommand("show", "a scenario resolved: every default filled in, as YAML");
    auto choice = std::make_shared<ScenarioChoice>();
    choice->add_to(*command);
    command->callback([&common, &exit, choice] { exit = show(common, *choice); });
}

void add_schema(CLI::App& app, const Common&, int& exit) {
    CLI::App* command = app.add_subcommand("schema", "JSON Schema of the scenario file");
    command->callback([&exit] {
        print(scenario::json_schema() + "\n");
        exit = exit_ok;
    });
}

}  // namespace brokerscope::sim::cli
