#pragma once
// The topics of the cluster, as the broker that coordinates a group knows them.

#include "core/base/types.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::core {

struct GroupTopics {
    struct Topic {
        Uuid id;
        std::int32_t partitions = 0;
    };
    std::function<std::optional<Topic>(std::string_view name)> find;
    std::function<std::string(const Uuid& id)> name_of;  ///< empty: gone
    std::function<std::vector<std::string>()> names;     ///< of all
};

}  // namespace brokerscope::core
