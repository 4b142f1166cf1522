#pragma once
// All messages in one place, for whoever handles any of them: dispatch, dumps, fuzzing.

#include "core/protocol/admin/alter_client_quotas.h"
#include "core/protocol/admin/alter_configs.h"
#include "core/protocol/admin/alter_partition_reassignments.h"
#include "core/protocol/admin/create_partitions.h"
#include "core/protocol/admin/create_topics.h"
#include "core/protocol/admin/delete_topics.h"
#include "core/protocol/admin/describe_client_quotas.h"
#include "core/protocol/admin/describe_cluster.h"
#include "core/protocol/admin/describe_configs.h"
#include "core/protocol/admin/describe_log_dirs.h"
#include "core/protocol/admin/elect_leaders.h"
#include "core/protocol/admin/incremental_alter_configs.h"
#include "core/protocol/admin/list_config_resources.h"
#include "core/protocol/admin/list_partition_reassignments.h"
#include "core/protocol/api_versions.h"
#include "core/protocol/controller/alter_partition.h"
#include "core/protocol/controller/assign_replicas_to_dirs.h"
#include "core/protocol/controller/begin_quorum_epoch.h"
#include "core/protocol/controller/broker_heartbeat.h"
#include "core/protocol/controller/broker_registration.h"
#include "core/protocol/controller/describe_quorum.h"
#include "core/protocol/controller/end_quorum_epoch.h"
#include "core/protocol/controller/fetch_snapshot.h"
#include "core/protocol/controller/vote.h"
#include "core/protocol/groups/consumer_group_describe.h"
#include "core/protocol/groups/consumer_group_heartbeat.h"
#include "core/protocol/groups/delete_groups.h"
#include "core/protocol/groups/describe_groups.h"
#include "core/protocol/groups/find_coordinator.h"
#include "core/protocol/groups/heartbeat.h"
#include "core/protocol/groups/join_group.h"
#include "core/protocol/groups/leave_group.h"
#include "core/protocol/groups/list_groups.h"
#include "core/protocol/groups/offset_commit.h"
#include "core/protocol/groups/offset_delete.h"
#include "core/protocol/groups/offset_fetch.h"
#include "core/protocol/groups/sync_group.h"
#include "core/protocol/partitions/delete_records.h"
#include "core/protocol/partitions/describe_topic_partitions.h"
#include "core/protocol/partitions/fetch.h"
#include "core/protocol/partitions/list_offsets.h"
#include "core/protocol/partitions/metadata.h"
#include "core/protocol/partitions/offset_for_leader_epoch.h"
#include "core/protocol/partitions/produce.h"
#include "core/protocol/security/alter_user_scram_credentials.h"
#include "core/protocol/security/create_acls.h"
#include "core/protocol/security/delete_acls.h"
#include "core/protocol/security/describe_acls.h"
#include "core/protocol/security/describe_user_scram_credentials.h"
#include "core/protocol/security/sasl_authenticate.h"
#include "core/protocol/security/sasl_handshake.h"
#include "core/protocol/share/share_fetch.h"
#include "core/protocol/share/share_group.h"
#include "core/protocol/share/share_offsets.h"
#include "core/protocol/share/share_state.h"
#include "core/protocol/transactions/add_offsets_to_txn.h"
#include "core/protocol/transactions/add_partitions_to_txn.h"
#include "core/protocol/transactions/allocate_producer_ids.h"
#include "core/protocol/transactions/describe_producers.h"
#include "core/protocol/transactions/describe_transactions.h"
#include "core/protocol/transactions/end_txn.h"
#include "core/protocol/transactions/init_producer_id.h"
#include "core/protocol/transactions/list_transactions.h"
#include "core/protocol/transactions/txn_offset_commit.h"
#include "core/protocol/transactions/write_txn_markers.h"

#include <type_traits>

namespace brokerscope::core {

/// Calls `visit(std::type_identity<Request>{}, std::type_identity<Response>{})` for every request
/// of api_table(), in its order.
template <class Visit>
void for_each_message(Visit&& visit) {
    const auto show = [&]<class Request>() {
        static_assert(Request::api == Request::Response::api);
        visit(std::type_identity<Request>{}, std::type_identity<typename Request::Response>{});
    };
#define BROKERSCOPE_SHOW(key, enumerator, name, ...) show.template operator()<name##Request>();
#define BROKERSCOPE_SKIP(...)
    BROKERSCOPE_KAFKA_APIS(BROKERSCOPE_SHOW, BROKERSCOPE_SKIP)
#undef BROKERSCOPE_SHOW
#undef BROKERSCOPE_SKIP
}

}  // namespace brokerscope::core
