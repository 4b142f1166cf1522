// Which records a batch holds, in words: `shop/1–3, till/7`.

#include "sim/picture/scene/sentences/event_sentence.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

namespace brokerscope::sim::scene {

std::string records_of(trace::ContentHash content, std::int32_t index, std::int32_t count,
                       const Teller& teller) {
    std::string text;
    std::optional<RecordId> first;
    std::int64_t length = 0;
    const auto close = [&] {
        if (!first) return;
        text += text.empty() ? "" : ", ";
        text += to_string(*first, teller.names);
        if (length > 1) text += fmt::format("–{}", first->number.value + length - 1);
    };
    constexpr std::int32_t looked_at_max = 1'000;
    for (std::int32_t i = index; i < index + std::min(count, looked_at_max); ++i) {
        const auto record = teller.index.record_at(content, i);
        if (!record) return {};
        if (first && record->client == first->client && record->number == first->number + length) {
            ++length;
            continue;
        }
        close();
        first = record;
        length = 1;
    }
    close();
    return text;
}

}  // namespace brokerscope::sim::scene
