// A log or a tool's output, given in place of a scenario, is called by its name.

#include "tests/inputs/command_folder.h"

namespace brokerscope::test {
namespace {

class MistakenToolOutput : public CommandFolder {
protected:
    void expect_message(const std::string& content, const std::string& message) const {
        write("pasted.txt", content);
        for (const std::string command : {"explain", "run"}) {
            const Output output = run(command + " pasted.txt");
            EXPECT_EQ(output.exit, 2);
            EXPECT_THAT(output.text, testing::HasSubstr(message));
        }
    }
};

TEST_F(MistakenToolOutput, a_log_is_called_a_log) {
    for (const char* line :
         {"[2026-03-01 10:00:00,123] INFO [BrokerServer id=1] Transition from STARTING to "
          "STARTED\n",
          "2026-03-01T10:00:00.123Z  WARN 1 --- [main] o.a.k.c.NetworkClient : Node 1 is down\n",
          "%3|1772359200.123|FAIL|rdkafka#producer-1| Connection refused\n"})
        expect_message(line, "this is a log file, not a scenario; `brokerscope audit`");
}

TEST_F(MistakenToolOutput, a_tool_is_named_with_the_command_that_reads_its_subject) {
    expect_message("\nGROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG\nb orders 0 1 2 1\n",
                   "the output of kafka-consumer-groups");
    expect_message("Dumping a/00000000000000000000.log\nLog starting offset: 0\n",
                   "kafka-dump-log, not a scenario; `brokerscope dump`");
}

TEST_F(MistakenToolOutput, a_scenario_may_quote_a_log) {
    write("b.yaml", std::string(small_scenario) + "# [2026-03-01 10:00:00,123] ERROR lost\n");
    EXPECT_EQ(run("run b.yaml").exit, 0);
}

}  // namespace
}  // namespace brokerscope::test
