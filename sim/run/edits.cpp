#include "sim/run/edits.h"

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

Edits::Edits(World& world, std::vector<OuterAct> acts) : world_(world), acts_(std::move(acts)) {
    std::ranges::stable_sort(acts_, {}, &OuterAct::at);
    schedule(0);
}

void Edits::schedule(std::size_t index) {
    if (index == acts_.size()) return;
    world_.at(std::max(acts_[index].at, world_.now()), Rank::edit, [this, index] {
        acts_[index].act();
        schedule(index + 1);
    });
}

}  // namespace brokerscope::sim
