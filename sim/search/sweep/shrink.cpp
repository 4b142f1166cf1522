#include "sim/search/sweep/shrink.h"

#include "sim/explain/rerun/minimize.h"
#include "sim/platform/crew.h"
#include "sim/scenario/guarantees.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"
#include "sim/search/sweep/later_faults.h"
#include "sim/search/sweep/pinned_faults.h"
#include "sim/search/sweep/smaller.h"
#include "sim/search/sweep/symptoms.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

namespace brokerscope::sim {

namespace {

using scenario::Node;
using Kind = Symptom::Kind;

/// Left out, the number of brokers is the default, which is no smaller cluster.
bool says_brokers(const Node& document) {
    const Node* cluster = document.find("cluster");
    return cluster == nullptr || cluster->find("brokers") != nullptr;
}

/// Faults that repeat until the run ends.
std::ptrdiff_t unbounded_faults(const Node& document) {
    const Node* faults = document.find("faults");
    return faults == nullptr ? 0 : std::ranges::count_if(faults->items, [](const Node& fault) {
        return fault.find("every") != nullptr && fault.find("to") == nullptr;
    });
}

std::optional<NodePath> path_of(const Node& document, std::string_view section) {
    const auto entry = std::ranges::find(document.entries, section, &scenario::Entry::key);
    if (entry == document.entries.end()) return std::nullopt;
    return NodePath{static_cast<std::size_t>(entry - document.entries.begin())};
}

class Shrinker {
public:
    explicit Shrinker(const ShrinkOptions& options) : options_(options) {}

    /// Runs the texts, and returns the first that `is_wanted` likes, with what was found.
    template <class Wanted>
    std::optional<std::pair<std::size_t, Examined>> first_of(const std::vector<std::string>& texts,
                                                             const Wanted& is_wanted) {
        std::vector<std::optional<Examined>> results(texts.size());
        std::optional<std::size_t> found;
        std::uint64_t finished = 0;
        const auto settled = [&] {  // nothing before the first that was found is still open
            if (!found) return false;
            return std::all_of(results.begin(),
                               results.begin() + static_cast<std::ptrdiff_t>(*found),
                               [](const auto& result) { return result.has_value(); });
        };
        do_apart(
            texts.size(), options_.workers,
            [&](std::uint64_t piece) {
                return pack(examine(texts[piece], inputs_max_, options_.hooks));
            },
            [&](const PieceDone* done) {
                if (done != nullptr) {
                    ++finished;
                    Examined& own =
                        results[done->piece].emplace(unpack(done->died ? "" : done->text));
                    if (done->died)
                        own = {.is_valid = true, .symptoms = {{Kind::death, done->text}}};
                    if (is_wanted(own))
                        found = std::min<std::uint64_t>(found.value_or(done->piece), done->piece);
                }
                is_stopped_ = is_stopped_ || (options_.go_on && !options_.go_on(runs_ + finished));
                return !is_stopped_ && !settled();
            });
        // Only the runs that one worker would have done, so that the count never depends on timing.
        runs_ += found ? *found + 1 : finished;
        is_stopped_ = is_stopped_ || (options_.runs_max > 0 && runs_ >= options_.runs_max);
        if (!found) return std::nullopt;
        return results[*found].transform(
            [&](const Examined& one) { return std::pair(*found, one); });
    }

    /// The last fault first, because a fault's draws depend on its position in the list.
    void pin_faults(scenario::Scenario& scenario, const Symptom& goal) {
        for (std::size_t index = scenario.faults.size(); index-- > 0 && !is_stopped_;) {
            if (!is_random_or_repeating(scenario.faults[index])) continue;
            // Round times are easier to read, but only the exact ones are sure to reproduce it.
            for (const core::Duration resolution : {core::milliseconds(1), core::nanoseconds(1)}) {
                const std::string text = texts_from_workers(1, [&](std::uint64_t) {
                                             return with_fault_pinned(scenario, index, resolution);
                                         }).front();
                if (text.empty() || !first_acceptable({text}, goal)) continue;
                if (auto pinned = scenario::load(text, "pinned")) scenario = std::move(*pinned);
                break;
            }
        }
    }

