// Anything as each kind of file that `audit` reads.

#include "core/base/assert.h"
#include "sim/audit/units/units.h"

#include <cstdint>

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string bytes(data, data + size);
    for (const char* name :
         {"a.tf", "application.yml", "appsettings.json", "a.properties", "kafka.go"})
        ASSERT(
            brokerscope::sim::config_files::resolve_units({{name, bytes, false}}, {}).has_value(),
            "no file stops a scan");
    return 0;
}
