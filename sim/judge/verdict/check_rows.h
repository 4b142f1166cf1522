#pragma once
// Compares what the checks found with what the scenario expects and what Kafka guarantees.

#include "sim/judge/guarantee/terms.h"
#include "sim/judge/verdict/report.h"

#include <vector>

namespace brokerscope::sim {

/// For each check, in order: a row for each scope that the scenario names, or else one for the
/// whole run. A guarantee that is violated in a scope that the scenario does not name gets a row
/// too.
std::vector<CheckRow> check_rows(const scenario::Scenario& scenario, const RunFacts& facts,
                                 const Promises& configured);

/// The row that the check would have if the scenario expected exactly what it found.
CheckRow exact_row(const scenario::Scenario& scenario, const RunFacts& facts,
                   const Promises& configured, Check check, const std::string& scope);

/// Whether the settings guarantee a check.
Promise configured_for(const Terms& terms, Check check, std::string_view scope);

/// Does the report have the checks and invariants about transactions?
bool shows_transactions(const scenario::Scenario& scenario, const RunFacts& facts);

}  // namespace brokerscope::sim
