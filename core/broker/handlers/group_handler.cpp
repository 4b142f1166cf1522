#include "core/broker/handlers/group_handler.h"

#include "core/base/assert.h"
#include "core/broker/handlers/authorized_operations.h"
#include "core/broker/handlers/offset_topic_ids.h"
#include "core/broker/share/share_group_handler.h"
#include "core/protocol/error_response.h"
#include "core/protocol/transactions/txn_offset_commit.h"

#include <algorithm>
#include <set>
#include <utility>

namespace brokerscope::core {

namespace {

constexpr std::int16_t join_first_version_with_null_protocol = 7;
constexpr std::int16_t leave_first_version_of_many = 3;
constexpr std::int16_t sync_first_version_with_protocol = 5;
constexpr std::int16_t fetch_first_version_with_error = 2;
constexpr std::int16_t fetch_first_version_of_many = 8;
constexpr std::int16_t txn_first_version_with_ids = 6;

/// Takes the partitions that do not exist out of `request`; the answer for them.
template <class Response, class Request>
Response refuse_unknown(const MetadataImage& image, Request& request) {
    Response response;
    for (auto& topic : request.topics) {
        const TopicImage* known = image.find_topic(topic.name);
        std::vector<std::int32_t> unknown;
        std::erase_if(topic.partitions, [&](const auto& partition) {
            const std::int32_t index = partition.partition_index;
            if (known != nullptr && index >= 0 && std::cmp_less(index, known->partitions.size()))
                return false;
            unknown.push_back(index);
            return true;
        });
        if (unknown.empty()) continue;
        auto& answered = response.topics.emplace_back();
        answered.name = topic.name;
        for (const std::int32_t index : unknown)
            answered.partitions.push_back({index, ErrorCode::unknown_topic_or_partition});
    }
    std::erase_if(request.topics, [](const auto& topic) { return topic.partitions.empty(); });
    return response;
}

/// Adds the partitions in `refused` to their topics in `response`.
template <class Response>
void merge_refused(Response& response, const Response& refused) {
    for (const auto& topic : refused.topics) {
        const auto same = std::ranges::find_if(
            response.topics, [&](const auto& other) { return other.name == topic.name; });
        if (same == response.topics.end())
            response.topics.push_back(topic);
        else
            std::ranges::copy(topic.partitions, std::back_inserter(same->partitions));
    }
}

OffsetCommitRequest as_commit(const TxnOffsetCommitRequest& body) {
    OffsetCommitRequest commit{.group_id = body.group_id,
                               .generation_id_or_member_epoch = body.generation_id,
                               .member_id = body.member_id,
                               .group_instance_id = body.group_instance_id};
    for (const TxnOffsetCommitRequest::Topic& topic : body.topics) {
        commit.topics.push_back({.name = topic.name, .topic_id = topic.topic_id});
        for (const TxnOffsetCommitRequest::Partition& partition : topic.partitions)
            commit.topics.back().partitions.push_back(
                {partition.partition_index, partition.committed_offset,
                 partition.committed_leader_epoch, partition.committed_metadata});
    }
    return commit;
}

TxnOffsetCommitResponse as_txn_response(const OffsetCommitResponse& commit, std::int16_t version) {
    TxnOffsetCommitResponse response;
    for (const auto& topic : commit.topics) {
        response.topics.push_back({.name = topic.name, .topic_id = topic.topic_id});
        for (const auto& [index, error] : topic.partitions) {
            // Clients of these versions do not retry after the other error (KAFKA-7296).
            const bool hides_loading =
                version < 2 && error == ErrorCode::coordinator_load_in_progress;
            response.topics.back().partitions.push_back(
                {index, hides_loading ? ErrorCode::coordinator_not_available : error});
        }
    }
    return response;
}

/// Says of each group that exists what its asker may do with it.
void authorize(auto& groups) {
    for (auto& group : groups)
        if (group.error_code == ErrorCode::none) group.authorized_operations = all_of_group;
}

}  // namespace

GroupTopics group_topics(const MetadataImage& image) {
    return {.find = [&image](std::string_view name) -> std::optional<GroupTopics::Topic> {
                const TopicImage* const topic = image.find_topic(name);
                if (topic == nullptr) return std::nullopt;
                return GroupTopics::Topic{topic->id,
                                          static_cast<std::int32_t>(topic->partitions.size())};
            },
            .name_of =
                [&image](const Uuid& id) {
                    const TopicImage* const topic = image.find_topic(id);
                    return topic == nullptr ? std::string{} : topic->name;
                },
            .names =
                [&image] {
                    std::vector<std::string> names;
                    for (const auto& [name, id] : image.topic_ids()) names.push_back(name);
                    return names;
                }};
}

bool GroupHandler::handle(const Request& request) {
    answered_.clear();
    switch (request.id.api) {  // NOLINT: the rest is not of groups
        case ApiKey::join_group: join(request); return true;
        case ApiKey::sync_group: sync(request); return true;
        case ApiKey::heartbeat: heartbeat(request); return true;
        case ApiKey::leave_group: leave(request); return true;
        case ApiKey::offset_commit: commit(request); return true;
        case ApiKey::offset_fetch: fetch_offsets(request); return true;
        case ApiKey::list_groups: list(request); return true;
        case ApiKey::describe_groups: describe(request); return true;
        case ApiKey::delete_groups: remove(request); return true;
        case ApiKey::offset_delete: forget_offsets(request); return true;
        case ApiKey::consumer_group_heartbeat: heartbeat_of_consumers(request); return true;
        case ApiKey::consumer_group_describe: describe_consumers(request); return true;
        default: return false;
    }
}

/// Hands the decoded body to `handle`; a body that is none ends the connection.
template <class Body, class Handle>
void GroupHandler::with_body(const Request& request, Handle&& handle) {
    if (auto body = responder_.read<Body>(request)) handle(*body);
}

template <class Response>
Reply<Response> GroupHandler::reply_to(const RequestId& id) {
    return [this, id](const Response& response) {
        answered_.push_back(id.connection);
        responder_.answer(id, response);
    };
}

/// Unless the request was answered at once.
void GroupHandler::tell_parked(const RequestId& id) {
    if (std::ranges::find(answered_, id.connection) != answered_.end()) return;
    env_.tracer().emit(trace::RequestParked{
        .client = id.client, .api = id.api, .correlation_id = id.correlation_id});
}

template <class Response>
void GroupHandler::complete_part(PartedAnswers<Response>& parted, std::uint64_t key) {
    const auto found = parted.find(key);
    ASSERT(found != parted.end() && found->second.missing > 0);
    if (--found->second.missing > 0) return;
    const auto complete = std::move(parted.extract(found).mapped());
    responder_.answer(complete.request, complete.response);
}

void GroupHandler::join(const Request& request) {
    with_body<JoinGroupRequest>(request, [&](const JoinGroupRequest& body) {
        const RequestId& id = request.id;
        coordinator_.join(
            body, {id.version, std::string(request.client_id), id.client},
            [id, reply = reply_to<JoinGroupResponse>(id)](JoinGroupResponse response) {
                // JoinGroupResponse.java
                if (id.version >= join_first_version_with_null_protocol &&
                    response.protocol_name == "")
                    response.protocol_name.reset();
                reply(response);
            });
        tell_parked(id);
    });
}

void GroupHandler::sync(const Request& request) {
    with_body<SyncGroupRequest>(request, [&](const SyncGroupRequest& body) {
        const RequestId& id = request.id;
        if (id.version >= sync_first_version_with_protocol &&
            (!body.protocol_type || !body.protocol_name)) {
            responder_.answer(
                id, SyncGroupResponse{.error_code = ErrorCode::inconsistent_group_protocol});
            return;
        }
        coordinator_.sync(body, reply_to<SyncGroupResponse>(id));
        tell_parked(id);
    });
}

void GroupHandler::heartbeat(const Request& request) {
    with_body<HeartbeatRequest>(request, [&](const HeartbeatRequest& body) {
        coordinator_.heartbeat(body, [this, id = request.id](const HeartbeatResponse& response) {
            responder_.answer(id, response, response.error_code == ErrorCode::none);
        });
    });
}

void GroupHandler::leave(const Request& request) {
    with_body<LeaveGroupRequest>(request, [&](LeaveGroupRequest& body) {
        if (request.id.version >= leave_first_version_of_many) {
            coordinator_.leave(body, reply_to<LeaveGroupResponse>(request.id));
            return;
        }
        body.members = {{.member_id = body.member_id}};
        coordinator_.leave(body, [this, id = request.id](LeaveGroupResponse response) {
            if (response.error_code == ErrorCode::none && !response.members.empty())
                response.error_code = response.members.front().error_code;
            responder_.answer(id, response);
        });
    });
}

/// What can be done about it; Kafka's consumer prints it beside the error.
static std::optional<std::string> advice(ErrorCode refusal) {
    switch (refusal) {  // NOLINT: the names of the others say enough
        case ErrorCode::group_id_not_found:
            return "There is no such group, or it is a classic group that cannot be upgraded";
        case ErrorCode::group_max_size_reached:
            return "The group has group.consumer.max.size members";
        case ErrorCode::invalid_regular_expression:
            return "SubscribedTopicRegex is not a valid RE2 expression";
        case ErrorCode::unknown_member_id: return "The group has no such member";
        case ErrorCode::fenced_instance_id: return "Another member ID has this group.instance.id";
        case ErrorCode::fenced_member_epoch:
            return "The member epoch is wrong; the member must give up its partitions and rejoin";
        case ErrorCode::unreleased_instance_id: return "Another member has this group.instance.id";
        case ErrorCode::unsupported_assignor:
            return "The assignor is not among group.consumer.assignors";
        default: return std::nullopt;
    }
}

void GroupHandler::heartbeat_of_consumers(const Request& request) {
    with_body<ConsumerGroupHeartbeatRequest>(request, [&](const auto& body) {
        const RequestId& id = request.id;
        coordinator_.heartbeat(
            body, {id.version, std::string(request.client_id), id.client, request.may_use_topic},
            [this, id](ConsumerGroupHeartbeatResponse response) {
                const bool is_plain =
                    response.error_code == ErrorCode::none && !response.assignment;
                if (!response.error_message) response.error_message = advice(response.error_code);
                responder_.answer(id, response, is_plain);
            });
    });
}

void GroupHandler::commit(const Request& request) {
    with_body<OffsetCommitRequest>(request, [&](OffsetCommitRequest& body) {
        const RequestId& id = request.id;
        const OffsetTopicIds ids(image_, body, id.version);
        auto refused = refuse_unknown<OffsetCommitResponse>(image_, body);
        if (body.topics.empty()) {
            ids.complete(refused);
            responder_.answer(id, refused);
            return;
        }
        coordinator_.commit(
            body, {id.version, std::string(request.client_id), id.client},
            [this, id, ids, refused = std::move(refused)](const OffsetCommitResponse& taken) {
                OffsetCommitResponse response = taken;
                merge_refused(response, refused);
                ids.complete(response);
                answered_.push_back(id.connection);
                responder_.answer(id, response);
            });
        tell_parked(id);
    });
}

void GroupHandler::commit_in_transaction(const Request& request, ReplicaManager& replicas,
                                         TransactionVerifier& verifier) {
    using Protocol = TransactionVerifier::Protocol;
    const auto body = responder_.read<TxnOffsetCommitRequest>(request);
    if (!body) return;
    const RequestId& id = request.id;
    OffsetCommitRequest commit = as_commit(*body);
    const OffsetTopicIds ids(
        image_, commit,
        id.version >= txn_first_version_with_ids ? first_offsets_version_with_ids : 0);
    const auto reply = [this, id, ids,
                        refused = refuse_unknown<OffsetCommitResponse>(image_, commit)](
                           OffsetCommitResponse response) {
        merge_refused(response, refused);
        ids.complete(response);
        responder_.answer(id, as_txn_response(response, id.version));
    };
    if (commit.topics.empty()) return reply({});
    if (commit.group_id.empty()) return reply(failed_response(commit, ErrorCode::invalid_group_id));
    Partition* partition = replicas.find(offsets_topic, coordinator_.partition_of(commit.group_id));
    if (partition == nullptr) return reply(failed_response(commit, ErrorCode::not_coordinator));
    CommitTransaction transaction{ProducerId{body->producer_id},
                                  ProducerEpoch{body->producer_epoch}};
    const Caller caller{id.version, std::string(request.client_id), id.client};
    verifier.verify(
        {.transactional_id = body->transactional_id,
         .producer_id = transaction.producer_id,
         .producer_epoch = transaction.producer_epoch,
         .protocol = id.version >= 5   ? Protocol::add
                     : id.version == 4 ? Protocol::verify_abortable
                                       : Protocol::verify,
         .appends = {{.partition = partition}},
         .on_done = [this, transaction, commit, caller, reply](const auto& appends) mutable {
             const ErrorCode error = appends.front().error;
             transaction.proof = appends.front().proof;
             if (error == ErrorCode::none)
                 return coordinator_.commit_in(transaction, commit, caller, reply);
             reply(failed_response(commit, error == ErrorCode::network_exception
                                               ? ErrorCode::coordinator_load_in_progress
                                               : coordinator_error(error)));
         }});
}

void GroupHandler::fetch_offsets(const Request& request) {
    with_body<OffsetFetchRequest>(request, [&](const OffsetFetchRequest& body) {
        if (request.id.version >= fetch_first_version_of_many) {
            fetch_offsets_of_many(request.id, body);
            return;
        }
        const OffsetFetchRequest::OffsetFetchRequestGroup group{.group_id = body.group_id,
                                                                .topics = body.topics};
        coordinator_.fetch(
            group, body.require_stable,
            [this, id = request.id, topics = body.topics](const auto& found) {
                OffsetFetchResponse response{.topics = found.topics,
                                             .error_code = found.error_code};
                // Versions 0 and 1 have a place for errors only with each partition.
                if (id.version < fetch_first_version_with_error &&
                    found.error_code != ErrorCode::none && topics)
                    for (const auto& topic : *topics) {
                        auto& answered = response.topics.emplace_back();
                        answered.name = topic.name;
                        for (const std::int32_t partition : topic.partition_indexes)
                            answered.partitions.push_back({.partition_index = partition,
                                                           .committed_offset = -1,
                                                           .metadata = "",
                                                           .error_code = found.error_code});
                    }
                responder_.answer(id, response);
            });
    });
}

void GroupHandler::fetch_offsets_of_many(const RequestId& id, const OffsetFetchRequest& body) {
    if (body.groups.empty()) {
        responder_.answer(id, OffsetFetchResponse{});
        return;
    }
    const std::uint64_t key = next_key_++;
    auto& parted = offsets_[key];
    parted = {.request = id, .missing = body.groups.size()};
    parted.response.groups.resize(body.groups.size());
    for (std::size_t i = 0; i < body.groups.size(); ++i) {
        auto group = body.groups[i];
        const OffsetTopicIds ids(image_, group, id.version);
        coordinator_.fetch(group, body.require_stable, [this, key, i, ids](const auto& found) {
            ids.complete(offsets_.at(key).response.groups[i] = found);
            complete_part(offsets_, key);
        });
    }
}

void GroupHandler::forget_offsets(const Request& request) {
    with_body<OffsetDeleteRequest>(request, [&](OffsetDeleteRequest& body) {
        auto refused = refuse_unknown<OffsetDeleteResponse>(image_, body);
        coordinator_.forget_offsets(body, [this, id = request.id, refused = std::move(refused)](
                                              const OffsetDeleteResponse& forgotten) {
            OffsetDeleteResponse response = forgotten;
            if (response.error_code == ErrorCode::none) merge_refused(response, refused);
            responder_.answer(id, response);
        });
    });
}

void GroupHandler::list(const Request& request) {
    with_body<ListGroupsRequest>(request, [&](const ListGroupsRequest& body) {
        responder_.answer(request.id, coordinator_.list(body));
    });
}

void GroupHandler::describe(const Request& request) {
    with_body<DescribeGroupsRequest>(request, [&](const DescribeGroupsRequest& body) {
        DescribeGroupsResponse response;
        for (const std::string& group : body.groups)
            response.groups.push_back(coordinator_.describe(group, request.id.version));
        if (body.include_authorized_operations) authorize(response.groups);
        responder_.answer(request.id, response);
    });
}

void GroupHandler::describe_consumers(const Request& request) {
    with_body<ConsumerGroupDescribeRequest>(request, [&](const auto& body) {
        ConsumerGroupDescribeResponse response;
        for (const std::string& group : body.group_ids)
            response.groups.push_back(coordinator_.describe_consumers(group));
        if (body.include_authorized_operations) authorize(response.groups);
        responder_.answer(request.id, response);
    });
}

void GroupHandler::remove(const Request& request) {
    with_body<DeleteGroupsRequest>(request, [&](const DeleteGroupsRequest& body) {
        if (body.groups_names.empty()) {
            responder_.answer(request.id, DeleteGroupsResponse{});
            return;
        }
        // KafkaApis.handleDeleteGroupsRequest: a group that is listed twice gets one result.
        std::vector<std::string> groups;
        std::set<std::string> seen;
        for (const std::string& group : body.groups_names)
            if (seen.insert(group).second) groups.push_back(group);
        const std::uint64_t key = next_key_++;
        auto& parted = removals_[key];
        parted = {.request = request.id, .missing = groups.size()};
        parted.response.results.resize(groups.size());
        for (std::size_t i = 0; i < groups.size(); ++i) {
            const auto reply = [this, key, i, group = groups[i]](ErrorCode error) {
                removals_.at(key).response.results[i] = {group, error};
                complete_part(removals_, key);
            };
            if (share_groups_ == nullptr || !share_groups_->remove(groups[i], reply))
                coordinator_.remove(groups[i],
                                    [reply](const auto& result) { reply(result.error_code); });
        }
    });
}

}  // namespace brokerscope::core
