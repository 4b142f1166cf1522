#include "core/client/cluster_metadata.h"

#include "core/protocol/partitions/metadata.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::core {

namespace {

/// Leader epochs of earlier versions may come from a stale cache (KAFKA-9261,
/// MetadataResponse.java).
constexpr std::int16_t reliable_epochs_since = 9;

const std::string no_name;

}  // namespace

ClusterMetadata::ClusterMetadata(Env& env, NetworkClient& network, ClusterMetadataConfig config,
                                 std::function<void()> on_change)
    : env_(env),
      network_(network),
      config_(std::move(config)),
      on_change_(std::move(on_change)),
      backoff_(config_.backoff, config_.backoff_max),
      random_(env.random(config_.purpose)),
      allowed_at_(env.clock().now()),
      timer_(env.clock(),
             [this] {
                 network_.wake();
                 poll();
             }),
      give_up_(env.clock(), [this] { begin_anew(); }) {
    ASSERT(!config_.bootstrap.empty());
    network_.on_broken([this] { on_disconnect(); });
}

Instant ClusterMetadata::due() const {
    return wanted_ ? allowed_at_ : std::max(allowed_at_, expires_at_);
}

/// The broker may have lost its leaderships. If an update was due, the disconnect also counts as a
/// failed attempt, so the client backs off instead of trying every broker at once
/// (NetworkClient.DefaultMetadataUpdater.handleServerDisconnect).
void ClusterMetadata::on_disconnect() {
    if (!asking_ && due() <= env_.clock().now()) fail_attempt();
    request_update();
}

/// Metadata.failedUpdate
void ClusterMetadata::fail_attempt() {
    ++failures_;
    unchanged_ = 0;
    wanted_ = true;
    wait_after_attempt();
}

void ClusterMetadata::add_topic(const std::string& topic) {
    const auto [known, is_new] = topics_.try_emplace(topic);
    if (!is_new) return;
    known->second.error = ErrorCode::unknown_topic_or_partition;
    unchanged_ = 0;
    wanted_ = true;
    has_new_topics_ = true;
    allowed_at_ = env_.clock().now();  // who waits for it has not waited yet
    poll();
}

void ClusterMetadata::request_update() {
    wanted_ = true;
    poll();
}

const TopicMetadata* ClusterMetadata::topic(std::string_view name) const {
    const auto found = topics_.find(name);
    if (found == topics_.end() || found->second.partitions.empty()) return nullptr;
    return &found->second;
}

const TopicMetadata& ClusterMetadata::about(std::string_view added) const {
    const auto found = topics_.find(added);
    ASSERT(found != topics_.end());
    return found->second;
}

bool ClusterMetadata::has_answer_about(std::string_view topic) const {
    const auto found = topics_.find(topic);
    return found != topics_.end() && found->second.is_answered;
}

const std::string& ClusterMetadata::topic_name(const Uuid& id) const {
    const auto found = names_.find(id);
    return found == names_.end() ? no_name : found->second;
}

LeaderAndEpoch ClusterMetadata::leader(std::string_view topic_name, std::int32_t partition) const {
    const auto found = topics_.find(topic_name);
    if (found == topics_.end() || partition < 0) return {};
    const TopicMetadata& known = found->second;
    const auto at = static_cast<std::size_t>(partition);
    if (at >= known.partitions.size())
        return {no_broker, at < known.believed.size() ? known.believed[at].epoch : no_leader_epoch};
    const LeaderAndEpoch& leader = known.partitions[at];
    // A leader without an address is of no use to anybody.
    if (!brokers_.contains(leader.leader)) return {no_broker, leader.epoch};
    return leader;
}

std::optional<Endpoint> ClusterMetadata::endpoint(BrokerId broker) const {
    const auto found = brokers_.find(broker);
    if (found == brokers_.end()) return std::nullopt;
    return found->second;
}

/// Whom to ask.
std::vector<Endpoint> ClusterMetadata::candidates() const {
    if (brokers_.empty()) return config_.bootstrap;
    const auto endpoints = std::views::values(brokers_);
    return {endpoints.begin(), endpoints.end()};
}

