#include "sim/tell/scene/recap.h"

#include "core/base/printable.h"
#include "sim/judge/trace/batch_identity.h"
#include "sim/tell/scene/harm_marks.h"
#include "sim/tell/scene/recap_lines.h"
#include "sim/tell/scene/recap_weights.h"
#include "sim/tell/scene/record_label.h"
#include "sim/tell/scene/timeline.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <variant>

namespace brokerscope::sim::scene {

namespace {

constexpr std::size_t listed_max = 40;  ///< records of a line that are looked up
constexpr std::size_t list_bytes = 40;  ///< a longer list becomes a count

// What a line weighs, before the bonuses.
constexpr int stop_weight = 1000;
constexpr int evidence_weight = 135;
constexpr int harm_weight = 95;
constexpr int new_bonus = 35;
constexpr int named_bonus = 22;
constexpr int node_bonus = 8;
constexpr int outdated_penalty = 12;
constexpr int repeat_penalty = 12;  ///< for each heavier line of the same kind

/// Records that an event is about: by their batch's content, or numbered from `first`.
struct RecordSpan {
    std::int64_t count = 0;
    std::optional<trace::ContentHash> content{};
    std::int32_t index = 0;
    std::optional<RecordId> first{};
};

/// Events that share a line.
struct EventGroup {
    trace::Event last;
    trace::Event first;
    int weight = 0;
    std::int64_t events = 0;
    std::int64_t count = 0;  ///< of records
    std::vector<RecordId> records{};
    RecordSpan last_span{};
    std::optional<std::pair<RecordId, RecordId>> extremes{};  ///< of the records
    trace::Name other{};
    bool is_repetitive = false;  ///< the same records come again and again, as in retries
};

/// Whether an event gets a line, and what keeps its line apart from others of its kind and node.
struct Sorting {
    bool is_told = true;
    std::int64_t apart = 0;
    int extra = 0;
};

class RecapFold {
public:
    RecapFold(const RecapRun& run, const RecapSpan& span, std::string_view language)
        : run_(run), span_(span), language_(language), names_(run.store.names()) {}

    void apply(const trace::Event& event) {
        remember(event);
        if (event.time < core::Instant{0}) return;
        const bool is_stop = span_.is_event && event.id == span_.until;
        if (is_stop || std::ranges::find(span_.evidence, event.id) != span_.evidence.end()) {
            singles_.push_back({event, event});
            add(singles_.back(), event);
            singles_.back().weight = is_stop ? stop_weight : evidence_weight;
        }
        const int weight = weight_of_kind(event.payload.index());
        if (weight == 0) return;
        // The client that sets up the cluster is not on the stage.
        if (std::holds_alternative<trace::NodeStopped>(event.payload) ||
            std::holds_alternative<trace::NodeStarted>(event.payload))
            if (std::ranges::count(run_.scenario.node_ids(), names_.text(event.node)) == 0) return;
        const Sorting sorting =
            std::visit([&](const auto& fact) { return sort(event, fact); }, event.payload);
        if (!sorting.is_told) return;
        const auto key = std::tuple(event.payload.index(), event.node, sorting.apart);
        auto group = groups_.find(key);
        if (group == groups_.end()) group = groups_.emplace(key, EventGroup{event, event}).first;
        group->second.weight = weight + sorting.extra;
        add(group->second, event);
    }

