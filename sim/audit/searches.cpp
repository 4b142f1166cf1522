#include "sim/audit/searches.h"

#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"

namespace brokerscope::sim::audit {
namespace {

/// The most dangerous faults come first, so most failures show within this many runs.
constexpr std::uint64_t first_runs = 16;
constexpr std::uint64_t shrink_runs_max = 14;

Watch watch_for(const Symptom& symptom) {
    return {std::string(symptom.check),
            [&symptom](const Report& report) { return symptom.shows_in(report); }};
}

}  // namespace

std::optional<std::size_t> Evidence::first_of(const SymptomSet& wanted) const {
    for (const std::size_t symptom : wanted)
        if (found[symptom]) return symptom;
    return std::nullopt;
}

bool Evidence::rules_out(const SymptomSet& wanted) const {
    return is_complete && runs_with_faults > 0 && defects.empty() &&
           std::ranges::none_of(wanted, [&](std::size_t i) { return found[i] || unjudged[i]; });
}

std::uint64_t Searches::budget(const Models& models, bool is_long) const {
    if (models.size() == 1) return options_.runs * (is_long ? 4 : 1);
    // A storm costs about ten aimed runs. By default, a long search has as many as a sweep.
    return is_long ? options_.runs * 3 : (options_.runs + 9) / 10;
}

const Evidence& Searches::search(const Setup& setup, const Models& models,
                                 const SymptomSet& enough) {
    const std::string text = searched_text(setup);
    const std::uint64_t last = budget(models, is_long_);
    Evidence& evidence = done_[{text, models}];
    evidence.is_complete = evidence.runs >= last;
    if (evidence.is_complete || evidence.first_of(enough)) return evidence;
    const auto loaded = scenario::load(text, "audit");
    if (!loaded) evidence.error = loaded.error().list().front().message;
    while (evidence.error.empty() && !evidence.is_complete && !evidence.first_of(enough) &&
           go_on()) {
        // No storm is likelier to fail than another.
        const bool may_end_early =
            !enough.empty() && (evidence.runs < first_runs || models.size() > 1);
        const std::uint64_t soon = ((evidence.runs / first_runs) + 1) * first_runs;
        extend(evidence, *loaded, models, may_end_early ? std::min(soon, last) : last);
        evidence.is_complete = evidence.runs >= last;
    }
    return evidence;
}

void Searches::extend(Evidence& evidence, const scenario::Scenario& scenario, const Models& models,
                      std::uint64_t last_seed) {
    FaultSearchOptions options{
        .models = models,
        .seeds = {evidence.runs + 1, last_seed},
        .workers = options_.workers,
        .stops_when_all_found = false,
        .go_on = [&](std::uint64_t done, std::uint64_t) { return go_on(done); },
        .phases = models.size() == 1 ? SearchPhases::aimed : SearchPhases::storms};
    for (const Symptom& symptom : symptoms) {
        options.watches.push_back(watch_for(symptom));
        options.watches.push_back({"not judged", [&symptom](const Report& report) {
                                       return symptom.is_unjudged_in(report);
                                   }});
    }
    auto result = search_faults(scenario, options);
    if (!result) {
        evidence.error = result.error();
        return;
    }
    for (std::size_t i = 0; i < symptoms.size(); ++i) {
        if (!evidence.found[i]) evidence.found[i] = std::move(result->found[2 * i]);
        if (result->found[(2 * i) + 1]) evidence.unjudged[i] = true;
    }
    evidence.defects.insert(evidence.defects.end(), result->defects.begin(), result->defects.end());
    evidence.runs += result->tried.runs;
    evidence.runs_with_faults += result->tried.runs_with_faults;
    runs_ += result->tried.runs;
}

const std::optional<Report>& Searches::run(const Setup& setup, const scenario::Scenario* like) {
    std::string text = searched_text(setup);
    if (like != nullptr && !like->faults.empty()) {
        text += "faults:\n";
        for (const scenario::Fault& fault : like->faults)
            text += "  - " + scenario::to_yaml(fault) + "\n";
    }
    const std::uint64_t seed = like != nullptr ? like->seed : 1;
    const auto [known, is_new] = reports_.try_emplace({text, seed});
    if (!is_new || !go_on()) return known->second;
    if (auto loaded = scenario::load(text, "audit", {.seed = seed})) {
        Run run(std::move(*loaded), {.record = false});
        run.finish([&] { return go_on(); });
        ++runs_;
        if (run.has_ended() && run.error().empty()) known->second = run.report();
    }
    return known->second;
}

ShrunkFailure Searches::shrink(const scenario::Scenario& failing, const Symptom& symptom) {
    if (go_on()) {
        auto shrunk = shrink_failure(failing, watch_for(symptom),
                                     {.workers = options_.workers,
                                      .runs_max = shrink_runs_max,
                                      .go_on = [&](std::uint64_t done) { return go_on(done); }});
        if (shrunk) {
            runs_ += shrunk->runs;
            return std::move(*shrunk);
        }
    }
    return {failing, scenario::to_yaml(failing)};
}

void Searches::begin_step(double from, double to) {
    step_from_ = from;
    step_to_ = to;
    runs_before_step_ = runs_;
}

bool Searches::go_on(std::uint64_t runs_in_progress) {
    if (stopped_ || !options_.go_on) return !stopped_;
    const std::uint64_t runs = runs_ + runs_in_progress;
    const double share = std::min(1.0, static_cast<double>(runs - runs_before_step_) /
                                           static_cast<double>(budget(Models(1), is_long_)));
    stopped_ = !options_.go_on(step_from_ + (share * (step_to_ - step_from_)), runs);
    return !stopped_;
}

}  // namespace brokerscope::sim::audit
