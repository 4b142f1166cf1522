#pragma once
// When a violation was complete. Many are found only in the final logs, but nothing that happened
// after that moment can have caused them.

#include "sim/judge/check/checks.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace brokerscope::sim {

class Evidence;

/// When a consumer's polls or commits passed each offset for the last time.
class Crossings {
public:
    Crossings() = default;
    /// `steps` are in the order of their `event`, and have an `offset`.
    template <class Step>
    explicit Crossings(const std::vector<Step>& steps) {
        for (const Step& step : steps) lowest_.emplace_back(step.offset, step.event);
        for (std::size_t i = lowest_.size(); i > 1; --i)
            lowest_[i - 2].first = std::min(lowest_[i - 2].first, lowest_[i - 1].first);
    }
    /// `no_event` if the last step is not past the offset.
    trace::EventId past(core::Offset offset) const;

private:
    /// For each step: the lowest offset from then on, and its event.
    std::vector<std::pair<core::Offset, trace::EventId>> lowest_;
};

class Completions {
public:
    explicit Completions(const Evidence& evidence);
    /// The final value of `Witness::completed`.
    trace::EventId of(Check check, const Witness& witness) const;

private:
    const ClientHistory& history_;
    /// By origin: the last marker that decided the record or a result of it. `no_event` if one of
    /// them is undecided or has disappeared, which can have happened at any time.
    std::map<RecordSlot, trace::EventId> decided_;
    std::set<RecordSlot> aborted_;
};

}  // namespace brokerscope::sim
