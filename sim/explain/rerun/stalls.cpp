#include "sim/explain/rerun/stalls.h"

#include "sim/explain/rerun/blocked_sends.h"
#include "sim/explain/rerun/settings_in_force.h"
#include "sim/explain/rerun/stale_lookups.h"
#include "sim/scenario/transactions.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace brokerscope::sim::cause {

class StallFinder::Impl {
public:
    explicit Impl(const scenario::Scenario& scenario)
        : scenario_(scenario), has_transactions_(scenario::has_transactions(scenario)) {
        for (const scenario::Client& client : scenario.clients)
            if (client.consumer) {
                Reader& reader = readers_[reader_name(client)];
                reader.members.push_back(&client);
                reader.reads_committed |= scenario::reads_committed(client);
            }
    }

    void set_names(const trace::NameTable& names) { names_ = &names; }

    void on_event(const trace::Event& event) {
        if (is_over_) return;
        now_ = event.time;
        event_ = event.id;
        trace::visit_fact([&](const auto& fact) { on(event.node, fact); }, event.payload);
        blocked_sends_.on_event(event);
        if (has_real_clients_) lookups_.on_event(event, *names_);
    }

    std::vector<Stall> stalls() const {
        std::map<std::pair<Stall::Subject, std::string>, Stall> longest;
        const auto add = [&](Stall::Subject subject, const std::string& name,
                             const std::string& partition, Clock clock) {
            set(clock, false, false);
            clock.longest.is_endless = !clock.longest.recovered && clock.longest.to == now_;
            Stall& stall = longest[{subject, name}];
            if (clock.longest.length() <= stall.length()) return;
            stall = std::move(clock.longest);
            stall.subject = subject;
            stall.name = name;
            stall.partition = partition;
        };
        for (const auto& [key, log] : logs_) {
            const std::string name = fmt::format("{}/{}", names_->text(key.topic), key.index);
            add(Stall::Subject::partition, name, name, log.clock);
            for (const auto& [node, writing] : log.writers)
                add(Stall::Subject::producer, std::string(names_->text(node)), name, writing.clock);
            for (const Reading& reading : log.readers) {
                const scenario::Client& member = *reading.reader->members.front();
                const bool is_group = member.consumer && !member.consumer->group().empty();
                add(is_group ? Stall::Subject::group : Stall::Subject::consumer,
                    reader_name(member), name, reading.clock);
            }
        }
        for (const auto& [node, clock] : blocked_)
            add(Stall::Subject::producer, std::string(names_->text(node)), "", clock);
        for (const Stall& stall : lookups_.stalls())
            if (Stall& known = longest[{stall.subject, stall.name}];
                stall.length() > known.length())
                known = stall;
        std::vector<Stall> all;
        for (auto& [key, stall] : longest)
            if (stall.length() > core::Duration{}) all.push_back(std::move(stall));
        std::ranges::stable_sort(all, std::greater{}, &Stall::length);
        return all;
    }

private:
    /// Measures the time that one subject spends on one partition without progress.
    struct Clock {
        bool has_work = false;
        core::Instant since;
        trace::EventId first = trace::no_event;
        Stall longest;
        core::Instant dropped = core::Instant::never();  ///< when work last ended without progress
    };
    /// A group, or a consumer without one.
    struct Reader {
        std::vector<const scenario::Client*> members;
        bool has_started = false;
        bool reads_committed = false;
    };
    struct Reading {
        Reader* reader = nullptr;
        std::int64_t next = 0;           ///< the first offset that no member has started on
        std::set<std::int64_t> failing;  ///< offsets that are being retried
        Clock clock;
    };
    struct Writing {
        std::int64_t unacknowledged = 0;
        std::int64_t written = 0;  ///< of those; the partition no longer waits for them
        Clock clock;
    };
    /// A transaction marker, or an aborted batch.
    struct Hidden {
        std::int64_t end = 0;
        bool is_marker = false;
    };
    struct Log {
        core::LeaderEpoch epoch = core::no_leader_epoch;
        trace::Name leader;
        std::int64_t start = 0, hw = 0, end = 0;
        Clock clock;
        std::map<trace::Name, Writing> writers;
        std::vector<Reading> readers;
        /// What consumers are never given, and so do not wait for. The key is the first offset.
        std::map<std::int64_t, Hidden> hidden;
        /// The batches of each producer since its last marker: first offset and end.
        std::map<core::ProducerId, std::map<std::int64_t, std::int64_t>> undecided;
    };
    struct Node {
        const scenario::Client* client = nullptr;
        Reader* reader = nullptr;
        const scenario::Process* process = nullptr;
    };

