#include "sim/session/stored_run.h"

#include "sim/judge/account/accounting.h"
#include "sim/judge/guarantee/allowances.h"
#include "sim/judge/guarantee/because.h"
#include "sim/run/builder.h"
#include "sim/run/ending/convergence.h"
#include "sim/run/guests/acts_from_outside.h"
#include "sim/run/guests/guest_recording.h"
#include "sim/run/run.h"
#include "sim/session/journal.h"
#include "sim/session/stored_ending.h"
#include "sim/session/stored_ledger.h"
#include "sim/session/version.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>

namespace brokerscope::sim {

namespace {

constexpr std::string_view end_key = "end_ns";
constexpr std::string_view timed_out_key = "reached_duration";
/// Of a fault: fired, messages, bytes, processes, connections, first effect (-1: none).
constexpr std::string_view ledger_key = "ledger";
/// An invariant that the bytes on a disk broke, and a sentence.
constexpr std::string_view disk_key = "found_on_disk";
/// A figure that no event tells, and its name.
constexpr std::string_view figure_key = "figure";
/// The same of a variant that the run is compared with, whose name goes before it.
constexpr std::string_view other_key = "figure_of";

const std::string* find(const TraceHeader& header, std::string_view key) {
    const auto at =
        std::ranges::find(header.more, key, &std::pair<std::string, std::string>::first);
    return at == header.more.end() ? nullptr : &at->second;
}

/// Takes a number and the blank behind it off the front of `text`; nothing if there is none.
std::optional<std::int64_t> take_number(std::string_view& text) {
    std::int64_t number = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
    if (read.ec != std::errc{}) return std::nullopt;
    text.remove_prefix(static_cast<std::size_t>(read.ptr - text.data()));
    if (text.starts_with(' ')) text.remove_prefix(1);
    return number;
}

/// Puts what the header says of each fault, in file order, into `rows`.
void read_ledger(const TraceHeader& header, std::vector<FaultRow>& rows) {
    auto row = rows.begin();
    for (const auto& [key, value] : header.more) {
        if (key != ledger_key || row == rows.end()) continue;
        std::string_view text = value;
        for (std::int64_t* into :
             {&row->fired, &row->messages, &row->bytes, &row->processes, &row->connections})
            if (const auto number = take_number(text)) *into = *number;
        if (const auto first = take_number(text)) {
            row->first_effect.reset();
            if (*first >= 0) row->first_effect = trace::EventId{static_cast<std::uint64_t>(*first)};
        }
        ++row;
    }
}

void read_disk_faults(const TraceHeader& header, trace::EventId ended, core::Instant time,
                      Invariants& invariants) {
    for (const auto& [key, value] : header.more) {
        if (key != disk_key) continue;
        const std::size_t blank = std::min(value.find(' '), value.size() - 1);
        const std::string what = value.substr(blank + 1);
        if (value.starts_with(invariant_names[static_cast<std::size_t>(Invariant::group)]))
            invariants.add_committed_fault(ended, time, what);
        else
            invariants.add_stored_fault(ended, time, what);
    }
}

void read_figures(const TraceHeader& header, MetricValues& metrics) {
    for (const auto& [key, value] : header.more) {
        if (key != figure_key) continue;
        std::string_view text = value;
        if (const auto figure = take_number(text)) metrics[std::string(text)] = *figure;
    }
}

std::map<std::string, MetricValues> read_others(const TraceHeader& header) {
    std::map<std::string, MetricValues> others;
    for (const auto& [key, value] : header.more) {
        const std::size_t blank = value.find(' ');
        if (key != other_key || blank == std::string::npos) continue;
        std::string_view text = std::string_view(value).substr(blank + 1);
        if (const auto figure = take_number(text))
            others[value.substr(0, blank)][std::string(text)] = *figure;
    }
    return others;
}

/// All that listens to a run for its report, fed from a trace.
class Judge {
public:
    /// `names` is the trace's own table. Traces of 0.1.0 have no `ending`: any fault with
    /// `for: ever` then counts as active, and an unreadable partition is not judged.
    Judge(const scenario::Scenario& scenario, trace::NameTable& names,
          std::optional<StoredEnding> ending)
        : scenario_(scenario),
          names_(names),
          ending_(std::move(ending)),
          invariants_(names),
          metrics_(names),
          ledger_(scenario),
          kinds_seen_(trace::kind_count, false) {
        set_groups(scenario, names, history_);
        invariants_.set_rules(partition_rules(scenario, names), rule_of_internal_topics(scenario));
        if (!scenario.cluster.fixes.has(core::Fix::kip_966))
            invariants_.expect_no_eligible_leader_replicas();
        if (scenario.came.outside) invariants_.allow_unclean_elections();
    }

    void on_event(const trace::Event& event);
    Report report(const LoadedTrace& trace, RecordList* list);

private:
    trace::Event in_the_story(const trace::Event& event) const;
    void enter(const trace::Event& event, trace::Phase phase);

