#include "sim/lessons/lint/fair_comparison.h"

#include "sim/lessons/play/setting_names.h"
#include "sim/scenario/write/differences.h"

namespace brokerscope::sim::lesson {

std::set<std::string> unnamed_changes(const scenario::Scenario& first,
                                      const scenario::Scenario& second, std::string_view text) {
    std::set<std::string> changed;
    for (const scenario::Difference& one : scenario::differences(first, second))
        if (const std::string_view name = kafka_setting_at(one.path); !name.empty())
            changed.emplace(name);
    const auto is_named = [&](const std::string& name) { return names_setting(text, name); };
    if (std::erase_if(changed, is_named) == 0) changed.clear();
    return changed;
}

}  // namespace brokerscope::sim::lesson
