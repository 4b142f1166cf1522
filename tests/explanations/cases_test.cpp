// What `explain` finds in sample scenarios, as data (cases.txt) and as whole outputs (expected/).
// BROKERSCOPE_REWRITE=1 rewrites both. Read the difference before you commit it.

#include "sim/explain/mechanisms.h"
#include "sim/explain/remedy/remedies.h"
#include "sim/scenario/settings/setting_catalog.h"
#include "tests/explanations/explain_command.h"

#include <cstdlib>
#include <fstream>
#include <iterator>

namespace brokerscope::test {

namespace {

std::string file_text(const std::string& path) {
    std::ifstream in(path);
    return {std::istreambuf_iterator<char>(in), {}};
}

void expect_file(const std::string& path, const std::string& text) {
    if (std::getenv("BROKERSCOPE_REWRITE") != nullptr) std::ofstream(path) << text;
    // A change anywhere in the core can renumber the events.
    const std::regex numbers(R"(#\d+)");
    EXPECT_EQ(std::regex_replace(file_text(path), numbers, "#"),
              std::regex_replace(text, numbers, "#"))
        << path;
}

std::string data_of(const nlohmann::json& told) {
    if (told["check"].is_null()) return "    no harm\n";
    std::string text = "    harm:   " + told["check"].get<std::string>() + ", faults " +
                       told["needed_faults"].dump() + "\n    events:";
    for (const auto& mechanism : told["mechanisms"])
        for (const auto& step : told["story"])
            if (step["events"][0] == mechanism["event"])
                text += " " + mechanism["id"].get<std::string>() + "@" +
                        step["kind"].get<std::string>();
    text += "\n";
    if (told["tried"].empty() || told["tried"][0]["result"] != "prevents") return text;
    for (const auto& option : told["tried"][0]["settings"])
        text += "    fix:    " + option.get<std::string>() + "\n";
    return text;
}

TEST(ExplainedCases, have_their_faults_decisive_events_and_fix) {
    const std::string path = source_path("tests/explanations/cases.txt");
    std::istringstream lines(file_text(path));
    std::string text;
    for (std::string line; std::getline(lines, line);)
        if (!line.starts_with(' '))
            text += line + "\n" +
                    (line.empty() || line[0] == '#' ? "" : data_of(explained_as_json(line)));
    expect_file(path, text);
}

TEST(ExplainedCases, cover_every_mechanism_in_both_languages) {
    const std::string cases = file_text(source_path("tests/explanations/cases.txt"));

    for (const sim::narrative::Mechanism& row : sim::narrative::mechanisms) {
        EXPECT_TRUE(cases.contains(" " + std::string(row.id) + "@")) << row.id;
    }
}

TEST(ExplainedCases, both_tables_name_only_settings_that_kafka_has) {
    using sim::cause::Scope;
    const std::map<Scope, core::ConfigRole> roles{{Scope::producer, core::ConfigRole::producer},
                                                  {Scope::consumer, core::ConfigRole::consumer},
                                                  {Scope::topic, core::ConfigRole::topic},
                                                  {Scope::broker, core::ConfigRole::broker}};
    const auto expect_known = [&](Scope scope, std::string_view key) {
        EXPECT_TRUE(key.empty() || !roles.contains(scope) ||
                    sim::scenario::is_known_setting(roles.at(scope), key))
            << key;
    };
    for (const sim::narrative::Mechanism& row : sim::narrative::mechanisms)
        expect_known(row.setting.scope, row.setting.key);
    for (const sim::cause::Remedy& row : sim::cause::remedies())
        for (const sim::cause::Edit& edit : row.edits) expect_known(edit.scope, edit.key);
}

TEST(ExplainedCases, read_as_expected) {
    const std::string prompt = "$ brokerscope explain ";
    int files = 0;
    for (const auto& file :
         std::filesystem::directory_iterator(source_path("tests/explanations/expected"))) {
        const std::string text = file_text(file.path());
        const std::string command = text.substr(0, text.find('\n'));
        expect_file(file.path(), command + "\n" + explained(command.substr(prompt.size())));
        ++files;
    }
    EXPECT_GE(files, 12);
}

TEST(ExplainedCases, startup_time_is_no_cost_but_waiting_for_replicas_is) {
    for (const std::string more : {"", " --set clients.shop.send.count=100"}) {
        const auto told = explained_as_json("dup-lost-response --check dup-log" + more);
        const auto& same = told.at("tried").at(0).at("costs").at(0);
        EXPECT_NEAR(same["after"].get<double>(), same["before"].get<double>(), 0.1e6);
        EXPECT_EQ(told["fix"], "Set enable.idempotence=true on shop.");
    }
    const auto cost =
        explained_as_json("shop.yaml --variant slow-followers")["tried"][0]["costs"][0];
    EXPECT_NEAR(cost["after"].get<double>() - cost["before"].get<double>(), 10e6, 1e6)
        << "one more round trip";
}

TEST(ExplainedCases, a_change_that_stops_the_work_is_no_fix) {
    const auto told = explained_as_json("mirror-repeats-on-large-record.yaml");
    const auto transactions = std::ranges::find_if(told["tried"], [](const auto& one) {
        return one["settings"].dump().contains("in-transaction");
    });
    ASSERT_NE(transactions, told["tried"].end());
    EXPECT_EQ((*transactions)["result"], "avoids-work");
    EXPECT_EQ(told["faults"][0]["without"], 0);
}

TEST(ExplainedCases, a_recording_warns_of_a_shared_client_id) {
    EXPECT_THAT(explained_as_json("two-groups.trace").value("cause", ""),
                testing::HasSubstr("its own client.id"));
}

TEST(ExplainedCases, an_unknown_check_or_record_is_bad_input) {
    for (const std::string question : {"--check nothing", "--record shop/99", "--record shop"})
        EXPECT_EQ(among_samples("explain dup-lost-response " + question).exit, 2) << question;
}

}  // namespace

}  // namespace brokerscope::test
