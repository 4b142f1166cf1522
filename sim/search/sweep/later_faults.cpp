#include "sim/search/sweep/later_faults.h"

#include "core/base/assert.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"
#include "sim/search/sweep/pinned_faults.h"

#include <algorithm>
#include <cctype>
#include <numeric>

namespace brokerscope::sim {

namespace {

/// Notes the times of the events that each of `triggers` counts.
class MatchTimes final : public core::trace::EventSink {
public:
    MatchTimes(Run& run, std::vector<const scenario::OnEvent*> triggers)
        : run_(run), triggers_(std::move(triggers)), times_(triggers_.size()) {
        for (const scenario::OnEvent* on : triggers_)
            if (on != nullptr) run_.prepare(on->event);
        run_.world().subscribe(*this);
    }
    MatchTimes(const MatchTimes&) = delete;
    MatchTimes(MatchTimes&&) = delete;
    MatchTimes& operator=(const MatchTimes&) = delete;
    MatchTimes& operator=(MatchTimes&&) = delete;
    ~MatchTimes() override { run_.world().unsubscribe(*this); }

    void on_event(const core::trace::Event& event) override {
        if (run_.phase() != core::trace::Phase::story) return;
        for (std::size_t i = 0; i < triggers_.size(); ++i)
            if (triggers_[i] != nullptr && run_.matches(triggers_[i]->event, event))
                times_[i].push_back(event.time);
    }
    const std::vector<core::Instant>& of(std::size_t trigger) const { return times_.at(trigger); }

private:
    Run& run_;
    std::vector<const scenario::OnEvent*> triggers_;
    std::vector<std::vector<core::Instant>> times_;
};

/// Every order of a few brokers. Of more, the rotations still put each one in each role.
std::vector<std::vector<std::size_t>> broker_orders(std::size_t brokers) {
    constexpr std::size_t few = 3;
    std::vector<std::size_t> order(brokers);
    std::iota(order.begin(), order.end(), 0);
    std::vector<std::vector<std::size_t>> orders{order};
    if (brokers <= few)
        while (std::ranges::next_permutation(order).found) orders.push_back(order);
    for (std::size_t turn = 1; brokers > few && turn < brokers; ++turn) {
        std::ranges::rotate(order, order.begin() + 1);
        orders.push_back(order);
    }
    return orders;
}

/// Works on the text, because brokers are named in actions, triggers and filters alike.
std::string with_brokers_in_order(std::string_view text, const std::vector<scenario::Broker>& all,
                                  const std::vector<std::size_t>& order) {
    ASSERT(order.size() == all.size());
    const auto is_in_name = [](char c) {
        return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-';
    };
    std::string renamed;
    while (!text.empty()) {
        const auto length =
            static_cast<std::size_t>(std::ranges::find_if_not(text, is_in_name) - text.begin());
        const std::string_view word = text.substr(0, std::max<std::size_t>(length, 1));
        const auto broker = std::ranges::find(all, word, &scenario::Broker::id);
        renamed += broker == all.end()
                       ? word
                       : all[order[static_cast<std::size_t>(broker - all.begin())]].id;
        text.remove_prefix(word.size());
    }
    return renamed;
}

/// The number of the event that is nearest to `time` among those that `on` counts.
std::optional<std::int64_t> nearest_match(const scenario::Scenario& scenario,
                                          const scenario::OnEvent& on, core::Instant time,
                                          std::uint64_t inputs_max) {
    // Longer than a heartbeat interval, by which a removal can shift an election.
    constexpr core::Duration patience = core::seconds(5);
    Run run(scenario, {.record = false});
    const MatchTimes matches(run, {&on});
    const std::vector<core::Instant>& times = matches.of(0);
    for (std::uint64_t inputs = 0; inputs < inputs_max && run.now() < time + patience; ++inputs)
        if ((!times.empty() && times.back() >= time) || !run.step()) break;
    if (times.empty()) return std::nullopt;
    const auto distance = [&](core::Instant match) { return std::abs(match.ns - time.ns); };
    return std::ranges::min_element(times, {}, distance) - times.begin() + 1;
}

}  // namespace

std::vector<TimedFault> time_faults(const scenario::Scenario& scenario) {
    if (std::ranges::any_of(scenario.faults, is_random_or_repeating)) return {};
    std::vector<const scenario::OnEvent*> triggers;
    triggers.reserve(scenario.faults.size());
    for (const scenario::Fault& fault : scenario.faults)
        triggers.push_back(std::get_if<scenario::OnEvent>(&fault.trigger));
    Run run(scenario, {.record = false});
    const MatchTimes matches(run, triggers);
    run.finish();
    std::vector<TimedFault> timed;
    for (std::size_t i = 0; i < triggers.size(); ++i) {
        if (triggers[i] == nullptr) {
            timed.push_back({i, std::get<scenario::AtInstant>(scenario.faults[i].trigger).at});
            continue;
        }
        const auto nth = static_cast<std::size_t>(triggers[i]->nth.matches.front());
        if (nth <= matches.of(i).size()) timed.push_back({i, matches.of(i)[nth - 1]});
    }
    std::ranges::stable_sort(timed, {}, &TimedFault::time);
    return timed;
}

std::vector<FaultRemoval> removals_of(std::size_t faults, std::size_t brokers, bool keeps_events) {
    std::vector<FaultRemoval> removals;
    const auto add = [&](std::size_t first, std::size_t count) {
        for (std::vector<std::size_t>& order : broker_orders(brokers))
            removals.push_back({first, count, std::move(order), keeps_events});
    };
    for (std::size_t count = faults; count-- > 1;) add(0, count);
    for (const std::size_t count : {2U, 1U})
        for (std::size_t first = 1; first + count < faults; ++first) add(first, count);
    return removals;
}

std::optional<scenario::Scenario> after_removal(scenario::Scenario scenario,
                                                const std::vector<TimedFault>& faults,
                                                const FaultRemoval& removal,
                                                std::uint64_t inputs_max) {
    ASSERT(removal.first + removal.count <= faults.size());
    const std::vector<scenario::Fault> original = std::exchange(scenario.faults, {});
    for (std::size_t i = 0; i < removal.first; ++i)
        scenario.faults.push_back(original[faults[i].position]);
    for (std::size_t i = removal.first + removal.count; i < faults.size(); ++i) {
        const auto renamed = [&](const scenario::Fault& fault) {
            return scenario::load_fault(
                with_brokers_in_order(scenario::to_yaml(fault), scenario.cluster.brokers,
                                      removal.brokers),
                scenario);
        };
        auto fault = renamed(original[faults[i].position]);
        if (!fault) return std::nullopt;
        if (auto* on = std::get_if<scenario::OnEvent>(&fault->trigger)) {
            // Rounded up, because the fault came after its event.
            constexpr std::int64_t ms = core::milliseconds(1).ns;
            scenario::Fault timed = original[faults[i].position];
            timed.trigger = scenario::AtInstant{
                .at = core::Instant{((faults[i].time + on->by).ns + ms - 1) / ms * ms}};
            if (auto loaded = renamed(timed); loaded && !removal.keeps_events) {
                fault = std::move(loaded);
            } else if (const auto nth = nearest_match(scenario, *on, faults[i].time, inputs_max)) {
                on->nth = {.matches = {*nth}};
            } else {
                continue;  // its event came from a fault that was removed
            }
        }
        scenario.faults.push_back(*std::move(fault));
    }
    return scenario;
}

}  // namespace brokerscope::sim
