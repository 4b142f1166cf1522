#pragma once
// Places the faults of an aimed plan. Private to search_space.cpp.

#include "core/base/assert.h"
#include "sim/scenario/load.h"
#include "sim/search/fault_search/search_space.h"

#include <algorithm>

namespace brokerscope::sim {

/// One run with the faults placed so far, which looks for the place of the next. Most faults can
/// join the run there. The others need a new attempt.
class SearchSpace::Attempt final : public core::trace::EventSink {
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

    void on_event(const core::trace::Event& event) override {
        limit_.on_event(event);
        if (const auto* fired = std::get_if<core::trace::FaultFired>(&event.payload)) {
            if (on_time_ < placed_.size() && event.cause == placed_[on_time_].event &&
                static_cast<std::size_t>(fired->fault) == first_added_ + on_time_)
                ++on_time_;
        }
        if (next_ != nullptr || survey_ != nullptr) steps_.on_event(event);
        if (may_add_ && is_decided()) add_here(event);
        if (next_ != nullptr && next_->releases) follow_held_request(event);
        if (!std::holds_alternative<core::trace::ApplicationStopped>(event.payload)) return;
        if (const scenario::Client* client = client_named(event.node);
            client != nullptr && !client->restart_after)
            stopped_.insert(client->family);
    }

    const std::set<std::string>& stopped() const { return stopped_; }

    /// The next fault has its place, so the rest of this run is not needed.
    bool is_decided() const { return next_ != nullptr && suitable_ > next_->skipped; }

    const std::optional<AddedFault>& next_fault() const { return at_step_; }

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
    }

    void add_here(const core::trace::Event& event) {
        const auto is_released = [](const AddedFault& one) { return one.released_at.has_value(); };
        // A new member needs a node, and a release changes an earlier fault or may share its event.
        if (!at_step_ || at_step_->event != event.id || next_->releases ||
            plans_.kinds()[next_->kind].act == FaultKind::Act::join ||
            std::ranges::any_of(placed_, is_released))
            return;
        const auto fault = scenario::load_fault(at_step_->entry(), run_.scenario());
        ASSERT(fault.has_value(), "the search has written an invalid fault");
        run_.add_triggered(*fault, event);
        placed_.push_back(*std::move(at_step_));
        ++planned_;
        look_for_next();
    }

    const scenario::Client* client_named(core::trace::Name node) const {
        return run_.scenario().client(context_.names.text(node));
    }

    void follow_held_request(const core::trace::Event& event) {
        if (const auto* sent = std::get_if<core::trace::MessageSent>(&event.payload)) {
            if (event.id != placed_.back().event) return;
            held_on_ = sent->connection;
            matches_when_held_ = steps_.matches();
        } else if (const auto* closed =
                       std::get_if<core::trace::ConnectionClosed>(&event.payload)) {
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

    std::optional<AddedFault> fault_at(const StepOccurrence& occurrence,
                                       FaultDetails details) const {
        auto action = action_at(occurrence, plans_.kinds()[next_->kind], details, context_);
        if (!action) return std::nullopt;
        return AddedFault{next_->kind, place_of(occurrence, context_), occurrence.event,
                          "when: " + occurrence.trigger(context_.names), std::move(*action)};
    }

    void offer(std::optional<AddedFault> fault) {
        if (!fault || is_decided()) return;
        at_step_ = std::move(fault);
        ++suitable_;
    }

    void on_step(const StepOccurrence& occurrence) {
        if (on_time_ < placed_.size() || is_decided() || (next_ == nullptr && survey_ == nullptr))
            return;
        if (!client_.empty()) {
            const scenario::Client* client = client_named(occurrence.client);
            if (client == nullptr || client->family != client_) return;
        }
        if (next_ == nullptr) return count_step(occurrence, plans_.kinds(), context_, *survey_);
        if (occurrence.step != next_->step ||
            (next_->place && next_->place != place_of(occurrence, context_)))
            return;
        if (next_->releases) return offer(released_at(occurrence));
        if (!next_->counts_picks) return offer(fault_at(occurrence, next_->details));
        for (const std::size_t pick : picks_at(occurrence, plans_.kinds()[next_->kind], context_))
            offer(fault_at(occurrence, {.duration = next_->details.duration, .pick = pick}));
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
    std::set<std::string> stopped_;
    std::optional<core::trace::LinkId> held_on_;
    bool is_abandoned_ = false;  ///< the connection of the held request has closed
    std::map<StepFilter, std::int64_t> matches_when_held_;
};

}  // namespace brokerscope::sim
