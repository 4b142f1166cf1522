#pragma once
// The verdict on records. A record passes if it was processed once, if its guarantee permits what
// happened to it, or if an expectation accepts that very record. Anything else fails, or is not
// judged. docs/reference/checks.md has the table.

#include "sim/judge/verdict/acceptances.h"

#include <span>

namespace brokerscope::sim {

struct RecordRule {
    std::string_view what;  ///< happened to the record, as the manual says it
    std::vector<RecordEnd> ends;
    EffectEntry::Flaw::Kind kind;
    std::vector<scenario::Guarantee> permitted_by;  ///< besides `none`
    std::vector<std::string_view> accepted_by;      ///< keys of `expect`, the most specific first
    Status otherwise = Status::violated;
};

std::span<const RecordRule> record_rules();
/// Null if the records were meant to end so, as in an abort that their application chose.
const RecordRule* rule_for(const EffectEntry::Flaw& flaw);

/// Does the guarantee rule this out? One about order says nothing about delivery, and the reverse.
bool is_asked_by(const RecordRule& rule, scenario::Guarantee guarantee);

struct RecordVerdict {
    Status status = Status::held;
    CountedRecords records = {};             ///< those that do not pass
    std::set<std::string> accepted_by = {};  ///< the keys of `expect` that accept the others
};

RecordVerdict judge_records(const EffectEntry& effect, const EffectEntry::Flaw& flaw,
                            scenario::Guarantee guarantee, const Acceptances& acceptances);

}  // namespace brokerscope::sim
