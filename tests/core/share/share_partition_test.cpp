// What the comparison with Kafka cannot arrange: failed writes, exact times, and many inputs.
#include "core/share/share_partition.h"
#include "core/assignor/simple.h"
#include "core/base/random.h"
#include "core/share/state_batches.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace brokerscope::core {

namespace {

class SilentTracer final : public Tracer {
public:
    void emit(const trace::Payload&) override {}
    trace::Name intern(std::string_view) override { return {}; }
};

class SharePartitionTest : public testing::Test {
protected:
    std::vector<AcquiredRecords> acquire(const ShareMember& member,
                                         const std::vector<ShareLogBatch>& log = {{0, 4}}) {
        return partition.acquire({member, 500, 500}, log, Instant{});
    }
    auto acknowledge(const ShareMember& member, std::int64_t first, std::int64_t last,
                     AcknowledgeType type, Duration at = {}) {
        return partition.acknowledge(
            member, std::vector<AcknowledgementBatch>{{first, last, {std::to_underlying(type)}}},
            Instant{} + at);
    }

    const ShareMember alice{trace::Name{1}, {}}, bob{trace::Name{2}, {}};
    SilentTracer tracer;
    SharePartition partition{tracer, {.start_offset = Offset{0}}, {}};
};

using testing::ElementsAre;

TEST_F(SharePartitionTest, a_release_that_is_not_stored_leaves_the_lock_until_it_expires) {
    acquire(alice);
    const auto write = acknowledge(alice, 0, 3, AcknowledgeType::release).value();
    EXPECT_TRUE(acquire(bob).empty());
    EXPECT_TRUE(partition.expire(Instant{} + seconds(31)).empty());
    partition.complete(write, false);
    EXPECT_TRUE(acquire(bob).empty());
    EXPECT_THAT(partition.expire(Instant{} + seconds(31)), ElementsAre(StateBatch{0, 3, 0, 1}));
    EXPECT_THAT(acquire(bob), ElementsAre(AcquiredRecords{0, 3, 2}));
}

TEST_F(SharePartitionTest, a_renewal_extends_only_its_own_records) {
    acquire(alice);
    EXPECT_TRUE(acknowledge(alice, 1, 1, AcknowledgeType::renew, seconds(20)).value().empty());
    partition.expire(Instant{} + seconds(30));
    EXPECT_EQ(partition.due(), Instant{} + seconds(50));
    EXPECT_THAT(acquire(bob), ElementsAre(AcquiredRecords{0, 0, 2}, AcquiredRecords{2, 3, 2}));
}

TEST_F(SharePartitionTest, compacted_and_aborted_offsets_do_not_fill_the_window) {
    constexpr std::int64_t far = 5'000'000'000;
    EXPECT_TRUE(acquire(alice, {{far, far + 3'000, true}}).empty());
    EXPECT_EQ(partition.next_offset(), far + 3'000);
}

TEST(StateBatches, each_offset_gets_its_highest_count_and_then_its_latest_state) {
    RandomStream random{1};
    const auto by_offset = [](const std::vector<StateBatch>& batches) {
        std::map<std::int64_t, std::pair<std::int16_t, std::int8_t>> ranks;
        for (const auto& [first, last, state, count] : batches)
            for (std::int64_t at = first; at <= last; ++at)
                ranks[at] = std::max(ranks[at], {count, state});
        return ranks;
    };
    for (int round = 0; round < 500; ++round) {
        std::vector<StateBatch> batches(random.below(8));
        for (StateBatch& batch : batches) {
            const auto first = static_cast<std::int64_t>(random.below(20));
            batch = {first, first + static_cast<std::int64_t>(random.below(6)),
                     static_cast<std::int8_t>(random.below(3) * 2),
                     static_cast<std::int16_t>(random.below(3))};
        }
        auto expected = by_offset(batches);
        expected.erase(expected.begin(), expected.lower_bound(3));
        const auto combined = combine_batches(batches, 3);
        ASSERT_EQ(by_offset(combined), expected);
        for (std::size_t i = 1; i < combined.size(); ++i)
            ASSERT_LT(combined[i - 1].last_offset, combined[i].first_offset);
    }
}

TEST(SimpleAssignor, every_member_and_every_partition_is_used_as_members_come_and_go) {
    RandomStream random{2};
    const Uuid topic{{1}};
    std::set<std::int32_t> numbers{0};
    std::vector<SimpleMember> members;
    for (int round = 0; round < 2'000; ++round) {
        if (round % 200 == 199) numbers.insert(static_cast<std::int32_t>(numbers.size()));
        if (members.size() > 1 + random.below(14))
            members.erase(members.begin() +
                          static_cast<std::ptrdiff_t>(random.below(members.size())));
        else
            members.push_back({{topic}, {}});
        assign_simple(members, {{topic, numbers}});
        std::map<std::int32_t, std::size_t> sharers;
        for (const SimpleMember& member : members) {
            ASSERT_FALSE(member.partitions.empty());
            for (const auto& [id, number] : member.partitions)
                ASSERT_LE(++sharers[number],
                          (members.size() + numbers.size() - 1) / numbers.size());
        }
        ASSERT_EQ(sharers.size(), numbers.size());
    }
}

}  // namespace

}  // namespace brokerscope::core
