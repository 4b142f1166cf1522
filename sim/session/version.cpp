#include "sim/session/version.h"

#include "core/record/compression.h"
#include "sim/world/database/connection.h"

namespace brokerscope::sim {

std::string_view product_version() { return BROKERSCOPE_VERSION; }

TraceHeader this_product() {
    return {.product = "brokerscope " BROKERSCOPE_VERSION,
            .codecs = core::codec_versions() + ", " + database_version(),
            // Builds after 0.2.0 can still have its number. See `load_options` in stored_run.cpp.
            .more = {{"settings", "by-role"}}};
}

}  // namespace brokerscope::sim