    void run(Node& document, const Symptom& goal) {
        for (bool is_smaller = true; is_smaller && !is_stopped_;) {
            is_smaller = leave_out(document, goal);
            while (!is_stopped_ && take_first(document, lowered(document), goal)) is_smaller = true;
        }
    }

    /// Changes only the faults, which clients there are, and how many records they send.
    void shrink_workload(Node& document, const Symptom& goal) {
        const bool only_faults = options_.first_removable_fault.has_value();
        for (bool is_smaller = true; is_smaller && !is_stopped_;) {
            is_smaller =
                remove_each(document, "faults", options_.first_removable_fault.value_or(0), goal);
            if (only_faults) continue;
            is_smaller = remove_each(document, "clients", 0, goal) || is_smaller;
            is_smaller = lower_each(document, "faults", "nth", goal) || is_smaller;
            is_smaller = lower_each(document, "clients", "count", goal) || is_smaller;
        }
    }

    /// Removes faults that only set the stage for later ones. Returns whether it found some.
    bool remove_early_faults(Node& document, const Symptom& goal) {
        // Fewer are easy to read, and each of them usually matters.
        constexpr std::size_t faults_min = 4;
        const auto loaded = scenario::load(to_text(document), "shrunk");
        if (is_stopped_ || !loaded || loaded->faults.size() < faults_min) return false;
        // The same run has already ended in a worker, and so cannot crash here.
        if (goal.kind == Kind::death) return false;
        const std::vector<TimedFault> faults = time_faults(*loaded);
        for (const bool keeps_events : {false, true}) {
            const std::vector<FaultRemoval> all =
                removals_of(faults.size(), loaded->cluster.brokers.size(), keeps_events);
            constexpr std::size_t batch = 12;
            for (std::size_t first = 0; first < all.size() && !is_stopped_; first += batch) {
                std::vector<std::string> texts =
                    texts_from_workers(std::min(batch, all.size() - first), [&](std::uint64_t i) {
                        return after_removal(*loaded, faults, all[first + i], inputs_max_);
                    });
                std::erase(texts, "");
                const auto found = first_acceptable(texts, goal);
                if (!found) continue;
                document = scenario::parse_written_document(texts[*found]);
                return true;
            }
        }
        return false;
    }

    std::uint64_t runs() const { return runs_; }
    /// A smaller scenario needs no more than a larger one, with room for bad luck.
    void limit(const Examined& original) {
        inputs_max_ = original.inputs * 4 + 100'000;
        firings_max_ = original.firings;
        time_max_ns_ = original.virtual_time_ns;
        breaches_max_ = original.breaches;
    }

private:
    /// Removes what it can of the children of a top-level key, from position `first` on.
    bool remove_each(Node& document, std::string_view section, std::size_t first,
                     const Symptom& goal) {
        const auto path = path_of(document, section);
        return path && remove_children(document, *path, first, 1, goal);
    }

    /// Minimizes the children of a map or list from position `first` on.
    bool remove_children(Node& document, const NodePath& path, std::size_t first,
                         std::size_t run_length, const Symptom& goal) {
        const std::size_t count = std::max(children_of(at(document, path)), first) - first;
        const auto with_only = [&](const Subset& kept) {
            Node smaller = document;
            for (std::size_t end = count, i = kept.size() + 1; i-- > 0;) {
                const std::size_t from = i == 0 ? 0 : kept[i - 1] + 1;
                if (from < end) smaller = without(smaller, path, first + from, end - from);
                end = from - 1;
            }
            return smaller;
        };
        const Subset kept = minimize(count, run_length, [&](const std::vector<Subset>& subsets) {
            std::vector<std::string> texts;
            std::vector<std::size_t> positions;
            for (std::size_t i = 0; i < subsets.size() && !is_stopped_; ++i) {
                const Node smaller = with_only(subsets[i]);
                if (!says_brokers(smaller) ||
                    unbounded_faults(smaller) > unbounded_faults(document))
                    continue;
                texts.push_back(to_text(smaller));
                positions.push_back(i);
            }
            return first_acceptable(texts, goal).transform([&](std::size_t found) {
                return positions[found];
            });
        });
        document = with_only(kept);
        return kept.size() < count;
    }

