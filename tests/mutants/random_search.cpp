#include "tests/mutants/random_search.h"

#include "sim/platform/crew.h"
#include "sim/search/sweep/sweep.h"

#include <fmt/format.h>

#include <sys/time.h>

#include <map>

namespace brokerscope::mutants {

namespace {

/// A mutant can loop inside one event, where the sweep's limit on inputs never applies. After this
/// much CPU time, SIGVTALRM ends the worker, which is then reported like any other crash.
constexpr time_t cpu_seconds_max = 120;

/// Why the run fails; empty if it passes. Called in a worker process.
std::string failure_of(core::Mutant mutant, const sim::SweptScenario& random, std::uint64_t seed) {
    const itimerval limit{.it_interval = {}, .it_value = {.tv_sec = cpu_seconds_max, .tv_usec = 0}};
    setitimer(ITIMER_VIRTUAL, &limit, nullptr);
    core::chosen_mutant = {mutant};
    const sim::RunOutcome outcome = sim::judge_run(random, seed);
    return sim::is_failure(outcome.fate) ? outcome.what : "";
}

/// The first failing seed, regardless of the order in which the workers finish.
std::optional<Catch> first_failure(core::Mutant mutant, sim::SeedRange seeds, int workers) {
    static const sim::SweptScenario random = sim::swept_ordinary("");
    std::map<std::uint64_t, std::string> finished;
    std::uint64_t next = 0;
    std::optional<Catch> first;
    sim::do_apart(
        seeds.count(), workers,
        [&](std::uint64_t piece) { return failure_of(mutant, random, seeds.first + piece); },
        [&](const sim::PieceDone* done) {
            if (done != nullptr)
                finished[done->piece] = done->died ? "crash: " + done->text : done->text;
            for (; !first && finished.contains(next); ++next)
                if (!finished[next].empty()) first = {seeds.first + next, finished[next]};
            return !first;
        });
    return first;
}

}  // namespace

std::optional<Catch> first_catch(core::Mutant mutant, sim::SeedRange seeds, int workers) {
    while (auto found = first_failure(mutant, seeds, workers)) {
        const auto anyway = first_failure(core::Mutant::none, {found->seed, found->seed}, 1);
        if (!anyway) return found;
        fmt::print(stderr, "seed {} also fails without a mutant: {}\n", found->seed, anyway->by);
        seeds.first = found->seed + 1;
    }
    return std::nullopt;
}

}  // namespace brokerscope::mutants
