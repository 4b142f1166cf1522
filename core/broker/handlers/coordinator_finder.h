#pragma once
// FindCoordinator: which broker coordinates a group or a transactional ID. It is the leader of a
// partition of `__consumer_offsets` or `__transaction_state`; whoever asks first has that topic
// made (AutoTopicCreationManager.scala).

#include "core/broker/broker.h"
#include "core/broker/controller_channel.h"
#include "core/broker/request.h"
#include "core/client/network_client.h"
#include "core/metadata/metadata_image.h"
#include "core/protocol/groups/find_coordinator.h"

#include <set>
#include <string>
#include <string_view>

namespace brokerscope::core {

class CoordinatorFinder {
public:
    CoordinatorFinder(NetworkClient& client, const BrokerOptions& options,
                      const MetadataImage& image, Responder& responder,
                      ControllerLocator* locator = nullptr)
        : controller_(client, options.controller_endpoint, locator),
          options_(options),
          image_(image),
          responder_(responder) {}

    void handle(const Request& request);

    /// How many partitions the offsets topic has, or will have when it is made.
    std::int32_t offsets_partitions() const;
    std::int32_t transaction_state_partitions() const;
    std::int32_t share_state_partitions() const;
    /// `no_broker` while there is none.
    BrokerId share_coordinator(const std::string& key);

private:
    FindCoordinatorResponse::Coordinator find(std::int8_t key_type, const std::string& key,
                                              std::string_view listener);
    void make_topic(std::string_view name);

    ControllerChannel controller_;
    const BrokerOptions& options_;
    const MetadataImage& image_;
    Responder& responder_;
    std::set<std::string_view> making_;
};

}  // namespace brokerscope::core
