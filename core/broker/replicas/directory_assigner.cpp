#include "core/broker/replicas/directory_assigner.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

/// So long it gathers what there is to say, and twice as long after each failure
/// (AssignmentsManager.STANDARD_BACKOFF).
constexpr Duration gathering = milliseconds(100);
constexpr Duration backoff_max = seconds(10);

Duration wait_after(int failures) {
    return failures > 6 ? backoff_max : gathering * (std::int64_t{1} << failures);
}

}  // namespace

DirectoryAssigner::DirectoryAssigner(Env& env, NetworkClient& client, const BrokerOptions& options,
                                     const MetadataImage& image,
                                     std::function<BrokerEpoch()> own_epoch,
                                     ControllerLocator* locator)
    : controller_(client, options.controller_endpoint, locator),
      options_(options),
      image_(image),
      own_epoch_(std::move(own_epoch)),
      timer_(env.clock(), [this] { send(); }) {}

void DirectoryAssigner::assign(const TopicIdPartition& replica, const Uuid& directory) {
    waiting_[replica] = directory;
    if (in_flight_.empty() && !timer_.armed()) timer_.arm(wait_after(failures_));
}

void DirectoryAssigner::assign_to_replacement(const std::vector<Uuid>& configured,
                                              const std::vector<Uuid>& online) {
    const BrokerRegistration* const registration = image_.find_broker(options_.id);
    if (registration == nullptr) return;
    const auto replacement = std::ranges::find_if(
        online, [&](const Uuid& directory) { return !registration->has_online(directory); });
    if (replacement == online.end()) return;
    for (const auto& [id, topic] : image_.topics())
        for (std::int32_t index = 0; const PartitionRegistration& partition : topic.partitions) {
            const Uuid assigned = partition.directory(options_.id);
            if (!assigned.is_zero() && std::ranges::find(configured, assigned) == configured.end())
                assign({id, index}, *replacement);
            ++index;
        }
}

void DirectoryAssigner::stop() {
    is_stopped_ = true;
    timer_.disarm();
}

bool DirectoryAssigner::is_ours(const TopicIdPartition& replica) const {
    const PartitionRegistration* const known = image_.find_partition(replica);
    return known != nullptr && contains(known->replicas, options_.id);
}

AssignReplicasToDirsRequest DirectoryAssigner::build() const {
    AssignReplicasToDirsRequest request{.broker_id = options_.id.value,
                                        .broker_epoch = own_epoch_().value};
    std::map<Uuid, std::map<Uuid, std::vector<std::int32_t>>> partitions;
    for (const auto& [replica, directory] : in_flight_)
        partitions[directory][replica.topic_id].push_back(replica.partition);
    for (const auto& [directory, topics] : partitions) {
        auto& told = request.directories.emplace_back();
        told.id = directory;
        for (const auto& [topic, numbers] : topics) {
            auto& lying = told.topics.emplace_back();
            lying.topic_id = topic;
            for (const std::int32_t number : numbers) lying.partitions.push_back({number});
        }
    }
    return request;
}

void DirectoryAssigner::send() {
    if (is_stopped_ || !in_flight_.empty()) return;
    std::erase_if(waiting_, [this](const auto& entry) { return !is_ours(entry.first); });
    if (waiting_.empty()) return;
    in_flight_ = std::exchange(waiting_, {});
    controller_.send<AssignReplicasToDirsRequest>(
        build(), [this](const Answer<AssignReplicasToDirsResponse>& answer) { on_answer(answer); });
}

void DirectoryAssigner::on_answer(const Answer<AssignReplicasToDirsResponse>& answer) {
    if (is_stopped_) return;
    Assignments sent = std::exchange(in_flight_, {});
    if (answer && answer->error_code == ErrorCode::none) {
        failures_ = 0;
        for (const auto& directory : answer->directories)
            for (const auto& topic : directory.topics)
                for (const auto& partition : topic.partitions)
                    if (partition.error_code == ErrorCode::none)
                        sent.erase({topic.topic_id, partition.partition_index});
    } else {
        ++failures_;
    }
    // What is said of a replica meanwhile is newer.
    waiting_.merge(std::move(sent));
    if (!waiting_.empty()) timer_.arm(wait_after(failures_));
}

}  // namespace brokerscope::core
