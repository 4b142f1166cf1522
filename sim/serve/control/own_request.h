#pragma once
// Typed requests from a server to its own brokers.

#include "core/protocol/message.h"
#include "sim/serve/server.h"

namespace brokerscope::sim {

/// Sends a request of the server itself; see Server::exchange.
template <class Request>
std::optional<core::ResponseOf<Request>> ask_broker(Server& server, std::size_t broker,
                                                    const Request& request, std::int16_t version) {
    const auto frame = server.exchange(
        broker,
        core::encode_request({Request::api, version, 1, std::string(own_client_id)}, request));
    if (!frame) return std::nullopt;
    auto response = core::decode_response<core::ResponseOf<Request>>(*frame, version);
    if (!response) return std::nullopt;
    return std::move(response->body);
}

}  // namespace brokerscope::sim
