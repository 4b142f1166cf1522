// Stories of clients that have a quota: they get their rate, nothing of theirs is refused, and
// whoever shares the broker with them is served as if they were not there.

#include "sim/run/run.h"
#include "sim/scenario/load.h"

#include <gtest/gtest.h>

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace brokerscope::sim {
namespace {

/// One broker whose only thread takes 10 ms for a batch of the flood: 10 MB a second at most.
constexpr std::string_view flood = R"(scenario: flood
title: A flood, and somebody beside it
cluster:
  brokers: 1
  config: {{num.io.threads: 1, quota.window.num: 2}}
  cpu: {{per.KiB: 100us}}
  topics: {{orders: {{}}, logs: {{}}}}
clients:
  shop:
    producer: {{linger.ms: 0}}
    send: {{topic: orders, count: 100, every: 20ms, start: 1s}}
  flood:
    quota: {{{}}}
    producer: {{batch.size: 100000}}
    send: {{topic: logs, count: {}, size: 10KB}}
{}
expect: {{failed: 0}}
)";

/// What becomes of a run's clients.
class Story final : public trace::EventSink {
public:
    explicit Story(const std::string& text) {
        auto scenario = scenario::load(text, "quotas.yaml");
        if (!scenario) {
            ADD_FAILURE() << scenario.error().lines().front();
            return;
        }
        Run run(std::move(*scenario), {.listener = this});
        names_ = &run.world().names();
        run.finish();
        EXPECT_EQ(run.error(), "");
        EXPECT_EQ(to_string(run.report().verdict), "as-expected");
    }

    core::Duration median_latency(const std::string& client) {
        auto& all = latencies_[client];
        std::ranges::sort(all);
        return core::Duration{all.at(all.size() / 2)};
    }

    std::map<std::string, core::Instant> last;      ///< acknowledged or polled
    std::map<std::string, std::int64_t> throttled;  ///< how often
    std::int64_t refused = 0;

private:
    void on_event(const trace::Event& event) override {
        if (names_ == nullptr) return;  // the cluster boots
        const std::string node{names_->text(event.node)};
        if (const auto* record = std::get_if<trace::RecordSent>(&event.payload)) {
            sent_.try_emplace({node, record->batch.value}, event.time);
        } else if (const auto* batch = std::get_if<trace::BatchAcknowledged>(&event.payload)) {
            latencies_[node].push_back((event.time - sent_.at({node, batch->batch.value})).ns);
            last[node] = event.time;
        } else if (std::holds_alternative<trace::RecordPolled>(event.payload)) {
            last[node] = event.time;
        } else if (const auto* over = std::get_if<trace::ClientThrottled>(&event.payload)) {
            ++throttled[std::string{names_->text(over->client)}];
        } else if (std::holds_alternative<trace::BatchRetried>(event.payload) ||
                   std::holds_alternative<trace::BatchFailed>(event.payload)) {
            ++refused;
        }
    }

    const trace::NameTable* names_ = nullptr;
    std::map<std::pair<std::string, std::int64_t>, core::Instant> sent_;
    std::map<std::string, std::vector<std::int64_t>> latencies_;  ///< of a client's batches
};

/// Bytes a second, in percent of `wanted`, after the second that a window gives at once.
std::int64_t percent_of(std::int64_t wanted, std::int64_t bytes, core::Instant end) {
    return (bytes - wanted) * 100 / (wanted * (end - core::Instant{}).ns / 1'000'000'000);
}

TEST(Quotas, a_flood_gets_its_rate_and_its_neighbour_is_served_again) {
    Story free(fmt::format(flood, "", 3'000, ""));
    Story held(fmt::format(flood, "producer.byte.rate: 1MB/s", 3'000, ""));
    EXPECT_EQ(free.throttled.size(), 0u);
    EXPECT_GT(held.throttled["flood"], 10);
    EXPECT_EQ(held.throttled.count("shop"), 0u);
    EXPECT_EQ(free.refused + held.refused, 0);

    const std::int64_t rate = percent_of(1'000'000, 30'000'000, held.last["flood"]);
    EXPECT_GE(rate, 95);
    EXPECT_LE(rate, 105);
    EXPECT_GT(free.median_latency("shop"), held.median_latency("shop") * 2);
}

TEST(Quotas, set_while_a_run_goes_on_hold_from_then_on) {
    const std::string faults =
        "faults: [{at: 1s, do: {set-quota: {client: flood, producer.byte.rate: 1MB/s}}},\n"
        "         {at: 11s, do: {set-quota: {client: flood, producer.byte.rate: none}}}]";
    Story seen(fmt::format(flood, "", 4'000, faults));
    // 10 MB in the first second, as many in the next ten, the rest without a quota.
    EXPECT_GT(seen.last.at("flood"), core::Instant{} + core::seconds(12));
    EXPECT_LT(seen.last.at("flood"), core::Instant{} + core::seconds(14));
    EXPECT_EQ(seen.refused, 0);
}

TEST(Quotas, of_a_share_of_the_threads_hold_whoever_asks_too_much) {
    // 10 ms of each second: a batch of 100 KB.
    Story seen(fmt::format(flood, "request.percentage: 1", 200, ""));
    EXPECT_GT(seen.throttled.at("flood"), 5);
    EXPECT_GT(seen.last.at("flood"), core::Instant{} + core::seconds(15));
    EXPECT_EQ(seen.refused, 0);
}

TEST(Quotas, of_a_reader_are_met_with_empty_answers) {
    Story seen(R"(scenario: catch-up
title: Somebody reads all that there is
cluster:
  brokers: 1
  topics: {logs: {}}
clients:
  flood: {send: {topic: logs, count: 2000, size: 10KB}}
  search:
    quota: {consumer.byte.rate: 1MB/s}
    consumer: {auto.offset.reset: earliest}
    assign: [logs/0]
expect: {acked: 2000, polled: 2000}
)");
    EXPECT_GT(seen.throttled.at("search"), 5);
    // 10 MB at once, which is what the windows give together, and the rest a MB a second.
    EXPECT_GT(seen.last.at("search"), core::Instant{} + core::seconds(8));
    EXPECT_LT(seen.last.at("search"), core::Instant{} + core::seconds(16));
}

}  // namespace
}  // namespace brokerscope::sim
