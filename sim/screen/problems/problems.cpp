#include "sim/screen/problems/problems.h"

#include "core/base/assert.h"
#include "sim/explain/rerun/settings_in_force.h"
#include "sim/judge/trace/event_text.h"
#include "sim/judge/view/records/program_account.h"
#include "sim/picture/scene/partition_nodes.h"
#include "sim/picture/scene/sentences/harm_words.h"
#include "sim/picture/scene/visible.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/transactions.h"
#include "sim/screen/problems/problem_words.h"
#include "sim/session/sandbox_run.h"
#include "sim/tell/report/account_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <set>

namespace brokerscope::sim {

namespace {

/// The names under which `explain` knows a harm.
std::vector<std::string_view> problem_names(const Harm& harm) {
    switch (harm.kind) {
        case Harm::Kind::lost: return {"lost-acked", "lost", "txn-lost"};
        case Harm::Kind::skipped: return {"lost-effect", "lost-delivery", "skipped"};
        case Harm::Kind::written_twice: return {"dup-log"};
        case Harm::Kind::processed_twice: return {"dup-effect", "repeated"};
        case Harm::Kind::written_late: return {"order-log"};
        case Harm::Kind::processed_late:
            return {"order-key", "order-global", "late-records", "split-keys"};
        case Harm::Kind::bypassed: return {"skipped"};
        case Harm::Kind::removed: return {"unread"};
        case Harm::Kind::failed: return {"failed"};
        case Harm::Kind::dropped: return {"lost-unheard", "dropped"};
        case Harm::Kind::withdrawn: return {"withdrawn", "aborted-read", "ghost-effect"};
        case Harm::Kind::outdated: return {"stale-keys"};
        case Harm::Kind::finding: break;
    }
    return {check_name(harm.check)};
}

/// With `may_follow`, also if it only follows from the problem.
bool belongs(const Harm& harm, const ListedProblem& problem, bool may_follow) {
    const std::vector<std::string_view> names = problem_names(harm);
    const std::span checks(problem.checks);
    return std::ranges::any_of(may_follow ? checks : checks.first(1), [&](const std::string& one) {
        return std::ranges::count(names, one) > 0;
    });
}

bool is_counted_as(const Harm& harm, std::string_view count) {
    if (count == "lost") return harm.is_loss();
    if (count == "duplicated") return harm.is_duplicate();
    if (count == "out-of-order") return harm.is_reordering();
    if (count == "failed")
        return harm.kind == Harm::Kind::failed || harm.kind == Harm::Kind::dropped;
    if (count == "removed") return harm.kind == Harm::Kind::removed;
    if (count == "skipped") return harm.kind == Harm::Kind::bypassed;
    return !harm.is_on_a_card() && harm.kind != Harm::Kind::failed &&
           count == scene::harm_id(harm.kind, harm.check);
}

/// Its position among the run's harms, from 1. A tested program's own result has none.
std::size_t id_of_problem(const ListedProblem& problem) {
    return problem.question.position ? *problem.question.position + 1 : 0;
}

/// Each reader of a topic has its own entry for the same records.
std::int64_t failed_in(const Report& report) {
    std::set<std::string_view> topics;
    std::int64_t count = 0;
    for (const AccountEntry& entry : report.account)
        if (topics.insert(entry.topic).second)
            count += entry[RecordEnd::failed].count + entry[RecordEnd::abort_forced].count;
    return count;
}

/// One log shows such an event as well as three do.
bool serves_a_client(const trace::Event& event) {
    return std::holds_alternative<trace::BatchAppended>(event.payload) ||
           std::holds_alternative<trace::ProduceAnswered>(event.payload) ||
           std::holds_alternative<trace::MarkerAppended>(event.payload) ||
           std::holds_alternative<trace::TxnChanged>(event.payload);
}

/// False if it takes the other replicas to see it.
bool is_about_one_log(const Harm& harm) {
    if (harm.kind != Harm::Kind::finding) return harm.kind != Harm::Kind::lost;
    return !std::ranges::contains(
        std::array{Check::divergent, Check::inconsistent_offset, Check::txn_lost}, harm.check);
}

/// Of `mark:lost:shop/3:orders/0@broker-1` or `mark:record:shop/3@billing`; else empty.
std::string record_named_by(std::string_view entity) {
    for (const std::string_view kind : {"mark:lost:", "mark:record:"})
        if (entity.starts_with(kind)) {
            entity.remove_prefix(kind.size());
            return std::string(entity.substr(0, entity.find_first_of(":@#", entity.find('/'))));
        }
    return {};
}

}  // namespace

Problems::Problems(std::shared_ptr<const Recording> recording, std::vector<ListedProblem> list)
    : recording_(std::move(recording)), list_(std::move(list)) {
    ASSERT(recording_ != nullptr);
    for (ListedProblem& one : list_) {
        one.example = label_of(one.example);
        // The score has one number for all failed records, and one for all removed ones.
        const auto check_of = [](const ListedProblem& other) { return other.question.check; };
        if (one.count > 0 || ((check_of(one) == "failed" || check_of(one) == "unread") &&
                              std::ranges::count(list_, check_of(one), check_of) == 1))
            count_records(one);
    }
}

bool Problems::was_played(const Harm& harm) const {
    return harm.time <= played_until(recording_->scenario());
}

/// A check may count pairs or copies, but the score and the cards count records.
void Problems::count_records(ListedProblem& problem) const {
    std::set<RecordId> all;
    std::set<RecordId> played;
    std::map<std::pair<RecordId, std::string>, std::int64_t> repeats;
    std::map<std::string, std::set<RecordId>> repeated_by_effect;
    TraceReader reader(recording_->store());
    for (const Harm& harm : recording_->harms()) {
        if ((problem.count > 0 && !harm.is_on_a_card()) || !belongs(harm, problem, false)) continue;
        all.insert(harm.origin);
        if (was_played(harm)) played.insert(harm.origin);
        if (harm.kind != Harm::Kind::processed_twice || harm.since == trace::no_event) continue;
        const std::string effect =
            field(reader.at(reader.lower_bound(harm.since)), "effect", recording_->names())
                .value_or("");
        repeated_by_effect[effect].insert(harm.origin);
        problem.copies_max = std::max(problem.copies_max, 1 + ++repeats[{harm.origin, effect}]);
    }
    // In a pipeline, the steps before the side effect repeat their work too.
    for (const auto& [effect, records] : repeated_by_effect)
        if (records == all) problem.effect = effect;
    problem.records_harmed = std::ssize(played.empty() ? all : played);
    problem.records_later = std::ssize(all) - std::ssize(played);
    // A send that fails takes its transaction with it, and the score counts those records too.
    if (problem.question.check == "failed" && !all.empty() && problem.records_later == 0)
        problem.records_harmed = std::max(problem.records_harmed, failed_in(recording_->report()));
    problem.has_acks = all.empty() || std::ranges::any_of(all, [&](RecordId record) {
                           return scene::waits_for_acks(recording_->scenario(),
                                                        recording_->names().text(record.client));
                       });
}

std::string Problems::label_of(std::string text) const {
    return as_on_cards(std::move(text), recording_->scenario(), diagnosis_ ? topic_ : "");
}

std::vector<std::string> Problems::account(std::string_view language) const {
    constexpr std::size_t lines_max = 12;
    const Report& report = recording_->report();
    return account_lines(report.account, report.effects, language, lines_max);
}

void Problems::choose(std::optional<std::size_t> problem, std::string record) {
    ASSERT(!problem || *problem < list_.size());
    const bool is_told = problem == chosen_ && diagnosis_ &&
                         (record == record_ || std::ranges::count(diagnosis_->records, record) > 0);
    if (!is_told) diagnosis_.reset();
    chosen_ = problem;
    record_ = std::move(record);
    asked_records_.assign(record_.empty() ? 0 : 1, record_);
}

std::optional<std::size_t> Problems::chosen_id() const {
    return chosen_.transform([&](std::size_t place) { return id_of_problem(list_[place]); });
}

std::optional<std::size_t> Problems::find(std::size_t id) const {
    const auto found = std::ranges::find(list_, id, id_of_problem);
    if (found == list_.end()) return std::nullopt;
    return static_cast<std::size_t>(found - list_.begin());
}

bool Problems::choose_by(std::string_view entity, std::string record, trace::EventId now) {
    constexpr std::string_view prefix = "button:score:";
    const bool is_count = entity.starts_with(prefix) || entity == "mark:score";
    // The score of a tested program counts its own results, which are the first problem.
    if (is_count && chosen_ == 0 && recording_->program() != nullptr) {
        choose(0);
        return true;
    }
    if (record.empty()) record = record_named_by(entity);
    const std::optional<RecordId> id = parse_record(record, recording_->names());
    if (!is_count && !id) return false;
    for (const Harm& harm : recording_->harms()) {
        const bool fits = entity.starts_with(prefix)
                              ? is_counted_as(harm, entity.substr(prefix.size()))
                              : is_count || harm.record == id;
        const std::optional<std::size_t> found =
            fits && harm.holds_at(now) ? problem_of(harm) : std::nullopt;
        if (!found) continue;
        choose(found, is_count ? "" : record);
        return true;
    }
    // The account says where any other number comes from.
    if (is_count) choose(std::nullopt);
    return is_count;
}

void Problems::set_diagnosis(Diagnosis diagnosis) {
    ASSERT(chosen_.has_value());
    // It is no reason to hide a stall or a failed expectation.
    const auto follows = [&](const ListedProblem& one) {
        return chosen_ == 0 && one.count > 0 &&
               std::ranges::count(diagnosis.consequences, one.question.position) > 0;
    };
    for (auto next = list_.begin() + 1; next != list_.end();) {
        if (!follows(*next)) {
            ++next;
            continue;
        }
        std::ranges::copy(next->checks, std::back_inserter(list_.front().checks));
        next = list_.erase(next);
    }
    Diagnosis& own = diagnosis_.emplace(std::move(diagnosis));
    topic_ = staging().zoomed_topic();
    own.headline = label_of(own.headline);
    own.cause = label_of(own.cause);
    for (PlainAnswer::Step& step : own.steps) step.text = label_of(step.text);
}

const ListedProblem& Problems::problem() const {
    ASSERT(chosen_.has_value());
    return list_.at(chosen_.value_or(0));
}

std::optional<std::size_t> Problems::problem_of(const Harm& harm) const {
    for (const bool may_follow : {false, true})
        for (std::size_t i = 0; i < list_.size(); ++i)
            if (belongs(harm, list_[i], may_follow)) return i;
    return std::nullopt;
}

std::string Problems::headline() const {
    const std::string& text = diagnosis_ ? diagnosis_->headline : problem().example;
    if (problem().question.check == "vacuous") return diagnosis_ ? "" : text;
    return text == title_of(problem()) ? "" : text;
}

const std::vector<std::string>& Problems::shown_records() const {
    if (!record_.empty()) return asked_records_;
    return diagnosis_ && !diagnosis_->records.empty() ? diagnosis_->records : problem().records;
}

/// That of its example, or else its first.
const Harm* Problems::shown_harm() const {
    std::vector<RecordId> shown;
    for (const std::string& name : shown_records())
        if (const auto id = parse_record(name, recording_->names())) shown.push_back(*id);
    const Harm* first = nullptr;
    for (const Harm& harm : recording_->harms()) {
        if (!belongs(harm, problem(), !record_.empty())) continue;
        if (std::ranges::count(shown, harm.record) + std::ranges::count(shown, harm.origin) > 0)
            return &harm;
        if (first == nullptr) first = &harm;
    }
    return first;
}

trace::EventId Problems::event() const {
    trace::EventId last = first_sight();
    // A tested program's account has its own moment.
    if (last == trace::no_event || problem().question.check == crash_test_check) return last;
    // A picture before the last step, or between two events of one instant, is half done.
    if (diagnosis_ && !diagnosis_->steps.empty() && record_.empty() &&
        diagnosis_->steps.back().time <= played_until(recording_->scenario()))
        last = std::max(last, diagnosis_->steps.back().event);
    TraceReader reader(recording_->store());
    const std::size_t after = reader.lower_bound(time_of(last) + core::nanoseconds(1));
    return after == 0 ? last : std::max(last, reader.at(after - 1).id);
}

trace::EventId Problems::first_sight() const {
    if (const Harm* harm = shown_harm()) {
        trace::EventId last = harm->since;
        if (!record_.empty()) return last;
        // Only then does the score have the number in the title.
        for (const Harm& other : recording_->harms())
            if (belongs(other, problem(), false) && was_played(other))
                last = std::max(last, other.since);
        return last;
    }
    if (problem().event != trace::no_event) return problem().event;
    if (diagnosis_ && !diagnosis_->steps.empty()) return diagnosis_->steps.back().event;
    TraceReader reader(recording_->store());
    return reader.size() == 0 ? trace::no_event : reader.at(reader.size() - 1).id;
}

/// What the answer does not name gives its room to what it does.
void Problems::fold_the_rest(stage::Options& options) const {
    if (!diagnosis_ || diagnosis_->steps.empty()) return;
    const scenario::Cluster& cluster = recording_->scenario().cluster;
    const auto names_any = [](const std::string& text, const auto& nodes) {
        return std::ranges::any_of(nodes, [&](const auto& node) { return text.contains(node.id); });
    };
    bool needs_replicas = false;
    bool needs_controllers = names_any(diagnosis_->cause, cluster.controllers);
    TraceReader reader(recording_->store());
    for (const PlainAnswer::Step& step : diagnosis_->steps) {
        options.steps.emplace_back(step.event, step.text);
        const trace::Event& event = reader.at(reader.lower_bound(step.event));
        needs_replicas |= names_any(step.text, cluster.brokers) && !serves_a_client(event);
        needs_controllers |= names_any(step.text, cluster.controllers);
        if (const auto partition = field(event, "partition", recording_->names()))
            options.subjects.insert(*partition);
        for (const std::string& node : recording_->scenario().node_ids())
            if (step.text.contains(node)) options.subjects.insert(node);
    }
    options.steps_run = recording_->hash();
    options.folds_controllers = !needs_controllers;
    // Only the flow has cards for direct calls.
    if (!recording_->scenario().services.empty() &&
        std::ranges::none_of(options.subjects, [](const auto& one) { return one.contains('/'); }))
        return options.set(stage::Layer::flow, true);
    // One partition leaves room for its few consumers to have boxes of their own.
    if (const std::string topic = options.zoomed_topic();
        !topic.empty() &&
        std::ranges::count_if(recording_->scenario().clients, [&](const scenario::Client& one) {
            return one.consumer && scene::uses_topic(one, topic);
        }) <= 2)
        options.set(stage::Layer::effects, true);
    // A stall has no harm to a record. It is a matter of replicas, whoever the steps name.
    const Harm* harm = shown_harm();
    if (needs_replicas || harm == nullptr || !is_about_one_log(*harm)) return;
    options.set(stage::Layer::replicas, false);
    // Where its commit is in its loop decides what a consumer repeats or skips.
    if (harm->kind == Harm::Kind::processed_twice || harm->kind == Harm::Kind::skipped ||
        (harm->kind == Harm::Kind::finding && harm->check == Check::commit_ahead))
        if (std::ranges::count_if(recording_->scenario().clients, [](const scenario::Client& one) {
                return one.consumer.has_value();
            }) == 1)
            options.set(stage::Layer::consumer_code, true);
    // The flow has no transactions, which would be the point of a problem that involves them.
    const auto emits = [&](const scenario::Client& client) {
        return client.consumer && !client.consumer->process.emit.empty() &&
               options.subjects.contains(client.id);
    };
    if (std::ranges::none_of(recording_->scenario().clients, emits) ||
        scenario::has_transactions(recording_->scenario()))
        return;
    options.zoom.clear();
    for (const stage::Layer layer :
         {stage::Layer::flow, stage::Layer::consumer_code, stage::Layer::watermarks})
        options.set(layer, true);
}

trace::EventId Problems::opening() const {
    if (chosen_) return event();
    // The last kind of thing that happens is usually how the cluster has recovered.
    TraceReader reader(recording_->store());
    std::set<std::size_t> kinds;
    trace::EventId news = trace::no_event;
    trace::EventId work = trace::no_event;
    bool has_fault = false;
    bool has_deletion = false;
    for (std::size_t place = reader.lower_bound(core::Instant{}); place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        const auto* phase = std::get_if<trace::RunPhase>(&event.payload);
        if (phase != nullptr && phase->phase >= trace::Phase::audit) break;
        has_fault |= std::holds_alternative<trace::FaultFired>(event.payload);
        if (has_fault && scene::is_notable(event) && kinds.insert(event.payload.index()).second)
            news = event.id;
        has_deletion |= std::holds_alternative<trace::TopicDeleted>(event.payload);
        if (std::holds_alternative<trace::BatchAcknowledged>(event.payload) ||
            std::holds_alternative<trace::RecordProcessed>(event.payload))
            work = event.id;
    }
    // A deleted topic leaves nothing to look at.
    return news != trace::no_event && !has_deletion ? news : work;
}

stage::Options Problems::staging() const {
    stage::Options options;
    if (problem().question.check == crash_test_check) options.program = recording_->program();
    for (const std::string& name : shown_records())
        if (const auto record = scenario::parse_record(name)) options.records.push_back(*record);
    options.zoom = problem().partition;
    if (const Harm* harm = shown_harm()) {
        const trace::NameTable& names = recording_->names();
        options.records.push_back(
            {std::string(names.text(harm->record.client)), harm->record.number.value});
        if (harm->partition != trace::Partition{})
            options.zoom =
                fmt::format("{}/{}", names.text(harm->partition.topic), harm->partition.index);
    }
    options.marked = options.records;
    options.zoom_hides_clients = true;
    // A few partitions fit together, and a problem often involves several of them.
    constexpr std::int64_t partitions_few = 3;
    std::int64_t partitions = 0;
    for (const scenario::Topic& topic : recording_->scenario().cluster.topics)
        partitions += topic.partitions_max();
    // Steps in another topic could not be seen in this partition.
    TraceReader reader(recording_->store());
    const auto is_elsewhere = [&](const PlainAnswer::Step& step) {
        const auto partition =
            field(reader.at(reader.lower_bound(step.event)), "partition", recording_->names());
        return partition && !partition->starts_with("__") &&
               cause::topic_of(*partition) != cause::topic_of(options.zoom);
    };
    // But a topic that no step names, and that no processor feeds, only takes room.
    const auto emits = [](const scenario::Client& one) {
        return one.consumer && !one.consumer->process.emit.empty();
    };
    const bool has_one_topic = !diagnosis_ || recording_->scenario().cluster.topics.size() <= 1 ||
                               std::ranges::any_of(recording_->scenario().clients, emits);
    if (partitions <= partitions_few && !options.zoom.empty())
        options.zoom = has_one_topic ? "" : std::string(cause::topic_of(options.zoom));
    if ((diagnosis_ && std::ranges::any_of(diagnosis_->steps, is_elsewhere))) options.zoom.clear();
    // Without this layer, the work on a partition is drawn in its current owner.
    std::set<trace::Name> workers;
    for (std::size_t i = 0; diagnosis_ && i < diagnosis_->steps.size(); ++i)
        if (const trace::Event event = reader.at(reader.lower_bound(diagnosis_->steps[i].event));
            std::holds_alternative<trace::RecordEffect>(event.payload) ||
            std::holds_alternative<trace::RecordProcessed>(event.payload))
            workers.insert(event.node);
    if (workers.size() > 1) options.set(stage::Layer::effects, true);
    fold_the_rest(options);
    return options;
}

core::Instant Problems::time_of(trace::EventId event) const {
    TraceReader reader(recording_->store());
    const std::size_t place = reader.lower_bound(event);
    return place < reader.size() ? reader.at(place).time : recording_->end();
}

std::vector<core::Instant> Problems::landmarks() const {
    std::vector<core::Instant> times;
    if (chosen_) times.push_back(time_of(event()));
    if (diagnosis_)
        for (const Diagnosis::Step& step : diagnosis_->steps) times.push_back(step.time);
    for (const ListedProblem& one : list_)
        if (one.event != trace::no_event) times.push_back(time_of(one.event));
    return times;
}

core::Instant Problems::replay_start() const {
    core::Instant first = time_of(event());
    if (diagnosis_)
        for (const Diagnosis::Step& step : diagnosis_->steps) first = std::min(first, step.time);
    const core::Duration hop = recording_->scenario().cluster.network.latency.first;
    return std::max(first - (hop * 2), core::Instant{});
}

std::optional<std::size_t> Problems::step_at(trace::EventId now) const {
    std::optional<std::size_t> last;
    for (std::size_t i = 0; diagnosis_ && now != trace::no_event && i < diagnosis_->steps.size();
         ++i)
        if (diagnosis_->steps[i].event <= now) last = i;
    return last;
}

}  // namespace brokerscope::sim
