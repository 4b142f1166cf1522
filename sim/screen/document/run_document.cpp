#include "sim/screen/document/run_document.h"

#include "sim/explain/rerun/trial.h"
#include "sim/language/speech.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"
#include "sim/scenario/yaml/yaml_text.h"
#include "sim/screen/document/text_edits.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

std::expected<scenario::Scenario, scenario::Diagnostics> load_text(const RunDocument& document) {
    return scenario::load(document.text, document.name(), {.variant = document.variant});
}

/// `--set` arguments that turn the one into the other.
std::vector<std::string> expectation_changes(const scenario::Expect& from,
                                             const scenario::Expect& to) {
    std::vector<std::string> settings;
    for (const auto list :
         {&scenario::Expect::checks, &scenario::Expect::counts, &scenario::Expect::metrics})
        for (const scenario::Expectation& old : from.*list) {
            const auto now = std::ranges::find_if(to.*list, [&](const scenario::Expectation& one) {
                return one.name == old.name && one.scope == old.scope;
            });
            if (now != (to.*list).end() && *now == old) continue;
            settings.push_back(fmt::format(
                R"(expect."{}"{}={})", old.name, old.scope.empty() ? "" : ".\"" + old.scope + '"',
                now == (to.*list).end() ? "null" : '"' + to_string(now->must) + '"'));
        }
    if (from.reaches != to.reaches) settings.emplace_back("expect.reaches=null");
    return settings;
}

/// The same run, whatever it is called and is expected to do.
bool runs_alike(scenario::Scenario a, const scenario::Scenario& b) {
    a.title = b.title;
    a.expect = b.expect;
    return to_yaml(a) == to_yaml(b);
}

}  // namespace

RunDocument with_actions_from(RunDocument document, const Recording& run) {
    const auto own = load_text(document);
    const std::optional<cause::Reruns> reruns = reruns_of(run);
    if (!own || !reruns) return document;
    document.actions.clear();
    for (const scenario::Fault& fault :
         reruns->scenario.faults | std::views::drop(own->faults.size()))
        document.actions.push_back(scenario::to_yaml(fault));
    return document;
}

std::vector<scenario::Scenario> other_variants(const RunDocument& document, const Recording& run) {
    std::vector<scenario::Scenario> others;
    if (!with_actions_from(document, run).actions.empty()) return others;
    std::vector<std::string> names{""};
    for (const scenario::VariantInfo& one : run.scenario().variants) names.push_back(one.name);
    std::erase(names, document.variant);
    for (const std::string& name : names)
        if (auto other = scenario::load(document.text, document.name(), {.variant = name}))
            others.push_back(*std::move(other));
    return others;
}

std::expected<scenario::Scenario, std::vector<DocumentError>> load(const RunDocument& document,
                                                                   std::string_view language) {
    std::vector<DocumentError> errors;
    auto own = load_text(document);
    if (!own) {
        const std::vector<std::string> lines = own.error().lines();
        for (std::size_t i = 0; const scenario::Diagnostic& one : own.error().list()) {
            errors.push_back(one.place.source == 0
                                 ? DocumentError{one.place.line, one.place.column, one.message}
                                 : DocumentError{.message = lines.at(i)});
            ++i;
        }
        return std::unexpected(errors);
    }
    if (document.actions.empty()) return *std::move(own);
    std::vector<std::string> faults;
    for (const scenario::Fault& fault : own->faults) faults.push_back(scenario::to_yaml(fault));
    faults.insert(faults.end(), document.actions.begin(), document.actions.end());
    auto whole =
        scenario::load(scenario::to_yaml(*own), document.name(),
                       {.sets = {"faults=" + scenario::flow_list(faults)}, .seed = own->seed});
    if (!whole)
        return std::unexpected(std::vector{DocumentError{
            .message = Speech(language)(msg("One of your actions does not fit this text: {}. Undo "
                                            "it, or change the text back."),
                                        whole.error().list().front().message)}});
    whole->variant = own->variant;
    whole->variants = own->variants;
    return *std::move(whole);
}

RunDocument with_fix(const RunDocument& document, const std::vector<std::string>& settings,
                     const Recording& fixed) {
    RunDocument changed = document;
    changed.variant = fixed.scenario().variant;
    const auto apply = [&](const std::vector<std::string>& some) {
        for (const std::string& setting : some)
            changed.text = with_setting_in_text(changed.text, setting).value_or(changed.text);
    };
    apply(settings);
    if (const auto own = load_text(changed))
        apply(expectation_changes(own->expect, fixed.scenario().expect));
    // A variant can override the setting, and a short form may not have its path.
    if (const auto whole = load(changed, "en"); whole && runs_alike(*whole, fixed.scenario()))
        return changed;
    return {.text = fixed.save()};
}

std::expected<RunDocument, std::string> with_setting(const RunDocument& document,
                                                     const std::string& setting) {
    const auto wanted = scenario::load(document.text, document.name(),
                                       {.variant = document.variant, .sets = {setting}});
    if (!wanted) return std::unexpected(wanted.error().list().front().message);
    RunDocument changed = document;
    changed.text = with_setting_in_text(document.text, setting).value_or(document.text);
    if (const auto own = load_text(changed); own && to_yaml(*own) == to_yaml(*wanted))
        return changed;
    return RunDocument{.text = to_yaml(*wanted), .actions = document.actions};
}

std::string portable_text(const RunDocument* document, const Recording& run) {
    // Lessons are about the run without the actions.
    const bool is_plain = document != nullptr && !document->text.contains("\nlesson") &&
                          !document->text.contains("include");
    const auto text = is_plain ? saved_text(*document, run, document->name()) : std::nullopt;
    return text ? *text : run.save();
}

std::optional<std::string> saved_text(const RunDocument& document, const Recording& run,
                                      const std::string& path) {
    const auto own = load_text(document);
    const auto whole = scenario::load(run.save(), path);
    if (!own || !whole) return std::nullopt;
    std::optional<std::string> text = document.text;
    for (const scenario::Fault& fault : whole->faults | std::views::drop(own->faults.size()))
        if (text) text = with_fault_in_text(*text, scenario::to_yaml(fault));
    if (!text) return std::nullopt;
    const auto saved = scenario::load(*text, path);
    return saved && runs_alike(*saved, *whole) ? text : std::nullopt;
}

}  // namespace brokerscope::sim
