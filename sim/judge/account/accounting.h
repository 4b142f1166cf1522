#pragma once
// Runs the checks, and makes the account from the same evidence.

#include "sim/events/fault_row.h"
#include "sim/judge/account/account.h"
#include "sim/judge/check/checks.h"
#include "sim/judge/guarantee/incidents.h"
#include "sim/scenario/scenario.h"

#include <span>

namespace brokerscope::sim {

struct ChecksAndAccount {
    CheckResults checks;
    Account account;
};

ChecksAndAccount check_and_account(const scenario::Scenario& scenario, const Judgement& judgement,
                                   const Incidents& incidents, std::span<const FaultRow> faults);

}  // namespace brokerscope::sim
