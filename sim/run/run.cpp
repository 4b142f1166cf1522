#include "sim/run/run.h"

#include "core/broker/broker.h"
#include "sim/judge/account/accounting.h"
#include "sim/judge/guarantee/allowances.h"
#include "sim/judge/guarantee/because.h"
#include "sim/judge/verdict/counted_report.h"
#include "sim/run/controllers.h"
#include "sim/run/ending/convergence.h"
#include "sim/run/ending/disk_audit.h"
#include "sim/run/process_of.h"
#include "sim/run/record_contents.h"
#include "sim/run/standstill.h"
#include "sim/run/topic_ids.h"
#include "sim/world/app/auditor.h"

#include <algorithm>
#include <set>

namespace brokerscope::sim {

namespace {

constexpr core::Instant story_start{0};
/// How often a run looks whether a phase is over.
constexpr core::Duration look_interval = core::milliseconds(50);
/// How long a cluster may need to come to rest after the faults (the liveness bound).
constexpr core::Duration audit_limit = core::seconds(600);
/// How long a run that goes on writing may take to a moment at which nothing is on its way.
constexpr core::Duration calm_limit = core::seconds(10);
/// Beyond them a second thread is worth its start.
constexpr std::uint64_t events_of_a_short_run = 50'000;
/// With fewer events per input, as in an idle cluster, handing them over costs more than it saves.
constexpr std::uint64_t events_per_busy_input = 3;
constexpr trace::KindIndex activated_kind =
    *trace::kind_index(trace::ControllerActivated::kind_name);

/// The history also grows without records, as with offset commits.
constexpr std::uint64_t events_per_record = 20;

/// Recovery takes longer than a first start: the brokers' old sessions must expire. So do those of
/// group members, which would otherwise delay the first rebalance.
WorldOptions with_boot_time(WorldOptions options, const Outside* outside) {
    if (outside != nullptr && outside->has_earlier_data)
        options.begin = story_start - core::seconds(60);
    return options;
}

/// Those who joined an earlier run come again by themselves, and show again what they do.
scenario::Scenario without_joined(scenario::Scenario scenario) {
    std::erase_if(scenario.clients, [](const scenario::Client& client) {
        return client.profile == scenario::Client::joined;
    });
    for (scenario::Client& client : scenario.clients) {
        if (!client.is_real()) continue;
        client.producer.reset();
        client.consumer.reset();
    }
    return scenario;
}

Auditor::NewLeader leaders_from_now_on(const World& world, const scenario::Scenario& scenario) {
    const auto find = [&world, cluster = scenario.cluster](const core::TopicPartition& partition) {
        const core::MetadataImage* image = committed_metadata(world, cluster);
        return image == nullptr ? nullptr : image->find_partition(partition);
    };
    std::map<core::TopicPartition, core::LeaderEpoch> epochs;
    for (const core::TopicPartition& partition : partitions_of(scenario))
        if (const auto* known = find(partition)) epochs.emplace(partition, known->leader_epoch);
    return [find, epochs = std::move(epochs)](const core::TopicPartition& partition) {
        const auto* known = find(partition);
        const auto before = epochs.find(partition);
        const bool is_new =
            known != nullptr && before != epochs.end() && known->leader_epoch > before->second;
        return is_new ? known->leader : core::no_broker;
    };
}

}  // namespace

Run::Run(scenario::Scenario scenario, RunOptions options)
    : scenario_(without_joined(std::move(scenario))),
      options_(std::move(options)),
      world_(with_boot_time(world_options(scenario_), scenario_.came.outside.get())),
      observers_(world_.names(), {.record = options_.record,
                                  .store_trace = options_.store_trace,
                                  .run_checks = options_.run_checks}),
      disks_(world_, scenario_),
      directory_(records_, world_.names()),
      operator_(world_, admin_tasks_, scenario_.cluster),
      boot_(scenario_, world_.names()),
      kinds_seen_(trace::kind_count, false) {
    for (const scenario::Fault& edit : options_.edits) add_growth(scenario_, edit.action);
    world_.limit_steps(step_limit_of(scenario_));
    if (options_.record || options_.run_checks) world_.subscribe(observers_);
    if (options_.listener != nullptr) world_.subscribe(*options_.listener);
    world_.subscribe(*this);
    if (options_.tap != nullptr) world_.network().set_tap(options_.tap);
    for (const scenario::Client& client : scenario_.clients)
        if (client.consumer && RecordDirectory::is_needed(*client.consumer)) records_.begin();
    add_nodes(world_, scenario_, scenario_.seed, memories_, directory_, admin_tasks_,
              scenario_.came.outside.get());
    set_groups(scenario_, world_.names(), observers_.history());
    if (scenario_.came.outside || expects_programs())
        guests_ = std::make_unique<Guests>(world_, scenario_, options_.carrier,
                                           [this](trace::Name node, const std::string& group) {
                                               observers_.history().set_only_polls(node);
                                               if (!group.empty())
                                                   observers_.history().set_group(
                                                       node, world_.names().intern(group));
                                           });
    set_rules();
    if (!scenario_.cluster.fixes.has(core::Fix::kip_966))
        observers_.invariants().expect_no_eligible_leader_replicas();
    // Any program may ask for one, by ElectLeaders or by a setting.
    if (scenario_.came.outside) observers_.invariants().allow_unclean_elections();
    injector_ = std::make_unique<Injector>(
        world_, scenario_, records_, Operator::elect,
        [this](const scenario::Action& action, trace::EventId cause, std::function<void()> done) {
            operator_.carry_out(action, cause, std::move(done));
        });
    injector_->set_topic_namer([this](const core::Uuid& id) { return topic_name({}, id); });
    rest_ = std::make_unique<Rest>(world_, scenario_, admin_tasks_, *injector_);
    edits_ = std::make_unique<Edits>(world_, outer_acts());
    if (const auto& outside = scenario_.came.outside; outside && outside->history_max) {
        if (options_.carrier != nullptr) counts_ = std::make_unique<RecordCounts>(world_.names());
        if (counts_ && outside->has_earlier_data)
            counts_->continue_earlier_data(outside->is_earlier_data_whole);
        limit_history();
    }
    begin_boot();
}

Run::~Run() = default;

/// What was done to this run before, in its order.
std::vector<OuterAct> Run::outer_acts() {
    std::vector<OuterAct> acts;
    acts.reserve(options_.edits.size());
    for (const scenario::Fault& edit : options_.edits)
        acts.push_back({std::get<scenario::AtInstant>(edit.trigger).at,
                        [this, &edit] { injector_->act(edit); }});
    const Outside* outside = scenario_.came.outside.get();
    if (outside == nullptr) return acts;
    for (const StampedGuestInput& came : outside->inputs)
        acts.push_back({came.at, [this, &came] { take(came.input); }});
    return acts;
}

void Run::set_rules() {
    const scenario::Scenario whole = judged_scenario();
    observers_.invariants().set_rules(partition_rules(whole, world_.names()),
                                      rule_of_internal_topics(whole));
}

void Run::look_at_topics() {
    if (guests_->topics().look(committed_metadata(world_, scenario_.cluster))) set_rules();
}

void Run::limit_history() {
    const Outside& outside = *scenario_.came.outside;
    if (is_past_history_ || !outside.history_max) return;
    is_past_history_ = outside.has_earlier_data || guests_->count() >= Guests::named_max ||
                       records_sent_ >= *outside.history_max ||
                       std::cmp_greater(events() / events_per_record, *outside.history_max);
    if (!only_counts()) return;
    observers_.stop_checks();
    guests_->limit_history();
    why_only_counts_ = outside.has_earlier_data ? history_is_missing : history_is_full;
}

void Run::end_with_open_transactions() {
    ASSERT(counts_ && !has_ended());
    if (!std::exchange(is_past_history_, true)) why_only_counts_ = history_is_unsettled;
    disks_.end();
    end();
}

bool Run::expects_programs() const {
    return std::ranges::any_of(scenario_.clients, [](const scenario::Client& client) {
        return client.profile == scenario::Client::outside;
    });
}

std::string Run::topic_name(const std::string& name, const core::Uuid& id) const {
    return name.empty() ? topic_with_id(world_, scenario_.cluster, id) : name;
}

scenario::Scenario Run::whole_scenario() const {
    scenario::Scenario whole = scenario_;
    if (guests_) guests_->add_to(whole);
    return whole;
}

scenario::Scenario Run::judged_scenario() const {
    scenario::Scenario whole = whole_scenario();
    for (const auto* more : {&options_.edits, &live_edits_, &acts_})
        whole.faults.insert(whole.faults.end(), more->begin(), more->end());
    return whole;
}

core::Instant Run::next_stamp() {
    world_.run_before(world_.now() + core::nanoseconds(1));
    return world_.now();
}

void Run::receive(const GuestInput& input) {
    if (has_ended()) return;
    const core::Instant at = next_stamp();
    if (options_.keep_inputs) received_.push_back({at, input});
    take(input);
}

void Run::take(const GuestInput& input) {
    if (input.kind != GuestInput::Kind::act) return guests_->receive(input);
    acts_.push_back(*input.fault);
    do_edit(*input.fault);
}

void Run::do_edit(const scenario::Fault& edit) {
    add_growth(scenario_, edit.action);
    set_rules();
    injector_->act(edit);
}

void Run::add_triggered(const scenario::Fault& fault, const trace::Event& event) {
    ASSERT(options_.edits.empty() && live_edits_.empty() && acts_.empty());
    scenario_.faults.push_back(fault);
    injector_->add_triggered(fault, event);
}

void Run::add_timed(const scenario::Fault& fault) {
    ASSERT(options_.edits.empty() && live_edits_.empty() && acts_.empty());
    ASSERT(std::get<scenario::AtInstant>(fault.trigger).at > now());
    scenario_.faults.push_back(fault);
    injector_->act(fault);
}

void Run::on_event(const trace::Event& event) {
    // Every cluster has elections and recoveries while it starts. `reaches` is about later ones.
    if (const auto* start = std::get_if<trace::RunPhase>(&event.payload);
        start != nullptr && start->phase == trace::Phase::story)
        kinds_seen_.assign(kinds_seen_.size(), false);
    kinds_seen_[event.payload.index()] = true;
    if (const auto* sent = std::get_if<trace::RecordSent>(&event.payload))
        records_sent_ += sent->count;
    if (counts_) counts_->on_event(event);
    records_.on_event(event);
    rest_->on_event(event);
    operator_.on_event(event);
    if (guests_) guests_->on_event(event);
    if (phase_ == trace::Phase::boot) boot_.on_event(event);
    if (scenario_.until && !until_seen_ && phase_ == trace::Phase::story)
        until_seen_ = injector_->matches(*scenario_.until, event);
}

trace::EventId Run::enter(trace::Phase phase) {
    phase_ = phase;
    phase_since_ = world_.now();
    return world_.emit(trace::RunPhase{phase});
}

void Run::begin_boot() {
    world_.at(world_.now(), Rank::story, [this] {
        enter(trace::Phase::boot);
        for (const scenario::Controller& controller : scenario_.cluster.controllers)
            world_.start(world_.node(controller.id));
        for (const scenario::Broker& broker : scenario_.cluster.brokers)
            if (!broker.joins_later()) world_.start(world_.node(broker.id));
        for (const scenario::Service& service : scenario_.services)
            world_.start(world_.node(service.id));
        world_.start(world_.node("admin"));
    });
    world_.at(story_start, Rank::story, [this] { begin_story(); });
}

std::string Run::missing_at_boot() const {
    if (scenario_.cluster.controllers.size() > 1 && !kinds_seen_[activated_kind])
        return "the controllers elected no leader in 10 s; check the links and the latency between "
               "them, and controller.quorum.election.timeout.ms";
    std::string missing = boot_.missing();
    const auto* admin = process_of<Admin>(world_, world_.node("admin"));
    if (admin != nullptr && !admin->is_done())
        missing += (missing.empty() ? "" : "; ") + admin->complaint();
    return missing;
}

void Run::begin_story() {
    // A cluster with data serves whatever has recovered, as Kafka does.
    if (!scenario_.came.outside || !scenario_.came.outside->has_earlier_data)
        error_ = missing_at_boot();
    else if (const core::MetadataImage* metadata = committed_metadata(world_, scenario_.cluster))
        guests_->topics().adopt(*metadata);
    world_.shutdown(world_.node("admin"));
    if (!error_.empty()) {
        error_.insert(0, "the cluster was not up by time 0: ");
        return end();
    }
    enter(trace::Phase::story);
    disks_.begin();
    for (const scenario::Broker& broker : scenario_.cluster.brokers)
        if (broker.joins_later())
            world_.at(story_start + broker.start, Rank::story,
                      [this, node = world_.node(broker.id)] {
                          if (phase_ == trace::Phase::story) world_.start(node);
                      });
    for (const scenario::Client& client : scenario_.clients)
        if (!client.dormant)
            world_.at(story_start + client.start, Rank::story,
                      [this, node = world_.node(client.id)] { world_.start(node); });
    injector_->begin_story();
    look_again();
}

void Run::begin_settling() {
    if (scenario_.settle == scenario::Settle::none) return begin_audit();
    enter(trace::Phase::settle);
    injector_->settle(scenario_.settle);
    look_again();
}

void Run::begin_audit() {
    disks_.end();
    impairments_ = injector_->impairments();
    // Without a history, only the replay of a recording has a use for the audit.
    if (only_counts() && !options_.record) return end();
    const trace::EventId began = enter(trace::Phase::audit);
    const core::MetadataImage* metadata = committed_metadata(world_, scenario_.cluster);
    const bool settings_can_change =
        guests_ ||
        std::ranges::any_of(judged_scenario().faults, changes_settings, &scenario::Fault::action);
    if (!only_counts() && (metadata == nullptr || !excuse_leaderless(*metadata, settings_can_change,
                                                                     observers_.invariants())))
        judge_convergence(judged_scenario(), impairments_, world_.names(), began, world_.now(),
                          observers_.invariants());
    for (const scenario::Broker& broker : scenario_.cluster.brokers)
        world_.call(world_.node(broker.id),
                    [](core::Handler& handler) { as<core::Broker>(handler).emit_digests(); });
    committed_audit_.emplace(world_, observers_.invariants());
    const NodeId auditor = world_.add_node(
        {.name = "auditor", .make = [this](core::Env& env) {
             return std::make_unique<Auditor>(
                 env, brokers_in_touch(), partitions_of(whole_scenario()), groups_with_offsets(),
                 leaders_from_now_on(world_, whole_scenario()));
         }});
    world_.start(auditor);
    look_again();
}

/// Whom a fault without an end has cut off sends the auditor to leaders that are none any more.
std::vector<core::Endpoint> Run::brokers_in_touch() {
    std::vector<core::Endpoint> all = broker_endpoints(scenario_);
    std::vector<core::Endpoint> in_touch = all;
    std::erase_if(in_touch, [&](const core::Endpoint& broker) {
        const trace::Name* name = world_.names().find(broker.host);
        return name != nullptr && observers_.invariants().is_deposed_unheard(*name);
    });
    return in_touch.empty() || is_past_history_ ? all : in_touch;
}

/// Without a commit nobody is asked: looking for a coordinator makes the topic that it keeps.
std::vector<std::string> Run::groups_with_offsets() const {
    std::set<std::string> groups;
    if (kinds_seen_[*trace::kind_index(trace::OffsetsCommitted::kind_name)])
        for (const scenario::Client& client : whole_scenario().clients)
            if (client.consumer && !client.consumer->group().empty())
                groups.insert(client.consumer->group());
    return {groups.begin(), groups.end()};
}

void Run::judge_disks(trace::EventId ended) {
    for (DiskFinding& found : audit_replicas(world_, whole_scenario(), observers_.invariants()))
        observers_.invariants().add_stored_fault(found.partition, found.node, ended, world_.now(),
                                                 std::move(found.what));
    const auto* auditor = process_of<Auditor>(world_, world_.node("auditor"));
    if (auditor == nullptr || !committed_audit_) return;
    for (auto& [what, deposed] : committed_audit_->differences(auditor->committed())) {
        if (deposed)
            observers_.invariants().leave_unjudged(
                Invariant::group, {.because = std::string(because::deposed_coordinator),
                                   .subject = std::string(world_.names().text(*deposed))});
        else
            observers_.invariants().add_committed_fault(ended, world_.now(), std::move(what));
    }
}

void Run::end() {
    const trace::EventId ended = enter(trace::Phase::ended);
    if (options_.run_checks && error_.empty() && !only_counts()) judge_disks(ended);
    // The step that ends a run may go on to one more input: nobody listens to it.
    world_.unsubscribe(observers_);
    world_.unsubscribe(*this);
    if (options_.listener != nullptr) world_.unsubscribe(*options_.listener);
    world_.network().set_tap(nullptr);
    observers_.recorder().finish();
}

void Run::end_if_stuck() {
    if (!world_.is_stuck() || has_ended()) return;
    error_ = describe_standstill(scenario_, world_, injector_->ledger());
    end();
}

bool Run::brokers_have_joined() const {
    return std::ranges::all_of(scenario_.cluster.brokers, [&](const scenario::Broker& broker) {
        return story_start + broker.start < world_.now();
    });
}

void Run::look_again() {
    world_.at(world_.now() + look_interval, Rank::story, [this] { look(); });
}

void Run::look() {
    const core::Duration spent = world_.now() - phase_since_;
    switch (phase_) {
        case trace::Phase::story: {
            if (scenario_.came.outside) {
                look_at_topics();
                limit_history();
                if (guests_->has_ended()) return begin_settling();
                break;
            }
            const bool out_of_time = world_.now() >= story_start + scenario_.duration;
            const bool over =
                scenario_.until ? until_seen_ : brokers_have_joined() && rest_->is_story_over();
            reached_duration_ = out_of_time && !over;
            if (over || out_of_time) return begin_settling();
            break;
        }
        case trace::Phase::settle:
            if (rest_->is_complete() &&
                (is_past_history_ || !awaits_truncation(scenario_, observers_.invariants())))
                return begin_audit();
            // Who never comes to an end goes on to write: replicas are compared between two writes.
            if (spent >= settle_limit + calm_limit ||
                (spent >= settle_limit && rest_->replicas_agree())) {
                reached_duration_ = true;
                return begin_audit();
            }
            break;
        case trace::Phase::audit: {
            const auto* auditor = process_of<Auditor>(world_, world_.node("auditor"));
            if (auditor == nullptr || auditor->is_done() || spent >= audit_limit) return end();
            break;
        }
        case trace::Phase::boot:
        case trace::Phase::ended: return;
    }
    look_again();
}

bool Run::step() {
    if (has_ended()) return false;
    world_.step();
    end_if_stuck();
    return !has_ended();
}

bool Run::run_until(core::Instant until) {
    for (end_if_stuck(); !has_ended(); end_if_stuck()) {
        if (world_.next_time() > until) {
            world_.run_until(until);
            return true;
        }
        world_.step(until);
    }
    return false;
}

void Run::finish(const std::function<bool()>& go_on) {
    constexpr std::uint64_t ask_every = 8192;
    const auto work = [this] { return inputs() + events(); };
    for (std::uint64_t next_ask = work(); step();) {
        if (work() < next_ask) continue;
        next_ask = work() + ask_every;
        if (events() > std::max(events_of_a_short_run, events_per_busy_input * inputs()))
            observers_.lag();
        if (go_on && !go_on()) break;
    }
    observers_.keep_up();
    if (has_ended()) run_others(go_on);
}

void Run::run_others(const std::function<bool()>& go_on) {
    if (!error_.empty() || !options_.run_checks) return;
    for (const auto& [variant, scenario] : scenario_.others.by_variant) {
        if (others_.contains(variant) || is_given_up_) continue;
        scenario::Scenario other = *scenario;
        other.seed = scenario_.seed;
        Run run(std::move(other), {.record = false, .edits = options_.edits});
        run.finish([&] {
            is_given_up_ = go_on && !go_on();
            return !is_given_up_;
        });
        if (!is_given_up_) others_[variant] = run.figures();
    }
}

const std::map<std::string, MetricValues>& Run::figures_of_others() {
    ASSERT(has_ended());
    run_others({});
    return others_;
}

scenario::Fault Run::edit(scenario::Action action, scenario::End end) {
    scenario::Fault fault;
    fault.action = std::move(action);
    fault.end = std::move(end);
    return add_fault(std::move(fault));
}

scenario::Fault Run::add_fault(scenario::Fault fault) {
    fault.trigger = scenario::AtInstant{.at = next_stamp()};
    live_edits_.push_back(fault);
    do_edit(fault);
    return fault;
}

MetricValues Run::untraced_figures() {
    MetricValues values = disks_.values();
    const Traffic& traffic = observers_.metrics().traffic();
    if (const std::int64_t written = traffic.written_bytes(); written > 0) {
        const std::int64_t in_frames =
            traffic.framed_bytes() * (scenario_.cluster.cpu.four_copies ? 4 : 1);
        values["copies"] = (in_frames + disks_.copied_bytes() + written / 2) / written;
    }
    return values;
}

MetricValues Run::figures() {
    MetricValues values = untraced_figures();
    values.merge(observers_.metrics().values(end_or_now()));
    return values;
}

Report Run::report() { return judge(nullptr); }

Report Run::report(RecordList& list) { return judge(&list); }

std::function<RecordContent(RecordId)> Run::record_contents() {
    return RecordContents(scenario_, memories_, world_.names());
}

Report Run::judge(RecordList* list) {
    if (has_ended()) run_others({});
    const scenario::Scenario whole = judged_scenario();
    const ClientHistory& history = observers_.history();
    const Invariants& invariants = observers_.invariants();
    const Promise unsettled = invariants.unjudged(Invariant::conv).value_or(Promise{});
    const bool is_whole = has_ended() && !only_counts() && !world_.is_stuck();
    const RunEnding ending{.settled = is_whole && scenario_.settle != scenario::Settle::none,
                           .impairments = impairments_,
                           .writable = invariants.writable(),
                           .losses = invariants.losses_without_leader(),
                           .unsettled_because = unsettled.because,
                           .unsettled_topic = unsettled.subject};
    Judgement judgement = judgement_of(whole, world_.names(), history, invariants);
    if (is_whole) judgement.stored = batches_on_disks(world_, whole, history);
    const Allowances allowances(whole, history, world_.names(), invariants.circumstances(), ending);
    judgement.allow = [&](Check check, const std::string& scope, const Witness& witness) {
        return allowances.of(check, scope, witness);
    };
    // A server that only counts has no account, since its history ends early.
    auto [checks, account, effects] = check_and_account(
        judgement, allowances.run(), injector_->ledger(), only_counts() ? nullptr : list);
    Report report = make_report(
        whole,
        {.history = history,
         .invariants = invariants,
         .names = world_.names(),
         .checks = std::move(checks),
         .metrics = figures(),
         .others = others_,
         .faults = injector_->ledger(),
         .kinds_seen = kinds_seen_,
         .seed = scenario_.seed,
         .trace_hash = observers_.recorder().hash(),
         .events = observers_.recorder().event_count(),
         .end = end_or_now(),
         .reached_duration = reached_duration_,
         .incomplete = !is_whole || is_given_up_ || (expects_programs() && !scenario_.came.outside),
         .allowances = allowances,
         .account = std::move(account),
         .effects = std::move(effects)});
    report.rare_states = observers_.rare_states().reached();
    if (only_counts())
        extend_by_counts(report, whole, *counts_, world_.names(), why_only_counts_, has_ended());
    return report;
}

}  // namespace brokerscope::sim
