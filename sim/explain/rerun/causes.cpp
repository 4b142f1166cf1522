#include "sim/explain/rerun/causes.h"

#include <algorithm>

#include "sim/explain/rerun/delivery.h"
#include "sim/explain/rerun/minimize.h"
#include "sim/scenario/write/writer.h"

#include <fmt/format.h>

namespace brokerscope::sim::cause {

namespace {

template <class Item>
std::vector<Item> minus(std::vector<Item> all, const std::vector<Item>& some) {
    std::erase_if(all, [&](const Item& item) { return std::ranges::contains(some, item); });
    return all;
}

/// Whether a rerun harms the same records, or stalls at the same time.
bool is_same_incident(const Harm& harm, const std::vector<CheckRow::Seen>& cases,
                      const Outcome& rerun) {
    if (harm.kind == Harm::Kind::stall)
        return std::ranges::any_of(rerun.stalls, [&](const Stall& stall) {
            return stall.name == harm.who && stall.from < harm.stall.to &&
                   harm.stall.from < stall.to;
        });
    if (harm.kind == Harm::Kind::stopped)
        return std::ranges::contains(rerun.report.clients, harm.reason, &ClientRow::stopped_by);
    return cases.empty() || std::ranges::any_of(cases, [&](const CheckRow::Seen& one) {
               return has_case(harm, one, rerun);
           });
}

/// Minimizes `candidates`. The faults in `causes.repairs` stay, and all others are removed.
void minimize_faults(Lab& lab, const Harm& harm, Faults candidates, const Faults& late,
                     Causes& causes) {
    const std::vector<CheckRow::Seen> cases = cases_of(harm, lab.original());
    Faults all;
    for (const FaultRow& row : lab.original().report.faults) all.push_back(row.fault);
    const auto options_for = [&](const Faults& kept) {
        return without_faults(lab.scenario(), minus(minus(all, kept), causes.repairs));
    };
    std::ranges::reverse(candidates);  // a late fault is the least likely to be needed
    // Of two sets that suffice, the first round keeps the one that acted in the original run. The
    // second drops the faults that only decide which records are hit.
    for (const bool needs_same_incident : {true, false}) {
        const auto suffice = [&](const Faults& kept) {
            const Outcome* rerun = lab.run(options_for(kept));
            return rerun != nullptr && persists(harm, *rerun) &&
                   (!needs_same_incident || is_same_incident(harm, cases, *rerun));
        };
        if (suffice({})) candidates.clear();
        // One rerun drops them all, which matters when the budget allows only a few.
        if (const Faults early = minus(candidates, late); early != candidates && suffice(early))
            candidates = early;
        candidates = minimize(candidates, std::max<std::size_t>(candidates.size() / 4, 1), suffice);
    }
    std::ranges::sort(candidates);
    causes.is_minimal = std::ranges::all_of(candidates, [&](std::int32_t fault) {
        return lab.run(options_for(minus(candidates, {fault}))) != nullptr;
    });
    causes.only_faults = options_for(candidates);
    causes.with_only_faults = lab.run(causes.only_faults);
    causes.with_no_fault = lab.run(options_for({}));
    // Even without a rerun, a fault cannot have caused what happened before it.
    if (const Faults early = minus(candidates, late);
        causes.only_faults.empty() && !early.empty() && lab.run(options_for(early)) == nullptr)
        candidates = early;
    causes.faults = std::move(candidates);
    ASSERT(causes.with_only_faults != nullptr, "the faults that are kept have not been run");
}

/// The harm is about this client, so removing the client would only hide it.
bool suffers(const scenario::Client& client, const Harm& harm, const Outcome& outcome,
             const ScenarioSettings& settings) {
    const auto is_instance = [&](std::string_view name) {
        const scenario::Client* named = settings.scenario().client(name);
        return named != nullptr && named->family == client.family;
    };
    for (const CheckRow::Seen& one : cases_of(harm, outcome))
        for (const std::string& record : one.records)
            if (is_instance(record.substr(0, record.rfind('/')))) return true;
    if (is_instance(harm.who) || (harm.who.empty() && harm.topic.empty())) return true;
    const bool is_other_group = client.consumer && client.consumer->group() != harm.who &&
                                client.consumer->process.emit.empty();
    return !harm.topic.empty() && settings.uses(client, harm.topic) && !is_other_group;
}

/// Whether the clients that remain in `after` still have their records to work on.
bool keeps_others_busy(const Report& before, const Report& after, std::string_view removed,
                       const scenario::Scenario& scenario) {
    return std::ranges::all_of(before.clients, [&](const ClientRow& was) {
        const scenario::Client* client = scenario.client(was.name);
        const auto is = std::ranges::find(after.clients, was.name, &ClientRow::name);
        return client == nullptr || client->family == removed || was.counts.polled == 0 ||
               (is != after.clients.end() && is->counts.polled > 0);
    });
}

std::int64_t skipped_in(const Report& report) {
    std::int64_t count = 0;
    for (const AccountEntry& entry : report.account) count += entry.count(RecordClass::skipped);
    return count;
}

void minimize_settings(Lab& lab, const Harm& harm, const ScenarioSettings& settings,
                       Causes& causes) {
    std::vector<Setting> all;
    for (const scenario::Client* client : settings.clients())
        if (!client->dormant && !suffers(*client, harm, lab.original(), settings))
            all.push_back(settings.change(Scope::application, client->family, "instances", "0"));
    std::ranges::copy(settings.resets(), std::back_inserter(all));
    const auto options_for = [&](const std::vector<Setting>& kept) {
        Options options = causes.only_faults;
        for (const Setting& removed : minus(all, kept)) options.push_back(removed.option);
        return options;
    };
    const std::vector<Setting> kept =
        minimize(all, all.size(), [&](const std::vector<Setting>& some) {
            const Outcome* rerun = lab.run(options_for(some));
            return rerun != nullptr && persists(harm, *rerun);
        });
    causes.reduced = options_for(kept);
    const Outcome* reduced = lab.run(causes.reduced);
    ASSERT(reduced != nullptr, "the settings that are kept have not been run");
    for (const Setting& setting : kept) {
        const Outcome* rerun = lab.run(options_for(minus(kept, {setting})));
        if (rerun == nullptr || !value_of(harm, *rerun) ||
            !faults_act(causes.faults, lab.scenario(), rerun->report))
            continue;
        if (setting.key == "instances"
                ? keeps_others_busy(reduced->report, rerun->report, setting.target, lab.scenario())
                : delivers_no_less(lab.scenario(), reduced->report, rerun->report) &&
                      skipped_in(rerun->report) <= skipped_in(reduced->report))
            causes.settings.push_back(setting);
    }
}

}  // namespace

bool is_repair(const scenario::Scenario& scenario, std::int32_t fault) {
    const auto& what = scenario.fault(fault)->action.what;
    const auto* scale = std::get_if<scenario::Scale>(&what);
    if (scale == nullptr)
        return std::holds_alternative<scenario::Start>(what) ||
               std::holds_alternative<scenario::Heal>(what) ||
               std::holds_alternative<scenario::CreateTopic>(what);
    // The first `scale` of a client without instances is how that client starts.
    for (std::int32_t earlier = 0; earlier < fault; ++earlier)
        if (const auto* other = std::get_if<scenario::Scale>(&scenario.fault(earlier)->action.what);
            other != nullptr && other->client == scale->client)
            return false;
    return std::ranges::all_of(scenario.clients, [&](const scenario::Client& client) {
        return client.family != scale->client || client.dormant;
    });
}

bool faults_act(const Faults& faults, const scenario::Scenario& scenario, const Report& report) {
    return std::ranges::all_of(faults, [&](std::int32_t number) {
        const auto row = std::ranges::find(report.faults, number, &FaultRow::fault);
        // A restart has nothing to do once the application no longer stops.
        return is_repair(scenario, number) || (row != report.faults.end() && !row->vacuous());
    });
}

Options without_faults(const scenario::Scenario& scenario, const Faults& faults) {
    Options options;
    bool removes_all = !faults.empty() && faults.size() == scenario.faults.size();
    for (const std::int32_t number : faults) {
        scenario::Fault fault = *scenario.fault(number);
        // Its interval ends before the first repetition, so it never fires.
        fault.trigger = scenario::Repeatedly{scenario::Latency::constant(core::seconds(1)),
                                             core::Instant{}, core::Instant{1}};
        fault.end = {};
        // The rest of the file may rely on the instances, partitions or topics that these allow.
        const auto& what = fault.action.what;
        if (std::holds_alternative<scenario::Scale>(what) ||
            std::holds_alternative<scenario::AddPartitions>(what) ||
            std::holds_alternative<scenario::DeleteTopic>(what) ||
            std::holds_alternative<scenario::SendMore>(what))
            removes_all = false;
        else
            fault.action = scenario::Heal{};
        options.push_back(fmt::format("faults.{}={}", number, scenario::to_yaml(fault)));
    }
    return removes_all ? Options{"faults=[]"} : options;
}

Causes find_causes(Lab& lab, const Harm& harm, const ScenarioSettings& settings,
                   const Faults& late) {
    Causes causes;
    Faults failures, starts;
    for (const FaultRow& row : lab.original().report.faults) {
        const scenario::Fault* fault = lab.scenario().fault(row.fault);
        ASSERT(fault != nullptr);
        (is_repair(lab.scenario(), row.fault) ? causes.repairs : failures).push_back(row.fault);
        if (std::holds_alternative<scenario::Start>(fault->action.what))
            starts.push_back(row.fault);
    }
    lab.renew_budget();
    minimize_faults(lab, harm, failures, late, causes);
    if (causes.faults.empty() && !starts.empty()) {
        // With no failure left to repair, a start is an event in its own right.
        causes.repairs = minus(causes.repairs, starts);
        minimize_faults(lab, harm, starts, late, causes);
    }
    lab.renew_budget();
    minimize_settings(lab, harm, settings, causes);
    return causes;
}

}  // namespace brokerscope::sim::cause
