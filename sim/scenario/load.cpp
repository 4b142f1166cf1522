#include "sim/scenario/load.h"

#include "sim/scenario/fault_models.h"
#include "sim/scenario/format/validate.h"
#include "sim/scenario/input/encoding.h"
#include "sim/scenario/input/input_file.h"
#include "sim/scenario/load_variants.h"
#include "sim/scenario/read/includes.h"
#include "sim/scenario/read/limits.h"
#include "sim/scenario/read/pipelines.h"
#include "sim/scenario/read/readers.h"
#include "sim/scenario/read/upgrade.h"
#include "sim/scenario/settings/pasted_settings.h"
#include "sim/scenario/settings/port_settings.h"
#include "sim/scenario/settings/secrets.h"
#include "sim/scenario/settings/setting_effects.h"
#include "sim/scenario/yaml/document.h"
#include "sim/scenario/yaml/set_path.h"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>
#include <utility>

namespace brokerscope::sim::scenario {
namespace {

void read_fault_models(const ShapedValue& view, Scenario& scenario) {
    std::string models;
    for (const ShapedValue& model : view["fault.models"].items_or_self())
        models += (models.empty() ? "" : ",") + model.string();
    if (const auto parsed = parse_fault_models(models)) scenario.fault_models = *parsed;
}

void read_draws(const ShapedValue& view, Scenario& scenario, Diagnostics& diagnostics) {
    const ShapedValue versions = view["versions"];
    if (versions.is_map()) {
        for (const NamedValue& cap : versions.own_entries())
            if (const auto api = core::api_key_from(*cap.name))
                scenario.versions[*api] = static_cast<std::int16_t>(cap.value.small_integer());
    }
    for (const ShapedValue& item : view["choices"].items()) {
        Choice choice;
        read_keys(item, choice, {diagnostics});
        const std::string_view value = item["value"].text();
        const auto number = parse_integer(value);
        const auto instant = parse_instant(value);
        choice.is_duration = !number && instant;
        choice.value = number ? *number : instant ? instant->ns : 0;
        const bool is_taken = std::ranges::any_of(scenario.choices, [&](const Choice& other) {
            return other.stream == choice.stream && other.index == choice.index;
        });
        if (is_taken)
            diagnostics.add(item.place(),
                            fmt::format("draw {} of stream {} is listed twice; remove one entry",
                                        choice.index, choice.stream));
        scenario.choices.push_back(std::move(choice));
    }
}

/// A syntax error can quote its line, so it is reworded if that line has a secret.
Diagnostics without_secret_lines(const Diagnostics& errors, std::string_view bytes,
                                 std::vector<std::string> sources) {
    const std::string text = decode_text(bytes);
    Diagnostics reworded(std::move(sources));
    for (const Diagnostic& error : errors.list()) {
        std::string_view line = text;
        for (std::int32_t number = 1; number < error.place.line && line.contains('\n'); ++number)
            line.remove_prefix(line.find('\n') + 1);
        line = line.substr(0, line.find('\n'));
        const bool is_safe =
            without_secrets(line) == line || error.message.starts_with("duplicate key");
        reworded.add(error.place, is_safe ? error.message
                                          : "this line is not valid YAML; quote or remove the "
                                            "secret value in it, which a scenario does not need");
    }
    return reworded;
}

/// All of a document but its variants. What is wrong with it goes to `diagnostics`.
Scenario resolve(const Node& document, Diagnostics& diagnostics) {
    const ShapedValue view(&document, scenario_shape, document.place);
    Scenario scenario;
    read_keys(view, scenario, {diagnostics});
    read_fault_models(view, scenario);
    scenario.cluster = read_cluster(view["cluster"], diagnostics);
    read_later_topics(view["faults"], scenario.cluster, diagnostics);
    if (!check_cluster_size(scenario.cluster, view["cluster"], diagnostics) ||
        !check_client_count(view["clients"], diagnostics))
        return scenario;
    scenario.clients = read_clients(view["clients"], view["faults"], scenario.cluster, diagnostics);
    remark_on_cluster_settings(view["cluster"], scenario, diagnostics);
    scenario.services = read_services(view["services"], scenario, diagnostics);
    const DeclaredNames names(scenario, diagnostics);
    check_client_names(view["clients"], names);
    check_pipelines(view["clients"], scenario.clients, diagnostics);
    scenario.cluster.network.links =
        read_links(view["cluster"]["network"], scenario.cluster.network, names, diagnostics);
    scenario.faults = read_faults(view["faults"], names, diagnostics);
    if (view["until"].is_map()) scenario.until = read_event(view["until"], names);
    scenario.expect = read_expect(view["expect"], scenario, diagnostics);
    read_draws(view, scenario, diagnostics);
    check_limits(scenario, view["clients"], diagnostics);
    return scenario;
}

std::size_t count_nodes(const Node& node) {
    std::size_t count = 1;
    for (const Node& item : node.items) count += count_nodes(item);
    for (const Entry& entry : node.entries) count += count_nodes(entry.value);
    return count;
}

const Shape& shape_of_faults() { return *scenario_shape.key("faults")->shape; }

/// `keep_modeled_settings` for the faults of a cluster with real ports.
void keep_served_settings(Node& faults, Diagnostics& diagnostics) {
    for (const IgnoredSetting& one : keep_modeled_settings(faults, shape_of_faults(), diagnostics))
        if (one.role == core::ConfigRole::broker && is_port_setting(one.name))
            diagnostics.add(
                one.place, one.name + " cannot change while the cluster runs; set it at the start");
}

class Loader {
public:
    /// With `kept`, it also stores the document and the variants there.
    Loader(std::string_view file, const LoadOptions& options, LoadedVariants* kept = nullptr)
        : options_(options),
          kept_(kept),
          sources_(source_names(file, options)),
          diagnostics_(sources_) {
        ASSERT(kept == nullptr || (options.variant.empty() && options.sets.empty()),
               "the kept variants would lack the settings of the one that was asked for");
    }

