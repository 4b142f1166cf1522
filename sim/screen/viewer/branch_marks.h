#pragma once
// The timeline of a document with several branches. Each shows only as far as it has been played.

#include "sim/screen/document/branches.h"
#include "sim/screen/playback/marks.h"

namespace brokerscope::sim {

class BranchMarks {
public:
    /// Call whenever the playhead has moved. It is on the branch `current`.
    void note(std::span<const Branch> branches, std::size_t current, const Playhead& playhead,
              std::string_view language);
    /// Pre: `note` has been called with these. `shows_all`: with a row for each branch.
    scene::TimelineState timeline(std::span<const Branch> branches, std::size_t current,
                                  const Playhead& playhead, Future future, bool shows_all);

private:
    struct Seen {
        std::shared_ptr<const Recording> recording;
        std::unique_ptr<RunMarks> all;
        core::Instant reached = {};
        std::vector<scene::TimelineMark> marks = {};
    };
    std::vector<Seen> seen_;  // by branch
};

}  // namespace brokerscope::sim
