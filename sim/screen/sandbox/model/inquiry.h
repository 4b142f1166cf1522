#pragma once
// Why a record of the sandbox came to harm, and what fixes that. The answer is the one that the
// Problems panel shows for the saved scenario.

#include "sim/screen/problems/diagnosis.h"

#include <functional>
#include <string>
#include <string_view>

namespace brokerscope::sim::sandbox {

/// The record that the callout is about.
struct Focus {
    std::string record;  ///< `producer-1/7`
    core::Instant time;
    std::string check;  ///< that counts its harm; empty: it has none
};

struct Inquiry {
    std::string scenario_text;
    Focus focus;
    std::string language;
    bool is_asked = false;  ///< by the user, who waits for it; otherwise it takes only a moment
};

/// Runs and reruns the scenario. Safe on any thread. Incomplete if `go_on` returns false.
Diagnosis answer_to(const Inquiry& inquiry, const std::function<bool()>& go_on);

/// The check that counts this kind of harm. Pre: a card shows it.
std::string_view check_of(Harm::Kind kind);

}  // namespace brokerscope::sim::sandbox
