#include "sim/experiment/rerun/needed_faults.h"

#include "sim/experiment/rerun/fault_sets.h"
#include "sim/experiment/rerun/settings_in_force.h"
#include "sim/scenario/check_table.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim::cause {

namespace {

using Role = FaultRole::Role;

/// With more faults than this, they are dropped in groups first.
constexpr std::size_t tested_singly_max = 8;
/// So many reruns are saved for the search for preventions.
constexpr std::size_t left_for_fixes = 1, left_after_example = 3;

/// Such a fault has changed nothing unless it hit a message.
bool acts_on_traffic(std::string_view action) {
    constexpr std::string_view words[] = {scenario::Lose::word, scenario::Delay::word,
                                          scenario::Hold::word, scenario::Answer::word};
    return std::ranges::count(words, action) > 0;
}

/// Notes in the topics what `action` may do to them.
void note_topic_changes(const scenario::Action& action, std::vector<scenario::Topic>& topics) {
    if (const auto* choice = std::get_if<scenario::OneOf>(&action.what))
        for (const scenario::Action& option : choice->actions) note_topic_changes(option, topics);
    const auto* growth = std::get_if<scenario::AddPartitions>(&action.what);
    const auto* deletion = std::get_if<scenario::DeleteTopic>(&action.what);
    for (scenario::Topic& topic : topics) {
        if (growth != nullptr && growth->topic == topic.name)
            topic.grown = std::max(topic.grown, growth->to);
        if (deletion != nullptr && deletion->topic == topic.name) topic.deleted = true;
    }
}

bool cuts_a_fault_short(const Report& rerun, const Report& original) {
    return rerun.virtual_time_ns < original.virtual_time_ns &&
           std::ranges::any_of(
               rerun.faults,
               [&](const FaultRow& row) {
                   const auto same =
                       std::ranges::find(original.faults, row.fault, &FaultRow::fault);
                   return row.is_cut_short && same != original.faults.end() && !same->is_cut_short;
               });
}

bool starts_alike(const Outcome& outcome, const Stall& stall) {
    return std::ranges::any_of(outcome.stalls, [&](const Stall& other) {
        return other.name == stall.name &&
               std::abs((other.from - stall.from).ns) < stall.length().ns / 4;
    });
}

class FaultSearch {
public:
    FaultSearch(Lab& lab, const Harm& harm)
        : lab_(lab), harm_(harm), similar_(harm), has_one_reason_(harm.others == 0) {
        // A fault is a cause even if, without it, something else would have done similar harm.
        harm_.others = INT64_MAX;
        if (harm.kind == Harm::Kind::failed_sends && harm.reason.empty())
            for (const auto& [key, count] : lab.original().failures)
                if (key.first == harm.who && count >= harm.amount) harm_.reason = key.second;
        const std::vector<FaultRow>& rows = lab.original().report.faults;
        for (std::size_t i = 0; i < lab.scenario().faults.size(); ++i) {
            const auto fault = static_cast<std::int32_t>(i);
            const bool fired = i < rows.size() && rows[i].fired > 0 &&
                               (!rows[i].vacuous() || !acts_on_traffic(rows[i].action));
            found_.faults.push_back({.fault = fault, .role = fired ? Role::untested : Role::idle});
            if (!fired)
                idle_.push_back(fault);
            else if (is_repair_or_setup(lab.scenario().faults[i].action))
                repairs_.push_back(fault);
            else
                suspects_.push_back(fault);
        }
        found_.example = harm.example;
        found_.repairs = repairs_;
    }

