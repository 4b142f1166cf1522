#pragma once
// What a fault search has covered, in sentences and as a page.

#include "sim/search/sweep/tally.h"

namespace brokerscope::sim {

/// The sorts of fault of which the search added none.
std::vector<std::string> never_tried(const FaultsTried& tried, std::string_view language = "en");
std::uint64_t single_faults_tried(const ScenarioTally& tally);

/// What was aimed, the storms, and what was never tried. Pre: it is the tally of a search.
std::vector<std::string> coverage_sentences(const ScenarioTally& tally, std::string_view language);
/// One for each guarantee that the settings leave a gap in.
std::vector<std::string> gap_sentences(const ScenarioTally& tally, std::string_view language);

/// Where the faults of a search hit: a row for each step of a topic and client, in the order of a
/// record's way, and a column for each sort of fault that was tried.
struct CoverageTable {
    struct Cell {
        std::string text;
        CellRuns runs = {};
    };
    struct Row {
        std::string title;
        std::string step = {};  ///< its name, as in a result file; may be empty
        std::vector<Cell> cells = {};
    };
    std::vector<std::string> columns = {};
    std::vector<Row> rows = {};
    std::string note = {};  ///< on how runs are counted
};

CoverageTable coverage_table(const FaultsTried& tried, std::string_view language);

/// One page that needs no other file, with a table for each search.
std::string to_html(const Tally& tally, std::string_view language);

}  // namespace brokerscope::sim
