#pragma once
// The verdict of a server that has no complete history.

#include "sim/judge/check/record_counts.h"
#include "sim/judge/verdict/report.h"
#include "sim/language/catalog.h"

namespace brokerscope::sim {

/// Reasons like those of because.h.
inline constexpr std::string_view history_is_full =
    msg("the run outgrew the server's --history").english;
inline constexpr std::string_view history_is_missing =
    msg("the server continued from earlier data, without its history").english;
inline constexpr std::string_view history_is_unsettled =
    msg("the server stopped with an open transaction, and keeps it in its data").english;

/// `report` covers the run as far as it has a history, as if it had been stopped there. This
/// extends it to the whole run: what `counts` decides is judged, and the rest is not, for the
/// reason `why`.
void extend_by_counts(Report& report, const scenario::Scenario& scenario,
                      const RecordCounts& counts, const trace::NameTable& names,
                      std::string_view why, bool has_ended);

}  // namespace brokerscope::sim
