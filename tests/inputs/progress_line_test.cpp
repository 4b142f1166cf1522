// What `run` prints while a long run is under way.

#include "tests/inputs/command_folder.h"

namespace brokerscope::test {
namespace {

using ProgressLine = CommandFolder;

TEST_F(ProgressLine, a_long_idle_run_is_not_done_when_its_records_are_sent) {
    write("idle.yaml", R"(scenario: idle
title: The consumer starts after a year
duration: 400d
cluster: {brokers: 3, topics: {orders: {partitions: 1}}}
clients:
  shop: {send: {topic: orders, count: 3}}
  billing: {start: 365d, consumer: {group.id: billing}, subscribe: [orders]}
expect: {}
)");
    const Output output = shell(
        "brokerscope run idle.yaml >/dev/null 2>progress & "
        "for i in $(seq 300); do test -s progress && break; sleep 0.1; done; "
        "kill $!; wait; head -1 progress");
    EXPECT_THAT(output.text,
                testing::ContainsRegex("idle.yaml: 0 %, .* 3 records sent, [0-9]{3,} s left"));
}

}  // namespace
}  // namespace brokerscope::test
