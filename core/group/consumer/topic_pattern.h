#pragma once
// Subscriptions by a regular expression, which the coordinator of a consumer group resolves
// (KIP-848). The syntax is RE2's, and the whole name has to match.

#include <string>
#include <vector>

namespace brokerscope::core {

bool is_topic_pattern(const std::string& pattern);
/// Those of `topics` that `pattern` matches, in their order; none if it is no pattern.
std::vector<std::string> topics_matching(const std::string& pattern,
                                         std::vector<std::string> topics);

}  // namespace brokerscope::core
