// What must hold for every explanation. The figures are taken from `run`, not from the code under
// test.

#include "sim/explain/rerun/causes.h"
#include "sim/scenario/load.h"
#include "sim/search/generate/ordinary_scenario.h"
#include "tests/explanations/explain_command.h"

#include <cstdlib>
#include <fstream>
#include <set>

namespace brokerscope::test {

namespace {

using nlohmann::json;

std::string as_options(const json& settings) {
    std::string text;
    for (const auto& setting : settings) text += " --set '" + setting.get<std::string>() + "'";
    return text;
}

std::int64_t in_account(const json& report, const json& topic, const std::string& of) {
    std::int64_t sum = 0;
    for (const json& entry : report.at("account"))
        if (topic.get<std::string>().empty() || entry.at("topic") == topic)
            sum += entry.at("records").at(of).get<std::int64_t>();
    return sum;
}

/// Groups that share an effect, on one topic, deliver its records together.
std::int64_t delivered_in(const json& report, const json& topic) {
    const auto delivered = [](const json& entry) {
        return entry.at("records").value("once", 0) + entry.at("records").value("repeated", 0);
    };
    std::int64_t sum = in_account(report, topic, "once") + in_account(report, topic, "repeated");
    for (const json& effect : report.at("effects")) {
        std::set<json> topics;
        std::int64_t apart = 0;
        for (const json& entry : report.at("account"))
            if (std::ranges::count(effect.at("readers"), entry.at("reader")) > 0) {
                topics.insert(entry.at("topic"));
                apart += delivered(entry);
            }
        if (effect.at("readers").size() > 1 &&
            (topic.get<std::string>().empty() || topics == std::set{topic}))
            sum += delivered(effect) - apart;
    }
    return sum;
}

class Properties {
public:
    explicit Properties(std::string path)
        : path_(std::move(path)), told_(explained_as_json(path_)) {}
    bool has_harm() const { return !told_.at("reruns").empty(); }

    void check() const {
        SCOPED_TRACE(path_ + ": " + told_.value("summary", ""));
        rows_equal_runs();
        causes_are_minimal();
        text_agrees_with_json();
        EXPECT_EQ(data(told_), data(explained_as_json(path_ + " --lang zh")));
    }

    /// Everything but the sentences.
    static json data(json told) {
        if (told.contains("answer")) told["answer"] = json(told["answer"]["steps"]);
        if (told.is_object())
            for (const char* key : {"headline", "summary", "text", "account", "cause", "fix",
                                    "label", "note", "description"})
                told.erase(key);
        if (told.is_structured())
            for (json& part : told) part = data(part);
        return told;
    }

private:
    json run(const json& settings) const {
        return json::parse(among_samples("run --json " + path_ + as_options(settings)).text);
    }

    /// -1 for what `run` does not print, such as a stall.
    std::int64_t harm_in(const json& report) const {
        const std::string measure = told_.at("measure");
        if (measure == "failed")
            return report.at("counts").value("failed", 0) + report.at("counts").value("unknown", 0);
        if (measure == "unread" || measure == "waiting")
            return in_account(report, told_.at("topic"),
                              measure == "unread" ? "removed" : "waiting");
        for (const json& check : report.at("checks"))
            if (check.at("name") == measure) return check.at("found");
        return -1;
    }

    void rows_equal_runs() const {
        const json& written = told_.at("reruns").at(0);
        for (const json& row : told_.at("reruns")) {
            if (!row.at("variant").is_null()) continue;
            const json report = run(row.at("settings"));
            const json& topic = told_.at("topic");
            EXPECT_EQ(row.at("delivered"), delivered_in(report, topic)) << row;
            EXPECT_TRUE(harm_in(report) < 0 || row.at("harm").is_null() ||
                        row.at("harm") == harm_in(report))
                << row;
            for (const json& trial : told_.at("tried"))
                if (trial.at("result") == "prevents" &&
                    trial.at("settings") == row.at("settings") &&
                    told_.at("measure") != "torn-txn" && told_.at("measure") != "aborted-read" &&
                    told_.at("measure") != "ghost-effect") {
                    EXPECT_GE(row.at("delivered"), written.at("delivered")) << row;
                }
        }
    }

