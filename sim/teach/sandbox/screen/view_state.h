#pragma once
// What the sandbox's screen remembers apart from the cluster: what is chosen, and what it has to
// say.

#include "sim/teach/sandbox/model/deployment.h"
#include "sim/teach/sandbox/model/remedy.h"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>

namespace brokerscope::sim::sandbox {

/// What a click on a node does.
enum class Tool : std::uint8_t {
    crash,
    power_loss,
    isolate,
    pause,
    restart,
    drop_request,
    drop_response,
};

inline constexpr std::array speeds{0.25, 0.5, 1.0, 2.0, 4.0};

struct ShownHarm {
    std::size_t place = 0;  ///< in the ledger's harms
};
struct ShownRecord {
    std::size_t place = 0;  ///< in the ledger's records
};
/// The run is being repeated with a remedy, up to where it had been.
struct Retrial {
    Remedy remedy = Remedy::acks_all;
    core::Instant until;
    std::int64_t harmed = 0;  ///< records that had the remedy's kind of harm
};
struct Searching {
    std::uint64_t done = 0;
};
struct Searched {
    std::uint64_t runs = 0;
    bool has_found = false;
};
/// What the callout is about.
using Subject = std::variant<std::monostate, ShownHarm, ShownRecord, Retrial, Searching, Searched>;

struct ViewState {
    std::size_t topic = 0;
    std::size_t group = 0;
    std::optional<Tool> tool;
    bool is_playing = true;
    std::size_t speed = 2;  ///< a place in `speeds`
    std::string key = "alice";
    std::string value;
    Subject subject;
    /// The latest press, for the line below the tools: why it was refused, or what it does.
    std::variant<std::monostate, Refusal, Command> notice;
    Settings settings_before;  ///< of a `Configure` in `notice`
};

}  // namespace brokerscope::sim::sandbox
