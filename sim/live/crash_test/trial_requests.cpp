// Follows the program's requests, counts its steps, and holds back the one that a fault is for. See
// trial.h.

#include "core/base/printable.h"
#include "sim/live/crash_test/trial.h"
#include "sim/session/inspect/topic_content.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::crash_test {

using core::ApiKey;

namespace {

constexpr std::size_t partitions_shown = 4;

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
            text += say.fill("{} to {}", "{} 条到 {}", number, name);
        else if (request.api == ApiKey::fetch)
            text += say.fill("{} from offset {}", "{} 从偏移量 {} 起", name, number);
        else
            text += say.fill("{} at offset {}", "{} 的偏移量 {}", name, number);
    }
    return text;
}

}  // namespace

void Trial::pump(std::chrono::milliseconds at_most) {
    for (const GuestInput& input : server_.take(at_most)) {
        Link& link = links_[input.link];
        if (input.kind == GuestInput::Kind::open) link.owner = owner_of(input.link);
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
}

void Trial::release() {
    for (auto& [number, link] : links_) link.is_held = false;
    for (Instance& instance : instances_) instance.life.holds_produce = false;
    for (const GuestInput& input : std::exchange(held_, {})) {
        if (input.kind == GuestInput::Kind::frame && links_[input.link].is_dead) continue;
        server_.deliver(input);
        if (input.kind == GuestInput::Kind::close) links_.erase(input.link);
    }
}

Trial::Instance* Trial::owner_of(GuestLink link) {
    const pid_t process = instances_.size() == 1 ? 0 : server_.switchboard().process_of(link);
    Instance* any = nullptr;
    for (Instance& instance : instances_) {
        if (!instance.life.process) continue;
        if (process != 0 && instance.life.process->contains(process)) return &instance;
        if (any == nullptr) any = &instance;
    }
    return any;
}

void Trial::on_request(Instance& instance, const GuestInput& input) {
    Life& life = instance.life;
    if (!std::exchange(has_connected_, true) && is_reference()) baseline_.startup = elapsed();
    if (!std::exchange(life.has_connected, true)) clock_.restart();
    const ClientRequest request =
        read_client_request(input.frame, [this](const std::string& name, const core::Uuid& id) {
            return server_.run().topic_name(name, id);
        });
    note_membership(life, request, input);
    if (!request.transactional_id.empty()) life.transactions.insert(request.transactional_id);
    Link& link = links_[input.link];
    const bool is_produce = request.api == ApiKey::produce;
    if (is_produce)
        for (const auto& [partition, count] : request.partitions)
            outcome_.written_topics.insert(partition.topic);
    if (is_stopping_ || !is_step(instance, request)) return;

    on_activity();
    if (is_produce) look_for_processing(true);
    // Requests that follow each other closely must not slip past the fault.
    const bool is_late = target_ && !outcome_.is_injected && target_->instance == &instance;
    link.is_held |= is_late || (is_produce && life.holds_produce);
    Step step{.name = std::string(core::to_string(request.api))};
    if (is_produce && !request.partitions.empty())
        step.topic = request.partitions.begin()->first.topic;
    if (reach(std::move(step), instance)) {
        target_ = {&instance, input, request.correlation_id};
        link.is_held = true;
    }
    note(instance, text_of(request, say_));
}

void Trial::note_membership(Life& life, const ClientRequest& request, const GuestInput& input) {
    const bool is_heartbeat =
        request.api == ApiKey::heartbeat || request.api == ApiKey::consumer_group_heartbeat;
    const bool may_wait = request.api == ApiKey::join_group || request.api == ApiKey::sync_group;
    if (!request.group.empty()) outcome_.groups.insert(request.group);
    if (request.joins || request.leaves)
        for (auto& [key, member] : life.members)
            if (member.link == input.link) member.heard_at = 0;
    if (!request.member.empty() && !request.leaves && (is_heartbeat || may_wait))
        life.members[{request.group, request.member}] = {clock_now(), input.link};
    links_[input.link].joining_since = may_wait ? std::optional(clock_now()) : std::nullopt;
    heartbeats_ += is_heartbeat ? 1 : 0;
    if (request.joins) {
        last_join_ = {input.frame, request.group, 0};
        awaits_rejoin_until_ = 0;
    }
    if (last_join_ && last_join_->group == request.group && (is_heartbeat || may_wait))
        last_join_->broker = server_.switchboard().broker_of(input.link);
}

/// Returns true if the response will have records.
bool Trial::note_fetch(Instance& instance, const ClientRequest& request) {
    bool finds_records = false;
    for (const auto& [partition, number] : request.partitions) {
        const core::Offset offset{number};
        instance.life.positions[partition] = offset;
        finds_records |= groups_.has_records_from(partition, offset);
        const bool is_first = fetched_.insert(partition).second;
        if (is_first && is_reference() && plan_.rewound_groups.empty() &&
            !outcome_.groups.empty() && offset > core::Offset{0} &&
            offset >= high_watermark_of(server_.run(), partition) &&
            !outcome_.written_topics.contains(partition.topic))
            early_ending_ = Ending::started_at_end;
    }
    if (finds_records && !first_fetch_at_) {
        first_fetch_at_ = clock_now();
        fetcher_ = &instance;
        signature_at_fetch_ = folder_signature(folder_ + "/" + work_folder);
    }
    return finds_records;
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
            if (is_new && is_reference() && first_fetch_at_ && baseline_.commit_delay == 0)
                baseline_.commit_delay = clock_now() - *first_fetch_at_;
            return is_new;
        }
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
    step.nth = ++step_counts_[{step.name, step.topic}];
    const bool is_awaited =
        awaited_ && (*awaited_ == step || (awaited_->nth == 0 && awaited_->name == step.name &&
                                           target_ && target_->instance == &instance));
    if (is_awaited) awaited_.reset();
    if (is_reference()) outcome_.steps.push_back(std::move(step));
    return is_awaited;
}

void Trial::look_for_processing(bool has_produced) {
    if (fetcher_ == nullptr || !first_fetch_at_) return;
    const bool is_shown =
        has_produced || folder_signature(folder_ + "/" + work_folder) != signature_at_fetch_;
    const Seconds limit = is_reference() || baseline_.shows_processing ? 5 : 0.05;
    if (!is_shown && clock_now() < *first_fetch_at_ + limit) return;
    if (is_reference()) baseline_.shows_processing = is_shown;
    Instance& instance = *std::exchange(fetcher_, nullptr);
    if (reach({.name = std::string(processing_step)}, instance)) target_ = {&instance};
}

}  // namespace brokerscope::sim::crash_test
