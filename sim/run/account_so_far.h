#pragma once
// The account of a run that is still going on. It comes from the same code as a report's, with the
// logs as they are now in place of the final audit.

#include "sim/judge/account/record_list.h"

namespace brokerscope::sim {

class Run;

struct AccountSoFar {
    /// Only for the topic and the reader of each row of `records`.
    Account entries;
    /// A record waits until an event has decided its end. The harms have no times yet.
    RecordList records;
};

/// Takes time for every record, and changes nothing in the run. Pre: its checks run.
AccountSoFar account_so_far(Run& run);

}  // namespace brokerscope::sim
