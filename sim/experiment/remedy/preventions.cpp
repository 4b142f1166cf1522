#include "sim/experiment/remedy/preventions.h"

#include "sim/experiment/remedy/attempt.h"
#include "sim/experiment/rerun/settings_in_force.h"
#include "sim/scenario/differences.h"

#include <algorithm>
#include <deque>

namespace brokerscope::sim::cause {

namespace {

using Result = Attempt::Result;

/// Once a fix leaves nothing to wish for, this many more candidates are tried as alternatives.
constexpr std::size_t alternatives_tried = 2;
/// If this many candidates have failed alone, they are tried together.
constexpr std::size_t tried_before_combining = 6;

/// `clients.shop.producer."linger.ms"` as a setting.
Setting setting_of(const scenario::Difference& difference) {
    std::vector<std::string> parts(1);
    bool is_quoted = false;
    for (const char letter : difference.path) {
        if (letter == '"')
            is_quoted = !is_quoted;
        else if (letter == '.' && !is_quoted)
            parts.emplace_back();
        else
            parts.back() += letter;
    }
    const std::string value = difference.second.empty() ? "null" : difference.second;
    Setting setting{.owner = Setting::Owner::broker,
                    .key = parts.back(),
                    .value = value,
                    .was = difference.first,
                    .set = difference.path + "=" + value};
    if (parts.size() > 2 && parts[0] == "clients") {
        setting.target = parts[1];
        setting.owner = parts[2] == "producer"   ? Setting::Owner::producer
                        : parts[2] == "consumer" ? Setting::Owner::consumer
                                                 : Setting::Owner::application;
    } else if (parts.size() > 3 && parts[1] == "topics") {
        setting.target = parts[2];
        setting.owner = Setting::Owner::topic;
    } else if (parts[0] != "cluster") {
        setting.owner = Setting::Owner::application;
    }
    return setting;
}

/// Whether the variant's author expects it not to have the harm.
bool claims_to_cure(const scenario::Scenario& variant, const Harm& harm) {
    const auto expects_none = [&](const scenario::Expectation& one) {
        return one.name == harm.name && one.must.holds(0, 0);
    };
    return harm.kind == Harm::Kind::figure ||
           std::ranges::any_of(variant.expect.checks, expects_none) ||
           std::ranges::any_of(variant.expect.counts, expects_none);
}

bool contains_all(const Change& larger, const Change& smaller) {
    return !smaller.settings.empty() &&
           std::ranges::all_of(smaller.settings, [&](const Setting& setting) {
               return std::ranges::count(larger.settings, setting) > 0;
           });
}

/// Lower is better.
auto rank_of(const Attempt& fix) {
    return std::tuple(causes_loss(fix), !fix.guaranteed, fix.change.variant.has_value(),
                      fix.change.rows.size(), fix.side_effects.size(), fix.costs.size());
}

class PreventionSearch {
public:
    PreventionSearch(Lab& lab, const Harm& harm, const NeededFaults& needed,
                     std::span<const scenario::Scenario> variants,
                     const std::function<bool(const Change&)>& is_promising)
        : lab_(lab), harm_(harm), needed_(needed) {
        for (Change& change : changes_for(lab.scenario(), lab.original(), harm))
            queue_.push_back({std::move(change), nullptr});
        if (is_promising) std::ranges::stable_partition(queue_, is_promising, &Candidate::change);
        // Variants come first if they are meant as a fix, otherwise last.
        std::size_t place = 0;
        for (const scenario::Scenario& variant : variants) {
            const scenario::Scenario& own = lab.scenario();
            if (variant.cluster == own.cluster && variant.clients == own.clients &&
                variant.services == own.services)
                continue;
            const std::size_t at = claims_to_cure(variant, harm) ? place++ : queue_.size();
            queue_.insert(queue_.begin() + static_cast<std::ptrdiff_t>(at),
                          {{.variant = variant.variant}, &variant});
        }
        optional_ = queue_.size() - std::min(queue_.size(), place + 2);
    }

