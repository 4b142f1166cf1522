// What Kafka's own assignors answer (tests/vectors/assignments.txt), line by line.

#include "groups.h"

#include "core/assignor/server_assignor.h"
#include "tests/support/paths.h"

#include <gtest/gtest.h>

#include <fstream>

namespace brokerscope::core {
namespace {

struct Group {
    std::string text;
    GroupSubscription subscription;
    std::vector<std::pair<std::string, std::string>> answers;  ///< assignor, ` a=t0 b=-`
};

std::vector<Group> groups() {
    std::ifstream file{source_path("tests/vectors/assignments.txt")};
    std::vector<Group> groups;
    for (std::string line; std::getline(file, line);) {
        std::istringstream words{line};
        std::string kind;
        words >> kind;
        if (kind.empty()) continue;
        if (kind == "topics") groups.emplace_back();
        Group& group = groups.back();
        if (kind == "topics") {
            for (std::string topic; words >> topic;)
                group.subscription.partitions[topic.substr(0, 1)] = std::stoi(topic.substr(2));
        } else if (kind == "member") {
            std::string id, instance, topics, owned;
            std::int32_t generation = 0;
            words >> id >> instance >> generation >> topics >> owned;
            group.subscription.members[id] = member(topics, owned, generation, instance);
        } else {
            group.answers.emplace_back(kind, line.substr(kind.size()));
            continue;
        }
        group.text += line + "\n";
    }
    return groups;
}

Uuid id_of(const std::string& topic) {
    Uuid id;
    id.bytes.back() = static_cast<std::uint8_t>(topic[0]);
    return id;
}

ServerAssignorInput as_seen_by_the_server(const GroupSubscription& group) {
    ServerAssignorInput input;
    for (const auto& [topic, count] : group.partitions) input.partitions[id_of(topic)] = count;
    for (const auto& [id, member] : group.members) {
        ServerAssignorInput::Member& seen = input.members[id];
        seen.instance_id = member.group_instance_id;
        for (const std::string& topic : member.subscription.topics)
            seen.subscribed_topics.insert(id_of(topic));
        for (const TopicPartitions& owned : member.subscription.owned_partitions)
            seen.assigned[id_of(owned.topic)].insert(owned.partitions.begin(),
                                                     owned.partitions.end());
    }
    return input;
}

std::string to_text(const TargetAssignment& target) {
    GroupAssignment assignment;
    for (const auto& [id, topics] : target) {
        assignment[id];
        for (const auto& [topic, partitions] : topics)
            for (const std::int32_t partition : partitions)
                assignment[id].push_back(
                    {std::string(1, static_cast<char>(topic.bytes.back())), partition});
    }
    return core::to_text(assignment);
}

TEST(AssignorVectors, everybody_gets_what_kafka_gives_him) {
    std::map<std::string, int> compared;
    for (const Group& group : groups())
        for (const auto& [name, answer] : group.answers) {
            SCOPED_TRACE(group.text + name);
            ++compared[name];
            if (name.starts_with("server-")) {
                const ServerAssignor* const assignor = find_server_assignor(name.substr(7));
                ASSERT_NE(assignor, nullptr);
                EXPECT_EQ(to_text(assignor->assign(as_seen_by_the_server(group.subscription))),
                          answer);
            } else {
                const Assignor* const assignor = find_assignor(name);
                ASSERT_NE(assignor, nullptr);
                EXPECT_EQ(core::to_text(assignor->assign(group.subscription)), answer);
            }
        }
    EXPECT_EQ(compared, (std::map<std::string, int>{{"cooperative-sticky", 160},
                                                    {"range", 160},
                                                    {"roundrobin", 160},
                                                    {"server-range", 120},
                                                    {"server-uniform", 120},
                                                    {"sticky", 160}}));
}

}  // namespace
}  // namespace brokerscope::core
