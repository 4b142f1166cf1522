#include "sim/judge/verdict/scope_filter.h"

#include "sim/judge/guarantee/allowances.h"

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

ScopeFilter::ScopeFilter(const scenario::Scenario& scenario, const ClientHistory& history,
                         const trace::NameTable& names, std::string scope)
    : history_(history), names_(names), scope_(std::move(scope)) {
    if (scope_.empty()) return;
    if (const scenario::Service* service = scenario.service(scope_))
        service_effect_ = service->effect;
    for (const scenario::Client& client : scenario.clients) {
        const bool is_named = client.id == scope_ || client.family == scope_;
        if (is_named && client.producer) producers_.insert(client.id);
        if (!client.consumer) continue;
        const std::string group = client.consumer->group();
        const bool has_effect = client.consumer->process.effect == scope_;
        is_effect_ |= has_effect;
        if (!is_named && !has_effect && group != scope_) continue;
        consumers_.insert(group.empty() ? client.id : group);
        read_topics_.insert(client.consumer->subscribe.begin(), client.consumer->subscribe.end());
        for (const core::TopicPartition& partition : client.consumer->assign)
            read_topics_.insert(partition.topic);
    }
}

bool ScopeFilter::selects(const CheckResult::Kind& kind) const {
    if (scope_.empty() || kind.scope == scope_) return true;
    if (!kind.consumer.empty() && !consumers_.empty()) return consumers_.contains(kind.consumer);
    return names_.text(kind.topic) == scope_ || producers_.contains(kind.scope) ||
           producers_.contains(names_.text(kind.producer)) ||
           (!service_effect_.empty() && kind.scope == service_effect_) ||
           (kind.consumer.empty() && read_topics_.contains(names_.text(kind.topic)));
}

bool ScopeFilter::selects(const Witness& witness) const {
    return selects(CheckResult::Kind{.scope = witness.scope,
                                     .consumer = witness.consumer,
                                     .topic = witness.topic,
                                     .producer = witness.producer});
}

bool ScopeFilter::selects(const CheckResult::Gap& gap) const {
    const trace::Name topic = history_.partitions()[gap.partition].topic;
    if (selects(CheckResult::Kind{.scope = gap.scope, .consumer = gap.consumer, .topic = topic}))
        return true;
    if (producers_.empty()) return false;
    return std::ranges::any_of(history_.batches(), [&](const BatchState& batch) {
        return batch.partition == gap.partition &&
               producers_.contains(names_.text(history_.clients()[batch.client].name));
    });
}

std::string ScopeFilter::for_guarantee(Check check) const {
    if (is_about_consumers(check)) {
        if (is_effect_) return scope_;
        return consumers_.size() == 1 ? *consumers_.begin() : "";
    }
    if (producers_.size() == 1) return *producers_.begin();
    return producers_.empty() && consumers_.empty() ? scope_ : "";
}

}  // namespace brokerscope::sim
