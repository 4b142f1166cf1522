#include "sim/world/app/admin.h"

#include "core/protocol/admin/alter_partition_reassignments.h"
#include "core/protocol/admin/delete_topics.h"
#include "core/protocol/admin/incremental_alter_configs.h"
#include "core/protocol/error_response.h"
#include "sim/world/app/offset_reset.h"
#include "sim/world/app/record_deletion.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace brokerscope::sim {

namespace {
constexpr core::Duration admin_backoff = core::milliseconds(200);
/// The most metadata records that one request may write (QuorumController.MAX_RECORDS_PER_USER_OP).
constexpr std::int32_t records_per_request = 10'000;

/// A wider topic is created with so many partitions, and gets the others afterward.
std::int32_t first_partitions(const core::CreateTopicsRequest::CreatableTopic& topic) {
    return std::min(topic.num_partitions,
                    records_per_request - 1 - static_cast<std::int32_t>(topic.configs.size()));
}
}  // namespace

Admin::Admin(core::Env& env, core::Endpoint controller, std::vector<core::Endpoint> brokers,
             AdminTasks& tasks)
    : Admin(env, std::vector{std::move(controller)}, std::move(brokers), tasks) {}

Admin::Admin(core::Env& env, std::vector<core::Endpoint> controllers,
             std::vector<core::Endpoint> brokers, AdminTasks& tasks)
    : env_(env),
      controllers_(std::move(controllers)),
      brokers_(std::move(brokers)),
      tasks_(tasks),
      network_(env, {.client_id = "admin", .request_timeout = core::seconds(2)}),
      again_(env.clock(), [this] { ask(); }),
      next_order_(env.clock(), [this] { begin_order(); }) {}

void Admin::on_connected(core::ConnectionId connection) {
    if (errand_ && errand_->handles(connection)) return errand_->on_connected(connection);
    network_.on_connected(connection);
}

void Admin::on_frame(core::ConnectionId connection, core::Frame frame) {
    if (errand_ && errand_->handles(connection)) return errand_->on_frame(connection, frame);
    network_.on_frame(connection, frame);
}

void Admin::on_closed(core::ConnectionId connection, core::CloseReason reason) {
    if (errand_ && errand_->handles(connection)) return errand_->on_closed(connection, reason);
    network_.on_closed(connection, reason);
}

template <class Request>
void Admin::ask_controller(Request request, core::OnAnswer<core::ResponseOf<Request>> on_answer) {
    network_.send<Request>(
        controllers_[controller_], std::move(request),
        [this, asked = controller_,
         on_answer = std::move(on_answer)](core::Answer<core::ResponseOf<Request>> answer) {
            if (answer && core::says_not_controller(*answer))
                answer = std::unexpected(core::Failure{core::Failure::Kind::disconnected, true});
            if (!answer) controller_ = (asked + 1) % controllers_.size();
            on_answer(std::move(answer));
        });
}

void Admin::ask() {
    if (!at_work_ && !tasks_.orders.empty()) begin_order();
    make_topics();
}

void Admin::make_topics() {
    // One that is still to be deleted comes back after that.
    const bool is_removing = std::ranges::any_of(tasks_.orders, [](const AdminOrder& order) {
        return std::holds_alternative<TopicRemoval>(order.what);
    });
    if (tasks_.topics.empty() || is_removing) return;
    // The controller refuses all of a request that makes more records; the rest is asked for next.
    std::int64_t room = records_per_request;
    core::CreateTopicsRequest request;
    for (const auto& topic : tasks_.topics) {
        room -= 1 + std::ssize(topic.configs) +
                std::max<std::int64_t>(topic.num_partitions, std::ssize(topic.assignments));
        if (room >= 0 || request.topics.empty()) request.topics.push_back(topic);
    }
    request.topics.front().num_partitions = first_partitions(request.topics.front());
    ask_controller<core::CreateTopicsRequest>(
        std::move(request),
        [this](core::Answer<core::CreateTopicsResponse> answer) { on_answer(answer); });
}

void Admin::on_answer(const core::Answer<core::CreateTopicsResponse>& answer) {
    if (answer) {
        std::set<std::string_view> existing;
        for (const auto& topic : answer->topics) {
            const bool exists = topic.error_code == core::ErrorCode::none ||
                                topic.error_code == core::ErrorCode::topic_already_exists;
            if (exists)
                existing.insert(topic.name);
            else
                complaint_ = fmt::format("{}: {} {}", topic.name, to_string(topic.error_code),
                                         topic.error_message.value_or(""));
        }
        for (const auto& topic : tasks_.topics) {
            if (first_partitions(topic) == topic.num_partitions || !existing.contains(topic.name))
                continue;
            tasks_.orders.push_back({core::CreatePartitionsRequest::CreatePartitionsTopic{
                topic.name, topic.num_partitions}});
            if (!at_work_) begin_order();
        }
        std::erase_if(tasks_.topics,
                      [&](const auto& wanted) { return existing.contains(wanted.name); });
    }
    if (!tasks_.topics.empty()) return again_.arm(admin_backoff);
    complaint_.clear();
    go_if_done();
}

