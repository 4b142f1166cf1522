#include "sim/explain/remedy/fixes.h"

#include <algorithm>

#include "core/base/assert.h"
#include "core/config/config_table.h"
#include "sim/explain/rerun/minimize.h"

namespace brokerscope::sim::cause {

namespace {

bool has_tradeoff(const Changes& changes) {
    return std::ranges::any_of(changes, [](const Change& one) {
        return one.remedy != nullptr && one.remedy->is_tradeoff;
    });
}

/// The last row of the table that the changes need. Undoing a setting comes after all rows.
const Remedy* last_row_of(const Changes& changes) {
    const Remedy* last = remedies().data();
    for (const Change& one : changes)
        last =
            std::max(last, one.remedy != nullptr ? one.remedy : std::to_address(remedies().end()));
    return last;
}

/// The table has its own candidate for that key, or the setting is a protection that it recommends.
bool is_left_to_the_table(const Setting& reset, const std::vector<Changes>& candidates) {
    const auto is_key = [&](std::string_view key) {
        return key == reset.key || key == core::config_synonym(core::ConfigRole::topic, reset.key);
    };
    return std::ranges::any_of(candidates,
                               [&](const Changes& one) {
                                   return one.front().remedy != nullptr &&
                                          is_key(one.front().settings.front().key);
                               }) ||
           std::ranges::any_of(remedies(), [&](const Remedy& row) {
               const Edit& edit = row.edits.front();
               return !row.is_tradeoff &&
                      (row.helps & ~(symptom::slow | symptom::unwritten | symptom::stopped)) != 0 &&
                      (edit.op == Edit::Op::set || edit.op == Edit::Op::at_least) &&
                      is_key(edit.key) && edit.value == reset.was;
           });
}

/// The candidates, each without the changes that are invalid for their own client or topic, so that
/// those cannot take the others with them.
std::vector<Changes> candidates_for(const Lab& lab, const ScenarioSettings& settings,
                                    const Leads& leads) {
    std::vector<Changes> candidates = changes_for(settings, leads);
    for (Changes& changes : candidates)
        if (changes.size() > 1 && !lab.accepts(options_of(changes)))
            std::erase_if(changes,
                          [&](const Change& one) { return !lab.accepts(options_of({one})); });
    std::erase(candidates, Changes{});
    return candidates;
}

class FixSearch {
public:
    FixSearch(Lab& lab, const Harm& harm, const Faults& needed)
        : lab_(lab), harm_(harm), needed_(needed) {}

    void try_each(const std::vector<Changes>& candidates) {
        std::vector<Options> options;
        std::ranges::transform(candidates, std::back_inserter(options), options_of);
        lab_.prepare(options);
        for (const Changes& changes : candidates) add(changes);
    }

    void try_together(Changes first, const std::vector<Changes>& candidates) {
        const Changes all = joined(std::move(first), candidates);
        if (judged(all).result <= Attempt::Result::reduces) add(all);
    }

    /// A fix without a guarantee may only have moved the gap away from these faults. Rows that come
    /// before it remove a cause, so they are better even if it takes several.
    void try_earlier_rows(std::vector<Changes> candidates) {
        ASSERT(best() != nullptr);
        std::erase_if(candidates, [last = last_row_of(best()->changes)](const Changes& one) {
            return last_row_of(one) >= last || has_tradeoff(one);
        });
        const Attempt whole = judged(candidates.size() > 1 ? joined({}, candidates) : Changes{});
        if (!whole.is_clean_fix()) return;
        Attempt fewest = minimized(whole);
        std::erase_if(attempts, [&](const Attempt& one) { return one.outcome == fewest.outcome; });
        attempts.insert(attempts.begin(), std::move(fewest));
    }

    /// Null if no attempt prevents the harm.
    const Attempt* best() const {
        return attempts.empty() || attempts.front().result != Attempt::Result::prevents
                   ? nullptr
                   : &attempts.front();
    }

    std::vector<Attempt> attempts;

private:
    /// Adds to `all` each candidate that is valid alone. Its rerun need not have ended: half of a
    /// fix can make a client retry forever.
    Changes joined(Changes all, const std::vector<Changes>& candidates) const {
        for (const Changes& changes : candidates) {
            if (has_tradeoff(changes) || !lab_.accepts(options_of(changes))) continue;
            for (const Change& change : changes)
                if (!std::ranges::contains(all, change)) all.push_back(change);
        }
        return all;
    }

