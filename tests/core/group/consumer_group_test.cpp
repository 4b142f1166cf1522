#include "core/group/consumer/consumer_group.h"

#include "core/base/hash.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <deque>

namespace brokerscope::core {
namespace {

class Names final : public Tracer {
public:
    void emit(const trace::Payload&) override {}
    trace::Name intern(std::string_view text) override {
        const auto known = std::ranges::find(texts_, text);
        const auto at = static_cast<std::uint32_t>(known - texts_.begin());
        if (known == texts_.end()) texts_.emplace_back(text);
        return trace::Name{at};
    }

private:
    std::deque<std::string> texts_;
};

/// A coordinator that stores everything at once, and topics `a`, `b`, ... of the given sizes.
class Fixture {
public:
    explicit Fixture(std::map<std::string, std::int32_t> given) : sizes(std::move(given)) {}

    static Uuid id_of(std::string_view topic) {
        Uuid id;
        id.bytes.back() = static_cast<std::uint8_t>(topic[0]);
        return id;
    }

    ConsumerGroupHeartbeatResponse send(const ConsumerGroupHeartbeatRequest& request) {
        ConsumerGroup::Turn turn = group.heartbeat(
            {.body = request, .client_id = "shop", .new_member_id = "x", .now = now});
        store(turn);
        return turn.response;
    }
    void pass(Duration time) {
        now = now + time;
        if (group.due() > now) return;
        ConsumerGroup::Turn turn = group.on_time(now);
        store(turn);
    }
    /// What a coordinator knows that reads the log from its beginning.
    ConsumerGroupState read_again() const {
        ConsumerGroupState state;
        for (const GroupRecord& record : log) state.apply(record);
        return state;
    }

    std::map<std::string, std::int32_t> sizes;
    Instant now{0};
    GroupConfig config;
    GroupTopics topics{
        .find = [this](std::string_view name) -> std::optional<GroupTopics::Topic> {
            const auto topic = sizes.find(std::string{name});
            if (topic == sizes.end()) return std::nullopt;
            return GroupTopics::Topic{id_of(name), topic->second};
        },
        .name_of =
            [](const Uuid& id) { return std::string(1, static_cast<char>(id.bytes.back())); },
        .names =
            [this] {
                std::vector<std::string> all;
                for (const auto& [name, size] : sizes) all.push_back(name);
                return all;
            }};
    Names names;
    ConsumerGroup group{"shop", config, topics, names};
    std::vector<GroupRecord> log;
    std::vector<trace::Payload> events;

private:
    void store(const ConsumerGroup::Turn& turn) {
        for (const GroupRecord& record : turn.records) {
            group.apply(record);
            log.push_back(record);
        }
        events.insert(events.end(), turn.events.begin(), turn.events.end());
    }
};

/// A consumer: gives back what it is not to have, and reports what it has.
class Member {
public:
    Member(std::string name, std::vector<std::string> reads)
        : id(std::move(name)), topics(std::move(reads)) {}

    ConsumerGroupHeartbeatRequest next() const {
        ConsumerGroupHeartbeatRequest request{.group_id = "shop", .member_id = id};
        request.member_epoch = epoch;
        request.instance_id = instance;
        request.topic_partitions = to_record(owned);
        if (epoch != 0 && !says_all) return request;
        request.rebalance_timeout_ms = 10'000;
        request.subscribed_topic_names = topics;
        request.server_assignor = wishes;
        return request;
    }
    void hear(const ConsumerGroupHeartbeatResponse& response) {
        if (response.error_code != ErrorCode::none) {
            owned.clear();
            epoch = 0;
            return;
        }
        says_all = false;
        epoch = response.member_epoch;
        if (response.assignment) owned = from_record(response.assignment->topic_partitions);
    }
    void beat(Fixture& coordinator) { hear(coordinator.send(next())); }

