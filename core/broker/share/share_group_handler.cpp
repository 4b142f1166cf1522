#include "core/broker/share/share_group_handler.h"

#include "core/broker/gathered.h"
#include "core/broker/handlers/authorized_operations.h"
#include "core/broker/handlers/group_handler.h"
#include "core/protocol/partitions/list_offsets.h"

namespace brokerscope::core {

namespace {

bool is_valid_heartbeat(const ShareGroupHeartbeatRequest& body) {
    if (body.group_id.empty() || body.rack_id == "") return false;
    if (body.member_epoch != share_opening_epoch) return body.member_epoch >= share_closing_epoch;
    return body.subscribed_topic_names && !body.subscribed_topic_names->empty();
}

auto collect_error(const std::shared_ptr<Gathered<ErrorCode>>& all) {
    all->expect();
    return [all](const SharePartitionResult& result) {
        if (result.error_code != ErrorCode::none) all->value = result.error_code;
        all->finish();
    };
}

/// Sends `response`, or only the error.
template <class Response>
ShareGroupHandler::OnDone respond_to(Responder& responder, const RequestId& id, Response response) {
    return [&responder, id, response = std::move(response)](ErrorCode error) {
        responder.answer(
            id, error == ErrorCode::none ? response : Response{0, error, message_for(error)});
    };
}

}  // namespace

std::expected<const ShareGroup*, ErrorCode> ShareGroupHandler::find(
    const std::string& group) const {
    const auto groups = context_.groups.share_groups_for(group);
    if (!groups) return std::unexpected(groups.error());
    if (const ShareGroup* found = (*groups)->find(group)) return found;
    return std::unexpected(ErrorCode::group_id_not_found);
}

void ShareGroupHandler::change(const std::string& group,
                               const std::function<void(ShareGroup::Partitions&)>& edit,
                               const OnDone& on_done) const {
    if (const auto found = find(group); !found) return on_done(found.error());
    (*context_.groups.share_groups_for(group))->change_partitions(group, edit, on_done);
}

void ShareGroupHandler::handle(const Request& request, const ShareGroupHeartbeatRequest& body) {
    const auto reply = [this, id = request.id](ShareGroupHeartbeatResponse response) {
        if (!is_retriable(response.error_code))
            response.error_message = message_for(response.error_code);
        context_.responder.answer(id, response,
                                  response.error_code == ErrorCode::none && !response.assignment);
    };
    if (body.member_id.empty() || body.member_id.size() > share_member_id_max)
        return context_.responder.answer(
            request.id, ShareGroupHeartbeatResponse{.error_code = ErrorCode::invalid_request});
    if (!is_valid_heartbeat(body)) return reply({.error_code = ErrorCode::invalid_request});
    const auto groups = context_.groups.share_groups_for(body.group_id);
    if (!groups) return reply({.error_code = groups.error()});
    const auto on_new = [this, group = body.group_id](const SharePartitionSet& partitions,
                                                      std::int32_t epoch) {
        StartOffsets offsets;
        for (const auto& [topic, numbers] : partitions)
            for (const std::int32_t number : numbers) offsets[{topic, number}] = -1;
        initialize(group, epoch, offsets, [](ErrorCode) {});
    };
    (*groups)->heartbeat(body,
                         {request.id.version, std::string(request.client_id), request.id.client},
                         reply, on_new);
}

void ShareGroupHandler::initialize(const std::string& group, std::int32_t epoch,
                                   const StartOffsets& offsets, const OnDone& on_done) {
    const auto all = gather<ErrorCode>([=, this](ErrorCode error) {
        const auto edit = [&](ShareGroup::Partitions& partitions) {
            for (const auto& [id, offset] : offsets) {
                partitions.initializing[id.topic_id].erase(id.partition);
                if (error == ErrorCode::none)
                    partitions.initialized[id.topic_id].insert(id.partition);
            }
        };
        change(group, edit,
               [=](ErrorCode stored) { on_done(error == ErrorCode::none ? stored : error); });
    });
    for (const auto& [id, offset] : offsets)
        initializer_.send({group, id.topic_id, id.partition},
                          {.state_epoch = epoch, .start_offset = offset}, collect_error(all));
    all->finish();
}

void ShareGroupHandler::delete_state(const std::string& group, const std::set<Uuid>& topics,
                                     const OnDone& on_done) {
    const auto mark = [&](ShareGroup::Partitions& partitions) {
        for (const Uuid& topic : topics) partitions.initialized.erase(topic);
        partitions.deleting.insert(topics.begin(), topics.end());
    };
    const auto all = gather<ErrorCode>([=, this](ErrorCode error) {
        if (error != ErrorCode::none) return on_done(error);
        const auto unmark = [&](ShareGroup::Partitions& partitions) {
            for (const Uuid& topic : topics) partitions.deleting.erase(topic);
        };
        change(group, unmark, on_done);
    });
    change(group, mark, [=, this](ErrorCode error) {
        if (error != ErrorCode::none) return on_done(error);
        for (const Uuid& topic : topics)
            for (std::int32_t i = 0; context_.find(topic, i) != nullptr; ++i)
                deleter_.send({group, topic, i}, {}, collect_error(all));
        all->finish();
    });
}

void ShareGroupHandler::handle(const Request& request, const ShareGroupDescribeRequest& body) {
    ShareGroupDescribeResponse response;
    for (const std::string& id : body.group_ids) {
        const auto group = find(id);
        if (!group) {
            response.groups.push_back({group.error(),
                                       group.error() == ErrorCode::group_id_not_found
                                           ? std::optional("There is no share group " + id + '.')
                                           : std::nullopt,
                                       id});
            continue;
        }
        response.groups.push_back((*group)->describe(group_topics(context_.image)));
        if (body.include_authorized_operations)
            response.groups.back().authorized_operations = all_of_group;
    }
    context_.responder.answer(request.id, response);
}

void ShareGroupHandler::handle(const Request& request, const AlterShareGroupOffsetsRequest& body) {
    AlterShareGroupOffsetsResponse response;
    StartOffsets offsets;
    for (const auto& [name, partitions] : body.topics) {
        const TopicImage* topic = context_.image.find_topic(name);
        const Uuid id = topic == nullptr ? Uuid{} : topic->id;
        response.responses.push_back({name, id});
        for (const auto& [index, offset] : partitions) {
            const ErrorCode error = context_.find(id, index) == nullptr
                                        ? ErrorCode::unknown_topic_or_partition
                                        : ErrorCode::none;
            response.responses.back().partitions.push_back({index, error, message_for(error)});
            if (error == ErrorCode::none) offsets[{id, index}] = offset;
        }
    }
    const OnDone reply = respond_to(context_.responder, request.id, std::move(response));
    const auto groups = context_.groups.share_groups_for(body.group_id);
    if (!groups) return reply(groups.error());
    const ShareGroup* known = (*groups)->find(body.group_id);
    if (known != nullptr && !known->members.empty()) return reply(ErrorCode::non_empty_group);
    const auto mark = [&](ShareGroup::Partitions& partitions) {
        for (const auto& [id, offset] : offsets)
            partitions.initializing[id.topic_id].insert(id.partition);
    };
    (*groups)->change_partitions(body.group_id, mark,
                                 [=, this, id = body.group_id](ErrorCode error) {
                                     if (error != ErrorCode::none) return reply(error);
                                     const auto group = find(id);
                                     if (!group) return reply(group.error());
                                     initialize(id, (*group)->metadata.epoch, offsets, reply);
                                 });
}

void ShareGroupHandler::handle(const Request& request, const DeleteShareGroupOffsetsRequest& body) {
    DeleteShareGroupOffsetsResponse response;
    const OnDone reject = respond_to(context_.responder, request.id, response);
    if (body.topics.empty() && !body.group_id.empty()) return reject(ErrorCode::none);
    const auto group = find(body.group_id);
    if (!group) return reject(group.error());
    if (!(*group)->members.empty()) return reject(ErrorCode::non_empty_group);
    const ShareGroup::Partitions& known = (*group)->partitions;
    std::set<Uuid> topics;
    for (const auto& [name] : body.topics) {
        const TopicImage* topic = context_.image.find_topic(name);
        if (topic != nullptr &&
            (known.initialized.contains(topic->id) || known.deleting.contains(topic->id))) {
            topics.insert(topic->id);
            response.responses.push_back({name, topic->id});
        } else {
            response.responses.push_back({name,
                                          {},
                                          ErrorCode::unknown_topic_or_partition,
                                          "The group has no offsets for this topic."});
        }
    }
    delete_state(body.group_id, topics,
                 respond_to(context_.responder, request.id, std::move(response)));
}

bool ShareGroupHandler::remove(const std::string& group, const OnDone& on_done) {
    const auto found = find(group);
    if (!found) return false;
    if (!(*found)->members.empty()) {
        on_done(ErrorCode::non_empty_group);
        return true;
    }
    const ShareGroup::Partitions& known = (*found)->partitions;
    std::set<Uuid> topics = known.deleting;
    for (const SharePartitionSet* some : {&known.initializing, &known.initialized})
        for (const auto& [topic, numbers] : *some) topics.insert(topic);
    delete_state(group, topics, [=, this](ErrorCode error) {
        if (error != ErrorCode::none) return on_done(error);
        if (const auto still = find(group); !still) return on_done(still.error());
        (*context_.groups.share_groups_for(group))->remove(group, on_done);
    });
    return true;
}

ShareGroupHandler::Described::Group ShareGroupHandler::list_partitions(
    const DescribeShareGroupOffsetsRequest::Group& asked) const {
    Described::Group result{asked.group_id};
    const auto add = [&](const std::string& name, const auto& numbers) {
        const TopicImage* topic = context_.image.find_topic(name);
        result.topics.push_back({name, topic == nullptr ? Uuid{} : topic->id});
        for (const std::int32_t number : numbers)
            result.topics.back().partitions.push_back({number, -1});
    };
    if (asked.topics) {
        for (const auto& [name, numbers] : *asked.topics) add(name, numbers);
    } else if (const auto group = find(asked.group_id)) {
        for (const auto& [id, numbers] : (*group)->partitions.initialized)
            if (const TopicImage* topic = context_.image.find_topic(id)) add(topic->name, numbers);
    } else if (is_retriable(group.error())) {
        result.error_code = group.error();
        result.error_message = message_for(group.error());
    }
    return result;
}

void ShareGroupHandler::handle(const Request& request,
                               const DescribeShareGroupOffsetsRequest& body) {
    const auto all = gather<Described>([this, id = request.id](const Described& response) {
        context_.responder.answer(id, response);
    });
    for (const auto& asked : body.groups) all->value.groups.push_back(list_partitions(asked));
    for (Described::Group& group : all->value.groups)
        for (Described::Topic& topic : group.topics)
            for (Described::Partition& partition : topic.partitions) {
                if (context_.find(topic.topic_id, partition.partition_index) == nullptr) continue;
                all->expect();
                describe({group.group_id, topic.topic_id, partition.partition_index}, partition,
                         [all] { all->finish(); });
            }
    all->finish();
}

void ShareGroupHandler::describe(const ShareKey& key, Described::Partition& result,
                                 const std::function<void()>& on_done) {
    summarizer_.send(key, {}, [=, this, &result](const auto& stored) {
        if (stored.error_code != ErrorCode::none) return on_done();
        result.start_offset = stored.start_offset;
        result.leader_epoch = stored.leader_epoch;
        if (stored.start_offset < 0 || stored.delivery_complete_count < 0) return on_done();
        find_lag(key, stored.delivery_complete_count, result, on_done);
    });
}

/// KIP-1226: the records from the start offset on that are not `finished`.
void ShareGroupHandler::find_lag(const ShareKey& key, std::int64_t finished,
                                 Described::Partition& result,
                                 const std::function<void()>& on_done) const {
    const auto fail = [&result, on_done](ErrorCode error) {
        result = {.partition_index = result.partition_index,
                  .error_code = error,
                  .error_message = message_for(error)};
        on_done();
    };
    const PartitionRegistration* partition = context_.find(key.topic_id, key.partition);
    const Endpoint* leader =
        partition == nullptr ? nullptr : live_endpoint(context_.image, partition->leader);
    if (leader == nullptr) return fail(ErrorCode::leader_not_available);
    ListOffsetsRequest request{.replica_id = -1};
    request.topics.push_back({context_.image.find_topic(key.topic_id)->name,
                              {{key.partition, -1, std::to_underlying(OffsetsQuery::latest)}}});
    context_.client.send<ListOffsetsRequest>(
        *leader, std::move(request), [=, &result](const Answer<ListOffsetsResponse>& response) {
            if (!response || response->topics.empty() ||
                response->topics.front().partitions.empty())
                return fail(ErrorCode::network_exception);
            const auto& latest = response->topics.front().partitions.front();
            if (latest.error_code != ErrorCode::none) return fail(latest.error_code);
            result.lag = latest.offset - result.start_offset - finished;
            on_done();
        });
}

}  // namespace brokerscope::core
