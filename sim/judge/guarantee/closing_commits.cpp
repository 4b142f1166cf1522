#include "sim/judge/guarantee/closing_commits.h"

#include <variant>

namespace brokerscope::sim {

void ClosingCommitFinder::on_event(const trace::Event& event, Incidents& all) {
    const trace::Payload& payload = event.payload;
    const auto* attempt = std::get_if<trace::RecordProcessed>(&payload);
    if (attempt != nullptr && attempt->failed)
        failing_[event.node].records.emplace(attempt->partition, attempt->offset);
    const auto found = failing_.find(event.node);
    if (found == failing_.end()) return;
    Failures& failures = found->second;
    std::vector<ClosingCommit>& commits = all.closing_commits[event.node];

    // A consumer that keeps working was not closing.
    const bool polls = std::holds_alternative<trace::RecordPolled>(payload);
    if (polls || attempt != nullptr)
        commits.resize(commits.size() - std::exchange(failures.commits, 0));

    if (attempt != nullptr && !attempt->failed) {
        failures.records.erase({attempt->partition, attempt->offset});
    } else if (const auto* dead_letter = std::get_if<trace::RecordDerived>(&payload)) {
        failures.records.erase({dead_letter->partition, dead_letter->offset});
    } else if (const auto* commit = std::get_if<trace::CommitSent>(&payload)) {
        commits.push_back({commit->partition, commit->offset, event.id});
        ++failures.commits;
    }
    if (polls || failures.records.empty() || std::holds_alternative<trace::NodeStarted>(payload))
        failing_.erase(found);
}

}  // namespace brokerscope::sim
