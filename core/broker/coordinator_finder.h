#pragma once
// FindCoordinator: which broker coordinates a group. It is the leader of the group's partition of
// `__consumer_offsets`; whoever asks first has that topic made (AutoTopicCreationManager.scala).

#include "core/broker/broker.h"
#include "core/broker/request.h"
#include "core/client/network_client.h"
#include "core/metadata/metadata_image.h"
#include "core/protocol/find_coordinator.h"

#include <string>
#include <string_view>

namespace brokerscope::core {

class CoordinatorFinder {
public:
    CoordinatorFinder(NetworkClient& client, const BrokerOptions& options,
                      const MetadataImage& image, Responder& responder)
        : client_(client), options_(options), image_(image), responder_(responder) {}

    void handle(const Request& request);

    /// How many partitions the offsets topic has, or will have when it is made.
    std::int32_t offsets_partitions() const;

private:
    FindCoordinatorResponse::Coordinator find(std::int8_t key_type, const std::string& key,
                                              std::string_view listener);
    void make_offsets_topic();

    NetworkClient& client_;
    const BrokerOptions& options_;
    const MetadataImage& image_;
    Responder& responder_;
    bool is_making_ = false;
};

}  // namespace brokerscope::core
