#pragma once
// Which runs had the same outcome on a real Apache Kafka (docs/verification.md). The library's
// confirmed.txt lists them by fingerprint, so a scenario that was edited is not confirmed.

#include "sim/scenario/scenario.h"

#include <map>
#include <set>
#include <string>
#include <string_view>

namespace brokerscope::sim {

/// A hash of everything that decides a run, including the seed. Texts and `expect` do not count.
std::string fingerprint(scenario::Scenario scenario);

class Confirmations {
public:
    /// Reads the library's file. Without one, nothing is confirmed.
    Confirmations();

    /// The version of Kafka, or empty.
    std::string version_for(const std::string& fingerprint) const;
    /// Is a run with this name listed, as `ID` or `ID:VARIANT`? Its fingerprint may have changed.
    bool lists(const std::string& name) const { return names_.contains(name); }

private:
    std::set<std::string> names_;
    std::map<std::string, std::string> versions_;
};

/// "sent, stored and consumed records confirmed on Apache Kafka 4.1.2"
std::string confirmed_on(std::string_view version, std::string_view language);

}  // namespace brokerscope::sim