    std::vector<Happening> finish() && {
        std::vector<EventGroup*> groups;
        for (auto& [key, group] : groups_) {
            const auto is_same = [&](const EventGroup& one) {
                return one.last.id == group.last.id;
            };
            if (group.events == 1 && std::ranges::any_of(singles_, is_same)) continue;
            if (group.last.id > span_.since) group.weight += new_bonus;
            if (is_outdated(group.last)) group.weight -= outdated_penalty;
            if (std::ranges::find(span_.nodes, names_.text(group.last.node)) != span_.nodes.end())
                group.weight += node_bonus;
            // It stays below harm, which is what such a text is about first.
            if (!is_outdated(group.last) && is_kind_named(group.last.payload.index(), span_.words))
                group.weight +=
                    std::clamp(harm_weight + new_bonus - 1 - group.weight, 0, named_bonus);
            groups.push_back(&group);
        }
        std::ranges::sort(groups, std::greater{}, [](const EventGroup* group) {
            return std::pair(group->weight, group->last.id);
        });
        std::map<std::size_t, int> heavier;
        for (EventGroup* group : groups)
            group->weight -= repeat_penalty * heavier[group->last.payload.index()]++;
        prefer_news(groups);
        for (EventGroup& single : singles_) groups.push_back(&single);
        std::vector<std::pair<trace::EventId, Happening>> lines;
        for (const EventGroup* group : groups) {
            if (group->weight <= 0) continue;
            Happening line = happening_of(*group);
            std::erase_if(lines, [&](const auto& other) {
                return other.second.text == line.text && other.second.weight < line.weight;
            });
            lines.emplace_back(tells_state(*group) ? group->last.id : group->first.id,
                               std::move(line));
        }
        add_harms(lines);
        std::ranges::stable_sort(lines, {}, [](const auto& line) { return line.first; });
        std::vector<Happening> happenings;
        happenings.reserve(lines.size());
        for (auto& line : lines) happenings.push_back(std::move(line.second));
        return happenings;
    }

private:
    /// "It has no leader" would contradict a picture in which it has one again.
    bool is_outdated(const trace::Event& event) {
        if (const auto* shrunk = std::get_if<trace::IsrShrunk>(&event.payload))
            return last_isr_growth_[shrunk->partition] > event.id;
        const auto* elected = std::get_if<trace::LeaderElected>(&event.payload);
        return elected != nullptr && elected->leader == core::no_broker &&
               former_leaders_[elected->partition].second > event.id;
    }

    /// An event that an earlier stop has shown is not the callout again.
    void prefer_news(const std::vector<EventGroup*>& groups) const {
        const auto news = std::ranges::find_if(
            groups, [&](const EventGroup* one) { return one->last.id > span_.since; });
        if (news != groups.end() && news != groups.begin())
            (*news)->weight = groups.front()->weight + 1;
    }

    /// What later events refer to only by a number.
    void remember(const trace::Event& event) {
        const trace::Payload& payload = event.payload;
        if (const auto* sent = std::get_if<trace::RecordSent>(&payload)) {
            const RecordSpan fresh{.first = RecordId{event.node, sent->record}};
            RecordSpan& batch = batches_[{event.node, sent->batch}];
            if (sent->index == 0) batch = fresh;
            if (batch.first && batch.first->number.value + batch.count != sent->record.value)
                batch.first.reset();
            batch.count += sent->count;
        } else if (const auto* batch = std::get_if<trace::BatchSent>(&payload)) {
            const RecordSpan records{batch->count, identity_of(run_.index, event)};
            batches_[{event.node, batch->batch}] = records;
            requests_[{event.node, batch->partition, batch->correlation_id}] = records;
            if (batch->base_sequence.value >= 0)
                sequenced_[{batch->partition, batch->producer_id, batch->base_sequence}] = records;
        } else if (const auto* polled = std::get_if<trace::RecordPolled>(&payload)) {
            const auto from = polls_.lower_bound({event.node, polled->partition, polled->offset});
            polls_.erase(from, polls_.lower_bound({event.node, polled->partition,
                                                   polled->offset + polled->count}));
            polls_[{event.node, polled->partition, polled->offset}] = {
                polled->count, identity_of(run_.index, event), polled->index};
        } else if (std::holds_alternative<trace::BatchAppended>(payload)) {
            last_appends_.insert_or_assign(event.node, event);
        } else if (const auto* lost = std::get_if<trace::DiskLost>(&payload)) {
            note_torn_write(event, *lost);
        } else if (const auto* led = std::get_if<trace::LeaderStarted>(&payload)) {
            former_leaders_[led->partition] = {std::exchange(leaders_[led->partition], event.node),
                                               event.id};
        } else if (const auto* grown = std::get_if<trace::IsrExpanded>(&payload)) {
            last_isr_growth_[grown->partition] = event.id;
        } else if (std::holds_alternative<trace::TxnEnded>(payload)) {
            ended_at_[event.node] = event.time;
        } else if (const auto* came = std::get_if<trace::MessageDelivered>(&payload)) {
            if (came->api == core::ApiKey::fetch) last_fetches_[{came->to, came->from}] = event.id;
        } else if (const auto* read = std::get_if<trace::ReadReplicaChanged>(&payload)) {
            read_replicas_[{event.node, read->partition}] = read->replica;
        } else if (const auto* fired = std::get_if<trace::FaultFired>(&payload)) {
            actions_[fired->fault] = fired->action;
        } else if (const auto* ended = std::get_if<trace::FaultEnded>(&payload)) {
            fault_ends_.emplace(ended->fault, event.time);
        } else if (std::holds_alternative<trace::NodeStarted>(payload) ||
                   std::holds_alternative<trace::NodeResumed>(payload)) {
            returns_.emplace(event.node, event.time);
        } else if (const auto* phase = std::get_if<trace::RunPhase>(&payload)) {
            is_settling_ = phase->phase >= trace::Phase::settle;
        }
    }

