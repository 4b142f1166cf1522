#pragma once
// "Break it for me": the fault search, on a fresh cluster with the sandbox's present settings.

#include "sim/screen/sandbox/model/script.h"

#include <cstdint>
#include <functional>
#include <optional>

namespace brokerscope::sim::sandbox {

struct Breakage {
    Script script;
    core::Instant first_fault;
};

struct BreakResult {
    /// A loss if any run had one; otherwise a duplicate or a reordering.
    std::optional<Breakage> found;
    std::uint64_t runs = 0;
};

/// Fails one broker at a time, the network and clients. `go_on` gets the runs done and planned;
/// false ends the search with what it has.
BreakResult break_it(Setup setup,
                     const std::function<bool(std::uint64_t done, std::uint64_t total)>& go_on);

}  // namespace brokerscope::sim::sandbox
