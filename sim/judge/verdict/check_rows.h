#pragma once
// Compares what the checks found with what the scenario expects and what Kafka guarantees.

#include "sim/judge/verdict/report.h"

#include <vector>

namespace brokerscope::sim {

/// For each check, in order: a row for each scope that the scenario names, or else one for the
/// whole run. A guarantee that is violated in a scope that the scenario does not name gets a row
/// too.
std::vector<CheckRow> check_rows(const scenario::Scenario& scenario, const RunFacts& facts,
                                 const Allowances& allowances, const Promises& configured);

/// What the named guarantees do not expect of a check. Written expectations always stay.
struct Unexpected {
    std::set<std::string, std::less<>> readers = {};  ///< what it finds about these
    bool is_all = false;
};

/// The rows of one check, as above.
std::vector<CheckRow> rows_of_check(const scenario::Scenario& scenario, const RunFacts& facts,
                                    const Allowances& allowances, const Promises& configured,
                                    Check check, Unexpected unexpected);

/// Does the report have the checks and invariants about transactions?
bool shows_transactions(const scenario::Scenario& scenario, const RunFacts& facts);

}  // namespace brokerscope::sim
