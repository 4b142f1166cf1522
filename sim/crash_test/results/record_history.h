#pragma once
// What happened to one record that a trial has lost or duplicated.

#include "sim/crash_test/outcome.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim::crash_test {

struct RecordHistory {
    std::string name;  ///< by which it is found in requests
    /// Nothing: it is an item of a result that does not match the input.
    std::optional<InputRecord> input = std::nullopt;
    bool is_lost = true;  ///< or else duplicated
    /// It was committed together with a later record, whose work was done.
    bool was_overtaken = false;
    /// Its fetches and sends, the commit that passed it, and the faults, rebalances and restarts
    /// meanwhile. Sends have kept only the contents that name it.
    std::vector<Happening> steps = {};

    /// The first after `from`, which is one of `steps` or null. Null if there is none.
    const Happening* next(Happening::Kind kind, const Happening* from = nullptr) const;
    const Happening* last(Happening::Kind kind) const;
    /// The position of a consumer that began after it, although no commit had passed it; or null.
    const Happening* skipping_start() const;
};

/// Fills in the steps of `record`.
void follow(RecordHistory& record, const std::vector<Happening>& history);

}  // namespace brokerscope::sim::crash_test
