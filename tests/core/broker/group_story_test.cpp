// Stories about groups on a cluster: three brokers, a controller, and clients a, b and c.
//
//   find [from=1] [kind=0]               who coordinates the group; the others ask that one
//   enter a · join a · sync a [b=orders/0,orders/1 …] · heartbeat a · leave a
//   commit a orders/0=5 [generation=]    "nobody" commits without being a member
//   offsets [stable=0] [from=]           as an administrator, or as members do
//   groups · describe · delete · forget orders/0
//   beat a [leaves=1] · members          a heartbeat, and the group, in the protocol of KIP-848
//   make · drop [from=1]                 the topic `orders`
//   wait 2 · crash 2 · start 2 · cut 1 2 · heal
//
// What is asked is answered when the answer arrives: a parked request prints "…" and its answer
// comes with a later command. The group is `billing`, its records are in __consumer_offsets/0, and
// offsets are kept for two minutes.
#include "core/broker/broker.h"
#include "core/controller/controller.h"
#include "core/protocol/admin/create_topics.h"
#include "core/protocol/admin/delete_topics.h"
#include "core/protocol/groups/consumer_group_describe.h"
#include "core/protocol/groups/consumer_group_heartbeat.h"
#include "core/protocol/groups/delete_groups.h"
#include "core/protocol/groups/describe_groups.h"
#include "core/protocol/groups/find_coordinator.h"
#include "core/protocol/groups/heartbeat.h"
#include "core/protocol/groups/join_group.h"
#include "core/protocol/groups/leave_group.h"
#include "core/protocol/groups/list_groups.h"
#include "core/protocol/groups/offset_commit.h"
#include "core/protocol/groups/offset_delete.h"
#include "core/protocol/groups/offset_fetch.h"
#include "core/protocol/groups/sync_group.h"
#include "sim/judge/trace/event_text.h"
#include "sim/world/node/world.h"
#include "tests/core/broker/story_client.h"
#include "tests/core/group/group_fixture.h"
#include "tests/support/story.h"

namespace brokerscope::tests {
namespace {

using namespace core;

constexpr std::string_view cluster_id = "brokerscope-story";

const std::map<std::string_view, std::vector<std::string_view>>& told_events() {
    static const std::map<std::string_view, std::vector<std::string_view>> told = {
        {"topic.created", {"topic"}},
        {"topic.deleted", {"topic"}},
        {"log.deleted", {"partition", "log_end_offset"}},
        {"coordinator.started", {"partition", "groups", "offsets"}},
        {"coordinator.stopped", {"partition"}},
        {"group.rebalancing", {"generation", "client", "why"}},
        {"group.rebalanced", {"generation", "members", "protocol"}},
        {"partition.assigned", {"partition", "client"}},
        {"member.left", {"client", "departure"}},
        {"offsets.committed", {"partition", "offset", "generation", "client"}},
        {"offsets.expired", {"partition", "offset"}},
        {"commit.rejected", {"partition", "offset", "client", "error"}},
    };
    return told;
}

class GroupStory final : public trace::EventSink {
public:
    GroupStory() {
        world_.subscribe(*this);
        world_.add_node({.name = "controller-1", .make = [](Env& env) {
                             return std::make_unique<Controller>(
                                 env, ControllerOptions{.cluster_id = std::string(cluster_id)});
                         }});
        for (std::int32_t id = 1; id <= 3; ++id) add_broker(id);
        for (const char* name : {"nobody", "a", "b", "c"})
            world_.add_node({.name = name,
                             .make = [](Env& env) { return std::make_unique<StoryClient>(env); }});
        for (const char* name :
             {"controller-1", "broker-1", "broker-2", "broker-3", "nobody", "a", "b", "c"})
            world_.start(world_.node(name));
        world_.run_until(Instant{});
        make_topic();
        out_.clear();
    }
    ~GroupStory() override { world_.unsubscribe(*this); }

    void on_event(const trace::Event& event) override {
        const auto found = told_events().find(trace::kind_of(event.payload));
        if (found == told_events().end()) return;
        std::string line = fmt::format("{} {}", world_.names().text(event.node), found->first);
        for (const std::string_view name : found->second) {
            const std::string value = sim::field(event, name, world_.names()).value_or("?");
            if (!value.empty()) line += fmt::format(" {}={}", name, value);
        }
        say(line);
    }

