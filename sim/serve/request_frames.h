#pragma once
// Requests as they come out of a socket: four bytes of length, then the frame. Whoever writes is
// never trusted: a length is believed as far as the bytes behind it have come.

#include "core/base/api_key.h"
#include "core/base/bytes.h"
#include "core/base/releases.h"

#include <cstdint>
#include <expected>
#include <optional>
#include <string>

namespace brokerscope::sim {

struct ReceivedRequest {
    core::SharedBytes frame;  ///< without the length
    std::string client_id;
    core::ApiKey api = core::ApiKey::none;
    bool is_answered = true;  ///< false: a Produce with acks=0
};

/// Cuts one connection's bytes into requests.
class RequestFrames {
public:
    /// `frame_max`: socket.request.max.bytes.
    explicit RequestFrames(std::size_t frame_max, core::Release release = core::default_release)
        : frame_max_(frame_max), release_(release) {}

    /// Takes what has come.
    void add(core::BytesView bytes);
    /// The next whole request; nothing until more has come. Error: a sentence for whoever runs the
    /// program, after which its connection is of no use.
    std::expected<std::optional<ReceivedRequest>, std::string> next();
    /// While this is set, frames are SASL tokens without a header.
    void expect_tokens(bool expects) { expects_tokens_ = expects; }
    /// While this is set, a frame must be small.
    void set_before_login(bool is_before) { is_before_login_ = is_before; }
    std::size_t memory_bytes() const { return frame_.capacity() + bytes_.capacity(); }
    /// How many bytes have come behind the last request that `next` gave.
    std::size_t pending_bytes() const;

private:
    std::size_t frame_max_;
    core::Release release_;
    bool expects_tokens_ = false;
    bool is_before_login_ = false;
    core::Bytes bytes_;
    std::size_t read_ = 0;  ///< of `bytes_`
    core::Bytes frame_;     ///< that has begun to come; what is behind it lies in `bytes_`
    std::size_t size_ = 0;  ///< of that frame; 0: there is none
};

}  // namespace brokerscope::sim
