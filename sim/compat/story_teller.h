#pragma once
// Kept for programs written against release 0.1.0. Use `explain`.

#include "sim/compat/record_story.h"

namespace brokerscope::sim {

/// `tell_records` as a class.
class StoryTeller {
public:
    StoryTeller(const Explainable& what, const std::vector<RecordId>& records,
                std::string_view language)
        : story_(tell_records(what, records, language)) {}
    RecordStory tell() { return story_; }

private:
    RecordStory story_;
};

}  // namespace brokerscope::sim