    std::string run(const StoryCommand& command) {
        using Action = void (GroupStory::*)(const StoryCommand&);
        static const std::map<std::string, Action> actions = {{"find", &GroupStory::find},
                                                              {"join", &GroupStory::join},
                                                              {"enter", &GroupStory::enter},
                                                              {"sync", &GroupStory::sync},
                                                              {"heartbeat", &GroupStory::heartbeat},
                                                              {"leave", &GroupStory::leave},
                                                              {"commit", &GroupStory::commit},
                                                              {"offsets", &GroupStory::offsets},
                                                              {"groups", &GroupStory::groups},
                                                              {"beat", &GroupStory::beat},
                                                              {"members", &GroupStory::members},
                                                              {"describe", &GroupStory::describe},
                                                              {"delete", &GroupStory::remove},
                                                              {"forget", &GroupStory::forget},
                                                              {"make", &GroupStory::make},
                                                              {"drop", &GroupStory::drop},
                                                              {"wait", &GroupStory::wait},
                                                              {"crash", &GroupStory::crash},
                                                              {"start", &GroupStory::start},
                                                              {"stop", &GroupStory::stop},
                                                              {"cut", &GroupStory::cut},
                                                              {"heal", &GroupStory::heal}};
        const auto known = actions.find(command.name);
        if (known == actions.end()) return "no such command: " + command.line + "\n";
        (this->*known->second)(command);
        return std::exchange(out_, "");
    }

private:
    struct Member {
        std::string id;
        std::int32_t generation = -1;
    };
    struct Consumer {
        std::int32_t epoch = 0;
        std::vector<ConsumerGroupHeartbeatRequest::TopicPartitions> owned;
    };

    void add_broker(std::int32_t id) {
        const std::string name = fmt::format("broker-{}", id);
        world_.add_node({.name = name, .lanes = 8, .make = [id, name](Env& env) {
                             BrokerOptions options{.id = BrokerId{id},
                                                   .cluster_id = std::string(cluster_id),
                                                   .host = name,
                                                   .controller_endpoint = {"controller-1", 9093}};
                             options.config.group.offsets_topic_num_partitions = 1;
                             options.config.group.offsets_retention = seconds(120);
                             options.config.group.offsets_retention_check_interval = seconds(10);
                             return std::make_unique<Broker>(env, options);
                         }});
    }
    void say(const std::string& text) { out_ += text + "\n"; }
    void make_topic() {
        CreateTopicsRequest request;
        auto& topic = request.topics.emplace_back();
        topic.name = "orders";
        topic.num_partitions = 3;
        topic.replication_factor = 3;
        ask("nobody", 1, request, [](const CreateTopicsResponse&) {});
        world_.run_for(seconds(1));
    }

    /// Sends `body` and gives the answer a moment to come.
    template <class Request, class OnAnswer>
    void ask(const std::string& client, long broker, Request body, OnAnswer on_answer) {
        bool answered = false;
        waiting_ = &answered;
        world_.call(world_.node(client), [&](Handler& handler) {
            static_cast<StoryClient&>(handler).network().send<Request>(
                {fmt::format("broker-{}", broker), 9092}, std::move(body),
                [this, on_answer, flag = &answered](Answer<ResponseOf<Request>> answer) {
                    if (waiting_ == flag) *flag = true;
                    if (answer)
                        on_answer(*answer);
                    else
                        say(fmt::format("-> {}", to_string(answer.error().kind)));
                });
        });
        world_.run_for(milliseconds(50));
        waiting_ = nullptr;
        if (!answered) say("…");
    }
    template <class Request, class OnAnswer>
    void ask(const std::string& client, Request body, OnAnswer on_answer) {
        ask(client, coordinator_, std::move(body), std::move(on_answer));
    }
    void say_error(const std::string& client, ErrorCode error) {
        say(fmt::format("-> {} {}", client, to_string(error)));
    }

    void find(const StoryCommand& command) {
        FindCoordinatorRequest request{.key_type = static_cast<std::int8_t>(command.number("kind")),
                                       .coordinator_keys = {"billing"}};
        ask("nobody", command.number("from", 1), request,
            [this](const FindCoordinatorResponse& response) {
                const auto& found = response.coordinators.at(0);
                if (found.error_code != ErrorCode::none)
                    return say(fmt::format("-> {}", to_string(found.error_code)));
                coordinator_ = found.node_id;
                say(fmt::format("-> {}:{}", found.host, found.port));
            });
    }

