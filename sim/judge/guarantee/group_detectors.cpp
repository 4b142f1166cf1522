#include "sim/judge/guarantee/because.h"
#include "sim/judge/guarantee/detectors.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// Did the consumer validate its position with a leader that had been replaced, since `since`?
/// After a rebootstrap it has no topic IDs, and so accepts older epochs
/// (Metadata.updateLatestMetadata).
bool validated_with_former_leader(const RunRecord& run, std::span<const Leadership> leaderships,
                                  const PositionReset& reset, trace::EventId since) {
    return std::ranges::any_of(leaderships, [&](const Leadership& former) {
        const auto responses = run.incidents.validations.find({reset.node, former.node});
        const auto successor = std::ranges::find_if(
            leaderships, [&](const Leadership& one) { return one.epoch > former.epoch; });
        if (responses == run.incidents.validations.end() || successor == leaderships.end())
            return false;
        const ProcessEnd* end = run.end_after(former.node, former.from);
        return has_between(
            responses->second, std::max({since, former.from, successor->from}),
            std::min({reset.event, former.to, end == nullptr ? trace::no_event : end->event}));
    });
}

class GroupDetector {
public:
    GroupDetector(const RunRecord& run, const GroupTerms& group, IncidentIndex& found)
        : run_(run), group_(group), name_(run.name_of(group.name)), found_(found) {}

    void detect() {
        if (name_ == trace::Name{}) return;  // the run never mentioned it
        for (const scenario::Client* member : group_.members) detect_commits(*member);
        const std::vector<ScopeState>& scopes = run_.history.scopes();
        const auto scope = std::ranges::find(scopes, name_, &ScopeState::name);
        for (PartitionIndex index = 0; index < run_.history.partitions().size(); ++index) {
            const bool is_read = scope != scopes.end() && scope->partitions.contains(index);
            if (!is_read && !group_.topics.contains(run_.topic_of(index))) continue;
            partition_ = run_.history.partitions()[index];
            const PartitionProgress unread;
            const PartitionProgress& progress = is_read ? scope->partitions.at(index) : unread;
            detect_former_leaders(progress.resets);
            if (!group_.is_group) continue;
            detect_expiry();
            detect_resets();
            detect_overruns(progress);
            if (progress.reader.owner == trace::Name{}) detect_missing_owner();
        }
    }

private:
    using PartitionProgress = ScopeState::PartitionProgress;

    Incident incident(IncidentKind kind, trace::EventId first, trace::EventId last,
                      Allowance allowance = {}) const {
        if (allowance.subject.empty()) allowance.subject = group_.name;
        return {.kind = kind,
                .partition = partition_,
                .who = name_,
                .first = first,
                .last = last,
                .allowance = std::move(allowance)};
    }

    void detect_commits(const scenario::Client& member) {
        const trace::Name node = run_.name_of(member.id);
        if (const auto all = run_.incidents.commits_overtaken.find(node);
            all != run_.incidents.commits_overtaken.end())
            for (const auto& [newer, older] : all->second)
                found_.add({.kind = IncidentKind::commit_overtaken,
                            .who = node,
                            .first = newer,
                            .last = older,
                            .allowance = {.subject = member.id}});
        const auto closing = run_.incidents.closing_commits.find(node);
        if (!group_.commits_failing_on_close || closing == run_.incidents.closing_commits.end())
            return;
        for (const ClosingCommit& commit : closing->second)
            found_.add({.kind = IncidentKind::closing_commit,
                        .partition = commit.partition,
                        .who = node,
                        .last_offset = core::Offset{commit.offset.value - 1},
                        .first = commit.event,
                        .last = commit.event,
                        .allowance = {.subject = group_.name}});
    }

    void detect_expiry() {
        const auto expired = run_.incidents.offsets_expired.find({name_, partition_});
        if (expired == run_.incidents.offsets_expired.end()) return;
        for (const trace::EventId event : expired->second)
            found_.add(incident(IncidentKind::offsets_expired, event, event));
    }

