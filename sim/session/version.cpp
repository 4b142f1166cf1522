#include "sim/session/version.h"

#include "core/record/compression.h"
#include "sim/world/database/connection.h"

#include <algorithm>

namespace brokerscope::sim {

std::string_view product_version() { return BROKERSCOPE_VERSION; }

TraceHeader this_product() {
    return {.product = "brokerscope " BROKERSCOPE_VERSION,
            .codecs = core::codec_versions() + ", " + database_version()};
}

std::int64_t early_release_of(const TraceHeader& header) {
    if (header.product == "brokerscope 0.1.0") return 1;
    // Release 0.3.0 calls itself 0.2.0, and differs only by this key.
    const bool is_0_3_0 =
        std::ranges::count(header.more, "settings", &HeaderPairs::value_type::first) > 0;
    if (header.product == "brokerscope 0.2.0") return is_0_3_0 ? 3 : 2;
    return header.product == "brokerscope 0.4.0" ? 4 : 0;
}

}  // namespace brokerscope::sim