    /// A server reads the port settings itself, so they are not noted as ignored.
    void omit_port_settings_from_note() { is_served_ = true; }
    /// Stores them in `served`. No secret is hidden then, so the diagnostics must not be shown.
    void collect_port_settings(ServedScenario& served) { served_ = &served; }

    std::expected<Scenario, Diagnostics> load(std::string_view text) {
        std::optional<Scenario> wanted;
        Includes includes(sources_);
        const std::optional<std::string> around = includes.scenario_around(text);
        if (around) text = *around;
        auto document = options_.is_from_trace ? parse_stored_document(text, diagnostics_)
                                               : parse_document(text, 0, diagnostics_);
        if (!document || document->find("scenario") == nullptr) {
            if (auto mistake = mistaken_config_file(sources_.front(), text)) {
                Diagnostics alone(sources_);
                alone.add({1, 1, 0}, std::move(*mistake));
                return std::unexpected(std::move(alone));
            }
        }
        if (!document) return std::unexpected(without_secret_lines(diagnostics_, text, sources_));
        if (document->find("course") != nullptr && document->find("modules") != nullptr)
            diagnostics_.add(
                document->place,
                "this is a course, not a scenario; list its lessons with `brokerscope lesson list "
                "--course FILE`, or open it in the GUI with --course FILE");
        else {
            if (kept_ != nullptr) kept_->written = *document;
            parse_sets();
            if (!options_.is_from_trace || around) expand_includes(*document, includes);
            if (served_ == nullptr) hide_secrets(*document);
            Node modeled = *document;
            keep_modeled_settings(modeled, scenario_shape, diagnostics_);
            // Whatever refers to a part that cannot be read would seem wrong too.
            if (validate(modeled, scenario_shape, diagnostics_)) wanted = judge(*document);
        }
        if (!diagnostics_.empty()) return std::unexpected(std::move(diagnostics_));
        ASSERT(wanted.has_value(), "a file without a fault has what was asked for");
        if (options_.seed) wanted->seed = *options_.seed;
        wanted->remarks.lines = diagnostics_.remarks();
        return std::move(*wanted);
    }

private:
    static std::vector<std::string> source_names(std::string_view file,
                                                 const LoadOptions& options) {
        std::vector<std::string> names = {std::string(file)};
        for (const std::string& set : options.sets)
            names.push_back("--set " + set.substr(0, set.find('=')));
        return names;
    }