    bool lower_each(Node& document, std::string_view section, std::string_view key,
                    const Symptom& goal) {
        const auto path = path_of(document, section);
        bool is_smaller = false;
        while (path && !is_stopped_ &&
               take_first(document, lowered_within(document, *path, key), goal))
            is_smaller = true;
        return is_smaller;
    }

    /// In workers, because `make` runs scenarios, which may crash. A text is empty if it made none.
    template <class Make>
    std::vector<std::string> texts_from_workers(std::size_t count, const Make& make) {
        std::vector<std::string> texts(count);
        do_apart(
            count, std::min(options_.workers, static_cast<int>(count)),
            [&](std::uint64_t piece) {
                const std::optional<scenario::Scenario> made = make(piece);
                return made ? to_yaml(*made) : std::string();
            },
            [&](const PieceDone* done) {
                if (done != nullptr && !done->died) texts[done->piece] = done->text;
                is_stopped_ = is_stopped_ || (options_.go_on && !options_.go_on(runs_));
                return !is_stopped_;
            });
        return texts;
    }

    std::optional<std::size_t> first_acceptable(const std::vector<std::string>& texts,
                                                const Symptom& goal) {
        const auto found = first_of(texts, [&](const Examined& examined) {
            return examined.has(goal) && examined.firings <= firings_max_ &&
                   examined.virtual_time_ns <= time_max_ns_ && examined.breaches <= breaches_max_;
        });
        if (!found) return std::nullopt;
        firings_max_ = found->second.firings;
        return found->first;
    }

    bool take_first(Node& document, const std::vector<Node>& candidates, const Symptom& goal) {
        std::vector<std::string> texts;
        texts.reserve(candidates.size());
        for (const Node& candidate : candidates) texts.push_back(to_text(candidate));
        const auto found = first_acceptable(texts, goal);
        if (found) document = candidates[*found];
        return found.has_value();
    }

    /// Parts of every map and list, half of them at first, in the end one by one.
    bool leave_out(Node& document, const Symptom& goal) {
        bool is_smaller = false;
        // Paths change with what is left out: look for the next one anew each time.
        for (std::size_t i = 0; i < containers(document).size() && !is_stopped_; ++i) {
            const NodePath path = containers(document)[i];
            if (remove_children(document, path, 0, SIZE_MAX, goal)) is_smaller = true;
        }
        return is_smaller;
    }

