// A run passes only if every record is accounted for, and a search only if its guarantee holds.

#include "tests/support/paths.h"
#include "tests/verdicts/judged_run.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <fstream>
#include <map>

namespace brokerscope::test {
namespace {

using testing::HasSubstr;

std::string path_of(const std::string& name) {
    return source_path("tests/verdicts/accounted/") + name + ".yaml";
}

JudgedRun file(const std::string& name, const std::string& options = "") {
    return {path_of(name), options};
}

JudgedRun expecting(const std::string& name, const std::string& expect) {
    return file(name, "--set expect=null --set 'expect=" + expect + "'");
}

struct Harmed {
    const char* name;
    const char* verdict;
    const char* sentence;
    const char* accepted_by;
};

constexpr const char* fails = "not-as-expected";
constexpr Harmed harmed[] = {
    {"dup-effect-new-group", fails, "40 records processed more than once",
     "dup-effect: {charge: 40}"},
    {"lost-effect-misses-log-loss", fails, "19 records never processed", "lost-effect: 19"},
    {"lost-effect-pipeline", fails, "32 records never processed", "lost-effect: {charge: 32}"},
    {"lost-acked-old-timestamps", fails, "40 records never processed", "lost-effect: 40"},
    {"lost-effect-acks0", fails, "15 records lost without an error",
     "lost-effect: 15, lost-silent: 15"},
    {"order-key-two-groups", fails, "1 record out of order within a key", "order-key: 1"},
    {"one-topic-all-fail", fails, "10 of 10 refunds reported as failed", "failed: 10"},
    {"txn-timeout-all-but-one", fails, "30 of 31 orders aborted after a failure", "failed: 30"},
    {"dual-write-send-fails", fails, "6 of 20 orders committed to the database but never",
     "ghost-effect: 6"},
    {"outbox-too-large", fails, "3 of 13 orders committed to the database but never",
     "ghost-effect: 3"},
    {"service-partial", fails, "35 of 40 direct calls reported as failed", "failed: 35"},
    {"wrong-topic-name", "inconclusive", "refunder reads refund, but no record was sent there",
     "guarantee: {default: at-least-once, refund: none}"},
    {"pipeline-wrong-output", "inconclusive", "billing reads clean, but no record was sent there",
     "guarantee: {default: at-least-once, clean: none}"},
    {"accepted-loss-hides-processor", fails, "make cleaner commit after the write",
     "lost-effect: 18"},
    {"processor-output-rejected", fails, "make cleaner commit after the write", "lost-effect: 1"},
    {"key-order-zombie-middle", fails, "1 record charged after a newer one (shop/20)",
     "order-key: 1"},
    {"zombie-last", fails, "1 record charged after a newer one (shop/20)", "order-key: 1"},
    {"read-then-lost", fails, "40 of 40 orders charged, and then lost from the log",
     "lost-acked: 40"},
    {"dlq-poison", fails, "sent to a dead-letter topic (shop/7)", "dead-letters: 1"},
    {"changelog-cache", fails, "52 of 60 orders removed by compaction",
     "guarantee: {cache: [latest-value, key-order]}"},
    {"observer-behind-retention", fails, "28 of 40 orders for audit removed by retention",
     "lost-delivery: 28"},
    {"metrics-beside-orders", fails, "at-least-once is violated: 31 of 40 metrics skipped",
     "lost-effect: {plot: 31}"},
};

TEST(Accounted, a_harmed_run_fails_and_names_a_line_that_accepts_it) {
    for (const Harmed& one : harmed) {
        SCOPED_TRACE(one.name);
        const JudgedRun run = file(one.name);
        EXPECT_EQ(run.exit, 1);
        EXPECT_EQ(run.json.at("verdict"), one.verdict);
        const std::string text = run.text();
        EXPECT_THAT(text, HasSubstr(one.sentence));
        EXPECT_THAT(
            text, HasSubstr(std::string("To accept that, add ") + one.accepted_by + " to expect"));
        std::string pasted;
        for (const auto& [key, value] : run.json.at("accept").items())
            pasted += fmt::format(" --set expect.{0}=null --set 'expect.{0}={1}'", key,
                                  value.get<std::string>());
        EXPECT_EQ(file(one.name, pasted).exit, 0);
        EXPECT_EQ(run_brokerscope("explain '" + path_of(one.name) + "'").exit, 0);
    }
}

TEST(Accounted, an_acceptance_covers_only_the_records_that_it_counts) {
    EXPECT_EQ(
        expecting("processor-output-rejected", R"({lost-unheard: ">= 0", failed: ">= 0"})").exit,
        1);
    EXPECT_EQ(expecting("dual-write-send-fails", R"({lost-unheard: ">= 0", failed: ">= 0"})").exit,
              1);
    EXPECT_EQ(
        expecting("lost-effect-pipeline", R"({dead-letters: ">= 0", lost-acked: ">= 0"})").exit, 1);
    EXPECT_EQ(expecting("one-topic-all-fail", R"({lost-effect: ">= 0"})").exit, 1);
    EXPECT_EQ(expecting("one-topic-all-fail", R"({failed: "<= 9"})").exit, 1);
    EXPECT_EQ(expecting("one-topic-all-fail", R"({failed: "<= 10"})").exit, 0);
    EXPECT_EQ(expecting("dlq-poison", R"({dead-letters: "<= 1", lost-effect: 0})").exit, 0);
    EXPECT_EQ(expecting("dlq-poison", "{guarantee: none, lost-effect: 0}").exit, 1);
}

TEST(Accounted, a_suggested_line_keeps_its_scope) {
    EXPECT_EQ(
        expecting("metrics-beside-orders", R"({lost-effect: {charge: "<= 1"}})").json["accept"],
        (nlohmann::json{{"lost-effect", R"({charge: "<= 1", plot: 31})"}}));
}

TEST(Accounted, the_default_permits_no_compaction_of_records_that_have_a_side_effect) {
    EXPECT_EQ(expecting("changelog-cache", "{}").exit, 1);
}

TEST(Accounted, one_empty_topic_among_several_is_not_judged) {
    EXPECT_EQ(file("wrong-topic-name", "--set 'clients.refunder.subscribe=[refund, refunds]'")
                  .json["verdict"],
              "inconclusive");
}

TEST(Accounted, a_producer_with_a_mistyped_topic_is_not_judged) {
    const std::string mistyped =
        "--set expect={} --set cluster.topics.refunds=automatic "
        "--set clients.refunder.subscribe=orders";
    const JudgedRun run = file("wrong-topic-name", mistyped);
    EXPECT_EQ(run.json["verdict"], "inconclusive");
    EXPECT_THAT(run.text(), HasSubstr("refunds was created automatically, and nobody reads it"));
    EXPECT_EQ(file("wrong-topic-name", mistyped + " --set expect.guarantee.refunds=none").exit, 0);
}

TEST(Accounted, the_default_permits_no_effect_of_an_aborted_record) {
    const std::string aborting =
        "--set expect={} --set clients.refunder.subscribe=refunds "
        "--set 'clients.desk.producer={transactional.id: desk}' "
        "--set 'clients.desk.send.transaction={records: 5, abort: [1]}'";
    EXPECT_EQ(file("wrong-topic-name", aborting).exit, 1);
    EXPECT_EQ(file("wrong-topic-name", aborting + " --set expect.aborted-read=5").exit, 0);
}

TEST(Accounted, a_call_that_outlives_its_caller_has_its_effect) {
    const JudgedRun run = file("service-partial",
                               "--set clients.shop.send.calls=stock "
                               "--set 'faults=[{at: 52ms, do: {shutdown: shop}, for: 1s}]'");
    EXPECT_EQ(run.check("lost-unheard")["found"], 1);
    EXPECT_EQ(run.check("lost-unheard")["holds"], true);
}

TEST(Accounted, a_guarantee_can_be_for_one_topic_or_effect) {
    for (const char* passing : {"{orders: exactly-once, metrics: none}", "{plot: at-most-once}",
                                "{default: none, charge: effectively-once}", "none"})
        EXPECT_EQ(
            expecting("metrics-beside-orders", fmt::format("{{guarantee: {}}}", passing)).exit, 0)
            << passing;
    for (const char* failing :
         {"{orders: none}", "{metrics: none, plot: at-least-once}", "key-order"})
        EXPECT_EQ(
            expecting("metrics-beside-orders", fmt::format("{{guarantee: {}}}", failing)).exit, 1)
            << failing;
    const Output typo = run_brokerscope("run '" + path_of("metrics-beside-orders") +
                                        "' --set expect.guarantee.metric=none 2>&1");
    EXPECT_EQ(typo.exit, 2);
    EXPECT_THAT(typo.text, HasSubstr("metrics"));
}

TEST(Accounted, an_entry_for_a_later_topic_does_not_weaken_that_of_the_source) {
    for (const char* failing : {"{clean: none}", "{orders: at-least-once, clean: none}",
                                "{default: exactly-once, clean: at-most-once}"})
        EXPECT_EQ(expecting("lost-effect-pipeline", fmt::format("{{guarantee: {}}}", failing))
                      .json["verdict"],
                  fails)
            << failing;
    const std::string last_stage_skips =
        R"(--set expect=null --set 'clients.cleaner.consumer."auto.offset.reset"=earliest' )"
        R"(--set 'clients.billing.consumer."auto.offset.reset"=latest' )"
        "--set clients.billing.start=6s --set expect.guarantee";
    const JudgedRun skipped = file("lost-effect-pipeline", last_stage_skips + "=at-least-once");
    EXPECT_EQ(skipped.exit, 1);
    EXPECT_EQ(skipped.check("lost-silent")["found"], 40);
    EXPECT_EQ(file("lost-effect-pipeline", last_stage_skips + ".clean=none").exit, 0);
}

TEST(Accounted, a_delivery_guarantee_for_an_effect_keeps_the_order_of_its_topic) {
    const std::string both = "{guarantee: {orders: key-order, charge: at-least-once}}";
    EXPECT_EQ(expecting("zombie-last", both).json["verdict"], fails);
    EXPECT_EQ(file("dlq-poison",
                   "--set expect=null --set clients.billing.process.fails=[] "
                   "--set 'expect=" +
                       both + "'")
                  .exit,
              0);
}

TEST(Accounted, a_record_that_misses_an_effect_and_its_result_is_lost_once) {
    const JudgedRun run =
        file("lost-effect-pipeline",
             "--set clients.billing=null --set clients.cleaner.process.effect=charge "
             "--set expect=null --set expect.lost-effect=32");
    EXPECT_EQ(run.check("lost-effect")["found"], 32);
    EXPECT_EQ(run.exit, 0);
}

TEST(Accounted, latest_value_needs_the_newest_record_of_every_key_to_come_last) {
    const std::string latest = "{guarantee: latest-value}";
    EXPECT_EQ(expecting("changelog-cache", latest).exit, 0);
    EXPECT_EQ(expecting("lost-effect-pipeline", latest).exit, 0);  // it misses only older values
    EXPECT_EQ(expecting("key-order-zombie-middle", latest).exit, 0);
    EXPECT_EQ(expecting("zombie-last", latest).exit, 1);
    EXPECT_EQ(expecting("lost-acked-old-timestamps", latest).exit, 1);
}

TEST(Accounted, a_record_keeps_the_first_reason_for_its_removal) {
    const JudgedRun run = file("compacted-after-abort");
    EXPECT_EQ(run.exit, 0);
    EXPECT_EQ(run.check("eos-loop")["found"], 0);
    EXPECT_THAT(run.text(), HasSubstr("3 removed by compaction"));
}

TEST(Accounted, order_is_guaranteed_only_if_a_paused_member_cannot_break_it) {
    const nlohmann::json open = file("zombie-last").json["guarantees"][0];
    EXPECT_EQ(open["configured"], false);
    EXPECT_THAT(open.value("not_configured_because", ""), HasSubstr("revoked partition"));
    const JudgedRun fenced = file(
        "zombie-last", "--set 'clients.billing.process.sink={sqlite: pay, inbox: insert-first}'");
    EXPECT_EQ(fenced.exit, 0);
    EXPECT_EQ(fenced.json["guarantees"][0]["configured"], true);
}

/// The number of rows for each side effect and class.
std::map<std::string, int> rows_of(const std::string& name) {
    const TemporaryFolder folder;
    const std::string csv = folder.path() + "/account.csv";
    run_brokerscope("run '" + path_of(name) + "' --account " + csv);
    std::map<std::string, int> rows;
    std::ifstream in(csv);
    for (std::string line; std::getline(in, line);)
        if (const std::size_t at = line.find(",charge,"); at != std::string::npos)
            ++rows[line.substr(at + 8, line.rfind(',') - at - 8)];
    return rows;
}

TEST(Accounted, the_list_has_one_row_for_each_record_and_side_effect) {
    using Rows = std::map<std::string, int>;
    EXPECT_EQ(rows_of("dup-effect-new-group"), (Rows{{"repeated", 40}}));
    EXPECT_EQ(rows_of("lost-effect-pipeline"), (Rows{{"once", 8}, {"skipped", 32}}));
    EXPECT_EQ(rows_of("order-key-two-groups"), (Rows{{"once", 40}}));
}

struct Searched {
    explicit Searched(const std::string& options) {
        const Output output =
            run_brokerscope("sweep '" + source_path("docs/examples/safe-shop.yaml") + "' --json " +
                            options + " 2>/dev/null");
        exit = output.exit;
        json = nlohmann::json::parse(output.text);
    }
    std::string result() const { return json.at("guarantees").at(0).at("result"); }

