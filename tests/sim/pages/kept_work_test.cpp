// Nothing that a user has entered gets lost, and a result belongs to what it was computed from.

#include "core/base/random.h"
#include "tests/sim/pages/web_engine.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <map>

namespace brokerscope::sim::web {
namespace {

using testing::HasSubstr;
using testing::Not;

class KeptWork : public WebEngine {
protected:
    static std::string path_of(const std::string& name) {
        return source_path("tests/inputs/files/edited/") + name;
    }
    static std::string text_of(const std::string& name) {
        std::ifstream in(path_of(name));
        return {std::istreambuf_iterator<char>(in), {}};
    }
    /// A frame has it only when it has changed.
    Json run() { return run_ = frame()["state"].value("run", run_); }
    std::string text() { return run()["text"]; }
    Json act_on(const std::string& page, const Json& action) {
        return call(page, {{"action", action}}).at("page");
    }
    void set(const std::string& setting) {
        const std::size_t sign = setting.find('=');
        const Json page = act_on("settings", {{"do", "set"},
                                              {"target", setting.substr(0, sign)},
                                              {"value", setting.substr(sign + 1)}});
        EXPECT_EQ(part_of(page, "refusal"), Json::object()) << setting;
    }
    /// The value that the settings form shows.
    std::string setting(std::string path) {
        std::erase(path, '"');
        return part_of(call("settings").at("page"), "setting:" + path).value("value", "");
    }
    /// Only what the browser stores survives.
    void reload() {
        const Json place = call("place");
        const Json answers = call("answers");
        restart();
        call("answers", {{"text", answers.at("text")}});
        EXPECT_EQ(open(place).value("error", ""), "");
    }
    /// The seed of a failing cell; 0 if the whole search finds none.
    std::uint64_t search() {
        call("set-guarantee", {{"value", "0"}});  // at-least-once
        for (Json found = call("start-search");; found = call("search-more")) {
            for (const Json& row :
                 part_of(found.at("page"), "coverage").value("rows", Json::array()))
                for (const Json& cell : row["cells"])
                    if (cell.contains("action"))
                        return std::stoull(cell["action"]["value"].get<std::string>());
            if (found["isRunning"]) continue;
            EXPECT_THAT(part_of(found["page"], "coverage").dump(), HasSubstr("cells"));
            return 0;
        }
    }

private:
    Json run_;
};

TEST_F(KeptWork, undo_after_a_reload_takes_back_only_the_last_change_of_the_sandbox) {
    open({{"sandbox", ""}});
    for (const char* entity : {"button:consumers:+", "button:brokers:+", "button:partitions:+"})
        press(entity);
    reload();
    const auto steps = [&] {
        return Json::parse(call("place")["sandbox"].get<std::string>())["steps"].size();
    };
    press("button:undo");
    EXPECT_EQ(steps(), 2U);
    press("button:undo");
    press("button:redo");
    press("button:redo");
    EXPECT_EQ(steps(), 3U);
}

TEST_F(KeptWork, any_edits_and_reloads_keep_the_comments_the_variants_and_the_values) {
    const std::string original = "# We include the billing service.\n" + text_of("var.yaml");
    const std::pair<const char*, std::vector<const char*>> fields[] = {
        {"clients.shop.producer.acks", {"0", "1", "all"}},
        {R"(clients.shop.producer."batch.size")", {"100", "2000"}},
        {"clients.shop.send.count", {"3", "7"}},
        {"clients.billing.process.takes", {"2ms", "5ms"}},
        {"seed", {"1", "2"}}};
    for (std::uint64_t seed = 1; seed <= 6; ++seed) {
        auto random = core::RandomStream::named(seed, "editor");
        open({{"text", original}, {"variant", seed % 2 == 0 ? "safe" : ""}});
        std::map<std::string, std::string> entered;
        std::string comments = original;
        for (int step = 0; step < 12; ++step) {
            const auto& [path, values] = fields[random.below(std::size(fields))];
            set(fmt::format("{}={}", path, entered[path] = values[random.below(values.size())]));
            if (random.below(4) == 0) {
                comments += fmt::format("# note {}\n", step);
                call("edit", {{"text", text() + fmt::format("# note {}\n", step)}});
            }
            if (random.below(4) == 0) call("edit", {{"text", text() + "faults: ["}});
            if (random.below(4) == 0) call(random.below(2) == 0 ? "course" : "audit");
            if (random.below(3) == 0) reload();
            if (random.below(3) > 0) continue;
            call("press", {{"entity", "button:undo"}});
            call("press", {{"entity", "button:redo"}});
        }
        reload();
        const std::string now = text();
        EXPECT_EQ(std::ranges::count(now, '#'), std::ranges::count(comments, '#')) << now;
        EXPECT_THAT(now, HasSubstr("name: safe"));
        for (const auto& [path, value] : entered) EXPECT_EQ(setting(path), value) << path << now;
    }
}

TEST_F(KeptWork, any_clicks_and_reloads_keep_the_faults_and_the_settings_of_the_sandbox) {
    const char* paths[] = {R"(clients.producer-1.producer."linger.ms")",
                           R"(clients.consumer-1.consumer."max.poll.records")",
                           R"(cluster.topics.orders.config."flush.messages")"};
    const char* controls[] = {"button:consumers:+", "button:acks:all", "button:acks:0",
                              "button:topics:+", "button:play"};
    const auto injected = [&] {
        const Json steps = Json::parse(call("place")["sandbox"].get<std::string>())["steps"];
        return std::ranges::count(steps, "inject", [](const Json& one) { return one[1]; });
    };
    for (std::uint64_t seed = 1; seed <= 4; ++seed) {
        auto random = core::RandomStream::named(seed, "sandbox");
        open({{"sandbox", ""}});
        std::map<std::string, std::string> entered;
        std::ptrdiff_t flushes = 0;
        for (int step = 1; step <= 10; ++step) {
            press(controls[random.below(std::size(controls))]);
            if (const char* path = paths[random.below(std::size(paths))]; random.below(2) == 0) {
                set(fmt::format("{}={}", path, entered[path] = std::to_string(step)));
            } else {
                flushes -= injected();  // a broker without dirty pages refuses
                for (const char* entity : {"button:other", "node:broker-1", "use:act:disk.flush"})
                    press(entity);
                flushes += injected();
            }
            if (random.below(3) == 0)
                for (const char* entity : {"button:undo", "button:redo"}) press(entity);
            if (random.below(3) == 0) call("library");
            if (random.below(3) == 0) reload();
        }
        reload();
        const std::string saved = call("press", {{"entity", "button:save"}})["download"]["text"];
        for (const auto& [path, value] : entered) EXPECT_EQ(setting(path), value) << path << saved;
        EXPECT_EQ(injected(), flushes);
        EXPECT_THAT(saved, HasSubstr("disk.flush"));
    }
}

TEST_F(KeptWork, a_cluster_that_keeps_running_keeps_its_comments_and_variants) {
    open({{"text", text_of("var.yaml")}});
    call("prolong");
    EXPECT_THAT(text(), testing::AllOf(HasSubstr("# fast!"), HasSubstr("name: safe"),
                                       HasSubstr("audit.ended")));
}

TEST_F(KeptWork, an_audit_has_a_report_only_for_the_files_and_options_on_its_page) {
    Json request{{"files", {{{"name", "producer.properties"}, {"text", "acks=0"}}}}};
    const auto has_report = [&](const Json& action) {
        request["action"] = action;
        return !part_of(call("audit", request).at("page"), "auditReport").empty();
    };
    for (const Json& change : {Json{{"do", "set-client"}, {"value", "1"}},
                               Json{{"do", "edit-file"}, {"target", "0"}, {"value", "acks=1"}},
                               Json{{"do", "paste-file"}}}) {
        EXPECT_TRUE(has_report({{"do", "start-search"}}));
        EXPECT_TRUE(has_report(Json::object()));
        EXPECT_FALSE(has_report(change)) << change;
        EXPECT_THAT(call("audit").dump(), HasSubstr("Run the audit again"));
    }
}

TEST_F(KeptWork, a_file_that_was_removed_from_an_audit_can_be_restored) {
    const Json files{{{"name", "producer.properties"}, {"text", "acks=0"}}};
    const Json removed =
        call("audit", {{"files", files}, {"action", {{"do", "remove-file"}, {"target", "0"}}}});
    EXPECT_EQ(removed["files"], Json::array());
    const Json restored =
        call("audit", {{"action", part_of(removed["page"], "auditRestore")["action"]}});
    EXPECT_EQ(restored["files"], files);
    EXPECT_EQ(part_of(restored["page"], "auditRestore"), Json::object());
}

TEST_F(KeptWork, undo_leads_back_from_another_variant_to_the_edits) {
    open({{"text", text_of("var.yaml")}});
    set("clients.shop.send.count=7");
    call("variant", {{"value", "safe"}});
    EXPECT_EQ(run()["variant"], "safe");
    EXPECT_EQ(setting("clients.shop.send.count"), "7");
    call("press", {{"entity", "button:undo"}});
    EXPECT_EQ(run()["variant"], "");
    call("press", {{"entity", "button:undo"}});
    EXPECT_EQ(text(), text_of("var.yaml"));
}

TEST_F(KeptWork, a_library_scenario_with_a_lesson_keeps_its_comments_and_variants) {
    open({{"scenario", "dup-lost-response"}});
    const std::string typed = "# TICKET-42\n" + text();
    ASSERT_THAT(typed, HasSubstr("\nlesson:"));
    call("edit", {{"text", typed}});
    reload();
    EXPECT_EQ(text(), typed);
    for (const char* entity : {"button:crash", "node:broker-1"})
        call("press", {{"entity", entity}});
    reload();
    EXPECT_THAT(text(), testing::AllOf(HasSubstr("# TICKET-42"), HasSubstr("crash: broker-1"),
                                       Not(HasSubstr("\nlesson:"))));
    EXPECT_FALSE(run()["variants"].empty());
}

TEST_F(KeptWork, a_setting_in_a_variant_changes_only_that_variant) {
    open({{"text", text_of("var.yaml")}, {"variant", "safe"}});
    set("clients.shop.producer.acks=0");
    EXPECT_THAT(text(), HasSubstr("set: {clients.shop.producer.acks: 0}"));
    EXPECT_THAT(text(), HasSubstr("acks: 1   # fast!"));
}

TEST_F(KeptWork, a_removed_client_takes_only_its_own_comments_along) {
    open({{"text", text_of("unsafe2.yaml")}});
    set("clients.shop=null");
    EXPECT_THAT(text(), testing::AllOf(HasSubstr("# three AZs"), Not(HasSubstr("# fast!"))));
}

TEST_F(KeptWork, a_typed_value_stays_text) {
    open({{"text", text_of("var.yaml")}});
    for (const std::string value : {"order #{n}", "{n} items"}) {
        set("clients.shop.send.value=" + value);
        EXPECT_THAT(text(), HasSubstr('"' + value + '"'));
    }
}

TEST_F(KeptWork, a_file_with_a_mistake_comes_as_a_draft) {
    open({{"file", path_of("bad.yaml")}});
    const std::string draft = frame()["state"]["run"]["draft"];
    EXPECT_EQ(draft, text_of("bad.yaml"));
    EXPECT_EQ(call("check", {{"text", draft}})["errors"][0]["line"], 16);
}

TEST_F(KeptWork, the_fix_of_a_minimized_run_goes_into_the_document_that_is_searched_next) {
    open({{"text", text_of("unsafe2.yaml")}});
    call("minimize", {{"value", std::to_string(search())}});
    EXPECT_THAT(text(), Not(HasSubstr("go-live")));
    call("diagnose");
    call("apply-fix");
    reload();
    EXPECT_NE(search(), 0U) << "the document has two mistakes, and the minimized run had one";
    call("leave-view");
    EXPECT_THAT(text(), HasSubstr("# Our order pipeline, before go-live."));
    EXPECT_NE(text(), text_of("unsafe2.yaml"));
}

TEST_F(KeptWork, a_variant_keeps_its_file_through_an_edit_a_minimized_run_and_a_reload) {
    open({{"text", text_of("var.yaml")}, {"variant", "safe"}});
    set("clients.shop.producer.acks=1");
    const std::string own = text();
    EXPECT_EQ(run()["variants"].size(), 1U);
    call("minimize", {{"value", std::to_string(search())}});
    reload();
    call("leave-view");
    EXPECT_EQ(text(), own);
    EXPECT_EQ(run()["variant"], "safe");
}

TEST_F(KeptWork, a_link_has_the_found_record_its_event_and_the_zoom_of_the_axis) {
    open({{"text", text_of("../screen/marketplace.yaml")}});
    call("press", {{"entity", "button:find"}});
    call("enter", {{"text", "order 17"}});
    call("found", {{"index", 0}});
    const auto shown = [&] {
        return call("frame", {{"width", 1046}, {"height", 700}, {"barWidth", 1366}});
    };
    shown();
    call("press", {{"entity", "button:axis:+"}});
    const Json before = shown();
    reload();
    EXPECT_EQ(shown()["panes"], before["panes"]);
    EXPECT_EQ(shown()["timeline"], before["timeline"]);
}

TEST_F(KeptWork, a_reload_keeps_the_key_and_the_value_that_were_typed) {
    open({{"sandbox", ""}});
    for (const char* name : {"key", "value"}) {
        call("press", {{"entity", fmt::format("button:{}", name)}});
        call("enter", {{"text", fmt::format("my {}", name)}});
    }
    reload();
    call("press", {{"entity", "button:more"}});
    EXPECT_THAT(frame()["state"]["controls"].dump(),
                testing::AllOf(HasSubstr("my key"), HasSubstr("my value")));
}

TEST_F(KeptWork, a_link_shows_what_was_on_the_screen) {
    const auto expect_the_same_after_a_reload = [&] {
        const Json panes = frame()["panes"];
        reload();
        EXPECT_EQ(frame()["panes"], panes);
    };
    open({{"text", text_of("var.yaml")}});
    call("diagnose");
    call("compare-fix");
    call("press", {{"entity", "button:play"}});
    reload();
    const Json state = frame()["state"];
    EXPECT_EQ(state["run"]["isComparing"], true);
    EXPECT_EQ(part_of(state["problems"], "problem-1")["isOn"], true);
    open({{"scenario", "group-basics"}, {"at", 5'000'000'000}});
    for (const char* entity : {"button:zoom:orders/1", "button:show:epochs"})
        call("press", {{"entity", entity}});
    expect_the_same_after_a_reload();
    call("view", {{"view", 5}});
    expect_the_same_after_a_reload();
    call("tab", {{"value", "inspector"}});
    call("select", {{"value", "node:broker-1"}});
    reload();
    EXPECT_THAT(frame()["state"]["tabPage"].dump(), HasSubstr("broker-1"));
    EXPECT_EQ(open({{"scenario", "dup-lost-response"}, {"at", 0}})["at"], 0);
}

TEST_F(KeptWork, a_link_has_its_problem_although_the_diagnosis_has_shortened_the_list) {
    open({{"text", text_of("../screen/marketplace.yaml")}});
    call("diagnose");
    const Json second = part_of(frame()["state"]["problems"], "problem-2");
    call(second.at("action").at("do"), second.at("action"));
    reload();
    const Json opened = part_of(frame()["state"]["problems"], "problem-3");
    EXPECT_EQ(opened.value("text", ""), second.value("text", "none"));
    EXPECT_TRUE(opened.value("isOn", false));
}

TEST_F(KeptWork, a_lesson_asks_before_it_reveals_an_answer_and_shows_the_one_that_counts) {
    const Json question{{"lesson", "once-or-twice"}, {"step", 4}};
    open(question);
    const Json asked = call("document");
    EXPECT_FALSE(asked.contains("go"));
    EXPECT_THAT(call("answers").dump(), Not(HasSubstr("revealed")));
    const Json sure = call("document", asked.at("choose")["entries"][0]["request"]);
    EXPECT_TRUE(sure.contains("go"));
    EXPECT_THAT(sure.at("answers").dump(), HasSubstr("revealed"));

    call("answers", {{"startsAfresh", true}});
    EXPECT_EQ(part_of(call("course")["page"], "marks"), Json::object());
    open(question);
    call("answer", {{"value", "1"}});
    open(question);
    EXPECT_THAT(part_of(frame()["state"]["lesson"]["page"], "lessonOutcome").dump(),
                HasSubstr("and it was wrong"));
    EXPECT_THAT(part_of(call("course")["page"], "marks").dump(), HasSubstr("0 of 1 answers right"));
}

TEST_F(KeptWork, the_last_attempt_at_a_challenge_can_be_repeated_after_a_reload) {
    const auto part = [&](const char* id) {
        call("look", {{"language", "en"}});  // so that the frame has the page
        return part_of(frame()["state"]["lesson"]["page"], id);
    };
    const auto moves = [&] {
        const Json file = Json::parse(call("answers")["text"].get<std::string>());
        return file["lessons"]["the-log"]["steps"].back();
    };
    open({{"lesson", "the-log"}, {"step", 1000}});
    EXPECT_EQ(part("lastAttempt"), Json::object());
    call("press", {{"entity", "button:crash"}});
    call("press", {{"entity", "node:billing"}});
    frame();
    const Json first = moves();
    ASSERT_EQ(first["actions"].size(), 1U) << first;
    reload();
    const Json action = part("lastAttempt")["action"];
    call(action["do"], action);
    EXPECT_EQ(part("lastAttempt"), Json::object());
    EXPECT_EQ(frame()["isMoving"], true);
    for (int second = 0; second < 40; ++second) frame(1);
    const Json with_bar =
        call("frame", {{"seconds", 0}, {"width", 1366}, {"height", 700}, {"barWidth", 1366}});
    EXPECT_THAT(with_bar.dump(), HasSubstr("billing crashed"));
    EXPECT_EQ(moves()["actions"], first["actions"]);
}

TEST_F(KeptWork, the_end_of_a_fault_in_a_challenge_is_dragged_and_stays_after_a_reload) {
    const auto play = [&](int seconds = 60) {
        for (int second = 0; second < seconds; ++second) frame(1);
        return call("frame",
                    {{"seconds", 0}, {"width", 1366}, {"height", 700}, {"barWidth", 1366}});
    };
    const auto actions = [&] {
        const Json file = Json::parse(call("answers")["text"].get<std::string>());
        return file["lessons"]["the-log"]["steps"].back()["actions"];
    };
    open({{"lesson", "the-log"}, {"step", 1000}});
    call("press", {{"entity", "button:crash"}});
    call("press", {{"entity", "node:billing"}});
    ASSERT_THAT(play(1).dump(), HasSubstr("fault-end:0"));
    const Json first = actions();
    call("press", {{"entity", "fault-end:0"}, {"across", 0.13}});
    EXPECT_FALSE(call("drop").contains("error"));
    play();
    const Json shorter = actions();
    ASSERT_EQ(shorter.size(), 1U);
    EXPECT_NE(shorter, first);
    EXPECT_THAT(shorter.dump(), HasSubstr("for: "));
    reload();
    call("look", {{"language", "en"}});
    const Json action = part_of(frame()["state"]["lesson"]["page"], "lastAttempt")["action"];
    EXPECT_FALSE(call(action["do"], action).contains("error"));
    EXPECT_THAT(play().dump(), HasSubstr("billing crashed"));
    EXPECT_EQ(actions(), shorter);
}

TEST_F(KeptWork, a_problem_opens_where_the_score_has_its_number_and_names_records_as_cards_do) {
    open({{"file", source_path("tests/inputs/files/screen/chain.yaml")}});
    call("diagnose");
    const Json problems = frame()["state"]["problems"];
    EXPECT_EQ(part_of(problems, "problem-1")["text"], "8 records emailed twice");
    EXPECT_THAT(part_of(problems, "cause").dump(),
                HasSubstr("invoicer crashed before committing its offset"));
    EXPECT_THAT(part_of(problems, "steps").dump(), HasSubstr("mailer emails #2 again"));
    const Json drawn = frame();
    const Json& entities = drawn["panes"][0]["entities"];
    const auto score = std::ranges::find_if(
        entities, [](const Json& one) { return one[0] == "button:score:duplicated"; });
    ASSERT_NE(score, entities.end());
    EXPECT_EQ((*score)[6], "8");
}

}  // namespace
}  // namespace brokerscope::sim::web