    void parse_sets() {
        for (std::size_t i = 0; i < options_.sets.size(); ++i) {
            const auto source = static_cast<std::int32_t>(i) + 1;
            const std::string& text = options_.sets[i];
            auto set = parse_setting(served_ == nullptr ? set_without_secret(text) : text, source,
                                     diagnostics_);
            if (!set && served_ != nullptr)
                served_->unreadable_sets.push_back(text.substr(0, text.find('=')));
            if (!set) continue;
            if (const auto path = split_path(set->path); path && served_ == nullptr)
                hide_secrets(set->value, *path);
            sets_.push_back(std::move(*set));
        }
    }

    void expand_includes(Node& document, Includes& includes) {
        bool found = includes.expand(document);
        for (Setting& set : sets_)
            if (const auto path = split_path(set.path)) found |= includes.expand(set.value, *path);
        if (!found) return;
        const Diagnostics earlier = std::exchange(diagnostics_, Diagnostics(sources_));
        for (const Diagnostic& error : earlier.list()) diagnostics_.add(error.place, error.message);
        for (const Diagnostic& error : includes.errors)
            diagnostics_.add(error.place, error.message);
        for (const Diagnostic& remark : includes.remarks)
            diagnostics_.remark(remark.place, remark.message);
        ignored_in_files_ = std::move(includes.ignored);
        unfilled_in_files_ = std::move(includes.unfilled);
    }

    bool changes_lesson(const std::vector<Node>& variants) const {
        const auto is_of_lesson = [](std::string_view path) { return path.contains("lesson"); };
        return std::ranges::any_of(sets_, is_of_lesson, &Setting::path) ||
               std::ranges::any_of(variants, [&](const Node& variant) {
                   const Node* set = variant.find("set");
                   return set != nullptr &&
                          std::ranges::any_of(set->entries, is_of_lesson, &Entry::key);
               });
    }

    /// The story and each variant; returns the one that was asked for.
    std::optional<Scenario> judge(Node& document) {
        const Node* written = document.find("variants");
        std::vector<Node> variants;
        if (written != nullptr && written->kind == Node::Kind::sequence) variants = written->items;
        const Place place = written != nullptr ? written->place : document.place;
        document.remove("variants");
        if (count_nodes(document) * (variants.size() + 1) > judged_nodes_max) {
            diagnostics_.add(
                place,
                "the scenario is too large to have this many variants; move some to another file");
            return std::nullopt;
        }
        // It is valid already, and is most of the file. Each variant would copy and check it again.
        if (!changes_lesson(variants)) document.remove("lesson");
        names_ = {std::string(story_name)};
        for (const Node& variant : variants)
            if (const Node* name = variant.find("name")) names_.push_back(name->scalar);
        std::optional<Scenario> wanted;
        std::vector<VariantInfo> infos;
        Scenario story = judge_one(document, nullptr, options_.variant.empty());
        if (options_.variant.empty()) wanted = std::move(story);
        for (const Node& variant : variants) {
            VariantInfo info = read_info(variant, infos);
            const bool is_wanted = !options_.variant.empty() && info.name == options_.variant;
            Scenario scenario = judge_one(document, &variant, is_wanted);
            scenario.variant = info.name;
            if (is_wanted)
                wanted = std::move(scenario);
            else if (kept_ != nullptr)
                kept_->variants.emplace(info.name, std::move(scenario));
            infos.push_back(std::move(info));
        }
        if (!wanted) {
            std::vector<std::string_view> known;
            for (const VariantInfo& info : infos) known.push_back(info.name);
            diagnostics_.add(place, fmt::format("there is no variant \"{}\"{}", options_.variant,
                                                did_you_mean(options_.variant, known)));
            return std::nullopt;
        }
        const auto complete = [&](Scenario& scenario) {
            scenario.variants = infos;
            if (diagnostics_.empty()) add_others(document, variants, scenario);
        };
        complete(*wanted);
        if (kept_ != nullptr)
            for (auto& [name, scenario] : kept_->variants) complete(scenario);
        return wanted;
    }

