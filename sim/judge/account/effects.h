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
};

/// How an `EffectEntry` came about, for the list of records.
struct EffectDetails {
    std::vector<const Scope*> workers = {};
    std::vector<FlawedRecord> flawed = {};  ///< without those that are repeated or waiting
    CheckResults order = {};                ///< among the effects of several readers
};

struct EffectOptions {
    bool expects_key_order = false;
    bool expects_total_order = false;
    /// If not null, it gets one element for each entry.
    std::vector<EffectDetails>* details = nullptr;
};

/// `account` has the entries of `sections`.
Effects effects_of(const Sections& sections, const Account& account, const EffectOptions& options);

}  // namespace brokerscope::sim
