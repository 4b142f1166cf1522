#pragma once
// Follows each business record to the work that it is meant for, through processors, retry topics
// and copies, whichever group does that work.

#include "sim/judge/account/sections.h"

namespace brokerscope::sim {

/// The rows that one worker has in one section.
struct RowSource {
    const Section* section = nullptr;
    const ReaderEnds* worker = nullptr;  ///< null: the log, or direct calls
};

/// A business record that was not done exactly once, and the row that decided this.
struct FlawedRecord {
    RowSource source;
    RecordSlot record;  ///< of that row, so it can be a result or a dead letter
    RecordEnd end = RecordEnd::once;
    std::string_view topic = {};  ///< that it was sent to
    bool is_superseded = false;   ///< as in its flaw
};

/// How an `EffectEntry` came about.
struct EffectDetails {
    std::vector<const Scope*> workers = {};
    std::vector<FlawedRecord> flawed = {};  ///< without those that are repeated or waiting
    bool has_upstream = false;              ///< records get there through a processor
};

/// `account` has the entries of `sections`. `details` gets one element for each effect.
Effects effects_of(const Sections& sections, const Account& account, const CheckResults& checks,
                   std::vector<EffectDetails>& details);

}  // namespace brokerscope::sim
