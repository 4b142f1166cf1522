#include "sim/judge/invariant/quorum_history.h"

#include <fmt/format.h>

#include <ranges>
#include <utility>
#include <variant>

namespace brokerscope::sim {

namespace trace = core::trace;

std::optional<QuorumHistory::Violation> QuorumHistory::on_event(const trace::Event& event) {
    if (const auto* changed = std::get_if<trace::VoterChanged>(&event.payload))
        voters_[event.node].epoch = changed->epoch;
    if (voters_.empty()) return std::nullopt;
    if (const auto* elected = std::get_if<trace::QuorumElected>(&event.payload))
        return on_elected(event.node, *elected);
    if (const auto* batch = std::get_if<trace::MetadataCommitted>(&event.payload))
        return on_committed(event.node, *batch);
    const auto* loaded = std::get_if<trace::SnapshotLoaded>(&event.payload);
    if (loaded == nullptr && !std::holds_alternative<trace::NodeStarted>(event.payload))
        return std::nullopt;
    if (const auto voter = voters_.find(event.node); voter != voters_.end())
        voter->second.applied = loaded != nullptr ? loaded->end_offset : core::Offset{0};
    return std::nullopt;
}

std::optional<QuorumHistory::Violation> QuorumHistory::on_elected(
    trace::Name node, const trace::QuorumElected& elected) {
    voters_[node].epoch = elected.epoch;
    const auto [first, is_first] = leaders_.try_emplace(elected.epoch, node);
    if (!is_first)
        return Violation{
            Rule::one_leader,
            fmt::format("{} was elected in epoch {} of the controller quorum, but {} "
                        "had already been elected in it",
                        names_.text(node), elected.epoch.value, names_.text(first->second))};
    for (const Commit& commit : commits_ | std::views::values | std::views::reverse) {
        // Delayed votes can elect a leader in an epoch that is already over. It commits nothing.
        if (commit.committed_in >= elected.epoch) continue;
        const trace::MetadataCommitted& batch = commit.batch;
        if (elected.last_epoch >= batch.epoch &&
            elected.log_end_offset >= batch.base_offset + batch.count)
            break;
        return Violation{
            Rule::nothing_lost,
            fmt::format("{} was elected with a metadata log that ends at offset {} in epoch {}, "
                        "but offset {} of epoch {} was committed",
                        names_.text(node), elected.log_end_offset.value, elected.last_epoch.value,
                        batch.base_offset.value, batch.epoch.value)};
    }
    return std::nullopt;
}

std::optional<QuorumHistory::Violation> QuorumHistory::on_committed(
    trace::Name node, const trace::MetadataCommitted& batch) {
    Voter& voter = voters_[node];
    const auto next =
        commits_.lower_bound(std::exchange(voter.applied, batch.base_offset + batch.count));
    if (next == commits_.end()) {
        commits_.emplace(batch.base_offset, Commit{batch, voter.epoch});
        return std::nullopt;
    }
    const trace::MetadataCommitted& expected = next->second.batch;
    if (expected.base_offset == batch.base_offset && expected.epoch == batch.epoch &&
        expected.content == batch.content)
        return std::nullopt;
    return Violation{Rule::logs_match,
                     fmt::format("{} committed metadata at offset {} of epoch {}, but the next "
                                 "committed batch is a different one, at offset {} of epoch {}",
                                 names_.text(node), batch.base_offset.value, batch.epoch.value,
                                 expected.base_offset.value, expected.epoch.value)};
}

}  // namespace brokerscope::sim
