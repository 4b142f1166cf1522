#pragma once
// The account and the named guarantees in words, for the terminal, JSON and the GUI.

#include "sim/judge/verdict/report.h"

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

/// `100 orders: 18 charged once, 82 removed by compaction before billing read them`, for each
/// entry. With more than `lines_max` entries, those with only `once` are omitted first, and a last
/// line counts the rest.
std::vector<std::string> account_lines(const Account& account, std::string_view language,
                                       std::size_t lines_max);

/// Why the guarantee was violated or not judged. If it held: what that result does not cover, which
/// can be nothing.
std::string guarantee_reason(const GuaranteeRow& row, const Account& account,
                             std::string_view language);
/// Its status, followed by that reason.
std::string guarantee_text(const GuaranteeRow& row, const Account& account,
                           std::string_view language);

}  // namespace brokerscope::sim
