#include "sim/judge/account/effect_plans.h"

#include <ranges>

namespace brokerscope::sim {

namespace {

class EffectPlanner {
public:
    explicit EffectPlanner(const Sections& sections) : sections_(sections) {
        for (const Section& section : sections.all())
            for (const ReaderEnds* worker : section.workers) note_outputs({&section, worker});
    }

    std::vector<EffectPlan> plan() && {
        // Whether a consumer only observes depends on the others, so it comes last.
        for (const bool polls : {false, true}) {
            for (const Section& section : sections_.all()) {
                if (section.workers.empty() && !polls) add_log(section);
                for (const ReaderEnds* worker : section.workers)
                    if (worker->scope().rule.processes != polls) add({&section, worker});
            }
            for (EffectPlan& plan : plans_) complete(plan);
        }
        std::ranges::stable_sort(
            plans_, {}, [](const EffectPlan& plan) { return plan.direct.front().section; });
        add_services();
        return std::move(plans_);
    }

private:
    using Work = AccountEntry::Work;
    using Role = EffectEntry::Role;

    void note_outputs(RowSource source) {
        if (!source.worker->scope().rule.emits) return;
        std::set<std::string_view> outputs;
        for (const trace::Name node : source.worker->scope().rule.nodes) {
            const scenario::Client* client =
                sections_.scenario.client(sections_.evidence.names.text(node));
            if (client != nullptr && client->consumer && !client->consumer->process.emit.empty())
                outputs.insert(client->consumer->process.emit);
        }
        for (const std::string_view topic : outputs) processors_[topic].push_back(source);
    }

    void add_log(const Section& section) {
        // What matters of a call is its side effect, which can happen although the call timed out.
        if (section.topic.empty() &&
            std::ranges::count(sections_.scenario.services, "", &scenario::Service::effect) == 0)
            return;
        plans_.push_back({.work = section.topic.empty() ? Work::called : Work::written,
                          .direct = {{&section, nullptr}}});
    }

    void add(RowSource source) {
        const ScopeRule& rule = source.worker->scope().rule;
        Role role = Role::final;
        if (rule.processes && rule.emits && rule.effect.empty()) role = Role::processor;
        if (!rule.processes && processed_.contains(source.section->topic)) role = Role::observer;
        const std::string effect = rule.processes ? rule.effect : "";
        const auto [place, is_new] = places_.try_emplace(
            {effect, effect.empty() ? source.worker : nullptr, role}, plans_.size());
        if (is_new)
            plans_.push_back({effect, rule.processes ? Work::processed : Work::polled, role});
        plans_[place->second].direct.push_back(source);
    }

    void complete(EffectPlan& plan) {
        const std::vector<RowSource> sources = plan.direct;
        std::ranges::stable_sort(plan.direct, {}, [&](const RowSource& source) {
            return std::ranges::find(sources, source.worker, &RowSource::worker);
        });
        if (plan.role == Role::processor) return;
        plan.upstream.clear();
        std::vector<std::string_view> open;
        std::set<std::string_view> topics;
        const auto reach = [&](const RowSource& source) {
            if (topics.insert(source.section->topic).second) open.push_back(source.section->topic);
        };
        std::ranges::for_each(plan.direct, reach);
        while (!open.empty()) {
            const auto processors = processors_.find(open.back());
            open.pop_back();
            if (processors == processors_.end()) continue;
            std::ranges::copy(processors->second, std::back_inserter(plan.upstream));
            std::ranges::for_each(processors->second, reach);
        }
        if (plan.work == Work::processed) processed_.insert(topics.begin(), topics.end());
    }

    void add_services() {
        const auto calls = std::ranges::find(sections_.all(), "", &Section::topic);
        if (calls == sections_.all().end()) return;
        for (const scenario::Service& service : sections_.scenario.services) {
            if (service.effect.empty()) continue;
            auto plan = std::ranges::find(plans_, service.effect, &EffectPlan::effect);
            if (plan == plans_.end()) plan = plans_.insert(plan, {service.effect, Work::called});
            plan->calls = &*calls;
        }
    }

    const Sections& sections_;
    std::map<std::string_view, std::vector<RowSource>> processors_;  ///< by output topic
    std::map<std::tuple<std::string, const ReaderEnds*, Role>, std::size_t> places_;
    /// The topics from which records get to a consumer that processes them.
    std::set<std::string_view> processed_;
    std::vector<EffectPlan> plans_;
};

}  // namespace

std::vector<EffectPlan> plan_effects(const Sections& sections) {
    return EffectPlanner(sections).plan();
}

}  // namespace brokerscope::sim
