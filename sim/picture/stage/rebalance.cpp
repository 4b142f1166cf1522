#include "sim/picture/stage/rebalance.h"

#include "sim/language/plural.h"
#include "sim/picture/stage/marks.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::stage {

namespace {

using Handover = GroupRebalance::Handover;

std::string listed(const std::vector<std::string>& names, const Source& source) {
    if (names.size() > 2) return source.say("{} and {} others", names.front(), names.size() - 1);
    return names.size() == 2 ? source.say("{} and {}", names[0], names[1]) : names.at(0);
}

std::string cause_of(const trace::GroupRebalancing& start, const Source& source) {
    const std::string client = source.text(start.client);
    switch (start.why) {
        case trace::Rebalance::joined: return source.say("{} joined", client);
        case trace::Rebalance::left: return source.say("{} left", client);
        case trace::Rebalance::subscription: return source.say("{} rejoined", client);
        case trace::Rebalance::topics: return source.say("the topics changed");
        case trace::Rebalance::unstored: break;
    }
    return source.say("the assignment was not stored");
}

/// Nothing if the partition has kept its owner since the event `began`.
std::optional<Handover> handover_of(const Source& source, const GroupView& group,
                                    const GroupPartitionView& state, trace::EventId began,
                                    core::Instant& changed) {
    const auto owners = source.history.owners.of({group.group, state.partition}, source.now());
    // While a classic group is rebalancing, the coordinator's assignment is still the old one.
    const std::string next = group.state == GroupState::stable ? source.text(state.assigned) : "";
    if (owners.empty()) return std::nullopt;  // only a simulated client says what it holds
    const auto& last = owners.back();
    const auto owner_before = [&](std::size_t back) {
        return owners.size() > back ? source.text(owners[owners.size() - 1 - back].value) : "";
    };
    // A frozen member has done nothing since it froze, however long it kept the partition.
    const auto idle_since = [&](std::size_t back) {
        const auto& end = owners[owners.size() - 1 - back];
        const auto* frozen =
            source.history.frozen.latest(source.name(owner_before(back + 1)), end.event);
        return frozen != nullptr && frozen->value ? frozen->time : end.time;
    };
    const std::string owner = owner_before(0);
    if (owner.empty()) {
        // Its owner has crashed after this rebalance, or the group no longer subscribes to it.
        const bool is_idle = source.history.joins.value_or(source.name(owner_before(1)),
                                                           source.now(), {}) == History::Join::none;
        if (group.state == GroupState::stable && is_idle &&
            (next.empty() || next == owner_before(1)))
            return std::nullopt;
        return Handover{state.partition, owner_before(1), next, Handover::Stage::paused,
                        source.time - idle_since(0)};
    }
    if (!next.empty() && next != owner) return Handover{state.partition, owner, next};
    if (last.event < began) return std::nullopt;
    changed = std::max(changed, last.time);
    if (!owner_before(1).empty() || owners.size() == 1)
        return Handover{state.partition, owner_before(1), owner, Handover::Stage::done,
                        last.time - idle_since(0)};
    return Handover{state.partition, owner_before(2), owner, Handover::Stage::done,
                    last.time - idle_since(1)};
}

/// Whether a topic that the group read before `began` has a partition that it did not read.
bool has_new_partition(const Source& source, const GroupView& group, trace::EventId began) {
    const auto was_read = [&](trace::Partition partition) {
        const auto owners = source.history.owners.of({group.group, partition}, source.now());
        return !owners.empty() && owners.front().event < began;
    };
    return std::ranges::any_of(group.partitions, [&](const GroupPartitionView& state) {
        const trace::Partition next{state.partition.topic, state.partition.index + 1};
        return was_read(state.partition) && source.view.partition(next) != nullptr &&
               !was_read(next);
    });
}

void add_once(std::vector<std::string>& names, const std::string& name) {
    if (std::ranges::count(names, name) == 0) names.push_back(name);
}

void find_waiters(const Source& source, const GroupView& group, GroupRebalance& rebalance) {
    if (group.state == GroupState::rebalancing) {
        for (const MemberView& member : group.members)
            add_once(source.history.joins.value_or(member.client, source.now(), {}) ==
                             History::Join::none
                         ? rebalance.awaited
                         : rebalance.waiting,
                     source.text(member.client));
        return;
    }
    for (const Handover& one : rebalance.handovers) {
        if (one.stage != Handover::Stage::held) continue;
        rebalance.awaits_revocation = true;
        add_once(rebalance.awaited, one.from);
        add_once(rebalance.waiting, one.to);
    }
}

}  // namespace

