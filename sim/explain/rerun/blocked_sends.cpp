#include "sim/explain/rerun/blocked_sends.h"

#include <algorithm>
#include <numeric>
#include <variant>

namespace brokerscope::sim::cause {

namespace {

/// When an application was scheduled to have sent `count` records, but no later than `now`.
core::Instant scheduled_time(const std::vector<scenario::Send>& sends, std::int64_t count,
                             core::Instant now) {
    const auto is_too_early = [&](std::int64_t time) {
        std::int64_t missing = count;
        for (const scenario::Send& send : sends) {
            const std::int64_t elapsed =
                (send.to ? std::min(time, send.to->ns - 1) : time) - send.start.ns;
            if (elapsed < 0) continue;
            missing -= std::min({missing, send.count,
                                 send.every.ns == 0 ? send.count : (elapsed / send.every.ns) + 1});
        }
        return missing > 0;
    };
    std::int64_t low = 0, high = now.ns;
    while (low < high) {
        const std::int64_t middle = std::midpoint(low, high);
        if (is_too_early(middle))
            low = middle + 1;
        else
            high = middle;
    }
    return core::Instant{high};
}

template <class... Facts>
bool holds_any(const core::trace::Event& event) {
    return (std::holds_alternative<Facts>(event.payload) || ...);
}

}  // namespace

void BlockedSends::on_event(const core::trace::Event& event) {
    using namespace core::trace;
    if (const auto* message = std::get_if<MessageDelivered>(&event.payload)) {
        if (message->api == core::ApiKey::metadata && message->kind == core::trace::Kind::response)
            senders_[message->to].unblocked = event.time;
    } else if (holds_any<TxnEnded, ProducerIdentified>(event)) {
        senders_[event.node].unblocked = event.time;
    } else if (holds_any<NodeStarted>(event)) {
        senders_[event.node].started = event.time;
    } else if (holds_any<RecordSent, RecordRefused, BatchAcknowledged, BatchFailed, TxnEnding,
                         NodeResumed>(event)) {
        Sender& sender = senders_[event.node];
        sender.active = event.time;
        sender.has_sent |= holds_any<RecordSent>(event);
    }
}

std::optional<core::Instant> BlockedSends::waiting_since(core::trace::Name node,
                                                         const scenario::ProducerSpec& producer,
                                                         core::trace::RecordNumber record,
                                                         core::Instant now) const {
    const auto found = senders_.find(node);
    if (found == senders_.end()) return std::nullopt;
    const Sender& sender = found->second;
    if (!sender.has_sent && producer.database.empty()) {
        const core::Instant due = std::max(sender.started, scheduled_time(producer.send, 1, now));
        return now - due > core::milliseconds(100) ? std::optional(due) : std::nullopt;
    }
    // An application can also be late for its own reasons, such as a slow clock. An outbox relay
    // continues only with its next scan.
    core::Duration slack = core::seconds(1);
    for (const scenario::DatabaseSpec& table : producer.database)
        slack = std::max(slack, table.relay_every);
    const core::Duration reaction = producer.database.empty() ? core::milliseconds(1) : slack;
    if (sender.unblocked > now || now - sender.unblocked > reaction) return std::nullopt;
    const core::Instant due =
        std::max({sender.started, sender.active, scheduled_time(producer.send, record.value, now)});
    return sender.unblocked - due > slack ? std::optional(due) : std::nullopt;
}

}  // namespace brokerscope::sim::cause
