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
    ErrorCode error_code = ErrorCode::none;
    std::optional<std::string> error_message;
    std::int8_t resource_type = 0;
    std::string resource_name;

    bool operator==(const AlterConfigsResourceResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.error_code);
        codec.field(self.error_message);
        codec.field(self.resource_type);
        codec.field(self.resource_name);
    }
};

}  // namespace brokerscope::core
