#include "sim/judge/verdict/scope_filter.h"

#include "sim/judge/guarantee/allowances.h"

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

ScopeFilter::ScopeFilter(const scenario::Scenario& scenario, const ClientHistory& history,
                         const trace::NameTable& names, std::string scope, Check check)
    : history_(history), names_(names), scope_(std::move(scope)) {
    if (scope_.empty()) return;
    if (const scenario::Service* service = scenario.service(scope_))
        service_effect_ = service->effect;
    for (const scenario::Client& client : scenario.clients) {
        const bool is_named = client.id == scope_ || client.family == scope_;
        if (is_named && client.producer) producers_.insert(client.id);
        if (client.consumer) add_consumer(scenario, client, *client.consumer, check);
        if (client.producer && check == Check::lost_unheard &&
            std::ranges::any_of(client.producer->send, [&](const scenario::Send& send) {
                return send.topic == scope_ || std::ranges::count(send.calls, scope_) > 0;
            }))
            writers_.insert(client.id);
    }
    if (check != Check::order_key && check != Check::order_global) return;
    for (const scenario::Client& client : scenario.clients)
        if (client.consumer && own_work_.contains(client.consumer->process.effect))
            colleagues_.insert(client.consumer->group().empty() ? client.id
                                                                : client.consumer->group());
}

void ScopeFilter::add_consumer(const scenario::Scenario& scenario, const scenario::Client& client,
                               const scenario::ConsumerSpec& consumer, Check check) {
    const scenario::Process& process = consumer.process;
    const std::string group = consumer.group().empty() ? client.id : consumer.group();
    const bool is_named = client.id == scope_ || client.family == scope_;
    const bool has_effect = process.effect == scope_;
    is_effect_ |= has_effect;
    if (!has_effect && !is_named && (check == Check::lost_effect || check == Check::dup_effect))
        other_effects_.insert(process.effect.empty() ? group : process.effect);
    if (is_named && (!process.emit.empty() || !process.dead_letter.empty()))
        processors_.insert(client.id);
    if (process.emit == scope_ && check == Check::eos_loop) writers_.insert(group);
    if (process.emit == scope_ && check == Check::lost_unheard) writers_.insert(client.id);
    if (!is_named && !has_effect && (group != scope_ || scenario.topic(scope_) != nullptr)) return;
    consumers_.insert(group);
    if (check == Check::lost_effect || check == Check::dup_effect || check == Check::order_key ||
        check == Check::order_global)
        own_work_.insert(process.effect.empty() ? group : process.effect);
    read_topics_.insert(consumer.subscribe.begin(), consumer.subscribe.end());
    for (const core::TopicPartition& partition : consumer.assign)
        read_topics_.insert(partition.topic);
}

ScopeFilter ScopeFilter::without(std::vector<ScopeFilter> others) && {
    excluded_ = std::move(others);
    return std::move(*this);
}

bool ScopeFilter::is_excluded(const CheckResult::Kind& kind) const {
    return std::ranges::any_of(excluded_,
                               [&](const ScopeFilter& other) { return other.selects(kind); });
}

bool ScopeFilter::selects(const CheckResult::Kind& kind) const {
    if (is_excluded(kind)) return false;
    if (kind.is_upstream) return consumers_.contains(kind.consumer);
    if (scope_.empty() || kind.scope == scope_ || own_work_.contains(kind.scope) ||
        colleagues_.contains(kind.consumer))
        return true;
    const auto is_producer = [&](trace::Name name) {
        return producers_.contains(names_.text(name)) ||
               (kind.consumer.empty() && processors_.contains(names_.text(name)));
    };
    if (is_producer(kind.producer) || std::ranges::any_of(kind.others, is_producer)) return true;
    if (!kind.consumer.empty() && !consumers_.empty())
        return consumers_.contains(kind.consumer) &&
               !(is_effect_ && other_effects_.contains(kind.scope));
    const auto is_topic = [&](trace::Name name) {
        return names_.text(name) == scope_ ||
               (kind.consumer.empty() && read_topics_.contains(names_.text(name)));
    };
    // The trace does not have the topic of a record that send() rejected.
    const bool is_written_here =
        writers_.contains(kind.scope) && (!kind.consumer.empty() || kind.topic == trace::Name{});
    return is_topic(kind.topic) || std::ranges::any_of(kind.others, is_topic) || is_written_here ||
           producers_.contains(kind.scope) ||
           (!service_effect_.empty() && kind.scope == service_effect_);
}

bool ScopeFilter::selects(const Witness& witness) const {
    return selects(CheckResult::Kind{.scope = witness.scope,
                                     .consumer = witness.consumer,
                                     .topic = witness.topic,
                                     .producer = witness.producer,
                                     .others = witness.others,
                                     .is_upstream = witness.is_upstream});
}

bool ScopeFilter::selects(const CheckResult::Gap& gap) const {
    const trace::Name topic = history_.partitions()[gap.partition].topic;
    const CheckResult::Kind kind{.scope = gap.scope, .consumer = gap.consumer, .topic = topic};
    if (selects(kind)) return true;
    if (producers_.empty() && processors_.empty()) return false;
    return std::ranges::any_of(history_.batches(), [&](const BatchState& batch) {
        if (batch.partition != gap.partition) return false;
        CheckResult::Kind own = kind;
        own.producer = history_.clients()[batch.client].name;
        if (const RecordSlot first = history_.origin({batch.client, batch.records.record_at(0)});
            first && !gap.consumer.empty())
            own.others = {history_.clients()[first.client].name};
        return selects(own);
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