    NeededFaults search() && {
        if (suspects_.empty() && repairs_.empty()) {
            found_.tested = true;
            found_.without_any = value_of(harm_, lab_.original());
            return std::move(found_);
        }
        if (!lab_.reproduces(harm_)) return std::move(found_);
        const Outcome* calm = with_only({});
        if (calm != nullptr) found_.without_any = value_in(*calm);
        const bool needs_faults = !keeps_harm(calm);
        found_.calm_stall_differs =
            calm != nullptr && harm_.stall && !starts_alike(*calm, *harm_.stall);
        found_.changes_only_the_error = needs_faults && calm != nullptr && fails_anyway(*calm);
        const bool adds_nothing =
            calm != nullptr && amount_in(*calm) >= harm_.amount - harm_.amount / 10;
        // Dropping faults in groups narrows them down with fewer reruns than testing each one.
        in_groups_ =
            suspects_.size() > tested_singly_max ||
            (needs_faults && suspects_.size() > 2 && !lab_.can_afford(suspects_.size() + 2));
        // If the faults are what makes the run long, reruns with few of them are the cheap ones.
        is_brief_ = needs_faults && calm != nullptr &&
                    calm->report.events * 4 < lab_.original().report.events &&
                    !lab_.can_afford(std::min<std::size_t>(suspects_.size(), 3) + 1);
        if (!adds_nothing && !is_brief_ && !in_groups_) test_singly(suspects_);
        if (is_brief_)
            find_set_briefly();
        else if (needs_faults)
            find_sets();
        if (needs_faults || suspects_.empty()) add_repairs();
        found_.tested = calm != nullptr || has_role(Role::needed);
        if (!found_.tested) found_.sufficient.clear();
        // A fault without effect is no cause, even if no rerun was left to show that.
        std::erase_if(found_.sufficient, [&](std::int32_t fault) {
            return !found_.is_minimal && role_of(fault).role == Role::untested &&
                   lab_.original().report.faults.at(static_cast<std::size_t>(fault)).vacuous();
        });
        if (found_.tested) mark_the_rest();
        follow_example();
        return std::move(found_);
    }

private:
    /// While some of the harm keeps its reason, the rest has not gone by getting another one.
    const Harm& counted_in(const Outcome& outcome) const {
        if (measure(harm_, outcome) >= harm_.amount) return harm_;
        const bool remains = !has_specific_reason(harm_) || measure(harm_, outcome) > 0 ||
                             (harm_.example && has_case(harm_, *harm_.example, outcome));
        return harm_.kind == Harm::Kind::check && remains ? similar_ : harm_;
    }
    std::int64_t amount_in(const Outcome& outcome) const {
        if (harm_.stall && is_endless_too(outcome, *harm_.stall)) return harm_.amount;
        return measure(counted_in(outcome), outcome);
    }
    std::int64_t value_in(const Outcome& outcome) {
        std::int64_t value = value_of(counted_in(outcome), outcome);
        // If all cases of the rerun have the other reason, none of them can be told apart.
        if (harm_.kind == Harm::Kind::check && value > 0 && measure(harm_, outcome) == 0) {
            Harm any = similar_;
            any.others = 0;
            value = measure(any, outcome);
        }
        const Harm all{.kind = harm_.kind, .name = harm_.name};
        const bool is_count = all.kind == Harm::Kind::check || all.kind == Harm::Kind::stopped ||
                              all.kind == Harm::Kind::failed_sends;
        found_.counts_a_part |= is_count && measure(all, outcome) > value;
        return value;
    }
    FaultRole& role_of(std::int32_t fault) {
        return found_.faults[static_cast<std::size_t>(fault)];
    }
    bool has_role(Role role) const {
        return std::ranges::count(found_.faults, role, &FaultRole::role) > 0;
    }
    static const Outcome* outcome_of(const Rerun* rerun) {
        return rerun != nullptr && rerun->end == Rerun::End::finished ? &rerun->outcome : nullptr;
    }
    /// Faults that never fired stay off too: a changed run might trigger them.
    scenario::Scenario without(Faults faults) const {
        faults.insert(faults.end(), idle_.begin(), idle_.end());
        return without_faults(lab_.scenario(), faults);
    }
    /// Null if the rerun could not be made.
    const Outcome* with_only(const Faults& kept, std::size_t spare = left_for_fixes) {
        if (kept == suspects_) return &lab_.original();
        const scenario::Scenario fewer = without(minus(suspects_, kept));
        return outcome_of(is_brief_ ? lab_.run_briefly(fewer)
                                    : lab_.run(fewer, kept.empty() ? 0 : spare));
    }
    bool keeps_harm(const Outcome* outcome) const {
        return outcome != nullptr && amount_in(*outcome) >= enough_of(harm_);
    }

    bool fails_anyway(const Outcome& calm) const {
        const Harm any{.kind = Harm::Kind::failed_sends, .who = harm_.who};
        return harm_.kind == any.kind && harm_.example && has_case(any, *harm_.example, calm) &&
               measure(any, calm) >= measure(any, lab_.original());
    }

    /// Removing any fault shifts the timing a little, so small differences mean nothing.
    bool differs(std::int64_t amount) const {
        return std::abs(amount - harm_.amount) >
               std::max<std::int64_t>(harm_.amount / 10, harm_.amount > 3 ? 1 : 0);
    }

