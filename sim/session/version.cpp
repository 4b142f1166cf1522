#include "sim/session/version.h"

#include "core/record/compression.h"
#include "sim/scenario/forms.h"
#include "sim/world/database/connection.h"

namespace brokerscope::sim {

namespace {
constexpr const char* level_key = "behavior_level";
}

std::string_view product_version() { return BROKERSCOPE_VERSION; }

TraceHeader this_product() {
    return {.product = "brokerscope " BROKERSCOPE_VERSION,
            .codecs = core::codec_versions() + ", " + database_version(),
            .more = {{level_key, std::to_string(number_of(core::current_behavior_level))}}};
}

std::optional<core::BehaviorLevel> behavior_level_of(const TraceHeader& header) {
    for (const auto& [key, value] : header.more) {
        if (key == level_key)
            return core::behavior_level_from(scenario::parse_integer(value).value_or(0));
        // Release 0.3.0 calls itself 0.2.0, and differs only by this key.
        if (key == "settings") return core::BehaviorLevel::release_0_3;
    }
    return header.product == "brokerscope 0.1.0" ? core::BehaviorLevel::release_0_1
                                                 : core::BehaviorLevel::release_0_2;
}

}  // namespace brokerscope::sim
