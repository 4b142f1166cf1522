// The steps that Kafka's coordinator takes (tests/vectors/reconciliation.txt).

#include "core/group/consumer/member_assignment.h"
#include "tests/support/paths.h"

#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

namespace brokerscope::core {
namespace {

/// Reads `t0,t2,u1`.
AssignedPartitions partitions(const std::string& list) {
    AssignedPartitions result;
    std::istringstream words{list};
    for (std::string word; list != "-" && std::getline(words, word, ',');) {
        Uuid topic;
        topic.bytes.back() = static_cast<std::uint8_t>(word[0]);
        result[topic].insert(std::stoi(word.substr(1)));
    }
    return result;
}

MemberState state(int number) { return static_cast<MemberState>(number); }

TEST(MemberAssignment, goes_kafkas_steps) {
    std::ifstream file{source_path("tests/vectors/reconciliation.txt")};
    int compared = 0;
    for (std::string line; std::getline(file, line); ++compared) {
        SCOPED_TRACE(line);
        std::istringstream words{line};
        MemberAssignment before, after;
        int from = 0, to = 0;
        std::int32_t target_epoch = 0;
        std::string assigned, pending, target, owned, held;
        words >> from >> before.epoch >> assigned >> pending >> target_epoch >> target >> owned >>
            held;
        before.state = state(from);
        before.assigned = partitions(assigned);
        before.pending_revocation = partitions(pending);
        words >> to >> after.epoch >> after.previous_epoch >> assigned >> pending;
        ASSERT_TRUE(words);
        after.state = state(to);
        after.assigned = partitions(assigned);
        after.pending_revocation = partitions(pending);
        before.previous_epoch = before.epoch - 1;
        const std::optional<AssignedPartitions> told =
            owned == "?" ? std::nullopt : std::optional(partitions(owned));
        EXPECT_EQ(reconcile(before, {.target_epoch = target_epoch,
                                     .target = partitions(target),
                                     .owned = told,
                                     .held = partitions(held)}),
                  after);
    }
    EXPECT_EQ(compared, 150);
}

}  // namespace
}  // namespace brokerscope::core
