#include "sim/screen/problems/diagnosis.h"

#include "core/base/assert.h"
#include "sim/explain/recorded.h"
#include "sim/explain/rerun/trial.h"
#include "sim/judge/trace/packed_event.h"
#include "sim/run/guests/acts_from_outside.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

std::optional<TestedFix> best_fix(const Explanation& explanation, const scenario::Scenario& tried,
                                  const std::vector<scenario::Scenario>& variants) {
    if (explanation.tried.empty()) return std::nullopt;
    const ChangeTrial& best = explanation.tried.front();
    if (best.result != "prevents" && best.result != "reduces") return std::nullopt;
    // The table starts with the original, and ends with a row for each change.
    ASSERT(explanation.reruns.size() > explanation.tried.size());
    const RerunRow& row = explanation.reruns[explanation.reruns.size() - explanation.tried.size()];
    TestedFix fix{.name = row.label, .settings = best.settings};
    if (best.variant) {
        const auto variant =
            std::ranges::find(variants, *best.variant, &scenario::Scenario::variant);
        ASSERT(variant != variants.end());
        fix.scenario = *variant;
        return fix;
    }
    // As `Lab` has loaded it for the rerun.
    auto changed = scenario::load(scenario::to_yaml(tried), "the rerun",
                                  {.sets = best.settings, .seed = tried.seed});
    ASSERT(changed.has_value(), "a change that was rerun can be loaded");
    fix.scenario = *std::move(changed);
    fix.scenario.variant = tried.variant;
    fix.scenario.variants = tried.variants;
    return fix;
}

/// Returns whether `expect` had any expectation that held `before`, and that the fix has outdated.
bool drop_outdated(scenario::Expect& expect, const Report& before, const Report& after) {
    const scenario::Expect original = expect;
    for (scenario::Expectation& one : expect.checks)
        for (const CheckRow& row : after.checks)
            if (row.name == one.name && row.scope.value_or("") == one.scope && !row.holds &&
                !one.must.holds(0, 0) && row.found <= one.must.value)
                one.must = {scenario::Comparison::Relation::at_most, row.found, {}};
    const auto fails_in = [](const Report& report, const scenario::Expectation& one) {
        return std::ranges::any_of(report.figures, [&](const FigureRow& row) {
            return row.name == one.name && row.scope == one.scope && !row.holds;
        });
    };
    for (auto* figures : {&expect.counts, &expect.metrics})
        std::erase_if(*figures, [&](const scenario::Expectation& one) {
            return fails_in(after, one) && !fails_in(before, one);
        });
    std::erase_if(expect.reaches, [&](trace::KindIndex index) {
        const std::string_view kind = schema(index).kind;
        return std::ranges::count(after.not_reached, kind) > 0 &&
               std::ranges::count(before.not_reached, kind) == 0;
    });
    return expect != original;
}

}  // namespace

std::vector<ListedProblem> list_problems(const Recording& recording, const std::string& language) {
    TraceReader reader(recording.store());
    const std::optional<cause::Reruns> reruns = reruns_of(recording);
    const scenario::Scenario whole = reruns ? reruns->scenario : with_acts(recording.scenario());
    return list_problems({.reader = reader,
                          .graph = recording.graph(),
                          .report = recording.report(),
                          .scenario = whole,
                          .variants = {},
                          .program = recording.program()},
                         language);
}

Diagnosis diagnose(const Recording& recording, const ListedProblem& problem,
                   const DiagnosisOptions& options) {
    int done = 0;
    std::optional<cause::Reruns> reruns =
        reruns_of(recording, [&] { return !options.go_on || options.go_on(done); });
    if (reruns && options.reruns) {
        reruns->run = [&done, run = reruns->run](const auto& scenario, std::uint64_t work_max) {
            ++done;
            return run(scenario, work_max);
        };
    } else if (reruns) {
        reruns->run = nullptr;
        reruns->run_until = nullptr;
    }
    Question question = problem.question;
    question.is_brief = true;
    auto found = explain(recording, question, reruns, options.variants);
    if (!found) return {{.headline = found.error()}};
    Diagnosis made{found->answer, found->records};
    if (reruns) made.fix = best_fix(*found, reruns->scenario, options.variants);
    for (std::size_t i = 0; i < found->groups.size(); ++i)
        if (!found->groups[i].is_distinct) made.consequences.push_back(i);
    if (!options.record.empty() && std::ranges::count(found->records, options.record) == 0)
        if (auto life = explain(recording,
                                {.check = question.check,
                                 .record = options.record,
                                 .language = question.language,
                                 .is_brief = true},
                                reruns)) {
            made.headline = life->answer.headline;
            made.cause = life->answer.cause;
            made.steps = life->answer.steps;
            made.records = life->records;
        }
    return made;
}

std::shared_ptr<const Recording> run_with_fix(const Recording& original, const TestedFix& fix,
                                              const std::function<bool()>& go_on) {
    scenario::Scenario changed = fix.scenario;
    if (!fix.settings.empty()) {
        // They compare the original with its variants.
        changed.expect.compare.clear();
        changed.others = {};
    }
    auto made = Recording::make(changed, {}, go_on);
    if (made == nullptr || !drop_outdated(changed.expect, original.report(), made->report()))
        return made;
    return Recording::make(std::move(changed), {}, go_on);
}

}  // namespace brokerscope::sim
