#pragma once
// A group's coordinator that says what a test tells it to: one consumer is its member, all others
// are made up. Part of the fake cluster's model; every broker answers from it.

#include "core/protocol/groups/consumer_group_heartbeat.h"
#include "core/protocol/groups/consumer_protocol.h"
#include "core/protocol/groups/find_coordinator.h"
#include "core/protocol/groups/heartbeat.h"
#include "core/protocol/groups/join_group.h"
#include "core/protocol/groups/leave_group.h"
#include "core/protocol/groups/offset_commit.h"
#include "core/protocol/groups/offset_fetch.h"
#include "core/protocol/groups/sync_group.h"
#include "core/protocol/message.h"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::tests {

struct FakeGroup {
    std::int32_t coordinator = 1;  ///< broker
    std::int32_t generation = 0;
    bool member_leads = false;
    bool rebalances = false;  ///< heartbeats say so until the member has joined again
    /// What the member gets, whatever it proposes; a leader gets what it proposes for itself.
    std::vector<core::TopicPartition> assignment;
    std::map<core::TopicPartition, std::int64_t> committed;
    /// Refuses the n-th request of a kind, from 1.
    std::function<core::ErrorCode(core::ApiKey, int n)> refuse;
    /// These are not answered at all.
    std::map<core::ApiKey, bool> silent;

    /// In the protocol `consumer`: what the member is to have. It is told when it changes.
    std::map<core::Uuid, std::vector<std::int32_t>> target;
    std::map<core::Uuid, std::vector<std::int32_t>> told_target;
    std::int32_t member_epoch = 0;
    /// All heartbeats, newest last.
    std::vector<core::ConsumerGroupHeartbeatRequest> heartbeats;

    std::map<core::ApiKey, int> requests;
    core::JoinGroupRequest last_join;
    core::OffsetCommitRequest last_commit;
    core::SyncGroupRequest last_sync;
    std::vector<core::TopicPartition> owned;  ///< as the member said when it joined last