    /// A loss of less than the last batch leaves a part of that batch on disk.
    void note_torn_write(const trace::Event& event, const trace::DiskLost& lost) {
        const auto last = last_appends_.find(event.node);
        if (last == last_appends_.end()) return;
        const auto& batch = std::get<trace::BatchAppended>(last->second.payload);
        const std::string_view file = names_.text(lost.file);
        const std::string directory =
            fmt::format("{}-{}/", names_.text(batch.partition.topic), batch.partition.index);
        if (lost.bytes >= batch.bytes || !file.starts_with(directory) || !file.ends_with(".log"))
            return;
        EventGroup torn{event, event};
        add(torn, last->second);
        const Bilingual words{"torn write on {0}: only {1} of the {2} bytes of {3} are on disk",
                              "{0} 只写了一部分：{3} 共 {2} 字节，只有 {1} 字节落盘"};
        torn_writes_[event.id] = fmt::format(
            fmt::runtime(words.in(language_)), names_.text(event.node), batch.bytes - lost.bytes,
            batch.bytes, in_words(torn.records, torn.count, torn.extremes));
    }

    trace::Name source_of(trace::Name consumer, trace::Partition partition) {
        const auto follower = read_replicas_.find({consumer, partition});
        if (follower == read_replicas_.end()) {
            // What a poll returns may have been fetched before the leader changed.
            const auto [former, change] = former_leaders_[partition];
            const bool is_older = last_fetches_[{consumer, leaders_[partition]}] < change;
            return is_older && former != trace::Name{} ? former : leaders_[partition];
        }
        const trace::Name* name =
            run_.store.names().find(fmt::format("broker-{}", follower->second.value));
        return name != nullptr ? *name : leaders_[partition];
    }

    template <class Fact>
    RecordSpan records_in(const trace::Event& event, const Fact& fact) {
        const trace::Name node = event.node;
        if constexpr (std::is_same_v<Fact, trace::RecordPolled>) {
            return {fact.count, identity_of(run_.index, event), fact.index};
        } else if constexpr (std::is_same_v<Fact, trace::RecordsCompacted>) {
            return {fact.to - fact.from, run_.index.as_sent(fact.content),
                    static_cast<std::int32_t>(fact.from - fact.batch_offset)};
        } else if constexpr (requires { fact.content, fact.count; }) {
            return {fact.count, run_.index.as_sent(identity_of(run_.index, event))};
        } else if constexpr (requires { fact.base_sequence, fact.count; }) {
            const auto sent =
                sequenced_.find({fact.partition, fact.producer_id, fact.base_sequence});
            return sent != sequenced_.end() ? sent->second : RecordSpan{fact.count};
        } else if constexpr (requires { fact.record, fact.count; }) {
            return {.count = fact.count, .first = RecordId{node, fact.record}};
        } else if constexpr (requires { fact.record, fact.client; }) {
            return {.count = 1, .first = RecordId{fact.client, fact.record}};
        } else if constexpr (requires { fact.record; }) {
            return {.count = 1, .first = RecordId{node, fact.record}};
        } else if constexpr (requires { fact.batch; }) {
            return batches_[{node, fact.batch}];
        } else if constexpr (requires { fact.client, fact.partition, fact.correlation_id; }) {
            return requests_[{fact.client, fact.partition, fact.correlation_id}];
        } else if constexpr (requires { fact.worker; } ||
                             std::is_same_v<Fact, trace::RecordParked>) {
            const auto next = polls_.upper_bound({node, fact.partition, fact.offset});
            if (next == polls_.begin()) return {1};
            const auto& [where, polled] = *std::prev(next);
            const auto& [reader, partition, offset] = where;
            if (reader != node || partition != fact.partition) return {1};
            return {1, polled.content,
                    polled.index + static_cast<std::int32_t>(fact.offset - offset)};
        } else {
            return {};
        }
    }

