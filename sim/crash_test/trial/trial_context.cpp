#include "sim/crash_test/trial/trial_context.h"

#include "sim/run/guests/acts_from_outside.h"
#include "sim/serve/control/control_json.h"

#include <fmt/format.h>

namespace brokerscope::sim::crash_test {

void TrialContext::end_early(Ending ending, std::string detail) {
    if (early_ending) return;
    early_ending = ending;
    outcome.detail = std::move(detail);
}

void TrialContext::act(const nlohmann::ordered_json& fault) {
    nlohmann::ordered_json entry = fault;
    if (!entry.contains("when")) entry["at"] = "0s";
    const auto done = perform_act(server.run(), json_text(entry));
    if (!done) end_early(Ending::defect, fmt::format("{}: {}", json_text(entry), done.error()));
}

std::optional<nlohmann::ordered_json> TrialContext::messages_like(const GuestInput& request,
                                                                  const std::string& api,
                                                                  bool is_response) {
    server.switchboard().route(request);
    const std::string node = server.run().guests()->name_at(request.link);
    if (node.empty()) return std::nullopt;
    return std::make_optional(
        nlohmann::ordered_json{{"api", api},
                               {"kind", is_response ? "response" : "request"},
                               {is_response ? "to" : "from", fmt::format("client({})", node)}});
}

}  // namespace brokerscope::sim::crash_test
