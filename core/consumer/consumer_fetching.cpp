// Fetching and polling (AbstractFetch.java, FetchCollector.java of Kafka).

#include "core/base/mutant.h"
#include "core/consumer/consumer.h"
#include "core/consumer/group_client.h"
#include "core/protocol/partitions/fetch.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

/// Topics go by name up to here, by id from the next version on.
constexpr std::int16_t last_version_with_names = 12;

std::int32_t milliseconds_of(Duration duration) {
    return static_cast<std::int32_t>(duration.ns / 1'000'000);
}

}  // namespace

bool Consumer::is_fetchable(const Partition& partition) const {
    if (mutated(Mutant::consumer_stalls) && partition.position >= Offset{3}) return false;
    return partition.phase == Phase::fetching && !partition.paused && !partition.held &&
           !partition.fetched;
}

/// AbstractFetch.selectReadReplica
BrokerId Consumer::broker_to_read(Partition& partition) {
    if (partition.read_replica != no_broker && env_.clock().now() > partition.read_replica_until)
        set_read_replica(partition, no_broker);
    if (partition.read_replica != no_broker && !metadata_.endpoint(partition.read_replica)) {
        // Without new metadata, the leader would name the same unknown broker again.
        set_read_replica(partition, no_broker);
        metadata_.request_update();
    }
    return partition.read_replica != no_broker ? partition.read_replica : partition.leader.leader;
}

/// Returns whether that is a change.
bool Consumer::set_read_replica(Partition& partition, BrokerId replica) {
    if (std::exchange(partition.read_replica, replica) == replica) return false;
    partition.read_replica_until = env_.clock().now() + options_.config.client.metadata_max_age;
    env_.tracer().emit(trace::ReadReplicaChanged{partition.traced, replica});
    return true;
}

FetchRequest Consumer::fetch_request(const std::vector<Partition*>& of, SendOptions& send) const {
    FetchRequest request;
    request.max_wait_ms = milliseconds_of(options_.config.fetch_max_wait);
    request.min_bytes = options_.config.fetch_min_bytes;
    request.max_bytes = options_.config.fetch_max_bytes;
    request.rack_id = options_.config.client_rack;
    request.isolation_level = static_cast<std::int8_t>(options_.config.isolation_level);
    for (const Partition* partition : of) {
        auto topic = std::ranges::find(request.topics, partition->id.topic,
                                       &FetchRequest::FetchTopic::topic);
        if (topic == request.topics.end()) {
            const TopicMetadata* known = metadata_.topic(partition->id.topic);
            const Uuid id = known == nullptr ? Uuid{} : known->id;
            if (id.is_zero()) send.version_max = last_version_with_names;
            request.topics.push_back({partition->id.topic, id, {}});
            topic = std::prev(request.topics.end());
        }
        auto& wanted = topic->partitions.emplace_back();
        wanted.partition = partition->id.partition;
        // Before KIP-320 nobody told the leader which leader was meant.
        if (options_.fixes.has(Fix::kip_320))
            wanted.current_leader_epoch = partition->leader.epoch.value;
        wanted.fetch_offset = partition->position->value;
        wanted.partition_max_bytes = options_.config.max_partition_fetch_bytes;
    }
    return request;
}

void Consumer::fetch(BrokerId broker, const Endpoint& to, const std::vector<Partition*>& of) {
    Broker& state = brokers_[broker];
    ASSERT(!state.fetching);
    std::vector<Asked> asked_of;
    asked_of.reserve(of.size());
    state.id = broker;
    for (Partition* partition : of) {
        asked_of.push_back(asked(*partition));
        partition->last_source = &state;
    }
    const auto same = [](const Asked& a, const Asked& b) {
        return a.generation == b.generation && a.offset == b.offset && a.epoch == b.epoch;
    };
    SendOptions send;
    send.quiet = state.brought_nothing && std::ranges::equal(asked_of, state.last_asked, same);
    state.fetching = true;
    state.last_asked = asked_of;
    network_.send(
        to, fetch_request(of, send),
        OnAnswer<FetchResponse>([this, broker, asked = std::move(asked_of)](const auto& answer) {
            on_fetched(broker, asked, answer);
        }),
        send);
}

void Consumer::on_fetched(BrokerId broker, const std::vector<Asked>& asked,
                          const Answer<FetchResponse>& answer) {
    rounds_.hold([&] {
        Broker& state = brokers_[broker];
        state.fetching = false;
        state.brought_nothing = answer.has_value() && answer->error_code == ErrorCode::none;
        if (!answer) {
            for (const Asked& one : asked)
                if (Partition* partition = find(one.id)) set_read_replica(*partition, no_broker);
            return metadata_.request_update();
        }
        auto one = asked.begin();
        for (const auto& topic : answer->responses) {
            const std::string& name =
                topic.topic.empty() ? metadata_.topic_name(topic.topic_id) : topic.topic;
            for (const auto& told : topic.partitions) {
                const auto is_it = [&](const Asked& a) {
                    return a.id.partition == told.partition_index && a.id.topic == name;
                };
                // Within a topic, the response has the order of the request.
                one = std::find_if(one, asked.end(), is_it);
                if (one == asked.end()) one = std::ranges::find_if(asked, is_it);
                if (one != asked.end() && take_fetched(*one, told)) state.brought_nothing = false;
            }
        }
    });
    run();
}

