#include "sim/cli/search/sweep_scenarios.h"

#include "core/base/printable.h"
#include "core/base/shell_word.h"
#include "sim/cli/output_files.h"
#include "sim/language/speech.h"
#include "sim/platform/crew.h"
#include "sim/scenario/fault_models.h"
#include "sim/scenario/input/input_file.h"
#include "sim/scenario/write/stored_text.h"
#include "sim/scenario/yaml/document.h"
#include "sim/search/fault_search/fault_sweep.h"
#include "sim/session/library.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <filesystem>
#include <set>

namespace brokerscope::sim::cli {

namespace {

namespace fs = std::filesystem;

bool has_scenario_key(const fs::path& path) {
    const std::string text =
        read_input_start(path.generic_string(), scenario::document_bytes_max).value_or("");
    return text.starts_with("scenario:") || text.contains("\nscenario:");
}

/// The scenarios in a folder and below it. A library also has other YAML files, such as its course.
/// A name that is no folder stands for itself.
std::vector<std::string> scenarios_in(const std::string& name) {
    std::error_code error;
    if (!fs::is_directory(name, error)) return {name};
    std::vector<std::string> paths;
    for (const LibraryEntry& entry : list_library(name)) paths.push_back(entry.path);
    const bool is_library = !paths.empty();
    for (fs::recursive_directory_iterator
             entry(name, fs::directory_options::skip_permission_denied, error),
         end;
         entry != end; entry.increment(error)) {
        const fs::path& path = entry->path();
        if ((path.extension() == ".yaml" || path.extension() == ".yml") &&
            ((!is_library && entry.depth() == 0) || has_scenario_key(path)))
            paths.push_back(path.generic_string());
    }
    std::ranges::sort(paths);
    paths.erase(std::ranges::unique(paths).begin(), paths.end());
    return paths;
}

class ScenarioSelector {
public:
    ScenarioSelector(const Common& common, const SweepSelection& selection, int workers)
        : common_(common), selection_(selection), workers_(workers) {}

    std::optional<SweptScenarios> select() {
        if (!read_models()) return std::nullopt;
        for (const std::string& name : selection_.names) {
            const std::vector<std::string> found = scenarios_in(name);
            if (found.empty()) {
                report_problem(fmt::format("there is no scenario in {}", name));
                return std::nullopt;
            }
            for (const std::string& each : found)
                if (!add_file(each)) return std::nullopt;
        }
        for (SweptScenario& one : selected_.list) one.cause_language = common_.language;
        return std::move(selected_);
    }

private:
    bool read_models() {
        if (!selection_.faults) return true;
        if (*selection_.faults == "none") {
            models_.emplace();
            return true;
        }
        auto models = scenario::parse_fault_models(*selection_.faults);
        if (models)
            models_ = std::move(*models);
        else
            report_problem(fmt::format("--faults: {}", models.error()));
        return models_.has_value();
    }

    /// The base scenario, and with `--all-variants` all that the file has.
    bool add_file(const std::string& name) {
        std::vector<std::string> variants = {selection_.variant};
        for (std::size_t i = 0; i < variants.size(); ++i) {
            auto loaded =
                load({.name = name, .variant = variants[i], .sets = selection_.sets, .seed = {}});
            if (!loaded) return false;
            if (selection_.all_variants && i == 0)
                for (const scenario::VariantInfo& variant : loaded->variants)
                    variants.push_back(variant.name);
            std::string words = core::shell_word(name);
            if (!variants[i].empty()) words += " --variant " + core::shell_word(variants[i]);
            for (const std::string& set : selection_.sets)
                words += " --set " + core::shell_word(scenario::set_to_show(set));
            if (!seen_.insert(words).second) continue;
            if (models_) loaded->fault_models = *models_;
            if (loaded->fault_models.empty() && selection_.exhaustive) {
                report_problem(fmt::format(
                    "{}: --exhaustive needs fault models; add --faults one-broker,network,clients",
                    words));
                return false;
            }
            if (loaded->fault_models.empty())
                selected_.list.push_back(
                    swept(std::move(*loaded), words,
                          fmt::format("brokerscope run {} --seed {{seed}}", words)));
            else if (!add_search(*loaded, words))
                return false;
        }
        return true;
    }

    bool add_search(const scenario::Scenario& scenario, const std::string& words) {
        const std::string name =
            fmt::format("{} --faults {}{}", words, to_string(scenario.fault_models),
                        selection_.exhaustive ? " --exhaustive" : "");
        Progress progress(common_, "sweep " + words);
        auto space = SearchSpace::survey(
            scenario, scenario.fault_models, workers_,
            [&] {
                progress.show(0, "listing protocol steps");
                return !was_interrupted();
            },
            selection_.exhaustive ? SearchPhases::exhaustive : SearchPhases::all);
        if (!space) {
            if (!was_interrupted()) report_problem(fmt::format("{}: {}", name, space.error()));
            return false;
        }
        if (!common_.quiet) warn_about(scenario, words);
        const auto shared = std::make_shared<const SearchSpace>(std::move(*space));
        selected_.searches[name] = shared;
        selected_.list.push_back(swept_with_faults(
            shared, name,
            fmt::format("brokerscope sweep {} --print {{seed}} | brokerscope run -", name)));
        return true;
    }

