#pragma once
// Runs a mutant through the scenarios and the verdict of `brokerscope sweep --random`.

#include "core/base/mutant.h"
#include "sim/search/sweep/seeds.h"

#include <cstdint>
#include <optional>
#include <string>

namespace brokerscope::mutants {

struct Catch {
    std::uint64_t seed = 0;
    std::string by;  ///< the checks or invariants that failed, or how the run died
};

/// The first of `seeds` that fails with `mutant` and passes without it.
std::optional<Catch> first_catch(core::Mutant mutant, sim::SeedRange seeds, int workers);

}  // namespace brokerscope::mutants
