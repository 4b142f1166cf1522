#pragma once
// What all parts of a trial share: its cluster, its surroundings, and what it has found so far.

#include "sim/crash_test/hooks.h"
#include "sim/crash_test/outcome.h"
#include "sim/crash_test/quiet_clock.h"
#include "sim/language/speech.h"
#include "sim/serve/control/group_watch.h"
#include "sim/serve/server.h"

#include <nlohmann/json_fwd.hpp>

#include <functional>
#include <optional>
#include <string>

namespace brokerscope::sim::crash_test {

struct TrialContext {
    Seconds elapsed() const { return clock_now() - began; }
    /// The run without faults, with which the others are compared.
    bool is_reference() const { return plan.faults.empty() && plan.parts == 0; }
    /// Only the first reason counts.
    void end_early(Ending ending, std::string detail = {});
    /// Injects a fault, written as in a scenario, into the cluster.
    void act(const nlohmann::ordered_json& fault);
    /// Returns the filter for the messages that the sender of `request` sends or gets.
    std::optional<nlohmann::ordered_json> messages_like(const GuestInput& request,
                                                        const std::string& api, bool is_response);

    const Spec& spec;
    const TrialPlan& plan;
    Server& server;
    const std::string& folder;
    const std::function<bool()>& is_cancelled;
    /// Lets the cluster work while a hook runs. See Hooks.
    std::function<bool()> serve_hooks;

    const Speech say{spec.language};
    GroupWatch groups{server.run()};
    Relay relay{server.gateway()};
    Workspace workspace{spec, plan, relay, folder};
    Hooks hooks{spec, workspace, serve_hooks};
    QuietClock clock{workspace.folder()};
    Outcome outcome = {};
    Baseline baseline = plan.baseline;
    Seconds began = 0;
    std::optional<Ending> early_ending = std::nullopt;
    bool is_stopping = false;
};

/// Keeps the trial going until the condition holds. Returns false if the limit was over first.
using WaitUntil = std::function<bool(const std::function<bool()>& is_done, Seconds limit)>;

}  // namespace brokerscope::sim::crash_test
