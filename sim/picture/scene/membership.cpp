#include "sim/picture/scene/membership.h"
#include "sim/judge/view/group_lag.h"

#include <algorithm>
#include <array>

namespace brokerscope::sim::scene {

Membership membership_of(const Moment& moment, std::string_view client) {
    Membership found;
    const trace::NameTable& names = moment.view.names();
    const scenario::Client* own = moment.scenario.client(client);
    if (own == nullptr || !own->consumer || own->consumer->group().empty()) return found;
    const std::string id = own->consumer->group();
    for (const scenario::Client& other : moment.scenario.clients) {
        if (other.id == client) break;
        found.number += other.consumer && !other.consumer->group().empty() ? 1 : 0;
    }
    const trace::Name* name = names.find(id);
    found.group = name == nullptr ? nullptr : moment.view.group(*name);
    if (found.group == nullptr) return found;
    for (const GroupPartitionView& partition : found.group->partitions)
        if (names.text(partition.assigned) == client) found.owned.push_back(&partition);
    return found;
}

bool commits_now(const Moment& moment, const GroupPartitionView& partition, core::Offset position) {
    if (position <= partition.committed.value_or(core::Offset{0})) return false;
    // A commit below the position has just been stored, and only its response is still due.
    const auto is_stored = [&](const trace::Event& event) {
        const auto* stored = std::get_if<trace::OffsetsCommitted>(&event.payload);
        return stored != nullptr && event.time == moment.view.now() &&
               stored->client == partition.assigned && stored->partition == partition.partition;
    };
    if (std::ranges::any_of(moment.lately, is_stored)) return false;
    const auto is_commit = [](core::ApiKey api) {
        return api == core::ApiKey::offset_commit || api == core::ApiKey::txn_offset_commit;
    };
    const auto is_own = [&](const trace::Message& message) {
        return is_commit(message.api) && message.kind == trace::Kind::request &&
               message.from == partition.assigned;
    };
    // Between its arrival and the broker's word that it keeps it there are steps, too.
    const auto arrives = [&](const trace::Event& event) {
        const auto* delivered = std::get_if<trace::MessageDelivered>(&event.payload);
        return delivered != nullptr && event.time == moment.view.now() && is_own(*delivered);
    };
    return std::ranges::any_of(moment.view.in_flight(), is_own, &MessageView::message) ||
           std::ranges::any_of(moment.lately, arrives) ||
           std::ranges::any_of(moment.view.parked(), [&](const ParkedView& kept) {
               return is_commit(kept.api) && kept.client == partition.assigned;
           });
}

Colour band_of(std::size_t number) {
    // Okabe and Ito's without those that say something of replicas, in the hues of
    // `Theme::members`.
    static constexpr std::array<Colour, 6> bands{{{0, 158, 115},
                                                  {204, 121, 167},
                                                  {102, 70, 160},
                                                  {153, 153, 51},
                                                  {150, 150, 150},
                                                  {136, 34, 85}}};
    return bands[number % bands.size()];
}

std::optional<Lag> lag_of(const Moment& moment, const GroupPartitionView& partition) {
    if (!partition.committed) return std::nullopt;
    for (const ReplicaView& replica : moment.view.replicas()) {
        if (replica.partition != partition.partition || replica.role != ReplicaRole::leader)
            continue;
        Lag lag;
        lag.records = group_lag(partition, *partition.committed, replica.hw);
        const std::size_t next = replica.log.lower_bound(*partition.committed);
        if (lag.records > 0 && next < replica.log.size())
            lag.time = std::max(moment.time - replica.log[next].written, core::Duration{});
        return lag;
    }
    return std::nullopt;
}

}  // namespace brokerscope::sim::scene
