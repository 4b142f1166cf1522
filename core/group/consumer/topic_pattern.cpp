#include "core/group/consumer/topic_pattern.h"

#include <re2/re2.h>

namespace brokerscope::core {

bool is_topic_pattern(const std::string& pattern) { return RE2(pattern, RE2::Quiet).ok(); }

std::vector<std::string> topics_matching(const std::string& pattern,
                                         std::vector<std::string> topics) {
    const RE2 compiled(pattern, RE2::Quiet);
    std::erase_if(topics, [&](const std::string& name) { return !RE2::FullMatch(name, compiled); });
    return topics;
}

}  // namespace brokerscope::core
