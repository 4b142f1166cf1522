#include "sim/screen/document/run_document.h"

#include "core/base/assert.h"
#include "core/base/hash.h"
#include "sim/explain/rerun/trial.h"
#include "sim/language/speech.h"
#include "sim/scenario/load.h"
#include "sim/scenario/values.h"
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

/// It stays as it is if the text cannot be changed in place.
void set_in_place(RunDocument& document, const std::string& setting) {
    document.text = (document.variant.empty()
                         ? with_setting_in_text(document.text, setting)
                         : with_setting_in_variant(document.text, document.variant, setting))
                        .value_or(document.text);
}

/// All at once, because one of them may be invalid without the others.
std::expected<RunDocument, std::string> with_yaml_settings(
    const RunDocument& document, const std::vector<std::string>& settings) {
    const auto wanted = scenario::load(document.text, document.name(),
                                       {.variant = document.variant, .sets = settings});
    if (!wanted) return std::unexpected(wanted.error().list().front().message);
    RunDocument changed = document;
    if (document.subject != nullptr) {
        auto subject = with_yaml_settings(*document.subject, settings);
        if (!subject) return subject;
        changed.subject = std::make_shared<const RunDocument>(*std::move(subject));
    }
    for (const std::string& setting : settings) set_in_place(changed, setting);
    const auto own = load_text(changed);
    if (own && to_yaml(*own) == to_yaml(*wanted)) return changed;
    // As when a variant needs what is being removed.
    if (!own) return std::unexpected(own.error().list().front().message);
    if (document.text.contains('#') || !own->variants.empty())
        return std::unexpected(
            "this change would lose comments or variants, so make it on the Text tab");
    return RunDocument{
        .text = to_yaml(*wanted), .actions = document.actions, .subject = changed.subject};
}

}  // namespace

RunDocument as_view_of(const RunDocument& shown, std::string text) {
    return {.text = std::move(text),
            .subject = shown.subject != nullptr ? shown.subject
                                                : std::make_shared<const RunDocument>(shown)};
}

std::string searched_text(const RunDocument* document, const Recording& run) {
    if (document == nullptr || document->subject == nullptr) return run.save();
    const auto own = load(*document->subject, "en");
    // The search then names the mistake, such as a file that is gone.
    return own ? to_yaml(*own) : document->subject->text;
}

std::optional<std::string> stand_in_for(std::string_view name, std::string_view text,
                                        std::string_view language) {
    if (!text.starts_with("scenario:") && !text.contains("\nscenario:")) return std::nullopt;
    // A draft belongs to the text that it was typed into, so each file needs another.
    return fmt::format(
        "scenario: draft-{:x}\ntitle: {}\ncluster: {{brokers: 1}}\nclients: {{}}\nexpect: {{}}\n",
        core::hash64(text) & 0xffffffU,
        scenario::yaml_scalar(Speech(language)(msg("An empty cluster, because {} has a mistake"),
                                               name.substr(name.find_last_of("/\\") + 1))));
}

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
    for (const std::string& setting : settings) set_in_place(changed, setting);
    // If the user's document cannot take it, the next search still shows the failure.
    if (changed.subject != nullptr)
        changed.subject = std::make_shared<const RunDocument>(
            with_yaml_settings(*changed.subject, settings).value_or(*changed.subject));
    if (const auto own = load_text(changed))
        for (const std::string& setting : expectation_changes(own->expect, fixed.scenario().expect))
            set_in_place(changed, setting);
    // A short form may not have the setting's path.
    if (const auto whole = load(changed, "en"); whole && runs_alike(*whole, fixed.scenario()))
        return changed;
    return {.text = fixed.save(), .subject = changed.subject};
}

std::expected<RunDocument, std::string> with_setting(const RunDocument& document,
                                                     const std::string& setting) {
    const std::size_t sign = setting.find('=');
    const std::string value = setting.substr(sign + 1);
    const auto as_text = [&] {
        return with_yaml_settings(document,
                                  {setting.substr(0, sign + 1) + scenario::yaml_scalar(value)});
    };
    // YAML would drop the rest of `order #{n}` as a comment.
    if (value.starts_with('#') || (value.contains(" #") && value.find_first_of("\"'[{") != 0))
        return as_text();
    auto changed = with_yaml_settings(document, {setting});
    if (changed || !value.starts_with('{')) return changed;
    // `{n} items` is a template.
    return as_text().or_else([&](const std::string&) { return changed; });
}

