#include "sim/screen/viewer/branch_marks.h"

#include <algorithm>

namespace brokerscope::sim {

void BranchMarks::note(std::span<const Branch> branches, std::size_t current,
                       const Playhead& playhead, std::string_view language) {
    seen_.resize(branches.size());
    Seen& seen = seen_.at(current);
    if (seen.recording != playhead.shared())
        seen = {playhead.shared(), std::make_unique<RunMarks>(playhead.recording(), language)};
    seen.reached = std::max(seen.reached, playhead.furthest());
}

scene::TimelineState BranchMarks::timeline(std::span<const Branch> branches, std::size_t current,
                                           const Playhead& playhead, Future future,
                                           bool shows_all) {
    Seen& seen = seen_.at(current);
    scene::TimelineState state = seen.all->timeline(playhead, future, seen.reached);
    seen.marks = state.marks;
    if (!shows_all) return state;
    const core::Instant reached = state.horizon;
    state.current = current;
    state.marks.clear();
    for (const Branch& branch : branches) {
        const std::size_t i = state.branches.size();
        state.branches.push_back(
            {branch.name,
             {},
             branch.from,
             i == current ? reached : std::max(branch.from, seen_[i].reached)});
        if (branch.parent >= 0)
            state.branches.back().parent = static_cast<std::size_t>(branch.parent);
        state.horizon = std::max(state.horizon, state.branches.back().reached);
        for (const scene::TimelineMark& mark : seen_[i].marks)
            if (mark.time >= branch.from) state.marks.emplace_back(mark).branch = i;
    }
    return state;
}

}  // namespace brokerscope::sim
