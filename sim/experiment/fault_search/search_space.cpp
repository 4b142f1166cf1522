#include "sim/experiment/fault_search/search_space.h"

#include "core/base/assert.h"
#include "sim/platform/crew.h"
#include "sim/scenario/fault_models.h"
#include "sim/scenario/load.h"
#include "sim/scenario/writer.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <sstream>

namespace brokerscope::sim {

namespace trace = core::trace;

namespace {

/// The survey does not depend on the scenario's own seed, which a search replaces.
constexpr std::uint64_t survey_seed = 1;
/// Marks a worker's result as an error message.
constexpr char survey_error = '!';

std::string text_without_faults(scenario::Scenario scenario,
                                const std::set<std::string>& supervised) {
    scenario.faults.clear();
    for (scenario::Client& client : scenario.clients)
        if (supervised.contains(client.family)) client.restart_after = core::seconds(1);
    return to_yaml(scenario);
}

StepSurvey empty_survey(std::size_t kinds) {
    StepSurvey survey;
    survey.fill(std::vector<std::int64_t>(kinds));
    return survey;
}

std::string entry_of(const AddedFault& fault) {
    return fmt::format("{{when: {}, {}}}", fault.trigger, fault.action);
}

scenario::Scenario load_searched(const std::string& text, std::uint64_t seed) {
    auto loaded = scenario::load(text, "the searched scenario", {.seed = seed});
    ASSERT(loaded.has_value(), "the search has written an invalid fault");
    return std::move(*loaded);
}

}  // namespace

/// One run with the faults placed so far, which looks for the place of the next. Most faults can
/// join the run there. The others need a new attempt.
class SearchSpace::Attempt final : public trace::EventSink {
public:
    /// The faults of `plan` before `planned` are in `placed`. With `may_add`, both grow. `survey`
    /// may be null.
    Attempt(Run& run, const FaultPlans& plans, const FaultPlan& plan, std::size_t& planned,
            std::vector<AddedFault>& placed, StepSurvey* survey, bool may_add)
        : run_(run),
          plans_(plans),
          plan_(plan),
          planned_(planned),
          placed_(placed),
          survey_(survey),
          may_add_(may_add),
          first_added_(run.scenario().faults.size() - placed.size()),
          limit_(run.scenario(), run.world().names()),
          context_{run.scenario(), run.world().names(), limit_},
          steps_(run.scenario(), run.world().names(), limit_.health(),
                 [this](const StepOccurrence& occurrence) { on_step(occurrence); }) {
        look_for_next();
        run_.world().subscribe(*this);
    }
    ~Attempt() override { run_.world().unsubscribe(*this); }
    Attempt(const Attempt&) = delete;
    Attempt& operator=(const Attempt&) = delete;

    void on_event(const trace::Event& event) override {
        limit_.on_event(event);
        if (const auto* fired = std::get_if<trace::FaultFired>(&event.payload)) {
            if (on_time_ < placed_.size() && event.cause == placed_[on_time_].event &&
                static_cast<std::size_t>(fired->fault) == first_added_ + on_time_)
                ++on_time_;
        }
        if (next_ != nullptr || survey_ != nullptr) steps_.on_event(event);
        if (may_add_ && is_decided()) add_here(event);
        if (next_ != nullptr && next_->releases) follow_held_request(event);
        if (!std::holds_alternative<trace::ApplicationStopped>(event.payload)) return;
        if (const scenario::Client* client = client_named(event.node);
            client != nullptr && !client->restart_after)
            stopped_.insert(client->family);
    }

    const std::set<std::string>& stopped() const { return stopped_; }

    /// The next fault has its place, so the rest of this run is not needed.
    bool is_decided() const { return next_ != nullptr && suitable_ > next_->skipped; }

    std::optional<AddedFault> next_fault() const {
        if (at_step_ || elsewhere_.empty()) return at_step_;
        const auto choice = static_cast<std::ptrdiff_t>(next_->details.pick % elsewhere_.size());
        return std::next(elsewhere_.begin(), choice)->second;
    }

