#pragma once
// What the sandbox's controls and the front end that hosts them tell each other.

#include "sim/screen/sandbox/model/inquiry.h"

#include <optional>

namespace brokerscope::sim::sandbox {

/// What only the host can do.
enum class Request : std::uint8_t {
    none,
    save,           ///< the `saved_text`, as a file
    ask_for_key,    ///< then `set_key`
    search,         ///< `break_it`, with `show_search` and `end_search`
    stop_work,      ///< on a search or an explanation
    explain,        ///< open the run as a document, on the record of the `focus()`
    ask_for_value,  ///< then `set_value`
    learn,          ///< open the next lesson of the course
    choose,         ///< show the `menu()`, and press the entity of the chosen entry
};

/// What the host's own controls decide.
struct Preferences {
    bool reduces_motion = false;
    bool is_slide = false;  ///< only the stage and the transport bar
    /// The clock slows down for records and for harm, unless the user has chosen real time.
    bool follows_story = false;
};

struct Menu {
    struct Entry {
        std::string entity;
        std::string text;
    };
    std::string title;
    std::vector<Entry> entries = {};
};

struct Status {
    core::Instant now;
    bool is_moving = false;  ///< the next frame will differ, even without a press
    bool is_aiming = false;
    bool waits_on_stage = false;  ///< the next press is there: on a target, or on a layer
    bool can_cancel = false;      ///< `button:cancel` would do something
    bool can_undo = false;
    bool can_redo = false;
};

}  // namespace brokerscope::sim::sandbox
