#include "sim/picture/scene/lasting_faults.h"

#include <variant>

namespace brokerscope::sim::scene {

namespace {

/// Two that bear the same word are not told apart.
const scenario::Action* drawn(const scenario::Action& action, std::string_view word) {
    const auto* one_of = std::get_if<scenario::OneOf>(&action.what);
    if (one_of == nullptr) return scenario::name_of(action) == word ? &action : nullptr;
    for (const scenario::Action& one : one_of->actions)
        if (const scenario::Action* found = drawn(one, word)) return found;
    return nullptr;
}

}  // namespace

std::vector<LastingFault> lasting_faults(const FaultMoment& moment) {
    std::vector<LastingFault> lasting;
    for (const FaultView& seen : moment.view.faults()) {
        if (seen.ended || seen.fired == 0) continue;
        const scenario::Fault* fault = moment.scenario.fault(seen.fault, moment.edits);
        const scenario::Action* action =
            fault == nullptr ? nullptr
                             : drawn(fault->action, moment.view.names().text(seen.action));
        if (action != nullptr) lasting.push_back({&seen, action});
    }
    return lasting;
}

}  // namespace brokerscope::sim::scene