    static std::string reader_name(const scenario::Client& client) {
        const std::string group = client.consumer ? client.consumer->group() : "";
        return group.empty() ? client.id : group;
    }

    void set(Clock& clock, bool has_work, bool progress) const {
        if (clock.has_work && (progress || !has_work) &&
            now_ - clock.since > clock.longest.length())
            clock.longest = {.from = clock.since,
                             .to = now_,
                             .first = clock.first,
                             .last = event_,
                             .recovered = progress};
        if (progress)
            clock.dropped = core::Instant::never();
        else if (clock.has_work && !has_work)
            clock.dropped = now_;
        // A stall continues if a failed record is sent again immediately.
        if (progress || (!clock.has_work && clock.dropped != now_)) {
            clock.since = now_;
            clock.first = event_;
        }
        clock.has_work = has_work;
    }

    const Node& node_of(trace::Name name) {
        const auto [at, is_new] = nodes_.try_emplace(name);
        Node& node = at->second;
        if (is_new) node.client = scenario_.client(names_->text(name));
        if (is_new && node.client != nullptr && node.client->consumer) {
            node.process = &node.client->consumer->process;
            node.reader = &readers_[reader_name(*node.client)];
        }
        return node;
    }

    /// Null for Kafka's internal topics.
    Log* log_of(trace::Partition partition) {
        const std::string_view topic = names_->text(partition.topic);
        if (topic.starts_with("__")) return nullptr;
        const auto [at, is_new] = logs_.try_emplace(partition);
        if (!is_new) return &at->second;
        const auto reads = [&](const scenario::Client* member) {
            if (!member->consumer) return false;
            const scenario::ConsumerSpec& spec = *member->consumer;
            return std::ranges::count(spec.subscribe, topic) > 0 ||
                   std::ranges::any_of(spec.assign, [&](const core::TopicPartition& one) {
                       return one.topic == topic && one.partition == partition.index;
                   });
        };
        for (auto& [name, reader] : readers_)
            if (std::ranges::any_of(reader.members, reads))
                at->second.readers.push_back({.reader = &reader});
        return &at->second;
    }

    static void pass_hidden(const Log& log, Reading& reading) {
        for (auto at = log.hidden.find(std::max(reading.next, log.start));
             at != log.hidden.end() && at->second.end <= log.hw &&
             (at->second.is_marker || reading.reader->reads_committed);
             at = log.hidden.find(reading.next))
            reading.next = at->second.end;
    }
    void update(const Log& log, Reading& reading, bool progress) const {
        pass_hidden(log, reading);
        const bool is_behind = log.hw > std::max(reading.next, log.start);
        set(reading.clock, reading.reader->has_started && (is_behind || !reading.failing.empty()),
            progress);
    }
    void update(Log& log, bool progress) const {
        const bool has_writer = std::ranges::any_of(log.writers, [](const auto& writer) {
            return writer.second.unacknowledged > writer.second.written;
        });
        set(log.clock, has_writer || log.end > log.hw, progress);
        for (Reading& reading : log.readers) update(log, reading, false);
    }

    /// `change` returns whether the reader made progress.
    template <class Change>
    void read(trace::Name node, trace::Partition partition, const Change& change) {
        Log* log = log_of(partition);
        if (log == nullptr) return;
        const auto reading =
            std::ranges::find(log->readers, node_of(node).reader, &Reading::reader);
        if (reading != log->readers.end()) update(*log, *reading, change(*reading));
    }
    void reach(trace::Name node, trace::Partition partition, std::int64_t next) {
        read(node, partition, [&](Reading& reading) {
            const bool is_further = next > reading.next;
            if (is_further) reading.next = next;
            return is_further;
        });
    }
    void write(trace::Name node, trace::Partition partition, std::int64_t more, bool progress) {
        Log* log = log_of(partition);
        if (log == nullptr) return;
        Writing& writing = log->writers[node];
        writing.unacknowledged = std::max<std::int64_t>(writing.unacknowledged + more, 0);
        if (more < 0) writing.written = std::max<std::int64_t>(writing.written + more, 0);
        set(writing.clock, writing.unacknowledged > 0, progress);
        update(*log, false);
    }
    void end_process(trace::Name node) {
        if (node_of(node).client == nullptr) return;
        for (auto& [partition, log] : logs_) {
            if (const auto writer = log.writers.find(node); writer != log.writers.end())
                write(node, partition, -writer->second.unacknowledged, false);
            forget_failures(node, partition);
        }
    }
    void forget_failures(trace::Name node, trace::Partition partition) {
        read(node, partition, [](Reading& reading) {
            reading.failing.clear();
            return false;
        });
    }

