// A guarantee is about the business record and the named effect, whichever way leads there.

#include "tests/support/paths.h"
#include "tests/verdicts/judged_run.h"

#include <gmock/gmock.h>

namespace brokerscope::test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

std::string account_sample(const std::string& name) {
    return source_path("tests/verdicts/account/") + name + ".yaml";
}

/// The verdict, and the classes of each named effect.
std::string effects_in(const std::string& name, const std::string& options = "") {
    const JudgedRun run(account_sample(name), options);
    std::string text = run.json.at("verdict");
    EXPECT_EQ(run.exit, text == "as-expected" ? 0 : 1) << name;
    for (const nlohmann::json& entry : run.json.at("effects")) {
        if (entry.at("effect").is_null()) continue;
        text += "; " + entry.value("effect", "");
        for (const auto& [of, count] : entry.at("records").items())
            if (count > 0) text += " " + of + "=" + count.dump();
    }
    return text;
}

std::string report_on(const std::string& name, const std::string& options = "") {
    return run_brokerscope("run -v " + account_sample(name) + " " + options).text;
}

TEST(BusinessRecords, two_readers_with_one_effect_repeat_it) {
    EXPECT_EQ(effects_in("group-renamed"), "not-as-expected; charge repeated=20");
    EXPECT_EQ(effects_in("two-instances-assign"), "not-as-expected; charge repeated=20");
    EXPECT_EQ(effects_in("group-moves-to-a-copy"), "not-as-expected; charge once=20 repeated=20");
    EXPECT_THAT(report_on("group-renamed"),
                HasSubstr("\n20 orders: 20 charged more than once\n  billing and billing-v2 share "
                          "the effect charge; if they do different work, give it different names"));
}

TEST(BusinessRecords, different_work_is_counted_apart) {
    EXPECT_EQ(effects_in("group-renamed", "--set clients.billing-next.process.effect=mail"),
              "as-expected; charge once=20; mail once=20");
    EXPECT_EQ(effects_in("shared-dead-letter-topic"),
              "as-expected; charge once=4 skipped=1; mail once=4 skipped=1");
}

TEST(BusinessRecords, a_retry_group_repairs_a_failure_but_not_the_order) {
    EXPECT_EQ(effects_in("retry-group-repairs"), "as-expected; charge once=5");
    EXPECT_EQ(effects_in("retry-group-comes-last"), "not-as-expected; update once=5");
    EXPECT_THAT(report_on("retry-group-comes-last"),
                HasSubstr("key-order violated: 1 record processed after a newer one (shop/3)"));
}

TEST(BusinessRecords, a_key_that_two_groups_leave_outdated_counts_without_an_expectation) {
    const JudgedRun run(account_sample("retry-group-comes-last"), "--set 'expect={}'");
    EXPECT_EQ(run.json.at("verdict"), "as-expected");
    EXPECT_EQ(run.json.at("effects").at(0).value("stale_keys", 0), 1) << run.json.at("effects");
}

TEST(BusinessRecords, an_inbox_makes_up_for_a_processor_but_not_exactly_once) {
    EXPECT_EQ(effects_in("processor-then-inbox"), "as-expected; charge once=10");
    EXPECT_THAT(report_on("processor-then-inbox"), HasSubstr("4 processed more than once"));
    EXPECT_EQ(effects_in("processor-then-inbox", "--set expect.guarantee=exactly-once"),
              "not-as-expected; charge once=10");
}

TEST(BusinessRecords, accepted_harm_covers_only_its_own_records) {
    EXPECT_THAT(report_on("accepted-duplicate-hides-another"),
                HasSubstr("at-most-once violated: 1 of 6 orders written more than once (shop/3)"));
}

TEST(BusinessRecords, an_effect_of_an_aborted_or_rolled_back_record_is_withdrawn) {
    EXPECT_EQ(effects_in("aborted-orders-charged"), "not-as-expected; charge once=6 withdrawn=3");
    EXPECT_EQ(effects_in("rolled-back-order-charged"),
              "not-as-expected; charge once=4 withdrawn=1");
    EXPECT_EQ(effects_in("aborted-orders-charged", "--set expect.guarantee=at-least-once"),
              "not-as-expected; charge once=6 withdrawn=3");
    EXPECT_EQ(effects_in("aborted-orders-charged", "--set expect.guarantee=none"),
              "as-expected; charge once=6 withdrawn=3");
}

