// The fix: what to do, what its rerun showed, and what to know first. See narrator.h.

#include "sim/explain/mechanisms.h"

#include <algorithm>

#include "sim/explain/text/harm_text.h"
#include "sim/explain/text/narrator.h"
#include "sim/explain/text/remedy_words.h"
#include "sim/scenario/variant_title.h"

namespace brokerscope::sim::narrative {

namespace {

using Result = cause::Attempt::Result;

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
            if (change.remedy != nullptr && !change.remedy->is_tradeoff &&
                (change.remedy->advice.english.empty() || undoes_a_mechanism(*change.remedy)) &&
                !std::ranges::contains(own, change.settings.front().key, &cause::Setting::key))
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

std::optional<Translatable> words_for(const cause::Remedy* remedy) {
    for (const auto& [id, sentence] : remedy_words)
        if (remedy != nullptr && remedy->id == id) return sentence;
    return std::nullopt;
}

/// A sentence for each change to an application, after one for all of Kafka's settings.
std::string instructions(const Narrator& tell, const cause::Attempt& attempt) {
    const Words& words = tell.words;
    std::string text;
    if (attempt.variant != nullptr) {
        words.append(
            text, msg("{title} ({change})"),
            {{"change", tell.change_text(attempt, true)},
             {"title",
              scenario::title_of(*attempt.variant, attempt.variant->variant).in(words.language)}});
        return text;
    }
    cause::Changes others;
    std::ranges::copy_if(attempt.changes, std::back_inserter(others),
                         [](const cause::Change& one) { return !words_for(one.remedy); });
    std::vector<cause::Setting> upgrades, removed, assigned;
    if (postpones_a_shutdown(attempt))
        words.append(text, msg("Stop a broker only when the last one is back in sync"));
    for (const cause::Setting& one : settings_of(others))
        if (!is_postponement(one))
            (is_upgrade(one) ? upgrades : one.value == "null" ? removed : assigned).push_back(one);
    const auto add = [&](Translatable pattern, const std::vector<cause::Setting>& some,
                         std::string cause::Setting::* value, bool with_targets) {
        if (!some.empty())
            words.append(text, pattern,
                         {{"change", tell.settings_text(some, value, with_targets)}});
    };
    add(msg("Upgrade to {change}"), upgrades, &cause::Setting::value, false);
    add(msg("Set {change}"), assigned, &cause::Setting::value, true);
    add(msg("Remove {change}"), removed, &cause::Setting::was, true);
    for (const cause::Remedy& remedy : cause::remedies()) {
        std::vector<std::string> targets;
        for (const cause::Change& change : attempt.changes)
            if (change.remedy == &remedy) targets.push_back(change.settings.front().target);
        if (const auto sentence = words_for(&remedy); sentence && !targets.empty())
            words.append(text, *sentence, {{"who", words.list(targets)}});
    }
    return text;
}

/// As `instructions`, but a user must hear first that a fix has its price in safety.
std::string advice_text(const Narrator& tell, const cause::Attempt& attempt) {
    const bool gives_up = std::ranges::any_of(attempt.changes, [](const cause::Change& one) {
        return one.remedy != nullptr && one.remedy->is_tradeoff;
    });
    return tell.words.paragraph(
        {gives_up ? tell.words.say("This fix gives up a guarantee.") : "",
         attempt.result == Result::reduces ? tell.words.say("This helps only in part.") : "",
         instructions(tell, attempt)});
}

/// Whether the harm is to records, and the rerun has delivered each of them once.
bool is_all_delivered(const cause::Harm& harm, const Report& rerun) {
    const bool is_to_records = harm.name.starts_with("lost-") || harm.name.starts_with("dup-") ||
                               harm.kind == cause::Harm::Kind::records;
    return is_to_records && std::ranges::all_of(rerun.account, [](const AccountEntry& entry) {
               return entry[RecordEnd::once].count == entry.total && entry.lost_later == 0;
           });
}

std::string result_text(const Words& words, const Analysis& found, const cause::Attempt& attempt) {
    const cause::Harm& harm = found.harm;
    const std::int64_t after = value_of(harm, *attempt.outcome).value_or(0);
    std::string now = counted_text(harm, after, words);
    if (harm.kind == cause::Harm::Kind::not_judged)
        now = words.say("{name} can be judged", {{"name", harm.name}});
    else if (after == 0 && is_all_delivered(harm, attempt.outcome->report))
        now = words.say("nothing is lost or repeated");
    else if (after == 0 && harm.name == Check::dup_effect &&
             std::ranges::any_of(attempt.outcome->report.account, [](const AccountEntry& entry) {
                 return entry[RecordEnd::repeated].count > 0;
             }))
        now = words.say("no side effect is repeated, but other work still is");
    else if (after > 0)
        now += words.aside(words.say("was {n}", {{"n", amount_text(harm, harm.amount)}}));
    return words.sentence(
        words.say(attempt.outcome->report.faults.empty() || postpones_a_shutdown(attempt)
                      ? msg("Rerun: {harm}")
                      : msg("Same faults: {harm}"),
                  {{"harm", now}}));
}

/// Why a fix that has worked is no guarantee, and a tested one that is.
std::string doubt_text(const Narrator& tell, const Analysis& found, const cause::Attempt& attempt) {
    const Words& words = tell.words;
    std::string text;
    const Promise& doubt = attempt.doubt;
    words.append(text,
                 doubt.given || doubt.because.empty()
                     ? msg("Other faults can still cause this")
                     : msg("Other faults can still cause this, because {reason}"),
                 {{"reason", doubt.because.empty() ? "" : in_words(doubt, words.language)}});
    const auto sure = std::ranges::find_if(found.fixes.attempts, [](const cause::Attempt& one) {
        return one.is_clean_fix() && one.is_guaranteed;
    });
    if (sure == found.fixes.attempts.end() ||
        &*sure == alternative_to(attempt, found.fixes.attempts))
        return text;
    return words.paragraph(
        {text, words.say("For a guarantee: {advice}", {{"advice", advice_text(tell, *sure)}})});
}

void tell_no_fix(const Narrator& tell, const Analysis& found, PlainAnswer& answer) {
    const Words& words = tell.words;
    words.append(answer.advice, found.fixes.is_complete
                                    ? msg("None was found")
                                    : msg("None was found, but some reruns took too long"));
    const cause::Attempt* near = near_miss(found);
    if (near == nullptr) return;
    // A change to an application has no name that fits into the next sentence.
    const bool has_name = !words_for(near->changes.front().remedy);
    if (!has_name)
        answer.caveats = words.say("Not enough: {advice}", {{"advice", instructions(tell, *near)}});
    words.append(answer.caveats,
                 near->result == Result::avoids_fault
                     ? msg("With {change} it does not occur, but a fault then has no effect")
                 : near->outcome->report.reached_duration
                     ? msg("With {change} it does not occur, but the run reaches its time limit")
                     : msg("With {change} it does not occur, but records stay undelivered"),
                 {{"change", has_name ? tell.change_text(*near, true) : words.say("this change")}});
    if (!near->new_harms.empty())
        words.append(answer.caveats, msg("That run has {harms}"),
                     {{"harms", tell.new_harms_text(*near)}});
}

}  // namespace

bool is_upgrade(const cause::Setting& setting) {
    return setting.scope == Scope::cluster &&
           (setting.key == "without" || setting.key == "version");
}

bool postpones_a_shutdown(const cause::Attempt& attempt) {
    return std::ranges::any_of(settings_of(attempt.changes), cause::is_postponement);
}

const cause::Attempt* best_attempt(const Analysis& found) {
    const std::vector<cause::Attempt>& attempts = found.fixes.attempts;
    return attempts.empty() || attempts.front().result > Result::reduces ? nullptr
                                                                         : &attempts.front();
}

std::string Narrator::change_text(const cause::Attempt& attempt, bool with_targets) const {
    if (attempt.variant == nullptr)
        return settings_text(settings_of(attempt.changes), &cause::Setting::value, with_targets);
    return words.say(
        attempt.variant->variant.empty() ? msg("the base scenario") : msg("the variant {name}"),
        {{"name", attempt.variant->variant}});
}

std::string Narrator::new_harms_text(const cause::Attempt& attempt) const {
    std::vector<std::string> harms;
    harms.reserve(attempt.new_harms.size());
    for (const auto& [harm, before] : attempt.new_harms)
        harms.push_back(counted_text(harm, harm.amount, words) +
                        words.aside(before > 0
                                        ? words.say("was {n}", {{"n", amount_text(harm, before)}})
                                        : ""));
    return words.list(harms);
}

std::string Narrator::cost_text(const cause::Attempt& attempt) const {
    if (!attempt.cost || !attempt.cost->is_significant()) return {};
    return words.say("Cost: a typical send takes {} instead of {}.",
                     duration_text(attempt.cost->after), duration_text(attempt.cost->before));
}

std::string Narrator::caveats_text(const cause::Attempt& attempt) const {
    std::string text;
    if (!attempt.new_harms.empty())
        words.append(text, msg("But then the run has {harms}"),
                     {{"harms", new_harms_text(attempt)}});
    const cause::Remedy* told = nullptr;
    for (const cause::Change& change : attempt.changes)
        if (std::exchange(told, change.remedy) != change.remedy && told != nullptr &&
            !told->advice.english.empty() && told->id != "inbox")  // its instruction says that
            text = words.paragraph({text, words.say(told->advice)});
    return text;
}

void Narrator::tell_fix(const Analysis& found, PlainAnswer& answer) const {
    const cause::Attempt* best = best_attempt(found);
    if (best == nullptr) return tell_no_fix(*this, found, answer);
    answer.advice = advice_text(*this, *best);
    answer.result = result_text(words, found, *best);
    answer.settings = options_of(best->changes);
    if (best->variant != nullptr) answer.variant = best->variant->variant;
    answer.cost = cost_text(*best);
    answer.caveats = caveats_text(*best);
    answer.outdates_expectations =
        best->variant == nullptr &&
        found.lab->original().report.verdict == RunVerdict::as_expected &&
        best->outcome->report.verdict != RunVerdict::as_expected;
    if (best->result == Result::reduces)
        words.append(answer.caveats, msg("For the rest, run explain again with this change"));
    if (best->result == Result::prevents && found.harm.kind == cause::Harm::Kind::check &&
        !best->is_guaranteed)
        answer.caveats = words.paragraph({answer.caveats, doubt_text(*this, found, *best)});
    const std::vector<cause::Setting> own = settings_of(best->changes);
    if (const cause::Attempt* part = near_miss(found);
        part != nullptr && part != best && part->result == Result::prevents &&
        !words_for(part->changes.front().remedy) &&
        std::ranges::all_of(settings_of(part->changes), [&](const cause::Setting& one) {
            return std::ranges::contains(own, one);
        }))
        words.append(answer.caveats, msg("{change} alone gives {harms}"),
                     {{"change", change_text(*part, false)}, {"harms", new_harms_text(*part)}});
    if (const cause::Attempt* other = alternative_to(*best, found.fixes.attempts))
        answer.caveats = words.paragraph(
            {answer.caveats,
             words.say("Another fix: {advice}", {{"advice", instructions(*this, *other)}}),
             caveats_text(*other)});
}

}  // namespace brokerscope::sim::narrative