void Admin::go_if_done() {
    constexpr core::Instant story_start{0};
    if (is_done() && env_.clock().now() >= story_start) env_.exit();
}

void Admin::begin_order() {
    errand_.reset();
    at_work_ = !tasks_.orders.empty();
    if (!at_work_) return go_if_done();
    const auto& what = tasks_.orders.front().what;
    if (const auto* growth =
            std::get_if<core::CreatePartitionsRequest::CreatePartitionsTopic>(&what))
        return grow(*growth);
    if (const auto* removal = std::get_if<TopicRemoval>(&what)) return remove(removal->topic);
    if (const auto* quotas = std::get_if<core::AlterClientQuotasRequest>(&what))
        return set_quotas(*quotas);
    if (const auto* change = std::get_if<scenario::SetConfig>(&what)) return set_config(*change);
    if (const auto* configs = std::get_if<core::IncrementalAlterConfigsRequest>(&what))
        return alter_configs(*configs);
    if (const auto* move = std::get_if<scenario::Reassign>(&what)) return reassign(*move);
    const auto done = [this](core::ErrorCode error) { end_order(error); };
    if (const auto* deletion = std::get_if<scenario::DeleteRecords>(&what)) {
        errand_ = std::make_unique<RecordDeletion>(env_, brokers_, *deletion, done);
    } else {
        const auto& order = std::get<scenario::ResetOffsets>(what);
        auto reset = std::make_unique<OffsetReset>(env_, brokers_, order, done);
        reset->set_share_group(tasks_.share_groups.contains(order.group));
        errand_ = std::move(reset);
    }
    errand_->start();
}

void Admin::grow(const core::CreatePartitionsRequest::CreatePartitionsTopic& topic) {
    ask_controller<core::CreatePartitionsRequest>(
        core::CreatePartitionsRequest{.topics = {topic}},
        [this](const core::Answer<core::CreatePartitionsResponse>& answer) {
            // Unanswered, it may have been done: asked again it is refused, and that is that.
            if (!answer || answer->results.empty()) return next_order_.arm(admin_backoff);
            end_order(answer->results.front().error_code);
        });
}

void Admin::remove(const std::string& topic) {
    ask_controller<core::DeleteTopicsRequest>(
        core::DeleteTopicsRequest{.topics = {{topic, {}}}},
        [this](const core::Answer<core::DeleteTopicsResponse>& answer) {
            if (!answer || answer->responses.empty()) return next_order_.arm(admin_backoff);
            end_order(answer->responses.front().error_code);
            make_topics();
        });
}

void Admin::set_quotas(const core::AlterClientQuotasRequest& quotas) {
    ask_controller<core::AlterClientQuotasRequest>(
        quotas, [this](const core::Answer<core::AlterClientQuotasResponse>& answer) {
            if (!answer || answer->entries.empty()) return next_order_.arm(admin_backoff);
            end_order(answer->entries.front().error_code);
        });
}

void Admin::set_config(const scenario::SetConfig& change) {
    constexpr std::int8_t topic_resource = 2;  // ConfigResource.Type
    constexpr std::int8_t broker_resource = 4;
    core::IncrementalAlterConfigsRequest::AlterConfigsResource resource{
        .resource_type = change.topic.empty() ? broker_resource : topic_resource,
        .resource_name = change.topic};
    if (change.broker != core::no_broker)
        resource.resource_name = std::to_string(change.broker.value);
    for (const auto& [name, value] : change.config)
        resource.configs.push_back({.name = name, .value = value});
    alter_configs({.resources = {resource}});
}

void Admin::reassign(const scenario::Reassign& move) {
    using Request = core::AlterPartitionReassignmentsRequest;
    Request::ReassignablePartition target{move.partition.partition, {}};
    std::vector<std::int32_t> ids;
    ids.reserve(move.replicas.size());
    for (const core::BrokerId id : move.replicas) ids.push_back(id.value);
    if (!ids.empty()) target.replicas = std::move(ids);
    ask_controller<Request>(
        Request{.topics = {{move.partition.topic, {target}}}},
        [this](const core::Answer<core::AlterPartitionReassignmentsResponse>& answer) {
            if (!answer || answer->responses.empty()) return next_order_.arm(admin_backoff);
            end_order(answer->responses.front().partitions.at(0).error_code);
        });
}

void Admin::alter_configs(const core::IncrementalAlterConfigsRequest& request) {
    ask_controller<core::IncrementalAlterConfigsRequest>(
        request, [this](const core::Answer<core::IncrementalAlterConfigsResponse>& answer) {
            if (!answer || answer->responses.empty()) return next_order_.arm(admin_backoff);
            end_order(answer->responses.front().error_code);
        });
}

/// The next one begins in an input of its own: this one may be called by what it would destroy.
void Admin::end_order(core::ErrorCode error) {
    const AdminOrder order = std::move(tasks_.orders.front());
    tasks_.orders.pop_front();
    if (error == core::ErrorCode::none && order.done) order.done();
    next_order_.arm(core::Duration{0});
}

}  // namespace brokerscope::sim
