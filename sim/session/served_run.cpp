#include "sim/session/served_run.h"

#include "sim/run/guests/guest_recording.h"
#include "sim/run/run.h"
#include "sim/scenario/write/writer.h"
#include "sim/session/stored_run.h"

#include <memory>
#include <utility>

namespace brokerscope::sim {

scenario::Scenario what_happened(Run& run) {
    scenario::Scenario whole = run.whole_scenario();
    auto outside = std::make_shared<Outside>(*run.scenario().came.outside);
    outside->inputs = run.inputs_from_outside();
    outside->inputs.push_back({run.next_stamp(), {.kind = GuestInput::Kind::end}});
    for (const StampedGuestInput& came : outside->inputs)
        if (came.input.fault) whole.came.acts.push_back(*came.input.fault);
    whole.came.outside = std::move(outside);
    return whole;
}

void act_now(Run& run, scenario::Action action, scenario::End end) {
    auto fault = std::make_shared<scenario::Fault>();
    fault->trigger = scenario::AtInstant{};  // long ago: at once
    fault->action = std::move(action);
    fault->end = std::move(end);
    run.receive({.kind = GuestInput::Kind::act, .text = to_yaml(*fault), .fault = fault});
}

std::expected<void, std::string> save_recording(const std::string& path, TraceHeader header,
                                                Run& run) {
    const Outside& outside = *run.scenario().came.outside;
    add_findings(run, header);
    describe_guests(outside, run.whole_scenario(), header);
    return save_trace(path, header, run.recorder().store(),
                      encode(outside.inputs.empty() ? run.inputs_from_outside() : outside.inputs));
}

scenario::Scenario before_anybody_came(const scenario::Scenario& scenario) {
    return scenario.came.outside ? *scenario.came.outside->before : scenario;
}

}  // namespace brokerscope::sim
