#include "sim/session/confirmed.h"

#include "core/base/hash.h"
#include "core/base/printable.h"
#include "sim/language/speech.h"
#include "sim/scenario/input/input_file.h"
#include "sim/scenario/write/writer.h"
#include "sim/session/library.h"

#include <fmt/format.h>

#include <sstream>

namespace brokerscope::sim {

std::string fingerprint(scenario::Scenario scenario) {
    scenario.id.clear();
    scenario.title = {};
    scenario.summary = {};
    scenario.group.clear();
    scenario.teaches.clear();
    scenario.source.clear();
    scenario.expect = {};
    scenario.fault_models.clear();
    return fmt::format("{:016x}", core::hash64(scenario::to_yaml(scenario)));
}

Confirmations::Confirmations() {
    std::istringstream file(read_input_file(library_folder() + "/confirmed.txt").value_or(""));
    for (std::string line; std::getline(file, line);) {
        std::istringstream words(line);
        std::string hash;
        std::string version;
        std::string name;
        if (!(words >> hash >> version >> name)) continue;
        versions_.emplace(hash, core::printable(version));
        names_.insert(name);
    }
}

std::string Confirmations::version_for(const std::string& fingerprint) const {
    const auto found = versions_.find(fingerprint);
    return found == versions_.end() ? "" : found->second;
}

std::string confirmed_on(std::string_view version, std::string_view language) {
    return Speech(language)(msg("sent, stored and consumed records confirmed on Apache Kafka {}"),
                            version);
}

}  // namespace brokerscope::sim