std::optional<Endpoint> ClusterMetadata::least_loaded() {
    std::vector<Endpoint> candidates = this->candidates();
    const std::size_t first = random_.below(candidates.size());
    std::rotate(candidates.begin(), candidates.begin() + static_cast<std::ptrdiff_t>(first),
                candidates.end());
    const Endpoint* ready = nullptr;
    const Endpoint* connecting = nullptr;
    const Endpoint* idle = nullptr;
    for (const Endpoint& candidate : candidates) {
        if (network_.is_ready(candidate)) {
            if (ready == nullptr || network_.in_flight(candidate) < network_.in_flight(*ready))
                ready = &candidate;
        } else if (network_.is_connecting(candidate)) {
            connecting = &candidate;
        } else if (!network_.is_backing_off(candidate) && network_.in_flight(candidate) == 0) {
            if (idle == nullptr || network_.last_failure(candidate) < network_.last_failure(*idle))
                idle = &candidate;
        }
    }
    for (const Endpoint* found : {ready, connecting, idle})
        if (found != nullptr) return *found;
    return std::nullopt;
}

void ClusterMetadata::poll() {
    if (asking_) return;
    if (due() > env_.clock().now()) {
        timer_.arm_at(due());
        return;
    }
    if (!give_up_.armed()) begin_attempts();
    auto broker = least_loaded();
    if (!broker && is_cut_off()) {
        forget();
        broker = least_loaded();
    }
    if (broker) {
        if (network_.ready(*broker)) ask(*broker);
        return;
    }
    // All are backing off: have the network tell when the first may be tried again.
    for (const Endpoint& endpoint : candidates()) network_.ready(endpoint);
}

/// None of the brokers that we know is connected; `least_loaded` found none to be connected to.
bool ClusterMetadata::is_cut_off() const {
    if (config_.recovery == MetadataRecovery::none || brokers_.empty()) return false;
    return std::ranges::none_of(
        brokers_, [&](const auto& broker) { return network_.is_connected(broker.second); });
}

/// As if nobody had ever answered, but for the epochs of leaders (Metadata.rebootstrap).
void ClusterMetadata::forget() {
    brokers_.clear();
    ++revision_;
    for (auto& [name, topic] : topics_) {
        topic.id = {};
        topic.partitions.clear();
        topic.is_answered = false;
    }
    wanted_ = true;
    if (give_up_.armed()) begin_attempts();
}

/// Only more than that many milliseconds are too many (NetworkClient.DefaultMetadataUpdater).
void ClusterMetadata::begin_attempts() {
    if (config_.recovery == MetadataRecovery::none) return;
    const Instant too_late = env_.clock().now() + config_.rebootstrap_trigger;
    give_up_.arm_at(too_late + milliseconds(1));
}

/// Nobody has answered for too long, or a broker wants it so: not even a living connection is kept
/// (NetworkClient.handleRebootstrap).
void ClusterMetadata::begin_anew() {
    for (const Endpoint& endpoint : candidates()) network_.disconnect(endpoint);
    forget();
    poll();
}

void ClusterMetadata::ask(const Endpoint& broker) {
    MetadataRequest request;
    request.topics.emplace();
    for (const auto& [name, known] : topics_) {
        MetadataRequest::MetadataRequestTopic topic;
        topic.name = name;
        request.topics->push_back(std::move(topic));
    }
    request.allow_auto_topic_creation = config_.may_make_topics;
    asking_ = true;
    has_new_topics_ = false;
    network_.send(broker, std::move(request),
                  OnAnswer<MetadataResponse>(
                      [this, broker](const auto& answer) { on_answer(broker, answer); }));
}

void ClusterMetadata::wait_after_attempt() {
    const std::int32_t in_a_row = std::max({failures_ - 1, unchanged_ - 1, 0});
    allowed_at_ = env_.clock().now() + backoff_.after(in_a_row, random_);
}

void ClusterMetadata::on_answer(const Endpoint& broker, const Answer<MetadataResponse>& answer) {
    asking_ = false;
    if (answer && answer->error_code == ErrorCode::rebootstrap_required &&
        config_.recovery == MetadataRecovery::rebootstrap)
        return begin_anew();
    // A broker that knows no brokers knows nothing; what we have is better.
    if (!answer || answer->brokers.empty() || answer->error_code != ErrorCode::none) {
        fail_attempt();
        on_change_();
        poll();
        return;
    }
    // Whoever asked meanwhile is answered by this, unless about a topic that it did not ask for.
    wanted_ = has_new_topics_;
    const auto version = network_.version(broker, ApiKey::metadata);
    const bool brokers_changed = take_brokers(*answer);
    const bool leaders_changed = take_topics(*answer, version.value_or(0) >= reliable_epochs_since);
    ++updates_;
    ++revision_;
    give_up_.disarm();
    failures_ = 0;
    unchanged_ = brokers_changed || leaders_changed ? 0 : unchanged_ + 1;
    expires_at_ = env_.clock().now() + config_.max_age;
    wait_after_attempt();
    on_change_();
    poll();
}