    /// How many of the placed faults, from the first, fired at their step, had an effect and kept
    /// the limits. Pre: the run is over.
    std::size_t valid_faults() const {
        std::size_t valid = on_time_;
        for (std::size_t i = 0; i < valid; ++i)
            if (run_.faults()[first_added_ + i].vacuous()) valid = i;
        for (const std::int32_t fault : limit_.breaches())
            if (static_cast<std::size_t>(fault) >= first_added_)
                valid = std::min(valid, static_cast<std::size_t>(fault) - first_added_);
        return valid;
    }

private:
    void look_for_next() {
        next_ = planned_ < plan_.size() ? &plan_[planned_] : nullptr;
        ASSERT(next_ == nullptr || !next_->releases || !placed_.empty());
        if (!plan_.empty()) client_ = plan_[std::min(planned_, plan_.size() - 1)].client;
        suitable_ = 0;
        at_step_.reset();
        elsewhere_.clear();
    }

    void add_here(const trace::Event& event) {
        const auto is_released = [](const AddedFault& one) { return one.released_at.has_value(); };
        // A new member needs a node, and a release changes an earlier fault or may share its event.
        if (!at_step_ || at_step_->event != event.id || next_->releases ||
            plans_.kinds()[next_->kind].act == FaultKind::Act::join ||
            std::ranges::any_of(placed_, is_released))
            return;
        const auto fault = scenario::load_fault(entry_of(*at_step_), run_.scenario());
        ASSERT(fault.has_value(), "the search has written an invalid fault");
        run_.add_triggered(*fault, event);
        placed_.push_back(*std::move(at_step_));
        ++planned_;
        look_for_next();
    }

    const scenario::Client* client_named(trace::Name node) const {
        return run_.scenario().client(context_.names.text(node));
    }

    void follow_held_request(const trace::Event& event) {
        if (const auto* sent = std::get_if<trace::MessageSent>(&event.payload)) {
            if (event.id != placed_.back().event) return;
            held_on_ = sent->connection;
            matches_when_held_ = steps_.matches();
        } else if (const auto* closed = std::get_if<trace::ConnectionClosed>(&event.payload)) {
            is_abandoned_ = is_abandoned_ || held_on_ == closed->connection;
        }
    }

    /// The last fault, ending at this step. Nothing overtakes a request on its own connection, so
    /// only the steps after that has closed are of interest.
    std::optional<AddedFault> released_at(StepOccurrence occurrence) {
        if (!is_abandoned_) return std::nullopt;
        occurrence.nth -= matches_when_held_[occurrence.filter];  // `until` counts from the firing
        ASSERT(occurrence.nth > 0, "a request is released before it is held");
        AddedFault fault = placed_.back();
        fault.action += ", until: " + occurrence.trigger(context_.names);
        fault.released_at = occurrence.step;
        return fault;
    }

    std::optional<AddedFault> fault_at(const StepOccurrence& occurrence) const {
        auto action = action_at(occurrence, plans_.kinds()[next_->kind], next_->details, context_);
        if (!action) return std::nullopt;
        return AddedFault{next_->kind, occurrence.step, occurrence.event,
                          occurrence.trigger(context_.names), std::move(*action)};
    }

    void on_step(const StepOccurrence& occurrence) {
        if (on_time_ < placed_.size() || is_decided()) return;
        if (!client_.empty()) {
            const scenario::Client* client = client_named(occurrence.client);
            if (client == nullptr || client->family != client_) return;
        }
        if (next_ == nullptr) return add_to_survey(occurrence);
        if (next_->waits_for_recovery && !limit_.health().is_healthy()) return;
        const bool is_wanted = occurrence.step == next_->step;
        if (!is_wanted && (!next_->takes_any_step || elsewhere_.contains(occurrence.step))) return;
        auto fault = next_->releases ? released_at(occurrence) : fault_at(occurrence);
        if (!fault) return;
        if (is_wanted) {
            at_step_ = std::move(fault);
            ++suitable_;
        } else {
            elsewhere_.emplace(occurrence.step, std::move(*fault));
        }
    }

    void add_to_survey(const StepOccurrence& occurrence) {
        std::vector<std::int64_t>& counts = (*survey_)[static_cast<std::size_t>(occurrence.step)];
        for (std::size_t kind = 0; kind < counts.size(); ++kind)
            if (action_at(occurrence, plans_.kinds()[kind], {}, context_)) ++counts[kind];
    }

