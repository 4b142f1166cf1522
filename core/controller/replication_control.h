#pragma once
// The controller's decisions on partitions: pure functions of the image that append records, never
// touching it (ReplicationControlManager.java). What they decide becomes true when the records are
// in the log and folded into the image.

#include "core/base/error_code.h"
#include "core/base/fixes.h"
#include "core/config/topic_config.h"
#include "core/metadata/metadata_image.h"
#include "core/metadata/partition_change.h"
#include "core/protocol/admin/alter_partition_reassignments.h"
#include "core/protocol/admin/elect_leaders.h"
#include "core/protocol/admin/list_partition_reassignments.h"
#include "core/protocol/controller/alter_partition.h"
#include "core/protocol/controller/assign_replicas_to_dirs.h"
#include "core/protocol/controller/metadata_records.h"

#include <cstdint>
#include <expected>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace brokerscope::core {

using MetadataRecords = std::vector<MetadataRecord>;

class ReplicationControl {
public:
    /// Most elections that one periodic round makes (MAX_ELECTIONS_PER_IMBALANCE).
    static constexpr std::size_t elections_max = 1000;

    /// `image` outlives this. `defaults`: what topics have that do not say otherwise.
    ReplicationControl(const MetadataImage& image, Fixes fixes, const TopicConfig& defaults)
        : image_(image), fixes_(fixes), defaults_(defaults) {}

    /// A leader proposes other ISRs. `version` is the request's. Pre: the sender's broker epoch was
    /// checked.
    AlterPartitionResponse alter_partitions(const AlterPartitionRequest& request,
                                            std::int16_t version, MetadataRecords& records) const;
    ElectLeadersResponse elect_leaders(const ElectLeadersRequest& request,
                                       MetadataRecords& records) const;
    /// `leader` by order of an operator; errors as `Controller::elect`.
    ErrorCode elect_named(const TopicPartition& partition, BrokerId leader, bool unclean,
                          MetadataRecords& records) const;

    // reassignments.cpp
    AlterPartitionReassignmentsResponse alter_reassignments(
        const AlterPartitionReassignmentsRequest& request, MetadataRecords& records) const;
    ListPartitionReassignmentsResponse list_reassignments(
        const ListPartitionReassignmentsRequest& request) const;

    /// The broker was fenced: it leaves every ISR and leads nothing. Pre: it is registered.
    void on_fenced(BrokerId broker, MetadataRecords& records) const;
    /// The broker is counted on again: partitions without a leader may get one.
    void on_unfenced(BrokerId broker, MetadataRecords& records) const;
    void on_controlled_shutdown(BrokerId broker, MetadataRecords& records) const;
    /// A new process of a known broker registers; not `clean`: its log may have lost records, so
    /// that it is no longer eligible either (KIP-966).
    void on_new_incarnation(BrokerId broker, bool clean, MetadataRecords& records) const;

    /// Log directories of the broker have failed; those that were known to have change nothing.
    void on_directories_offline(BrokerId broker, const std::vector<Uuid>& directories,
                                MetadataRecords& records) const;
    /// A broker says where its replicas lie. Pre: its epoch was checked.
    AssignReplicasToDirsResponse assign_directories(const AssignReplicasToDirsRequest& request,
                                                    MetadataRecords& records) const;

    bool leads_any(BrokerId broker) const;
    bool is_any_imbalanced() const;
    bool is_any_leaderless() const;
    /// Gives partitions back to their preferred leaders, where those are in sync. True: there were
    /// too many for once, and more may be left.
    bool balance_leaders(MetadataRecords& records) const;
    /// Leaderless partitions whose topics allow it get any live replica. True: as above.
    bool elect_unclean_leaders(MetadataRecords& records) const;

    /// At most the number of replicas (KIP-966: effective min ISR).
    std::int32_t min_isr(const TopicImage& topic) const;
    bool allows_unclean_election(const TopicImage& topic) const;
    bool elr_enabled() const;

private:
    using ProposedPartition = AlterPartitionRequest::PartitionData;
    using Proposal = std::vector<AlterPartitionRequest::BrokerState>;
    using AlteredPartition = AlterPartitionResponse::PartitionData;

    TopicConfig config_of(const TopicImage& topic) const;
    AlteredPartition alter_partition(BrokerId sender, const TopicImage& topic,
                                     const ProposedPartition& proposed, std::int16_t version,
                                     MetadataRecords& records) const;
    ErrorCode check_proposal(BrokerId sender, const PartitionRegistration& partition,
                             const ProposedPartition& proposed, const Proposal& isr) const;
    bool may_be_in_sync(const AlterPartitionRequest::BrokerState& member) const;

    /// What is lost with a broker: each is nobody where it does not apply.
    struct Loss {
        BrokerId removed = no_broker;
        BrokerId added = no_broker;
        BrokerId unclean_shutdown = no_broker;
    };
    PartitionSituation situation(const TopicImage& topic,
                                 const PartitionRegistration& partition) const;
    void change_partitions(const Loss& loss,
                           const std::function<bool(const PartitionRegistration&)>& concerned,
                           MetadataRecords& records) const;
    ErrorCode assign_directory(BrokerId broker, const TopicIdPartition& replica,
                               const Uuid& directory, MetadataRecords& records) const;
    ErrorCode elect(const TopicImage* topic, std::int32_t partition, Election election,
                    MetadataRecords& records) const;
    /// The error has a message for the client.
    using Reassigned = std::expected<void, std::pair<ErrorCode, std::string>>;
    Reassigned reassign(const std::string& topic,
                        const AlterPartitionReassignmentsRequest::ReassignablePartition& target,
                        bool may_change_factor, MetadataRecords& records) const;
    Reassigned start_reassignment(const PartitionRegistration& partition, const Replicas& target,
                                  PartitionSituation& situation) const;
    Reassigned cancel_reassignment(const TopicImage& topic, const PartitionRegistration& partition,
                                   PartitionSituation& situation) const;
    void for_each_partition(const std::function<void(const TopicImage&, std::int32_t,
                                                     const PartitionRegistration&)>& visit) const;

    const MetadataImage& image_;
    Fixes fixes_;
    TopicConfig defaults_;
};

/// The feature that switches eligible leader replicas on (KIP-966).
inline constexpr std::string_view elr_feature = "eligible.leader.replicas.version";

}  // namespace brokerscope::core