    /// A client that has stopped has no stall, which clears no fault.
    bool stops_instead(const Outcome& outcome) const {
        const Harm stop{.kind = Harm::Kind::stopped, .who = harm_.who};
        return harm_.stall && measure(stop, outcome) > measure(stop, lab_.original());
    }

    /// A partition that can no longer be read shows no violation, whatever it holds.
    bool hides_harm(const Outcome& outcome) const {
        const auto is_unreadable = [&](const Outcome& one) {
            return std::ranges::count(one.report.unreadable,
                                      harm_.example.value_or(CheckRow::Seen{}).partition) > 0;
        };
        return harm_.kind == Harm::Kind::check && amount_in(outcome) == 0 &&
               is_unreadable(outcome) && !is_unreadable(lab_.original()) &&
               (harm_.name == Check::dup_log || harm_.name == Check::order_log);
    }

    void test_singly(const Faults& faults) {
        std::vector<scenario::Scenario> scenarios;
        scenarios.reserve(faults.size());
        for (const std::int32_t fault : faults) scenarios.push_back(without({fault}));
        const std::vector<const Rerun*> reruns = lab_.run(scenarios, left_for_fixes);
        for (std::size_t i = 0; i < faults.size(); ++i) {
            const Outcome* outcome = outcome_of(reruns[i]);
            if (outcome == nullptr || stops_instead(*outcome) || hides_harm(*outcome)) continue;
            const std::int64_t amount = amount_in(*outcome);
            FaultRole& role = role_of(faults[i]);
            role.without = value_in(*outcome);
            role.triggers_another =
                std::ranges::any_of(outcome->report.faults, [&](const FaultRow& row) {
                    return row.fired == 0 && row.fault != faults[i] &&
                           std::ranges::count(suspects_, row.fault) > 0;
                });
            role.prolongs_another = cuts_a_fault_short(outcome->report, lab_.original().report);
            role.role = amount == 0             ? Role::needed
                        : !differs(amount)      ? Role::irrelevant
                        : amount < harm_.amount ? Role::contributes
                                                : Role::mitigates;
            // A stall that outlasts a shorter run has not become shorter.
            const auto is_endless = [&](const Stall& one) {
                return one.name == harm_.who && !one.recovered;
            };
            if (harm_.stall && std::ranges::count(repairs_, faults[i]) > 0 &&
                (std::ranges::any_of(outcome->stalls, is_endless) ||
                 outcome->report.counts.acked < lab_.original().report.counts.acked))
                role.role = Role::irrelevant;
            if (!keeps_harm(outcome) && std::ranges::count(essential_, faults[i]) == 0)
                essential_.push_back(faults[i]);
        }
    }

    /// Drops faults from a set that produces the harm, in ever smaller groups and the last first.
    Faults minimize(Faults kept) {
        Faults core = minus(kept, minus(kept, essential_));
        if (!core.empty() && keeps_harm(with_only(core))) return core;
        for (std::size_t step = (kept.size() + 1) / 2; step > 0;
             step = step == 1 ? 0 : (step + 1) / 2) {
            const Faults spare = minus(kept, essential_);
            for (std::size_t end = spare.size(); end > 0; end -= std::min(end, step)) {
                const Faults fewer = minus(
                    kept,
                    Faults(spare.begin() + static_cast<std::ptrdiff_t>(end - std::min(end, step)),
                           spare.begin() + static_cast<std::ptrdiff_t>(end)));
                if (fewer.empty()) continue;
                const Outcome* outcome = with_only(fewer);
                if (outcome == nullptr) is_cut_short_ = true;
                if (keeps_harm(outcome)) kept = fewer;
            }
        }
        return kept;
    }

    void find_sets() {
        found_.sufficient = minimize(suspects_);
        found_.is_minimal = !is_cut_short_;
        if (in_groups_ && !lab_.is_half_spent() && found_.is_minimal)
            test_singly(found_.sufficient);
        const Faults replaceable = minus(found_.sufficient, essential_);
        const Faults rest = minus(suspects_, replaceable);
        if (replaceable.empty() || rest.empty() || lab_.is_half_spent() ||
            !keeps_harm(with_only(rest)))
            return;
        Faults other = minimize(rest);
        if (!is_cut_short_) found_.alternative = std::move(other);
    }

