// The fix and the table of reruns. See narrator.h.

#include "sim/explain/mechanisms.h"
#include "sim/explain/rerun/delivery.h"
#include "sim/explain/text/harm_text.h"
#include "sim/explain/text/narrator.h"

namespace brokerscope::sim::narrative {

namespace {

using Result = cause::Attempt::Result;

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

bool is_upgrade(const cause::Setting& setting) {
    return setting.scope == Scope::cluster &&
           (setting.key == "without" || setting.key == "version");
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

/// `pattern` says how to make the change, unless it is an upgrade.
Translatable unless_upgrade(const cause::Attempt& attempt, Translatable pattern,
                            Translatable upgrade) {
    const std::vector<cause::Setting> own = settings_of(attempt.changes);
    return !own.empty() && is_upgrade(own.front()) ? upgrade : pattern;
}

std::string change_text(const Narrator& tell, const cause::Attempt& attempt, bool with_targets) {
    if (attempt.variant == nullptr)
        return tell.settings_text(settings_of(attempt.changes), &cause::Setting::value,
                                  with_targets);
    return tell.words.say(
        attempt.variant->variant.empty() ? msg("the base scenario") : msg("the variant {name}"),
        {{"name", attempt.variant->variant}});
}

std::string new_harms_text(const cause::Attempt& attempt, const Words& words) {
    std::vector<std::string> harms;
    harms.reserve(attempt.new_harms.size());
    for (const auto& [harm, before] : attempt.new_harms)
        harms.push_back(counted_text(harm, harm.amount, words) +
                        words.aside(before > 0
                                        ? words.say("was {n}", {{"n", amount_text(harm, before)}})
                                        : ""));
    return words.list(harms);
}

std::string note_on(const cause::Attempt& attempt, const Words& words) {
    if (attempt.result == Result::avoids_work) return words.say("not a fix");
    if (attempt.result == Result::avoids_fault) return words.say("avoids the fault");
    return attempt.new_harms.empty()
               ? ""
               : words.say("but {harms}", {{"harms", new_harms_text(attempt, words)}});
}

/// What the user must know before making the change.
void append_caveats(const cause::Attempt& attempt, const Words& words, std::string& text) {
    if (!attempt.new_harms.empty())
        words.append(text, msg("But then the run has {harms}"),
                     {{"harms", new_harms_text(attempt, words)}});
    if (attempt.cost && attempt.cost->is_significant())
        words.append(text,
                     msg("Without faults, median produce latency rises from {before} to {after}"),
                     {{"before", duration_text(attempt.cost->before)},
                      {"after", duration_text(attempt.cost->after)}});
    const cause::Remedy* told = nullptr;
    for (const cause::Change& change : attempt.changes)
        if (std::exchange(told, change.remedy) != change.remedy && told != nullptr &&
            !told->advice.english.empty())
            text = words.join({text, words.say(told->advice)}, words.say.space());
}

/// Whether it undoes one of the mechanisms of a cause, and so is worth its remark.
bool undoes_a_mechanism(const cause::Remedy& remedy) {
    return std::ranges::any_of(mechanisms,
                               [&](const Mechanism& row) { return row.id == remedy.clues; });
}

/// A second fix that needs no remark, and is not the first one with more or other values.
const cause::Attempt* alternative_to(const cause::Attempt& best,
                                     const std::vector<cause::Attempt>& attempts) {
    const std::vector<cause::Setting> own = settings_of(best.changes);
    for (const cause::Attempt& other : attempts)
        if (other.is_clean_fix() && !(other.cost && other.cost->is_significant()) &&
            other.changes.size() == 1 && other.is_guaranteed >= best.is_guaranteed) {
            const cause::Change& change = other.changes.front();
            if (change.remedy != nullptr &&
                (change.remedy->advice.english.empty() || undoes_a_mechanism(*change.remedy)) &&
                !contains(own, change.settings.front().key, &cause::Setting::key))
                return &other;
        }
    return nullptr;
}

/// The first change that removes the harm, and still is no clean fix. It is worth a warning.
const cause::Attempt* near_miss(const Analysis& found) {
    for (const cause::Attempt& attempt : found.fixes.attempts)
        if (attempt.variant == nullptr && !attempt.is_clean_fix() &&
            is_gone(found.harm, *attempt.outcome))
            return &attempt;
    return nullptr;
}

std::string no_fix_text(const Narrator& tell, const Analysis& found) {
    const Words& words = tell.words;
    std::string text;
    words.append(text, found.fixes.is_complete
                           ? msg("none was found")
                           : msg("none was found, but some reruns took too long"));
    const cause::Attempt* near = near_miss(found);
    if (near == nullptr) return text;
    words.append(text,
                 near->result == Result::avoids_fault
                     ? msg("With {change} it does not occur, but a fault then has no effect")
                 : near->outcome->report.reached_duration
                     ? msg("With {change} it does not occur, but the run reaches its time limit")
                     : msg("With {change} it does not occur, but records stay undelivered"),
                 {{"change", change_text(tell, *near, true)}});
    if (!near->new_harms.empty())
        words.append(text, msg("That run has {harms}"), {{"harms", new_harms_text(*near, words)}});
    return text;
}

std::string fix_text(const Narrator& tell, const Analysis& found) {
    const Words& words = tell.words;
    const std::vector<cause::Attempt>& attempts = found.fixes.attempts;
    if (attempts.empty() || attempts.front().result > Result::reduces)
        return no_fix_text(tell, found);
    const cause::Attempt& best = attempts.front();
    const std::vector<cause::Setting> own = settings_of(best.changes);
    std::string text;
    Translatable pattern = msg("set {change}");
    if (!own.empty() && own.front().value == "null") pattern = msg("use {change}");
    pattern = unless_upgrade(best, pattern, msg("upgrade to {change}"));
    if (own.empty()) pattern = msg("see {change}");
    if (best.result == Result::reduces)
        pattern = msg("only in part: {change} brings it to {value}");
    words.append(
        text, pattern,
        {{"change", change_text(tell, best, true)},
         {"value", amount_text(found.harm, value_of(found.harm, *best.outcome).value_or(0))}});
    if (best.result == Result::prevents && found.harm.kind == cause::Harm::Kind::check &&
        !best.is_guaranteed)
        words.append(text, msg("That works here, but is no guarantee"));
    append_caveats(best, words, text);
    if (const cause::Attempt* part = near_miss(found);
        part != nullptr && part != &best && part->result == Result::prevents &&
        std::ranges::all_of(settings_of(part->changes),
                            [&](const cause::Setting& one) { return contains(own, one); }))
        words.append(
            text, msg("{change} alone gives {harms}"),
            {{"change", change_text(tell, *part, false)}, {"harms", new_harms_text(*part, words)}});
    if (const cause::Attempt* other = alternative_to(best, attempts)) {
        words.append(text,
                     unless_upgrade(*other, msg("Or set {change}"), msg("Or upgrade to {change}")),
                     {{"change", change_text(tell, *other, true)}});
        append_caveats(*other, words, text);
    }
    return text;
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
    if (contains(found.causes.faults, row.fault)) return "redundant";
    return value_of(found.harm, *without) > found.harm.amount + found.harm.amount / 5
               ? "mitigates"
               : "irrelevant";
}

void tell_removals(const Narrator& tell, const Analysis& found, Explanation& made) {
    const Words& words = tell.words;
    bool is_replaceable = false;
    for (const Removal& removal : found.removals) {
        if (removal.outcome == nullptr) continue;
        const std::string what =
            removal.setting ? removal.setting->target : tell.fault_text(removal.faults.front());
        RerunRow& row = made.reruns.emplace_back(
            rerun_row(words.say("without {what}", {{"what", what}}), removal.options, found.harm,
                      *removal.outcome, words));
        row.is_brief = removal.setting || contains(found.causes.faults, removal.faults.front());
        if (!row.is_brief || removal.setting || !persists(found.harm, *removal.outcome)) continue;
        row.note = words.say("other faults cause it too");
        is_replaceable = true;
    }
    if (const cause::Causes& causes = found.causes; !causes.only_faults.empty()) {
        made.reruns.push_back(
            rerun_row(words.say(causes.faults.empty() ? msg("without the faults")
                                                      : msg("only the faults named")),
                      causes.only_faults, found.harm, *causes.with_only_faults, words));
        made.reruns.back().is_brief =
            causes.faults.empty() || is_replaceable || made.reruns.back().harm != found.harm.amount;
    }
    for (const FaultRow& row : found.lab->original().report.faults) {
        const auto removal =
            std::ranges::find(found.removals, cause::Faults{row.fault}, &Removal::faults);
        const cause::Outcome* without =
            removal == found.removals.end() ? nullptr : removal->outcome;
        made.faults.push_back({row.fault, tell.fault_text(row.fault),
                               std::string(role_of(found, row, without)),
                               contains(found.causes.faults, row.fault),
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
        if (!contains(targets, target_of(one))) targets.push_back(target_of(one));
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
    made.fix = fix_text(*this, found);
    made.reruns.push_back(
        rerun_row(words.say("as written"), {}, found.harm, found.lab->original(), words));
    if (found.has_causes) tell_removals(*this, found, made);
    const std::vector<cause::Attempt>& attempts = found.fixes.attempts;
    for (const cause::Attempt& attempt : attempts) {
        const ChangeTrial& trial = made.tried.emplace_back(trial_of(attempt, found.harm));
        RerunRow& row =
            made.reruns.emplace_back(rerun_row(change_text(*this, attempt, false), trial.settings,
                                               found.harm, *attempt.outcome, words));
        row.variant = trial.variant;
        row.note = note_on(attempt, words);
        row.is_brief = (&attempt == &attempts.front() && attempt.result <= Result::reduces) ||
                       &attempt == alternative_to(attempts.front(), attempts) ||
                       &attempt == near_miss(found);
        std::string text;
        words.append(text, msg("With {change}, {name} is {value}{note}"),
                     {{"change", change_text(*this, attempt, true)},
                      {"name", found.harm.name},
                      {"value", row.harm_text},
                      {"note", words.aside(attempt.result > Result::reduces ? row.note : "")}});
        if (attempt.result <= Result::reduces) append_caveats(attempt, words, text);
        made.prevention.push_back({.text = std::move(text)});
    }
}

}  // namespace brokerscope::sim::narrative
