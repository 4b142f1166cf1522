#pragma once
// A scenario file with all its variants. Parsing YAML is most of the cost of `load`, which also
// resolves every variant to check it. A caller that needs several variants pays for both once here.

#include "sim/scenario/diagnostics.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/yaml/document.h"

#include <expected>
#include <map>
#include <string>
#include <string_view>

namespace brokerscope::sim::scenario {

struct LoadedVariants {
    Node written;  ///< the document as it was parsed
    Scenario base;
    /// By name. Each is what `load` returns for that variant, except that only `base` has remarks.
    std::map<std::string, Scenario> variants;
};

/// Fails exactly when `load` does, with the same diagnostics.
std::expected<LoadedVariants, Diagnostics> load_variants(std::string_view text,
                                                         std::string_view file);

}  // namespace brokerscope::sim::scenario
