#include "sim/judge/invariant/blocked_flushes.h"

#include <fmt/format.h>

namespace brokerscope::sim {

bool BlockedFlushes::on_event(const trace::Event& event) {
    if (const auto* fired = std::get_if<trace::FaultFired>(&event.payload))
        if (names_.text(fired->action) == "disk.stall") stalls_.insert(event.id);
    if (stalls_.empty()) return false;
    if (std::holds_alternative<trace::FaultEnded>(event.payload)) stalls_.erase(event.cause);
    if (const auto* synced = std::get_if<trace::DiskSynced>(&event.payload))
        last_sync_ = {event.node, event.cause, synced->file};
    const auto* flushed = std::get_if<trace::LogFlushed>(&event.payload);
    if (flushed == nullptr) return false;
    const std::string directory =
        fmt::format("/{}-{}/", names_.text(flushed->partition.topic), flushed->partition.index);
    return last_sync_.node != event.node || last_sync_.cause != event.cause ||
           !fmt::format("/{}", names_.text(last_sync_.file)).contains(directory);
}

}  // namespace brokerscope::sim
