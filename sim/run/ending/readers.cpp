#include "sim/run/ending/readers.h"

#include "sim/events/dispatch.h"
#include "sim/scenario/transactions.h"

#include <algorithm>
#include <variant>

namespace brokerscope::sim {

namespace trace = core::trace;

Readers::Readers(const scenario::Scenario& scenario, trace::NameTable& names,
                 const Replication& replication)
    : replication_(replication) {
    for (ClientIndex i = 0; i < scenario.clients.size(); ++i) {
        const scenario::Client& client = scenario.clients[i];
        if (!client.consumer) continue;
        const trace::Name node = names.intern(client.id);
        const std::string group = client.consumer->group();
        Consumer& consumer = consumers_[i];
        consumer.scope = scopes_.size();
        if (!group.empty())
            consumer.scope =
                scope_of_group_.try_emplace(names.intern(group), scopes_.size()).first->second;
        if (consumer.scope == scopes_.size()) scopes_.emplace_back().is_group = !group.empty();
        const bool reads_apart = !group.empty() && client.consumer->subscribe.empty();
        consumer.reading_scope = reads_apart ? scopes_.size() : consumer.scope;
        if (reads_apart) scopes_.emplace_back();
        scopes_[consumer.reading_scope].reads_committed |= scenario::reads_committed(client);
        if (!client.consumer->is_share) consumer_of_node_[node] = i;
        consumer.commits_resets = !client.profile.starts_with("librdkafka");
        for (const std::string& topic : client.consumer->subscribe)
            consumer.subscribed.insert(names.intern(topic));
        for (const core::TopicPartition& partition : client.consumer->assign)
            consumer.assigned.insert({names.intern(partition.topic), partition.partition});
        for (const trace::Name topic : consumer.subscribed)
            readers_of_[topic].insert(consumer.scope);
        for (const trace::Partition partition : consumer.assigned)
            readers_of_[partition.topic].insert({consumer.scope, consumer.reading_scope});
    }
}

void Readers::on_event(const trace::Event& event) {
    visit_handled(event.payload,
                  [&](const auto& fact) -> decltype(this->on(event, fact)) { on(event, fact); });
}

Readers::Scope& Readers::judge(std::size_t index) {
    for (const trace::Partition partition : moved_)
        for (const std::size_t reader : readers_of_[partition.topic])
            change(scopes_[reader], partition);
    moved_.clear();
    Scope& scope = scopes_[index];
    for (const trace::Partition partition : scope.changed) {
        Progress& progress = scope.partitions.at(partition);
        progress.has_changed = false;
        judge(scope, partition, progress);
    }
    scope.changed.clear();
    return scope;
}

void Readers::judge(Scope& scope, trace::Partition partition, const Progress& progress) const {
    const auto note = [&](std::set<trace::Partition>& open, bool is_open) {
        if (is_open)
            open.insert(partition);
        else
            open.erase(partition);
    };
    const ReaderProgress& reader = progress.reader;
    const bool exists = !deleted_.contains(partition);
    const core::Offset end = replication_.committed(partition);
    // A group may have committed more than a topic holds that was made anew: whoever goes on there
    // is set back first.
    const bool is_beyond = scope.is_group && reader.position > end;
    const auto held = scope.reads_committed ? held_at_.find(partition) : held_at_.end();
    const core::Offset readable = held == held_at_.end() ? end : held->second;
    note(
        scope.unread,
        exists && (std::max({reader.position, progress.share.offset, core::Offset{0}}) < readable ||
                   is_beyond));
    note(scope.uncommitted,
         exists && progress.has_polled &&
             reader.committed <
                 std::min(reader.position, progress.before_skip.value_or(reader.position)));
    note(scope.ownerless, exists && progress.was_read && reader.owner == trace::Name{});
}

bool Readers::has_read_all(ClientIndex client) {
    const Consumer& consumer = consumers_.at(client);
    return std::ranges::none_of(judge(consumer.reading_scope).unread,
                                [&](trace::Partition partition) {
                                    return consumer.subscribed.contains(partition.topic) ||
                                           consumer.assigned.contains(partition);
                                });
}

bool Readers::has_committed_all(ClientIndex client) {
    return judge(consumers_.at(client).scope).uncommitted.empty();
}

bool Readers::has_owners(ClientIndex client) {
    return judge(consumers_.at(client).scope).ownerless.empty();
}

Readers::Progress& Readers::change(Scope& scope, trace::Partition partition) {
    Progress& progress = scope.partitions[partition];
    if (!std::exchange(progress.has_changed, true)) scope.changed.push_back(partition);
    return progress;
}

void Readers::update(trace::Name node, trace::Partition partition, const auto& apply) {
    const auto known = consumer_of_node_.find(node);
    if (known == consumer_of_node_.end()) return;
    const auto update_scope = [&](Scope& scope) {
        scope.was_met = true;
        Progress& progress = change(scope, partition);
        progress.was_read = true;
        apply(progress, scope.is_group ? node : trace::Name{});
    };
    const Consumer& consumer = consumers_.at(known->second);
    update_scope(scopes_[consumer.scope]);
    if (consumer.reading_scope != consumer.scope) update_scope(scopes_[consumer.reading_scope]);
}

void Readers::on(const trace::Event& event, const trace::RecordPolled& fact) {
    update(event.node, fact.partition, [&](Progress& progress, trace::Name member) {
        progress.reader.poll(member, fact.offset + fact.count);
        progress.has_polled = true;
        progress.before_skip.reset();
    });
}

void Readers::on(const trace::Event& event, const trace::TxnSkipped& fact) {
    update(event.node, fact.partition, [&](Progress& progress, trace::Name member) {
        progress.reader.poll(member, fact.to);
        if (!progress.before_skip) progress.before_skip = fact.from;
    });
}

void Readers::on(const trace::Event&, const trace::LsoChanged& fact) {
    held_at_.erase(fact.partition);
    if (fact.lso < fact.hw) held_at_[fact.partition] = fact.lso;
    moved_.insert(fact.partition);
}

void Readers::on(const trace::Event& event, const trace::PositionReset& fact) {
    update(event.node, fact.partition, [&](Progress& progress, trace::Name member) {
        progress.reader.reset(member, fact.to);
        if (!consumers_.at(consumer_of_node_.at(event.node)).commits_resets &&
            !progress.before_skip && fact.from >= core::Offset{0} && fact.from < fact.to)
            progress.before_skip = fact.from;
    });
}

void Readers::on(const trace::Event& event, const trace::PartitionAcquired& fact) {
    update(event.node, fact.partition, [&](Progress& progress, trace::Name member) {
        progress.reader.acquire(member, fact.generation);
    });
}

void Readers::on(const trace::Event& event, const trace::PartitionRevoked& fact) {
    update(event.node, fact.partition,
           [](Progress& progress, trace::Name member) { progress.reader.give_up(member); });
}

/// The process of a consumer is gone: what it had is nobody's.
void Readers::leave(trace::Name node) {
    const auto known = consumer_of_node_.find(node);
    if (known == consumer_of_node_.end()) return;
    // Its next process has no position yet, and may read everything again.
    if (Scope& own = scopes_[consumers_.at(known->second).reading_scope]; !own.is_group)
        for (const auto& [partition, progress] : own.partitions)
            change(own, partition).reader.position = core::Offset{-1};
    Scope& scope = scopes_[consumers_.at(known->second).scope];
    if (!scope.is_group) return;
    scope.was_met = true;
    for (auto& [partition, progress] : scope.partitions)
        if (progress.reader.owner == node || progress.reader.displaced)
            change(scope, partition).reader.give_up(node);
}

void Readers::on(const trace::Event& event, const trace::CoordinatorStarted&) {
    coordinators_.start(event.node, event.id);
}

void Readers::on(const trace::Event& event, const trace::OffsetsCommitted& fact) {
    const auto known = scope_of_group_.find(fact.group);
    if (known == scope_of_group_.end()) return;
    Scope& scope = scopes_[known->second];
    if (!scope.was_met || !coordinators_.is_current(event.node, scope.coordinated_since)) return;
    Progress& progress = change(scope, fact.partition);
    progress.was_read = true;
    progress.reader.commit(fact.client, fact.offset);
}

void Readers::on(const trace::Event&, const trace::HwAdvanced& fact) {
    moved_.insert(fact.partition);
}

/// The first leader after a deletion: from here on the name means another log.
void Readers::on(const trace::Event&, const trace::LeaderStarted& fact) {
    moved_.insert(fact.partition);
    held_at_.erase(fact.partition);
    if (deleted_.erase(fact.partition) == 0) return;
    for (const std::size_t reader : readers_of_[fact.partition.topic])
        change(scopes_[reader], fact.partition) = {.has_changed = true};
}

void Readers::on(const trace::Event&, const trace::TopicDeleted& fact) {
    for (const std::size_t reader : readers_of_[fact.topic])
        for (const auto& [partition, progress] : scopes_[reader].partitions)
            if (partition.topic == fact.topic) {
                deleted_.insert(partition);
                moved_.insert(partition);
            }
}

ShareStart* Readers::share_start(trace::Name group, trace::Partition partition) {
    const auto known = scope_of_group_.find(group);
    return known == scope_of_group_.end() ? nullptr
                                          : &change(scopes_[known->second], partition).share;
}

void Readers::on(const trace::Event& event, const trace::ShareLoaded& fact) {
    if (ShareStart* start = share_start(fact.group, fact.partition)) start->load(event.node, fact);
}

void Readers::on(const trace::Event& event, const trace::ShareAdvanced& fact) {
    if (ShareStart* start = share_start(fact.group, fact.partition))
        start->advance(event.node, fact);
}

}  // namespace brokerscope::sim