    /// Whom a run is compared with is the same run but for what the variant changes.
    void add_others(const Node& story, const std::vector<Node>& variants, Scenario& wanted) {
        const std::string own = wanted.variant.empty() ? std::string(story_name) : wanted.variant;
        // A variant without expectations of its own may be the one that the story names.
        std::erase_if(wanted.expect.compare,
                      [&](const Compared& compared) { return compared.variant == own; });
        for (const Compared& compared : wanted.expect.compare) {
            auto& other = wanted.others.by_variant[compared.variant];
            if (other) continue;
            const auto variant = std::ranges::find_if(variants, [&](const Node& one) {
                return one.find("name")->scalar == compared.variant;
            });
            Scenario scenario =
                judge_one(story, variant == variants.end() ? nullptr : &*variant, true);
            if (variant != variants.end()) scenario.variant = compared.variant;
            scenario.expect = {};
            other = std::make_shared<const Scenario>(std::move(scenario));
        }
    }

    void check_compared(const Node& document, const Node* variant) {
        const Node* expect = document.find("expect");
        const Node* list = expect != nullptr ? expect->find("compare") : nullptr;
        if (list == nullptr) return;
        const bool is_own = variant == nullptr || variant->find("expect") != nullptr;
        const Node* name = variant != nullptr ? variant->find("name") : nullptr;
        const std::string_view own = name != nullptr ? std::string_view(name->scalar) : story_name;
        for (const Node& item : list->items) {
            const Node* other = item.find("variant");
            if (other == nullptr) continue;
            if (std::ranges::find(names_, other->scalar) == names_.end())
                diagnostics_.add(
                    other->place,
                    fmt::format("there is no variant \"{}\"{}", other->scalar,
                                did_you_mean(other->scalar, {names_.begin(), names_.end()})));
            else if (is_own && other->scalar == own)
                diagnostics_.add(
                    other->place,
                    fmt::format("{} is compared with itself; name another variant", own));
        }
    }

    VariantInfo read_info(const Node& variant, const std::vector<VariantInfo>& before) {
        const ShapedValue view(&variant, *scenario_shape.key("variants")->shape->item,
                               variant.place);
        VariantInfo info{view["name"].string(), read_text(view["title"])};
        const bool is_taken =
            std::ranges::find(before, info.name, &VariantInfo::name) != before.end();
        if (is_taken && !info.name.empty())
            diagnostics_.add(
                view["name"].place(),
                fmt::format("duplicate variant name \"{}\"; rename one of them", info.name));
        return info;
    }

    /// The command line's settings are for the one that was asked for.
    Scenario judge_one(const Node& story, const Node* variant, bool is_wanted) {
        if (diagnostics_.full()) return {};
        Node document = story;
        doubts_.clear();
        if (variant != nullptr) change(document, *variant);
        if (is_wanted)
            for (const Setting& set : sets_) put(document, set.path, set.place, set.value);
        if (is_wanted && served_ != nullptr)
            read_port_settings(document, unfilled_in_files_, {sources_, options_.sets.size() + 1},
                               *served_);
        if (const Node* faults = document.find("faults");
            faults != nullptr && is_wanted && is_served_) {
            Node copy = *faults;
            keep_served_settings(copy, diagnostics_);
        }
        std::vector<IgnoredSetting> ignored =
            keep_modeled_settings(document, scenario_shape, diagnostics_);
        if (is_served_)
            std::erase_if(ignored, [](const IgnoredSetting& one) {
                return one.role == core::ConfigRole::broker && is_port_setting(one.name);
            });
        ignored.insert(ignored.end(), ignored_in_files_.begin(), ignored_in_files_.end());
        if (is_wanted && !std::exchange(has_noted_, true))
            note_ignored_settings(ignored, diagnostics_);
        validate(document, scenario_shape, diagnostics_);
        check_compared(document, variant);
        upgrade_scenario(document, options_.stored_by, diagnostics_);
        Scenario scenario = resolve(document, diagnostics_);
        for (Diagnostic& doubt : doubts_) diagnostics_.blame(doubt.place, std::move(doubt.message));
        return scenario;
    }

    void put(Node& document, std::string_view path, Place place, const Node& value) {
        if (auto doubt = doubt_about(document, path)) doubts_.push_back({place, std::move(*doubt)});
        set_value(document, path, place, value, diagnostics_);
    }

    void change(Node& document, const Node& variant) {
        if (const Node* own = variant.find("expect")) document.put("expect", own->place, *own);
        if (const Node* set = variant.find("set"); set && set->kind == Node::Kind::map)
            for (const Entry& entry : set->entries)
                put(document, entry.key, entry.place, entry.value);
        if (const Node* own = variant.find("faults")) document.put("faults", own->place, *own);
    }

