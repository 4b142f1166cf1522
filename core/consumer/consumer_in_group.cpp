// What a consumer does with its group: it reads what the group gives it, from where the group has
// committed (ConsumerUtils.refreshCommittedOffsets, SubscriptionState.java of Kafka).

#include "core/consumer/consumer.h"
#include "core/consumer/group_client.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

/// KafkaConsumer.DEFAULT_CLOSE_TIMEOUT_MS.
constexpr Duration close_timeout = seconds(30);

}  // namespace

bool Consumer::handles(ConnectionId connection) const {
    return network_.handles(connection) || (group_ && group_->coordinator().handles(connection));
}

/// Pre: `handles(connection)`.
NetworkClient& Consumer::network_of(ConnectionId connection) {
    return network_.handles(connection) ? network_ : group_->coordinator().network();
}

std::unique_ptr<GroupClient> Consumer::make_group() {
    return std::make_unique<GroupClient>(
        env_, network_, metadata_, options_.config,
        GroupClient::Options{
            .client_id = options_.client_id,
            .caps = options_.caps,
            .profile = options_.profile,
            .callbacks = callbacks_.ownership,
            .has_network_thread = options_.profile == ClientProfile::java &&
                                  options_.config.group_protocol == GroupProtocol::consumer},
        GroupHooks{.consumed = [this] { return consumed(); },
                   .own = [this](const std::set<TopicPartition>& owned) { own(owned); },
                   .hold = [this](const PartitionList& going) { hold(going); },
                   .on_error = [this](ErrorCode error) { group_errors_.push_back(error); },
                   .on_change = [this] { run(); }});
}

void Consumer::subscribe(std::set<std::string> topics) {
    ASSERT(group_, "subscribe without a group.id");
    ASSERT(group_->is_subscribed() || partitions_.empty());
    group_->subscribe(std::move(topics));
}

void Consumer::commit(Offsets offsets, CommitMode mode, OnCommitted on_answer) {
    ASSERT(group_, "commit without a group.id");
    group_->commit(std::move(offsets), mode, std::move(on_answer));
}

void Consumer::store(const Offsets& offsets) {
    ASSERT(group_, "store without a group.id");
    group_->auto_commit().store(offsets);
}

MemberIdentity Consumer::group_metadata() const {
    ASSERT(group_, "group metadata without a group.id");
    if (!group_->is_subscribed()) return {};
    const auto now = group_->identity();
    return now && now->generation >= 0 ? *now : last_identity_;
}

/// SubscriptionState.allConsumed.
Offsets Consumer::consumed() const {
    Offsets offsets;
    for (const auto& [id, partition] : partitions_)
        if (partition->phase == Phase::fetching)
            offsets[id] = {.offset = *partition->position,
                           .leader_epoch = partition->position_epoch};
    return offsets;
}

void Consumer::store_polled(const std::vector<PolledRecords>& polled) {
    if (options_.profile != ClientProfile::librdkafka || !options_.auto_offset_store) return;
    Offsets offsets;
    for (const PolledRecords& records : polled)
        offsets[records.partition] = {.offset = records.range.offset + records.range.count,
                                      .leader_epoch = records.range.epoch};
    group_->auto_commit().store(offsets);
}

/// What stays keeps its position, and what was fetched of it.
void Consumer::own(const std::set<TopicPartition>& owned) {
    // ConsumerCoordinator.onJoinComplete. Without a generation, nothing fences a transactional
    // commit that is sent during the next rebalance.
    if (group_) last_identity_ = group_metadata();
    const auto is_gone = [&](const Partition* partition) { return !owned.contains(partition->id); };
    std::erase_if(order_, is_gone);
    std::erase_if(available_, is_gone);
    std::erase_if(partitions_, [&](const auto& entry) { return !owned.contains(entry.first); });
    for (const TopicPartition& id : owned) {
        if (partitions_.contains(id)) continue;
        Partition& partition = add(id);
        order_.push_back(&partition);
        begin_to_read(partition);
    }
    run();
}

/// While the commit before a revocation is on its way, nothing more may be handed out: its offsets
/// would not be in that commit, and the next owner would read them again (KAFKA-14196).
void Consumer::hold(const PartitionList& going) {
    if (!options_.fixes.has(Fix::kafka_14196)) return;
    for (const TopicPartition& id : going) find(id)->held = true;
}

void Consumer::begin_to_read(Partition& partition) {
    if (group_)
        partition.phase = Phase::awaiting_committed;
    else
        ask_reset(partition);
}

void Consumer::ask_committed(const std::vector<Partition*>& of) {
    std::vector<Asked> asked_of;
    PartitionList ids;
    for (Partition* partition : of) {
        partition->asking = true;
        asked_of.push_back(asked(*partition));
        ids.push_back(partition->id);
    }
    group_->commits().fetch(
        ids, [this, asked_of](const auto& answer) { on_committed(asked_of, answer); });
}

/// Shall it be asked again? Otherwise the error is for good.
bool Consumer::retry_later(Partition& partition, ErrorCode error) {
    if (is_stale_metadata(error)) metadata_.request_update();
    if (!is_retriable(error)) return false;
    if (error == ErrorCode::unknown_leader_epoch) metadata_.request_update();
    back_off(partition);
    return true;
}

void Consumer::on_committed(const std::vector<Asked>& asked,
                            const std::expected<OffsetCommits::Committed, ErrorCode>& answer) {
    may_prefetch_ = answer.has_value();  // Kafka's poll waits for this response
    rounds_.hold([&] {
        for (const Asked& one : asked) {
            Partition* partition = still(one);
            if (partition == nullptr || partition->phase != Phase::awaiting_committed) continue;
            partition->asking = false;
            if (!answer) {
                if (!retry_later(*partition, answer.error())) fail(*partition, answer.error());
                continue;
            }
            const auto told = answer->find(one.id);
            if (told == answer->end() || !told->second) {
                ask_reset(*partition);
                continue;
            }
            if (options_.checks_committed_offset) {
                partition->phase = Phase::awaiting_reset;
                partition->sought = Sought{-1, "committed", told->second->offset};
                continue;
            }
            move(*partition, told->second->offset, told->second->leader_epoch);
            validate(*partition);
            report_reset(*partition, std::nullopt, "committed");
        }
    });
    run();
}

void Consumer::close(std::function<void()> done) {
    const auto end = [this, done = std::move(done)] {
        close();
        done();
    };
    if (group_)
        group_->leave(close_timeout, end);
    else
        end();
}

}  // namespace brokerscope::core
