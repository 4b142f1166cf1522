// What real consumers said to a coordinator, and what they took for an answer
// (tests/vectors/group-captures.txt).

#include "core/protocol/groups/consumer_protocol.h"
#include "core/protocol/messages.h"
#include "tests/support/paths.h"

#include <gtest/gtest.h>

#include <fstream>

namespace brokerscope::core {
namespace {

struct Capture {
    std::string client, api, kind;
    std::int16_t version = 0;
    SharedBytes frame;
};

Bytes from_hex(const std::string& hex) {
    Bytes bytes;
    for (std::size_t i = 0; i < hex.size(); i += 2)
        bytes.push_back(static_cast<std::byte>(std::stoi(hex.substr(i, 2), nullptr, 16)));
    return bytes;
}

std::vector<Capture> captures() {
    std::ifstream file{source_path("tests/vectors/group-captures.txt")};
    std::vector<Capture> captures;
    Capture next;
    for (std::string hex; file >> next.client >> next.api >> next.version >> next.kind >> hex;) {
        next.frame = SharedBytes{from_hex(hex)};
        captures.push_back(next);
    }
    return captures;
}

template <class Request>
std::vector<Request> requests(const std::string& client) {
    std::vector<Request> found;
    for (const Capture& capture : captures())
        if (capture.client == client && capture.kind == "request" &&
            capture.api == to_string(Request::api))
            found.push_back(decode_request<Request>(capture.frame)->body);
    return found;
}

TEST(GroupCaptures, are_read_and_written_back_byte_by_byte) {
    int compared = 0;
    for (const Capture& capture : captures())
        for_each_message([&]<class Request, class Response>(std::type_identity<Request>,
                                                            std::type_identity<Response>) {
            if (to_string(Request::api) != capture.api) return;
            SCOPED_TRACE(capture.client + " " + capture.api + " " + capture.kind);
            ++compared;
            const Bytes frame{capture.frame.view().begin(), capture.frame.view().end()};
            if (capture.kind == "request") {
                const auto read = decode_request<Request>(capture.frame);
                ASSERT_TRUE(read.has_value()) << to_string(read.error().reason);
                EXPECT_EQ(read->header.api_version, capture.version);
                EXPECT_EQ(encode_request(read->header, read->body), frame);
            } else {
                const auto read = decode_response<Response>(capture.frame, capture.version);
                ASSERT_TRUE(read.has_value()) << to_string(read.error().reason);
                EXPECT_EQ(encode_response(read->header, read->body, capture.version), frame);
            }
        });
    EXPECT_EQ(compared, 54);
}

TEST(GroupCaptures, of_subscriptions_and_assignments_too) {
    const auto version_of = [](const SharedBytes& bytes) {
        return load_big_endian<std::int16_t>(bytes.data());
    };
    for (const std::string client : {"kcat", "kcat-cooperative", "python"}) {
        SCOPED_TRACE(client);
        for (const JoinGroupRequest& join : requests<JoinGroupRequest>(client))
            for (const auto& protocol : join.protocols) {
                const auto read = decode_subscription(protocol.metadata);
                ASSERT_TRUE(read.has_value());
                EXPECT_EQ(read->topics, std::vector<std::string>{"orders"});
                const Bytes again = encode_subscription(*read, version_of(protocol.metadata));
                EXPECT_EQ(SharedBytes{again}, protocol.metadata);
            }
        for (const SyncGroupRequest& sync : requests<SyncGroupRequest>(client))
            for (const auto& part : sync.assignments) {
                const auto read = decode_assignment(part.assignment);
                ASSERT_TRUE(read.has_value());
                const Bytes again = encode_assignment(*read, version_of(part.assignment));
                EXPECT_EQ(SharedBytes{again}, part.assignment);
            }
    }
}

TEST(GroupCaptures, kcat_joins_asks_again_with_its_id_and_assigns_for_all) {
    const auto joins = requests<JoinGroupRequest>("kcat");
    ASSERT_EQ(joins.size(), 2u);
    EXPECT_EQ(joins[0].group_id, "shop");
    EXPECT_EQ(joins[0].session_timeout_ms, 6'000);
    EXPECT_EQ(joins[0].rebalance_timeout_ms, 300'000);
    EXPECT_EQ(joins[0].member_id, "");
    EXPECT_EQ(joins[0].protocol_type, "consumer");
    ASSERT_EQ(joins[0].protocols.size(), 2u);
    EXPECT_EQ(joins[0].protocols[0].name, "range");
    EXPECT_EQ(joins[0].protocols[1].name, "roundrobin");
    EXPECT_EQ(joins[1].member_id, "kcat-1");

    const SyncGroupRequest sync = requests<SyncGroupRequest>("kcat").at(0);
    EXPECT_EQ(sync.generation_id, 1);
    ASSERT_EQ(sync.assignments.size(), 2u);
    EXPECT_EQ(sync.assignments[0].member_id, "kcat-1");
    EXPECT_EQ(decode_assignment(sync.assignments[0].assignment)->assigned_partitions,
              (std::vector<TopicPartitions>{{"orders", {1}}}));
    EXPECT_EQ(decode_assignment(sync.assignments[1].assignment)->assigned_partitions,
              (std::vector<TopicPartitions>{{"orders", {0}}}));

    const OffsetCommitRequest commit = requests<OffsetCommitRequest>("kcat").at(0);
    EXPECT_EQ(commit.generation_id_or_member_epoch, 1);
    EXPECT_EQ(commit.topics.at(0).name, "orders");
    EXPECT_EQ(commit.topics[0].partitions.at(0).partition_index, 1);
    EXPECT_EQ(commit.topics[0].partitions[0].committed_offset, 3);
    EXPECT_EQ(requests<LeaveGroupRequest>("kcat").at(0).member_id, "kcat-1");
}

TEST(GroupCaptures, a_cooperative_member_says_what_it_keeps) {
    const auto joins = requests<JoinGroupRequest>("kcat-cooperative");
    ASSERT_EQ(joins.size(), 4u);
    EXPECT_EQ(joins[2].group_instance_id, "till-1");
    const auto subscription = decode_subscription(joins[2].protocols.at(0).metadata);
    EXPECT_EQ(subscription->owned_partitions, (std::vector<TopicPartitions>{{"orders", {1}}}));
}

}  // namespace
}  // namespace brokerscope::core
