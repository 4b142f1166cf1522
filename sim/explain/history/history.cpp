#include "sim/explain/history/historian.h"

#include <algorithm>

#include "sim/judge/trace/causes/ancestors.h"

namespace brokerscope::sim::narrative {

Historian::Historian(const Evidence& run, const cause::ScenarioSettings& settings,
                     const Example& example)
    : run_(run), settings_(settings), example_(example) {
    read_as(example.reader);
    // In a processor's output topic, a check names the input record.
    const auto is_in_topic = [&](const Moment& one) {
        return one.partition.topic == example.partition.topic;
    };
    for (const RecordId& record : example.records) {
        const std::vector<Moment> life = run.life(record);
        const std::size_t known = records_.size();
        if (example.partition.topic != trace::Name{} && first_where(life, is_in_topic) == nullptr &&
            example.symptoms != cause::symptom::reordered)
            for (const Moment& one : life) {
                if (!one.is<trace::RecordDerived>() || records_.size() >= known + 2) continue;
                const RecordId result{one.client, one.get<trace::RecordDerived>().record};
                const std::vector<Moment> own = run.life(result);
                const auto is_named = [&](const Moment& at) {
                    return is_in_topic(at) &&
                           (example.seen.offsets.empty() ||
                            std::ranges::contains(example.seen.offsets, at.offset.value));
                };
                if (first_where(own, is_named) != nullptr) records_.push_back(result);
            }
        if (records_.size() == known) records_.push_back(record);
        names_.resize(records_.size(), record);
    }
    for (const RecordId& record : records_) lives_.push_back(run.life(record));
}

void Historian::read_as(std::string_view reader) {
    readers_.clear();
    group_ = run_.name(reader);
    if (reader.empty()) return;
    for (const scenario::Client& client : run_.scenario.clients)
        if (client.consumer && client.consumer->group() == reader)
            readers_.insert(run_.name(client.id));
    for (const Moment& one : run_.changes)
        if (one.is<trace::MemberJoined>() && one.group == group_) readers_.insert(one.client);
    readers_.erase(trace::Name{});
    if (readers_.empty()) readers_.insert(group_);
}

bool Historian::is_reader(const Moment& moment) const {
    if (readers_.empty())
        return moment.group != trace::Name{} || run_.client(moment.client) != nullptr;
    return moment.group == trace::Name{} ? readers_.contains(moment.client)
                                         : moment.group == group_;
}

std::string Historian::value(const Moment& moment, Scope scope, std::string_view key) const {
    return value_at(run_, settings_, moment, scope, key).value_or("");
}

const Moment* Historian::change_at(Place place) const {
    const Moments found = changes(place, place);
    return found.empty() ? nullptr : found.data();
}

const Moment* Historian::process_end(trace::Name node, Place from, Place until) const {
    return first<trace::NodeCrashed, trace::ApplicationStopped, trace::NodeStopped>(
        changes(from, until), [&](const Moment& one) { return one.client == node; });
}

void Historian::note(const Mechanism* mechanism, const Moment& moment, Finding details) {
    if (mechanism == nullptr || (mechanism->is_delay && !is_waiting_) ||
        std::ranges::contains(history_.findings, mechanism, &Finding::mechanism))
        return;
    details.mechanism = mechanism;
    details.moment = moment;
    history_.findings.push_back(details);
    mention(&moment);
    history_.steps.at(moment.place).is_decisive = true;
}

void Historian::mention(const Moment* moment) {
    if (moment != nullptr) history_.steps.try_emplace(moment->place, Step{*moment});
}

void Historian::add(const Moment* moment) {
    if (moment == nullptr) return;
    // The kernel's cause is whatever woke the node up, which is a reason only if it is a fault.
    const auto is_reason = [&](const InEdge& edge) {
        const Moment* from = change_at(edge.from);
        return from != nullptr && (edge.kind != JoinKind::cause || from->is<trace::FaultFired>());
    };
    for (const Place place : ancestors(run_.graph, moment->place, is_reason)) {
        const Moment& one = place == moment->place ? *moment : *change_at(place);
        name_mechanism(one);
        if (!one.is<trace::FaultTouched, trace::IsrProposed>()) mention(&one);
        if (const auto* fired = one.as<trace::FaultFired>();
            fired != nullptr && !std::ranges::contains(history_.faults, fired->fault))
            history_.faults.push_back(fired->fault);
    }
    mention(moment);
    history_.steps.at(moment->place).is_decisive = true;
}

void Historian::add(const Moment* moment, MechanismId mechanism, Finding details) {
    add(moment);
    if (moment != nullptr) note(mechanism.row, *moment, details);
}

bool Historian::follow(cause::Symptoms symptom) {
    namespace of = cause::symptom;
    const Moments life = lives_.empty() ? Moments{} : lives_.front();
    bool found = false;
    switch (symptom) {
        case of::erased:
            found = std::ranges::any_of(lives_, [&](Moments one) { return erased(one); });
            break;
        case of::unwritten: found = unwritten(life); break;
        case of::rewritten:
            found = ((example_.symptoms & of::reread) != 0 && done_on_two_paths()) ||
                    emitted_twice() || rewritten(life);
            break;
        case of::reread: found = reread(life, example_.witness); break;
        case of::skipped: found = skipped(life); break;
        case of::reordered: found = reordered(); break;
        case of::undecided:
            found = example_.is_write_cycle && interleaved();
            if (found) break;
            for (const Moments one : lives_) found = undecided(one) || found;
            break;
        case of::slow_write:
        case of::slow_read: found = waited(symptom == of::slow_read); break;
        case of::stopped:
            add(last<trace::ApplicationStopped>(
                run_.changes, [&](const Moment& one) { return one.client == example_.client; }));
            found = true;
            break;
        default: UNREACHABLE("not a single symptom");
    }
    if (found) history_.symptoms |= symptom;
    return found;
}

/// The graph joins a recovery to all damage on its disk. The reruns know which of it mattered.
void Historian::drop_harmless_damage(const cause::Faults& needed) {
    const auto is_harmless = [&](const Moment& moment) {
        if (!moment.is<trace::DiskDamaged>()) return false;
        const auto may_have_done_it = [&](const Moment& one) {
            // A power loss damages what was being written.
            if (one.is<trace::NodeCrashed>()) return one.time() == moment.time();
            const auto* fired = one.as<trace::FaultFired>();
            return fired != nullptr && std::ranges::contains(needed, fired->fault) &&
                   run_.text(fired->action).starts_with("disk.");
        };
        return first_where(run_.changes, may_have_done_it) == nullptr;
    };
    std::erase_if(history_.findings, [&](const Finding& one) { return is_harmless(one.moment); });
    std::erase_if(history_.steps, [&](const auto& one) { return is_harmless(one.second.moment); });
}

void Historian::add_faults(const cause::Faults* needed) {
    const Place until = history_.steps.empty() ? no_place : history_.steps.rbegin()->first;
    const auto fired = [](std::int32_t fault) {
        return [fault](const Moment& one) {
            return one.is<trace::FaultFired>() && one.get<trace::FaultFired>().fault == fault;
        };
    };
    if (needed == nullptr) {
        // Any of them may matter.
        const Place from = history_.steps.empty() ? 0 : history_.steps.begin()->first;
        std::set<std::int32_t> seen;
        for (const Moment& one : changes(from, until))
            if (const auto* fault = one.as<trace::FaultFired>();
                fault != nullptr && seen.insert(fault->fault).second)
                mention(&one);
        return;
    }
    drop_harmless_damage(*needed);
    for (const std::int32_t fault : *needed) {
        const Moment* firing = last_where(changes(0, until), fired(fault));
        for (const auto& [place, step] : history_.steps)
            if (fired(fault)(step.moment)) firing = change_at(place);
        if (firing == nullptr) firing = first_where(run_.changes, fired(fault));
        mention(firing);
        if (firing != nullptr) history_.steps.at(firing->place).is_decisive = true;
    }
}

History Historian::finish() && {
    // "broker-1 crashes" says all that the firing of its fault would say.
    std::set<Place> firings;
    for (auto& [place, step] : history_.steps) {
        if (!step.moment.is<trace::NodeCrashed, trace::NodePaused, trace::MessageLost>()) continue;
        for (const InEdge& edge : run_.graph.index().in_edges(place)) {
            const auto firing = history_.steps.find(edge.from);
            if (firing == history_.steps.end() || !firing->second.moment.is<trace::FaultFired>())
                continue;
            step.is_injected = true;
            step.is_decisive = true;
            firings.insert(edge.from);
        }
    }
    for (const Place place : firings) history_.steps.erase(place);
    for (std::size_t i = 0; i < lives_.size(); ++i)
        for (const Moment& one : lives_[i])
            if (const auto step = history_.steps.find(one.place);
                step != history_.steps.end() && !step->second.record)
                step->second.record = names_[i];
    std::ranges::stable_sort(history_.findings, {},
                             [](const Finding& one) { return one.moment.place; });
    for (const Finding& finding : history_.findings)
        ASSERT(history_.steps.contains(finding.moment.place), "a mechanism without its event");
    return std::move(history_);
}

namespace {

/// Omits the steps that only repeat another one.
void mention_life(Moments life, Historian& historian) {
    std::map<std::size_t, int> told;
    constexpr int of_a_kind_max = 6;
    for (const Moment& one : life) {
        const auto* commit = one.as<trace::HwAdvanced>();
        if (one.is<trace::RecordMade, trace::ProduceHandled, trace::RecordTaken>() ||
            (commit != nullptr && commit->role != trace::Role::leader) ||
            ++told[one.event.payload.index()] > of_a_kind_max)
            continue;
        if (one.is_write() ||
            one.is<trace::RecordSent, trace::BatchRetried, trace::BatchAcknowledged,
                   trace::RecordPolled, trace::RecordEffect>())
            historian.add(&one);
        else
            historian.mention(&one);
    }
}

}  // namespace

History history_of(const Evidence& run, const cause::ScenarioSettings& settings,
                   const Example& example, const cause::Faults* needed) {
    Historian historian(run, settings, example);
    bool found = false;
    for (cause::Symptoms symptom = 1; symptom <= example.symptoms && !found; symptom <<= 1U)
        found = (example.symptoms & symptom) != 0 && historian.follow(symptom);
    if (!found) {
        for (const RecordId& record : example.records) mention_life(run.life(record), historian);
        if (example.witness < run.end()) {
            const Moment witness = moment_at(run.reader, example.witness);
            historian.add(&witness);
        }
    }
    historian.add_faults(needed);
    History history = std::move(historian).finish();
    // Whatever else happened to the record would only be a guess at the cause.
    if (!found && !example.records.empty()) {
        history.findings.clear();
        history.faults.clear();
    }
    return history;
}

History history_of(const Evidence& run, const cause::ScenarioSettings& settings, RecordId record) {
    using namespace cause::symptom;
    const Example example{.records = {record}, .client = record.client};
    Historian historian(run, settings, example);
    const std::vector<Moment> life = run.life(record);
    mention_life(life, historian);
    for (const cause::Symptoms symptom : {erased, unwritten, rewritten}) historian.follow(symptom);
    if (first<trace::RecordPolled>(life) == nullptr) historian.follow(skipped);
    return std::move(historian).finish();
}

std::optional<std::string> value_at(const Evidence& run, const cause::ScenarioSettings& settings,
                                    const Moment& moment, Scope scope, std::string_view key) {
    if (scope < Scope::topic) {
        const scenario::Client* client = run.client(moment.client);
        if (scope == Scope::group && client == nullptr)
            for (const scenario::Client& member : run.scenario.clients)
                if (member.consumer && member.consumer->group() == run.text(moment.group))
                    client = &member;
        return client == nullptr || client->is_real() ? std::nullopt
                                                      : settings.get(scope, client->family, key);
    }
    const std::string_view on_brokers =
        scope == Scope::topic ? core::config_synonym(core::ConfigRole::broker, key) : key;
    for (const scenario::Fault& fault : run.scenario.faults)
        if (const auto* change = std::get_if<scenario::SetConfig>(&fault.action.what))
            if (change->config.contains(key) || change->config.contains(on_brokers))
                return std::nullopt;
    for (const scenario::Broker& broker : run.scenario.cluster.brokers)
        if (cause::in_force(core::ConfigRole::broker, broker.config, on_brokers) !=
            cause::in_force(core::ConfigRole::broker, run.scenario.cluster.config, on_brokers))
            return std::nullopt;
    if (run.scenario.came.outside != nullptr) return std::nullopt;  // an admin client may change it
    return settings.get(scope, run.text(moment.partition.topic), key);
}

}  // namespace brokerscope::sim::narrative
