#pragma once
// What went wrong, in words.

#include "sim/explain/example.h"
#include "sim/explain/text/words.h"

namespace brokerscope::sim::narrative {

/// One statement without a final period. A violation is told through `seen`, if that has a record.
std::string harm_text(const cause::Harm& harm, const cause::Outcome& outcome,
                      const CheckRow::Seen& seen, const Words& words);
/// A value of the harm, with its unit.
std::string amount_text(const cause::Harm& harm, std::int64_t value);
/// `3 duplicates in the log`.
std::string counted_text(const cause::Harm& harm, std::int64_t value, const Words& words);
/// For a run that has nothing of what `check` asks for.
std::string no_harm_text(const Report& report, std::string_view check, const Words& words);
/// How this very record violates `check`; empty if it does not, or if only a witness could say.
std::string record_harm_text(std::string_view check, const std::string& record,
                             const Report& report, const Words& words);
/// What became of a record.
std::string life_text(Moments life, const std::string& record, const Words& words);

}  // namespace brokerscope::sim::narrative
