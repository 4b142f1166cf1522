#pragma once
// Runs the checks, and makes the account from the same evidence.

#include "sim/events/fault_row.h"
#include "sim/judge/account/account.h"
#include "sim/judge/check/checks.h"
#include "sim/judge/guarantee/run_record.h"

#include <span>

namespace brokerscope::sim {

class RecordList;

struct ChecksAndAccount {
    CheckResults checks;
    Account account;
    Effects effects;
};

/// Also fills `list` unless it is null, which costs time and memory for every record.
///
/// With `present_logs`, the run is still going on. Only `list` is then meaningful, and a record
/// waits in it until an event has decided its end.
ChecksAndAccount check_and_account(const Judgement& judgement, const RunRecord& run,
                                   std::span<const FaultRow> faults, RecordList* list = nullptr,
                                   const std::vector<Unread>* present_logs = nullptr);

}  // namespace brokerscope::sim
