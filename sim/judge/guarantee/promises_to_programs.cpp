// Of a real program only its requests are seen. What rests on how an application behaves is
// promised of our own applications alone.

#include "sim/judge/guarantee/promises_to_programs.h"

#include "sim/judge/guarantee/because.h"
#include "sim/judge/guarantee/promises.h"
#include "sim/judge/guarantee/run_record.h"
#include "sim/judge/guarantee/terms.h"
#include "sim/scenario/check_table.h"

#include <algorithm>
#include <iterator>
#include <span>

namespace brokerscope::sim {

namespace {

/// The group's committed offset when `move` happened. Pre: `move` is one of its `resets_of`.
std::optional<core::Offset> committed_before(const RunRecord& run, const GroupTerms& group,
                                             PartitionIndex partition, const PositionReset& move) {
    const auto scope =
        std::ranges::find(run.history.scopes(), run.name_of(group.name), &ScopeState::name);
    const std::vector<GroupCommit>& commits = scope->partitions.at(partition).commits;
    const auto next = std::ranges::upper_bound(commits, move.event, {}, &GroupCommit::event);
    if (next == commits.begin()) return std::nullopt;
    return std::prev(next)->offset;
}

}  // namespace

std::string_view why_skipped(const RunRecord& run, const GroupTerms& group,
                             PartitionIndex partition, std::optional<core::Offset> offset) {
    if (!offset || !group.is_group) return because::real_client_seeks;
    const std::span<const PositionReset> moves = run.resets_of(group, partition);
    const auto past = std::ranges::find_if(moves, [&](const PositionReset& move) {
        return move.from <= *offset && *offset < move.to;
    });
    const bool is_by_commit =
        past == moves.end() || committed_before(run, group, partition, *past) == past->to;
    return is_by_commit ? because::real_client_commits : because::real_client_seeks;
}

bool may_follow_seek(const RunRecord& run, const GroupTerms& group, PartitionIndex partition,
                     trace::EventId event) {
    if (group.polls_in_order != because::real_client_seeks) return false;
    const std::span<const PositionReset> moves = run.resets_of(group, partition);
    const auto next = std::ranges::upper_bound(moves, event, {}, &PositionReset::event);
    if (next == moves.begin()) return false;
    const PositionReset& move = *std::prev(next);
    if (!run.scenario.is_real(run.names.text(move.node))) return false;
    if (!group.is_group || move.to < move.from) return true;
    return committed_before(run, group, partition, move).value_or(move.to) != move.to;
}

}  // namespace brokerscope::sim
