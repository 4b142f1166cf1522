// Random crashes, pauses and cuts over three brokers, judged by the white-box invariants at every
// event: without a power loss nothing that was committed is lost, and in the end all is equal.
#include "core/protocol/partitions/produce.h"
#include "core/record/builder.h"
#include "sim/judge/invariant/invariants.h"
#include "tests/core/broker/chaos_cluster.h"

#include <gtest/gtest.h>

namespace brokerscope::tests {
namespace {

using namespace core;

class Chaos final : public trace::EventSink {
public:
    explicit Chaos(std::uint64_t seed)
        : cluster_({.seed = seed}, {.replica_lag_time_max = seconds(5)}),
          invariants_(cluster_.world().names()) {
        cluster_.world().subscribe(*this);
        cluster_.start("orders", 2);
    }
    ~Chaos() override { cluster_.world().unsubscribe(*this); }

    void on_event(const trace::Event& event) override { invariants_.on_event(event); }

    void run() {
        invariants_.set_rules({{.partition = {cluster_.world().names().intern("orders"), 0},
                                .min_insync_replicas = 2}});
        RandomStream& draw = cluster_.draw();
        for (int round = 0; round < 300; ++round) {
            for (std::int32_t id = 1; id <= ChaosCluster::broker_count; ++id) produce(id);
            if (draw.below(8) == 0) cluster_.disturb();
            cluster_.world().run_for(draw.uniform(milliseconds(20), milliseconds(600)));
        }
        cluster_.mend();
    }

    sim::Invariants& invariants() { return invariants_; }
    std::int64_t acknowledged() const { return acknowledged_; }

private:
    /// To every broker: who leads takes it, the others refuse.
    void produce(std::int32_t to) {
        BatchBuilder builder({});
        const std::string value = fmt::format("record {}", ++sent_);
        builder.append({.timestamp = WallTime{1'767'225'600'000}, .value = as_bytes(value)});
        ProduceRequest request{
            .acks = static_cast<std::int16_t>(cluster_.draw().below(4) == 0 ? 1 : -1),
            .timeout_ms = 3000};
        auto& data = request.topic_data.emplace_back();
        data.name = "orders";
        data.partition_data.push_back({.index = 0, .records = SharedBytes(builder.finish())});
        cluster_.send(to, request,
                      [this](const Answer<ProduceResponse>& answer) {
                          if (!answer) return;
                          const auto& outcome = answer->responses.at(0).partition_responses.at(0);
                          if (outcome.error_code == ErrorCode::none) ++acknowledged_;
                      },
                      {.timeout = seconds(5), .version_max = 12});
    }

    ChaosCluster cluster_;
    sim::Invariants invariants_;
    std::int64_t sent_ = 0;
    std::int64_t acknowledged_ = 0;
};

TEST(BrokerChaos, invariants_hold_and_replicas_end_equal) {
    std::int64_t acknowledged = 0;
    for (std::uint64_t seed = 1; seed <= 12; ++seed) {
        Chaos chaos(seed);
        chaos.run();
        for (const sim::Break& found : chaos.invariants().breaks())
            ADD_FAILURE() << "seed " << seed << " event " << found.event.value << " "
                          << sim::invariant_names[static_cast<std::size_t>(found.invariant)] << ": "
                          << found.what;
        EXPECT_TRUE(chaos.invariants().replicas_are_equal()) << "seed " << seed;
        EXPECT_TRUE(chaos.invariants().divergences().empty()) << "seed " << seed;
        acknowledged += chaos.acknowledged();
        if (testing::Test::HasFailure()) return;
    }
    EXPECT_GT(acknowledged, 500) << "there was something to lose";
}

}  // namespace
}  // namespace brokerscope::tests