bool ClusterMetadata::take_brokers(const MetadataResponse& response) {
    std::map<BrokerId, Endpoint> told;
    for (const auto& broker : response.brokers)
        told[BrokerId{broker.node_id}] = Endpoint{broker.host, broker.port};
    const bool changed = told != brokers_;
    brokers_ = std::move(told);
    return changed;
}

bool ClusterMetadata::take_topics(const MetadataResponse& response, bool reliable_epochs) {
    bool changed = false;
    for (const auto& topic : response.topics) {
        if (!topic.name) continue;
        const auto found = topics_.find(*topic.name);
        if (found == topics_.end()) continue;
        TopicMetadata& known = found->second;
        known.error = topic.error_code;
        known.is_answered = true;
        if (topic.error_code != ErrorCode::none) {
            known.id = {};
            known.partitions.clear();
            if (is_stale_metadata(topic.error_code)) wanted_ = true;
            continue;
        }
        if (known.id != topic.topic_id) {
            known.id = topic.topic_id;
            // Another topic of the same name: its epochs have begun anew. Who does not look at the
            // id takes them for old ones, and never believes them (KAFKA-12257).
            if (config_.fixes.has(Fix::kafka_12257)) {
                known.partitions.clear();
                known.believed.clear();
            }
            if (!topic.topic_id.is_zero()) names_[topic.topic_id] = *topic.name;
        }
        // Partition numbers come from outside: no more partitions than were described.
        std::vector<LeaderAndEpoch> told(topic.partitions.size());
        for (const auto& partition : topic.partitions) {
            const std::int32_t index = partition.partition_index;
            if (index < 0 || std::cmp_greater_equal(index, told.size())) continue;
            if (is_stale_metadata(partition.error_code)) wanted_ = true;
            LeaderAndEpoch& leader = told[static_cast<std::size_t>(index)];
            leader.leader = BrokerId{partition.leader_id};
            if (reliable_epochs) leader.epoch = LeaderEpoch{partition.leader_epoch};
        }
        changed |= take_partitions(*topic.name, known, std::move(told));
    }
    return changed;
}

/// Metadata.updateLatestMetadata: where an epoch is older than one that we have seen, what we knew
/// of the partition stays, be it nothing.
bool ClusterMetadata::take_partitions(const std::string& name, TopicMetadata& known,
                                      std::vector<LeaderAndEpoch> told) {
    bool changed = false;
    bool any = false;
    if (known.believed.size() < told.size()) known.believed.resize(told.size());
    for (std::size_t at = 0; at < told.size(); ++at) {
        const bool is_old =
            told[at].epoch != no_leader_epoch && told[at].epoch < known.believed[at].epoch;
        if (is_old) {
            const bool was_there = at < known.partitions.size();
            told[at] = was_there ? known.partitions[at] : LeaderAndEpoch{};
            any |= was_there;
            continue;
        }
        any = true;
        changed |= take_leader(name, static_cast<std::int32_t>(at), known.believed[at], told[at]);
    }
    if (!any) told.clear();
    known.partitions = std::move(told);
    return changed;
}

bool ClusterMetadata::take_leader(std::string_view topic, std::int32_t partition,
                                  LeaderAndEpoch& believed, LeaderAndEpoch told) {
    if (told == believed) return false;
    // Whom a client finds when it first asks is no news: a thousand members of a group would each
    // report a thousand partitions.
    const bool is_first = believed == LeaderAndEpoch{};
    believed = told;
    if (!is_first)
        env_.tracer().emit(trace::LeaderLearned{
            trace::Partition{env_.tracer().intern(topic), partition}, told.leader, told.epoch});
    return true;
}

bool ClusterMetadata::learn_leader(std::string_view topic, std::int32_t partition,
                                   LeaderAndEpoch leader) {
    const auto found = topics_.find(topic);
    if (found == topics_.end() || partition < 0 || !brokers_.contains(leader.leader)) return false;
    TopicMetadata& known = found->second;
    const auto at = static_cast<std::size_t>(partition);
    if (at >= known.partitions.size() || leader.epoch <= known.believed[at].epoch) return false;
    known.partitions[at] = leader;
    ++revision_;
    return take_leader(topic, partition, known.believed[at], leader);
}

}  // namespace brokerscope::core