    Preventions search() && {
        if (!queue_.empty() && lab_.reproduces(harm_)) try_all();
        for (Attempt& attempt : attempts_)
            (attempt.result == Result::prevents ? found_.fixes : found_.others)
                .push_back(std::move(attempt));
        std::ranges::stable_sort(found_.others, {}, &Attempt::result);
        std::ranges::stable_sort(found_.fixes, {}, rank_of);
        cure_side_effect();
        drop_larger_fixes();
        for (Candidate& candidate : queue_) found_.untried.push_back(std::move(candidate.change));
        return std::move(found_);
    }

private:
    struct Candidate {
        Change change;
        const scenario::Scenario* variant = nullptr;
    };

    bool is_ideal(const Attempt& attempt) const {
        return attempt.result == Result::prevents && !causes_loss(attempt) &&
               (attempt.guaranteed || harm_.kind != Harm::Kind::check);
    }
    bool has_fix() const {
        return std::ranges::count(attempts_, Result::prevents, &Attempt::result) > 0;
    }

    void try_all() {
        std::size_t since_ideal = 0;
        bool has_combined = false;
        while (!queue_.empty() && lab_.can_afford()) {
            const bool has_ideal = std::ranges::any_of(
                attempts_, [&](const Attempt& attempt) { return is_ideal(attempt); });
            if (has_ideal && since_ideal >= alternatives_tried && queue_.size() <= optional_)
                return queue_.clear();
            const std::size_t tried = try_next();
            if (has_ideal) since_ideal += tried;
            if (!has_fix() && !has_combined && attempts_.size() >= tried_before_combining) {
                has_combined = true;
                try_together();
            }
        }
        if (!has_fix() && (!has_combined || attempts_.size() > tried_before_combining + 1))
            try_together();
    }

    std::optional<scenario::Scenario> scenario_of(Candidate& candidate) const {
        const scenario::Scenario& own = lab_.scenario();
        if (candidate.variant == nullptr) return with_change(own, candidate.change);
        scenario::Scenario variant = *candidate.variant;
        variant.seed = own.seed;
        // With the same labels, it shares its rerun with a row of the table that does the same.
        variant.expect = own.expect;
        variant.variant = own.variant;
        variant.variants = own.variants;
        // The variant gets the edits, unless it already has them.
        const std::size_t written = own.faults.size() - lab_.edits();
        const auto same_kind = [](const scenario::Fault& a, const scenario::Fault& b) {
            return a.action.what.index() == b.action.what.index();
        };
        const auto edits = own.faults.begin() + static_cast<std::ptrdiff_t>(written);
        if (!std::ranges::equal(variant.faults, own.faults, same_kind))
            variant.faults.insert(variant.faults.end(), edits, own.faults.end());
        for (const scenario::Difference& difference : scenario::differences(own, variant))
            if (!difference.path.starts_with("faults"))
                candidate.change.settings.push_back(setting_of(difference));
        return variant;
    }

    /// Tries the next two candidates; returns how many there were.
    std::size_t try_next() {
        std::vector<Change> changes;
        std::vector<scenario::Scenario> scenarios;
        while (!queue_.empty() && scenarios.size() < 2 && lab_.can_afford(scenarios.size() + 1)) {
            Candidate candidate = std::move(queue_.front());
            queue_.pop_front();
            const bool is_superfluous = std::ranges::any_of(attempts_, [&](const Attempt& one) {
                return is_ideal(one) && !one.change.variant &&
                       contains_all(candidate.change, one.change);
            });
            auto scenario = is_superfluous ? std::nullopt : scenario_of(candidate);
            if (!scenario) continue;
            changes.push_back(std::move(candidate.change));
            scenarios.push_back(std::move(*scenario));
        }
        const std::vector<const Rerun*> reruns = lab_.run(scenarios);
        for (std::size_t i = 0; i < changes.size(); ++i) {
            if (auto attempt = judge(changes[i], scenarios[i], reruns[i]))
                attempts_.push_back(std::move(*attempt));
            else if (reruns[i] == nullptr || reruns[i]->end != Rerun::End::no_boot)
                found_.untried.push_back(std::move(changes[i]));
        }
        return changes.size();
    }