    int exit = 0;
    nlohmann::json json;
};

TEST(SearchResults, only_a_guarantee_that_holds_passes) {
    const Searched safe("--faults one-broker --seeds 1..3");
    EXPECT_EQ(safe.result(), "holds");
    EXPECT_EQ(safe.exit, 0);

    const Searched broken(
        "--faults one-broker --seeds 1..10 --set 'expect={}' --set clients.shop.producer.acks=1");
    EXPECT_EQ(broken.result(), "broken");
    EXPECT_EQ(broken.exit, 1);

    const Searched lucky(
        R"(--faults one-broker --seeds 1..3 --set 'cluster.config."min.insync.replicas"=1')");
    EXPECT_EQ(lucky.json["failures"], 0);
    EXPECT_EQ(lucky.result(), "not-ensured");
    EXPECT_EQ(lucky.json["verdict"], "not-ensured");
    EXPECT_EQ(lucky.exit, 1);
}

TEST(SearchResults, a_gap_counts_only_under_models_that_can_open_it_and_unless_it_is_accepted) {
    const std::string forgets = R"(--seeds 1..2 --set 'clients.shop."on.restart"=next' --faults )";
    EXPECT_EQ(Searched(forgets + "one-broker").result(), "holds");
    EXPECT_EQ(Searched(forgets + "clients").exit, 1);
    EXPECT_EQ(Searched(forgets + R"(clients --set 'expect.lost-unheard=">= 0"')").result(),
              "holds");
}

TEST(SearchResults, sends_that_fail_under_an_added_fault_are_reported_and_judged_only_on_request) {
    const std::string strict =
        R"(--faults one-broker --seeds 1..20 --set 'cluster.config."min.insync.replicas"=3')";
    const Searched reported(strict);
    EXPECT_EQ(reported.result(), "holds");
    EXPECT_GT(reported.json["availability"]["runs_with_failed_sends"], 0);
    EXPECT_EQ(Searched(strict + " --set expect.failed=0").json["verdict"], "not-as-expected");
    EXPECT_EQ(run_brokerscope("sweep '" + path_of("one-topic-all-fail") +
                              "' --faults one-broker --seeds 1..2")
                  .exit,
              1);
}

}  // namespace
}  // namespace brokerscope::test
