// The trace reports what a fault really did.

#include "tests/inputs/command_folder.h"

#include <set>

namespace brokerscope::test {
namespace {

using testing::Contains;
using testing::ContainsRegex;
using testing::Each;
using testing::ElementsAre;
using testing::HasSubstr;

class FaultEvents : public CommandFolder {
protected:
    void scenario(const std::string& faults) const {
        write("s.yaml", R"(scenario: s
title: Faults
cluster: {brokers: 3, topics: {orders: {replication.factor: 3}}}
clients:
  shop: {producer: {delivery.timeout.ms: 35s}, send: {topic: orders, count: 30, every: 100ms}}
expect: {}
faults: )" + faults + "\n");
    }
};

TEST_F(FaultEvents, fired_names_the_action_and_the_node_that_were_drawn) {
    scenario(
        "[{every: 2s, to: 21s, for: 1s, "
        "do: {one.of: [{crash: any(broker)}, {pause: any(broker)}]}}]");
    const auto fired = shell(
        "brokerscope trace s.yaml --kind fault.fired | "
        "sed -E 's/.*fires: (.*) on ([^ ]*).*/\\2 \\1/'");
    const auto hit = shell(
        "brokerscope trace s.yaml --kind node.crashed --kind node.paused | "
        "awk '{print $3, ($4 == \"node.crashed\" ? \"crash\" : \"pause\")}'");
    ASSERT_EQ(fired.lines.size(), 10u);
    EXPECT_EQ(fired.lines, hit.lines);
    EXPECT_GT(std::set(fired.lines.begin(), fired.lines.end()).size(), 2u);
}

TEST_F(FaultEvents, a_network_fault_names_its_sides_if_it_drew_one) {
    scenario(
        "[{at: 1s, for: 1s, do: {cut: [shop, any(broker)]}}, "
        "{at: 3s, for: 1s, do: {isolate: \"leader(orders/0)\"}}]");
    EXPECT_THAT(run("trace s.yaml --kind fault.fired").lines,
                ElementsAre(ContainsRegex("cut on shop \\| broker-[123]$"),
                            HasSubstr("isolate on leader(orders/0)")));
}

TEST_F(FaultEvents, a_full_metadata_log_directory_fails_and_halts_its_broker) {
    scenario("[{at: 2s, do: {disk.full: brokers}, for: 10s}]");
    const Output failed = run("trace s.yaml --kind log.dir.failed");
    EXPECT_EQ(failed.lines.size(), 3u) << failed.text;
    EXPECT_THAT(failed.lines, Each(HasSubstr("halts: its log directory failed")));
}

TEST_F(FaultEvents, a_write_error_in_the_metadata_log_fails_its_directory) {
    scenario(
        "[{at: 5s, do: {disk.error: {node: broker-1}}}, {at: 5s, do: {shutdown: broker-2}, for: "
        "1s}]");
    EXPECT_THAT(run("trace s.yaml --kind disk.failed --kind log.dir.failed").lines,
                ElementsAre(HasSubstr("__cluster_metadata"), HasSubstr("broker-1 halts")));
}

TEST_F(FaultEvents, the_audit_says_that_it_could_not_read_a_partition) {
    scenario("[{at: 5s, do: {crash: brokers}, for: ever}]");
    EXPECT_THAT(run("trace s.yaml --kind audit.ended").lines,
                Contains(HasSubstr("the final audit could not read orders/0")));
}

}  // namespace
}  // namespace brokerscope::test
