#include "sim/judge/guarantee/incident_index.h"

#include <algorithm>

namespace brokerscope::sim {

bool covers(const Incident& incident, const Exposure& exposure) {
    const auto& [topic, index] = incident.partition;
    const bool is_there =
        topic == trace::Name{} ||
        (topic == exposure.partition.topic &&
         (index == Incident::all_partitions || index == exposure.partition.index));
    const bool is_theirs =
        incident.who == trace::Name{} || std::ranges::count(exposure.who, incident.who) > 0;
    const core::Offset offset = exposure.offset.value_or(incident.first_offset);
    return is_there && incident.first < exposure.before && exposure.since <= incident.last &&
           incident.first_offset <= offset && offset <= incident.last_offset && is_theirs;
}

void IncidentIndex::add(Incident incident) {
    using Row = GuaranteeException;
    const Row& row = guarantee_exceptions()[static_cast<std::size_t>(incident.kind)];
    const auto needs = [&](unsigned parts) { return (row.scope & parts) != 0; };
    ASSERT(incident.first <= incident.last && incident.last <= end_of_run,
           "an incident needs a time");
    ASSERT(!needs(Row::record | Row::transaction));
    // A real client can send an empty topic or partition -1, which here would stand for all.
    if (needs(Row::topic | Row::partition) && incident.partition.topic == trace::Name{}) return;
    if (needs(Row::partition) && incident.partition.index < 0) return;
    ASSERT(!needs(Row::client | Row::group) || incident.who != trace::Name{});
    ASSERT(!needs(Row::offsets) || incident.first_offset.value != INT64_MIN ||
           incident.last_offset.value != INT64_MAX);
    if (!incident.allowance) incident.allowance.because = row.reasons.front();
    std::vector<Incident>& same = incidents_[incident.kind][incident.partition];
    const auto later = std::ranges::upper_bound(same, incident.first, {}, &Incident::first);
    same.insert(later, std::move(incident));
}

Allowance IncidentIndex::find(std::span<const IncidentKind> kinds, const Exposure& exposure,
                              const std::function<bool(const Incident&)>& also) const {
    const auto fits = [&](const Incident& one) {
        return covers(one, exposure) && (!also || also(one));
    };
    const std::array<trace::Partition, 3> places{
        {exposure.partition, {exposure.partition.topic, Incident::all_partitions}, {}}};
    const Incident* earliest = nullptr;
    for (const IncidentKind kind : kinds) {
        const auto of_kind = incidents_.find(kind);
        if (of_kind == incidents_.end()) continue;
        for (const trace::Partition place : places) {
            const auto there = of_kind->second.find(place);
            if (there == of_kind->second.end()) continue;
            const auto found = std::ranges::find_if(there->second, fits);
            if (found != there->second.end() &&
                (earliest == nullptr || found->first < earliest->first))
                earliest = &*found;
        }
    }
    return earliest == nullptr ? Allowance{} : earliest->allowance;
}

}  // namespace brokerscope::sim
