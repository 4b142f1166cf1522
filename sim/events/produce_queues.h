#pragma once
// The Produce requests that have reached a broker, by connection.
//
// `batch.appended` does not name the request that it serves; `produce.handled` does, but later. A
// trigger cannot wait for it, so these queues tell which requests the broker can be serving now.

#include "core/trace/events.h"

#include <cstdint>
#include <deque>
#include <map>
#include <vector>

namespace brokerscope::sim {

class ProduceQueues {
public:
    struct Request {
        core::trace::Name client;
        std::int32_t correlation_id = 0;
    };

    void on_event(const core::trace::Event& event);
    /// The requests that can have caused `event` on its broker, the most likely first.
    std::vector<Request> candidates(const core::trace::Event& event) const;

private:
    struct Delivered {
        core::trace::EventId event;
        std::int32_t correlation_id = 0;
    };
    struct Connection {
        core::trace::Name client;
        std::deque<Delivered> requests;
        bool is_muted = false;  ///< its first request is handled and waits for the response
    };

    void advance(core::trace::Name broker, Request request, bool is_answered);

    std::map<core::trace::Name, std::map<core::trace::LinkId, Connection>> brokers_;
};

}  // namespace brokerscope::sim
