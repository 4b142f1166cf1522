#pragma once
// ApiVersions: which versions of which requests the broker speaks, the first exchange on every
// connection. Its response always has header version 0, so that a client that guessed wrong can
// read it (KIP-511).

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct ApiVersionsRequest {
    static constexpr ApiKey api = ApiKey::api_versions;
    using Response = struct ApiVersionsResponse;

    WIRE_FIELDS(ApiVersionsRequest,
        (std::string, client_software_name, since(3))
        (std::string, client_software_version, since(3))
        // The broker that the client means to reach (KIP-1242).
        (std::optional<std::string>, cluster_id, since(5), std::nullopt)
        (std::int32_t, node_id, since(5), -1)
    )
};

struct ApiVersionsResponse {
    static constexpr ApiKey api = ApiKey::api_versions;

    struct ApiVersion {
        WIRE_FIELDS(ApiVersion,
            (ApiKey, api_key, every, ApiKey::none)
            (std::int16_t, min_version)
            (std::int16_t, max_version)
        )
    };

    struct SupportedFeatureKey {
        WIRE_FIELDS(SupportedFeatureKey,
            (std::string, name)
            (std::int16_t, min_version)
            (std::int16_t, max_version)
        )
    };

    struct FinalizedFeatureKey {
        WIRE_FIELDS(FinalizedFeatureKey,
            (std::string, name)
            (std::int16_t, max_version_level)
            (std::int16_t, min_version_level)
        )
    };

    WIRE_FIELDS(ApiVersionsResponse,
        (ErrorCode, error_code)
        (std::vector<ApiVersion>, api_keys)
        (std::int32_t, throttle_time_ms, since(1))
        (std::vector<SupportedFeatureKey>, supported_features, tagged(0, since(3)))
        (std::int64_t, finalized_features_epoch, tagged(1, since(3)), -1)
        (std::vector<FinalizedFeatureKey>, finalized_features, tagged(2, since(3)))
        (bool, zk_migration_ready, tagged(3, since(3)))
    )
};

}  // namespace brokerscope::core
