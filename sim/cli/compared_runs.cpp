#include "sim/cli/compared_runs.h"

#include "core/base/strings.h"
#include "sim/scenario/write/stored_text.h"

#include <algorithm>

namespace brokerscope::sim::cli {

namespace {

/// `cluster.disk.profile=hdd` -> `profile=hdd`; a name in double quotes may have dots.
std::string_view last_part(std::string_view setting) {
    const std::string_view path = setting.substr(0, setting.find('='));
    const std::size_t from =
        path.ends_with('"') ? path.rfind('"', path.size() - 2) : path.find_last_of('.') + 1;
    return setting.substr(std::min(from, path.size()));
}

}  // namespace

ComparedRun compared_with(const ScenarioChoice& run, std::string_view written) {
    ComparedRun compared{"", run};
    while (!written.empty()) {
        const std::size_t end = std::min(written.find(';'), written.size());
        const std::string_view part = core::trim(written.substr(0, end));
        written.remove_prefix(std::min(end + 1, written.size()));
        if (part.empty()) continue;
        const bool is_setting = part.find('=') != std::string_view::npos;
        if (is_setting)
            compared.choice.sets.emplace_back(part);
        else
            compared.choice.variant = part == "story" ? "" : part;
        compared.name += compared.name.empty() ? "" : ", ";
        compared.name +=
            is_setting ? std::string(last_part(scenario::set_to_show(part))) : std::string(part);
    }
    return compared;
}

}  // namespace brokerscope::sim::cli
