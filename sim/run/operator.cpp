#include "sim/run/operator.h"

#include "core/broker/broker.h"
#include "core/metadata/record_values.h"
#include "sim/run/builder.h"
#include "sim/run/process_of.h"
#include "sim/world/app/application.h"

#include <fmt/format.h>

#include <utility>

namespace brokerscope::sim {

namespace {

/// What `kafka-reassign-partitions.sh --throttle` sets. The tool lists the current replicas as
/// leaders and the new ones as followers; listing all brokers for both throttles the same copying.
core::IncrementalAlterConfigsRequest throttle_request(const core::TopicPartition& partition,
                                                      std::int64_t rate,
                                                      const scenario::Cluster& cluster) {
    constexpr std::int8_t append = 2;  // AlterConfigOp.OpType
    std::string replicas;
    for (const scenario::Broker& broker : cluster.brokers)
        replicas += fmt::format("{}{}:{}", replicas.empty() ? "" : ",", partition.partition,
                                broker.node_id.value);
    core::IncrementalAlterConfigsRequest request{
        .resources = {{.resource_type = core::topic_resource, .resource_name = partition.topic},
                      {.resource_type = core::broker_resource, .resource_name = ""}}};
    for (const std::string side : {"leader", "follower"}) {
        request.resources[0].configs.push_back({.name = side + ".replication.throttled.replicas",
                                                .config_operation = append,
                                                .value = replicas});
        request.resources[1].configs.push_back(
            {.name = side + ".replication.throttled.rate", .value = std::to_string(rate)});
    }
    return request;
}

}  // namespace

core::ErrorCode Operator::elect(core::Handler& controller, const core::TopicPartition& partition,
                                core::BrokerId leader, bool unclean) {
    auto& own = as<core::Controller>(controller);
    if (leader == core::no_broker) {
        const auto* known = own.image().find_partition(partition);
        if (known == nullptr || known->replicas.empty())
            return core::ErrorCode::unknown_topic_or_partition;
        leader = known->replicas.front();
    }
    return own.elect(partition, leader, unclean);
}

/// Only the coordinator finds something to expire.
void Operator::expire(const scenario::Expire& what, core::trace::EventId cause,
                      const std::function<void()>& done) {
    if (cluster_ == nullptr) return;
    const auto ask = [what, done](core::Handler& handler) {
        auto& broker = as<core::Broker>(handler);
        if (what.group.empty() ? broker.expire_transaction(what.transaction)
                               : broker.expire_members(what.group, what.member))
            done();
    };
    for (const scenario::Broker& broker : cluster_->brokers)
        if (const NodeId node = world_.node(broker.id); world_.has_process(node))
            world_.call(node, ask, cause);
}

void Operator::carry_out(const scenario::Action& action, core::trace::EventId cause,
                         std::function<void()> done) {
    if (const auto* what = std::get_if<scenario::Expire>(&action.what))
        return expire(*what, cause, done);
    if (const auto* more = std::get_if<scenario::SendMore>(&action.what)) {
        const NodeId client = world_.node(more->client);
        if (!world_.has_process(client)) return;
        done();
        return world_.call(
            client,
            [entry = more->entry](core::Handler& handler) { as<Application>(handler).send(entry); },
            cause);
    }
    if (const auto* create = std::get_if<scenario::CreateTopic>(&action.what)) {
        add_task(tasks_, create->topic);
        done();
    } else if (const auto* removal = std::get_if<scenario::DeleteTopic>(&action.what)) {
        tasks_.orders.push_back({TopicRemoval{removal->topic}, std::move(done)});
    } else if (const auto* growth = std::get_if<scenario::AddPartitions>(&action.what)) {
        tasks_.orders.push_back(
            {core::CreatePartitionsRequest::CreatePartitionsTopic{growth->topic, growth->to, {}},
             std::move(done)});
    } else if (const auto* deletion = std::get_if<scenario::DeleteRecords>(&action.what)) {
        tasks_.orders.push_back({*deletion, std::move(done)});
    } else if (const auto* reset = std::get_if<scenario::ResetOffsets>(&action.what)) {
        tasks_.orders.push_back({*reset, std::move(done)});
    } else if (const auto* set = std::get_if<scenario::SetQuota>(&action.what)) {
        tasks_.orders.push_back({quota_request(set->clients, set->quota), std::move(done)});
    } else if (const auto* change = std::get_if<scenario::SetConfig>(&action.what)) {
        tasks_.orders.push_back({*change, std::move(done)});
    } else if (const auto* move = std::get_if<scenario::Reassign>(&action.what)) {
        if (move->throttle && cluster_ != nullptr)
            tasks_.orders.push_back(
                {throttle_request(move->partition, *move->throttle, *cluster_), {}});
        tasks_.orders.push_back({*move, std::move(done)});
    }
    const NodeId admin = world_.node("admin");
    if (!world_.has_process(admin)) return world_.start(admin, cause);
    world_.call(admin, [](core::Handler& handler) { as<Admin>(handler).ask(); }, cause);
}

void Operator::on_event(const core::trace::Event& event) {
    if (!std::holds_alternative<core::trace::NodeStopped>(event.payload) || tasks_.are_done())
        return;
    const NodeId admin = world_.node("admin");
    if (world_.names().text(event.node) != world_.name(admin)) return;
    world_.at(world_.now(), Rank::story, [this, admin] { world_.start(admin); });
}

void add_group_tasks(AdminTasks& tasks, const scenario::Scenario& scenario) {
    for (const scenario::Client& client : scenario.clients)
        if (client.consumer && client.consumer->is_share)
            tasks.share_groups.insert(client.consumer->group());
    for (const auto& [group, settings] : scenario.cluster.groups) {
        core::IncrementalAlterConfigsRequest request{
            .resources = {{.resource_type = core::group_resource, .resource_name = group}}};
        for (const auto& [name, value] : settings)
            request.resources.front().configs.push_back({.name = name, .value = value});
        tasks.orders.push_back({std::move(request), {}});
    }
}

}  // namespace brokerscope::sim
