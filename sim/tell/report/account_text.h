#pragma once
// The account and the named guarantees in words, for the terminal, JSON and the GUI.

#include "sim/judge/verdict/report.h"

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

/// `100 orders: 18 charged once, 82 removed by compaction before billing read them`, for each
/// entry. An effect that several readers share has one line for all of them, and a note. With more
/// than `lines_max` such lines, those with only `once` are omitted first, and a last line counts
/// the rest.
std::vector<std::string> account_lines(const Account& account, const Effects& effects,
                                       std::string_view language, std::size_t lines_max);

/// The line for one entry of `account`, as if it were the only one for its topic.
std::string account_line(const AccountEntry& entry, const Account& account, const Effects& effects,
                         std::string_view language);

enum class Tense : std::uint8_t { past, present };
/// `charged` or `charges`. For an effect that is no known verb: `processed` or `processes`.
std::string effect_verb(std::string_view effect, Tense tense, std::string_view language);

/// `charged once`, of `count` records.
std::string end_text(const AccountEntry& entry, RecordEnd end, std::int64_t count,
                     std::string_view language);

/// Why the guarantee was violated or not judged. If it held: what that result does not cover, which
/// can be nothing.
std::string guarantee_reason(const GuaranteeRow& row, const Account& account,
                             std::string_view language);
/// Its status, followed by that reason.
std::string guarantee_text(const GuaranteeRow& row, const Account& account,
                           std::string_view language);

/// `To accept that, add failed: 98 to expect.`; empty without lines.
std::string accepting_text(const std::vector<AcceptingLine>& lines, std::string_view language);

}  // namespace brokerscope::sim