    std::optional<Attempt> judge(const Change& change, const scenario::Scenario& changed,
                                 const Rerun* rerun) const {
        if (rerun == nullptr || rerun->end != Rerun::End::finished) return std::nullopt;
        return judge_attempt(change, harm_, needed_, lab_.original(), changed, rerun->outcome);
    }

    /// Nothing unless these changes together prevent the harm.
    std::optional<Attempt> fix_by(const std::vector<Change>& parts) {
        std::optional<Change> all = Change{};
        for (const Change& part : parts)
            if (all) all = combine(*all, part);
        const auto scenario = all ? with_change(lab_.scenario(), *all) : std::nullopt;
        if (!all || !scenario) return std::nullopt;
        auto attempt = judge(*all, *scenario, lab_.run(*scenario));
        return attempt && attempt->result == Result::prevents ? attempt : std::nullopt;
    }

    /// A harm with two causes needs two changes. Applies all that did no damage, then drops each
    /// one that is not needed.
    void try_together() {
        std::vector<Change> parts;
        Change all;
        for (const Result result : {Result::reduces, Result::does_not_help})
            for (const Attempt& attempt : attempts_) {
                const bool is_worse =
                    harm_.kind != Harm::Kind::figure && attempt.value > harm_.amount;
                if (attempt.result != result || attempt.change.rows.size() != 1 || is_worse)
                    continue;
                auto both = combine(all, attempt.change);
                if (!both) continue;
                all = std::move(*both);
                parts.push_back(attempt.change);
            }
        if (parts.size() < 2) return;
        std::optional<Attempt> best = fix_by(parts);
        if (!best) return;
        for (std::size_t i = parts.size(); i-- > 0 && parts.size() > 2;) {
            std::vector<Change> fewer = parts;
            fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
            if (auto smaller = fix_by(fewer)) {
                best = std::move(smaller);
                parts = std::move(fewer);
            }
        }
        // More changes than that are no advice, but a sign that the budget ran out.
        if (best && parts.size() <= 3) attempts_.push_back(std::move(*best));
    }

    /// If the best fix introduces another harm, looks for a second change that removes it, as an
    /// inbox does for the duplicates of committing after processing.
    void cure_side_effect() {
        if (found_.fixes.empty() || found_.fixes.front().side_effects.empty()) return;
        const Attempt& best = found_.fixes.front();
        Harm effect = best.side_effects.front().harm;
        if (effect.kind == Harm::Kind::check && effect.example) {
            effect.who = effect.example->consumer;
            effect.topic = topic_of(effect.example->partition);
        }
        if (effect.who != harm_.who) return;  // another application's problem
        const std::vector<Change> cures = changes_for(lab_.scenario(), lab_.original(), effect);
        if (cures.empty() || best.change.variant || contains_all(best.change, cures.front()))
            return;
        auto both = fix_by({best.change, cures.front()});
        if (both && both->side_effects.size() < best.side_effects.size() &&
            both->guaranteed >= best.guaranteed)
            found_.fixes.insert(found_.fixes.begin() + 1, std::move(*both));
    }

    /// A fix that contains a better one adds nothing, unless it has fewer side effects. Variants
    /// stay: they can be run by name.
    void drop_larger_fixes() {
        std::vector<Attempt> kept;
        for (Attempt& fix : found_.fixes) {
            const bool is_larger =
                !fix.change.variant && std::ranges::any_of(kept, [&](const Attempt& better) {
                    return !better.change.variant && contains_all(fix.change, better.change) &&
                           fix.side_effects.size() >= better.side_effects.size();
                });
            if (!is_larger) kept.push_back(std::move(fix));
        }
        found_.fixes = std::move(kept);
    }

    Lab& lab_;
    const Harm& harm_;
    const NeededFaults& needed_;
    std::deque<Candidate> queue_;
    std::size_t optional_ = 0;  ///< the search may stop early once the queue is this short
    std::vector<Attempt> attempts_;
    Preventions found_;
};

}  // namespace

Preventions find_preventions(Lab& lab, const Harm& harm, const NeededFaults& needed,
                             std::span<const scenario::Scenario> variants,
                             const std::function<bool(const Change&)>& is_promising) {
    return PreventionSearch(lab, harm, needed, variants, is_promising).search();
}

}  // namespace brokerscope::sim::cause