    bool has_reset_to_other_than(scenario::ResetOffsets::To harmless) const {
        return std::ranges::any_of(run_.scenario.faults, [&](const scenario::Fault& fault) {
            return may_be(fault.action, [&](const scenario::Action& action) {
                const auto* reset = std::get_if<scenario::ResetOffsets>(&action.what);
                return reset != nullptr && reset->group == group_.name &&
                       reset->topic == run_.names.text(partition_.topic) && reset->to != harmless;
            });
        });
    }

    void detect_resets() {
        const trace::Name action = run_.name_of(scenario::ResetOffsets::word);
        if (action == trace::Name{}) return;
        const std::string target =
            fmt::format("{}, {}", group_.name, run_.names.text(partition_.topic));
        const auto fired = run_.incidents.faults_fired.find({action, run_.name_of(target)});
        const trace::Name admin = run_.name_of("admin");
        core::Offset reach{-1};
        for (const trace::Name client : {admin, trace::Name{}})
            if (const auto commit =
                    run_.incidents.highest_commits.find({name_, partition_, client});
                commit != run_.incidents.highest_commits.end())
                reach = std::max(reach, commit->second);
        // A coordinator rejects the reset while the group has members.
        if (fired == run_.incidents.faults_fired.end() || reach < core::Offset{0}) return;
        for (const trace::EventId event : fired->second) {
            // The admin client may need several attempts, and exits when it is done.
            const ProcessEnd* done = run_.end_after(admin, event);
            Incident reset = incident(IncidentKind::reset_back, event,
                                      done == nullptr ? end_of_run : done->event);
            if (has_reset_to_other_than(scenario::ResetOffsets::To::latest)) found_.add(reset);
            reset.kind = IncidentKind::reset_forward;
            reset.last_offset = core::Offset{reach.value - 1};
            if (has_reset_to_other_than(scenario::ResetOffsets::To::earliest)) found_.add(reset);
        }
    }

    /// `resumed` is the member's previous reset, or null.
    std::string_view why_moved_back(const PositionReset& reset, const PositionReset* resumed,
                                    std::span<const Leadership> leaderships) const {
        if (resumed != nullptr &&
            validated_with_former_leader(run_, leaderships, reset, resumed->event))
            return because::offset_beyond_former_leader;
        // Sarama compares its committed offset with the leader's latest before it resumes there.
        const scenario::Client* client = run_.scenario.client(run_.names.text(reset.node));
        if (client != nullptr && client->profile == "sarama") {
            const auto is_before = [&](const Leadership& one) { return one.from < reset.event; };
            if (!run_.scenario.cluster.fixes.has(core::Fix::kip_207) &&
                std::ranges::count_if(leaderships, is_before) > 1)
                return because::without_replication_fix;
            resumed = &reset;
        } else if (resumed == nullptr || resumed->to != reset.from) {
            return {};
        }
        const auto lacks_position = [&](const Leadership& leader) {
            const ProcessEnd* end = run_.end_after(leader.node, leader.from);
            if (leader.from > reset.event || leader.to < resumed->event ||
                (end != nullptr && end->event < resumed->event))
                return false;
            return std::ranges::any_of(run_.writes_to(partition_), [&](const LeaderWrite* write) {
                return write->epoch > leader.epoch && write->base_offset < reset.from &&
                       write->event < resumed->event;
            });
        };
        return std::ranges::any_of(leaderships, lacks_position)
                   ? because::offset_beyond_former_leader
                   : std::string_view{};
    }

    void detect_former_leaders(std::span<const PositionReset> resets) {
        const auto leaderships = run_.incidents.leaderships.find(partition_);
        if (leaderships == run_.incidents.leaderships.end() || leaderships->second.size() < 2)
            return;
        std::map<trace::Name, const PositionReset*> previous;
        for (const PositionReset& reset : resets) {
            const PositionReset* resumed = std::exchange(previous[reset.node], &reset);
            if (reset.to < core::Offset{0} || reset.to >= reset.from) continue;
            if (const std::string_view why = why_moved_back(reset, resumed, leaderships->second);
                !why.empty())
                found_.add(incident(IncidentKind::former_leader, reset.event, reset.event, {why}));
        }
    }

