// The table of reruns. See narrator.h.

#include "sim/explain/rerun/delivery.h"

#include <algorithm>

#include "sim/explain/text/harm_text.h"
#include "sim/explain/text/narrator.h"

namespace brokerscope::sim::narrative {

namespace {

RerunRow rerun_row(std::string label, cause::Options options, const cause::Harm& harm,
                   const cause::Outcome& outcome, const Words& words) {
    const std::optional<std::int64_t> value = value_of(harm, outcome);
    const cause::Delivery delivery = cause::delivery_of(outcome.report, harm.topic);
    std::string text = value ? amount_text(harm, *value) : words.say("not judged");
    if (harm.kind == cause::Harm::Kind::not_judged)
        text = words.say(value == 0 ? msg("judged") : msg("not judged"));
    return {.label = std::move(label),
            .settings = std::move(options),
            .harm = value,
            .harm_text = std::move(text),
            .delivered = delivery.delivered,
            .total = delivery.total};
}

/// An operator cannot put a fix back, but can run a release that has it.
std::string release_text(const cause::Setting& setting, const Words& words) {
    const auto line_of = [](core::Release release) {
        return fmt::format("Kafka {}.{}", release.major, release.minor) +
               (release.patch > 0 ? fmt::format(".{}", release.patch) : "");
    };
    if (setting.key == "version")
        return "Kafka " +
               (setting.value == "null" ? to_string(core::default_release) : setting.value);
    core::Release release;
    std::vector<std::string> fixes;
    for (std::size_t i = 0; i < core::fix_count; ++i) {
        const auto fix = static_cast<core::Fix>(i);
        if (!words.scenario.cluster.fixes.is_taken_out(fix)) continue;
        fixes.emplace_back(to_string(fix));
        if (fix != core::Fix::librdkafka_3575) release = std::max(release, row_of(fix).since);
    }
    if (release == core::Release{})
        return words.say("a release with {fixes}", {{"fixes", words.list(fixes)}});
    return line_of(release) + words.aside(words.list(fixes));
}

std::string note_on(const cause::Attempt& attempt, const Narrator& tell) {
    const Words& words = tell.words;
    if (attempt.result == cause::Attempt::Result::avoids_work) return words.say("not a fix");
    if (attempt.result == cause::Attempt::Result::avoids_fault)
        return words.say("avoids the fault");
    return attempt.new_harms.empty()
               ? ""
               : words.say("but {harms}", {{"harms", tell.new_harms_text(attempt)}});
}

ChangeTrial trial_of(const cause::Attempt& attempt, const cause::Harm& harm) {
    constexpr std::string_view results[] = {"prevents", "reduces", "avoids-fault", "avoids-work",
                                            "does-not-help"};
    ChangeTrial trial{
        .settings = options_of(attempt.changes),
        .result = std::string(results[static_cast<std::size_t>(attempt.result)]),
        .harm = {harm.name, harm.amount, value_of(harm, *attempt.outcome).value_or(0)},
        .guaranteed = attempt.is_guaranteed};
    if (attempt.variant != nullptr) trial.variant = attempt.variant->variant;
    if (attempt.cost)
        trial.costs.push_back(
            {"produce.latency.p50", attempt.cost->before.ns, attempt.cost->after.ns});
    for (const auto& [added, before] : attempt.new_harms)
        trial.side_effects.push_back({added.name, before, added.amount});
    return trial;
}

std::string_view role_of(const Analysis& found, const FaultRow& row,
                         const cause::Outcome* without) {
    if (row.vacuous()) return "idle";
    if (without == nullptr || !value_of(found.harm, *without)) return "untested";
    if (is_gone(found.harm, *without)) return "needed";
    if (is_reduced(found.harm, *without)) return "contributes";
    if (std::ranges::contains(found.causes.faults, row.fault)) return "redundant";
    return value_of(found.harm, *without) > found.harm.amount + found.harm.amount / 5
               ? "mitigates"
               : "irrelevant";
}

void tell_removals(const Narrator& tell, const Analysis& found, Explanation& made) {
    const Words& words = tell.words;
    for (const Removal& removal : found.removals) {
        if (removal.outcome == nullptr) continue;
        const std::string what =
            removal.setting ? removal.setting->target : tell.fault_text(removal.faults.front());
        RerunRow& row = made.reruns.emplace_back(
            rerun_row(words.say("without {what}", {{"what", what}}), removal.options, found.harm,
                      *removal.outcome, words));
        if (!removal.setting &&
            std::ranges::contains(found.causes.faults, removal.faults.front()) &&
            persists(found.harm, *removal.outcome))
            row.note = words.say("other faults cause it too");
    }
    if (const cause::Causes& causes = found.causes; !causes.only_faults.empty()) {
        made.reruns.push_back(
            rerun_row(words.say(causes.faults.empty() ? msg("without the faults")
                                                      : msg("only the faults named")),
                      causes.only_faults, found.harm, *causes.with_only_faults, words));
    }
    for (const FaultRow& row : found.lab->original().report.faults) {
        const auto removal =
            std::ranges::find(found.removals, cause::Faults{row.fault}, &Removal::faults);
        const cause::Outcome* without =
            removal == found.removals.end() ? nullptr : removal->outcome;
        made.faults.push_back({row.fault, tell.fault_text(row.fault),
                               std::string(role_of(found, row, without)),
                               std::ranges::contains(found.causes.faults, row.fault),
                               without == nullptr ? std::nullopt : value_of(found.harm, *without)});
    }
}

}  // namespace

std::string Narrator::settings_text(const std::vector<cause::Setting>& some,
                                    std::string cause::Setting::* value, bool with_targets) const {
    const auto target_of = [&](const cause::Setting& one) {
        // The same setting on the consumer would have no effect.
        if (one.scope == Scope::group)
            return words.say("the share group of {client}", {{"client", one.target}});
        if (one.scope >= Scope::broker) return words.say("the cluster");
        return one.scope < Scope::topic ? one.target
                                        : words.say("topic {name}", {{"name", one.target}});
    };
    std::vector<std::string> targets;
    for (const cause::Setting& one : some)
        if (!std::ranges::contains(targets, target_of(one))) targets.push_back(target_of(one));
    std::vector<std::pair<std::string, std::vector<std::string>>>
        groups;  // settings, and who gets them
    for (const std::string& target : targets) {
        std::vector<std::string> items;
        for (const cause::Setting& one : some) {
            const std::string& text = one.*value;
            if (target_of(one) != target || one.key == "replicas") continue;
            if (is_upgrade(one) && value == &cause::Setting::value) {
                items.push_back(release_text(one, words));
                continue;
            }
            items.push_back(text == "null"
                                ? words.say("no {key}", {{"key", one.key}})
                                : one.key + "=" +
                                      text.substr(text.starts_with("org.apache.") && !with_targets
                                                      ? text.rfind('.') + 1
                                                      : 0));
        }
        const std::string text = words.join(items, words.say(", "));
        if (groups.empty() || groups.back().first != text) groups.emplace_back().first = text;
        groups.back().second.push_back(target);
    }
    std::vector<std::string> parts;
    parts.reserve(groups.size());
    for (const auto& [text, owners] : groups)
        parts.push_back(with_targets
                            ? words.say("{settings} on {targets}",
                                        {{"settings", text}, {"targets", words.list(owners)}})
                            : text);
    return words.join(parts,
                      words.say(with_targets ? msg(", and ") : msg("between clauses", ", ")));
}

void Narrator::tell_reruns(const Analysis& found, Explanation& made) const {
    tell_fix(found, made.answer);
    made.reruns.push_back(
        rerun_row(words.say("as written"), {}, found.harm, found.lab->original(), words));
    if (found.has_causes) tell_removals(*this, found, made);
    for (const cause::Attempt& attempt : found.fixes.attempts) {
        const ChangeTrial& trial = made.tried.emplace_back(trial_of(attempt, found.harm));
        RerunRow& row = made.reruns.emplace_back(rerun_row(
            change_text(attempt, false), trial.settings, found.harm, *attempt.outcome, words));
        row.variant = trial.variant;
        row.note = note_on(attempt, *this);
        std::string text;
        words.append(
            text, msg("With {change}, {name} is {value}{note}"),
            {{"change", change_text(attempt, true)},
             {"name", found.harm.name},
             {"value", row.harm_text},
             {"note",
              words.aside(attempt.result > cause::Attempt::Result::reduces ? row.note : "")}});
        if (attempt.result <= cause::Attempt::Result::reduces)
            text = words.paragraph({text, cost_text(attempt), caveats_text(attempt)});
        made.prevention.push_back({.text = std::move(text)});
    }
}

}  // namespace brokerscope::sim::narrative