    std::string id;
    std::vector<std::string> topics;
    std::optional<std::string> instance;
    std::optional<std::string> wishes;  ///< an assignor
    std::int32_t epoch = 0;
    bool says_all = false;  ///< after a change, and after a heartbeat without an answer
    AssignedPartitions owned;
};

AssignedPartitions some(std::string_view topic, std::set<std::int32_t> partitions) {
    return {{Fixture::id_of(topic), std::move(partitions)}};
}

TEST(ConsumerGroup, gives_the_first_member_all_at_once) {
    Fixture coordinator{{{"a", 3}}};
    Member one{"one", {"a"}};
    one.beat(coordinator);
    EXPECT_EQ(one.epoch, 1);
    EXPECT_EQ(one.owned, some("a", {0, 1, 2}));
    EXPECT_EQ(coordinator.group.state().phase(), ConsumerGroupPhase::stable);
    const std::size_t written = coordinator.log.size();
    one.beat(coordinator);
    EXPECT_EQ(coordinator.log.size(), written) << "a heartbeat without news writes nothing";
}

TEST(ConsumerGroup, shares_out_as_most_of_its_members_wish) {
    // uniform levels the sum, range every topic by itself.
    const auto share_of_two = [](const std::optional<std::string>& wish, GroupConfig config) {
        Fixture coordinator{{{"a", 1}, {"b", 1}}};
        coordinator.config = std::move(config);
        Member one{"one", {"a", "b"}};
        Member two{"two", {"a", "b"}};
        one.wishes = two.wishes = wish;
        for (int round = 0; round < 3; ++round) {
            one.beat(coordinator);
            two.beat(coordinator);
        }
        return std::pair{one.owned.size(), two.owned.size()};
    };
    EXPECT_EQ(share_of_two(std::nullopt, {}), std::pair(1UL, 1UL));
    EXPECT_EQ(share_of_two("range", {}), std::pair(2UL, 0UL));
    EXPECT_EQ(share_of_two(std::nullopt, {.consumer_assignors = {"range"}}), std::pair(2UL, 0UL));
}

TEST(ConsumerGroup, takes_a_partition_from_one_member_before_another_gets_it) {
    Fixture coordinator{{{"a", 3}}};
    Member one{"one", {"a"}}, two{"two", {"a"}};
    one.beat(coordinator);
    two.beat(coordinator);
    EXPECT_EQ(two.epoch, 2);
    EXPECT_TRUE(two.owned.empty()) << "the other one still has it";
    one.beat(coordinator);  // is told to give one back
    EXPECT_EQ(one.epoch, 1);
    EXPECT_EQ(one.owned, some("a", {0, 1}));
    two.beat(coordinator);
    EXPECT_TRUE(two.owned.empty()) << "nobody has said yet that it is free";
    one.beat(coordinator);
    EXPECT_EQ(one.epoch, 2);
    two.beat(coordinator);
    EXPECT_EQ(two.owned, some("a", {2}));
    EXPECT_EQ(coordinator.group.state().phase(), ConsumerGroupPhase::stable);
}

TEST(ConsumerGroup, removes_who_is_silent_or_keeps_what_it_should_give_back) {
    Fixture coordinator{{{"a", 2}}};
    Member one{"one", {"a"}}, two{"two", {"a"}};
    one.beat(coordinator);
    two.beat(coordinator);
    one.beat(coordinator);
    coordinator.pass(seconds(9));
    EXPECT_EQ(coordinator.group.state().members.size(), 2u);
    coordinator.pass(seconds(1));  // its rebalance timeout
    EXPECT_EQ(coordinator.group.state().members.size(), 1u);
    EXPECT_EQ(coordinator.send(one.next()).error_code, ErrorCode::unknown_member_id);
    two.beat(coordinator);
    EXPECT_EQ(two.owned, some("a", {0, 1}));
    coordinator.pass(seconds(45));
    EXPECT_EQ(coordinator.group.state().phase(), ConsumerGroupPhase::empty);
    EXPECT_EQ(coordinator.group.forget().size(), 2u);
}

TEST(ConsumerGroup, gives_a_static_member_back_what_it_had) {
    Fixture coordinator{{{"a", 4}}};
    Member one{"one", {"a"}}, two{"two", {"a"}};
    one.instance = "till";
    one.beat(coordinator);
    two.beat(coordinator);
    for (int i = 0; i < 3; ++i) {
        one.beat(coordinator);
        two.beat(coordinator);
    }
    const AssignedPartitions had = one.owned;
    Member again{"again", {"a"}};
    again.instance = "till";
    EXPECT_EQ(coordinator.send(again.next()).error_code, ErrorCode::unreleased_instance_id);
    ConsumerGroupHeartbeatRequest pause = one.next();
    pause.member_epoch = -2;
    EXPECT_EQ(coordinator.send(pause).member_epoch, -2);
    const std::int32_t epoch = coordinator.group.state().epoch;
    again.beat(coordinator);
    EXPECT_EQ(again.owned, had);
    EXPECT_EQ(coordinator.group.state().epoch, epoch) << "nobody else had to move";
    EXPECT_EQ(coordinator.send(one.next()).error_code, ErrorCode::fenced_instance_id);
}

TEST(ConsumerGroup, waits_a_whole_session_for_a_static_member_that_will_be_back) {
    Fixture coordinator{{{"a", 2}}};
    Member one{"one", {"a"}}, two{"two", {"a"}};
    one.instance = "till";
    one.beat(coordinator);
    two.beat(coordinator);
    one.beat(coordinator);  // it has 10 s to give a partition back
    ConsumerGroupHeartbeatRequest pause = one.next();
    pause.member_epoch = -2;
    EXPECT_EQ(coordinator.send(pause).member_epoch, -2);
    coordinator.pass(seconds(30));
    EXPECT_EQ(coordinator.group.state().members.size(), 2u);
}

TEST(ConsumerGroup, takes_nobody_new_when_it_is_full) {
    Fixture coordinator{{{"a", 2}}};
    coordinator.config.consumer_max_size = 1;
    Member one{"one", {"a"}}, two{"two", {"a"}};
    one.beat(coordinator);
    one.beat(coordinator);
    EXPECT_EQ(one.epoch, 1);
    EXPECT_EQ(coordinator.send(two.next()).error_code, ErrorCode::group_max_size_reached);
}

TEST(ConsumerGroup, takes_the_epoch_before_from_who_never_heard_of_the_new_one) {
    Fixture coordinator{{{"a", 1}}};
    Member one{"one", {"a"}};
    one.beat(coordinator);
    coordinator.sizes["a"] = 2;
    (void)coordinator.send(one.next());  // the answer is lost
    const auto response = coordinator.send(one.next());
    EXPECT_EQ(response.error_code, ErrorCode::none);
    EXPECT_EQ(response.member_epoch, 2);
    ConsumerGroupHeartbeatRequest wrong = one.next();
    wrong.member_epoch = 7;
    EXPECT_EQ(coordinator.send(wrong).error_code, ErrorCode::fenced_member_epoch);
}

TEST(ConsumerGroup, takes_commits_of_members_that_know_their_epoch) {
    Fixture coordinator{{{"a", 1}}};
    EXPECT_EQ(coordinator.group.check_commit("", -1, 9), ErrorCode::none);
    Member one{"one", {"a"}};
    one.beat(coordinator);
    EXPECT_EQ(coordinator.group.check_commit("one", 1, 9), ErrorCode::none);
    EXPECT_EQ(coordinator.group.check_commit("one", 1, 8), ErrorCode::unsupported_version);
    EXPECT_EQ(coordinator.group.check_commit("one", 2, 9), ErrorCode::stale_member_epoch);
    EXPECT_EQ(coordinator.group.check_commit("", -1, 9), ErrorCode::unknown_member_id);
    EXPECT_EQ(coordinator.group.check_fetch(std::nullopt, -1), ErrorCode::none);
    EXPECT_EQ(coordinator.group.check_fetch("one", 0), ErrorCode::stale_member_epoch);
}

TEST(ConsumerGroup, refuses_heartbeats_that_make_no_sense) {
    const Member one{"one", {"a"}};
    ConsumerGroupHeartbeatRequest request = one.next();
    EXPECT_EQ(ConsumerGroup::check(request, 1, GroupConfig{}), ErrorCode::none);
    request.member_id = "";
    EXPECT_EQ(ConsumerGroup::check(request, 0, GroupConfig{}), ErrorCode::none);
    EXPECT_EQ(ConsumerGroup::check(request, 1, GroupConfig{}), ErrorCode::invalid_request);
    request = one.next();
    request.server_assignor = "sticky";
    EXPECT_EQ(ConsumerGroup::check(request, 1, GroupConfig{}), ErrorCode::unsupported_assignor);
    request.server_assignor = "range";
    EXPECT_EQ(ConsumerGroup::check(request, 1, {.consumer_assignors = {"uniform"}}),
              ErrorCode::unsupported_assignor);
    request = one.next();
    request.topic_partitions.reset();
    EXPECT_EQ(ConsumerGroup::check(request, 1, GroupConfig{}), ErrorCode::invalid_request);
}

class Dice {
public:
    explicit Dice(std::uint64_t seed) : state_(hash_step(seed, 5)) {}
    std::uint64_t below(std::uint64_t bound) {
        state_ = hash_step(state_, 0x9e3779b97f4a7c15ULL);
        return (state_ >> 20) % bound;
    }

private:
    std::uint64_t state_;
};

/// Fails if two members have a partition, each as far as it knows.
AssignedPartitions all_owned(const std::vector<Member>& members) {
    AssignedPartitions all;
    for (const Member& member : members) {
        EXPECT_TRUE(in_both(all, member.owned).empty());
        all = together(std::move(all), member.owned);
    }
    return all;
}

std::size_t count(const AssignedPartitions& partitions) {
    std::size_t sum = 0;
    for (const auto& [topic, numbers] : partitions) sum += numbers.size();
    return sum;
}

TEST(ConsumerGroup, a_pattern_stands_for_the_topics_that_match_it_as_they_come) {
    Fixture coordinator{{{"a", 1}, {"c", 1}, {"dab", 1}}};
    ConsumerGroupHeartbeatRequest joining{.group_id = "shop",
                                          .member_id = "m",
                                          .rebalance_timeout_ms = 1000,
                                          .subscribed_topic_regex = "[ab"};
    joining.topic_partitions.emplace();
    EXPECT_EQ(ConsumerGroup::check(joining, 1, coordinator.config),
              ErrorCode::invalid_regular_expression);
    joining.subscribed_topic_regex = "[ab]";
    ASSERT_EQ(ConsumerGroup::check(joining, 1, coordinator.config), ErrorCode::none);
    const auto first = coordinator.send(joining);
    ASSERT_EQ(first.assignment.value().topic_partitions.size(), 1U);
    EXPECT_EQ(first.assignment->topic_partitions[0].topic_id, Fixture::id_of("a"));

    coordinator.sizes["b"] = 2;
    const auto next = coordinator.send(
        {.group_id = "shop", .member_id = "m", .member_epoch = first.member_epoch});
    EXPECT_EQ(next.assignment.value().topic_partitions.size(), 2U);
    EXPECT_TRUE(coordinator.group.is_subscribed_to("b"));
    EXPECT_FALSE(coordinator.group.is_subscribed_to("c"));
}

TEST(ConsumerGroup, never_gives_a_partition_to_two_and_comes_to_rest) {
    for (std::uint64_t seed = 0; seed < 100; ++seed) {
        SCOPED_TRACE(seed);
        Dice dice{seed};
        Fixture coordinator{{{"a", 3}, {"b", 5}}};
        std::vector<Member> members;
        for (int step = 0; step < 80; ++step) {
            const std::uint64_t what = dice.below(12);
            if (members.size() < 2 || (what == 0 && members.size() < 6)) {
                members.push_back({"m" + std::to_string(step), {"a"}});
            } else if (what == 1) {
                Member& member = members[dice.below(members.size())];
                member.topics = dice.below(2) == 0 ? std::vector<std::string>{"a", "b"}
                                                   : std::vector<std::string>{"b"};
                member.says_all = true;
            } else if (what == 2) {
                ++coordinator.sizes["a"];
            } else if (what == 3) {
                const auto gone =
                    members.begin() + static_cast<std::ptrdiff_t>(dice.below(members.size()));
                if (gone->epoch > 0) {
                    ConsumerGroupHeartbeatRequest leave = gone->next();
                    leave.member_epoch = -1;
                    (void)coordinator.send(leave);
                }
                members.erase(gone);
            }
            Member& member = members[dice.below(members.size())];
            const ConsumerGroupHeartbeatResponse response = coordinator.send(member.next());
            if (dice.below(5) > 0)
                member.hear(response);
            else
                member.says_all = true;  // it is lost on its way
            coordinator.pass(milliseconds(100));
            (void)all_owned(members);
        }
        // Longer than a session: some have gone without a word.
        for (int round = 0; round < 20; ++round) {
            for (Member& member : members) member.beat(coordinator);
            coordinator.pass(seconds(4));
        }
        const ConsumerGroupState& state = coordinator.group.state();
        EXPECT_EQ(state.phase(), ConsumerGroupPhase::stable);
        std::set<std::string> topics;
        for (const Member& member : members) {
            EXPECT_EQ(member.owned, state.target_of(member.id));
            topics.insert(member.topics.begin(), member.topics.end());
        }
        std::size_t all = 0;
        for (const std::string& topic : topics)
            all += static_cast<std::size_t>(coordinator.sizes[topic]);
        EXPECT_EQ(count(all_owned(members)), all);

        const ConsumerGroupState read = coordinator.read_again();
        EXPECT_EQ(read.epoch, state.epoch);
        EXPECT_EQ(read.target, state.target);
        EXPECT_EQ(read.members.size(), state.members.size());
        for (const auto& [id, member] : read.members)
            EXPECT_EQ(member.assignment, state.members.at(id).assignment);
    }
}

}  // namespace
}  // namespace brokerscope::core
