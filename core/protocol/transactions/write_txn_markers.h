#pragma once
// WriteTxnMarkers: a coordinator has partition leaders append commit or abort markers. An
// administrator uses it to abort a hanging transaction (KIP-664).

#include "core/protocol/message.h"
#include "core/protocol/topic_partitions.h"

#include <vector>

namespace brokerscope::core {

struct WriteTxnMarkersRequest {
    static constexpr ApiKey api = ApiKey::write_txn_markers;
    using Response = struct WriteTxnMarkersResponse;

    struct Marker {
        WIRE_FIELDS(Marker,
            (std::int64_t, producer_id)
            (std::int16_t, producer_epoch)
            (bool, transaction_result)  ///< true: commit
            (std::vector<NamedPartitions>, topics)
            (std::int32_t, coordinator_epoch)
            (std::int8_t, transaction_version, since(2))  ///< KIP-1228
        )
    };

    WIRE_FIELDS(WriteTxnMarkersRequest,
        (std::vector<Marker>, markers)
    )
};

struct WriteTxnMarkersResponse {
    static constexpr ApiKey api = ApiKey::write_txn_markers;

    struct Result {
        WIRE_FIELDS(Result,
            (std::int64_t, producer_id, FROM_REQUEST(producer_id))
            (std::vector<TopicErrors>, topics, FROM_REQUEST(topics))
        )
    };

    WIRE_FIELDS(WriteTxnMarkersResponse,
        (std::vector<Result>, markers, FROM_REQUEST(markers))
    )
};

}  // namespace brokerscope::core
