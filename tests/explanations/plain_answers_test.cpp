// The short answers of `explain` and `run`, and the post-mortem, over the whole library.

#include "sim/explain/remedy/remedies.h"
#include "sim/explain/text/remedy_words.h"
#include "sim/scenario/check_table.h"
#include "tests/explanations/explain_command.h"

#include <fstream>
#include <iterator>
#include <set>

namespace brokerscope::test {

namespace {

using testing::HasSubstr;
using testing::Not;

std::ptrdiff_t words_in(const std::string& text) {
    std::istringstream in(text);
    return std::distance(std::istream_iterator<std::string>(in), {});
}

std::vector<std::string> library_scenarios() {
    std::vector<std::string> ids;
    for (const auto& entry : nlohmann::json::parse(among_samples("list --json").text))
        ids.push_back(entry.at("id"));
    return ids;
}

void expect_no_jargon(const std::string& sentence) {
    EXPECT_EQ(sentence.find_first_of("{}[]#"), std::string::npos) << sentence;
    for (const std::string_view check : sim::check_names) {
        EXPECT_FALSE(check.contains('-') && sentence.contains(check)) << sentence;
    }
}

TEST(PlainAnswers, of_the_library_are_short_and_have_no_jargon) {
    // Its headline is a line of the account, which names the topic and the consumer.
    const std::set<std::string> long_openings{"compaction-basics"};
    std::set<std::string> over_20;
    int answered = 0;
    for (const std::string& id : library_scenarios()) {
        const nlohmann::json told = explained_as_json(id);
        if (told.at("check").is_null()) continue;
        SCOPED_TRACE(id);
        ++answered;
        const nlohmann::json& answer = told.at("answer");
        if (words_in(answer.at("headline")) + words_in(answer.at("cause")) > 20) over_20.insert(id);
        EXPECT_THAT(answer.at("steps").size(), testing::AllOf(testing::Ge(1U), testing::Le(5U)));
        for (const nlohmann::json& step : answer.at("steps")) {
            EXPECT_LE(words_in(step.at("text")), 8) << step;
            expect_no_jargon(step.at("text"));
        }
        for (const char* part :
             {"headline", "cause", "impact", "advice", "result", "cost", "caveats"})
            expect_no_jargon(answer.at(part));
    }
    EXPECT_GE(answered, 80);
    EXPECT_EQ(over_20, long_openings);
}

TEST(PlainAnswers, a_change_to_an_application_is_a_sentence) {
    using namespace sim::cause;
    const auto has_words = [](std::string_view id) {
        return std::ranges::any_of(sim::narrative::remedy_words,
                                   [&](const auto& row) { return row.first == id; });
    };
    for (const Remedy& row : remedies()) {
        const bool changes_code = std::ranges::any_of(row.edits, [](const Edit& edit) {
            return edit.op != Edit::Op::require && edit.scope == Scope::application;
        });
        EXPECT_TRUE(!changes_code || has_words(row.id)) << row.id;
    }
    for (const auto& [id, words] : sim::narrative::remedy_words)
        EXPECT_EQ(std::ranges::count(remedies(), id, &Remedy::id), 1) << id;
}

TEST(PlainAnswers, a_fix_that_gives_up_a_guarantee_says_so_first) {
    EXPECT_THAT(explained("dup-new-session"), HasSubstr("Fix: This fix gives up a guarantee."));
}

/// Runs the command that a line of `output` ends with.
Output run_offered(const Output& output, const std::string& verb, const std::string& folder) {
    const std::size_t start = output.text.rfind("brokerscope " + verb + " ");
    if (start == std::string::npos) return {.text = "none in: " + output.text, .exit = -1};
    return run_shell(
        build_path("bin/") + output.text.substr(start, output.text.find('\n', start) - start),
        folder);
}

TEST(PlainAnswers, each_offered_command_leads_one_step_closer_to_a_pass) {
    const TemporaryFolder folder;
    std::filesystem::copy(source_path("docs/examples/first-shop.yaml"),
                          folder.path() + "/my shop.yaml");
    const Output failed = run_brokerscope(
        "run 'my shop.yaml' --seed 7 --set 'clients.shop.send.value=a b'", folder.path());
    EXPECT_EQ(failed.exit, 1);
    const Output told = run_offered(failed, "explain", folder.path());
    EXPECT_THAT(told.text, HasSubstr("shop/3 was acknowledged, and then lost."));
    const Output fixed = run_offered(told, "run", folder.path());
    EXPECT_EQ(fixed.exit, 0) << fixed.text;
    EXPECT_THAT(fixed.text, HasSubstr("(seed 7, "));
}

TEST(ShortReport, says_why_a_run_does_not_pass) {
    const std::pair<const char*, const char*> cases[] = {
        {"expect.dup-log=0",
         "1 duplicate in the log (shop/3), but the scenario expects dup-log: 0."},
        {"expect.retries=2", "retries is 1, but the scenario expects 2."},
        {"'expect.reaches=[log.truncated]'", "expects a log.truncated event, but none occurred."},
        {"expect.guarantee=exactly-once --set expect.dup-effect=null --set expect.dup-log=null",
         "exactly-once is violated: 1 of 5 orders charged more than once (shop/3)."},
        {"clients.shop.send.count=1", "never fired, so it was not tested."},
        {"seed=1 --until 10ms", "The run was stopped before its end."}};
    for (const auto& [change, reason] : cases) {
        const Output output = among_samples(std::string("run dup-lost-response --set ") + change);
        EXPECT_EQ(output.exit, 1) << change;
        EXPECT_THAT(output.text, HasSubstr(reason));
        EXPECT_THAT(output.text, Not(testing::ContainsRegex("#[0-9]|trace |invariants")));
    }
}

TEST(ShortReport, names_a_loss_that_the_scenario_does_not_forbid) {
    const Output output = among_samples("run loss-acks1-crash --set 'expect={guarantee: none}'");
    EXPECT_EQ(output.exit, 0);
    EXPECT_THAT(
        output.text,
        HasSubstr("1 acknowledged record lost (shop/3). Kafka allows that, because acks=1.\n"
                  "This scenario does not forbid that."));
}

std::string trace_hash_of(const std::string& report) {
    return nlohmann::json::parse(report).at("trace_hash").dump();
}

TEST(PostMortem, has_a_scenario_that_replays_the_same_run) {
    for (const std::string choice : {"dup-lost-response --seed 9", "perf-batching",
                                     "shop.yaml --variant slow-followers", "txn-hanging"}) {
        const Output page = among_samples("export --to markdown " + choice);
        for (const char* heading : {"Impact", "Timeline", "Cause", "Fix", "Scenario"})
            EXPECT_THAT(page.lines, testing::Contains(std::string("## ") + heading)) << choice;
        std::smatch name;
        ASSERT_TRUE(std::regex_search(page.text, name, std::regex("the scenario as (.*):")));
        const std::size_t from = page.text.find("```yaml\n") + 8;
        const TemporaryFolder folder;
        std::ofstream(folder.path() + "/" + name.str(1))
            << page.text.substr(from, page.text.find("```", from) - from);
        std::string offered = page.text;
        offered.insert(offered.rfind("\n```"), " --json 2>/dev/null");
        EXPECT_EQ(trace_hash_of(run_offered({.text = offered}, "run", folder.path()).text),
                  trace_hash_of(among_samples("run --json " + choice).text))
            << choice;
    }
}

TEST(PostMortem, as_a_web_page_has_a_picture_for_each_step_and_loads_nothing) {
    const std::string page = among_samples("export --to html dup-lost-response").text;
    const auto answer = explained_as_json("dup-lost-response").at("answer");
    for (const char* part : {"headline", "cause"})
        EXPECT_THAT(page, testing::HasSubstr(answer.at(part).get<std::string>()));
    std::size_t at = 0;
    for (const auto& step : answer.at("steps")) {
        at = page.find(step.at("text").get<std::string>() + "</strong></p>\n<svg", at);
        ASSERT_NE(at, std::string::npos) << step;
    }
    EXPECT_THAT(page, testing::HasSubstr("<h2>Fix</h2>"));
    EXPECT_FALSE(std::regex_search(page, std::regex("<script|src=|href=|url[(][^#]")));
}

TEST(PostMortem, draws_what_the_answer_says) {
    EXPECT_THAT(among_samples("export --to html ../screen/chain.yaml").text,
                testing::HasSubstr(">mailer</text>"));
}

TEST(PlainAnswers, blame_no_single_group_for_what_two_have_done) {
    const auto told = explained_as_json("../../../verdicts/account/group-renamed.yaml");
    EXPECT_THAT(told.at("answer").at("headline").get<std::string>(),
                testing::ContainsRegex("^[a-z]+/[0-9]+ was [a-z]+ more than once"));
}

TEST(PlainAnswers, name_overlapping_outages_and_the_direct_fix) {
    const auto roll = explained_as_json("roll.yaml").at("answer");
    EXPECT_EQ(roll.at("cause"), "broker-2 shut down before the last broker was back in sync.");
    for (const char* file : {"roll.yaml", "roll-three.yaml"})
        EXPECT_THAT(explained(file), testing::HasSubstr("Fix: Stop a broker only when")) << file;
    EXPECT_THAT(explained("pool.yaml"), testing::HasSubstr("Fix: Make billing finish its records"));
}

std::vector<std::string> steps_of(const std::string& arguments) {
    std::vector<std::string> steps;
    const nlohmann::json told = explained_as_json(arguments);
    for (const auto& step : told.at("answer").at("steps")) steps.push_back(step.at("text"));
    return steps;
}

TEST(PlainAnswers, keep_the_name_of_a_record_through_a_pipeline) {
    EXPECT_THAT(steps_of("../screen/chain.yaml"),
                testing::ElementsAre("mailer emails web/2", "invoicer crashes",
                                     "invoicer reads orders/0 from offset 0",
                                     "broker-3 stores web/2 again", "mailer emails web/2 again"));
}

TEST(PlainAnswers, tell_faults_at_one_instant_in_one_step) {
    EXPECT_THAT(steps_of("../screen/rack.yaml"),
                testing::Contains("broker-1 loses power (also broker-2 and broker-3)"));
    EXPECT_THAT(explained("../screen/rack.yaml"), HasSubstr("lost power before flushing it"));
}

TEST(PlainAnswers, say_why_a_fix_is_no_guarantee_and_name_one_that_is) {
    const std::string caveats =
        explained_as_json("group-rebalance-storm").at("answer").at("caveats");
    EXPECT_THAT(caveats, HasSubstr("still cause this, because records can be processed before"));
    EXPECT_THAT(caveats, HasSubstr("For a guarantee: Make billing store each record's ID"));
}

TEST(PlainAnswers, name_the_records_of_a_check_that_follows_from_another_harm) {
    for (const char* name : {"zombie-last", "lost-acked-old-timestamps"})
        EXPECT_THAT(explained(std::string("../../../verdicts/accounted/") + name + ".yaml"),
                    testing::StartsWith("shop/"));
}

TEST(PlainAnswers, give_the_cost_for_the_producer_that_pays_it) {
    EXPECT_THAT(explained("../screen/marketplace.yaml"), HasSubstr("Cost: a typical send takes"));
}

TEST(PlainAnswers, blame_no_damage_that_the_reruns_do_not_need) {
    EXPECT_THAT(explained("harmless-damage.yaml --full"), Not(HasSubstr("damaged its data")));
}

TEST(PlainAnswers, offer_a_command_that_passes_for_a_scenario_that_expects_its_problem) {
    const TemporaryFolder folder;
    for (const std::string id : {"dup-lost-response", "client-notleader-indefinite"}) {
        const Output fixed = run_offered(run_brokerscope("explain " + id), "run", folder.path());
        EXPECT_EQ(fixed.exit, 0) << fixed.text;
    }
}

TEST(PostMortem, keeps_a_title_as_text) {
    const Output page = among_samples(
        R"(export --to markdown dup-lost-response --set 'title="<img src=x> [a](b) ``` | *c*"')");
    ASSERT_FALSE(page.lines.empty());
    EXPECT_EQ(page.lines.front(), R"(# \<img src=x\> \[a\](b) \`\`\` \| \*c\*)");
    EXPECT_THAT(page.lines, testing::Contains("````yaml"));
}

TEST(PostMortem, is_replaced_only_until_somebody_edits_it) {
    const TemporaryFolder folder;
    const std::string command = "export --to markdown dup-lost-response --out incident.md";
    for (int i = 0; i < 2; ++i) EXPECT_EQ(run_brokerscope(command, folder.path()).exit, 0);
    run_shell("sed -i '2a Reviewed on Monday.' incident.md", folder.path());
    EXPECT_EQ(run_brokerscope(command, folder.path()).exit, 2);
    EXPECT_EQ(run_shell("grep -c Monday incident.md", folder.path()).text, "1\n");
}

}  // namespace

}  // namespace brokerscope::test
