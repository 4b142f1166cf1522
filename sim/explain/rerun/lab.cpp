#include "sim/explain/rerun/lab.h"
#include "core/base/assert.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"

#include <algorithm>

namespace brokerscope::sim::cause {

Lab::Lab(const Reruns& reruns, const Rerun& original, TryOut try_out, std::uint64_t budget)
    : reruns_(reruns),
      original_(original),
      try_out_(std::move(try_out)),
      text_(scenario::to_yaml(reruns.scenario)),
      budget_(budget),
      left_(budget) {
    ASSERT(reruns.run || try_out_, "a lab needs a way to rerun");
}

/// A changed run may take much longer than the original, for example to wait for a longer timeout.
std::uint64_t Lab::work_max() const { return std::max(3 * original_.work, budget_ / 4); }

/// Options are made for the scenario as it is written out. The user's own file comes first, so that
/// `run` gives the same figures with them, but it may have a short form that they cannot reach
/// into.
std::optional<scenario::Scenario> Lab::changed(const Options& options) const {
    if (reruns_.load)
        if (auto own = reruns_.load(options)) return own;
    auto written = scenario::load(text_, "the rerun", {.sets = options, .seed = scenario().seed});
    return written ? std::optional(std::move(*written)) : std::nullopt;
}

bool Lab::accepts(const Options& options) const { return changed(options).has_value(); }

Rerun Lab::perform(const Options& options) const {
    if (!reruns_.run) {
        if (std::optional<Report> report = try_out_(options))
            return {.outcome = {std::move(*report)}, .work = original_.work};
    } else if (const auto scenario = changed(options)) {
        return reruns_.run(*scenario, work_max());
    }
    return {.end = Rerun::End::no_boot};
}

void Lab::charge(const Rerun& rerun) {
    if (rerun.end == Rerun::End::interrupted) budget_ = left_ = 0;
    left_ -= std::min(left_, rerun.work);
}

void Lab::prepare(const std::vector<Options>& all) {
    // Reruns start in groups of this size whether or not they run in parallel, so that the budget
    // covers the same ones on every machine.
    constexpr std::size_t group_size = 4;
    for (auto next = all.begin(); next != all.end() && can_afford();) {
        std::vector<std::pair<const Options, Rerun>*> group;
        for (; next != all.end() && group.size() < group_size &&
               group.size() * original_.work <= left_;
             ++next)
            if (!next->empty() && !done_.contains(*next))
                group.push_back(&*done_.try_emplace(*next).first);
        const auto job = [&](std::size_t i) { group[i]->second = perform(group[i]->first); };
        if (reruns_.for_each && group.size() > 1)
            reruns_.for_each(group.size(), job);
        else
            for (std::size_t i = 0; i < group.size(); ++i) job(i);
        for (const auto* one : group) charge(one->second);
    }
}

const Outcome* Lab::run(const Options& options) {
    if (options.empty()) return &original();
    prepare({options});
    const auto done = done_.find(options);
    if (done == done_.end() || done->second.end == Rerun::End::too_long) ++skipped_;
    return done != done_.end() && done->second.end == Rerun::End::finished ? &done->second.outcome
                                                                           : nullptr;
}

const Outcome* Lab::run_scenario(const scenario::Scenario& scenario) {
    if (!reruns_.run || !can_afford()) return nullptr;
    const Rerun& rerun = scenarios_.emplace_back(reruns_.run(scenario, work_max()));
    charge(rerun);
    return rerun.end == Rerun::End::finished ? &rerun.outcome : nullptr;
}

}  // namespace brokerscope::sim::cause