    std::optional<RecordId> record_of(const RecordSpan& span, std::int64_t nth) const {
        if (span.content)
            return run_.index.record_at(*span.content, span.index + static_cast<std::int32_t>(nth));
        if (!span.first) return std::nullopt;
        return RecordId{span.first->client, trace::RecordNumber{span.first->number.value + nth}};
    }

    void add(EventGroup& group, const trace::Event& event) {
        group.last = event;
        ++group.events;
        std::visit(
            [&]<class Fact>(const Fact& fact) {
                group.last_span = records_in(event, fact);
                if constexpr (requires { fact.error; })
                    group.is_repetitive = fact.error != core::ErrorCode::none;
                if constexpr (requires { fact.duplicate; }) group.is_repetitive = true;
                if constexpr (requires { fact.failed; }) group.is_repetitive = fact.failed;
                if constexpr (requires { fact.fault; }) group.other = actions_[fact.fault];
                if constexpr (std::is_same_v<Fact, trace::RecordPolled>)
                    group.other = source_of(event.node, fact.partition);
            },
            event.payload);
        group.count += group.last_span.count;
        if (group.last_span.count > 0)
            for (const std::int64_t nth : {std::int64_t{0}, group.last_span.count - 1})
                if (const auto record = record_of(group.last_span, nth)) {
                    const auto [lowest, highest] =
                        group.extremes.value_or(std::pair(*record, *record));
                    group.extremes.emplace(std::min(lowest, *record), std::max(highest, *record));
                }
        for (std::int64_t i = 0; i < group.last_span.count && group.records.size() < listed_max;
             ++i) {
            const auto record = record_of(group.last_span, i);
            if (!record) break;
            if (group.is_repetitive && std::ranges::count(group.records, *record) > 0)
                --group.count;
            else
                group.records.push_back(*record);
        }
    }

    std::string_view action_of(std::int32_t fault) { return names_.text(actions_[fault]); }

    template <class Fact>
    Sorting sort(const trace::Event& event, const Fact& fact) {
        Sorting sorting = sort_kind(event, fact);
        if constexpr (requires { fact.partition; }) {
            if (run_.scenario.topic(names_.text(fact.partition.topic)) == nullptr) return {false};
            if constexpr (!requires { fact.worker; } && !requires { fact.batch; })
                sorting.apart = (sorting.apart * 4096 + fact.partition.topic.value) * 4096 +
                                fact.partition.index;
        }
        if constexpr (std::is_same_v<Fact, trace::TopicCreated>)
            sorting.is_told = !names_.text(fact.topic).starts_with("__");
        if constexpr (requires { fact.error; })
            sorting.apart = sorting.apart * 512 + static_cast<std::int64_t>(fact.error);
        if constexpr (requires { fact.role; })
            sorting.is_told = sorting.is_told && fact.role == trace::Role::leader;
        return sorting;
    }

