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
        std::int64_t producer_id = 0;
        std::int16_t producer_epoch = 0;
        bool transaction_result = false;  ///< true: commit
        std::vector<NamedPartitions> topics;
        std::int32_t coordinator_epoch = 0;
        std::int8_t transaction_version = 0;  ///< KIP-1228

        bool operator==(const Marker&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.producer_id);
            codec.field(self.producer_epoch);
            codec.field(self.transaction_result);
            codec.field(self.topics);
            codec.field(self.coordinator_epoch);
            codec.field(self.transaction_version, since(2));
        }
    };

    std::vector<Marker> markers;

    bool operator==(const WriteTxnMarkersRequest&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.markers); }
};

struct WriteTxnMarkersResponse {
    static constexpr ApiKey api = ApiKey::write_txn_markers;

    struct Result {
        std::int64_t producer_id = 0;
        std::vector<TopicErrors> topics;

        bool operator==(const Result&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.producer_id);
            codec.field(self.topics);
        }
    };

    std::vector<Result> markers;

    bool operator==(const WriteTxnMarkersResponse&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.markers); }
};

}  // namespace brokerscope::core