TEST(BusinessRecords, no_declared_reader_is_left_out) {
    EXPECT_THAT(effects_in("group-never-starts"),
                testing::AllOf(testing::StartsWith("inconclusive"), HasSubstr("waiting=10")));
    EXPECT_THAT(report_on("skips-beside-a-mirror"),
                HasSubstr("at-least-once violated: 7 of 20 orders for billing skipped"));
}

TEST(BusinessRecords, a_guarantee_with_nothing_to_judge_is_inconclusive) {
    EXPECT_EQ(effects_in("key-order-without-keys"), "inconclusive; charge once=30");
    EXPECT_THAT(effects_in("never-commits"), testing::StartsWith("inconclusive"));
    EXPECT_THAT(report_on("never-commits"),
                HasSubstr("labels never committed an offset, and never came to rest"));
}

TEST(BusinessRecords, a_row_that_a_restarted_process_never_sends_is_a_loss) {
    EXPECT_THAT(
        report_on("row-then-shutdown"),
        HasSubstr("at-least-once violated: 1 of 3 refunds committed to the database but never"));
    const std::string told =
        run_brokerscope("explain --full " + account_sample("row-then-shutdown")).text;
    EXPECT_THAT(told, HasSubstr("Cause: a shutdown of support."));
    EXPECT_THAT(told, Not(HasSubstr("times out")));
}

TEST(BusinessRecords, the_number_of_defaults_in_a_file_changes_nothing) {
    EXPECT_THAT(effects_in("many-defaults"), testing::StartsWith("inconclusive"));
}

TEST(OlderClusters, allow_what_their_missing_fixes_allow) {
    EXPECT_EQ(effects_in("zombie-commit"), "as-expected");
    const JudgedRun reused(account_sample("reused-sequence"), "");
    EXPECT_EQ(reused.exit, 0);
    EXPECT_THAT(reused.text(), Not(HasSubstr("late request")));
    EXPECT_THAT(report_on("last-replica-standing", "--variant by-hand"),
                HasSubstr("not guaranteed, because the cluster lacks KIP-966"));
}

class AccountExport : public testing::Test {
protected:
    /// The rows of the CSV file without its header, cut to those fields.
    std::vector<std::string> rows(const std::string& name, const std::string& options,
                                  const std::string& fields) const {
        run_brokerscope("run " + account_sample(name) + " --account a.csv " + options,
                        folder_.path());
        return shell("tail -n +2 a.csv | cut -d, -f" + fields).lines;
    }
    Output shell(const std::string& command) const { return run_shell(command, folder_.path()); }

private:
    TemporaryFolder folder_;
};

TEST_F(AccountExport, has_the_row_that_decided_each_side_effect) {
    const std::vector<std::string> all = rows("retry-group-repairs", "", "1,3,5,6,8");
    EXPECT_EQ(shell("head -1 a.csv").lines.at(0),
              "record,key,topic,partition,offset,reader,effect,class,time");
    EXPECT_THAT(all, ElementsAre("shop/1,orders,0,billing,once", "shop/2,orders,1,billing,once",
                                 "shop/4,orders,3,billing,once", "shop/5,orders,4,billing,once",
                                 "shop/3,retry,0,billing-retry,once"));
}

TEST_F(AccountExport, can_be_asked_by_key_by_value_and_at_any_moment) {
    const std::string keyed =
        R"(--set 'clients.shop.send.key=k{n % 10}' --set 'clients.shop.send.value=order {n}' )";
    EXPECT_THAT(rows("group-renamed", keyed + "--key k3", "1,2,6"),
                ElementsAre("shop/3,k3,billing", "shop/13,k3,billing"));
    const std::string one = keyed + "--value 'order 7' ";
    EXPECT_THAT(rows("group-renamed", one, "1,8"), ElementsAre("shop/7,repeated"));
    EXPECT_THAT(rows("group-renamed", one + "--at 10s", "8"), ElementsAre("once"));
    EXPECT_THAT(rows("group-renamed", one + "--at 1s", "8"), ElementsAre("waiting"));
}

TEST_F(AccountExport, keeps_a_key_from_becoming_a_formula_or_a_column) {
    rows("retry-group-repairs", R"(--set 'clients.shop.send.key="=a,b"')", "1");
    EXPECT_THAT(shell("sed -n 2p a.csv").text, testing::StartsWith(R"(shop/1,"'=a,b",orders,)"));
}

}  // namespace
}  // namespace brokerscope::test