std::optional<GroupRebalance> rebalance_of(const Source& source, const Cast::Reader& reader) {
    const GroupView* group = reader.is_share ? nullptr : source.group(reader);
    const auto* start =
        group != nullptr ? source.history.rebalances.latest(group->group, source.now()) : nullptr;
    if (start == nullptr || group->state == GroupState::empty) return std::nullopt;
    GroupRebalance rebalance{cause_of(start->value, source), start->time};
    // To the coordinator, a leader that has seen a new partition only rejoins.
    if (start->value.why == trace::Rebalance::subscription &&
        has_new_partition(source, *group, start->event))
        rebalance.cause = cause_of({.why = trace::Rebalance::topics}, source);
    bool has_lost_owner = false;
    for (const GroupPartitionView& state : group->partitions) {
        const auto owners = source.history.owners.of({group->group, state.partition}, source.now());
        // A member gives up what this rebalance gave it, so the next one is about to begin.
        if (group->state == GroupState::stable && owners.size() > 1 &&
            owners[owners.size() - 2].event > start->event &&
            source.text(owners.back().value).empty())
            return std::nullopt;
        if (auto one = handover_of(source, *group, state, start->event, rebalance.changed))
            rebalance.handovers.push_back(*std::move(one));
        else if (!owners.empty() && owners.back().event > start->event)
            has_lost_owner = has_lost_owner || source.text(owners.back().value).empty();
    }
    find_waiters(source, *group, rebalance);
    rebalance.is_over = group->state == GroupState::stable &&
                        std::ranges::all_of(rebalance.handovers, [](const Handover& one) {
                            return one.stage == Handover::Stage::done;
                        });
    // Its result no longer holds, and what is left of it would be a false summary.
    if (rebalance.is_over && has_lost_owner) return std::nullopt;
    rebalance.is_first =
        std::ranges::all_of(group->partitions, [&](const GroupPartitionView& state) {
            const auto owners =
                source.history.owners.of({group->group, state.partition}, source.now());
            return owners.empty() || owners.front().event > start->event;
        });
    return rebalance;
}

std::optional<GroupRebalance> latest_rebalance(const Source& source) {
    std::optional<GroupRebalance> latest;
    const auto rank = [](const GroupRebalance& one) {
        return std::pair(!one.is_over, one.changed);
    };
    for (const Cast::Reader& reader : source.cast.readers) {
        std::optional<GroupRebalance> one = rebalance_of(source, reader);
        if (!one || one->is_first || (latest && rank(*one) <= rank(*latest))) continue;
        if (source.cast.readers.size() > 1)
            one->cause = source.say("group {}: {}", reader.name, one->cause);
        latest = std::move(one);
    }
    return latest;
}

const Handover* GroupRebalance::of(trace::Partition partition) const {
    const auto found = std::ranges::find(handovers, partition, &Handover::partition);
    return found == handovers.end() ? nullptr : &*found;
}

std::string GroupRebalance::role_of(const std::string& member, const Source& source) const {
    if (is_over) return {};
    if (std::ranges::count(awaited, member) > 0)
        return awaits_revocation ? source.say("has to revoke") : source.say("has to rejoin");
    const bool waits = std::ranges::count(waiting, member) > 0 ||
                       std::ranges::any_of(handovers, [&](const Handover& one) {
                           return one.to == member && one.stage != Handover::Stage::done;
                       });
    return waits ? source.say("waiting") : "";
}

std::string GroupRebalance::headline(const Source& source) const {
    if (is_over) return source.say("Rebalance done ({}).", cause);
    if (awaited.empty())
        return source.say("Rebalance ({}): the members wait for their assignments.", cause);
    const std::string who =
        waiting.empty() ? source.say("the coordinator") : listed(waiting, source);
    return source.say("Rebalance ({0}): {1} {3} for {2} to {4}.", cause, who,
                      listed(awaited, source), waiting.size() > 1 ? "wait" : "waits",
                      awaits_revocation ? source.say("revoke") : source.say("rejoin"));
}

std::string GroupRebalance::detail(const Source& source) const {
    std::vector<const Handover*> moves;
    std::size_t paused = 0;
    core::Duration longest;
    for (const Handover& one : handovers) {
        if (one.has_moved()) moves.push_back(&one);
        if (is_over ? one.pause.ns == 0 : one.stage != Handover::Stage::paused) continue;
        ++paused;
        longest = std::max(longest, one.pause);
    }
    std::string text;
    if (!moves.empty()) {
        const Handover& first = *moves.front();
        text = first.from.empty()
                   ? fmt::format("{} → {}", source.text(first.partition), first.to)
                   : source.say("{}: {} → {}", source.text(first.partition), first.from, first.to);
        text +=
            moves.size() > 1 ? source.say(", and {} more. ", moves.size() - 1) : source.say(". ");
    } else if (is_over) {
        text = source.say("No partition moved. ");
    }
    if (paused == 0)
        return text + (is_over ? source.say("None was paused.")
                               : source.say("No partition is paused now."));
    return text + with_count(source.say,
                             is_over ? msgs("{n} partition was paused for {time}.",
                                            "{n} partitions were paused for up to {time}.")
                                     : msgs("{n} partition has been paused for {time}.",
                                            "{n} partitions have been paused for up to {time}."),
                             static_cast<std::int64_t>(paused), {{"time", duration_text(longest)}});
}

}  // namespace brokerscope::sim::stage
