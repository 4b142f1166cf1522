#include "sim/run/ending/rest.h"

#include "sim/run/process_of.h"
#include "sim/world/app/service.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

constexpr core::Duration group_patience = core::seconds(60);

bool commits_itself(const scenario::Client& client) {
    if (!client.consumer || client.consumer->group().empty()) return false;
    const auto automatic = client.consumer->config.find("enable.auto.commit");
    return client.consumer->process.commit.when == scenario::Commit::When::automatic &&
           (automatic == client.consumer->config.end() || automatic->second == "true");
}

}  // namespace

Rest::Rest(World& world, const scenario::Scenario& scenario, const AdminTasks& tasks,
           const Injector& injector)
    : world_(world),
      tasks_(tasks),
      injector_(injector),
      replication_(world.names()),
      readers_(scenario, world.names(), replication_) {
    for (const scenario::Client& client : scenario.clients)
        clients_.push_back({client, world.node(client.id), commits_itself(client)});
    for (const scenario::Service& service : scenario.services)
        services_.push_back(world.node(service.id));
}

void Rest::on_event(const core::trace::Event& event) {
    replication_.on_event(event);
    readers_.on_event(event);
    if (const auto* change = std::get_if<core::trace::TxnChanged>(&event.payload))
        transactions_.on_change(event, *change);
    else if (std::holds_alternative<core::trace::NodePaused>(event.payload))
        paused_.insert(event.node);
    else if (std::holds_alternative<core::trace::NodeResumed>(event.payload) ||
             std::holds_alternative<core::trace::NodeStarted>(event.payload))
        paused_.erase(event.node);
}

const Application* Rest::application(const Client& client) const {
    return process_of<Application>(world_, client.node);
}

/// A client whose process is down has none, unless its start is still to come.
bool Rest::has_work(const Client& client) const {
    if (!client.spec.dormant && world_.now() < core::Instant{0} + client.spec.start) return true;
    const Application* own = application(client);
    // Who starts in this very instant does not know yet what there is to do.
    return own == nullptr ? world_.has_process(client.node) : !own->is_done();
}

/// No client and no service has work left: every send has its outcome, everything readable was
/// processed.
bool Rest::clients_are_done() {
    for (std::size_t i = 0; i < clients_.size(); ++i) {
        if (has_work(clients_[at_work_])) return false;
        at_work_ = (at_work_ + 1) % clients_.size();
    }
    return std::ranges::all_of(services_, [&](NodeId node) {
        const auto* service = process_of<Service>(world_, node);
        return service == nullptr || service->is_idle();
    });
}

/// Who does not wait for answers (acks=0) is done before its records are written.
/// This visits every connection that the run ever had, so callers test it last.
bool Rest::records_have_arrived() const {
    if (world_.network().carries_request(core::ApiKey::produce)) return false;
    // A broker that waits for its disk reads the next request only after that.
    return std::ranges::all_of(world_.network().with_unread_request(core::ApiKey::produce),
                               [&](core::trace::Name broker) { return paused_.contains(broker); });
}

bool Rest::consumers_have_caught_up() {
    for (std::size_t i = 0; i < clients_.size(); ++i) {
        if (!clients_[i].spec.consumer) continue;
        const Application* own = application(clients_[i]);
        if (own != nullptr && !own->has_stopped_reading() && !readers_.has_read_all(i))
            return false;
    }
    return true;
}

/// Every member that runs has its share of the partitions, has read them to their end, and has
/// told its group so, if it tells anything.
bool Rest::groups_are_at_rest() {
    for (std::size_t i = 0; i < clients_.size(); ++i) {
        const Client& client = clients_[i];
        if (!client.spec.consumer || client.spec.consumer->group().empty()) continue;
        const Application* own = application(client);
        if (own == nullptr) continue;
        if (!own->is_caught_up()) return false;
        if (client.commits_itself && !own->has_stopped_reading() && !readers_.has_committed_all(i))
            return false;
    }
    return true;
}

/// What a member had that is gone is nobody's until its group has missed it, and has somebody else.
bool Rest::partitions_have_owners() {
    for (std::size_t i = 0; i < clients_.size(); ++i) {
        const Client& client = clients_[i];
        if (client.spec.consumer && !client.spec.consumer->group().empty() &&
            application(client) != nullptr && !readers_.has_owners(i))
            return false;
    }
    return true;
}

/// While something is down that only the settling starts again, a group may never come to rest: it
/// gets as long as it takes to miss a member (session.timeout.ms) and to share its work out anew.
bool Rest::groups_had_time() {
    if (groups_are_at_rest() && partitions_have_owners()) return true;
    if (!idle_since_) idle_since_ = world_.now();
    return world_.now() - *idle_since_ >= group_patience;
}

/// A deposed leader that has not heard of its successor would serve the final read, in vain.
/// But a fault that never ends can keep it from ever hearing.
bool Rest::is_complete() {
    return !injector_.has_timed_work() && tasks_.are_done() && clients_are_done() &&
           consumers_have_caught_up() && groups_are_at_rest() && replication_.is_complete() &&
           transactions_.unfinished().empty() && records_have_arrived() &&
           (injector_.has_lasting_effects() || replication_.elections_have_arrived());
}

bool Rest::is_story_over() {
    if (injector_.has_timed_work() || !tasks_.are_done() || !clients_are_done()) {
        idle_since_.reset();
        return false;
    }
    if (injector_.has_lasting_effects()) return groups_had_time();
    return consumers_have_caught_up() && groups_are_at_rest() && replication_.is_complete() &&
           transactions_.unfinished().empty() && records_have_arrived();
}

}  // namespace brokerscope::sim
