#include "sim/crash_test/trial/outage.h"

#include <nlohmann/json.hpp>

#include <utility>

namespace brokerscope::sim::crash_test {

void Outage::end() {
    proxy_.reset();
    if (!std::exchange(rejected_senders_, {}).empty()) trial_.act({{"do", {{"heal", "all"}}}});
}

/// Sender by sender, so that the hooks are spared.
void Outage::reject_produce(const GuestInput& request, bool is_acks_all) {
    auto messages = trial_.messages_like(request, "Produce", false);
    if (!messages || !rejected_senders_.insert((*messages)["from"].get<std::string>()).second)
        return;
    (*messages)["error"] =
        error_of({.kind = FaultKind::outage, .step = {"Produce"}, .is_acks_all = is_acks_all});
    trial_.act({{"do", {{"answer", *messages}}}});
}

}  // namespace brokerscope::sim::crash_test