    Attempt judged(const Changes& changes) {
        const Outcome* outcome = changes.empty() ? nullptr : lab_.run(options_of(changes));
        Attempt attempt =
            outcome == nullptr ? Attempt{} : judge_attempt(lab_, harm_, needed_, *outcome);
        attempt.changes = changes;
        return attempt;
    }

    /// The same result with no change that it does not need. Later rows of the table go first.
    Attempt minimized(const Attempt& whole) {
        Changes order = whole.changes;
        std::ranges::stable_sort(order, std::greater{}, &Change::remedy);
        const auto only = [&](const Changes& kept) {
            Changes changes = whole.changes;
            std::erase_if(changes, [&](const Change& change) {
                return !std::ranges::contains(kept, change);
            });
            return judged(changes);
        };
        return only(minimize(order, 1, [&](const Changes& kept) {
            const Attempt fewer = only(kept);
            return fewer.result == whole.result &&
                   fewer.new_harms.size() <= whole.new_harms.size() &&
                   (whole.result == Attempt::Result::prevents ||
                    value_of(harm_, *fewer.outcome) == value_of(harm_, *whole.outcome));
        }));
    }

    void add(const Changes& changes) {
        Attempt attempt = judged(changes);
        if (attempt.outcome == nullptr) return;
        if (attempt.result <= Attempt::Result::reduces) attempt = minimized(attempt);
        if (std::ranges::contains(attempts, attempt.outcome, &Attempt::outcome)) return;
        attempts.push_back(std::move(attempt));
        std::ranges::stable_sort(attempts, {}, [](const Attempt& one) {
            return std::tuple(one.result, has_tradeoff(one.changes), !one.new_harms.empty());
        });
    }

    Lab& lab_;
    const Harm& harm_;
    const Faults& needed_;
};

}  // namespace

Options options_of(const Changes& changes) {
    Options options;
    for (const Setting& setting : settings_of(changes)) options.push_back(setting.option);
    return options;
}

Fixes find_fixes(Lab& lab, const Harm& harm, const ScenarioSettings& settings, const Faults& needed,
                 const Leads& leads, const std::vector<Setting>& resets) {
    lab.renew_budget();
    const std::size_t skipped = lab.skipped();
    std::vector<Changes> candidates = candidates_for(lab, settings, leads);
    for (const Setting& reset : resets)
        if (!is_left_to_the_table(reset, candidates)) candidates.push_back({{.settings = {reset}}});
    FixSearch search(lab, harm, needed);
    search.try_each(candidates);
    lab.renew_budget();
    if (search.best() == nullptr || !search.best()->is_clean_fix() ||
        has_tradeoff(search.best()->changes))
        search.try_together({}, candidates);
    else if (!search.best()->is_guaranteed && harm.kind == Harm::Kind::check)
        search.try_earlier_rows(candidates);
    if (const Attempt* fix = search.best(); fix != nullptr && !fix->is_clean_fix()) {
        Leads next{.topics = leads.topics};
        for (const Attempt::NewHarm& added : fix->new_harms) {
            next.symptoms |= symptoms_of(added.harm);
            next.clues.insert(added.harm.name);
        }
        search.try_together(fix->changes, candidates_for(lab, settings, next));
    }
    Fixes fixes{std::move(search.attempts), lab.skipped() == skipped};
    lab.renew_budget();
    for (Attempt& attempt : fixes.attempts)
        if (attempt.is_clean_fix() ||
            (&attempt == fixes.attempts.data() && attempt.result <= Attempt::Result::reduces))
            attempt.cost = cost_of(lab, settings, options_of(attempt.changes));
    return fixes;
}

std::vector<Attempt> try_variants(Lab& lab, const Harm& harm, const Faults& needed,
                                  std::span<const scenario::Scenario> variants) {
    lab.renew_budget();
    std::vector<Attempt> attempts;
    for (const scenario::Scenario& variant : variants) {
        const Outcome* outcome = lab.run_scenario(variant);
        if (outcome == nullptr || !value_of(harm, *outcome)) continue;
        Attempt& attempt = attempts.emplace_back(judge_attempt(lab, harm, needed, *outcome));
        attempt.variant = &variant;
        if (attempt.result <= Attempt::Result::reduces && variant.faults != lab.scenario().faults) {
            attempt.result = Attempt::Result::avoids_fault;
            attempt.is_guaranteed = false;
        }
    }
    std::ranges::stable_sort(attempts, {}, &Attempt::result);
    return attempts;
}

}  // namespace brokerscope::sim::cause
