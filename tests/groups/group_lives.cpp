// Plays random lives of consumer groups and says which of them broke a promise.
//
//   group_lives [--deletion] FIRST LAST    the seeds; exit status 1 if one failed
//   group_lives [--deletion] --print SEED  its scenario, for `brokerscope run`
//
// With --deletion the group's topic is deleted in the middle of it, and made anew.

#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "tests/groups/random_life.h"

#include <fmt/format.h>

#include <sys/wait.h>
#include <unistd.h>

#include <charconv>
#include <cstdio>
#include <string_view>

namespace brokerscope::groups {
namespace {

std::string wrong_in(const sim::Report& report) {
    std::string wrong;
    for (const sim::CheckRow& check : report.checks)
        if (!check.holds) wrong += fmt::format(" {}={}", check.name, check.found);
    for (const sim::InvariantRow& invariant : report.invariants)
        if (invariant.broken > 0) wrong += fmt::format(" {}={}", invariant.name, invariant.broken);
    // A fault that found nobody to act on is chance here, and no failure.
    return wrong;
}

using Storyteller = std::string (*)(std::uint64_t seed);

bool play(Storyteller life, std::uint64_t seed) {
    const auto scenario = sim::scenario::load(life(seed), "random-life");
    if (!scenario) {
        for (const std::string& line : scenario.error().lines()) fmt::print("{}\n", line);
        return false;
    }
    sim::Run run(*scenario, {.store_trace = false});
    run.finish();
    std::string wrong = run.error();
    if (wrong.empty()) wrong = wrong_in(run.report());
    if (!wrong.empty()) fmt::print("seed {}: {}\n", seed, wrong);
    return wrong.empty();
}

/// In a process of its own: an assertion ends one life, and not all.
bool play_apart(Storyteller life, std::uint64_t seed) {
    std::fflush(stdout);
    const pid_t child = fork();
    if (child == 0) {
        const bool is_good = play(life, seed);
        std::fflush(stdout);
        _exit(is_good ? 0 : 1);
    }
    int status = 0;
    waitpid(child, &status, 0);
    if (WIFSIGNALED(status)) fmt::print("seed {}: an assertion failed\n", seed);
    return status == 0;
}

std::uint64_t number(std::string_view text) {
    std::uint64_t value = 0;
    std::from_chars(text.data(), text.data() + text.size(), value);
    return value;
}

}  // namespace
}  // namespace brokerscope::groups

int main(int count, char** arguments) {
    using namespace brokerscope::groups;
    Storyteller life = random_life;
    if (count == 4 && std::string_view(arguments[1]) == "--deletion") {
        life = random_life_with_deletion;
        ++arguments;
        --count;
    }
    if (count != 3) return 2;
    if (std::string_view(arguments[1]) == "--print") {
        fmt::print("{}", life(number(arguments[2])));
        return 0;
    }
    const std::uint64_t last = number(arguments[2]);
    int failed = 0;
    for (std::uint64_t seed = number(arguments[1]); seed <= last; ++seed)
        failed += play_apart(life, seed) ? 0 : 1;
    fmt::print("{} failed\n", failed);
    return failed == 0 ? 0 : 1;
}
