#include "core/broker/request_gate.h"

#include "core/authorizer/screening.h"
#include "core/protocol/security/sasl_authenticate.h"
#include "core/protocol/security/sasl_handshake.h"

#include <utility>

namespace brokerscope::core {

namespace {

/// A real exchange ends at the gateway, so for the broker it is over
/// (KafkaApis.handleSaslAuthenticateRequest).
void authenticate(const Request& request, RequestQueue& queue) {
    if (auto peer = decode_peer_identity(request.frame)) {
        queue.set_peer(request.id, *std::move(peer));
        RequestId to = request.id;
        to.is_exempt = true;
        queue.answer(to, SaslAuthenticateResponse{});
    } else if (queue.read<SaslAuthenticateRequest>(request)) {
        queue.answer(request.id,
                     SaslAuthenticateResponse{ErrorCode::illegal_sasl_state,
                                              "The connection is not in a SASL exchange"});
    }
}

bool apply_acls(Request& request, RequestQueue& queue, const Access& access,
                const BrokerConfig& config) {
    const RequestId& id = request.id;
    auto screening = screen_request(
        access, config, {id.api, id.version, id.correlation_id, {}},
        request.frame.slice(request.body_at, request.frame.size() - request.body_at));
    if (!screening) {
        queue.reject(id, screening.error());
        return false;
    }
    if (screening->denial) {
        const std::int32_t throttle_time_ms = queue.throttle(id, 0);
        queue.answer_bytes(id, screening->denial(throttle_time_ms), false);
        return false;
    }
    request.frame = std::move(screening->body);
    request.body_at = 0;
    request.may_use_topic = std::move(screening->may_use_topic);
    queue.amend_response(id, std::move(screening->amendment));
    return true;
}

}  // namespace

bool admit_request(Request& request, RequestQueue& queue, const BrokerOptions& options,
                   const MetadataImage& image) {
    const RequestId& id = request.id;
    if (id.api == ApiKey::sasl_authenticate) {
        authenticate(request, queue);
        return false;
    }
    if (id.api == ApiKey::sasl_handshake) {
        if (queue.read<SaslHandshakeRequest>(request))
            queue.answer(id, SaslHandshakeResponse{ErrorCode::illegal_sasl_state});
        return false;
    }
    if (!id.listener.starts_with(outside_listener) ||
        is_unrestricted(options.config, queue.peer(id)))
        return true;
    return apply_acls(request, queue,
                      {image, options.config, queue.peer(id), &options.authorizer_log},
                      options.config);
}

}  // namespace brokerscope::core