    void find_set_briefly() {
        const auto alone = std::ranges::find_if(
            suspects_, [&](std::int32_t fault) { return keeps_harm(with_only({fault})); });
        found_.sufficient = alone == suspects_.end() ? minimize(suspects_) : Faults{*alone};
        found_.is_minimal = !is_cut_short_;
        test_singly(found_.sufficient);
    }

    /// A restart can be part of the cause, as when the returning broker becomes an unclean leader.
    void add_repairs() {
        if (lab_.is_half_spent() || repairs_.size() > tested_singly_max) return;
        test_singly(repairs_);
        for (const std::int32_t fault : repairs_) {
            if (role_of(fault).role != Role::needed) continue;
            // It may only undo a fault that is not needed either.
            Faults dropped = minus(suspects_, found_.sufficient);
            dropped.push_back(fault);
            if (keeps_harm(outcome_of(lab_.run(without(dropped), left_for_fixes))))
                role_of(fault).role = Role::irrelevant;
            else
                found_.sufficient.push_back(fault);
            if (role_of(fault).role == Role::needed && !found_.alternative.empty())
                found_.alternative.push_back(fault);
        }
        std::ranges::sort(found_.sufficient);
        std::ranges::sort(found_.alternative);
    }

    /// The rerun with only the sufficient faults has shown that the harm occurs without the rest.
    void mark_the_rest() {
        for (const std::int32_t fault : suspects_) {
            Role& role = role_of(fault).role;
            const bool causes = std::ranges::count(found_.sufficient, fault) > 0 ||
                                std::ranges::count(found_.alternative, fault) > 0;
            if (causes && found_.is_minimal &&
                (role == Role::irrelevant || role == Role::mitigates))
                role = Role::redundant;
            else if (!causes && role == Role::untested)
                role = Role::irrelevant;
        }
    }

    /// The violations of the original run that its report describes in full.
    std::vector<CheckRow::Seen> examples() const {
        std::vector<CheckRow::Seen> examples;
        const auto add = [&](const CheckRow::Seen& seen) {
            if (seen.consumer == harm_.who && topic_of(seen.partition) == harm_.topic &&
                has_case(harm_, seen, lab_.original()))
                examples.push_back(seen);
        };
        const auto is_ours = [&](const CheckRow::Kind& kind) {
            return harm_.scope.empty() || kind.scope == harm_.scope;
        };
        for (const CheckRow& row : lab_.original().report.checks) {
            if (row.name != harm_.name) continue;
            for (const auto& kind : row.kinds)
                if (kind.promise.because == harm_.reason && is_ours(kind)) add(kind.first);
            // Witnesses carry neither reason nor scope, so they qualify only if there is no other.
            if (has_one_reason_ && std::ranges::all_of(row.kinds, is_ours))
                std::ranges::for_each(row.witnesses, add);
            for (const auto& kind : row.kinds)
                if (kind.promise.because == harm_.reason && is_ours(kind))
                    std::ranges::for_each(kind.samples, add);
        }
        return examples;
    }

    /// Whether the case that is told occurs with only these faults; nothing if that is unknown.
    std::optional<bool> has_example(const Faults& kept) {
        const Outcome* outcome = with_only(kept, left_after_example);
        if (outcome == nullptr) return std::nullopt;
        if (harm_.stall) return keeps_harm(outcome) && has_stall(*outcome, *harm_.stall);
        return found_.example && has_case(harm_, *found_.example, *outcome);
    }

    bool has_same_pair(const Outcome* outcome) const {
        return outcome != nullptr &&
               std::ranges::any_of(outcome->report.checks, [&](const CheckRow& row) {
                   return row.name == harm_.name && found_.example &&
                          std::ranges::count(row.witnesses, found_.example->records,
                                             &CheckRow::Seen::records) > 0;
               });
    }

    /// The best example occurs with `faults`, and needs each of them.
    void choose_example(const Faults& faults) {
        const Outcome* reduced = with_only(faults);
        if (reduced == nullptr) return;
        std::vector<const Outcome*> smaller;
        for (const std::int32_t fault : faults)
            if (const Outcome* outcome = with_only(minus(faults, {fault}), left_after_example))
                smaller.push_back(outcome);
        for (const std::int32_t fault : faults)
            if (const Outcome* outcome =
                    role_of(fault).without && !harm_.who.empty() && harm_.name.starts_with("lost-")
                        ? with_only(minus(suspects_, {fault}), left_after_example)
                        : nullptr)
                smaller.push_back(outcome);
        if (const Outcome* calm = with_only({}); calm != nullptr && faults.size() > 1)
            smaller.push_back(calm);
        std::ptrdiff_t best = -1;
        for (const CheckRow::Seen& seen : examples()) {
            const std::ptrdiff_t fit = std::ranges::count_if(
                smaller, [&](const Outcome* outcome) { return !has_case(harm_, seen, *outcome); });
            if (fit <= best || !has_case(harm_, seen, *reduced)) continue;
            found_.example = seen;
            best = fit;
        }
    }

