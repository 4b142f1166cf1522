// The index of a run in which a producer splits its batches.

#include "sim/scenario/load.h"
#include "sim/session/recording.h"

#include <gmock/gmock.h>

namespace brokerscope::sim {
namespace {

TEST(SplitBatches, a_record_keeps_its_life_and_parts_do_not_repeat_its_origin) {
    const auto loaded = scenario::load(R"(scenario: split
title: Split
cluster:
  version: "4.4"
  brokers: 1
  topics: {orders: {config: {max.message.bytes: 1000}}}
clients:
  shop:
    producer: {linger.ms: 500}
    send: {topic: orders, count: 20, size: 200B, start: 1s}
expect: {}
)",
                                       "f");
    const auto recording = Recording::make(loaded.value());
    TraceReader reader(recording->store());
    const TraceIndex& index = recording->index();
    std::vector<std::string_view> kinds;
    for (const Place place : index.life_of(parse_record("shop/13", reader.names()).value())) {
        const std::string_view kind = trace::kind_of(reader.at(place).payload);
        // A part follows from its split alone, or the index grows with splits times records.
        if (kind == "batch.sent" && std::ranges::count(kinds, "batch.split") > 0) {
            for (const InEdge& edge : index.in_edges(place))
                EXPECT_NE(edge.kind, JoinKind::batched);
        }
        kinds.push_back(kind);
    }
    EXPECT_THAT(kinds, testing::IsSupersetOf({"record.sent", "batch.split", "batch.appended"}));
}

}  // namespace
}  // namespace brokerscope::sim
