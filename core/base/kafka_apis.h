#pragma once
// The table of Kafka's APIs. ApiKey, its names, the supported versions, the ApiVersions responses,
// for_each_message and docs/reference/apis.md are all derived from it.
//
//   API(key, enumerator, Name, min version, max version, first flexible version,
//       first version throttled by the client, listeners, hot or cold)
//   UNSUPPORTED(key, enumerator, Name): has a name for traces and faults, but no implementation
//
// The codec of a hot API is compiled for speed, because simulations send it all the time.
// The request type of a row is `<Name>Request` in core/protocol. Rows are ordered by key. Sources,
// all in Kafka 4.1: ApiKeys.java, the message schemas (without unstable versions), and each
// response's shouldClientThrottle (KIP-219). The rows for share groups are from Kafka 4.2.

// clang-format off
#define BROKERSCOPE_KAFKA_APIS(API, UNSUPPORTED) \
    API(0, produce, Produce, 3, 13, 9, 6, broker, hot) \
    API(1, fetch, Fetch, 4, 18, 12, 8, both, hot) \
    API(2, list_offsets, ListOffsets, 1, 10, 6, 3, broker, hot) \
    API(3, metadata, Metadata, 0, 13, 9, 6, broker, hot) \
    API(8, offset_commit, OffsetCommit, 2, 9, 8, 4, broker, hot) \
    API(9, offset_fetch, OffsetFetch, 1, 9, 6, 4, broker, cold) \
    API(10, find_coordinator, FindCoordinator, 0, 6, 3, 2, broker, cold) \
    API(11, join_group, JoinGroup, 0, 9, 6, 3, broker, cold) \
    API(12, heartbeat, Heartbeat, 0, 4, 4, 2, broker, cold) \
    API(13, leave_group, LeaveGroup, 0, 5, 4, 2, broker, cold) \
    API(14, sync_group, SyncGroup, 0, 5, 4, 2, broker, cold) \
    API(15, describe_groups, DescribeGroups, 0, 6, 5, 2, broker, cold) \
    API(16, list_groups, ListGroups, 0, 5, 3, 2, broker, cold) \
    API(17, sasl_handshake, SaslHandshake, 0, 1, never, never, broker, cold) \
    API(18, api_versions, ApiVersions, 0, 4, 3, 2, both, hot) \
    API(19, create_topics, CreateTopics, 2, 7, 5, 3, both, hot) \
    API(20, delete_topics, DeleteTopics, 1, 6, 4, 2, both, cold) \
    API(21, delete_records, DeleteRecords, 0, 2, 2, 1, broker, cold) \
    API(22, init_producer_id, InitProducerId, 0, 5, 2, 1, broker, cold) \
    API(23, offset_for_leader_epoch, OffsetForLeaderEpoch, 2, 4, 4, never, broker, cold) \
    API(24, add_partitions_to_txn, AddPartitionsToTxn, 0, 5, 3, 1, broker, cold) \
    API(25, add_offsets_to_txn, AddOffsetsToTxn, 0, 4, 3, 1, broker, cold) \
    API(26, end_txn, EndTxn, 0, 5, 3, 1, broker, cold) \
    API(27, write_txn_markers, WriteTxnMarkers, 1, 1, 1, never, broker, cold) \
    API(28, txn_offset_commit, TxnOffsetCommit, 0, 5, 3, 1, broker, cold) \
    API(29, describe_acls, DescribeAcls, 1, 3, 2, 1, broker, cold) \
    API(30, create_acls, CreateAcls, 1, 3, 2, 1, both, cold) \
    API(31, delete_acls, DeleteAcls, 1, 3, 2, 1, both, cold) \
    API(32, describe_configs, DescribeConfigs, 1, 4, 4, 2, broker, cold) \
    API(33, alter_configs, AlterConfigs, 0, 2, 2, 1, both, cold) \
    API(35, describe_log_dirs, DescribeLogDirs, 1, 4, 2, 1, broker, cold) \
    API(36, sasl_authenticate, SaslAuthenticate, 0, 2, 2, never, broker, cold) \
    API(37, create_partitions, CreatePartitions, 0, 3, 2, 1, both, cold) \
    API(42, delete_groups, DeleteGroups, 0, 2, 2, 1, broker, cold) \
    API(43, elect_leaders, ElectLeaders, 0, 2, 2, 0, both, cold) \
    API(44, incremental_alter_configs, IncrementalAlterConfigs, 0, 1, 1, 0, both, cold) \
    API(45, alter_partition_reassignments, AlterPartitionReassignments, 0, 1, 0, 0, both, cold) \
    API(46, list_partition_reassignments, ListPartitionReassignments, 0, 0, 0, 0, both, cold) \
    API(47, offset_delete, OffsetDelete, 0, 0, never, 0, broker, cold) \
    API(48, describe_client_quotas, DescribeClientQuotas, 0, 1, 1, never, broker, cold) \
    API(49, alter_client_quotas, AlterClientQuotas, 0, 1, 1, never, both, cold) \
    API(50, describe_user_scram_credentials, DescribeUserScramCredentials, \
        0, 0, 0, 0, broker, cold) \
    API(51, alter_user_scram_credentials, AlterUserScramCredentials, 0, 0, 0, 0, both, cold) \
    API(52, vote, Vote, 0, 2, 0, never, controller, cold) \
    API(53, begin_quorum_epoch, BeginQuorumEpoch, 0, 1, 1, never, controller, cold) \
    API(54, end_quorum_epoch, EndQuorumEpoch, 0, 1, 1, never, controller, cold) \
    API(55, describe_quorum, DescribeQuorum, 0, 2, 0, never, both, cold) \
    API(56, alter_partition, AlterPartition, 2, 3, 0, never, controller, cold) \
    UNSUPPORTED(58, envelope, Envelope) \
    API(59, fetch_snapshot, FetchSnapshot, 0, 1, 0, never, controller, cold) \
    API(60, describe_cluster, DescribeCluster, 0, 2, 0, never, broker, cold) \
    API(61, describe_producers, DescribeProducers, 0, 0, 0, never, broker, cold) \
    API(62, broker_registration, BrokerRegistration, 0, 4, 0, never, controller, hot) \
    API(63, broker_heartbeat, BrokerHeartbeat, 0, 1, 0, never, controller, hot) \
    API(65, describe_transactions, DescribeTransactions, 0, 0, 0, never, broker, cold) \
    API(66, list_transactions, ListTransactions, 0, 2, 0, never, broker, cold) \
    API(67, allocate_producer_ids, AllocateProducerIds, 0, 0, 0, never, controller, cold) \
    API(68, consumer_group_heartbeat, ConsumerGroupHeartbeat, 0, 1, 0, never, broker, cold) \
    API(69, consumer_group_describe, ConsumerGroupDescribe, 0, 1, 0, never, broker, cold) \
    UNSUPPORTED(70, controller_registration, ControllerRegistration) \
    API(73, assign_replicas_to_dirs, AssignReplicasToDirs, 0, 0, 0, never, controller, cold) \
    API(74, list_config_resources, ListConfigResources, 0, 1, 0, never, broker, cold) \
    API(75, describe_topic_partitions, DescribeTopicPartitions, 0, 0, 0, 0, broker, cold) \
    API(76, share_group_heartbeat, ShareGroupHeartbeat, 1, 1, 0, never, broker, cold) \
    API(77, share_group_describe, ShareGroupDescribe, 1, 1, 0, never, broker, cold) \
    API(78, share_fetch, ShareFetch, 1, 2, 0, never, broker, hot) \
    API(79, share_acknowledge, ShareAcknowledge, 1, 2, 0, never, broker, hot) \
    API(83, initialize_share_group_state, InitializeShareGroupState, 0, 0, 0, never, broker, cold) \
    API(84, read_share_group_state, ReadShareGroupState, 0, 0, 0, never, broker, cold) \
    API(85, write_share_group_state, WriteShareGroupState, 0, 1, 0, never, broker, cold) \
    API(86, delete_share_group_state, DeleteShareGroupState, 0, 0, 0, never, broker, cold) \
    API(87, read_share_group_state_summary, ReadShareGroupStateSummary, \
        0, 1, 0, never, broker, cold) \
    API(90, describe_share_group_offsets, DescribeShareGroupOffsets, 0, 1, 0, never, broker, cold) \
    API(91, alter_share_group_offsets, AlterShareGroupOffsets, 0, 0, 0, never, broker, cold) \
    API(92, delete_share_group_offsets, DeleteShareGroupOffsets, 0, 0, 0, never, broker, cold)
// clang-format on
