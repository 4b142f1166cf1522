#include "sim/crash_test/trial/request_watch.h"

#include "core/base/printable.h"
#include "core/protocol/api_versions.h"

#include <algorithm>

namespace brokerscope::sim::crash_test {

namespace {

constexpr std::size_t partitions_shown = 4;
constexpr std::size_t clients_max = 100;

std::string text_of(const ClientRequest& request, const Speech& say) {
    std::string text(core::to_string(request.api));
    if (request.api == core::ApiKey::end_txn) text += request.commits ? " (commit)" : " (abort)";
    if (request.api == core::ApiKey::offset_fetch) return text;
    std::size_t shown = 0;
    for (const auto& [partition, number] : request.partitions) {
        if (shown == partitions_shown) return text + ", …";
        const std::string name = core::printable(core::to_string(partition));
        text += shown++ == 0 ? " " : ", ";
        if (request.api == core::ApiKey::produce)
            text += say("{} to {}", number, name);
        else if (core::api_of(request.api).is_for_share_groups())
            text += number < 0 ? name : say("{}, acknowledging up to offset {}", name, number);
        else if (request.api == core::ApiKey::fetch)
            text += say("{} from offset {}", name, number);
        else
            text += say("{} at offset {}", name, number);
    }
    return text;
}

}  // namespace

void RequestWatch::on_request(BrokerLink& link, const GuestInput& input) {
    Instance& instance = *link.owner;
    Life& life = instance.life;
    note_client(input);
    instances_.note_request(instance);
    const ClientRequest request =
        read_client_request(input.frame, [this](const std::string& name, const core::Uuid& id) {
            return trial_.server.run().topic_name(name, id);
        });
    membership_.note_membership(instance, request, input);
    link.is_held |= holds_heartbeats_ && is_heartbeat(request.api);
    link.joining_since =
        may_wait_for_group(request.api) ? std::optional(clock_now()) : std::nullopt;
    if (!request.transactional_id.empty()) life.transactions.insert(request.transactional_id);
    const bool is_produce = request.api == core::ApiKey::produce;
    if (is_produce)
        for (const auto& [partition, count] : request.partitions)
            trial_.outcome.written_topics.insert(partition.topic);
    if (request.api == core::ApiKey::fetch && input_.awaits_fetch()) input_.write_part_for(request);
    const std::size_t happenings = trial_.outcome.history.size();
    if (trial_.is_stopping || !is_step(instance, request)) return;

    const bool is_side = is_side_output(request);
    if (is_side && activity_.was_caught_up()) return;
    if (!is_side) activity_.on_activity();
    if (is_produce) processing_.look_for_processing(&instance);
    if (is_produce && outage_.hits_produce()) outage_.reject_produce(input, request.is_acks_all);
    link.is_held |= aim_.follows_target(instance) || request.api == life.held_api;
    Step step{.name = std::string(core::to_string(
                  request.acknowledges ? core::ApiKey::share_acknowledge : request.api))};
    if (is_produce && !request.partitions.empty())
        step.topic = request.partitions.begin()->first.topic;
    if (aim_.reach(std::move(step), instance)) {
        aim_.hit({&instance, input, request.correlation_id, 0, happenings});
        link.is_held = true;
    }
    if (const auto send = history_.remember_request(instance, request, input)) {
        if (outage_.hits_produce()) history_.remember_rejected(*send);
        if (link.is_held) history_.remember_held(*send);
    }
    aim_.close_history();
    if (is_produce && !is_side) trial_.outcome.is_acks_all = request.is_acks_all;
    history_.note(instance, text_of(request, trial_.say));
}

void RequestWatch::note_client(const GuestInput& input) {
    const auto header = core::peek_request_header(input.frame.view());
    if (!header || trial_.outcome.clients.size() > clients_max) return;
    trial_.outcome.clients.insert(header->client_id.value_or(""));
    if (header->api_key != core::ApiKey::api_versions) return;
    if (const auto request = core::decode_request<core::ApiVersionsRequest>(input.frame))
        trial_.outcome.clients.insert(request->body.client_software_name);
}

bool RequestWatch::is_step(Instance& instance, const ClientRequest& request) {
    switch (request.api) {
        case core::ApiKey::fetch: return consumption_.note_fetch(instance, request);
        case core::ApiKey::offset_commit:
        case core::ApiKey::txn_offset_commit: {
            // Automatic commits repeat the same offsets forever.
            const auto& committed = trial_.groups.group(request.group).offsets;
            const bool is_new = std::ranges::any_of(request.partitions, [&](const auto& offset) {
                const auto known = committed.find(offset.first);
                return offset.second != (known == committed.end() ? 0 : known->second.value);
            });
            if (is_new) processing_.note_commit(instance, true);
            return is_new;
        }
        case core::ApiKey::share_fetch:
        case core::ApiKey::share_acknowledge: {
            const bool is_fetch = request.api == core::ApiKey::share_fetch;
            if (is_fetch) membership_.note_rejoined();
            const bool finds_records = is_fetch && consumption_.note_share_fetch(instance, request);
            if (request.acknowledges) processing_.note_commit(instance, false);
            return finds_records || request.acknowledges;
        }
        case core::ApiKey::share_group_heartbeat:
        case core::ApiKey::consumer_group_heartbeat: return request.joins;
        case core::ApiKey::produce:
        case core::ApiKey::join_group:
        case core::ApiKey::sync_group:
        case core::ApiKey::offset_fetch:
        case core::ApiKey::init_producer_id:
        case core::ApiKey::add_partitions_to_txn:
        case core::ApiKey::add_offsets_to_txn:
        case core::ApiKey::end_txn: return true;
        default: return false;
    }
}

/// A health record or a metric says nothing about whether the work is done.
bool RequestWatch::is_side_output(const ClientRequest& request) const {
    const auto matters = [&](const auto& written) {
        return consumption_.fetched().contains(written.first) ||
               std::ranges::count(trial_.spec.dead_letters, written.first.topic) > 0 ||
               std::ranges::any_of(trial_.spec.checks, [&](const ResultCheck& check) {
                   return std::ranges::count(check.topics(), written.first.topic) > 0;
               });
    };
    // Without input or a checked topic, its writes may be the only sign of its work.
    const bool has_other_signs = trial_.baseline.has_input ||
                                 std::ranges::any_of(trial_.spec.checks, &ResultCheck::is_topic);
    return request.api == core::ApiKey::produce && !trial_.spec.checks.empty() &&
           !trial_.spec.has_default_checks && has_other_signs &&
           std::ranges::none_of(request.partitions, matters);
}

}  // namespace brokerscope::sim::crash_test
