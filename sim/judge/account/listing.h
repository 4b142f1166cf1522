#pragma once
// Makes the list of records from the rows that the totals were counted from.

#include "sim/judge/account/effects.h"
#include "sim/judge/guarantee/run_record.h"

namespace brokerscope::sim {

class RecordList;

struct Listing {
    const Sections& sections;
    const RunRecord& run;
    const CheckResults& checks;  ///< with their cases
    const Effects& effects;
    std::span<const EffectDetails> details;  ///< one for each of `effects`
};

void list_records(const Listing& listing, RecordList& list);

}  // namespace brokerscope::sim
