#include "sim/explain/rerun/stale_lookups.h"

namespace brokerscope::sim::cause {

void StaleLookups::on_event(const trace::Event& event, const trace::NameTable& names) {
    if (const auto* joined = std::get_if<trace::MemberJoined>(&event.payload)) {
        members_.insert(joined->client);
    } else if (const auto* led = std::get_if<trace::LeaderStarted>(&event.payload)) {
        if (names.text(led->partition.topic).starts_with("__")) return;
        lost_[std::exchange(leaders_[led->partition], event.node)].insert(led->partition);
        lost_[event.node].erase(led->partition);
    } else if (const auto* sent = std::get_if<trace::MessageSent>(&event.payload)) {
        if (sent->kind == trace::Kind::request && members_.contains(sent->from))
            on_request(event, *sent, names);
    }
}

void StaleLookups::on_request(const trace::Event& event, const trace::MessageSent& request,
                              const trace::NameTable& names) {
    // Retries come at least this often (retry.backoff.max.ms, with jitter). Lag metrics come less
    // often.
    constexpr core::Duration backoff_max = core::milliseconds(1'500);
    if (request.api != core::ApiKey::fetch && request.api != core::ApiKey::list_offsets) return;
    auto& [current, longest] = series_[{request.from, request.to}];
    if (request.api == core::ApiKey::fetch || lost_[request.to].empty()) {
        current.lookups = 0;
        return;
    }
    if (current.lookups == 0 || event.time - current.to > backoff_max)
        current = {.subject = Stall::Subject::consumer,
                   .name = std::string(names.text(request.from)),
                   .from = event.time,
                   .first = event.id,
                   .former_leader = std::string(names.text(request.to))};
    ++current.lookups;
    current.to = event.time;
    current.last = event.id;
    if (current.length() > longest.length()) longest = current;
}

std::vector<Stall> StaleLookups::stalls() const {
    std::vector<Stall> all;
    for (const auto& [key, series] : series_)
        if (series.longest.lookups > 0) all.push_back(series.longest);
    return all;
}

}  // namespace brokerscope::sim::cause
