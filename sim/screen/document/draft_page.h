#pragma once
// What stands below the text editor: the text's mistakes, what to do with typing that has not run,
// and the user's actions, which are not in the text.

#include "sim/language/speech.h"
#include "sim/screen/document/run_document.h"
#include "sim/screen/page/page.h"

#include <span>

namespace brokerscope::sim::ui {

struct DraftState {
    std::span<const DocumentError> errors = {};
    std::span<const std::string> actions = {};
    bool is_running = false;
    bool is_waiting = false;  ///< the text is valid, but its run was canceled
    bool has_typed = true;
};

Block draft_page(const DraftState& state, const Speech& say);

}  // namespace brokerscope::sim::ui
