// Follows the program's requests, counts its steps, and holds back the one that a fault is for. See
// trial.h.

#include "core/base/printable.h"
#include "core/protocol/api_versions.h"
#include "core/protocol/groups/heartbeat.h"
#include "core/protocol/groups/sync_group.h"
#include "core/protocol/message.h"
#include "sim/crash_test/trial/trial.h"
#include "sim/session/inspect/topic_content.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace brokerscope::sim::crash_test {

using core::ApiKey;

namespace {

constexpr std::size_t partitions_shown = 4;
constexpr std::size_t clients_max = 100;
/// For a consumer that fetches only some partitions of a late topic.
constexpr Seconds late_input_wait = 2;

std::string text_of(const ClientRequest& request, const Speech& say) {
    std::string text(core::to_string(request.api));
    if (request.api == ApiKey::end_txn) text += request.commits ? " (commit)" : " (abort)";
    if (request.api == ApiKey::offset_fetch) return text;
    std::size_t shown = 0;
    for (const auto& [partition, number] : request.partitions) {
        if (shown == partitions_shown) return text + ", …";
        const std::string name = core::printable(core::to_string(partition));
        text += shown++ == 0 ? " " : ", ";
        if (request.api == ApiKey::produce)
            text += say("{} to {}", number, name);
        else if (core::api_of(request.api).is_for_share_groups())
            text += number < 0 ? name : say("{}, acknowledging up to offset {}", name, number);
        else if (request.api == ApiKey::fetch)
            text += say("{} from offset {}", name, number);
        else
            text += say("{} at offset {}", name, number);
    }
    return text;
}

/// One that keeps the sender of a Heartbeat or a SyncGroup request in its group. The heartbeats of
/// KIP-848 cannot be repeated for a member, because their responses bring an assignment only once.
core::Bytes heartbeat_like(ApiKey api, const core::SharedBytes& frame) {
    const auto like = [](const auto& request) {
        if (!request) return core::Bytes();
        return core::encode_request(
            {ApiKey::heartbeat, 3, 1, std::string(own_client_id)},
            core::HeartbeatRequest{request->body.group_id, request->body.generation_id,
                                   request->body.member_id, request->body.group_instance_id});
    };
    if (api == ApiKey::heartbeat) return like(core::decode_request<core::HeartbeatRequest>(frame));
    if (api == ApiKey::sync_group) return like(core::decode_request<core::SyncGroupRequest>(frame));
    return {};
}

/// How far time may run ahead after a heartbeat of KIP-848 or of a share group, so that the next
/// one still comes well within the session. `kind` is `consumer` or `share`.
core::Duration session_slack(const scenario::Cluster& cluster, const std::string& group,
                             std::string_view kind) {
    const auto own = cluster.groups.find(group);
    std::int64_t slack_ms = INT32_MAX;
    for (const scenario::Broker& broker : cluster.brokers) {
        const auto setting = [&](std::string_view suffix, std::int64_t ms) {
            const auto read = [&](const scenario::Settings& settings, const std::string& name) {
                if (const auto set = settings.find(name); set != settings.end())
                    std::from_chars(set->second.data(), set->second.data() + set->second.size(),
                                    ms);
            };
            read(broker.config, fmt::format("group.{}.{}", kind, suffix));
            if (own != cluster.groups.end()) read(own->second, fmt::format("{}.{}", kind, suffix));
            return ms;
        };
        slack_ms = std::min(slack_ms, setting("session.timeout.ms", 45'000) -
                                          setting("heartbeat.interval.ms", 5'000));
    }
    return core::milliseconds(slack_ms * 3 / 4);
}

}  // namespace

void Trial::pump(std::chrono::milliseconds at_most) {
    for (const GuestInput& input : server_.take(at_most)) {
        Link& link = links_[input.link];
        if (input.kind == GuestInput::Kind::open)
            link.owner = owner_of([&] { return server_.switchboard().process_of(input.link); });
        if (input.kind == GuestInput::Kind::frame) {
            if (link.is_dead) continue;
            if (link.owner != nullptr) on_request(*link.owner, input);
        }
        if (link.is_held) {
            held_.push_back(input);
            continue;
        }
        server_.deliver(input);
        if (input.kind == GuestInput::Kind::close) links_.erase(input.link);
    }
    pump_proxies();
}

void Trial::release() {
    held_sends_.clear();
    for (auto& [number, link] : proxy_links_) link.is_held = false;
    for (const RelayInput& input : std::exchange(held_data_, {})) relay_.pass(input);
    for (auto& [number, link] : links_) link.is_held = false;
    for (Instance& instance : instances_) instance.life.held_api = ApiKey::none;
    for (const GuestInput& input : std::exchange(held_, {})) {
        if (input.kind == GuestInput::Kind::frame && links_[input.link].is_dead) continue;
        server_.deliver(input);
        if (input.kind == GuestInput::Kind::close) links_.erase(input.link);
    }
}

void Trial::release(GuestLink link) {
    std::vector<GuestInput> others;
    for (GuestInput& input : std::exchange(held_, {})) {
        if (input.link == link && input.kind == GuestInput::Kind::frame && !links_[link].is_dead)
            server_.deliver(input);
        else
            others.push_back(std::move(input));
    }
    held_ = std::move(others);
}

void Trial::note_client(const GuestInput& input) {
    const auto header = core::peek_request_header(input.frame.view());
    if (!header || outcome_.clients.size() > clients_max) return;
    outcome_.clients.insert(header->client_id.value_or(""));
    if (header->api_key != ApiKey::api_versions) return;
    if (const auto request = core::decode_request<core::ApiVersionsRequest>(input.frame))
        outcome_.clients.insert(request->body.client_software_name);
}

/// A health record or a metric says nothing about whether the work is done.
bool Trial::is_side_output(const ClientRequest& request) const {
    const auto matters = [&](const auto& written) {
        return fetched_.contains(written.first) ||
               std::ranges::count(spec_.dead_letters, written.first.topic) > 0 ||
               std::ranges::any_of(spec_.checks, [&](const ResultCheck& check) {
                   return std::ranges::count(check.topics(), written.first.topic) > 0;
               });
    };
    // Without input or a checked topic, its writes may be the only sign of its work.
    const bool has_other_signs =
        baseline_.has_input || std::ranges::any_of(spec_.checks, &ResultCheck::is_topic);
    return request.api == ApiKey::produce && !spec_.checks.empty() && !spec_.has_default_checks &&
           has_other_signs && std::ranges::none_of(request.partitions, matters);
}

/// Requests that follow each other closely must not slip past the fault.
bool Trial::follows_target(const Instance& instance) const {
    return target_ && !is_injected_ && target_->instance == &instance;
}

void Trial::on_request(Instance& instance, const GuestInput& input) {
    Life& life = instance.life;
    note_client(input);
    if (connected_.insert(instance.service).second && is_reference()) baseline_.startup = elapsed();
    if (!std::exchange(life.has_connected, true)) clock_.restart();
    const ClientRequest request =
        read_client_request(input.frame, [this](const std::string& name, const core::Uuid& id) {
            return server_.run().topic_name(name, id);
        });
    note_membership(instance, request, input);
    if (request.api == ApiKey::share_group_heartbeat && request.joins) prepare_share_group(input);
    if (!request.transactional_id.empty()) life.transactions.insert(request.transactional_id);
    Link& link = links_[input.link];
    const bool is_produce = request.api == ApiKey::produce;
    if (is_produce)
        for (const auto& [partition, count] : request.partitions)
            outcome_.written_topics.insert(partition.topic);
    if (request.api == ApiKey::fetch && part_due_) write_part_for(request);
    const std::size_t happenings = outcome_.history.size();
    if (is_stopping_ || !is_step(instance, request)) return;

    const bool is_side = is_side_output(request);
    if (is_side && was_caught_up_) return;
    if (!is_side) on_activity();
    if (is_produce) look_for_processing(&instance);
    if (is_produce && outage_ == "") reject_produce(input, request.is_acks_all);
    link.is_held |= follows_target(instance) || request.api == life.held_api;
    Step step{.name = std::string(
                  core::to_string(request.acknowledges ? ApiKey::share_acknowledge : request.api))};
    if (is_produce && !request.partitions.empty())
        step.topic = request.partitions.begin()->first.topic;
    if (reach(std::move(step), instance)) {
        target_ = {&instance, input, request.correlation_id, 0, happenings};
        link.is_held = true;
    }
    remember_request(instance, request, input);
    if (target_ && target_->happenings_end == 0) target_->happenings_end = outcome_.history.size();
    if (is_produce && !is_side) outcome_.is_acks_all = request.is_acks_all;
    note(instance, text_of(request, say_));
}

void Trial::note_membership(Instance& instance, const ClientRequest& request,
                            const GuestInput& input) {
    Life& life = instance.life;
    const bool is_heartbeat = request.api == ApiKey::heartbeat ||
                              request.api == ApiKey::consumer_group_heartbeat ||
                              request.api == ApiKey::share_group_heartbeat;
    const bool may_wait = request.api == ApiKey::join_group || request.api == ApiKey::sync_group;
    if (!request.group.empty()) {
        outcome_.groups.insert(request.group);
        life.groups.insert(request.group);
    }
    if (request.joins || request.leaves)
        for (auto& [key, member] : life.members)
            if (member.link == input.link) member.heard_at = 0;
    if (!request.member.empty() && !request.leaves && (is_heartbeat || may_wait)) {
        Member& member = life.members[{request.group, request.member}];
        member = {clock_now(), input.link, heartbeat_like(request.api, input.frame)};
        const bool is_shared = request.api == ApiKey::share_group_heartbeat;
        if (is_shared || request.api == ApiKey::consumer_group_heartbeat)
            member.safe_until =
                server_.run().now() + session_slack(spec_.scenario.cluster, request.group,
                                                    is_shared ? "share" : "consumer");
    }
    links_[input.link].is_held |= is_heartbeat && holds_heartbeats_;
    links_[input.link].joining_since = may_wait ? std::optional(clock_now()) : std::nullopt;
    if (is_heartbeat) ++heartbeats_[request.group];
    if (request.joins) {
        last_joins_[instance.service] = {input.frame, request.group, 0};
        awaits_rejoin_until_ = 0;
    }
    for (auto& [service, join] : last_joins_)
        if (join.group == request.group && (is_heartbeat || may_wait))
            join.broker = server_.switchboard().broker_of(input.link);
}

/// Returns true if the response will have records.
bool Trial::note_fetch(Instance& instance, const ClientRequest& request) {
    for (const auto& [partition, number] : request.partitions) {
        const bool is_first =
            instance.life.positions.insert_or_assign(partition, core::Offset{number}).second;
        fetched_to_[partition] = std::max(fetched_to_[partition], core::Offset{number});
        if (Happening* first = is_first ? remember(instance, Happening::Kind::position) : nullptr) {
            first->partition = partition;
            first->from = number;
        }
        remember_fetch(instance, partition);
        outcome_.has_jumped_ahead |=
            is_first && number > 0 && plan_.late_topics.contains(partition.topic);
        if (fetched_.insert(partition).second)
            note_start_offset(instance, partition, core::Offset{number});
    }
    const auto has_records = [&](const auto& one) {
        return groups_.has_records_from(one.first, core::Offset{one.second});
    };
    const bool finds_records = std::ranges::any_of(request.partitions, has_records);
    if (finds_records) note_records(instance);
    return finds_records;
}

void Trial::note_records(Instance& instance) {
    if (first_fetches_.contains(instance.service)) return;
    first_fetches_[instance.service] = {&instance, clock_now(),
                                        folder_signature(workspace_.folder())};
    begin_work();
}

/// At the first Fetch from this partition.
void Trial::note_start_offset(const Instance& instance, const core::TopicPartition& partition,
                              core::Offset offset) {
    const std::string& name = partition.topic;
    if (unwritten_.contains(name)) {
        const scenario::Topic* topic = spec_.scenario.topic(name);
        unwritten_[name] = clock_now() + late_input_wait;
        if (topic != nullptr &&
            std::ranges::count(fetched_, name, &core::TopicPartition::topic) >= topic->partitions)
            write_file_input(name);
        return;
    }
    const bool is_at_end = offset >= high_watermark_of(server_.run(), partition) &&
                           !outcome_.written_topics.contains(name);
    if (offset <= core::Offset{0} || !(is_at_end || spec_.has_live_input())) return;
    outcome_.skipped_topics.insert(name);
    if (!is_reference()) return;
    const bool can_rewind = !instance.life.groups.empty() &&
                            !std::ranges::includes(plan_.rewound_groups, instance.life.groups) &&
                            plan_.may_rewind;
    if (can_rewind || (spec_.inputs.contains(name) && !plan_.late_topics.contains(name)))
        end_early(Ending::started_at_end);
}

bool Trial::is_step(Instance& instance, const ClientRequest& request) {
    switch (request.api) {
        case ApiKey::fetch: return note_fetch(instance, request);
        case ApiKey::offset_commit:
        case ApiKey::txn_offset_commit: {
            // Automatic commits repeat the same offsets forever.
            const auto& committed = groups_.group(request.group).offsets;
            const bool is_new = std::ranges::any_of(request.partitions, [&](const auto& offset) {
                const auto known = committed.find(offset.first);
                return offset.second != (known == committed.end() ? 0 : known->second.value);
            });
            const auto fetch = first_fetches_.find(instance.service);
            if (is_new && fetch != first_fetches_.end() &&
                !std::exchange(fetch->second.has_committed, true) && is_reference())
                baseline_.commit_delay =
                    std::max(baseline_.commit_delay, clock_now() - fetch->second.at);
            return is_new;
        }
        case ApiKey::share_fetch:
        case ApiKey::share_acknowledge: {
            const bool finds_records =
                request.api == ApiKey::share_fetch && note_share_fetch(instance, request);
            if (const auto fetch = first_fetches_.find(instance.service);
                fetch != first_fetches_.end())
                fetch->second.has_committed |= request.acknowledges;
            return finds_records || request.acknowledges;
        }
        case ApiKey::share_group_heartbeat:
        case ApiKey::consumer_group_heartbeat: return request.joins;
        case ApiKey::produce:
        case ApiKey::join_group:
        case ApiKey::sync_group:
        case ApiKey::offset_fetch:
        case ApiKey::init_producer_id:
        case ApiKey::add_partitions_to_txn:
        case ApiKey::add_offsets_to_txn:
        case ApiKey::end_txn: return true;
        default: return false;
    }
}

/// Returns true if this is the step that the fault waits for. There, `nth` 0 means the next one.
bool Trial::reach(Step step, Instance& instance) {
    step.service = instance.service;
    step.nth = ++step_counts_[step.kind()];
    const bool is_awaited =
        awaited_ && (*awaited_ == step || (awaited_->nth == 0 && awaited_->name == step.role() &&
                                           target_ && target_->instance == &instance));
    if (is_awaited) awaited_.reset();
    if (is_reference()) outcome_.steps.push_back(std::move(step));
    return is_awaited;
}

void Trial::look_for_processing(const Instance* worker) {
    if (is_stopping_) return;
    // Records that are written later complete a Fetch that is already waiting.
    for (Instance& instance : instances_)
        if (!first_fetches_.contains(instance.service))
            for (const auto& [partition, offset] : instance.life.positions)
                if (groups_.has_records_from(partition, core::Offset{0}) &&
                    !outcome_.skipped_topics.contains(partition.topic))
                    note_records(instance);
    for (auto& [service, fetch] : first_fetches_) {
        if (fetch.instance == nullptr) continue;
        const bool is_shown = (worker != nullptr && worker->service == service) ||
                              folder_signature(workspace_.folder()) != fetch.signature;
        const Seconds limit =
            is_reference() || baseline_.processing_delays.contains(service) ? 5 : 0.05;
        if (!is_shown && clock_now() < fetch.at + limit) continue;
        if (is_reference() && is_shown)
            baseline_.processing_delays[service] = clock_now() - fetch.at;
        Instance& instance = *std::exchange(fetch.instance, nullptr);
        if (reach({.name = std::string(processing_step)}, instance))
            target_ = {.instance = &instance, .happenings = SIZE_MAX, .happenings_end = SIZE_MAX};
    }
}

}  // namespace brokerscope::sim::crash_test
