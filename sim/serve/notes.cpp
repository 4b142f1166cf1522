#include "sim/serve/notes.h"

#include "core/base/printable.h"

#include <fmt/format.h>

namespace brokerscope::sim {

void Notes::add(std::string_view kind, std::string_view line) {
    constexpr std::size_t lines_max = 1000;
    constexpr std::chrono::seconds repeat_after{10};
    const auto now = std::chrono::steady_clock::now();
    // Clients choose some of the kinds.
    if (by_kind_.size() >= lines_max && !by_kind_.contains(kind)) {
        std::erase_if(by_kind_,
                      [&](const auto& one) { return now - one.second.at >= repeat_after; });
        if (by_kind_.size() >= lines_max) return;
    }
    const auto [entry, is_first] = by_kind_.try_emplace(std::string(kind));
    Reported& last = entry->second;
    if (!is_first && now - last.at < repeat_after) {
        ++last.dropped;
        return;
    }
    std::string text = core::printable(line);
    if (last.dropped > 0) text += fmt::format(" ({} more since the last report)", last.dropped);
    last = {.at = now};
    if (lines_.size() < lines_max) lines_.push_back(std::move(text));
}

}  // namespace brokerscope::sim
