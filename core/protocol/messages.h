#pragma once
// All messages in one place, for whoever handles any of them: dispatch, dumps, fuzzing.

#include "core/protocol/add_offsets_to_txn.h"
#include "core/protocol/add_partitions_to_txn.h"
#include "core/protocol/allocate_producer_ids.h"
#include "core/protocol/alter_client_quotas.h"
#include "core/protocol/alter_configs.h"
#include "core/protocol/alter_partition.h"
#include "core/protocol/alter_partition_reassignments.h"
#include "core/protocol/alter_user_scram_credentials.h"
#include "core/protocol/api_versions.h"
#include "core/protocol/assign_replicas_to_dirs.h"
#include "core/protocol/begin_quorum_epoch.h"
#include "core/protocol/broker_heartbeat.h"
#include "core/protocol/broker_registration.h"
#include "core/protocol/consumer_group_describe.h"
#include "core/protocol/consumer_group_heartbeat.h"
#include "core/protocol/create_acls.h"
#include "core/protocol/create_partitions.h"
#include "core/protocol/create_topics.h"
#include "core/protocol/delete_acls.h"
#include "core/protocol/delete_groups.h"
#include "core/protocol/delete_records.h"
#include "core/protocol/delete_topics.h"
#include "core/protocol/describe_acls.h"
#include "core/protocol/describe_client_quotas.h"
#include "core/protocol/describe_cluster.h"
#include "core/protocol/describe_configs.h"
#include "core/protocol/describe_groups.h"
#include "core/protocol/describe_log_dirs.h"
#include "core/protocol/describe_producers.h"
#include "core/protocol/describe_quorum.h"
#include "core/protocol/describe_topic_partitions.h"
#include "core/protocol/describe_transactions.h"
#include "core/protocol/describe_user_scram_credentials.h"
#include "core/protocol/elect_leaders.h"
#include "core/protocol/end_quorum_epoch.h"
#include "core/protocol/end_txn.h"
#include "core/protocol/fetch.h"
#include "core/protocol/fetch_snapshot.h"
#include "core/protocol/find_coordinator.h"
#include "core/protocol/heartbeat.h"
#include "core/protocol/incremental_alter_configs.h"
#include "core/protocol/init_producer_id.h"
#include "core/protocol/join_group.h"
#include "core/protocol/leave_group.h"
#include "core/protocol/list_config_resources.h"
#include "core/protocol/list_groups.h"
#include "core/protocol/list_offsets.h"
#include "core/protocol/list_partition_reassignments.h"
#include "core/protocol/list_transactions.h"
#include "core/protocol/metadata.h"
#include "core/protocol/offset_commit.h"
#include "core/protocol/offset_delete.h"
#include "core/protocol/offset_fetch.h"
#include "core/protocol/offset_for_leader_epoch.h"
#include "core/protocol/produce.h"
#include "core/protocol/sasl_authenticate.h"
#include "core/protocol/sasl_handshake.h"
#include "core/protocol/share_fetch.h"
#include "core/protocol/share_group.h"
#include "core/protocol/share_offsets.h"
#include "core/protocol/share_state.h"
#include "core/protocol/sync_group.h"
#include "core/protocol/txn_offset_commit.h"
#include "core/protocol/vote.h"
#include "core/protocol/write_txn_markers.h"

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
