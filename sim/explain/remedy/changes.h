#pragma once
// Applies the table of remedies to the clients and topics of a scenario.

#include "sim/explain/remedy/remedies.h"

#include <set>

namespace brokerscope::sim::cause {

/// What the history of a harm says about where to look for a fix.
struct Leads {
    Symptoms symptoms = 0;
    std::set<std::string, std::less<>> clues = {};    ///< see `Remedy::clues`
    std::set<std::string, std::less<>> topics = {};   ///< empty: all
    std::set<std::string, std::less<>> clients = {};  ///< that decisive events name, by family
    std::set<std::int32_t> faults = {};               ///< that reruns have shown to be needed
};

/// One remedy for one client or topic.
struct Change {
    const Remedy* remedy = nullptr;  ///< null: it is no row of the table
    std::vector<Setting> settings;
    friend bool operator==(const Change&, const Change&) = default;
};
using Changes = std::vector<Change>;

/// For each row that fits the leads, its changes. Those for `leads.clients` come last.
std::vector<Changes> changes_for(const ScenarioSettings& settings, const Leads& leads);

/// Whether it makes a broker's shutdown wait for the end of another broker's outage.
bool is_postponement(const Setting& setting);

/// If two changes set the same key, the first one counts.
std::vector<Setting> settings_of(const Changes& changes);

}  // namespace brokerscope::sim::cause
