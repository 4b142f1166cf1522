#include "sim/world/fault/consequences.h"

#include <algorithm>

namespace brokerscope::sim {

namespace trace = core::trace;

namespace {

/// Messages on their way and the fault's own marks change no state.
bool is_state(const trace::Event& event) {
    const std::string_view kind = trace::kind_of(event.payload);
    return !kind.starts_with("message.") && !kind.starts_with("fault.");
}

}  // namespace

void Consequences::seed(std::int32_t fault, trace::EventId event) {
    const auto index = static_cast<std::size_t>(fault);
    if (index >= rows_.size()) rows_.resize(index + 1);
    Row& row = rows_[index];
    if (row.first || row.descendants.size() >= descendants_max) return;
    if (row.descendants.empty()) ++open_;
    followed_.insert(event);
    const auto where = std::ranges::lower_bound(row.descendants, event);
    if (where == row.descendants.end() || *where != event) row.descendants.insert(where, event);
}

void Consequences::on_event(const trace::Event& event) {
    if (const auto* phase = std::get_if<trace::RunPhase>(&event.payload);
        phase != nullptr && phase->phase == trace::Phase::settle)
        settling_ = event.time;
    if (const auto* ended = std::get_if<trace::FaultEnded>(&event.payload);
        ended != nullptr && event.time == settling_)
        lifted_.insert(ended->fault);
    if (open_ == 0 || !followed_.contains(event.cause)) return;
    for (Row& row : rows_) {
        if (row.first || row.descendants.empty()) continue;
        if (!std::ranges::binary_search(row.descendants, event.cause)) continue;
        if (is_state(event)) {
            row.first = event.id;
            row.descendants.clear();
            --open_;
        } else if (row.descendants.size() < descendants_max) {
            row.descendants.push_back(event.id);
            followed_.insert(event.id);
        }
    }
}

std::optional<trace::EventId> Consequences::first(std::int32_t fault) const {
    const auto index = static_cast<std::size_t>(fault);
    return index < rows_.size() ? rows_[index].first : std::nullopt;
}

}  // namespace brokerscope::sim
