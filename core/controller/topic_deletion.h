#pragma once
// DeleteTopics decided as records: who is asked for, and which of them there are
// (ControllerApis.deleteTopics, ReplicationControlManager.deleteTopic).
//
// A topic goes with one record. Brokers that read it drop their replicas, and coordinators the
// offsets that groups have committed there.

#include "core/controller/replication_control.h"
#include "core/metadata/metadata_image.h"
#include "core/protocol/admin/delete_topics.h"

#include <cstdint>

namespace brokerscope::core {

/// Appends a record for each topic that can be deleted. One topic's error does not touch the
/// others: INVALID_REQUEST for one named twice, or by name and id, or by neither;
/// UNKNOWN_TOPIC_OR_PARTITION for a name, UNKNOWN_TOPIC_ID for an id that there is not.
DeleteTopicsResponse delete_topics(const MetadataImage& image, const DeleteTopicsRequest& request,
                                   MetadataRecords& records);

}  // namespace brokerscope::core