    template <class Fact>
    Sorting sort_kind(const trace::Event& event, const Fact& fact) {
        using namespace core::trace;
        if constexpr (std::is_same_v<Fact, NodeStarted>) {
            return {event.time > core::Instant{0} && !is_settling_, fact.incarnation > 1 ? 1 : 0};
        } else if constexpr (std::is_same_v<Fact, FaultFired>) {
            // What is done before the first record, or the first poll, only sets the scene.
            const std::string_view action = names_.text(fact.action);
            const bool is_setup = action == "reset-offsets" ? polls_.empty() : batches_.empty();
            return {has_own_line(action), fact.fault, is_setup ? -55 : 0};
        } else if constexpr (std::is_same_v<Fact, FaultEnded>) {
            return {has_own_line(action_of(fact.fault)) && !is_settling_, fact.fault};
        } else if constexpr (std::is_same_v<Fact, FaultTouched>) {
            const std::string_view action = action_of(fact.fault);
            const Flight* flight = run_.flights.find(fact.message);
            const std::int64_t link =
                flight != nullptr ? flight->from.value * 4096L + flight->to.value : 0;
            return {fact.what == Touched::message && (action == "lose" || action == "hold" ||
                                                      action == "delay" || action == "answer"),
                    link * 4096 + fact.fault};
        } else if constexpr (std::is_same_v<Fact, BatchSent>) {
            return {true, fact.to.value * 2 + (fact.attempt > 1 ? 1 : 0)};
        } else if constexpr (std::is_same_v<Fact, RecordPolled>) {
            return {true, source_of(event.node, fact.partition).value};
        } else if constexpr (std::is_same_v<Fact, BatchFailed>) {
            return {true, static_cast<std::int64_t>(fact.outcome)};
        } else if constexpr (std::is_same_v<Fact, BatchAppended>) {
            return {!fact.control};
        } else if constexpr (std::is_same_v<Fact, ProduceHandled>) {
            return {fact.duplicate};
        } else if constexpr (std::is_same_v<Fact, ProduceAnswered>) {
            return {fact.error != core::ErrorCode::none};
        } else if constexpr (std::is_same_v<Fact, LeaderElected>) {
            return {!fact.first, fact.epoch.value, fact.leader == core::no_broker ? 8 : 0};
        } else if constexpr (std::is_same_v<Fact, IsrShrunk>) {
            return {true, fact.removed.value};
        } else if constexpr (std::is_same_v<Fact, RecordTaken>) {
            const scenario::Client* client = run_.scenario.client(names_.text(event.node));
            return {client != nullptr && checks_first(*client)};
        } else if constexpr (std::is_same_v<Fact, LogRecovered>) {
            return {fact.cut_bytes > 0};
        } else if constexpr (std::is_same_v<Fact, RecordProcessed>) {
            // The line of the side effect says the same.
            const scenario::Client* client = run_.scenario.client(names_.text(event.node));
            const bool has_effect =
                client != nullptr && client->consumer && !client->consumer->process.effect.empty();
            return {fact.failed || !has_effect, fact.failed ? 1 : 0, fact.failed ? 34 : 0};
        } else if constexpr (std::is_same_v<Fact, PositionReset>) {
            // Starting at 0 together with the run is no news.
            const bool is_news =
                fact.to.value > 0 || event.time > core::Instant{0} + core::seconds(7);
            return {is_news, fact.to.value};
        } else if constexpr (std::is_same_v<Fact, DiskLost>) {
            return {names_.text(fact.file).ends_with(".log"), fact.file.value};
        } else if constexpr (std::is_same_v<Fact, ProducerIdentified>) {
            const bool is_first = identified_.insert(event.node).second;
            // Every transaction ends with a new epoch, which is no news.
            const bool is_routine = ended_at_[event.node] == event.time;
            return {!is_first && !is_routine, static_cast<std::int64_t>(event.id.value)};
        } else if constexpr (std::is_same_v<Fact, ProducersExpired> ||
                             std::is_same_v<Fact, LogStartAdvanced> ||
                             std::is_same_v<Fact, RecordsCompacted>) {
            return {leaders_[fact.partition] == event.node};  // followers do the same
        } else if constexpr (std::is_same_v<Fact, TxnEnded> ||
                             std::is_same_v<Fact, MarkerAppended>) {
            return {true, fact.commit ? 1 : 0, fact.commit ? 0 : 14};
        } else {
            return sort_by_subject(fact);
        }
    }