    const scenario::Scenario& scenario_;
    trace::NameTable& names_;
    std::optional<StoredEnding> ending_;
    ClientHistory history_;
    Invariants invariants_;
    Metrics metrics_;
    StoredLedger ledger_;
    std::vector<bool> kinds_seen_;
    trace::Phase phase_ = trace::Phase::boot;
    trace::EventId story_ = trace::no_event;  ///< began with this one
    trace::EventId last_ = trace::no_event;
    core::Instant now_;
    bool reached_duration_ = false;
};

void Judge::on_event(const trace::Event& event) {
    // Every cluster has elections and recoveries while it starts. `reaches` is about later ones.
    if (const auto* start = std::get_if<trace::RunPhase>(&event.payload);
        start != nullptr && start->phase == trace::Phase::story)
        kinds_seen_.assign(kinds_seen_.size(), false);
    kinds_seen_[event.payload.index()] = true;
    if (std::holds_alternative<trace::Idle>(event.payload)) {  // stands for what it folds
        kinds_seen_[*trace::kind_index(trace::MessageSent::kind_name)] = true;
        kinds_seen_[*trace::kind_index(trace::MessageDelivered::kind_name)] = true;
    }
    history_.on_event(event);
    invariants_.on_event(event);
    metrics_.on_event(in_the_story(event));
    ledger_.on_event(event);
    if (phase_ == trace::Phase::ended) return;
    last_ = event.id;
    now_ = event.time;
    if (const auto* next = std::get_if<trace::RunPhase>(&event.payload)) enter(event, next->phase);
}

/// Of folded exchanges the first may have begun before time 0, where nobody counts.
trace::Event Judge::in_the_story(const trace::Event& event) const {
    trace::Event counted = event;
    if (auto* idle = std::get_if<trace::Idle>(&counted.payload))
        if (phase_ != trace::Phase::boot && idle->first < story_) --idle->exchanges;
    return counted;
}

void Judge::enter(const trace::Event& event, trace::Phase phase) {
    const bool had_time = phase_ == trace::Phase::settle &&
                          scenario_.settle == scenario::Settle::all &&
                          !has_endless_fault(scenario_.faults);
    if (phase == trace::Phase::audit && ending_)
        judge_convergence(scenario_, ending_->impairments, names_, event.id, event.time,
                          invariants_);
    else if (phase == trace::Phase::audit && had_time)
        invariants_.judge_convergence(event.id, event.time);
    else if (phase == trace::Phase::audit)
        invariants_.leave_unjudged(Invariant::conv,
                                   {.because = std::string(because::ends_unsettled)});
    if (phase == trace::Phase::story) story_ = event.id;
    if (phase_ == trace::Phase::story)
        reached_duration_ = event.time >= core::Instant{0} + scenario_.duration;
    phase_ = phase;
}

Report Judge::report(const LoadedTrace& trace, RecordList* list) {
    const bool has_ended = phase_ == trace::Phase::ended;
    if (has_ended) read_disk_faults(trace.header, last_, now_, invariants_);
    std::vector<FaultRow> faults = ledger_.rows();
    read_ledger(trace.header, faults);
    if (const std::string* end = find(trace.header, end_key)) {
        std::string_view text = *end;
        now_ = core::Instant{take_number(text).value_or(now_.ns)};
    }
    if (const std::string* reached = find(trace.header, timed_out_key))
        reached_duration_ = *reached == "true";
    MetricValues metrics = metrics_.values(now_);
    read_figures(trace.header, metrics);
    RunEnding ending{.settled = has_ended && scenario_.settle != scenario::Settle::none,
                     .impairments = {},
                     .writable = invariants_.writable(),
                     .losses = invariants_.losses_without_leader()};
    Judgement judgement = judgement_of(scenario_, names_, history_, invariants_);
    if (ending_) {
        for (const DiskFinding& found : ending_->exempt)
            invariants_.add_stored_fault(found.partition, found.node, last_, now_, found.what);
        ending.impairments = ending_->impairments;
        judgement.stored = ending_->batches;
    } else if (scenario_.settle != scenario::Settle::all || has_endless_fault(scenario_.faults)) {
        ending.settled = false;
    }
    const Allowances allowances(scenario_, history_, names_, invariants_.circumstances(), ending);
    judgement.allow = [&](Check check, const std::string& scope, const Witness& witness) {
        return allowances.of(check, scope, witness);
    };
    auto [checks, account, effects] = check_and_account(judgement, allowances.run(), faults, list);
    return make_report(scenario_, {.history = history_,
                                   .invariants = invariants_,
                                   .names = names_,
                                   .checks = std::move(checks),
                                   .metrics = std::move(metrics),
                                   .others = read_others(trace.header),
                                   .faults = std::move(faults),
                                   .kinds_seen = kinds_seen_,
                                   .seed = trace.header.seed,
                                   .trace_hash = trace.store->hash().value,
                                   .events = trace.store->hash().events,
                                   .end = now_,
                                   .reached_duration = reached_duration_,
                                   .incomplete = !has_ended,
                                   .allowances = allowances,
                                   .account = std::move(account),
                                   .effects = std::move(effects)});
}

}  // namespace

bool StoredRun::has_ended() const {
    TraceReader reader(*trace.store);
    for (std::size_t place = reader.size(); place > 0; --place)
        if (const auto* last = std::get_if<trace::RunPhase>(&reader.at(place - 1).payload))
            return last->phase == trace::Phase::ended;
    return false;
}

bool StoredRun::is_by_this_product() const {
    const TraceHeader own = this_product();
    return trace.format == trace_format && trace.header.product == own.product &&
           trace.header.codecs == own.codecs && trace.schema == own_schema();
}

namespace {
scenario::LoadOptions load_options(const TraceHeader& header,
                                   const std::optional<std::string>& variant) {
    scenario::LoadOptions options{variant.value_or(header.variant), {}, header.seed};
    options.is_from_trace = true;
    options.stored_by = early_release_of(header);
    for (const auto& [name, value] : header.more)
        if (name == "set") options.sets.push_back(value);
    return options;
}
}  // namespace

std::expected<scenario::Scenario, scenario::Diagnostics> scenario_of(
    const TraceHeader& header, const std::string& path, const std::optional<std::string>& variant) {
    return scenario::load(header.scenario, path, load_options(header, variant));
}

std::expected<StoredRun, std::string> open_run(const std::string& path) {
    auto trace = load_trace_or_journal(path);
    if (!trace) return std::unexpected(fmt::format("{}: {}", path, trace.error()));
    auto scenario = scenario_of(trace->header, path);
    if (!scenario)
        return std::unexpected(fmt::format("{}", fmt::join(scenario.error().lines(), "\n")));
    auto outside = outside_of(*trace);
    if (!outside) return std::unexpected(fmt::format("{}: {}", path, outside.error()));
    if (*outside && (*outside)->advertised.size() != scenario->cluster.brokers.size())
        return std::unexpected(fmt::format("{}: the recording has {} addresses for {} brokers",
                                           path, (*outside)->advertised.size(),
                                           scenario->cluster.brokers.size()));
    if (*outside) (*outside)->before = std::make_shared<scenario::Scenario>(*scenario);
    add_guests(trace->header, *scenario);
    if (*outside) {
        scenario->came.outside = *outside;
        for (StampedGuestInput& came : (*outside)->inputs) {
            if (came.input.kind != GuestInput::Kind::act) continue;
            auto fault = read_past_act(*scenario, came.input.text);
            if (!fault) return std::unexpected(fault.error());
            scenario->came.acts.push_back(*fault);
            came.input.fault = std::make_shared<const scenario::Fault>(*std::move(fault));
        }
    }
    return StoredRun{std::move(*trace), std::move(*scenario)};
}

Report judge(const StoredRun& stored) { return judge(stored, nullptr); }

Report judge(const StoredRun& stored, RecordList* list) {
    const scenario::Scenario whole = with_acts(stored.scenario);
    std::optional<StoredEnding> ending = read_ending(stored.trace.header, *stored.trace.names);
    // If all faults end, nothing is impaired at the end.
    if (!ending && early_release_of(stored.trace.header) != 1 && !has_endless_fault(whole.faults))
        ending.emplace();
    Judge judge(whole, *stored.trace.names, std::move(ending));
    TraceReader reader(*stored.trace.store);
    for (std::size_t place = 0; place < reader.size(); ++place) judge.on_event(reader.at(place));
    return judge.report(stored.trace, list);
}

void add_findings(Run& run, TraceHeader& header) {
    const Report report = run.report();
    header.more.emplace_back(end_key, std::to_string(report.virtual_time_ns));
    header.more.emplace_back(timed_out_key, report.reached_duration ? "true" : "false");
    for (const FaultRow& row : report.faults)
        header.more.emplace_back(
            ledger_key,
            fmt::format(
                "{} {} {} {} {} {}", row.fired, row.messages, row.bytes, row.processes,
                row.connections,
                row.first_effect ? static_cast<std::int64_t>(row.first_effect->value) : -1));
    for (const auto& [name, value] : run.untraced_figures())
        header.more.emplace_back(figure_key, fmt::format("{} {}", value, name));
    add_ending(run, header);
    if (!run.has_ended()) return;
    for (const auto& [variant, figures] : run.figures_of_others())
        for (const auto& [name, value] : figures)
            header.more.emplace_back(other_key, fmt::format("{} {} {}", variant, value, name));
    // The last event is the end, behind which the disks are read.
    const trace::EventId ended{run.recorder().event_count() - 1};
    for (const Break& broke : run.invariants().breaks())
        if (broke.event == ended)
            header.more.emplace_back(
                disk_key,
                fmt::format("{} {}", invariant_names[static_cast<std::size_t>(broke.invariant)],
                            broke.what));
}

}  // namespace brokerscope::sim
