#pragma once
// The page of a fault search: its options, its result and its coverage table. A failing cell leads
// to its minimized run. The front end runs the search, and keeps this state up to date.

#include "sim/language/speech.h"
#include "sim/screen/page/page.h"
#include "sim/screen/search/run_search.h"

#include <optional>

namespace brokerscope::sim::ui {

struct SearchState {
    SearchQuestion question;
    std::optional<SearchReport> report = {};
    bool is_running = false;
    std::string status = {};  ///< what it is doing besides searching, or why it cannot search
    /// The report is about something else than what a search would test now.
    bool is_stale = false;
    std::string searched_branch = {};  ///< its name, where the user sees such names
    bool shows_minimized = false;
    bool has_chosen = false;  ///< the guarantee, by hand

    /// Until the user chooses a guarantee or searches, it is the one that these checks are about.
    void start_from(const std::vector<std::string>& checks);
    /// Takes the choice of a guarantee or of the faults. False for any other action.
    bool choose(const Action& action);
};

Block search_page(const SearchState& state, const Speech& say);

}  // namespace brokerscope::sim::ui