    /// Events about a group, a table or a service.
    template <class Fact>
    Sorting sort_by_subject(const Fact& fact) {
        using namespace core::trace;
        if constexpr (std::is_same_v<Fact, MemberLeft>) {
            return {true, fact.client.value, fact.departure == Departure::left ? -14 : 0};
        } else if constexpr (std::is_same_v<Fact, OffsetsCommitted>) {
            // A commit that moves its group back keeps its line.
            const bool is_lower =
                fact.offset < std::exchange(committed_[{fact.group, fact.partition}], fact.offset);
            return {true, fact.group.value * 2 + (is_lower ? 1 : 0), is_lower ? 70 : 0};
        } else if constexpr (std::is_same_v<Fact, TxnChanged>) {
            return {fact.cause == TxnCause::fenced || fact.cause == TxnCause::timeout ||
                        fact.cause == TxnCause::expired,
                    static_cast<std::int64_t>(fact.state)};
        } else if constexpr (std::is_same_v<Fact, LogTruncated>) {
            return {true, fact.from.value % 64 * 64 + fact.to.value % 64};
        } else if constexpr (std::is_same_v<Fact, RowWritten>) {
            return {true, fact.table.value};
        } else if constexpr (std::is_same_v<Fact, CallAnswered>) {
            return {true, fact.service.value, fact.error == core::ErrorCode::none ? 0 : 36};
        } else if constexpr (requires { fact.group; }) {
            return {true, fact.group.value};
        } else {
            return {};
        }
    }

    /// A list if it is short, else a count with the lowest and the highest.
    std::string in_words(std::span<const RecordId> records, std::int64_t count,
                         const std::optional<std::pair<RecordId, RecordId>>& extremes) const {
        const auto list = [&](std::span<const RecordId> some) {
            std::vector<RecordId> shown;
            for (const RecordId one : some)
                shown.push_back(shown_as(one, run_.scenario, run_.index, names_));
            return record_list(shown, run_.scenario, names_);
        };
        if (std::ssize(records) == count && count > 0)
            if (std::string all = list(records); all.size() <= list_bytes) return all;
        const Bilingual words =
            count == 1 ? Bilingual{"{} record", "{} 条消息"} : Bilingual{"{} records", "{} 条消息"};
        std::string text = fmt::format(fmt::runtime(words.in(language_)), count);
        if (!extremes || extremes->first.client != extremes->second.client) return text;
        if (extremes->first == extremes->second)
            return fmt::format("{} (×{})", list({&extremes->first, 1}), count);
        return fmt::format("{} ({} … {})", text, list({&extremes->first, 1}),
                           list({&extremes->second, 1}));
    }

    static std::string when(core::Instant first, core::Instant last) {
        std::string from = clock_text(first);
        const std::string to = clock_text(last);
        if (from == to) return from;
        if (from.ends_with(" s") && to.ends_with(" s")) from.resize(from.size() - 2);
        return from + "–" + to;
    }

    /// Such a line tells only of its latest event, and has that event's time.
    bool tells_state(const EventGroup& group) const {
        const trace::Payload& last = group.last.payload;
        return std::holds_alternative<trace::OffsetsCommitted>(last) ||
               std::holds_alternative<trace::GroupRebalanced>(last) ||
               std::holds_alternative<trace::LogStartAdvanced>(last) ||
               std::holds_alternative<trace::TxnSkipped>(last) ||
               tells_only_last({group.last, group.events, {}, {}, &group.first}, run_);
    }

    /// The picture shows a failure only while it lasts, so its line says when it ended.
    std::string ending_of(const trace::Event& event) const {
        const auto tell = [&](const auto& times, auto key, Bilingual words) {
            const auto time = times.upper_bound({key, event.time});
            if (time == times.end() || time->first != key) return std::string();
            return fmt::format(fmt::runtime(words.in(language_)), clock_text(time->second));
        };
        if (const auto* fired = std::get_if<trace::FaultFired>(&event.payload))
            return tell(fault_ends_, fired->fault, {" (until {})", "（至 {}）"});
        const bool goes_away = std::holds_alternative<trace::NodeCrashed>(event.payload) ||
                               std::holds_alternative<trace::NodeStopped>(event.payload) ||
                               std::holds_alternative<trace::NodePaused>(event.payload);
        return goes_away ? tell(returns_, event.node, {" (back at {})", "（{} 恢复）"}) : "";
    }

