#pragma once
// The answer about a run as a post-mortem, for a ticket, a wiki or a browser.

#include "sim/explain/explanation.h"
#include "sim/picture/scene/drawing/theme.h"
#include "sim/session/recording.h"

namespace brokerscope::sim {

struct ExplainedIncident {
    std::shared_ptr<const Recording> recording;
    Explanation explanation;
    /// The command that replays its trace file. Empty: it is replayed from its scenario.
    std::string replay = {};
};

/// Explains what matters most in `run`, with reruns.
ExplainedIncident incident_of(const std::shared_ptr<const Recording>& run,
                              const std::string& language);

std::string postmortem_markdown(const ExplainedIncident& incident, std::string_view language);
/// The same, with the stage at each step.
std::string postmortem_html(const ExplainedIncident& incident, std::string_view language,
                            const scene::Theme& theme);

}  // namespace brokerscope::sim
