// Chooses the release of Kafka that the brokers run.

#include "core/base/printable.h"
#include "sim/audit/intake.h"

#include <optional>

namespace brokerscope::sim::audit {
namespace {

/// The newest known release that `stated` can mean: `2` is 2.8, and an unknown patch release is the
/// newest of its line.
std::optional<core::Release> nearest_release(const std::string& stated) {
    if (const auto exact = core::release_from(stated)) return exact;
    std::optional<core::Release> found;
    for (const core::Release line : core::release_lines)
        if (stated == std::to_string(line.major) || stated.starts_with(core::to_string(line) + "."))
            found = line;
    return found;
}

/// The oldest that the files state, with that statement.
const config_files::Setting* read_release(IntakeBuilder& builder) {
    const config_files::Setting* oldest = nullptr;
    for (const ConfigFile& file : builder.files)
        for (const config_files::Setting& stated : file.versions) {
            const auto release = nearest_release(stated.value);
            if (!release) {
                builder.fail(
                    fmt::format("{}: Kafka {} is not a known version. Choose one with --kafka: {}",
                                core::printable(place_of(stated.origin)), stated.value,
                                core::list_release_lines()));
            } else if (oldest == nullptr || *release < builder.result.setup.release) {
                oldest = &stated;
                builder.result.setup.release = *release;
            }
        }
    return oldest;
}

/// The brokers' fixes that `release` lacks and the default has.
std::string missing_fixes(core::Release release) {
    std::string names;
    for (const core::FixRow& fix : core::fix_table)
        if (fix.of == core::FixRow::Of::broker && !fix.is_in(release) &&
            fix.is_in(core::default_release))
            names += fmt::format("{}{}", names.empty() ? "" : ", ", fix.name);
    return names;
}

}  // namespace

void take_in_version(IntakeBuilder& builder) {
    const Wording& say = builder.say;
    core::Release& release = builder.result.setup.release;
    std::string source = say("because no file states a version");
    if (const auto& chosen = builder.options.release) {
        release = *chosen;
        source = say("from --kafka");
    } else if (const config_files::Setting* const stated = read_release(builder)) {
        source = say("from {}", place_of(stated->origin));
    }
    builder.assume(say("Kafka {} with KRaft, {}", core::to_string(release), source));
    if (const std::string missing = missing_fixes(release); !missing.empty())
        builder.assume(
            say("brokers that behave like Kafka 4.1 without {}; no other difference is simulated",
                missing));
}

}  // namespace brokerscope::sim::audit
