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
    void set(const std::string& setting) {
        EXPECT_EQ(call("set", {{"setting", setting}}).value("error", ""), "") << setting;
    }
    void reload() { EXPECT_EQ(open(call("place")).value("error", ""), ""); }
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
    /// Empty if the page has no such block.
    static Json part_of(const Json& page, const std::string& id) {
        for (const Json& part : page.at("parts"))
            if (part.value("id", "") == id) return part;
        return Json::object();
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
        for (int step = 0; step < 12; ++step) {
            const auto& [path, values] = fields[random.below(std::size(fields))];
            set(fmt::format("{}={}", path, entered[path] = values[random.below(values.size())]));
            if (random.below(3) == 0) reload();
            if (random.below(3) > 0) continue;
            call("press", {{"entity", "button:undo"}});
            call("press", {{"entity", "button:redo"}});
        }
        reload();
        const std::string now = text();
        EXPECT_EQ(std::ranges::count(now, '#'), std::ranges::count(original, '#')) << now;
        EXPECT_THAT(now, HasSubstr("name: safe"));
        const Json form = call("settings");
        for (const Json& section : form["sections"])
            for (const Json& field : section["fields"])
                if (const auto own = entered.find(field["path"]); own != entered.end()) {
                    EXPECT_EQ(field["value"], own->second) << own->first << now;
                    entered.erase(own);
                }
        EXPECT_THAT(entered, testing::IsEmpty());
    }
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
    EXPECT_EQ(open({{"scenario", "dup-lost-response"}, {"at", 0}})["at"], 0);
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
    EXPECT_EQ(call("course")["marks"], "");
    open(question);
    call("answer", {{"chosen", {1}}});
    open(question);
    EXPECT_THAT(frame()["state"]["lesson"]["outcome"].dump(), HasSubstr("and it was wrong"));
    EXPECT_THAT(call("course")["marks"].dump(), HasSubstr("0 of 1 answers right"));
}

TEST_F(KeptWork, a_problem_opens_where_the_score_has_its_number_and_names_records_as_cards_do) {
    open({{"file", source_path("tests/inputs/files/screen/chain.yaml")}});
    call("diagnose");
    const Json problems = frame()["state"]["problems"];
    EXPECT_EQ(part_of(problems, "problem-1")["text"], "8 records processed more than once");
    EXPECT_EQ(part_of(problems, "headline")["text"], "mailer emailed #2 more than once.");
    const Json drawn = frame();
    const Json& entities = drawn["panes"][0]["entities"];
    const auto score = std::ranges::find_if(
        entities, [](const Json& one) { return one[0] == "button:score:duplicated"; });
    ASSERT_NE(score, entities.end());
    EXPECT_EQ((*score)[6], "8");
}

}  // namespace
}  // namespace brokerscope::sim::web
