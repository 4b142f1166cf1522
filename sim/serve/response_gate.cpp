#include "sim/serve/response_gate.h"

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

namespace {

constexpr core::Duration replication_wait_max = core::milliseconds(200);

}  // namespace

/// A real client's acknowledgments are traced just before its response is passed on.
void ResponseGate::on_event(const core::trace::Event& event) {
    if (const auto* moved = std::get_if<core::trace::HwAdvanced>(&event.payload)) {
        if (moved->role == core::trace::Role::leader)
            high_watermarks_[moved->partition] = moved->hw;
    } else if (const auto* led = std::get_if<core::trace::LeaderStarted>(&event.payload)) {
        high_watermarks_[led->partition] = led->hw;
    } else if (const auto* acked = std::get_if<core::trace::BatchAcknowledged>(&event.payload)) {
        const core::Offset end = acked->base_offset + acked->count;
        if (acked->base_offset < core::Offset{0} || end <= high_watermarks_[acked->partition])
            return;
        coming_.awaited[acked->partition] = end;
        coming_.deadline = event.time + replication_wait_max;
    }
}

void ResponseGate::on_answer(GuestLink link, const core::SharedBytes& frame) {
    if (coming_.awaited.empty() && !held_.contains(link)) return next_.on_answer(link, frame);
    coming_.frame = frame;
    held_[link].push_back(std::exchange(coming_, {}));
}

void ResponseGate::on_gone(GuestLink link) {
    if (held_.contains(link))
        held_[link].emplace_back();
    else
        next_.on_gone(link);
}

void ResponseGate::release(core::Instant now) {
    const auto is_due = [&](const Held& held) {
        return now >= held.deadline || std::ranges::all_of(held.awaited, [&](const auto& one) {
                   return one.second <= high_watermarks_[one.first];
               });
    };
    for (auto& [link, queue] : held_)
        for (; !queue.empty() && is_due(queue.front()); queue.pop_front()) {
            if (const auto& frame = queue.front().frame)
                next_.on_answer(link, *frame);
            else
                next_.on_gone(link);
        }
    std::erase_if(held_, [](const auto& entry) { return entry.second.empty(); });
}

}  // namespace brokerscope::sim
