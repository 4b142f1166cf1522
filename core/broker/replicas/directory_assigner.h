#pragma once
// Tells the controller in which log directory replicas lie, where it does not know: one
// AssignReplicasToDirs in flight, with what has come together meanwhile (AssignmentsManager.java).

#include "core/broker/broker.h"
#include "core/broker/controller_channel.h"
#include "core/client/network_client.h"
#include "core/metadata/metadata_image.h"
#include "core/protocol/controller/assign_replicas_to_dirs.h"

#include <functional>
#include <map>
#include <vector>

namespace brokerscope::core {

class DirectoryAssigner {
public:
    DirectoryAssigner(Env& env, NetworkClient& client, const BrokerOptions& options,
                      const MetadataImage& image, std::function<BrokerEpoch()> own_epoch,
                      ControllerLocator* locator = nullptr);

    void assign(const TopicIdPartition& replica, const Uuid& directory);
    /// Moves the replicas of directories that are not among `configured` to one of `online` that
    /// the broker's registration does not have yet, which is a replaced disk. Kafka does this as
    /// soon as it has the metadata, even while its registration is still rejected as a duplicate
    /// (BrokerServer.startup, ReplicaManager.maybeUpdateTopicAssignment).
    void assign_to_replacement(const std::vector<Uuid>& configured,
                               const std::vector<Uuid>& online);
    void stop();

private:
    using Assignments = std::map<TopicIdPartition, Uuid>;

    void send();
    bool is_ours(const TopicIdPartition& replica) const;
    AssignReplicasToDirsRequest build() const;
    void on_answer(const Answer<AssignReplicasToDirsResponse>& answer);

    ControllerChannel controller_;
    const BrokerOptions& options_;
    const MetadataImage& image_;
    std::function<BrokerEpoch()> own_epoch_;
    Assignments waiting_;
    Assignments in_flight_;
    int failures_ = 0;  ///< one after the other
    bool is_stopped_ = false;
    Timer timer_;
};

}  // namespace brokerscope::core
