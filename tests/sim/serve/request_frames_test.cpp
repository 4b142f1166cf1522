// What comes out of a socket: any cut gives the same requests, and nonsense is named.

#include "sim/serve/request_frames.h"
#include "core/base/random.h"
#include "core/protocol/api_versions.h"
#include "core/protocol/partitions/produce.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace brokerscope::sim {
namespace {

constexpr std::size_t frame_max = 1 << 20;

core::Bytes on_the_wire(const core::Bytes& frame) {
    core::Bytes bytes(4);
    core::store_big_endian(bytes.data(), static_cast<std::int32_t>(frame.size()));
    bytes.insert(bytes.end(), frame.begin(), frame.end());
    return bytes;
}

core::Bytes api_versions(std::int32_t correlation_id) {
    return on_the_wire(
        core::encode_request(core::RequestHeader{.api_key = core::ApiKey::api_versions,
                                                 .api_version = 0,
                                                 .correlation_id = correlation_id,
                                                 .client_id = "my-app"},
                             core::ApiVersionsRequest{}));
}

core::Bytes produce(std::int16_t version, std::int16_t acks,
                    const std::optional<std::string>& transaction) {
    return on_the_wire(core::encode_request(
        core::RequestHeader{
            .api_key = core::ApiKey::produce, .api_version = version, .client_id = "my-app"},
        core::ProduceRequest{.transactional_id = transaction, .acks = acks}));
}

std::string complaint_about(std::string_view text) {
    RequestFrames frames(frame_max);
    frames.add(core::as_bytes(text));
    const auto next = frames.next();
    return next ? "" : next.error();
}

TEST(RequestFrames, are_the_same_however_their_bytes_are_cut) {
    core::Bytes all;
    for (std::int32_t i = 0; i < 20; ++i) {
        const core::Bytes one = api_versions(i);
        all.insert(all.end(), one.begin(), one.end());
    }
    core::RandomStream random = core::RandomStream::named(1, "cuts");
    for (int round = 0; round < 100; ++round) {
        RequestFrames frames(frame_max);
        std::vector<std::int32_t> seen;
        for (std::size_t at = 0; at < all.size();) {
            const std::size_t size = std::min<std::size_t>(1 + random.below(90), all.size() - at);
            frames.add(core::BytesView(all).subspan(at, size));
            at += size;
            while (true) {
                const auto next = frames.next();
                ASSERT_TRUE(next.has_value()) << next.error();
                if (!*next) break;
                EXPECT_EQ((*next)->client_id, "my-app");
                seen.push_back(core::peek_request_header((*next)->frame.view())->correlation_id);
            }
        }
        ASSERT_EQ(seen.size(), 20u);
        for (std::int32_t i = 0; i < 20; ++i) EXPECT_EQ(seen[static_cast<std::size_t>(i)], i);
    }
}

TEST(RequestFrames, know_which_request_nobody_answers) {
    for (const std::int16_t version : std::initializer_list<std::int16_t>{3, 8, 9, 12}) {
        for (const std::optional<std::string>& transaction :
             {std::optional<std::string>(), std::optional<std::string>("payments")}) {
            for (const std::int16_t acks : std::initializer_list<std::int16_t>{0, 1, -1}) {
                RequestFrames frames(frame_max);
                frames.add(produce(version, acks, transaction));
                const auto next = frames.next();
                ASSERT_TRUE(next.has_value() && next->has_value());
                EXPECT_EQ((*next)->is_answered, acks != 0) << "version " << version;
            }
        }
    }
}

TEST(RequestFrames, name_what_speaks_another_protocol) {
    EXPECT_NE(complaint_about("GET / HTTP/1.1\r\n\r\n").find("HTTP"), std::string::npos);
    EXPECT_NE(complaint_about({"\x16\x03\x01\x02\x00\x01\x00\x01", 8}).find("PLAINTEXT"),
              std::string::npos);
}

TEST(RequestFrames, believe_no_length_and_no_header) {
    EXPECT_NE(complaint_about({"\x7f\xff\xff\xff", 4}).find("socket.request.max.bytes"),
              std::string::npos);
    EXPECT_NE(complaint_about({"\xff\xff\xff\xff", 4}), "");
    EXPECT_NE(complaint_about({"\0\0\0\x02\0\0", 6}), "");
    EXPECT_NE(complaint_about({"\0\0\0\x0a\x03\xe7\0\0\0\0\0\0\xff\xff", 14}), "");
}

}  // namespace
}  // namespace brokerscope::sim
