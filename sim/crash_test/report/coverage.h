#pragma once
// What a search has not tested, in the user's language.

#include "sim/crash_test/search.h"
#include "sim/language/speech.h"

#include <string>
#include <vector>

namespace brokerscope::sim::crash_test {

/// Why the search cannot pass although no trial has failed. A sentence for each reason.
std::vector<std::string> describe_doubts(const SearchResult& result, const Speech& say);
/// What even a pass says nothing about. A phrase for each.
std::vector<std::string> describe_limits(const SearchResult& result, const Spec& spec);

}  // namespace brokerscope::sim::crash_test
