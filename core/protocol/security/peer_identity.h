#pragma once
// How a gateway that ends TLS and SASL tells a broker who is on a connection, as the PROXY protocol
// does. The frame is a SaslAuthenticate request, so every reader of traces can decode it. The
// broker responds with success, and applies the identity to the later requests of the connection.
//
// The broker believes it. A gateway must never forward a client's frame that decodes as an
// identity.

#include "core/base/bytes.h"
#include "core/protocol/codec.h"

#include <optional>
#include <string>

namespace brokerscope::core {

/// The defaults describe a connection without such a frame.
struct PeerIdentity {
    WIRE_FIELDS(PeerIdentity,
        (std::string, principal, every, "User:ANONYMOUS")
        (std::string, host, every, "127.0.0.1")
        (bool, is_trusted)  ///< the server's own requests, which are a super user's
    )
};

/// Of the frame and of its response. Clients count upward from 0.
inline constexpr std::int32_t peer_identity_correlation_id = -2;

/// A whole request, without the length prefix.
Bytes encode_peer_identity(const PeerIdentity& identity);
/// Nothing for any other frame.
std::optional<PeerIdentity> decode_peer_identity(const SharedBytes& frame);

}  // namespace brokerscope::core
