// Links, lessons and pictures of the web app.

#include "tests/sim/pages/web_engine.h"

#include <set>

namespace brokerscope::sim::web {
namespace {

using testing::HasSubstr;

TEST_F(WebEngine, a_sandbox_link_restores_every_kind_of_command) {
    open({{"sandbox", ""}});
    for (const char* entity :
         {"button:brokers:+", "button:acks:all", "button:crash", "node:broker-2", "button:restart",
          "node:broker-2", "button:send:producer-1-v2", "button:consumers:-", "button:replicas:-"})
        press(entity);
    const Json place = call("place");
    EXPECT_EQ(Json::parse(place["sandbox"].get<std::string>())["steps"].size(), 7u);
    const Json saved = call("press", {{"entity", "button:save"}});
    EXPECT_EQ(open(place), place);
    EXPECT_EQ(call("press", {{"entity", "button:save"}}), saved);
}

TEST_F(WebEngine, a_sandbox_link_keeps_the_key_and_the_value_of_a_record) {
    open({{"sandbox", ""}});
    press("button:value");
    call("enter", {{"text", "paid"}});
    press("button:key");
    call("enter", {{"text", "bob"}});
    press("button:send:producer-1");
    open(call("place"));
    EXPECT_THAT(call("press", {{"entity", "button:save"}}).dump(),
                HasSubstr("key: bob, value: paid"));
}

TEST_F(WebEngine, a_sandbox_link_opens_without_its_version_but_not_with_a_later_one) {
    const Json place = open({{"sandbox", ""}});
    Json script = Json::parse(place["sandbox"].get<std::string>());
    EXPECT_EQ(script["version"], 5);
    script.erase("others");
    script["version"] = 2;
    script["topics"][0][0].erase(7);  // version 2 has no share groups
    const Json reopened =
        Json::parse(open({{"sandbox", script.dump()}})["sandbox"].get<std::string>());
    const Json saved = Json::parse(place["sandbox"].get<std::string>());
    EXPECT_EQ(reopened, saved);
    script.erase("version");
    script["topics"][0][0].erase(6);  // version 1 cannot send by hand
    EXPECT_EQ(open({{"sandbox", script.dump()}})["sandbox"], saved.dump());
    script["version"] = 6;
    EXPECT_THAT(open({{"sandbox", script.dump()}}).value("error", ""), HasSubstr("newer"));
}

TEST_F(WebEngine, a_sandbox_link_beyond_the_limits_is_rejected_and_the_page_stays) {
    const Json place = open({{"sandbox", ""}});
    for (const char* change :
         {R"({"brokers": 21})", R"({"brokers": 1})", R"({"topics": []})", R"({"seed": "x"})",
          R"({"topics": [[[201, 1, 1, "1", false, "auto"], 1, [1]]]})", R"({"found": ["{do: 7}"]})",
          R"({"steps": [[5, "set", 0, [2, 1, 1, "1", false, "auto"], [[9], [1]]]]})",
          R"({"steps": [[5, "crash", "broker-9"]]})", R"({"steps": [[5, "explode", "broker-1"]]})",
          R"({"steps": [[5, "crash", "broker-1"], [4, "crash", "broker-2"]]})"}) {
        Json script = Json::parse(place["sandbox"].get<std::string>());
        script.update(Json::parse(change));
        EXPECT_THAT(open({{"sandbox", script.dump()}}).value("error", ""), HasSubstr("damaged"))
            << change;
    }
    EXPECT_EQ(call("place"), place);
}

TEST_F(WebEngine, a_phone_has_every_control_of_the_sandbox_within_its_width) {
    open({{"sandbox", ""}});
    for (const char* entity :
         {"button:more", "button:brokers:+", "button:topics:+", "button:groups:+"})
        press(entity);
    const auto controls = [&](int width) {
        std::set<std::string> ids;
        const Json drawn = frame(0, width);
        for (const Json& entity : drawn["panes"][0]["entities"]) {
            const std::string id = entity[0];
            if (!id.starts_with("button:") && !id.starts_with("node:")) continue;
            EXPECT_LE(entity[1].get<int>() + entity[3].get<int>(), 100 * width) << id;
            ids.insert(id);
        }
        return ids;
    };
    EXPECT_EQ(controls(390), controls(1366));
    EXPECT_GT(controls(390).size(), 15u);
}

TEST_F(WebEngine, the_first_page_leads_a_newcomer_to_the_story) {
    open({{"sandbox", ""}});
    const Json button = part_of(frame()["state"]["callout"], "next-lesson");
    EXPECT_EQ(button["text"], "New to Kafka? Start here");
    EXPECT_EQ(call("use-control", button["action"])["go"]["lesson"], "why-a-queue");
}

TEST_F(WebEngine, the_search_starts_from_the_open_problem) {
    open({{"file", source_path("tests/inputs/files/screen/chain.yaml")}});
    call("diagnose");
    call("open-search");
    EXPECT_THAT(part_of(call("search-more")["page"], "searchResult").dump(),
                HasSubstr("effectively-once"));
}

TEST_F(WebEngine, a_lesson_keeps_its_logs_in_a_low_window) {
    open({{"lesson", "when-is-it-safe"}, {"step", 6}});
    const auto records = [&](int width, int height) {
        std::set<std::string> ids;
        const Json drawn = call("frame", {{"width", width}, {"height", height}});
        for (const Json& pane : drawn["panes"])
            for (const Json& entity : pane["entities"])
                if (const std::string id = entity[0]; id.starts_with("record:")) ids.insert(id);
        return ids;
    };
    const std::set<std::string> all = records(1366, 420);
    ASSERT_GE(all.size(), 6u);
    // What the page leaves for the stage in viewports of 1366x650 and 960x540.
    EXPECT_EQ(records(1366, 284), all);
    EXPECT_EQ(records(960, 240), all);
}

TEST_F(WebEngine, each_view_of_a_run_is_a_different_picture) {
    open({{"scenario", "group-basics"}, {"at", 5'000'000'000}});
    std::set<std::string> pictures;
    for (int view = 0; view < 7; ++view) {
        call("view", {{"view", view}});
        const Json panes = frame()["panes"];
        EXPECT_GT(panes[0]["items"].size(), 5u) << view;
        pictures.insert(panes.dump());
    }
    call("replicas");
    pictures.insert(frame()["panes"].dump());
    EXPECT_EQ(pictures.size(), 8u);
}

TEST_F(WebEngine, a_dropped_record_has_that_word_in_its_producer_too) {
    open({{"lesson", "send-and-retry"}, {"step", 2}});
    call("answer", {{"value", "2"}});
    call("next");
    const std::string drawn = frame()["panes"].dump();
    EXPECT_THAT(drawn, HasSubstr("#3"));
    EXPECT_THAT(drawn, testing::AllOf(HasSubstr("1 dropped"), testing::Not(HasSubstr("unknown"))));
}

TEST_F(WebEngine, a_second_answer_does_not_replace_the_first) {
    for (const int chosen : {1, 0}) {
        open({{"lesson", "once-or-twice"}, {"step", 4}});
        call("answer", {{"value", std::to_string(chosen)}});
        call("next");
        const Json state = frame()["state"];
        EXPECT_EQ(part_of(state["lesson"]["page"], "answer" + std::to_string(chosen + 1))["isOn"],
                  true);
        const Json file = Json::parse(state["answers"].get<std::string>());
        EXPECT_EQ(file["lessons"]["once-or-twice"]["steps"][3]["chosen"], Json::array({1}));
    }
}

TEST_F(WebEngine, a_malformed_request_gets_an_error) {
    for (const char* request : {"", "[]", R"({"do": 1})", R"({"do": "next"})", R"({"do": "open"})",
                                R"({"do": "open", "place": {"scenario": "../glossary"}})"})
        EXPECT_TRUE(Json::parse(laboratory_->handle(request)).contains("error")) << request;
}

}  // namespace
}  // namespace brokerscope::sim::web
