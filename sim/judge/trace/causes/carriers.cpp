#include "sim/judge/trace/causes/carriers.h"

#include <algorithm>

namespace brokerscope::sim {

std::vector<trace::MessageId> messages_of(RecordId record, const TraceIndex& index,
                                          TraceReader& reader) {
    std::vector<trace::MessageId> messages;
    const std::vector<Place> life = index.life_of(record);
    const auto carries = [&](const InEdge& edge) {
        return (edge.kind == JoinKind::requested || edge.kind == JoinKind::replied) &&
               std::ranges::binary_search(life, edge.from);
    };
    const std::size_t first = life.empty() ? index.size() : life.front();
    for (std::size_t place = first; place < index.size(); ++place) {
        if (!std::ranges::any_of(index.in_edges(static_cast<Place>(place)), carries)) continue;
        if (const auto* sent = std::get_if<trace::MessageSent>(&reader.at(place).payload))
            messages.push_back(sent->message);
    }
    return messages;
}

}  // namespace brokerscope::sim