    /// The node of a real client exists before that client connects.
    void on(trace::Name node, const trace::NodeStarted&) {
        if (!scenario_.is_real(names_->text(node))) start_reading(node);
    }
    void on(trace::Name, const trace::ConnectionOpened& fact) { start_reading(fact.from); }
    void start_reading(trace::Name node) {
        Reader* reader = node_of(node).reader;
        if (reader == nullptr || reader->has_started) return;
        reader->has_started = true;
        for (auto& [partition, log] : logs_) update(log, false);
    }
    void on(trace::Name node, const trace::NodeCrashed&) { end_process(node); }
    void on(trace::Name node, const trace::NodeStopped&) { end_process(node); }
    void on(trace::Name, const trace::RunPhase& fact) {
        is_over_ = fact.phase >= trace::Phase::audit;
    }

    void on(trace::Name node, const trace::LeaderStarted& fact) {
        Log* log = log_of(fact.partition);
        if (log == nullptr || fact.epoch < log->epoch) return;
        const bool progress = fact.hw.value > log->hw;
        log->epoch = fact.epoch;
        log->leader = node;
        if (fact.log_end_offset.value < log->end)
            for (auto& [client, writing] : log->writers) writing.written = 0;
        // A new leader's high watermark lags, but what was committed stays so if it has it.
        log->hw = std::min(std::max(log->hw, fact.hw.value), fact.log_end_offset.value);
        log->end = fact.log_end_offset.value;
        log->start = std::min(log->start, log->end);
        for (auto& [producer, batches] : log->undecided)
            batches.erase(batches.lower_bound(log->end), batches.end());
        update(*log, progress);
    }
    void on(trace::Name node, const trace::BatchAppended& fact) {
        Log* log = log_of(fact.partition);
        if (log == nullptr || log->leader != node) return;
        log->end = fact.base_offset.value + fact.count;
        log->hidden.erase(log->hidden.lower_bound(fact.base_offset.value), log->hidden.end());
        if (fact.control)
            log->hidden[fact.base_offset.value] = {.end = log->end, .is_marker = true};
        else if (has_transactions_)
            log->undecided[fact.producer_id][fact.base_offset.value] = log->end;
        update(*log, false);
    }
    void on(trace::Name node, const trace::MarkerAppended& fact) {
        Log* log = log_of(fact.partition);
        if (log == nullptr || log->leader != node) return;
        for (const auto& [first, end] : std::exchange(log->undecided[fact.producer_id], {}))
            if (!fact.commit && first >= fact.first_offset.value && end <= fact.offset.value)
                log->hidden[first] = {.end = end};
        update(*log, false);
    }
    void on(trace::Name node, const trace::HwAdvanced& fact) {
        Log* log = log_of(fact.partition);
        if (log == nullptr || log->leader != node || fact.hw.value <= log->hw) return;
        log->hw = fact.hw.value;
        update(*log, true);
    }
    void on(trace::Name node, const trace::LogStartAdvanced& fact) {
        Log* log = log_of(fact.partition);
        if (log == nullptr || log->leader != node) return;
        log->start = fact.log_start_offset.value;
        update(*log, false);
    }
    void on(trace::Name, const trace::TopicDeleted& fact) {
        for (auto& [partition, log] : logs_) {
            if (partition.topic != fact.topic) continue;
            log.epoch = core::no_leader_epoch;
            log.leader = {};
            log.start = log.hw = log.end = 0;
            for (Reading& reading : log.readers) reading.next = 0;
            update(log, false);
        }
    }

    void on(trace::Name node, const trace::RecordSent& fact) {
        write(node, fact.partition, fact.count, false);
        const scenario::Client* client = node_of(node).client;
        Log* log = log_of(fact.partition);
        if (log == nullptr || client == nullptr || client->is_real() || !client->producer) return;
        Writing& writing = log->writers[node];
        if (const auto since =
                blocked_sends_.waiting_since(node, *client->producer, fact.record, now_))
            writing.clock.since = std::min(writing.clock.since, *since);
    }
    void on(trace::Name node, const trace::ProduceHandled& fact) {
        Log* log = log_of(fact.partition);
        if (log == nullptr || log->leader != node || fact.duplicate ||
            fact.error != core::ErrorCode::none)
            return;
        Writing& writing = log->writers[fact.client];
        writing.written = std::min(writing.written + fact.count, writing.unacknowledged);
        update(*log, false);
    }
    void on(trace::Name node, const trace::BatchAcknowledged& fact) {
        write(node, fact.partition, -fact.count, true);
    }
    void on(trace::Name node, const trace::BatchFailed& fact) {
        write(node, fact.partition, -fact.count, false);
    }
    /// No event marks the start of a blocked send(), but it lasted max.block.ms.
    void on(trace::Name node, const trace::RecordRefused& fact) {
        const scenario::Client* client = node_of(node).client;
        if (fact.error != core::ErrorCode::request_timed_out || client == nullptr ||
            !client->producer)
            return;
        const std::int64_t limit = number_in(
            in_force(core::ConfigRole::producer, client->producer->config, "max.block.ms"));
        Clock& clock = blocked_[node];
        clock.has_work = true;
        clock.since = now_ - core::milliseconds(std::min(limit, now_.ns / 1'000'000));
        clock.first = trace::no_event;
        set(clock, false, false);
    }