    void causes_are_minimal() const {
        const std::int64_t whole = harm_in(run(json::array()));
        if (whole <= 0) return;
        EXPECT_GE(2 * harm_in(run(told_.at("reduced"))), whole);
        for (const json& needed : told_.at("needed_settings")) {
            json settings = told_.at("reduced");
            settings.push_back(needed.at("without"));
            EXPECT_LT(2 * harm_in(run(settings)), whole) << needed;
        }
        const auto scenario = sim::scenario::load_file(path_);
        ASSERT_TRUE(scenario.has_value());
        const sim::cause::Faults named = told_.at("needed_faults");
        sim::cause::Faults others;
        for (std::int32_t fault = 0; fault < std::ssize(scenario->faults); ++fault)
            if (std::ranges::count(named, fault) == 0 && !sim::cause::is_repair(*scenario, fault))
                others.push_back(fault);
        EXPECT_GE(2 * harm_in(run(sim::cause::without_faults(*scenario, others))), whole);
        if (told_.value("cause", "").contains("could not be rerun")) return;
        for (const std::int32_t fault : named) {
            sim::cause::Faults more = others;
            more.push_back(fault);
            EXPECT_LT(2 * harm_in(run(sim::cause::without_faults(*scenario, more))), whole)
                << fault;
        }
    }

    void text_agrees_with_json() const {
        const Output brief = among_samples("explain " + path_);
        const json& answer = told_.at("answer");
        for (const char* key : {"headline", "cause", "advice"})
            EXPECT_THAT(on_one_line(brief.text), testing::HasSubstr(answer.value(key, "")));
        EXPECT_LE(answer.at("steps").size(), 5U);
        for (const json& step : answer.at("steps")) {
            EXPECT_THAT(on_one_line(brief.text), testing::HasSubstr(step.value("text", "")));
            EXPECT_THAT(told_.at("story").dump(),
                        testing::HasSubstr("[" + step.at("event").dump() + "]"));
        }
    }

    std::string path_;
    json told_;
};

std::uint64_t from_environment(const char* name, std::uint64_t otherwise) {
    const char* text = std::getenv(name);
    return text == nullptr ? otherwise : std::stoull(text);
}

TEST(ExplanationProperties, hold_for_random_scenarios) {
    const TemporaryFolder folder;
    std::uint64_t seed = from_environment("BROKERSCOPE_FIRST_SEED", 1);
    for (std::uint64_t left = from_environment("BROKERSCOPE_RUNS", 12); left > 0; ++seed) {
        const std::string path = folder.path() + "/" + std::to_string(seed) + ".yaml";
        std::ofstream(path) << sim::ordinary_scenario(seed);
        const Properties properties(path);
        if (!properties.has_harm()) continue;
        properties.check();
        --left;
    }
}

TEST(ExplanationProperties, hold_for_causes_that_are_no_faults) {
    for (const std::string name : {"mirror-repeats-on-large-record", "assign-in-a-live-group",
                                   "shared-transactional-id", "two-causes"})
        Properties(source_path("tests/inputs/files/explain/") + name + ".yaml").check();
}

TEST(ExplanationProperties, the_name_of_an_idle_client_changes_nothing) {
    const auto with_client = [](const std::string& name) {
        return explained_as_json("crash-after-the-deciding-election.yaml --set 'clients." + name +
                                 "={instances: 0, send: {topic: payments, count: 1}}'");
    };
    const json told = with_client("z");
    EXPECT_FALSE(told.at("needed_faults").empty());
    for (const char* name : {"a", "crash"}) EXPECT_EQ(with_client(name), told) << name;
}

TEST(ExplanationProperties, other_names_give_the_same_causes_and_fix) {
    const TemporaryFolder folder;
    const std::string path = folder.path() + "/renamed.yaml";
    among_samples(
        "show assign-in-a-live-group.yaml | sed 's/retrier/a/g; s/ main:/ stopped:/; s/shop/the/' "
        ">" +
        path);
    const json told = explained_as_json("assign-in-a-live-group.yaml"),
               renamed = explained_as_json(path);
    EXPECT_EQ(renamed.at("needed_faults"), told.at("needed_faults"));
    EXPECT_EQ(renamed.at("mechanisms").at(0).at("id"), told.at("mechanisms").at(0).at("id"));
    EXPECT_EQ(renamed.at("tried").at(0).at("settings").at(0), R"(clients.a.consumer."group.id"=a)");
}

}  // namespace

}  // namespace brokerscope::test
