#pragma once
// What the sandbox's controls remember apart from the cluster: what is chosen, and what they have
// to say.

#include "sim/picture/stage/tools.h"
#include "sim/screen/sandbox/controls/host.h"
#include "sim/screen/sandbox/model/deployment.h"
#include "sim/screen/sandbox/model/playthrough.h"

#include <cstdint>
#include <optional>
#include <string>
#include <variant>

namespace brokerscope::sim::sandbox {

using stage::Tool;

struct ShownRecord {
    scenario::RecordName name;
    std::optional<Harm::Kind> harm = {};
    /// Its cause and its fix are wanted: the user has asked, or they cost only a moment.
    bool is_explained = false;
    bool is_asked = false;
    std::string language = {};  ///< in which the host was asked; empty: it has not been yet
    std::optional<Diagnosis> answer = {};
    bool can_try_fix = false;  ///< the sandbox can have the answer's fix

    bool is_about_same(const ShownRecord& other) const {
        return name == other.name && harm == other.harm;
    }
};
struct ShownNode {
    std::string node;
    // What its menu lists: the actions on this link or replica instead of those on the node, and
    // the ways to do this action instead of the actions.
    std::string part = {};
    std::string act = {};
    bool resumes = false;  ///< its menu has stopped the clock
};
/// The run is being repeated with a fix, up to where it had been.
struct Retrial {
    std::string fix;
    Score score = Score::lost;  ///< that it is meant to lower
    core::Instant until;
    /// Of the run without the fix, at the same moment. Nothing: that run is still catching up.
    std::optional<Scores> without = {};
};
struct Searching {
    std::uint64_t done = 0;
};
struct Searched {
    std::uint64_t runs = 0;
    bool has_found = false;
};
/// What the callout is about.
using Subject = std::variant<std::monostate, ShownRecord, ShownNode, Retrial, Searching, Searched>;

struct ViewState {
    Preferences preferences;
    std::size_t topic = 0;
    std::size_t group = 0;
    std::optional<int> zoom;  ///< the only partition on the board
    bool shows_all_controls = false;
    bool is_real_time = false;
    std::string key = "alice";
    std::string value;
    Subject subject;
    /// The latest press, for the line below the tools: why it was refused, or what it does.
    std::variant<std::monostate, Refusal, Command> notice;
    Settings settings_before;  ///< of a `Configure` in `notice`

    /// Null: the callout is about something else.
    const ShownRecord* shown_record() const { return std::get_if<ShownRecord>(&subject); }
    /// The host is searching or explaining.
    bool is_waiting() const {
        const ShownRecord* shown = shown_record();
        return shown != nullptr ? shown->is_explained && !shown->answer
                                : std::holds_alternative<Searching>(subject);
    }
};

}  // namespace brokerscope::sim::sandbox
