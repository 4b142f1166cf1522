#include "sim/explain/analysis.h"

#include <algorithm>

#include "sim/explain/rerun/settings_in_force.h"

namespace brokerscope::sim::narrative {

namespace {

cause::Leads leads_of(const Evidence& run, const cause::ScenarioSettings& settings,
                      const Analysis& found, const cause::Outcome& original) {
    const History& history = found.history;
    cause::Leads leads{
        .symptoms = history.symptoms != 0 ? history.symptoms : found.example.symptoms,
        .clues = {found.harm.name}};
    for (const Finding& finding : history.findings) {
        leads.clues.emplace(finding.mechanism->id);
        leads.clues.emplace(finding.mechanism->setting.key);
        const auto* taken = finding.moment.as<trace::TxnChanged>();
        if (const scenario::Client* client = run.client(
                taken != nullptr && taken->client != trace::Name{} ? taken->client
                                                                   : finding.moment.client))
            leads.clients.insert(client->family);
    }
    for (const Moment& one : run.changes)
        if (const auto* fired = one.as<trace::FaultFired>();
            fired != nullptr &&
            (!found.has_causes || std::ranges::contains(found.causes.faults, fired->fault)))
            leads.clues.insert(run.text(fired->action));
    for (const auto& [place, step] : history.steps)
        leads.topics.insert(run.text(step.moment.partition.topic));
    for (const CheckRow::Seen& one : cases_of(found.harm, original))
        leads.topics.emplace(cause::topic_of(one.partition));
    leads.topics.insert(found.harm.topic);
    // These are counted over the whole run.
    if (found.harm.topic.empty()) leads.topics.clear();
    std::erase_if(leads.topics, [&](const std::string& topic) {
        return settings.scenario().topic(topic) == nullptr;
    });
    leads.faults = {found.causes.faults.begin(), found.causes.faults.end()};
    leads.clues.erase("");
    return leads;
}

/// Whether it has the group or the transactional ID of a client that a decisive event names.
bool shares_an_id(const std::string& client, const cause::ScenarioSettings& settings,
                  const cause::Leads& leads) {
    for (const auto& [scope, key] :
         {std::pair(Scope::consumer, "group.id"), {Scope::producer, "transactional.id"}})
        for (const std::string& named : leads.clients)
            if (const std::string id = settings.get(scope, client, key).value_or("");
                !id.empty() && id == settings.get(scope, named, key))
                return true;
    return false;
}

std::vector<cause::Setting> pointed_to(const cause::Causes& causes,
                                       const cause::ScenarioSettings& settings,
                                       const cause::Leads& leads) {
    using namespace cause::symptom;
    std::set<std::string, std::less<>> keys = leads.clues;
    for (const cause::Changes& changes : changes_for(settings, leads))
        for (const cause::Change& change : changes) keys.insert(change.settings.front().key);
    // Timing decides a race or what a fault hits, but a wait without a fault is about timing
    // itself.
    const bool is_wait = (leads.symptoms & ~(slow | unwritten | stopped)) == 0;
    std::vector<cause::Setting> kept;
    std::ranges::copy_if(causes.settings, std::back_inserter(kept), [&](const cause::Setting& one) {
        if ((is_wait && causes.faults.empty()) || one.scope == Scope::cluster) return true;
        if (one.key == "instances")
            return shares_an_id(one.target, settings, leads) ||
                   (is_wait && !settings.children(one.target, "send").empty());
        return keys.contains(one.key) ||
               keys.contains(core::config_synonym(core::ConfigRole::topic, one.key));
    });
    return kept;
}

void add_removals(Analysis& found, const cause::Faults& faults,
                  const std::vector<cause::Setting>& clients) {
    cause::Lab& lab = *found.lab;
    std::vector<Removal> added;
    for (const std::int32_t fault : faults)
        added.push_back(
            {.faults = {fault}, .options = cause::without_faults(lab.scenario(), {fault})});
    for (const cause::Setting& client : clients)
        added.push_back({.setting = client, .options = {client.option}});
    std::vector<cause::Options> options;
    std::ranges::transform(added, std::back_inserter(options), &Removal::options);
    lab.renew_budget();
    lab.prepare(options);
    for (Removal& removal : added) {
        removal.outcome = lab.run(removal.options);
        found.removals.push_back(std::move(removal));
    }
}

/// The faults that first fire after the last event in the history of the harm's first example.
cause::Faults late_faults(const Evidence& run, const cause::ScenarioSettings& settings,
                          const cause::Harm& harm, const cause::Outcome& original) {
    if (original.report.faults.size() < 2) return {};
    const cause::Faults none;
    const History history =
        history_of(run, settings, choose_example(run, harm, original, {}), &none);
    if (history.steps.empty()) return {};
    std::set<std::int32_t> seen;
    cause::Faults late;
    for (const Moment& one : run.changes)
        if (const auto* fired = one.as<trace::FaultFired>();
            fired != nullptr && seen.insert(fired->fault).second &&
            one.place > history.steps.rbegin()->first)
            late.push_back(fired->fault);
    return late;
}

std::unique_ptr<cause::Lab> lab_for(const Explainable& what, const cause::Reruns& reruns,
                                    const cause::Rerun& original, const cause::Harm& harm) {
    // A report alone has no stalls, and a count that is only asked about cannot be improved.
    const bool can_rerun = reruns.run || (what.try_out && harm.kind < cause::Harm::Kind::errors);
    const bool is_harm =
        harm.kind != cause::Harm::Kind::figure || harm.expected || harm.is_latency();
    if (!can_rerun || !is_harm || !persists(harm, original.outcome)) return nullptr;
    auto lab = std::make_unique<cause::Lab>(reruns, original, what.try_out);
    if (!reruns.needs_control) return lab;
    const cause::Outcome* control = lab->run_scenario(reruns.scenario);
    return control != nullptr && persists(harm, *control) ? std::move(lab) : nullptr;
}

}  // namespace

Analysis analyze(const Explainable& what, const Evidence& run,
                 const cause::ScenarioSettings& settings, const cause::Reruns& reruns,
                 const cause::Rerun& original, const cause::Harm& harm, bool is_brief) {
    Analysis found{.harm = harm, .lab = lab_for(what, reruns, original, harm)};
    found.has_causes = found.lab && reruns.run;
    if (found.has_causes)
        found.causes = find_causes(*found.lab, harm, settings,
                                   late_faults(run, settings, harm, original.outcome));
    const cause::Faults& needed = found.causes.faults;

    found.example = choose_example(run, harm, original.outcome, found.causes);
    found.history = history_of(run, settings, found.example, found.has_causes ? &needed : nullptr);
    const cause::Leads leads = leads_of(run, settings, found, original.outcome);
    if (!found.lab) {
        for (const cause::Changes& changes : changes_for(settings, leads))
            std::ranges::copy(changes, std::back_inserter(found.untested));
        return found;
    }

    found.settings = pointed_to(found.causes, settings, leads);
    // With fewer faults, the same harm can have another cause than in the run that is explained.
    found.lab->renew_budget();
    std::erase_if(found.settings, [&](const cause::Setting& one) {
        const cause::Outcome* without = found.lab->run({one.option});
        return without == nullptr || !is_reduced(harm, *without);
    });
    std::vector<cause::Setting> clients, resets;
    for (const cause::Setting& one : found.settings)
        (one.key == "instances" ? clients : resets).push_back(one);
    add_removals(found, needed, clients);
    // To cause a violation or an event that the scenario expects is no fix.
    if (harm.kind == cause::Harm::Kind::not_reached ||
        (harm.kind == cause::Harm::Kind::figure && std::ranges::contains(check_names, harm.name)))
        return found;
    found.fixes = find_fixes(*found.lab, harm, settings, needed, leads, resets);
    std::vector<cause::Attempt>& attempts = found.fixes.attempts;
    if (!is_brief || !std::ranges::contains(attempts, cause::Attempt::Result::prevents,
                                            &cause::Attempt::result)) {
        std::ranges::move(try_variants(*found.lab, harm, needed, what.variants),
                          std::back_inserter(attempts));
        std::ranges::stable_sort(attempts, {}, &cause::Attempt::result);
    }
    if (is_brief || !found.has_causes) return found;
    cause::Faults others;
    for (const FaultRow& row : what.report.faults)
        if (!row.vacuous() && !std::ranges::contains(needed, row.fault))
            others.push_back(row.fault);
    add_removals(found, others, {});
    return found;
}

}  // namespace brokerscope::sim::narrative
