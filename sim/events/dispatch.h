#pragma once
// Cheap ways for a listener to skip events. A run has millions of events and a dozen listeners,
// each of which handles only a few kinds.

#include "core/trace/events.h"

#include <array>
#include <concepts>
#include <cstddef>
#include <utility>
#include <variant>

namespace brokerscope::sim {

/// Like `std::visit`, but does nothing for the kinds that `visitor` cannot be called with.
template <class Visitor>
void visit_handled(const core::trace::Payload& payload, Visitor visitor) {
    using core::trace::Payload;
    using Call = void (*)(const Payload&, Visitor&);
    static constexpr auto calls = []<class... Facts>(const std::variant<Facts...>*) {
        constexpr auto call_for = []<class Fact>(const Fact*) -> Call {
            if constexpr (std::invocable<Visitor&, const Fact&>)
                return [](const Payload& one, Visitor& visit) { visit(std::get<Fact>(one)); };
            else
                return nullptr;
        };
        return std::array<Call, sizeof...(Facts)>{call_for(static_cast<const Facts*>(nullptr))...};
    }(static_cast<const Payload*>(nullptr));
    if (const Call call = calls[payload.index()]) call(payload, visitor);
}

/// A message was sent or delivered: nearly all events of an idle cluster.
inline bool is_message_step(const core::trace::Payload& payload) {
    return std::holds_alternative<core::trace::MessageSent>(payload) ||
           std::holds_alternative<core::trace::MessageDelivered>(payload);
}

/// An application made, sent or processed a record: nearly all events of a busy cluster.
inline bool is_record_step(const core::trace::Payload& payload) {
    return std::holds_alternative<core::trace::RecordMade>(payload) ||
           std::holds_alternative<core::trace::RecordSent>(payload) ||
           std::holds_alternative<core::trace::RecordTaken>(payload) ||
           std::holds_alternative<core::trace::RecordEffect>(payload) ||
           std::holds_alternative<core::trace::RecordProcessed>(payload);
}

}  // namespace brokerscope::sim
