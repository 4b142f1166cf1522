#pragma once
// The faults above every stage. The user picks one, and then clicks its target.

#include "sim/language/catalog.h"

#include <array>
#include <cstdint>
#include <optional>
#include <string>

namespace brokerscope::sim::stage {

struct Button;

enum class Tool : std::uint8_t {
    crash,
    power_loss,
    isolate,
    pause,
    restart,
    drop_request,
    drop_response,
    other,  ///< lists every action on the target
};

/// In the order of `Tool`, which is also that of the keys 1 to 8.
inline constexpr std::array<std::string_view, 8> tool_ids{
    "crash", "power-loss", "isolate", "pause", "restart", "drop-request", "drop-response", "other"};
/// Those that have a button from the start.
inline constexpr std::array first_tools{Tool::crash, Tool::power_loss, Tool::isolate,
                                        Tool::drop_response, Tool::restart};

std::optional<Tool> tool_named(std::string_view id);
Translatable title_of(Tool tool);
Button button_of(Tool tool, std::optional<Tool> chosen, std::string_view language);
/// What to do next, once it is chosen.
std::string hint_of(Tool tool, std::string_view language);

}  // namespace brokerscope::sim::stage