    /// The first poll or commit after `event` that gets further than all before it.
    template <class Step>
    static trace::EventId first_progress(const std::vector<Step>& steps, trace::EventId event) {
        core::Offset highest{0};
        for (const Step& step : steps) {
            if (step.event > event && step.offset > highest) return step.event;
            highest = std::max(highest, step.offset);
        }
        return end_of_run;
    }

    /// The next owner starts at the same offset, and may get no further.
    void detect_overruns(const PartitionProgress& progress) {
        for (const auto& overrun : run_.incidents.last_overruns) {
            const auto is_acquisition = [&](const PositionReset& reset) {
                return reset.node == overrun.first && reset.event < overrun.second;
            };
            if (std::ranges::none_of(progress.resets, is_acquisition)) continue;
            const trace::EventId last = std::min(first_progress(progress.polled, overrun.second),
                                                 first_progress(progress.commits, overrun.second));
            found_.add(incident(IncidentKind::poll_overdue, overrun.second, last,
                                {.subject = std::string(run_.names.text(overrun.first))}));
        }
    }

    void detect_missing_owner() {
        const scenario::Topic* topic = run_.scenario.topic(run_.names.text(partition_.topic));
        const bool is_added = topic != nullptr && partition_.index >= topic->partitions;
        std::optional<trace::EventId> downgraded;  // when the last KIP-848 member left
        for (const scenario::Client* member : group_.members) {
            if (!member->consumer) continue;
            const scenario::Settings& config = member->consumer->config;
            const bool is_classic = setting_or(config, "group.protocol", "classic") == "classic";
            const bool is_static = config.contains("group.instance.id");
            const trace::Name node = run_.name_of(member->id);
            const bool runs = run_.history.is_running(node) && !run_.history.stopped_by(node);
            if (!is_classic && runs) downgraded = trace::no_event;
            const auto ends = run_.incidents.process_ends.find(node);
            if (ends == run_.incidents.process_ends.end()) continue;
            const ProcessEnd& end = ends->second.back();
            if (!is_classic) downgraded = std::max(downgraded.value_or(end.event), end.event);
            if (is_added && is_static && is_classic)
                found_.add(incident(IncidentKind::partitions_missed, end.event, end_of_run,
                                    {.subject = member->id}));
            const bool outlasts_run = is_classic ? waits_long(config, "session.timeout.ms")
                                                 : waits_long(run_.scenario.cluster.config,
                                                              "group.consumer.session.timeout.ms");
            if (outlasts_run && (is_static ? !runs : end.crashed))
                found_.add(
                    incident(IncidentKind::member_departed, end.event, end_of_run,
                             {is_static ? because::static_member_departed : because::member_crashed,
                              member->id}));
        }
        if (downgraded) detect_coordinator_change(*downgraded);
    }

    /// Kafka stores a downgraded group as stable, and starts its rebalance only in memory.
    void detect_coordinator_change(trace::EventId downgraded) {
        const auto coordinators = run_.incidents.leaderships.find(run_.offsets_partition(group_));
        if (coordinators == run_.incidents.leaderships.end()) return;
        const auto next =
            std::ranges::upper_bound(coordinators->second, downgraded, {}, &Leadership::from);
        if (next != coordinators->second.end())
            found_.add(incident(IncidentKind::downgrade_forgotten, next->from, end_of_run));
    }

    const RunRecord& run_;
    const GroupTerms& group_;
    trace::Name name_;
    IncidentIndex& found_;
    trace::Partition partition_;  ///< that is being examined
};

}  // namespace

void detect_in_group(const RunRecord& run, const GroupTerms& group, IncidentIndex& found) {
    GroupDetector(run, group, found).detect();
}

}  // namespace brokerscope::sim
