#pragma once
// What a broker answers without a partition: ApiVersions, Metadata, InitProducerId; and what it
// passes on to the controller for its clients: CreateTopics, CreatePartitions, DeleteTopics,
// ElectLeaders, AlterConfigs, IncrementalAlterConfigs, AlterClientQuotas, DescribeQuorum,
// AlterPartitionReassignments, ListPartitionReassignments, and changes to ACLs and users.
//
// Kafka wraps what it passes on into an Envelope, which carries the client's principal. Here the
// broker has authorized it, so the request travels as itself, and the controller's answer comes
// back as the broker's (docs/reference/kafka-differences.md).

#include "core/broker/broker.h"
#include "core/broker/controller_channel.h"
#include "core/broker/request.h"
#include "core/broker/transactions/producer_ids.h"
#include "core/client/network_client.h"
#include "core/metadata/metadata_image.h"
#include "core/protocol/admin/create_partitions.h"
#include "core/protocol/admin/create_topics.h"
#include "core/protocol/admin/delete_topics.h"
#include "core/protocol/admin/elect_leaders.h"
#include "core/protocol/transactions/init_producer_id.h"

#include <functional>
#include <set>
#include <string>

namespace brokerscope::core {

class AdminHandler {
public:
    AdminHandler(NetworkClient& client, const BrokerOptions& options, const MetadataImage& image,
                 ProducerIds& producer_ids, Responder& responder,
                 ControllerLocator* locator = nullptr)
        : controller_(client, options.controller_endpoint, locator),
          options_(options),
          image_(image),
          producer_ids_(producer_ids),
          responder_(responder) {}

    void handle_api_versions(const Request& request);
    void handle_metadata(const Request& request);
    using ForTransaction = std::function<void(const RequestId&, const InitProducerIdRequest&)>;
    /// A valid request with a transactional ID goes to `for_transaction`.
    void handle_init_producer_id(const Request& request, const ForTransaction& for_transaction);
    void handle_create_topics(const Request& request);
    void handle_create_partitions(const Request& request);
    void handle_delete_topics(const Request& request);
    void handle_elect_leaders(const Request& request);
    void handle_describe_quorum(const Request& request);
    /// AlterPartitionReassignments and ListPartitionReassignments.
    void handle_reassignments(const Request& request);
    void handle_describe_quotas(const Request& request);
    void handle_alter_quotas(const Request& request);
    /// AlterConfigs, and IncrementalAlterConfigs.
    void handle_alter_configs(const Request& request);
    /// DescribeAcls, CreateAcls and DeleteAcls.
    void handle_acls(const Request& request);
    /// DescribeUserScramCredentials and AlterUserScramCredentials.
    void handle_scram_credentials(const Request& request);

private:
    /// Topics that a client has asked for by name, and that are not there: the controller is to
    /// make them (AutoTopicCreationManager.scala).
    void make_topics(std::set<std::string> names);
    /// Forwards a client's request. If the controller does not respond, it has timed out.
    template <typename Body>
    void pass_on(const Request& request);

    ControllerChannel controller_;
    const BrokerOptions& options_;
    const MetadataImage& image_;
    ProducerIds& producer_ids_;
    Responder& responder_;
    std::set<std::string> making_;  ///< asked of the controller, and not answered yet
};

}  // namespace brokerscope::core