    void on(trace::Name node, const trace::RecordPolled& fact) {
        const scenario::Process* process = node_of(node).process;
        if (process == nullptr || process->given) return;
        read(node, fact.partition, [&](Reading& reading) {
            reading.next = std::max(reading.next, fact.offset.value + fact.count);
            return true;
        });
    }
    /// Such work is progress only once its transaction has committed.
    bool is_transactional(trace::Name node) {
        const scenario::Process* process = node_of(node).process;
        return process != nullptr && process->commit.when == scenario::Commit::When::in_transaction;
    }
    void on(trace::Name node, const trace::RecordTaken& fact) {
        if (!is_transactional(node)) reach(node, fact.partition, fact.offset.value + 1);
    }
    void on(trace::Name node, const trace::RecordParked& fact) {
        read(node, fact.partition, [&](Reading& reading) {
            reading.next = std::max(reading.next, fact.offset.value + 1);
            return false;
        });
    }
    void on(trace::Name, const trace::OffsetsCommitted& fact) {
        reach(fact.client, fact.partition, fact.offset.value);
    }
    void on(trace::Name node, const trace::RecordProcessed& fact) {
        const scenario::Process* process = node_of(node).process;
        if (is_transactional(node)) {
            if (!fact.failed || !process->rewinds)
                reach(node, fact.partition, fact.offset.value + 1);
            return;
        }
        // An aborted transaction also counts as a failure of its input, but is not retried as one.
        const bool retries = fact.failed && process != nullptr &&
                             (!process->fails.empty() || process->emit.empty()) &&
                             (process->on_error == scenario::OnError::retry ||
                              process->on_error == scenario::OnError::park_key);
        read(node, fact.partition, [&](Reading& reading) {
            if (retries && !revoked_.contains({node, fact.partition}))
                reading.failing.insert(fact.offset.value);
            else
                reading.failing.erase(fact.offset.value);
            return !retries;
        });
    }
    void on(trace::Name node, const trace::PositionReset& fact) {
        read(node, fact.partition, [&](Reading& reading) {
            return std::exchange(reading.next, fact.to.value) != fact.to.value;
        });
    }
    void on(trace::Name node, const trace::PartitionRevoked& fact) {
        revoked_.emplace(node, fact.partition);
        forget_failures(node, fact.partition);
    }
    void on(trace::Name node, const trace::PartitionAcquired& fact) {
        revoked_.erase({node, fact.partition});
    }
    template <class Other>
    void on(trace::Name, const Other&) {}

    const scenario::Scenario& scenario_;
    bool has_transactions_;
    const trace::NameTable* names_ = nullptr;
    std::map<std::string, Reader> readers_;
    std::map<trace::Name, Node> nodes_;
    std::map<trace::Partition, Log> logs_;
    std::map<trace::Name, Clock> blocked_;
    BlockedSends blocked_sends_;
    StaleLookups lookups_;
    const bool has_real_clients_ =
        std::ranges::any_of(scenario_.clients, &scenario::Client::is_real);
    /// A worker can still fail on a record of such a partition, but does not retry it.
    std::set<std::pair<trace::Name, trace::Partition>> revoked_;
    core::Instant now_;
    trace::EventId event_ = trace::no_event;
    bool is_over_ = false;
};

StallFinder::StallFinder(const scenario::Scenario& scenario)
    : impl_(std::make_unique<Impl>(scenario)) {}
StallFinder::~StallFinder() = default;
void StallFinder::set_names(const trace::NameTable& names) { impl_->set_names(names); }
void StallFinder::on_event(const trace::Event& event) { impl_->on_event(event); }
std::vector<Stall> StallFinder::stalls() const { return impl_->stalls(); }

}  // namespace brokerscope::sim::cause
