#include "tests/support/shell.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

namespace brokerscope::test {
namespace {

TEST(ErrorCodes, a_fault_can_respond_with_an_authorization_error) {
    const TemporaryFolder folder;
    std::ofstream(folder.path() + "/denied.yaml") << R"(scenario: denied
title: Not authorized
cluster: {brokers: 1, topics: {orders: {partitions: 1, replicas: [[1]]}}}
clients:
  shop:
    producer: {enable.idempotence: false}
    send: {topic: orders, count: 1}
faults:
  - when: {message.sent: {api: Produce, kind: request}}
    do: {answer: TOPIC_AUTHORIZATION_FAILED}
expect: {acked: 0, failed: 1}
)";
    const Output run = run_brokerscope("run denied.yaml", folder.path());
    EXPECT_EQ(run.exit, 0) << run.text;
    EXPECT_THAT(run_brokerscope("trace denied.yaml", folder.path()).text,
                testing::HasSubstr("TOPIC_AUTHORIZATION_FAILED"));
}

}  // namespace
}  // namespace brokerscope::test