std::expected<RunDocument, std::string> with_fault_length(RunDocument document,
                                                          std::span<const std::int32_t> faults,
                                                          core::Duration length) {
    ASSERT(document.subject == nullptr, "the subject has other faults");
    const auto whole = load(document, "en");
    if (!whole) return std::unexpected(whole.error().front().message);
    const std::size_t own = whole->faults.size() - document.actions.size();
    std::vector<std::string> settings;
    for (const std::int32_t number : faults) {
        const auto place = static_cast<std::size_t>(number);
        scenario::Fault fault = whole->faults.at(place);
        if (place >= own) {
            fault.end = scenario::Latency::constant(length);
            document.actions.at(place - own) = scenario::to_yaml(fault);
            continue;
        }
        if (std::holds_alternative<scenario::UntilEvent>(fault.end))
            settings.push_back(fmt::format("faults.{}.until=null", place));
        settings.push_back(fmt::format("faults.{}.for={}", place, scenario::to_string(length)));
    }
    if (settings.empty()) return document;
    return with_yaml_settings(document, settings);
}

RunDocument prolonged(const RunDocument* document, const std::string& longer) {
    const auto wanted = scenario::load(longer, "scenario");
    if (document == nullptr || !wanted) return {.text = longer};
    RunDocument changed{.text = document->text, .variant = document->variant};
    for (const std::string& setting :
         {"duration=" + scenario::to_string(wanted->duration),
          std::string("until={audit.ended: {}}"), std::string("expect={}")})
        set_in_place(changed, setting);
    if (const auto own = load_text(changed))
        for (const scenario::Fault& fault : wanted->faults | std::views::drop(own->faults.size()))
            changed.actions.push_back(scenario::to_yaml(fault));
    const auto whole = load(changed, "en");
    return whole && runs_alike(*whole, *wanted) && whole->expect == wanted->expect
               ? changed
               : RunDocument{.text = longer};
}

std::string portable_text(const RunDocument* document, const Recording& run) {
    if (document == nullptr || has_key(document->text, "include")) return run.save();
    auto text = saved_text(*document, run, document->name());
    // A lesson is about the run without the actions.
    if (text && *text != document->text && has_key(*text, "lesson"))
        text = with_setting_in_text(*text, "lesson=null");
    return text ? *text : run.save();
}

std::string portable_text(const RunDocument& document) {
    const auto whole = load(document, "en");
    if (!whole || (!document.variant.empty() && !document.actions.empty()) ||
        has_key(document.text, "include"))
        return whole ? to_yaml(*whole) : document.text;
    std::optional<std::string> text = document.text;
    for (const std::string& action : document.actions)
        if (text) text = with_fault_in_text(*text, action);
    return text ? *text : to_yaml(*whole);
}

std::string portable_variant(const RunDocument* document, const Recording& run) {
    return document != nullptr && portable_text(document, run) == document->text ? document->variant
                                                                                 : "";
}

std::optional<std::string> saved_text(const RunDocument& document, const Recording& run,
                                      const std::string& path) {
    const auto own = load_text(document);
    const auto whole = scenario::load(run.save(), path);
    if (!own || !whole) return std::nullopt;
    // Among the faults of the text, an action would change every variant.
    if (!document.variant.empty() && whole->faults.size() > own->faults.size()) return std::nullopt;
    std::optional<std::string> text = document.text;
    for (const scenario::Fault& fault : whole->faults | std::views::drop(own->faults.size()))
        if (text) text = with_fault_in_text(*text, scenario::to_yaml(fault));
    if (!text) return std::nullopt;
    const auto saved = scenario::load(*text, path, {.variant = document.variant});
    return saved && runs_alike(*saved, *whole) ? text : std::nullopt;
}

}  // namespace brokerscope::sim