    Happening happening_of(const EventGroup& group) const {
        const RecapLine line{group.last, group.events,
                             in_words(group.records, group.count, group.extremes),
                             names_.text(group.other), &group.first};
        const auto torn = torn_writes_.find(group.last.id);
        const std::string text =
            torn != torn_writes_.end() ? torn->second : line_of(line, run_, language_);
        return {
            .when = when(tells_state(group) ? group.last.time : group.first.time, group.last.time),
            .text = core::printable(text + ending_of(group.last)),
            .node = std::string(names_.text(group.last.node)),
            .weight = group.weight};
    }

    void add_harms(std::vector<std::pair<trace::EventId, Happening>>& lines) const {
        std::map<Harm::Kind, std::vector<const Harm*>> by_kind;
        for (const Harm& harm : run_.harms)
            if (harm.holds_at(span_.until) &&
                (harm.kind != Harm::Kind::skipped ||
                 !only_looks_up(run_.scenario.client(names_.text(harm.node)))))
                by_kind[harm.kind].push_back(&harm);
        for (const auto& [kind, harms] : by_kind) {
            std::vector<RecordId> records;
            for (const Harm* harm : harms) records.push_back(harm->record);
            const Harm& last = *harms.back();
            if (last.is_loss()) std::ranges::sort(records);
            const std::string listed =
                in_words(records, std::ssize(records),
                         std::pair(std::ranges::min(records), std::ranges::max(records)));
            lines.emplace_back(
                harms.front()->since,
                Happening{.kind = Happening::Kind::harm,
                          .when = when(harms.front()->time, last.time),
                          .text = core::printable(line_of(kind, listed, language_)),
                          .node = std::string(names_.text(last.node)),
                          .weight = harm_weight + (last.since > span_.since ? new_bonus : 0)});
        }
    }

    const RecapRun& run_;
    const RecapSpan& span_;
    std::string_view language_;
    const trace::NameTable& names_;
    std::map<std::tuple<std::size_t, trace::Name, std::int64_t>, EventGroup> groups_;
    std::vector<EventGroup> singles_;
    std::map<std::pair<trace::Name, trace::BatchNumber>, RecordSpan> batches_;
    std::map<std::tuple<trace::Name, trace::Partition, std::int32_t>, RecordSpan> requests_;
    std::map<std::tuple<trace::Name, trace::Partition, core::Offset>, RecordSpan> polls_;
    std::map<std::tuple<trace::Partition, core::ProducerId, core::Sequence>, RecordSpan> sequenced_;
    std::map<trace::Partition, trace::Name> leaders_;
    std::map<trace::Partition, trace::EventId> last_isr_growth_;
    std::map<std::pair<trace::Name, trace::Partition>, core::BrokerId> read_replicas_;
    std::map<std::int32_t, trace::Name> actions_;
    std::set<std::pair<std::int32_t, core::Instant>> fault_ends_;
    std::set<std::pair<trace::Name, core::Instant>> returns_;
    std::map<std::pair<trace::Name, trace::Partition>, core::Offset> committed_;
    std::map<trace::Partition, std::pair<trace::Name, trace::EventId>> former_leaders_;
    std::map<std::pair<trace::Name, trace::Name>, trace::EventId> last_fetches_;  ///< by to, from
    std::map<trace::Name, trace::Event> last_appends_;
    std::map<trace::EventId, std::string> torn_writes_;
    std::map<trace::Name, core::Instant> ended_at_;  ///< the last transaction of each client
    std::set<trace::Name> identified_;
    bool is_settling_ = false;
};

}  // namespace

std::vector<Happening> recap(const RecapRun& run, const RecapSpan& span,
                             std::string_view language) {
    if (span.until == trace::no_event) return {};
    RecapFold fold(run, span, language);
    TraceReader reader(run.store);
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (event.id > span.until) break;
        fold.apply(event);
    }
    return std::move(fold).finish();
}

}  // namespace brokerscope::sim::scene