    void join(const StoryCommand& command) {
        const std::string name = command.arguments.at(0);
        JoinGroupRequest request{.group_id = "billing",
                                 .session_timeout_ms = 10'000,
                                 .rebalance_timeout_ms = 60'000,
                                 .member_id = members_[name].id,
                                 .protocol_type = "consumer",
                                 .protocols = {{"range", subscription_to("orders")}}};
        ask(name, request, [this, name](const JoinGroupResponse& response) {
            Member& member = members_[name];
            if (response.error_code == ErrorCode::unknown_member_id) member.id.clear();
            if (!response.member_id.empty()) member.id = response.member_id;
            if (response.error_code != ErrorCode::none) return say_error(name, response.error_code);
            member.generation = response.generation_id;
            say(fmt::format("-> {} joined generation {}{}", name, response.generation_id,
                            response.leader == response.member_id
                                ? fmt::format(", leads {}", response.members.size())
                                : ""));
        });
    }
    void enter(const StoryCommand& command) {
        join(command);
        out_.clear();
        join(command);
    }
    void sync(const StoryCommand& command) {
        const std::string name = command.arguments.at(0);
        const Member& member = members_[name];
        SyncGroupRequest request{.group_id = "billing",
                                 .generation_id = member.generation,
                                 .member_id = member.id,
                                 .protocol_type = "consumer",
                                 .protocol_name = "range"};
        for (const auto& [other, partitions] : command.options)
            request.assignments.push_back({members_[other].id, assignment_of(partitions)});
        ask(name, request, [this, name](const SyncGroupResponse& response) {
            if (response.error_code != ErrorCode::none) return say_error(name, response.error_code);
            say(fmt::format("-> {} has{}", name, text_of(response.assignment)));
        });
    }
    void heartbeat(const StoryCommand& command) {
        const std::string name = command.arguments.at(0);
        ask(name,
            HeartbeatRequest{.group_id = "billing",
                             .generation_id = members_[name].generation,
                             .member_id = members_[name].id},
            [this, name](const HeartbeatResponse& response) {
                say_error(name, response.error_code);
            });
    }
    void leave(const StoryCommand& command) {
        const std::string name = command.arguments.at(0);
        ask(name,
            LeaveGroupRequest{.group_id = "billing", .members = {{.member_id = members_[name].id}}},
            [this, name](const LeaveGroupResponse& response) {
                say_error(name, response.members.empty() ? response.error_code
                                                         : response.members.at(0).error_code);
            });
    }

    template <class Topics>
    static auto& partitions_of(Topics& topics, const std::string& text) {
        topics.emplace_back().name = text.substr(0, text.find('/'));
        return topics.back().partitions;
    }
    static std::int32_t index_of(const std::string& text) {
        return std::stoi(text.substr(text.find('/') + 1));
    }
    void commit(const StoryCommand& command) {
        const std::string name = command.arguments.at(0);
        const Member member = consumers_.contains(name)
                                  ? Member{"id-" + name, consumers_[name].epoch}
                                  : members_[name];
        OffsetCommitRequest request{.group_id = "billing",
                                    .generation_id_or_member_epoch = static_cast<std::int32_t>(
                                        command.number("generation", member.generation)),
                                    .member_id = member.id};
        for (const auto& [key, value] : command.options)
            if (key.find('/') != std::string::npos)
                partitions_of(request.topics, key)
                    .push_back(
                        {.partition_index = index_of(key), .committed_offset = std::stoll(value)});
        ask(name, request, [this, name](const OffsetCommitResponse& response) {
            for (const auto& topic : response.topics)
                for (const auto& partition : topic.partitions)
                    say(fmt::format("-> {} {}/{} {}", name, topic.name, partition.partition_index,
                                    to_string(partition.error_code)));
        });
    }
    void offsets(const StoryCommand& command) {
        OffsetFetchRequest request{.groups = {{.group_id = "billing", .topics = std::nullopt}},
                                   .require_stable = command.number("stable", 1) != 0};
        ask("nobody", command.number("from", coordinator_), request,
            [this](const OffsetFetchResponse& response) {
                const auto& group = response.groups.at(0);
                std::string line = "->";
                if (group.error_code != ErrorCode::none)
                    line += fmt::format(" {}", to_string(group.error_code));
                for (const auto& topic : group.topics)
                    for (const auto& partition : topic.partitions)
                        line += fmt::format(" {}/{}={}", topic.name, partition.partition_index,
                                            partition.committed_offset);
                say(line);
            });
    }
    void forget(const StoryCommand& command) {
        OffsetDeleteRequest request{.group_id = "billing"};
        for (const std::string& partition : command.arguments)
            partitions_of(request.topics, partition).push_back({index_of(partition)});
        ask("nobody", request, [this](const OffsetDeleteResponse& response) {
            if (response.error_code != ErrorCode::none) say_error("", response.error_code);
            for (const auto& topic : response.topics)
                for (const auto& partition : topic.partitions)
                    say(fmt::format("-> {}/{} {}", topic.name, partition.partition_index,
                                    to_string(partition.error_code)));
        });
    }