    /// What makes a search test less than its command line suggests.
    void warn_about(const scenario::Scenario& scenario, const std::string& words) const {
        const auto warn = [&](Translatable warning) {
            report_problem(fmt::format("{}: {}", words, warning.in(common_.language)));
        };
        const bool lacks_racks = std::ranges::any_of(
            scenario.cluster.brokers, [](const auto& broker) { return broker.rack.empty(); });
        if (lacks_racks &&
            std::ranges::count(scenario.fault_models, scenario::FaultModel::one_rack) > 0)
            warn(msg("under one-rack, a broker without a \"rack\" fails alone"));
        if (scenario.duration < duration_of(FaultLength::lag, scenario))
            warn(msg(
                "\"duration\" may end the faults before a follower leaves the ISR; increase it"));
        if (!scenario.expect.compare.empty())
            warn(msg("\"expect.compare\" is not checked in a fault search"));
    }

    const Common& common_;
    const SweepSelection& selection_;
    int workers_;
    std::optional<std::vector<scenario::FaultModel>> models_;
    std::set<std::string> seen_;
    SweptScenarios selected_;
};

/// `shop-lost-acked-seed-7`.
std::string failure_file_stem(const scenario::Scenario& scenario, std::string_view what,
                              std::uint64_t seed) {
    constexpr std::size_t length_max = 120;
    std::string stem;
    for (const char c : fmt::format("{} {} {} ", scenario.id, scenario.variant, what)) {
        const bool is_plain =
            (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
        if (is_plain && stem.size() < length_max)
            stem += c;
        else if (!is_plain && !stem.ends_with('-'))
            stem += '-';
    }
    return fmt::format("{}seed-{}", stem, seed);
}

}  // namespace

std::optional<SweptScenarios> select_scenarios(const Common& common,
                                               const SweepSelection& selection, int workers) {
    return ScenarioSelector(common, selection, workers).select();
}

void print_estimates(const Common& common, const SweptScenarios& scenarios) {
    for (const SweptScenario& scenario : scenarios.list) {
        const std::uint64_t faults = scenario.search.single_faults;
        const std::uint64_t samples = std::min<std::uint64_t>(faults, 12);
        if (samples == 0) continue;
        const auto start = std::chrono::steady_clock::now();
        do_apart(
            samples, 1,
            [&](std::uint64_t piece) {
                return judge_run(scenario, 1 + ((2 * piece + 1) * faults / (2 * samples))).what;
            },
            [](const PieceDone*) { return !was_interrupted(); });
        const std::chrono::duration<double> time = std::chrono::steady_clock::now() - start;
        const double seconds =
            std::ceil(time.count() * static_cast<double>(faults) / static_cast<double>(samples));
        const Speech say(common.language);
        report_problem(say("{0} single faults at {1} steps will take about {2} of CPU time", faults,
                           scenario.search.protocol_steps,
                           seconds < 120 ? fmt::format("{:.0f} s", seconds)
                                         : fmt::format("{:.0f} min", seconds / 60)));
    }
}

int print_searched_scenario(const SearchSpace& space, std::uint64_t seed) {
    const auto scenario = space.scenario_of(seed, [] { return !was_interrupted(); });
    if (!scenario) return exit_interrupted;
    print(to_short_yaml(*scenario));
    return exit_ok;
}

bool save_minimized_failures(const Common& common, const SweptScenarios& scenarios,
                             const std::string& folder, int workers, Tally& tally) {
    std::map<std::string, int> uses;  // scenarios can have the same ID
    for (const auto& [name, space] : scenarios.searches) {
        ScenarioTally& own = *tally.find(name);
        for (auto& [key, found] : own.causes) {
            auto& [finding, what, cause] = found;
            Progress progress(common, "shrink " + core::printable(what));
            const auto text = shrink_finding(*space, found, workers, [&](auto runs) {
                progress.show(0, fmt::format("{} candidates tried", runs));
                return !was_interrupted();
            });
            if (!text) return true;
            const std::uint64_t seed = finding.seeds.front();
            std::string stem = failure_file_stem(space->scenario(), what, seed);
            if (const int use = ++uses[stem]; use > 1) stem += fmt::format("-{}", use);
            const std::string origin = core::printable(own.replay_of(seed));
            finding.saved =
                save_scenario(folder, stem, fmt::format("# Minimized from: {}\n{}", origin, *text));
            if (finding.saved.empty()) return false;
            if (const auto same = own.findings.find(what);
                same != own.findings.end() && same->second.seeds.front() == seed)
                same->second.saved = finding.saved;
            if (was_interrupted()) return true;
        }
    }
    return true;
}

}  // namespace brokerscope::sim::cli
