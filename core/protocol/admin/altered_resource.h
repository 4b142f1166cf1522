#pragma once
// What became of the settings of one resource: AlterConfigs and IncrementalAlterConfigs answer
// alike.

#include "core/base/error_code.h"
#include "core/protocol/codec.h"

#include <cstdint>
#include <optional>
#include <string>

namespace brokerscope::core {

struct AlterConfigsResourceResponse {
    WIRE_FIELDS(AlterConfigsResourceResponse,
        (ErrorCode, error_code)
        (std::optional<std::string>, error_message)
        (std::int8_t, resource_type, FROM_REQUEST(resource_type))
        (std::string, resource_name, FROM_REQUEST(resource_name))
    )
};

}  // namespace brokerscope::core