    void groups(const StoryCommand& command) {
        ask("nobody", command.number("from", coordinator_), ListGroupsRequest{},
            [this](const ListGroupsResponse& response) {
                if (response.error_code != ErrorCode::none) say_error("", response.error_code);
                for (const auto& group : response.groups)
                    say(fmt::format("-> {} {} {} {}", group.group_id, group.group_type,
                                    group.group_state, group.protocol_type));
            });
    }
    void describe(const StoryCommand&) {
        ask("nobody", DescribeGroupsRequest{.groups = {"billing"}},
            [this](const DescribeGroupsResponse& response) {
                const auto& group = response.groups.at(0);
                std::string line = fmt::format("-> {} {}", group.group_state, group.protocol_data);
                for (const auto& member : group.members)
                    line +=
                        fmt::format(", {}:{}", member.client_id, text_of(member.member_assignment));
                say(line);
            });
    }
    void remove(const StoryCommand&) {
        ask("nobody", DeleteGroupsRequest{.groups_names = {"billing", "unheard-of"}},
            [this](const DeleteGroupsResponse& response) {
                for (const auto& result : response.results)
                    say_error(result.group_id, result.error_code);
            });
    }

    /// A consumer of KIP-848: has what it was given, and says so.
    void beat(const StoryCommand& command) {
        const std::string name = command.arguments.at(0);
        const Consumer& consumer = consumers_[name];
        ConsumerGroupHeartbeatRequest request{.group_id = "billing", .member_id = "id-" + name};
        request.member_epoch = command.number("leaves", 0) != 0 ? -1 : consumer.epoch;
        request.rebalance_timeout_ms = 60'000;
        request.subscribed_topic_names = {"orders"};
        request.topic_partitions = consumer.owned;
        ask(name, request, [this, name](const ConsumerGroupHeartbeatResponse& response) {
            Consumer& heard = consumers_[name];
            if (response.error_code != ErrorCode::none) {
                heard = {};
                return say_error(name, response.error_code);
            }
            heard.epoch = std::max(response.member_epoch, 0);
            if (response.assignment) heard.owned = response.assignment->topic_partitions;
            std::string line = fmt::format("-> {} epoch {}:", name, response.member_epoch);
            for (const auto& topic : heard.owned)
                for (const std::int32_t partition : topic.partitions)
                    line += fmt::format(" {}", partition);
            say(line);
        });
    }
    void members(const StoryCommand&) {
        ask("nobody", ConsumerGroupDescribeRequest{.group_ids = {"billing"}},
            [this](const ConsumerGroupDescribeResponse& response) {
                const auto& group = response.groups.at(0);
                if (group.error_code != ErrorCode::none) return say_error("", group.error_code);
                std::string line = fmt::format("-> {} {}, epoch {}", group.group_state,
                                               group.assignor_name, group.group_epoch);
                for (const auto& member : group.members) {
                    line += fmt::format(", {}@{}:", member.client_id, member.member_epoch);
                    for (const auto& topic : member.assignment.topic_partitions)
                        for (const std::int32_t partition : topic.partitions)
                            line += fmt::format(" {}/{}", topic.topic_name, partition);
                }
                say(line);
            });
    }

    void make(const StoryCommand&) { make_topic(); }
    void drop(const StoryCommand& command) {
        ask("nobody", command.number("from", 1), DeleteTopicsRequest{.topics = {{"orders", {}}}},
            [this](const DeleteTopicsResponse& response) {
                for (const auto& result : response.responses)
                    say_error(result.name.value_or(""), result.error_code);
            });
    }

    sim::NodeId named(const StoryCommand& command) const {
        return world_.node("broker-" + command.arguments.at(0));
    }
    void wait(const StoryCommand& command) {
        world_.run_for(seconds(std::stol(command.arguments.at(0))));
    }
    void crash(const StoryCommand& command) { world_.crash(named(command)); }
    void start(const StoryCommand& command) { world_.start(named(command)); }
    void stop(const StoryCommand& command) { world_.shutdown(named(command)); }
    void cut(const StoryCommand& command) {
        world_.network().cut("broker-" + command.arguments.at(0),
                             "broker-" + command.arguments.at(1));
    }
    void heal(const StoryCommand&) { world_.network().heal_all(); }

    sim::World world_;
    std::map<std::string, Member> members_;
    std::map<std::string, Consumer> consumers_;
    std::int32_t coordinator_ = 1;
    const bool* waiting_ = nullptr;  ///< the answer that a command waits for
    std::string out_;
};

class BrokerGroupStories : public testing::TestWithParam<const char*> {};

TEST_P(BrokerGroupStories, goes_as_told) {
    GroupStory story;
    run_story(std::string("tests/stories/") + GetParam() + ".story",
              [&](const StoryCommand& command) { return story.run(command); });
}

INSTANTIATE_TEST_SUITE_P(Stories, BrokerGroupStories,
                         testing::Values("coordinator_life", "coordinator_failover",
                                         "coordinator_offsets", "coordinator_consumers",
                                         "topic_deletion"),
                         [](const auto& story) { return std::string(story.param); });

}  // namespace
}  // namespace brokerscope::tests
