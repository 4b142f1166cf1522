#pragma once
// The node `admin`: does with Kafka's own requests what an operator does. Topics are made, deleted,
// and get more partitions, and clients their quotas, by the controller (KIP-919); offsets of groups
// are reset, and records deleted, through the brokers. Before time 0 it makes the topics that are
// there when the story begins, and waits to be sent home; later it comes for each task, and goes.

#include "core/client/network_client.h"
#include "core/env/env.h"
#include "core/protocol/admin/alter_client_quotas.h"
#include "core/protocol/admin/create_partitions.h"
#include "core/protocol/admin/create_topics.h"
#include "core/protocol/admin/incremental_alter_configs.h"
#include "sim/scenario/fault_spec.h"
#include "sim/world/app/broker_errand.h"

#include <deque>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <variant>
#include <vector>

namespace brokerscope::sim {

struct TopicRemoval {
    std::string topic;
};

/// One command of an operator. What Kafka refuses stays undone.
struct AdminOrder {
    std::variant<core::CreatePartitionsRequest::CreatePartitionsTopic, TopicRemoval,
                 core::AlterClientQuotasRequest, scenario::DeleteRecords, scenario::ResetOffsets,
                 scenario::SetConfig, scenario::Reassign, core::IncrementalAlterConfigsRequest>
        what;
    std::function<void()> done;  ///< called if it succeeded
};

/// What there is to do; it outlives the process.
struct AdminTasks {
    /// Wanted: asked for again and again until they exist.
    std::vector<core::CreateTopicsRequest::CreatableTopic> topics;
    std::deque<AdminOrder> orders;  ///< one after the other
    std::set<std::string> share_groups = {};

    bool are_done() const { return topics.empty() && orders.empty(); }
};

class Admin final : public core::Handler {
public:
    /// `tasks` outlives it.
    Admin(core::Env& env, core::Endpoint controller, std::vector<core::Endpoint> brokers,
          AdminTasks& tasks);
    /// Tries `controllers` in turn until it finds the active one.
    Admin(core::Env& env, std::vector<core::Endpoint> controllers,
          std::vector<core::Endpoint> brokers, AdminTasks& tasks);

    void on_start() override { ask(); }
    void on_connected(core::ConnectionId connection) override;
    void on_frame(core::ConnectionId connection, core::Frame frame) override;
    void on_closed(core::ConnectionId connection, core::CloseReason reason) override;
    void on_shutdown() override { env_.exit(); }

    /// There is more to do than before.
    void ask();
    /// Why a topic could not be made: "orders: INVALID_REPLICATION_FACTOR (...)"; empty: all exist.
    const std::string& complaint() const { return complaint_; }
    bool is_done() const { return tasks_.are_done(); }

private:
    /// NOT_CONTROLLER reaches `on_answer` as a failure, so that the caller retries.
    template <class Request>
    void ask_controller(Request request, core::OnAnswer<core::ResponseOf<Request>> on_answer);
    void make_topics();
    void on_answer(const core::Answer<core::CreateTopicsResponse>& answer);
    void begin_order();
    void grow(const core::CreatePartitionsRequest::CreatePartitionsTopic& topic);
    void remove(const std::string& topic);
    void set_quotas(const core::AlterClientQuotasRequest& quotas);
    void set_config(const scenario::SetConfig& change);
    void alter_configs(const core::IncrementalAlterConfigsRequest& request);
    void reassign(const scenario::Reassign& move);
    void end_order(core::ErrorCode error);
    void go_if_done();

    core::Env& env_;
    std::vector<core::Endpoint> controllers_;
    std::size_t controller_ = 0;  ///< the one to ask next
    std::vector<core::Endpoint> brokers_;
    AdminTasks& tasks_;
    core::NetworkClient network_;
    std::unique_ptr<BrokerErrand> errand_;  ///< of the first order, if it needs the brokers
    bool at_work_ = false;                  ///< on the first order
    core::Timer again_;
    core::Timer next_order_;
    std::string complaint_ = "the controller did not respond";
};

}  // namespace brokerscope::sim