/// What a broker says of one partition. True: it is news.
bool Consumer::take_fetched(const Asked& asked, const auto& told) {
    Partition* partition = still(asked);
    // Not assigned any more, moved since, or its position is in doubt.
    if (partition == nullptr || partition->fetched || partition->phase != Phase::fetching ||
        partition->position != asked.offset)
        return false;
    if (told.error_code != ErrorCode::none) {
        metadata_.learn_leader(asked.id.topic, told.partition_index,
                               {BrokerId{told.current_leader.leader_id},
                                LeaderEpoch{told.current_leader.leader_epoch}});
        on_fetch_error(*partition, told.error_code);
        return true;
    }
    if (told.preferred_read_replica >= 0)
        return set_read_replica(*partition, BrokerId{told.preferred_read_replica});
    partition->failures = 0;
    partition->high_watermark = Offset{told.high_watermark};
    const bool is_stable_only = options_.config.isolation_level == IsolationLevel::read_committed;
    partition->readable_end =
        Offset{is_stable_only && told.last_stable_offset >= 0 ? told.last_stable_offset
                                                              : told.high_watermark};
    if (!told.records || told.records->empty()) return false;
    const int skipped = mutated_once(Mutant::consumer_skips_record) ? 1 : 0;
    FetchedBatches::Options fetched{.records = *told.records,
                                    .from = asked.offset + skipped,
                                    .aborted = {},
                                    .isolation = options_.config.isolation_level,
                                    .check_crcs = options_.config.check_crcs,
                                    .skips_damaged = !options_.fixes.has(Fix::kafka_5211)};
    if (told.aborted_transactions)
        for (const auto& aborted : *told.aborted_transactions)
            fetched.aborted.push_back(
                {ProducerId{aborted.producer_id}, Offset{aborted.first_offset}});
    std::ranges::sort(fetched.aborted, {}, [](const AbortedTransaction& a) {
        return std::pair(a.first_offset, a.producer_id);
    });
    partition->fetched.emplace(std::move(fetched));
    if (!has_available()) tell_available_ = true;
    available_.push_back(partition);
    // Who got something is asked for last the next time.
    std::erase(order_, partition);
    order_.push_back(partition);
    return true;
}

/// FetchCollector.handleInitializeErrors.
void Consumer::on_fetch_error(Partition& partition, ErrorCode error) {
    switch (error) {
        case ErrorCode::offset_out_of_range:
            // A follower may only be behind, so the leader decides.
            if (!set_read_replica(partition, no_broker)) ask_reset(partition);
            return;
        case ErrorCode::unknown_leader_epoch:  // the broker lags behind us: again, later
        case ErrorCode::unknown_server_error: return back_off(partition);
        case ErrorCode::offset_not_available:
        case ErrorCode::not_leader_or_follower:
        case ErrorCode::replica_not_available:
        case ErrorCode::kafka_storage_error:
        case ErrorCode::fenced_leader_epoch:
        case ErrorCode::unknown_topic_or_partition:
        case ErrorCode::unknown_topic_id:
        case ErrorCode::inconsistent_topic_id:
            set_read_replica(partition, no_broker);
            metadata_.request_update();
            return back_off(partition);
        // NOLINTNEXTLINE: Kafka's poll throws.
        default: fail(partition, error);
    }
}

/// Takes what it may of one partition. False: it has no more.
bool Consumer::poll_partition(Partition& partition, std::int32_t& left,
                              std::vector<PolledRecords>& polled) {
    while (left > 0 && partition.fetched) {
        FetchedBatches& fetched = *partition.fetched;
        const auto range = fetched.next(left);
        if (const auto skipped = fetched.take_skipped()) {
            partition.position = skipped->second;
            env_.tracer().emit(
                trace::TxnSkipped{partition.traced, skipped->first, skipped->second});
        }
        if (!range) {
            fail(partition, ErrorCode::corrupt_message);
            return false;
        }
        partition.position = fetched.next_offset();
        if (fetched.last_epoch() != no_leader_epoch)
            partition.position_epoch = fetched.last_epoch();
        if (!*range) {
            drop_fetched(partition);
            return false;
        }
        const FetchedRange& records = **range;
        left -= records.count;
        env_.tracer().emit(trace::RecordPolled{partition.traced, records.offset, records.count,
                                               records.batch_offset, records.place(),
                                               records.content, records.epoch});
        polled.push_back(PolledRecords{partition.id, records});
        if (fetched.is_exhausted()) {
            if (mutated_once(Mutant::consumer_goes_back))
                partition.position = *partition.position - 1;
            drop_fetched(partition);
            return false;
        }
    }
    return true;
}

std::vector<PolledRecords> Consumer::poll() {
    std::vector<PolledRecords> polled;
    if (group_ && group_->is_application_in_callback() && !options_.polls_whenever_free)
        return polled;
    if (group_) rounds_.hold([&] { group_->on_poll(); });
    if (awaits_callback()) {
        tell_available_ = true;
        is_outside_poll_ = false;
        run();
        return polled;
    }
    std::int32_t left = options_.config.max_poll_records;
    const std::vector<Partition*> ready(available_.begin(), available_.end());
    for (Partition* partition : ready) {
        if (left == 0) break;
        if (!partition->paused && !partition->held) poll_partition(*partition, left, polled);
    }
    if (group_ && !polled.empty()) {
        store_polled(polled);
        last_identity_ = group_metadata();
        group_->on_polled();
    }
    may_prefetch_ = true;
    is_outside_poll_ =
        !polled.empty() && options_.polls_whenever_free && options_.profile == ClientProfile::java;
    // What is left waits for the next poll; what is empty is fetched again.
    run();
    return polled;
}

}  // namespace brokerscope::core
