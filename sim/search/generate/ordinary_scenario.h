#pragma once
// An ordinary scenario, drawn from a seed: what a person might write in an afternoon. One to five
// brokers, a few topics, clients with the settings that people set, up to three incidents of one
// or more faults each.
//
// It expects nothing. Its verdict rests on the invariants and on the guarantees of its
// configuration (docs/reference/checks.md), so every failure is a bug in the core or in the checks.

#include <cstdint>
#include <string>

namespace brokerscope::sim {

/// The file. Its id is `random-SEED`.
std::string ordinary_scenario(std::uint64_t seed);

}  // namespace brokerscope::sim
