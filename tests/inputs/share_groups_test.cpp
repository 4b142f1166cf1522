// Share groups in scenario files, from the error messages to the explanations.
#include "tests/inputs/command_folder.h"
#include "tests/support/paths.h"

namespace brokerscope::test {

namespace {

using testing::HasSubstr;

class ShareGroups : public CommandFolder {
protected:
    struct Parts {
        std::string process = "takes: 10ms";
        std::string faults = {};
        std::string settings = {};
        std::string group = "share.auto.offset.reset: earliest";
        std::string send = "count: 10";
        std::string version = "4.2";
    };

    Output with(const Parts& parts, const std::string& command = "run") const {
        write("q.yaml",
              "scenario: q\ntitle: Queue\ncluster:\n  version: '" + parts.version +
                  "'\n  config: {min.insync.replicas: 2}\n  topics: {jobs: {replicas: [[1, 2, "
                  "3]]}}\n  groups: {g: {" +
                  parts.group + "}}\nclients:\n  shop: {send: {topic: jobs, " + parts.send +
                  "}}\n  worker:\n    share-consumer: {group.id: g, " + parts.settings +
                  "}\n    subscribe: jobs\n    process: {effect: charge, " + parts.process +
                  "}\nfaults: [" + parts.faults + "]\nexpect: {guarantee: at-least-once}\n");
        return run(command + " q.yaml");
    }
};

TEST_F(ShareGroups, a_mistake_names_the_setting_and_the_remedy) {
    for (const auto& [parts, message] : std::vector<std::pair<Parts, std::string>>{
             {{.group = "", .version = "4.1"}, "but cluster.version is 4.1"},
             {{.settings = "auto.offset.reset: earliest"},
              "set share.auto.offset.reset in cluster.groups.g"},
             {{.settings = "share.auto.offset.reset: earliest"}, "cluster.groups"},
             {{.group = "share.record.lock.duration.ms: 2s"},
              "group.share.min.record.lock.duration.ms"},
             {{.group = "share.delivery.count.limit: 3"}, "only since Kafka 4.3"},
             {{.process = "on.error: release"}, "share.acknowledgement.mode: explicit"},
             {{.process = "commit: before"}, "no offsets to commit"}}) {
        const Output output = with(parts);
        EXPECT_EQ(output.exit, 2) << output.text;
        EXPECT_THAT(output.text, HasSubstr(message));
    }
}

TEST_F(ShareGroups, a_scenario_with_all_defaults_has_the_same_trace) {
    const Output output = with(
        {.process = "takes: 5s, renew: 9s", .settings = "share.acknowledgement.mode: explicit"},
        "run -v");
    EXPECT_THAT(output.text, HasSubstr("10 jobs: 10 charged once\n"));
    EXPECT_THAT(shell("brokerscope show q.yaml | brokerscope run -v -").text,
                HasSubstr(output.text.substr(output.text.find("trace "), 22)));
}

TEST_F(ShareGroups, the_delivery_limit_rules_out_a_guarantee_against_loss) {
    const Output output = with({}, "run -v");
    EXPECT_EQ(output.exit, 0);
    EXPECT_THAT(output.text,
                testing::ContainsRegex("lost-delivery[^\n]*not guaranteed[^\n]*delivery limit"));
}

TEST_F(ShareGroups, a_group_starts_at_the_end_by_default) {
    EXPECT_EQ(with({.group = ""}).exit, 1);
    EXPECT_THAT(with({.group = ""}, "explain").text,
                HasSubstr("Set share.auto.offset.reset=earliest on the share group of worker"));
}

TEST_F(ShareGroups, a_crash_loses_what_the_next_poll_has_accepted) {
    Parts parts{.process = "takes: 1s", .faults = "{at: 8s, do: {crash: worker}, for: 1s}"};
    EXPECT_EQ(with(parts).exit, 0);
    parts.process += ", hands.over: true";
    EXPECT_EQ(with(parts).exit, 1);
    EXPECT_THAT(with(parts, "explain").text, HasSubstr("worker accepted the record"));
}

TEST_F(ShareGroups, retention_allows_what_a_second_start_skips) {
    const Output output =
        run("run '" + source_path("tests/inputs/files/share-start-deleted.yaml") + "'");
    EXPECT_EQ(output.exit, 0);
    EXPECT_THAT(output.text, HasSubstr("records were deleted before they were consumed"));
}

TEST_F(ShareGroups, the_fault_search_finds_that_crash) {
    const std::string search =
        "sweep --set 'clients.shop.\"on.restart\"=resend' --faults clients --seeds 1..30";
    EXPECT_THAT(with({.process = "takes: 1s"}, search).text,
                HasSubstr("no run broke it, but a share group archives a record"));
    EXPECT_THAT(with({.process = "takes: 1s, hands.over: true"}, search).text,
                HasSubstr("at-least-once is broken"));
}

TEST_F(ShareGroups, a_record_at_the_delivery_limit_violates_at_least_once) {
    const Output output = with({.process = "fails: [{record: shop/4}], on.error: release",
                                .settings = "share.acknowledgement.mode: explicit"});
    EXPECT_EQ(output.exit, 1);
    EXPECT_THAT(output.text,
                HasSubstr("9 charged once, 1 archived at the delivery limit; 1 redelivered"));
}

TEST_F(ShareGroups, accepts_survive_a_restart_of_all_brokers_after_the_state_log_was_pruned) {
    const Parts parts{.faults = "{at: 16min, do: {crash: [broker-1, broker-2, broker-3]}, for: 5s}",
                      .send = "count: 11, every: 100s"};
    EXPECT_THAT(with(parts, "run --trace q.trace --set duration=20min --seed 1").text,
                HasSubstr("11 jobs: 11 charged once\n"));
    EXPECT_THAT(shell("brokerscope trace q.trace | grep log.start").text,
                HasSubstr("__share_group_state"));
}

TEST_F(ShareGroups, an_offset_reset_delivers_accepted_records_again) {
    const Output output =
        with({.faults = "{at: 8s, do: {shutdown: worker}, for: 5s}, {at: 10s, do: {reset-offsets: "
                        "{group: g, topic: jobs, to: earliest}}}"});
    EXPECT_EQ(output.exit, 0) << output.text;
    EXPECT_THAT(output.text, HasSubstr("10 charged more than once"));
}

}  // namespace

}  // namespace brokerscope::test
