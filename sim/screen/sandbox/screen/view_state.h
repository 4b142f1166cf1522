#pragma once
// What the sandbox's screen remembers apart from the cluster: what is chosen, and what it has to
// say.

#include "sim/picture/stage/options.h"
#include "sim/screen/sandbox/model/deployment.h"
#include "sim/screen/sandbox/model/playthrough.h"
#include "sim/screen/sandbox/model/record_story.h"
#include "sim/screen/sandbox/model/remedy.h"
#include "sim/screen/sandbox/screen/hosted_screen.h"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>

namespace brokerscope::sim::sandbox {

using stage::Tool;

inline constexpr std::array speeds{0.25, 0.5, 1.0, 2.0, 4.0};

struct ShownHarm {
    std::size_t place = 0;  ///< in the ledger's harms
};
struct ShownRecord {
    std::size_t place = 0;  ///< in the ledger's records
};
struct ShownNode {
    std::string node;
};
/// The run is being repeated with a remedy, up to where it had been.
struct Retrial {
    Remedy remedy = Remedy::acks_all;
    core::Instant until;
    /// Of the run without the remedy, at the same moment. Nothing: that run is still catching up.
    std::optional<Scores> without = {};
};
/// The explanation of a record, a page at a time.
struct Walkthrough {
    Focus focus;
    std::size_t record = 0;           ///< in the ledger, from the moment when it is made
    std::optional<std::size_t> harm;  ///< the same
    core::Instant asked;
    std::string headline = {};
    std::vector<RecordStory::Event> pages = {};  ///< empty: the host is still working on it
    std::size_t page = 0;
};
struct Searching {
    std::uint64_t done = 0;
};
struct Searched {
    std::uint64_t runs = 0;
    bool has_found = false;
};
/// What the callout is about.
using Subject = std::variant<std::monostate, ShownHarm, ShownRecord, ShownNode, Retrial,
                             Walkthrough, Searching, Searched>;

struct ViewState {
    Preferences preferences;
    std::size_t topic = 0;
    std::size_t group = 0;
    std::optional<int> zoom;  ///< the only partition on the board
    bool shows_all_controls = false;
    stage::Options stage;  ///< its layers and their menu
    std::optional<Tool> tool;
    bool is_playing = true;
    std::size_t speed = 2;  ///< a place in `speeds`
    bool is_real_time = false;
    std::string key = "alice";
    std::string value;
    Subject subject;
    std::optional<Remedy> tested_remedy;  ///< for the harm that the callout is about
    /// The latest press, for the line below the tools: why it was refused, or what it does.
    std::variant<std::monostate, Refusal, Command> notice;
    Settings settings_before;  ///< of a `Configure` in `notice`

    /// Places in the ledger, which may be beyond its end while the run is replayed.
    std::optional<std::size_t> shown_harm() const {
        if (const auto* walk = std::get_if<Walkthrough>(&subject)) return walk->harm;
        const auto* shown = std::get_if<ShownHarm>(&subject);
        return shown != nullptr ? std::optional(shown->place) : std::nullopt;
    }
    std::optional<std::size_t> shown_record() const {
        if (const auto* walk = std::get_if<Walkthrough>(&subject)) return walk->record;
        const auto* shown = std::get_if<ShownRecord>(&subject);
        return shown != nullptr ? std::optional(shown->place) : std::nullopt;
    }
    /// The host is searching or explaining.
    bool is_waiting() const {
        const auto* walk = std::get_if<Walkthrough>(&subject);
        return walk != nullptr ? walk->pages.empty() : std::holds_alternative<Searching>(subject);
    }
};

}  // namespace brokerscope::sim::sandbox
