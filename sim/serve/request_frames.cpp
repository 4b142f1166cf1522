#include "sim/serve/request_frames.h"

#include "core/base/varint.h"
#include "core/protocol/message.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace brokerscope::sim {

namespace {

constexpr std::size_t length_bytes = 4;
/// Memory is reserved for at most so many times the bytes that have arrived.
constexpr std::size_t trust = 4;
/// sasl.server.max.receive.size
constexpr std::size_t login_bytes_max = 512 << 10;
/// Decoding can take a hundred times the size of a request that consists of names.
constexpr std::size_t without_records_max = 4 << 20;

/// What speaks another protocol, by its first four bytes.
std::string_view stranger(core::BytesView first) {
    const std::string_view text = core::as_text(first);
    for (const std::string_view method : {"GET ", "POST", "HEAD", "PUT ", "OPTI", "DELE", "PRI "})
        if (text == method)
            return "it sent an HTTP request, but this port serves the Kafka protocol";
    if (text.starts_with("\x16\x03"))
        return "it uses TLS, but this server has no --tls for this port; set "
               "security.protocol=PLAINTEXT, or SASL_PLAINTEXT with --user";
    return {};
}

/// acks=0: nobody waits for an answer.
bool is_answered(const core::SharedBytes& frame,
                 const core::DecodedHeader<core::RequestHeader>& header) {
    if (header.header.api_key != core::ApiKey::produce) return true;
    core::BytesView rest = frame.view().subspan(header.body_at);
    constexpr std::int16_t first_flexible = 9;
    std::size_t skip = 0;  // the transactional id
    if (header.header.api_version >= first_flexible) {
        const auto length = core::load_unsigned_varint<std::uint64_t>(rest);
        if (!length) return true;
        skip = length.size + (length.value > 0 ? static_cast<std::size_t>(length.value - 1) : 0);
    } else if (header.header.api_version >= 3) {
        if (rest.size() < sizeof(std::int16_t)) return true;
        const auto length = core::load_big_endian<std::int16_t>(rest.data());
        skip = sizeof length + static_cast<std::size_t>(length > 0 ? length : 0);
    }
    if (rest.size() < skip || rest.size() - skip < sizeof(std::int16_t)) return true;
    return core::load_big_endian<std::int16_t>(rest.data() + skip) != 0;
}

std::string complaint(core::BytesView frame, core::Release release) {
    const auto head = core::peek_request_header(frame);
    if (!head) return "its request is too short to contain a header";
    const core::Api* api = core::find_api(head->api_key);

    if (api == nullptr)
        return fmt::format("unsupported API key {}", std::to_underlying(head->api_key));
    if (!api->has(head->api_version, release))
        return fmt::format("{} v{} is not supported; use v{} to v{}",
                           core::to_string(head->api_key), head->api_version, api->version_min,
                           api->version_max_in(release));
    return "its request header is malformed";
}

}  // namespace

void RequestFrames::add(core::BytesView bytes) {
    bytes_.erase(bytes_.begin(), bytes_.begin() + static_cast<std::ptrdiff_t>(read_));
    read_ = 0;
    const core::BytesView more = bytes.first(std::min(bytes.size(), size_ - frame_.size()));
    if (const std::size_t needed = frame_.size() + more.size(); needed > frame_.capacity())
        frame_.reserve(std::min(size_, needed * trust));
    frame_.insert(frame_.end(), more.begin(), more.end());
    bytes_.insert(bytes_.end(), bytes.begin() + static_cast<std::ptrdiff_t>(more.size()),
                  bytes.end());
}

std::size_t RequestFrames::pending_bytes() const {
    return (size_ > 0 ? length_bytes + frame_.size() : 0) + bytes_.size() - read_;
}

std::expected<std::optional<ReceivedRequest>, std::string> RequestFrames::next() {
    if (size_ == 0) {
        const core::BytesView rest = core::BytesView(bytes_).subspan(read_);
        if (rest.size() < length_bytes) return std::nullopt;
        const auto length = core::load_big_endian<std::int32_t>(rest.data());
        if (length <= 0 || std::cmp_greater(length, frame_max_)) {
            if (const std::string_view who = stranger(rest.first(length_bytes)); !who.empty())
                return std::unexpected(std::string(who));
            return std::unexpected(
                fmt::format("invalid request size of {} bytes; the maximum is {} "
                            "(socket.request.max.bytes)",
                            length, frame_max_));
        }
        if (is_before_login_ && std::cmp_greater(length, login_bytes_max)) {
            const std::string_view who = stranger(rest.first(length_bytes));
            return std::unexpected(
                std::string(who.empty() ? "it sent too much before its SASL login" : who));
        }
        size_ = static_cast<std::size_t>(length);
        const core::BytesView begun =
            rest.subspan(length_bytes).first(std::min(size_, rest.size() - length_bytes));
        frame_.reserve(std::min(size_, begun.size() * trust));
        frame_.assign(begun.begin(), begun.end());
        read_ += length_bytes + begun.size();
    }
    if (size_ > without_records_max && frame_.size() >= sizeof(std::int16_t) &&
        core::load_big_endian<std::int16_t>(frame_.data()) !=
            std::to_underlying(core::ApiKey::produce))
        return std::unexpected(
            fmt::format("its request has {} bytes, and only Produce may have more than {}", size_,
                        without_records_max));
    if (frame_.size() < size_) return std::nullopt;
    size_ = 0;
    ReceivedRequest request;
    request.frame = core::SharedBytes(std::exchange(frame_, {}));
    if (expects_tokens_) return request;
    const auto header = core::decode_request_header(request.frame, release_);
    if (!header) return std::unexpected(complaint(request.frame.view(), release_));
    request.client_id = header->header.client_id.value_or("");
    request.api = header->header.api_key;
    request.is_answered = is_answered(request.frame, *header);
    return request;
}

}  // namespace brokerscope::sim