    Run& run_;
    const FaultPlans& plans_;
    const FaultPlan& plan_;
    std::size_t& planned_;
    std::vector<AddedFault>& placed_;
    const PlannedFault* next_ = nullptr;
    StepSurvey* survey_;
    bool may_add_;
    std::string client_;  ///< only its steps count, unless it is empty
    std::size_t first_added_;
    FailureLimit limit_;
    StepContext context_;
    StepFinder steps_;
    std::size_t on_time_ = 0;    ///< placed faults that have fired at their event
    std::int64_t suitable_ = 0;  ///< occurrences of the next fault's step
    std::optional<AddedFault> at_step_;
    std::map<ProtocolStep, AddedFault> elsewhere_;  ///< at the first occurrence of other steps
    std::set<std::string> stopped_;
    std::optional<trace::LinkId> held_on_;
    bool is_abandoned_ = false;  ///< the connection of the held request has closed
    std::map<StepFilter, std::int64_t> matches_when_held_;
};

SearchSpace::SearchSpace(scenario::Scenario scenario)
    : scenario_(std::move(scenario)),
      text_(text_without_faults(scenario_, {})),
      plans_(scenario_, scenario_.fault_models) {}

std::string SearchSpace::text_with(const std::vector<AddedFault>& faults,
                                   const std::set<std::string>& supervised) const {
    std::string text = supervised.empty() ? text_ : text_without_faults(scenario_, supervised);
    if (scenario_.faults.empty() && faults.empty()) return text;
    text += "faults:\n";
    for (const scenario::Fault& fault : scenario_.faults)
        text += fmt::format("  - {}\n", to_yaml(fault));
    for (const AddedFault& fault : faults) text += fmt::format("  - {}\n", entry_of(fault));
    return text;
}

SearchRun SearchSpace::execute(const FaultPlan& plan, std::uint64_t seed, StepSurvey* survey,
                               const BeforeAttempt& before) const {
    SearchRun searched;
    std::set<std::string> supervised;
    for (std::size_t planned = 0;;) {
        const std::string text = text_with(searched.faults, supervised);
        if (before && !before(text)) return {};
        scenario::Scenario whole =
            searched.faults.empty() && supervised.empty() ? read_back_ : load_searched(text, seed);
        whole.seed = seed;
        searched.run = std::make_unique<Run>(std::move(whole), RunOptions{.record = false});
        Run& run = *searched.run;
        // `before` is to get every fault in writing before it can crash the process.
        Attempt attempt(run, plans_, plan, planned, searched.faults, survey, !before);
        const auto needs_supervisor = [&] {
            return survey == nullptr && !std::ranges::includes(stopping_anyway_, attempt.stopped());
        };
        while (!attempt.is_decided() && !needs_supervisor() && run.inputs() < inputs_max_ &&
               run.step()) {
        }
        if (needs_supervisor()) {
            // The run stays the same up to here, so the placed faults keep their events.
            const std::size_t known = supervised.size();
            for (const std::string& client : attempt.stopped())
                if (!stopping_anyway_.contains(client)) supervised.insert(client);
            ASSERT(supervised.size() > known, "a supervised client is reported as unsupervised");
            continue;
        }
        searched.stopped = attempt.stopped();
        if (auto fault = attempt.next_fault()) {
            if (fault->released_at) searched.faults.pop_back();
            searched.faults.push_back(std::move(*fault));
            ++planned;
            continue;
        }
        const std::size_t valid = attempt.valid_faults();
        if (valid == searched.faults.size()) return searched;
        // The triggers of later faults were counted in a run that had the invalid one.
        searched.faults.resize(valid);
        planned = plan.size();
    }
}

SearchRun SearchSpace::run(std::uint64_t seed) const {
    return execute(plans_.plan(seed), seed, nullptr, {});
}

FaultsTried SearchSpace::tried_in(const SearchRun& searched) const {
    FaultsTried tried{.runs = 1, .runs_with_faults = searched.faults.empty() ? 0u : 1u};
    for (const AddedFault& fault : searched.faults) {
        const FaultKind& kind = plans_.kinds()[fault.kind];
        ++tried.by_model[std::string(to_string(kind.model))];
        ++tried.by_kind[kind.name()];
        ++tried.by_step[std::string(to_string(fault.step))];
    }
    return tried;
}

std::string SearchSpace::survey_in_worker(const FaultPlan& plan) const {
    StepSurvey survey = empty_survey(plans_.kinds().size());
    const SearchRun searched = execute(plan, survey_seed, &survey, {});
    if (!searched.run->boot_error().empty())
        return fmt::format("{}the cluster was not up by time 0: {}", survey_error,
                           searched.run->boot_error());
    if (searched.faults.size() < plan.size()) survey = empty_survey(plans_.kinds().size());
    std::string text = std::to_string(searched.run->inputs());
    for (const std::vector<std::int64_t>& counts : survey)
        for (const std::int64_t count : counts) text += fmt::format(" {}", count);
    for (const std::string& client : searched.stopped) text += ' ' + client;
    return text;
}

std::expected<SearchSpace, std::string> SearchSpace::survey(
    scenario::Scenario scenario, std::vector<scenario::FaultModel> models, int workers,
    const std::function<bool()>& go_on) {
    if (std::ranges::any_of(scenario.clients, &scenario::Client::is_real))
        return std::unexpected("the scenario needs real clients, which only `serve` can connect");
    std::ranges::sort(models);
    models.erase(std::ranges::unique(models).begin(), models.end());
    scenario.fault_models = std::move(models);
    scenario.seed = survey_seed;
    SearchSpace space(std::move(scenario));
    // The scenario must stay within the limits of a file when faults are added.
    const AddedFault filler{.trigger = "{isr.expanded: {}}", .action = "do: {heal: all}"};
    if (const auto full = scenario::load(
            space.text_with(std::vector(FaultPlans::faults_max, filler)), "the scenario");
        !full)
        return std::unexpected("no faults can be added: " + full.error().lines().front());

    space.read_back_ = load_searched(space.text_with({}), survey_seed);
    const std::vector<FaultPlan> plans = space.plans_.survey_plans();
    // A survey that crashes stays empty. The runs of the search then report the crash.
    std::vector<StepSurvey> surveys(plans.size(), empty_survey(space.plans_.kinds().size()));
    std::uint64_t inputs_most = 0;
    std::set<std::string> stopping;
    std::string error;
    do_apart(
        plans.size(), workers,
        [&](std::uint64_t piece) { return space.survey_in_worker(plans[piece]); },
        [&](const PieceDone* done) {
            if (done != nullptr && !done->died && done->text.starts_with(survey_error)) {
                error = done->text.substr(1);
            } else if (done != nullptr && !done->died) {
                std::istringstream in(done->text);
                std::uint64_t inputs = 0;
                in >> inputs;
                inputs_most = std::max(inputs_most, inputs);
                for (std::vector<std::int64_t>& counts : surveys[done->piece])
                    for (std::int64_t& count : counts) in >> count;
                for (std::string client; done->piece == 0 && in >> client;) stopping.insert(client);
            }
            if (go_on && !go_on()) error = "interrupted";
            return error.empty();
        });
    if (!error.empty()) return std::unexpected(error);
    space.plans_.aim(surveys);
    space.stopping_anyway_ = std::move(stopping);
    space.inputs_max_ = inputs_most * 100 + 20'000'000;
    return space;
}

std::expected<scenario::Scenario, std::string> SearchSpace::scenario_of(
    std::uint64_t seed, const std::function<bool()>& go_on) const {
    bool is_interrupted = false;
    // The faults of the attempt with this number, or of the last one; empty after a crash.
    const auto text_of_attempt = [&](std::size_t wanted) {
        std::string result;
        const auto work = [&](std::uint64_t) {
            std::string text;
            std::size_t attempts = 0;
            execute(plans_.plan(seed), seed, nullptr, [&](const std::string& attempted) {
                text = attempted;
                return ++attempts < wanted;
            });
            return text;
        };
        do_apart(1, 1, work, [&](const PieceDone* done) {
            if (done != nullptr && !done->died) result = done->text;
            is_interrupted = is_interrupted || (go_on && !go_on());
            return !is_interrupted;
        });
        return result;
    };
    std::string text = text_of_attempt(SIZE_MAX);
    // After a crash: the last attempt that can be reached is the one that crashes.
    for (std::size_t wanted = (3 * FaultPlans::faults_max) + scenario_.clients.size() + 1;
         text.empty() && wanted > 0 && !is_interrupted; --wanted)
        text = text_of_attempt(wanted);
    if (text.empty()) return std::unexpected("interrupted");
    return load_searched(text, seed);
}

}  // namespace brokerscope::sim
