// A forecast for a whole run from its scenario file, declared in sim/judge/guarantee/promises.h.

#include "sim/judge/guarantee/because.h"
#include "sim/judge/guarantee/promises.h"
#include "sim/judge/guarantee/terms.h"

#include <algorithm>
#include <initializer_list>

namespace brokerscope::sim {

namespace {

using scenario::Scenario;

template <class Wanted>
bool has_fault(const Scenario& scenario) {
    return std::ranges::any_of(scenario.faults, [](const scenario::Fault& fault) {
        return may_be(fault.action, [](const scenario::Action& one) {
            return std::holds_alternative<Wanted>(one.what);
        });
    });
}

/// How many brokers `refs` may name at a time.
std::int64_t brokers_in(const Scenario& scenario, const scenario::NodeRefs& refs) {
    using Kind = scenario::NodeRef::Kind;
    const std::vector<scenario::Broker>& brokers = scenario.cluster.brokers;
    const auto& controllers = scenario.cluster.controllers;
    const std::int64_t combined =
        std::ranges::count_if(controllers, [](const auto& one) { return !one.broker.empty(); });
    std::int64_t count = 0;
    for (const scenario::NodeRef& ref : refs) {
        switch (ref.kind) {
            case Kind::id:
                count += std::ranges::count(brokers, ref.name, &scenario::Broker::id);
                if (combined > 0)
                    count += std::ranges::count(controllers, ref.name, &scenario::Controller::id);
                break;
            case Kind::rack:
                count += std::ranges::count(brokers, ref.name, &scenario::Broker::rack);
                break;
            case Kind::brokers: count += std::ssize(brokers); break;
            case Kind::any:
                count += ref.name == "broker" || (ref.name == "controller" && combined > 0) ? 1 : 0;
                break;
            case Kind::leader:
            case Kind::follower:
            case Kind::transaction_coordinator:
            case Kind::coordinator: ++count; break;
            case Kind::controller:
            case Kind::standby: count += combined > 0 ? 1 : 0; break;
            case Kind::controllers: count += combined; break;
            case Kind::clients:
            case Kind::owner: break;
        }
    }
    return count;
}

/// Of how many brokers an action may take what they had not synced, or their disk.
std::int64_t losses_of(const Scenario& scenario, const scenario::Action& action) {
    if (const auto* power = std::get_if<scenario::PowerLoss>(&action.what))
        return power->keep == scenario::Keep::all && !power->torn
                   ? 0
                   : brokers_in(scenario, power->node);
    if (const auto* wipe = std::get_if<scenario::Wipe>(&action.what))
        return brokers_in(scenario, wipe->node);
    std::int64_t most = 0;
    if (const auto* choice = std::get_if<scenario::OneOf>(&action.what))
        for (const scenario::Action& option : choice->actions)
            most = std::max(most, losses_of(scenario, option));
    return most;
}

/// How often a fault may strike.
std::int64_t strikes_of(const scenario::Fault& fault) {
    constexpr std::int64_t often = 1'000;
    if (std::holds_alternative<scenario::Repeatedly>(fault.trigger)) return often;
    const auto* on = std::get_if<scenario::OnEvent>(&fault.trigger);
    if (on == nullptr) return 1;
    return on->nth.all ? often : std::ssize(on->nth.matches);
}

std::int64_t losses_of(const Scenario& scenario) {
    std::int64_t losses = 0;
    for (const scenario::Fault& fault : scenario.faults)
        losses += strikes_of(fault) * losses_of(scenario, fault.action);
    return losses;
}

/// Does a fault reset a group's offsets to another place than `harmless`?
bool resets_offsets(const Scenario& scenario, scenario::ResetOffsets::To harmless) {
    return std::ranges::any_of(scenario.faults, [&](const scenario::Fault& fault) {
        return may_be(fault.action, [&](const scenario::Action& one) {
            const auto* reset = std::get_if<scenario::ResetOffsets>(&one.what);
            return reset != nullptr && reset->to != harmless;
        });
    });
}

/// Takes back what the scenario's faults could void.
void take_back_for_faults(Promises& promises, const Scenario& scenario) {
    const auto take_if = [&](bool applies, std::initializer_list<Check> checks,
                             std::string_view why) {
        if (applies) take_back(promises, checks, why);
    };
    const std::initializer_list<Check> durability{
        Check::lost_acked, Check::inconsistent_offset, Check::lost_delivery, Check::lost_effect,
        Check::poll_skip,  Check::nonmonotonic_poll,   Check::ghost_effect};
    const std::int64_t losses = losses_of(scenario);
    for (const scenario::Topic& topic : scenario.cluster.topics)
        take_if(losses >= effective_min_isr(scenario, topic), durability,
                because::too_many_disks_lost);
    for (const scenario::Fault& fault : scenario.faults)
        take_if(asks_unclean_election(fault.action), durability, because::unclean_election);
    const bool is_deleted_by_client =
        scenario.came.outside &&
        std::ranges::any_of(scenario.cluster.topics, &scenario::Topic::deleted);
    take_if(is_deleted_by_client || has_fault<scenario::DeleteTopic>(scenario),
            {Check::lost_delivery, Check::lost_effect, Check::lost_unheard, Check::dup_effect,
             Check::order_log, Check::order_key, Check::order_global, Check::unseen,
             Check::nonmonotonic_poll, Check::poll_skip, Check::commit_regress},
            because::topic_deleted);
    take_if(resets_offsets(scenario, scenario::ResetOffsets::To::earliest),
            {Check::lost_delivery, Check::lost_effect}, because::offsets_reset_forward);
    take_if(resets_offsets(scenario, scenario::ResetOffsets::To::latest) &&
                promises.at(check_name(Check::dup_effect)).because != because::inbox,
            {Check::dup_effect}, because::offsets_reset_back);
    take_if(has_fault<scenario::Crash>(scenario) || has_fault<scenario::PowerLoss>(scenario),
            {Check::lost_unheard}, because::crash_loses_buffer);
    take_if(scenario.settle != scenario::Settle::all, {Check::unseen, Check::lost_unheard},
            because::ends_unsettled);
    take_if(has_endless_fault(scenario.faults), {Check::unseen, Check::lost_unheard},
            because::endless_fault);
}

}  // namespace

void take_back(Promises& promises, std::initializer_list<std::string_view> checks,
               std::string_view why) {
    for (const std::string_view check : checks)
        if (promises.at(check).given) promises.at(check) = {false, std::string(why)};
}

void take_back(Promises& promises, std::initializer_list<Check> checks, std::string_view why) {
    for (const Check check : checks) take_back(promises, {check_name(check)}, why);
}

void take_back(Promises& promises, const Circumstances& circumstances) {
    const auto take = [&](std::initializer_list<Check> checks, std::string_view why) {
        take_back(promises, checks, why);
    };
    if (circumstances.outside)
        for (auto& [check, promise] : promises)
            if (promise.given) promise = {false, std::string(because::disk_broke_contract)};
    if (circumstances.logs_replaced)
        // With the records their producers are forgotten, and a leader takes any batch of one that
        // it does not know; groups go back to where the new log ends.
        take({Check::lost_acked, Check::lost_delivery, Check::lost_effect,
              Check::inconsistent_offset, Check::nonmonotonic_poll, Check::poll_skip,
              Check::commit_regress, Check::commit_ahead, Check::dup_effect, Check::order_log,
              Check::order_key, Check::order_global},
             because::committed_records_lost);
    if (circumstances.first_batch_overtaken)
        take({Check::order_log, Check::order_key, Check::order_global},
             because::first_batch_overtaken);
    if (circumstances.retry_forgotten)
        take({Check::dup_log, Check::dup_effect}, because::only_last_batch_known);
    if (circumstances.retry_renumbered)
        take({Check::dup_log, Check::dup_effect}, because::epoch_bump);
    if (circumstances.reader_overtaken)
        take({Check::lost_delivery, Check::lost_effect}, because::deleted_before_read);
    if (circumstances.old_life_came_late)
        take({Check::order_key, Check::order_global}, because::request_from_before_crash);
    if (circumstances.poll_overdue) take({Check::unseen}, because::poll_interval_exceeded);
    if (circumstances.cut_off_at_work)
        take({Check::unseen, Check::lost_unheard}, because::still_busy_at_end);
    if (circumstances.commit_overtaken) take({Check::commit_regress}, because::commits_reordered);
}

void take_back_for_programs(Promises& promises, const scenario::Scenario& scenario) {
    for (const scenario::Client& client : scenario.clients) {
        if (!client.is_real()) continue;
        take_back(promises, {Check::commit_regress}, because::real_client_commits);
        if (client.consumer)
            take_back(promises, {Check::nonmonotonic_poll, Check::poll_skip, Check::unseen},
                      because::real_client_seeks);
        if (!client.producer) continue;
        take_back(promises, {Check::lost_unheard}, because::real_client_error_handling);
        take_back(promises, {Check::order_key, Check::order_global},
                  because::real_client_partitions);
    }
    if (scenario.came.producers_share_a_name)
        take_back(promises, {Check::order_log, Check::dup_log, Check::dup_effect},
                  because::shared_client_id);
}

Promises promises_of(const Scenario& scenario) {
    const Terms terms(scenario);
    Promises promises;
    for (const CheckInfo& info : check_table) promises[info.name] = terms.promise(info.check, "");
    take_back_for_faults(promises, scenario);
    take_back_for_programs(promises, scenario);
    return promises;
}

}  // namespace brokerscope::sim