    static constexpr std::size_t judged_nodes_max = 4'000'000;
    static constexpr std::string_view story_name = "story";
    const LoadOptions& options_;
    LoadedVariants* kept_;
    std::vector<std::string> sources_;
    Diagnostics diagnostics_;
    std::vector<IgnoredSetting> ignored_in_files_;
    std::vector<IgnoredSetting> unfilled_in_files_;
    bool is_served_ = false;
    ServedScenario* served_ = nullptr;
    bool has_noted_ = false;  ///< the ignored settings
    std::vector<Setting> sets_;
    std::vector<std::string> names_;  ///< of the story and its variants
    std::vector<Diagnostic> doubts_;  ///< names that a path of the present form has made up
};

/// A list of faults that has the one in `entry`.
std::optional<Node> parse_fault(std::string_view entry, Diagnostics& diagnostics) {
    auto list = parse_document(fmt::format("[{}]", entry), 0, diagnostics, true);
    if (!list) return std::nullopt;
    keep_served_settings(*list, diagnostics);
    validate(*list, shape_of_faults(), diagnostics);
    if (list->items.size() != 1) diagnostics.add(list->place, "expected exactly one fault");
    return diagnostics.empty() ? list : std::nullopt;
}

}  // namespace

std::expected<Fault, Diagnostics> load_fault(std::string_view entry, Scenario running) {
    Diagnostics diagnostics({"a fault"});
    std::optional<Node> list = parse_fault(entry, diagnostics);
    if (!list) return std::unexpected(std::move(diagnostics));
    upgrade_faults(*list, diagnostics);
    const ShapedValue view(&*list, shape_of_faults(), list->place);
    read_later_topics(view, running.cluster, diagnostics);
    const DeclaredNames names(running, diagnostics);
    running.faults = read_faults(view, names, diagnostics, running.faults);
    check_limits_of_faults(running, diagnostics);
    if (!diagnostics.empty()) return std::unexpected(std::move(diagnostics));
    return std::move(running.faults.front());
}

std::vector<std::string> topics_made_by(std::string_view entry) {
    Diagnostics ignored({"a fault"});
    std::vector<std::string> topics;
    if (const std::optional<Node> list = parse_fault(entry, ignored))
        for_each_action(ShapedValue(&*list, shape_of_faults(), list->place), "create-topic",
                        [&](const ShapedValue& made) { topics.push_back(made["topic"].string()); });
    return topics;
}

std::expected<Scenario, Diagnostics> load(std::string_view text, std::string_view file,
                                          const LoadOptions& options) {
    return Loader(file, options).load(text);
}

std::expected<ServedScenario, Diagnostics> load_to_serve(std::string_view text,
                                                         std::string_view file,
                                                         const LoadOptions& options) {
    Loader loader(file, options);
    loader.omit_port_settings_from_note();
    auto loaded = loader.load(text);
    if (!loaded) return std::unexpected(std::move(loaded.error()));
    ServedScenario served{.scenario = *std::move(loaded)};
    Loader with_secrets(file, options);
    with_secrets.collect_port_settings(served);
    (void)with_secrets.load(text);
    if (served.unreadable_sets.empty()) return served;
    Diagnostics unreadable({"--set " + served.unreadable_sets.front()});
    unreadable.add({1, 1, 0}, "the value is not valid YAML; put it in double quotes");
    return std::unexpected(std::move(unreadable));
}

std::expected<LoadedVariants, Diagnostics> load_variants(std::string_view text,
                                                         std::string_view file) {
    const LoadOptions options;
    LoadedVariants loaded;
    auto base = Loader(file, options, &loaded).load(text);
    if (!base) return std::unexpected(std::move(base.error()));
    loaded.base = std::move(*base);
    return loaded;
}

std::expected<Scenario, Diagnostics> load_file(const std::string& path,
                                               const LoadOptions& options) {
    // One byte more than a file may have, so that a larger one shows.
    const auto text = read_input_start(path, document_bytes_max + 1);
    if (!text) {
        Diagnostics diagnostics({path});
        diagnostics.add({1, 1, 0}, "cannot read the file; check its path and permissions");
        return std::unexpected(std::move(diagnostics));
    }
    return load(*text, path, options);
}

}  // namespace brokerscope::sim::scenario