    /// The encoded answer to a request; nothing if there is none, or if it is not for groups.
    std::optional<core::Bytes> answer(const core::RequestHeader& header,
                                      const core::SharedBytes& frame, std::size_t body_at) {
        const int n = ++requests[header.api_key];
        if (silent[header.api_key]) return std::nullopt;
        const core::ErrorCode error = refuse ? refuse(header.api_key, n) : core::ErrorCode::none;
        const auto with = [&](auto request, auto respond) -> std::optional<core::Bytes> {
            auto body =
                core::decode_request_body<decltype(request)>(frame, body_at, header.api_version);
            ASSERT(body.has_value());
            return core::encode_response({header.correlation_id}, respond(*body, error),
                                         header.api_version);
        };
        const auto bind = [this](auto respond) {
            return [this, respond](const auto& request, core::ErrorCode why) {
                return (this->*respond)(request, why);
            };
        };
        switch (header.api_key) {
            case core::ApiKey::find_coordinator:
                return with(core::FindCoordinatorRequest{}, bind(&FakeGroup::find));
            case core::ApiKey::join_group:
                return with(core::JoinGroupRequest{}, bind(&FakeGroup::join));
            case core::ApiKey::sync_group:
                return with(core::SyncGroupRequest{}, bind(&FakeGroup::sync));
            case core::ApiKey::heartbeat:
                return with(core::HeartbeatRequest{}, bind(&FakeGroup::heartbeat));
            case core::ApiKey::consumer_group_heartbeat:
                return with(core::ConsumerGroupHeartbeatRequest{}, bind(&FakeGroup::beat));
            case core::ApiKey::leave_group:
                return with(core::LeaveGroupRequest{}, bind(&FakeGroup::leave));
            case core::ApiKey::offset_commit:
                return with(core::OffsetCommitRequest{}, bind(&FakeGroup::commit));
            case core::ApiKey::offset_fetch:
                return with(core::OffsetFetchRequest{}, bind(&FakeGroup::fetch));
            default: return std::nullopt;
        }
    }

private:
    core::FindCoordinatorResponse find(const core::FindCoordinatorRequest& request,
                                       core::ErrorCode error) {
        core::FindCoordinatorResponse response;
        const std::string host = "broker-" + std::to_string(coordinator);
        for (const std::string& key : request.coordinator_keys)
            response.coordinators.push_back({key, coordinator, host, 9092, error, std::nullopt});
        return response;
    }
    core::JoinGroupResponse join(const core::JoinGroupRequest& request, core::ErrorCode error) {
        last_join = request;
        core::JoinGroupResponse response;
        response.error_code = error;
        response.member_id = request.member_id;
        if (error == core::ErrorCode::none && request.member_id.empty()) {
            response.error_code = core::ErrorCode::member_id_required;
            response.member_id = "member-" + std::to_string(requests[core::ApiKey::join_group]);
        }
        if (response.error_code != core::ErrorCode::none) return response;
        rebalances = false;
        response.generation_id = ++generation;
        response.protocol_type = "consumer";
        response.protocol_name = request.protocols.front().name;
        response.leader = member_leads ? request.member_id : "somebody";
        const auto told = core::decode_subscription(request.protocols.front().metadata);
        owned = core::one_by_one(told->owned_partitions);
        if (member_leads)
            response.members.push_back(
                {request.member_id, std::nullopt, request.protocols.front().metadata});
        return response;
    }
    core::SyncGroupResponse sync(const core::SyncGroupRequest& request, core::ErrorCode error) {
        last_sync = request;
        core::SyncGroupResponse response;
        response.error_code = error;
        response.protocol_type = request.protocol_type;
        response.protocol_name = request.protocol_name;
        response.assignment =
            core::SharedBytes{core::encode_assignment({core::by_topic(assignment), std::nullopt})};
        for (const auto& one : request.assignments)
            if (one.member_id == request.member_id) response.assignment = one.assignment;
        return response;
    }
    core::HeartbeatResponse heartbeat(const core::HeartbeatRequest&, core::ErrorCode error) {
        core::HeartbeatResponse response;
        response.error_code = error;
        if (rebalances && error == core::ErrorCode::none)
            response.error_code = core::ErrorCode::rebalance_in_progress;
        return response;
    }
    core::ConsumerGroupHeartbeatResponse beat(const core::ConsumerGroupHeartbeatRequest& request,
                                              core::ErrorCode error) {
        heartbeats.push_back(request);
        core::ConsumerGroupHeartbeatResponse response;
        response.error_code = error;
        response.member_id = request.member_id;
        response.member_epoch = request.member_epoch;
        response.heartbeat_interval_ms = 5000;
        if (error != core::ErrorCode::none || request.member_epoch < 0) return response;
        const bool is_new = request.member_epoch == 0 || told_target != target;
        // After an error, a member sends everything and gets its assignment again.
        if (is_new || (request.subscribed_topic_names && request.topic_partitions)) {
            if (is_new) ++member_epoch;
            told_target = target;
            response.assignment.emplace();
            for (const auto& [topic, partitions] : target)
                response.assignment->topic_partitions.push_back({topic, partitions});
        }
        response.member_epoch = member_epoch;
        return response;
    }
    core::LeaveGroupResponse leave(const core::LeaveGroupRequest&, core::ErrorCode error) {
        core::LeaveGroupResponse response;
        response.error_code = error;
        return response;
    }
    core::OffsetCommitResponse commit(const core::OffsetCommitRequest& request,
                                      core::ErrorCode error) {
        last_commit = request;
        core::OffsetCommitResponse response;
        for (const auto& topic : request.topics) {
            auto& told = response.topics.emplace_back();
            told.name = topic.name;
            for (const auto& partition : topic.partitions) {
                told.partitions.push_back({partition.partition_index, error});
                if (error == core::ErrorCode::none)
                    committed[{topic.name, partition.partition_index}] = partition.committed_offset;
            }
        }
        return response;
    }
    core::OffsetFetchResponse fetch(const core::OffsetFetchRequest& request,
                                    core::ErrorCode error) {
        core::OffsetFetchResponse response;
        for (const auto& group : request.groups) {
            auto& told = response.groups.emplace_back();
            told.group_id = group.group_id;
            told.error_code = error;
            for (const auto& topic : *group.topics) {
                auto& of = told.topics.emplace_back();
                of.name = topic.name;
                for (const std::int32_t index : topic.partition_indexes) {
                    const auto found = committed.find({topic.name, index});
                    of.partitions.push_back({index, found == committed.end() ? -1 : found->second,
                                             -1, "", core::ErrorCode::none});
                }
            }
        }
        return response;
    }
};

}  // namespace brokerscope::tests
