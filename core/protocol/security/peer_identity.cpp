#include "core/protocol/security/peer_identity.h"

#include "core/protocol/decoder.h"
#include "core/protocol/encoder.h"
#include "core/protocol/security/sasl_authenticate.h"

namespace brokerscope::core {

namespace {
constexpr std::string_view identity_marker = "brokerscope-peer-identity/1";
}  // namespace

Bytes encode_peer_identity(const PeerIdentity& identity) {
    ByteCounter counter;
    Encoder<ByteCounter>{counter, 0, true}.structure(identity);
    Bytes token = to_bytes(identity_marker);
    token.resize(identity_marker.size() + counter.count());
    ByteWriter writer{token.data() + identity_marker.size()};
    Encoder<ByteWriter>{writer, 0, true}.structure(identity);
    return encode_request(
        {.api_key = ApiKey::sasl_authenticate, .correlation_id = peer_identity_correlation_id},
        SaslAuthenticateRequest{SharedBytes(std::move(token))});
}

std::optional<PeerIdentity> decode_peer_identity(const SharedBytes& frame) {
    const auto request = decode_request<SaslAuthenticateRequest>(frame);
    if (!request || !as_text(request->body.auth_bytes.view()).starts_with(identity_marker))
        return std::nullopt;
    Decoder decoder{request->body.auth_bytes, identity_marker.size(), 0, true};
    PeerIdentity identity;
    decoder.structure(identity);
    decoder.finish();
    if (decoder.error()) return std::nullopt;
    return identity;
}

}  // namespace brokerscope::core