    const ShrinkOptions& options_;
    std::uint64_t inputs_max_ = 0;
    std::int64_t firings_max_ = 0;
    std::int64_t time_max_ns_ = 0;
    std::int64_t breaches_max_ = 0;
    std::uint64_t runs_ = 0;
    bool is_stopped_ = false;
};

/// What is to be found again: what was asked for, else the worst.
std::optional<Symptom> choose(const Examined& examined, const std::string& check,
                              const scenario::Expect& expect) {
    for (const Symptom& symptom : examined.symptoms) {
        if (!check.empty() ? symptom.name == check : symptom.kind != Kind::found) return symptom;
    }
    if (!check.empty()) return std::nullopt;
    for (const scenario::Expectation& expectation : expect.checks)
        if (Symptom symptom{Kind::found, expectation.name}; examined.has(symptom)) return symptom;
    return std::nullopt;
}

std::string why_no_goal(const Examined& examined, const std::string& check, std::uint64_t seed) {
    if (!check.empty()) return fmt::format("{} finds nothing with seed {}", check, seed);
    // Nearly every run with two partitions lacks a global order, so that is worth no suggestion.
    for (const Symptom& symptom : examined.symptoms)
        if (symptom.kind == Kind::found && symptom.name != "order-global")
            return fmt::format(
                "no check fails with seed {0}, but {1} finds what the configuration allows. To "
                "shrink for that, add --check {1}",
                seed, symptom.name);
    return fmt::format("no check finds anything with seed {}", seed);
}

/// Only what belongs to `goal` is still expected.
void expect_only(scenario::Expect& expect, const Symptom& goal) {
    using scenario::Guarantee;
    using Relation = scenario::Comparison::Relation;
    const bool is_check = std::ranges::count(check_names, goal.name) > 0;
    const bool has_guarantee =
        expect.guarantees != std::vector<scenario::ExpectedGuarantee>{{Guarantee::none}};
    if (!is_check && goal.kind == Kind::broken) {
        // A guarantee must fail for what it failed for, so what the scenario accepts stays.
        for (auto* list : {&expect.checks, &expect.counts})
            std::erase_if(*list, [](const auto& one) { return !one.must.holds(INT32_MAX, 1); });
        for (scenario::ExpectedGuarantee& one : expect.guarantees)
            if (to_string(one.name) != goal.name) one.name = Guarantee::none;
    } else {
        std::erase_if(expect.checks, [&](const auto& check) { return check.name != goal.name; });
        if (goal.kind == Kind::found)
            expect.checks = {{goal.name, "", {Relation::at_least, 1, {}}}};
        else if (is_check && has_guarantee && expect.checks.empty())
            expect.checks = {{goal.name, "", {}}};
        expect.counts.clear();
        expect.guarantees = {{Guarantee::none}};
    }
    expect.metrics.clear();
    expect.compare.clear();
    expect.reaches.clear();
}

}  // namespace

std::expected<Shrunk, std::string> shrink(scenario::Scenario scenario,
                                          const ShrinkOptions& options) {
    Shrinker shrinker(options);
    scenario.variants.clear();
    const auto whole = shrinker.first_of({to_yaml(scenario)}, [](const Examined&) { return true; });
    if (!whole) return std::unexpected("interrupted before the first run finished");
    if (!whole->second.is_valid) return std::unexpected("the cluster was not up by time 0");
    const Symptom watched{Kind::watched, {}};
    std::optional<Symptom> goal;
    if (!options.hooks.fails)
        goal = choose(whole->second, options.check, scenario.expect);
    else if (whole->second.has(watched))
        goal = watched;
    if (!goal) return std::unexpected(why_no_goal(whole->second, options.check, scenario.seed));
    shrinker.limit(whole->second);
    if (!options.hooks.fails) {
        expect_only(scenario.expect, *goal);
        scenario.title.by_language = {{"", "Minimal scenario for " + goal->name}};
        scenario.summary = {};
        scenario.teaches.clear();
        scenario.source.clear();
    }
    if (!options.first_removable_fault) shrinker.pin_faults(scenario, *goal);
    scenario::Node document = scenario::parse_written_document(to_yaml(scenario));
    for (bool is_smaller = true; is_smaller;) {
        if (options.keeps_configuration)
            shrinker.shrink_workload(document, *goal);
        else
            shrinker.run(document, *goal);
        is_smaller =
            !options.first_removable_fault && shrinker.remove_early_faults(document, *goal);
    }
    if (options.keeps_configuration) document = without_defaults(std::move(document));
    return Shrunk{.found = options.hooks.fails ? options.check : goal->name,
                  .text = to_text(document),
                  .runs = shrinker.runs(),
                  .is_unjudged = goal->kind == Kind::unjudged};
}

std::string to_short_yaml(const scenario::Scenario& scenario) {
    return to_text(without_defaults(scenario::parse_written_document(to_yaml(scenario))));
}

}  // namespace brokerscope::sim
