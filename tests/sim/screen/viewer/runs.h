#pragma once
// Recordings for the tests of this folder.

#include "sim/scenario/load.h"
#include "sim/session/library.h"
#include "sim/session/recording.h"

namespace brokerscope::sim {

using RunPtr = std::shared_ptr<const Recording>;

inline RunPtr library_run(const std::string& id, const std::vector<std::string>& sets = {}) {
    return Recording::make(scenario::load_file(find_scenario(id).value(), {.sets = sets}).value());
}

inline RunPtr run_of(const std::string& text) {
    return Recording::make(scenario::load(text, "test").value());
}

}  // namespace brokerscope::sim