    /// The search so far has counted cases. The one that is told may need other faults.
    void follow_example() {
        // The send that is told may have failed after the end of an excerpt.
        if (harm_.kind == Harm::Kind::failed_sends && has_example(suspects_) == false) {
            for (const std::int32_t fault : found_.sufficient)
                found_.example_differs |= role_of(fault).role == Role::contributes;
            return;
        }
        if ((!found_.example && !harm_.stall) || !found_.tested) return;
        const Faults faults = minus(found_.sufficient, repairs_);
        if (harm_.kind == Harm::Kind::check) choose_example(faults);
        found_.example_differs = has_example(faults) == false;
        // A rerun shows that the same record is late, but not which one overtook it.
        found_.example_differs |= faults.empty() && !suspects_.empty() &&
                                  harm_.name.starts_with("order-") && !has_same_pair(with_only({}));
        found_.example_needs_no_fault = !faults.empty() && !harm_.stall && has_example({}) == true;
        for (const std::int32_t fault : suspects_)
            role_of(fault).spares_example =
                role_of(fault).without && has_example(minus(suspects_, {fault})) == false;
        // If the configuration alone does such harm, faults only decide which record it hits.
        if (faults.empty() || found_.example_needs_no_fault || !found_.is_minimal) return;
        Faults own = faults;
        if (found_.example_differs) {
            for (const std::int32_t fault : suspects_)
                if (role_of(fault).spares_example) found_.example_needs.push_back(fault);
            own = has_example(found_.example_needs) == true ? found_.example_needs : suspects_;
        }
        for (Faults before; before != own;) {
            before = own;
            std::ranges::stable_partition(
                before, [&](std::int32_t fault) { return std::ranges::count(faults, fault) == 0; });
            for (const std::int32_t fault : before) {
                if (role_of(fault).role == Role::needed ||
                    (role_of(fault).role == Role::contributes && role_of(fault).spares_example))
                    continue;
                const std::optional<bool> occurs = has_example(minus(own, {fault}));
                if (!occurs) return;
                if (*occurs) std::erase(own, fault);
            }
            std::ranges::sort(before);
        }
        if (own == faults || own.empty()) return;
        std::ranges::copy(minus(found_.sufficient, faults), std::back_inserter(own));
        std::ranges::sort(own);
        found_.example_faults = std::move(own);
    }

    Lab& lab_;
    Harm harm_;
    Harm similar_;  ///< also counts what has only changed its reason
    bool has_one_reason_;
    Faults idle_, repairs_, suspects_;
    Faults essential_;  ///< without any one of them, `keeps_harm` is false
    bool is_cut_short_ = false;
    bool in_groups_ = false;
    bool is_brief_ = false;  ///< reruns with some of the faults get little work each
    NeededFaults found_;
};

}  // namespace

NeededFaults find_needed_faults(Lab& lab, const Harm& harm) {
    return FaultSearch(lab, harm).search();
}

scenario::Scenario without_faults(scenario::Scenario scenario,
                                  std::span<const std::int32_t> faults) {
    for (const std::int32_t number : faults) {
        if (number < 0 || number >= std::ssize(scenario.faults)) continue;
        scenario::Fault& fault = scenario.faults[static_cast<std::size_t>(number)];
        // It repeats during an empty interval, so it never fires and never keeps the run waiting.
        fault.trigger = scenario::Repeatedly{scenario::Latency::constant(core::seconds(1)),
                                             core::Instant{}, core::Instant{}};
        fault.action = scenario::Heal{};
        fault.end = {};
    }
    for (scenario::Topic& topic : scenario.cluster.topics) {
        topic.grown = 0;
        topic.deleted = false;
    }
    for (const scenario::Fault& fault : scenario.faults)
        note_topic_changes(fault.action, scenario.cluster.topics);
    return scenario;
}

}  // namespace brokerscope::sim::cause
