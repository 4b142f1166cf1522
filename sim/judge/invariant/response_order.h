#pragma once
// Part of I-pid: on one connection, a broker responds to Produce requests in the order in which
// they arrived, and skips none. A producer relies on that to match responses to its batches.

#include "core/trace/events.h"

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace brokerscope::sim {

namespace trace = core::trace;

class ResponseOrder {
public:
    explicit ResponseOrder(const trace::NameTable& names) : names_(names) {}

    /// What this event shows to be wrong, as a sentence.
    std::optional<std::string> on_event(const trace::Event& event);

private:
    /// The Produce requests from one client to one broker, on their latest connection.
    struct Exchange {
        trace::LinkId connection;
        /// Correlation IDs without a response. Those of a client's previous process are not here.
        std::deque<std::int32_t> pending;
        std::vector<std::int32_t> due;  ///< responses that are decided, but not sent
    };

    const trace::NameTable& names_;
    std::map<std::pair<trace::Name, trace::Name>, Exchange> exchanges_;  ///< by broker and client
};

}  // namespace brokerscope::sim
