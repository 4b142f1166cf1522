// The limits of the models, checked with a second, simpler account of the cluster.

#include "sim/scenario/write/writer.h"
#include "sim/search/fault_search/fault_sweep.h"
#include "tests/sim/search/fault_search/safe_shop.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

namespace brokerscope::sim {
namespace {

namespace trace = core::trace;

/// Counts the faults that hit another broker before the last one has recovered.
class BrokerFailures final : public trace::EventSink {
public:
    explicit BrokerFailures(const scenario::Scenario& scenario) : scenario_(scenario) {
        Run run(scenario, {.record = false, .listener = this});
        run.finish();
    }

    void on_event(const trace::Event& event) override {
        if (const auto* elected = std::get_if<trace::LeaderElected>(&event.payload))
            isr_sizes_[elected->partition] = elected->isr.count;
        if (const auto* shrunk = std::get_if<trace::IsrShrunk>(&event.payload))
            isr_sizes_[shrunk->partition] = shrunk->isr.count;
        if (const auto* expanded = std::get_if<trace::IsrExpanded>(&event.payload))
            isr_sizes_[expanded->partition] = expanded->isr.count;
        if (std::holds_alternative<trace::FaultEnded>(event.payload)) --active_;
        const auto* fired = std::get_if<trace::FaultFired>(&event.payload);
        if (fired == nullptr) return;
        const std::string broker = first_node(scenario_.fault(fired->fault)->action);
        if (!last_.empty() && broker != last_) {
            ++changes;
            const bool are_full = std::ranges::all_of(
                isr_sizes_, [](const auto& partition) { return partition.second == 3; });
            if (active_ > 0 || !are_full) ++overlaps;
        }
        last_ = broker;
        ++active_;
    }

    int changes = 0;
    int overlaps = 0;

private:
    static std::string first_node(const scenario::Action& action) {
        return std::visit(
            [](const auto& what) -> std::string {
                if constexpr (requires { what.node; }) return what.node.front().name;
                if constexpr (requires { what.a; }) return what.a.front().name;
                return {};
            },
            action.what);
    }

    const scenario::Scenario& scenario_;
    std::map<trace::Partition, int> isr_sizes_;
    std::string last_;
    int active_ = 0;
};

SearchSpace space_of(const scenario::Scenario& scenario, scenario::FaultModel model) {
    auto space = SearchSpace::survey(scenario, {model}, 1, {});
    ASSERT(space.has_value(), "the scenario cannot be searched");
    return std::move(*space);
}

TEST(FaultSearch, a_run_that_got_its_faults_on_the_way_equals_its_saved_scenario) {
    using enum scenario::FaultModel;
    for (const auto model : {one_broker, network, clients, power, operations, errors}) {
        const SearchSpace space = space_of(safe_shop(), model);
        for (const std::uint64_t seed : {1U, 2U, 7U, 30U, 1001U, 1002U, 1003U, 1004U}) {
            const SearchRun searched = space.run(seed);
            const scenario::Scenario saved = space.scenario_of(seed, {}).value();
            // A storm that has passed is saved without its faults that had no effect.
            if (searched.run->report().verdict != RunVerdict::vacuous) {
                EXPECT_EQ(to_yaml(searched.run->scenario()), to_yaml(saved));
            }
            sim::Run again(searched.run->scenario(), {.record = false});
            again.finish();
            EXPECT_EQ(again.events(), searched.run->events()) << to_yaml(saved);
            EXPECT_EQ(again.now(), searched.run->now());
        }
    }
}

/// Checks storms, and returns how often a fault hit another broker than the one before.
int expect_one_broker_at_a_time(const scenario::Scenario& scenario) {
    const SearchSpace space = space_of(scenario, scenario::FaultModel::one_broker);
    int changes = 0;
    for (std::uint64_t seed = 1001; seed <= 1020; ++seed) {
        const SearchRun searched = space.run(seed);
        const scenario::Scenario& ran = searched.run->scenario();
        const BrokerFailures failures(ran);
        EXPECT_EQ(failures.overlaps, 0) << to_yaml(ran);
        changes += failures.changes;
        EXPECT_TRUE(searched.is_storm);
    }
    return changes;
}

TEST(ModelLimits, the_next_broker_fails_only_after_the_last_has_recovered) {
    EXPECT_GT(expect_one_broker_at_a_time(safe_shop()), 3);
}

TEST(ModelLimits, the_scenarios_own_faults_count) {
    const auto own = safe_shop("", {"faults=[{at: 8s, do: {power-loss: broker-2}, for: 12s}]"});
    EXPECT_GT(expect_one_broker_at_a_time(own), 0);
}

TEST(ModelLimits, a_rack_fails_as_a_whole) {
    const SearchSpace space = space_of(
        safe_shop("", {"cluster.brokers=[{id: broker-1, rack: a}, {id: broker-2, rack: b}, "
                       "{id: broker-3, rack: c}, {id: broker-4, rack: a}, "
                       "{id: broker-5, rack: b}, {id: broker-6, rack: c}]"}),
        scenario::FaultModel::one_rack);
    const SearchRun searched = space.run(1);
    const auto& nodes =
        std::get<scenario::PowerLoss>(searched.run->scenario().faults.at(0).action.what).node;
    ASSERT_EQ(nodes.size(), 2u);
    EXPECT_EQ(nodes[1].name.back() - nodes[0].name.back(), 3);
    EXPECT_EQ(searched.run->report().verdict, RunVerdict::as_expected);
}

TEST(ModelLimits, shrinking_does_not_make_failures_overlap) {
    // The second crash would still happen with a lower `nth`, but while broker-1 is down.
    const scenario::Scenario scenario = safe_shop(
        "", {"faults=[{at: 1s, do: {crash: broker-1}, for: 12s}, {when: {message.sent: {from: "
             "broker-2, api: BrokerHeartbeat}, nth: 16}, do: {crash: broker-2}, for: 1s}]",
             R"("fault.models"=one-broker)", "clients.shop.send.count=400"});
    ShrinkOptions options = within_fault_models({});
    options.hooks.fails = [](const Report& report) {
        return std::ranges::count(report.faults, 1, &FaultRow::fired) == 2;
    };
    const auto shrunk = shrink(scenario, options);
    ASSERT_TRUE(shrunk) << shrunk.error();
    const auto least = scenario::load(shrunk->text, "least.yaml");
    ASSERT_TRUE(least) << shrunk->text;
    const BrokerFailures failures(*least);
    EXPECT_EQ(failures.changes, 1) << shrunk->text;
    EXPECT_EQ(failures.overlaps, 0) << shrunk->text;
}

}  // namespace
}  // namespace brokerscope::sim
