#pragma once
// The list of records as a table, and where the lists of two runs differ.

#include "core/trace/name.h"
#include "sim/judge/account/record_list.h"

namespace brokerscope::sim {

/// A run's list, with what it takes to read it.
struct RunRecords {
    const RecordList& list;
    const Account& account;
    const core::trace::NameTable& names;
};

/// Calls `write` with the header, and then with a row for each matching business record and each
/// piece of work that it is meant for. `time_of` is also asked for `no_event`, the end of the run.
/// Pre: `query` has `content_of`.
void write_account_csv(const RunRecords& run, const Effects& effects, const RecordQuery& query,
                       const std::function<core::Instant(core::trace::EventId)>& time_of,
                       const std::function<void(std::string_view)>& write);

struct RecordDifference {
    std::string record;  ///< `shop/3`
    std::string first, second;
};

/// The business records whose outcomes differ at those two moments, by sender and number.
std::vector<RecordDifference> differences_between(const RunRecords& first,
                                                  core::trace::EventId first_moment,
                                                  const RunRecords& second,
                                                  core::trace::EventId second_moment,
                                                  std::string_view language);

}  // namespace brokerscope::sim
