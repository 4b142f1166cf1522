#include "sim/search/shrink.h"

#include "sim/scenario/load.h"
#include "sim/scenario/writer.h"
#include "sim/search/crew.h"
#include "sim/search/pinned_faults.h"
#include "sim/search/smaller.h"
#include "sim/search/symptoms.h"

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

class Shrinker {
public:
    explicit Shrinker(const ShrinkOptions& options) : options_(options) {}

    /// Runs the texts, and returns the first that `is_wanted` likes, with what was found.
    template <class Wanted>
    std::optional<std::pair<std::size_t, Examined>> first_of(const std::vector<std::string>& texts,
                                                             const Wanted& is_wanted) {
        std::vector<std::optional<Examined>> results(texts.size());
        std::optional<std::size_t> found;
        const auto settled = [&] {  // nothing before the first that was found is still open
            if (!found) return false;
            return std::all_of(results.begin(),
                               results.begin() + static_cast<std::ptrdiff_t>(*found),
                               [](const auto& result) { return result.has_value(); });
        };
        do_apart(
            texts.size(), options_.workers,
            [&](std::uint64_t piece) { return pack(examine(texts[piece], inputs_max_)); },
            [&](const PieceDone* done) {
                if (done != nullptr) {
                    ++runs_;
                    Examined& own =
                        results[done->piece].emplace(unpack(done->died ? "" : done->text));
                    if (done->died)
                        own = {.is_valid = true, .symptoms = {{Kind::death, done->text}}};
                    if (is_wanted(own)) found = std::min(found.value_or(done->piece), done->piece);
                }
                is_stopped_ = is_stopped_ || (options_.go_on && !options_.go_on(runs_));
                return !is_stopped_ && !settled();
            });
        if (!found) return std::nullopt;
        return std::pair(*found, *results[*found]);
    }

    /// The last fault first, because a fault's draws depend on its position in the list.
    void pin_faults(scenario::Scenario& scenario, const Symptom& goal) {
        for (std::size_t index = scenario.faults.size(); index-- > 0 && !is_stopped_;) {
            if (!is_random_or_repeating(scenario.faults[index])) continue;
            // Round times are easier to read, but only the exact ones are sure to reproduce it.
            for (const core::Duration resolution : {core::milliseconds(1), core::nanoseconds(1)}) {
                const std::string text = pinned_text(scenario, index, resolution);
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

    std::uint64_t runs() const { return runs_; }
    /// A smaller scenario needs no more than a larger one, with room for bad luck.
    void limit(const Examined& original) {
        inputs_max_ = original.inputs * 4 + 100'000;
        firings_max_ = original.firings;
        time_max_ns_ = original.virtual_time_ns;
    }

private:
    /// In a worker, because the run may crash. Empty if the fault cannot be pinned.
    std::string pinned_text(const scenario::Scenario& scenario, std::size_t index,
                            core::Duration resolution) {
        std::string text;
        do_apart(
            1, 1,
            [&](std::uint64_t) {
                const auto pinned = with_fault_pinned(scenario, index, resolution);
                return pinned ? to_yaml(*pinned) : std::string();
            },
            [&](const PieceDone* done) {
                if (done != nullptr && !done->died) text = done->text;
                is_stopped_ = is_stopped_ || (options_.go_on && !options_.go_on(runs_));
                return !is_stopped_;
            });
        return text;
    }

    std::optional<std::size_t> first_acceptable(const std::vector<std::string>& texts,
                                                const Symptom& goal) {
        const auto found = first_of(texts, [&](const Examined& examined) {
            return examined.has(goal) && examined.firings <= firings_max_ &&
                   examined.virtual_time_ns <= time_max_ns_;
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
            for (std::size_t part = children_of(at(document, path)); part > 0 && !is_stopped_;) {
                const std::size_t all = children_of(at(document, path));
                std::vector<Node> candidates;
                for (std::size_t from = 0; from < all; from += part)
                    candidates.push_back(without(document, path, from, std::min(part, all - from)));
                std::erase_if(candidates, [&](const Node& node) {
                    return !says_brokers(node) ||
                           unbounded_faults(node) > unbounded_faults(document);
                });
                if (take_first(document, candidates, goal))
                    is_smaller = true;
                else
                    part /= 2;
            }
        }
        return is_smaller;
    }

    const ShrinkOptions& options_;
    std::uint64_t inputs_max_ = 0;
    std::int64_t firings_max_ = 0;
    std::int64_t time_max_ns_ = 0;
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

/// Only what belongs to `goal` is still expected.
void expect_only(scenario::Expect& expect, const Symptom& goal) {
    std::erase_if(expect.checks, [&](const auto& check) { return check.name != goal.name; });
    if (goal.kind == Kind::found) {
        using Relation = scenario::Comparison::Relation;
        expect.checks = {{goal.name, "", {Relation::at_least, 1, {}}}};
    }
    expect.counts.clear();
    expect.metrics.clear();
    expect.compare.clear();
    expect.guarantees.clear();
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
    const auto goal = choose(whole->second, options.check, scenario.expect);
    if (!goal)
        return std::unexpected(
            options.check.empty()
                ? fmt::format("no check finds anything with seed {}", scenario.seed)
                : fmt::format("{} finds nothing with seed {}", options.check, scenario.seed));
    shrinker.limit(whole->second);
    expect_only(scenario.expect, *goal);
    scenario.title.by_language = {{"", "Minimal scenario for " + goal->name}};
    scenario.summary = {};
    scenario.teaches.clear();
    scenario.source.clear();
    shrinker.pin_faults(scenario, *goal);
    scenario::Node document = scenario::parse_written_document(to_yaml(scenario));
    shrinker.run(document, *goal);
    return Shrunk{.found = goal->name,
                  .text = to_text(document),
                  .runs = shrinker.runs(),
                  .is_unjudged = goal->kind == Kind::unjudged};
}

}  // namespace brokerscope::sim
