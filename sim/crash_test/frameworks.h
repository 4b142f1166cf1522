#pragma once
// Fixes in the terms of the framework that a program uses. docs/guides/crash-test.md has the
// sources.

#include "sim/crash_test/outcome.h"
#include "sim/language/speech.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace brokerscope::sim::crash_test {

enum class Remedy : std::uint8_t { none, commit_later, check_sends };

/// Recognizes it by the client IDs, the library's name in ApiVersions, the start command, and the
/// beginning of the output in the trial's `folder`. Empty if it is not in the table.
std::string_view find_framework(const Spec& spec, const Outcome& outcome,
                                const std::string& folder);

/// Empty if the table has none.
std::string advice_for(std::string_view framework, Remedy remedy, const Speech& say);

}  // namespace brokerscope::sim::crash_test
