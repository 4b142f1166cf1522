#include "sim/judge/check/client_history.h"

#include "sim/events/service_calls.h"

#include <algorithm>
#include <type_traits>
#include <utility>
#include <variant>

namespace brokerscope::sim {

namespace {

std::uint64_t request_key(trace::Name client, std::int32_t correlation,
                          trace::Partition partition) {
    std::uint64_t key = core::hash_step(client.value, partition.topic.value);
    key = core::hash_step(key, static_cast<std::uint64_t>(partition.index));
    return core::hash_step(key, static_cast<std::uint64_t>(correlation));
}

/// Tells what a reader does with a record, and changes nothing of who reads what.
template <class Fact>
constexpr bool is_work =
    std::is_same_v<Fact, trace::RecordTaken> || std::is_same_v<Fact, trace::RecordProcessed> ||
    std::is_same_v<Fact, trace::RecordEffect>;

}  // namespace

/// What still counts once the run is over and its logs are read out.
template <class Fact>
constexpr bool tells_of_logs =
    std::is_same_v<Fact, trace::AuditRead> || std::is_same_v<Fact, trace::AuditEnded> ||
    std::is_same_v<Fact, trace::LeaderElected> || std::is_same_v<Fact, trace::LeaderStarted> ||
    std::is_same_v<Fact, trace::TopicDeleted> || std::is_same_v<Fact, trace::ProduceHandled> ||
    std::is_same_v<Fact, trace::LogShrunk> || std::is_same_v<Fact, trace::RecordsCompacted> ||
    std::is_same_v<Fact, trace::BatchRecompressed>;

void ClientHistory::on_event(const trace::Event& event) {
    if (const auto* next = std::get_if<trace::RunPhase>(&event.payload))
        is_over_ = next->phase == trace::Phase::audit || next->phase == trace::Phase::ended;
    // Such a member learns only in its next poll that its partitions are gone.
    if (is_over_ && !overdue_.empty())
        for (const trace::Name node : std::exchange(overdue_, {}))
            for (auto& [at, progress] : scope(node).partitions) give_up(progress, node);
    trace::visit_fact(
        [&]<class Fact>(const Fact& fact) {
            if constexpr (!is_work<Fact>) desk_.reset();
            if (!is_over_ || tells_of_logs<Fact> || std::is_same_v<Fact, trace::AlarmRaised>)
                on(event, fact);
        },
        event.payload);
    // A delayed request may open a transaction during the audit, too late for it to time out.
    const auto* changed = is_over_ ? std::get_if<trace::TxnChanged>(&event.payload) : nullptr;
    if (changed == nullptr || changed->state != trace::TxnState::ongoing ||
        changed->cause != trace::TxnCause::request)
        transactions_.on_event(event);
}

const Counts& ClientHistory::counts_of(trace::Name node) const {
    static constexpr Counts nothing{};
    const auto found = counts_of_.find(node);
    return found == counts_of_.end() ? nothing : found->second;
}

std::optional<core::ErrorCode> ClientHistory::stopped_by(trace::Name node) const {
    const auto found = stopped_by_.find(node);
    return found == stopped_by_.end() ? std::nullopt : std::optional(found->second);
}

bool ClientHistory::is_deleted(PartitionIndex at) const { return deleted_at_.contains(at); }

trace::EventId ClientHistory::deleted_at(PartitionIndex at) const {
    const auto found = deleted_at_.find(at);
    return found == deleted_at_.end() ? trace::no_event : found->second;
}

std::optional<BatchIndex> ClientHistory::batch_at(PartitionIndex at, core::Offset base_offset,
                                                  trace::ContentHash content) const {
    const BatchIndex placed = by_place_.find(place_key(at, base_offset, content));
    if (placed != core::FlatMap::none) return placed;
    // The broker died before it could say whose bytes these are: any batch of this content and
    // partition, else any of this content.
    const BatchIndex latest = by_content_.find(content.value);
    std::optional<BatchIndex> elsewhere;  // acknowledged at another offset
    for (BatchIndex i = latest; i != core::FlatMap::none; i = batches_[i].same_content) {
        if (batches_[i].partition != at) continue;
        const core::Offset acked_at = batches_[i].base_offset;
        if (acked_at < core::Offset{0} || acked_at == base_offset) return i;
        if (!elsewhere) elsewhere = i;
    }
    if (elsewhere) return elsewhere;
    if (latest == core::FlatMap::none) return std::nullopt;
    return latest;
}

RecordSlot ClientHistory::record_in(BatchIndex index, std::int32_t place) const {
    const BatchState& batch = batches_[index];
    const std::int64_t number = batch.records.record_at(place);
    return number == 0 ? RecordSlot{} : RecordSlot{batch.client, number};
}

RecordSlot ClientHistory::record_at(PartitionIndex at, const Reading& reading,
                                    core::Offset offset) const {
    const auto batch = batch_at(at, reading.batch_offset, reading.content);
    if (!batch) return {};
    return record_in(*batch, static_cast<std::int32_t>(offset - reading.batch_offset));
}

ClientIndex ClientHistory::client(trace::Name node) {
    const auto [at, fresh] =
        client_of_.try_emplace(node, static_cast<ClientIndex>(clients_.size()));
    if (!fresh) return at->second;
    clients_.push_back({.name = node});
    // A run may end long before its clients have sent all that they planned to.
    constexpr std::int64_t reserved_max = 2'000'000;
    const std::int64_t expected = expected_records_[node];
    const std::int64_t reserved = std::min(expected, reserved_max / std::ssize(expected_records_));
    clients_.back().records.reserve(static_cast<std::size_t>(reserved));
    return at->second;
}

PartitionIndex ClientHistory::partition(trace::Partition name) {
    const auto [at, fresh] =
        partition_of_.try_emplace(name, static_cast<PartitionIndex>(partitions_.size()));
    if (fresh) {
        partitions_.push_back(name);
        audit_.emplace_back();
    }
    return at->second;
}

trace::Name ClientHistory::member(trace::Name node) const {
    return group_of_.contains(node) ? node : trace::Name{};
}

/// The group that a consumer reads for, or the consumer itself.
ScopeState& ClientHistory::scope(trace::Name node) {
    const auto group = group_of_.find(node);
    const trace::Name name = group == group_of_.end() ? node : group->second;
    const auto [at, fresh] = scope_of_.try_emplace(name, scopes_.size());
    if (fresh) scopes_.push_back({.name = name});
    return scopes_[at->second];
}

std::span<RecordState> ClientHistory::records(ClientIndex at, std::int64_t first,
                                              std::int32_t count) {
    ASSERT(first >= 1 && count >= 0);
    std::vector<RecordState>& all = clients_[at].records;
    const auto from = static_cast<std::size_t>(first - 1);
    const auto size = static_cast<std::size_t>(count);
    if (all.size() < from + size) all.resize(from + size);
    return std::span(all).subspan(from, size);
}

/// The batch of the client's present life with this number, made if it is new.
BatchIndex ClientHistory::batch_to_fill(trace::Name node, trace::BatchNumber number,
                                        trace::Partition name) {
    ASSERT(number.value >= 1);
    const ClientIndex sender = client(node);
    ClientState& state = clients_[sender];
    const auto place = static_cast<std::size_t>(number.value - 1);
    if (state.batches.size() <= place) state.batches.resize(place + 1, core::FlatMap::none);
    if (state.batches[place] == core::FlatMap::none) {
        state.batches[place] = static_cast<BatchIndex>(batches_.size());
        batches_.push_back({.client = sender, .life = state.lives, .partition = partition(name)});
        if (transactions_.is_used()) join_transaction(state.batches[place], node, std::nullopt);
    }
    return state.batches[place];
}

BatchState* ClientHistory::batch(trace::Name node, trace::BatchNumber number) {
    const std::vector<BatchIndex>& of_life = clients_[client(node)].batches;
    const auto place = static_cast<std::size_t>(number.value - 1);
    if (number.value < 1 || place >= of_life.size() || of_life[place] == core::FlatMap::none)
        return nullptr;
    return &batches_[of_life[place]];
}

void ClientHistory::on(const trace::Event& event, const trace::NodeStarted&) {
    running_.insert(event.node);
    if (stopped_by_.erase(event.node) > 0)
        for (ScopeState& one : scopes_) one.stopped.erase(event.node);
    // A new life numbers its batches from 1 again; what the old one left open stays open.
    const auto known = client_of_.find(event.node);
    if (known == client_of_.end()) return;
    clients_[known->second].batches.clear();
    ++clients_[known->second].lives;
    clients_[known->second].is_stopping = false;
}

PartitionIndex ClientHistory::read_by(trace::Name reader, trace::Partition name) {
    const auto known = read_by_.find({reader, name});
    return known == read_by_.end() ? partition(name) : known->second;
}

/// It was sent to one life of a topic, and arrived in the next.
void ClientHistory::move(BatchState& batch, PartitionIndex to) {
    batch.partition = to;
    for (const RecordRun& run : batch.records.runs())
        for (RecordState& state : records(batch.client, run.first, run.count)) state.partition = to;
}

/// The same records lie there under other bytes. Whose they are is certain once the request is
/// handled; a broker may die before.
void ClientHistory::on(const trace::Event&, const trace::BatchRecompressed& fact) {
    const PartitionIndex at = partition(fact.partition);
    recompressed_[place_key(at, fact.base_offset, fact.content)] = fact.stored;
    const auto sent = batch_at(at, fact.base_offset, fact.content);
    if (!sent) return;
    by_place_.set(place_key(at, fact.base_offset, fact.stored), *sent);
    if (by_content_.find(fact.stored.value) == core::FlatMap::none)
        by_content_.set(fact.stored.value, *sent);
}

/// What is left of a batch has other bytes, and still comes of it.
void ClientHistory::on(const trace::Event&, const trace::LogShrunk& fact) {
    if (fact.bytes_after > 0) compacted_logs_.insert(fact.partition);
}

trace::EventId ClientHistory::compacted_at(PartitionIndex at, core::Offset offset) const {
    const auto next = compactions_.upper_bound({at, offset});
    if (next == compactions_.begin()) return trace::no_event;
    const auto& [from, removed] = *std::prev(next);
    return from.first == at && offset < removed.first ? removed.second : trace::no_event;
}

void ClientHistory::on(const trace::Event& event, const trace::RecordsCompacted& fact) {
    compacted_logs_.insert(fact.partition);
    compactions_.try_emplace({partition(fact.partition), fact.from}, fact.to, event.id);
    const auto sent = batch_at(partition(fact.partition), fact.batch_offset, fact.content);
    if (!sent || fact.left == trace::ContentHash{}) return;
    by_place_.set(place_key(partition(fact.partition), fact.batch_offset, fact.left), *sent);
    if (by_content_.find(fact.left.value) == core::FlatMap::none)
        by_content_.set(fact.left.value, *sent);
    compacted_.insert({partition(fact.partition), fact.left, fact.batch_offset});
}

void ClientHistory::on(const trace::Event& event, const trace::TombstoneMade& fact) {
    std::vector<MadeAs>& made = clients_[client(event.node)].made;
    const auto place = static_cast<std::size_t>(fact.record.value - 1);
    if (place < made.size()) made[place].deletes = true;
}

void ClientHistory::note_unwritten(trace::Name client, std::int32_t correlation,
                                   trace::Partition partition, trace::EventId event) {
    const BatchIndex sent = by_request_.find(request_key(client, correlation, partition));
    if (sent != core::FlatMap::none) unwritten_.try_emplace(sent, event);
}

void ClientHistory::on(const trace::Event& event, const trace::MessageLost& fact) {
    if (fact.api != core::ApiKey::produce || fact.kind != trace::Kind::request) return;
    for (const trace::Partition partition : partitions_)
        note_unwritten(fact.from, fact.correlation_id, partition, event.id);
}

void ClientHistory::note_failure(const FailedSendRange& failure) {
    FailedSendRange* last = failures_.empty() ? nullptr : &failures_.back();
    // Each refused record has the time of its refusal in `RecordState::sent`.
    if (last != nullptr && last->is_refusal && failure.is_refusal && last->error == failure.error &&
        failure.first == RecordSlot{last->first.client, last->first.n + last->count})
        last->count += failure.count;
    else
        failures_.push_back(failure);
}

void ClientHistory::on(const trace::Event& event, const trace::ProduceHandled& fact) {
    if (fact.error != core::ErrorCode::none)
        return note_unwritten(fact.client, fact.correlation_id, fact.partition, event.id);
    const PartitionIndex at = partition(fact.partition);
    const BatchIndex sent =
        by_request_.find(request_key(fact.client, fact.correlation_id, fact.partition));
    if (sent == core::FlatMap::none) return;
    batches_[sent].appended = true;
    if (batches_[sent].partition != at) move(batches_[sent], at);
    const std::uint64_t place = place_key(at, fact.base_offset, batches_[sent].content);
    // Two leaders can put different clients' equal bytes at the same offset. The latest leader's
    // batch counts, until a replica with the other one is elected.
    if (const BatchIndex other = by_place_.find(place); other != core::FlatMap::none) {
        Contested& contested =
            contested_[at]
                .try_emplace(place, Contested{.offset = fact.base_offset, .first = other})
                .first->second;
        contested.later[led_by_[{fact.partition, event.node}]] = sent;
        contested.held_by[event.node] = sent;
        if (leaders_[fact.partition] != event.node) return;
    }
    by_place_.set(place, sent);
    const auto anew = recompressed_.find(place);
    if (anew == recompressed_.end()) return;
    by_place_.set(place_key(at, fact.base_offset, anew->second), sent);
    // Followers and readers of a contested place tell of it by the bytes that are stored.
    if (!contested_.contains(at) || !contested_.at(at).contains(place)) recompressed_.erase(anew);
}

void ClientHistory::on(const trace::Event& event, const trace::RecordMade& fact) {
    const ClientIndex maker = client(event.node);
    record(maker, fact.record.value);
    std::vector<MadeAs>& made = clients_[maker].made;
    const auto place = static_cast<std::size_t>(fact.record.value - 1);
    if (made.empty()) made.reserve(clients_[maker].records.capacity());
    if (made.size() <= place) made.resize(place + 1);
    made[place] = {fact.key, fact.number};
}

void ClientHistory::on(const trace::Event& event, const trace::RecordSent& fact) {
    const ClientIndex sender = client(event.node);
    const PartitionIndex at = partition(fact.partition);
    batches_[batch_to_fill(event.node, fact.batch, fact.partition)].records.add(
        {fact.record.value, fact.count, fact.index});
    for (RecordState& sent : records(sender, fact.record.value, fact.count)) {
        if (sent.sent == trace::no_event) sent.sent = event.id;
        // A loss is judged where the record was acknowledged, not where it is sent next.
        if (sent.acked == trace::no_event) sent.partition = at;
        ++sent.sends;
        sent.batched = true;
    }
    if (ClientState& state = clients_[sender]; state.is_stopping)
        state.sent_before_stop = std::ssize(state.records);
    counts_.sent += fact.count;
    counts_of_[event.node].sent += fact.count;
}

void ClientHistory::on(const trace::Event& event, const trace::RecordRefused& fact) {
    const ClientIndex sender = client(event.node);
    clients_[sender].refused += fact.count;
    note_failure({{sender, fact.record.value}, fact.count, fact.error, event.id, true});
    // The transaction has to abort, and a processor's input is still there.
    const RecordSlot first{sender, fact.record.value};
    const bool is_withdrawn =
        transactions_.open_in(event.node, std::nullopt) != no_transaction && origin(first) != first;
    for (RecordState& state : records(sender, fact.record.value, fact.count)) {
        if (state.sent == trace::no_event) state.sent = event.id;
        ++state.sends;
        state.failed = true;
        state.withdrawn |= is_withdrawn;
    }
    counts_.sent += fact.count;
    counts_.failed += fact.count;
    counts_of_[event.node].sent += fact.count;
    counts_of_[event.node].failed += fact.count;
}

void ClientHistory::on(const trace::Event& event, const trace::BatchSent& fact) {
    BatchState* sent = batch(event.node, fact.batch);
    if (sent == nullptr) return;
    const auto index = static_cast<BatchIndex>(sent - batches_.data());
    if (sent->attempts++ == 0 && sent->transaction != no_transaction)
        join_transaction(index, event.node, fact.producer_id);
    if (sent->first_sent == trace::no_event || sent->content != fact.content) {
        if (sent->first_sent == trace::no_event) sent->first_sent = event.id;
        sent->content = fact.content;
        const BatchIndex earlier = by_content_.find(fact.content.value);
        if (earlier != index) sent->same_content = earlier;
        by_content_.set(fact.content.value, index);
    }
    by_request_.set(request_key(event.node, fact.correlation_id, fact.partition), index);
}

void ClientHistory::on(const trace::Event& event, const trace::BatchRetried&) {
    ++counts_.retries;
    ++counts_of_[event.node].retries;
}

void ClientHistory::on(const trace::Event& event, const trace::BatchSplit& fact) {
    const BatchIndex into = batch_to_fill(event.node, fact.into, fact.partition);
    const BatchState* from = batch(event.node, fact.batch);
    if (from == nullptr) return;
    batches_[into].records = from->records.part(fact.index, fact.count);
}

void ClientHistory::end_batch(trace::Name node, trace::BatchNumber number, BatchOutcome outcome,
                              trace::EventId event) {
    BatchState* ended = batch(node, number);
    if (ended == nullptr) return;
    ended->outcome = outcome;
    ended->ended = event;
    for (const RecordRun& range : ended->records.runs()) {
        for (RecordState& state : records(ended->client, range.first, range.count)) {
            if (outcome == BatchOutcome::acknowledged && state.acked == trace::no_event &&
                ended->transaction == no_transaction)
                state.acked = event;
            if (outcome == BatchOutcome::acknowledged) state.partition = ended->partition;
            if (outcome == BatchOutcome::failed) state.failed = true;
            if (outcome == BatchOutcome::unknown) state.unknown = true;
        }
    }
}

void ClientHistory::on(const trace::Event& event, const trace::BatchAcknowledged& fact) {
    end_batch(event.node, fact.batch, BatchOutcome::acknowledged, event.id);
    if (BatchState* ended = batch(event.node, fact.batch)) ended->base_offset = fact.base_offset;
    counts_.acked += fact.count;
    counts_of_[event.node].acked += fact.count;
}

void ClientHistory::on(const trace::Event& event, const trace::BatchFailed& fact) {
    const bool certain = fact.outcome == trace::Outcome::failed;
    end_batch(event.node, fact.batch, certain ? BatchOutcome::failed : BatchOutcome::unknown,
              event.id);
    if (const BatchState* ended = batch(event.node, fact.batch))
        for (const RecordRun& run : ended->records.runs())
            note_failure({{ended->client, run.first}, run.count, fact.error, event.id});
    (certain ? counts_.failed : counts_.unknown) += fact.count;
    Counts& own = counts_of_[event.node];
    (certain ? own.failed : own.unknown) += fact.count;
}

void ClientHistory::on(const trace::Event& event, const trace::AlarmRaised& fact) {
    const ClientIndex who = client(event.node);
    for (RecordState& state : records(who, fact.record.value, fact.count)) state.alarmed = true;
    counts_.alarms += fact.count;
    counts_of_[event.node].alarms += fact.count;
}

void ClientHistory::on(const trace::Event& event, const trace::ApplicationStopped& fact) {
    stopped_by_[event.node] = fact.error;
    if (const auto known = client_of_.find(event.node); known != client_of_.end()) {
        ClientState& client = clients_[known->second];
        client.sent_before_stop = std::ssize(client.records);
        client.is_stopping = true;
    }
    if (!group_of_.contains(event.node) && !scope_of_.contains(event.node)) return;
    scope(event.node).stopped.insert(event.node);
    scope(event.node).met_damage |= fact.error == core::ErrorCode::corrupt_message;
}

void ClientHistory::on(const trace::Event& event, const trace::RecordPolled& fact) {
    overdue_.erase(event.node);
    PartitionIndex at = partition(fact.partition);
    if (const auto former = former_.find(fact.partition); former != former_.end()) {
        const auto holds = [&](PartitionIndex life) {
            return by_place_.find(place_key(life, fact.batch_offset, fact.content)) !=
                   core::FlatMap::none;
        };
        const auto& lives = former->second;
        const auto life = std::find_if(lives.rbegin(), lives.rend(), holds);
        if (!holds(at) && life != lives.rend()) at = *life;
        read_by_[{event.node, fact.partition}] = at;
    }
    auto& progress = scope(event.node).partitions[at];
    progress.polled.push_back({.node = event.node,
                               .offset = fact.offset,
                               .count = fact.count,
                               .batch_offset = fact.batch_offset,
                               .index = fact.index,
                               .content = fact.content,
                               .event = event.id});
    if (!progress.share.start.is_known())
        progress.reader.poll(member(event.node), fact.offset + fact.count);
    if (progress.reader.owner == event.node && !only_polls_.contains(event.node))
        progress.open.insert(fact.offset, fact.count);
    counts_.polled += fact.count;
    counts_of_[event.node].polled += fact.count;
}

void ClientHistory::on(const trace::Event&, const trace::LogStartAdvanced& fact) {
    core::Offset& start = log_starts_[fact.partition];
    start = std::max(start, fact.log_start_offset);
}

void ClientHistory::on(const trace::Event& event, const trace::PositionReset& fact) {
    auto& progress = scope(event.node).partitions[partition(fact.partition)];
    const bool is_subscriber = std::ranges::any_of(
        progress.resets, [](const PositionReset& reset) { return reset.to < core::Offset{0}; });
    progress.resets.push_back(
        {event.node, fact.from, fact.to, event.id, fact.policy, log_starts_[fact.partition]});
    // A member with a manual assignment owns its partition once it has a position.
    if (progress.reader.owner == trace::Name{} && !is_subscriber)
        progress.reader.acquire(member(event.node));
    progress.reader.reset(member(event.node), fact.to);
}

ClientHistory::Desk& ClientHistory::desk(trace::Name node, trace::Partition name) {
    if (desk_ && desk_->node == node && desk_->name == name) return *desk_;
    // Without a poll since the topic was re-created, the record is from the original topic.
    const bool is_original = former_.contains(name) && !read_by_.contains({node, name});
    const PartitionIndex at = is_original ? former_.at(name).front() : read_by(node, name);
    ScopeState& counts_for = scope(node);
    return desk_.emplace(
        Desk{node, name, at, &counts_for, &counts_for.partitions[at], &counts_of_[node]});
}

void ClientHistory::on(const trace::Event& event, const trace::RecordProcessed& fact) {
    Desk& at = desk(event.node, fact.partition);
    if (at.progress->reader.owner == event.node &&
        (!fact.failed || !keeps_failures_.contains(event.node)))
        at.progress->open.erase(fact.offset);
    const bool is_filtered = std::exchange(filtering_, {}) == event.node;
    const auto [writer, row] = std::exchange(last_row_, {});
    if (fact.failed && skips_failures_.contains(event.node))
        at.progress->given_up.insert(fact.offset);
    if (fact.failed) return;
    if (at.progress->reader.owner != event.node)
        at.scope->of_former_owners.emplace_back(event.id, event.node);
    if (writer == event.node && !is_filtered) at.scope->rows.emplace_back(event.id, row);
    (is_filtered ? at.scope->filtered : at.scope->processed)
        .push_back({fact.offset, at.partition, {}, event.id});
    ++counts_.processed;
    ++at.counts->processed;
}

void ClientHistory::on(const trace::Event& event, const trace::RecordEffect& fact) {
    const Desk& at = desk(event.node, fact.partition);
    at.scope->effects.push_back({fact.offset, at.partition, fact.effect, event.id});
    if (at.progress->reader.owner != event.node)
        at.scope->of_former_owners.emplace_back(event.id, event.node);
    if (last_row_.first == event.node) at.scope->rows.emplace_back(event.id, last_row_.second);
}

void ClientHistory::on(const trace::Event&, const trace::GroupRebalanced&) { ++counts_.rebalances; }

void ClientHistory::on(const trace::Event& event, const trace::PartitionAcquired& fact) {
    overdue_.erase(event.node);
    auto& progress = scope(event.node).partitions[partition(fact.partition)];
    progress.reader.acquire(event.node, fact.generation);
    progress.open.clear();
    progress.resets.push_back(
        {event.node, progress.reader.position, core::Offset{-1}, event.id, {}});
}

void ClientHistory::give_up(ScopeState::PartitionProgress& progress, trace::Name node) {
    if (progress.reader.give_up(node)) progress.open.clear();
}

void ClientHistory::on(const trace::Event& event, const trace::PartitionRevoked& fact) {
    give_up(scope(event.node).partitions[partition(fact.partition)], event.node);
}

void ClientHistory::leave(const trace::Event& event) {
    running_.erase(event.node);
    if (!group_of_.contains(event.node)) return;
    for (auto& [at, progress] : scope(event.node).partitions) give_up(progress, event.node);
}

void ClientHistory::on(const trace::Event& event, const trace::CommitSent& fact) {
    auto& progress = scope(event.node).partitions[partition(fact.partition)];
    progress.ahead.erase(fact.offset);
    if (progress.reader.owner == event.node && !progress.open.empty() &&
        progress.open.lowest() < fact.offset)
        progress.ahead[fact.offset] = progress.open.lowest();
}

void ClientHistory::on(const trace::Event& event, const trace::CoordinatorStarted&) {
    coordinators_.start(event.node, event.id);
}

void ClientHistory::on(const trace::Event& event, const trace::OffsetsCommitted& fact) {
    const auto known = scope_of_.find(fact.group);
    if (known == scope_of_.end()) return;  // nobody of it reads here
    ScopeState& group = scopes_[known->second];
    if (!coordinators_.is_current(event.node, group.coordinated_since)) return;
    auto& progress = group.partitions[partition(fact.partition)];
    if (!progress.reader.commit(fact.client, fact.offset)) return;
    GroupCommit commit{.offset = fact.offset, .client = fact.client, .event = event.id};
    if (const auto ahead = progress.ahead.find(fact.offset); ahead != progress.ahead.end())
        commit.ahead_of = ahead->second;
    progress.commits.push_back(commit);
}

RecordSlot ClientHistory::origin(RecordSlot record) const {
    if (!record) return record;
    const std::vector<RecordSlot>& origins = clients_[record.client].origins;
    const auto at = static_cast<std::size_t>(record.n - 1);
    return at < origins.size() && origins[at] ? origins[at] : record;
}

void ClientHistory::on(const trace::Event& event, const trace::RecordDerived& fact) {
    const RecordSlot derived{client(event.node), fact.record.value};
    record(derived.client, derived.n);
    const PartitionIndex at = read_by(event.node, fact.partition);
    const std::vector<Reading>& polled = scope(event.node).partitions[at].polled;
    const auto reading = std::find_if(polled.rbegin(), polled.rend(), [&](const Reading& one) {
        return one.offset <= fact.offset && fact.offset < one.offset + one.count;
    });
    if (reading == polled.rend()) return;
    const RecordSlot source = origin(record_at(at, *reading, fact.offset));
    if (!source || !derived) return;
    scope(event.node).outputs.emplace_back(derived, Effect{fact.offset, at, {}, event.id});
    std::vector<RecordSlot>& origins = clients_[derived.client].origins;
    origins.resize(std::max(origins.size(), static_cast<std::size_t>(derived.n)));
    origins[static_cast<std::size_t>(derived.n - 1)] = source;
}

}  // namespace brokerscope::sim
