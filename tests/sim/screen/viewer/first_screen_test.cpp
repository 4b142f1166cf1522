// What a run's first screen must show, whatever the scenario, the size and the language.

#include "sim/screen/problems/problem_words.h"
#include "sim/screen/problems/problems.h"
#include "sim/screen/viewer/viewer.h"
#include "sim/search/generate/ordinary_scenario.h"
#include "tests/sim/picture/stage/reading.h"
#include "tests/sim/screen/viewer/runs.h"
#include "tests/support/paths.h"

#include <gmock/gmock.h>

#include <regex>

namespace brokerscope::sim {
namespace {

using testing::HasSubstr;

/// Those of the stage in windows of 1920×1080, 1366×768 and 960×540, and on a phone, which scrolls.
constexpr scene::Size stage_sizes[] = {{1600, 860}, {1046, 600}, {640, 450}, {375, 0}};

/// The least height of a card at each of those sizes. A stage that is too small for its cluster is
/// scaled down, so that it still has every node.
using LeastCards = std::array<double, std::size(stage_sizes)>;

class FirstScreen {
public:
    FirstScreen(const RunPtr& run, const std::string& language)
        : language_(language), problems_(run, list_problems(*run, language)), playhead_(run) {
        problems_.choose(problems_.list().empty() ? std::nullopt : std::optional(0UZ));
        if (problems_.chosen()) {
            problems_.set_diagnosis(diagnose(*run, problems_.list().front(), {.reruns = false}));
            viewer_.restage(problems_.staging());
        }
        viewer_.set_document(true);
        playhead_.seek(problems_.opening());
    }

    scene::DrawList picture(scene::Size size) {
        return viewer_.draw(View::stage, {.run = playhead_, .has_controls = true},
                            {scene::light_theme(), language_, size});
    }

    Problems& problems() { return problems_; }
    /// The words on the stage when `other` has been played to its end in place of its own run.
    std::string words_after_playing(const RunPtr& other) {
        Playhead playhead(other);
        playhead.play();
        playhead.advance(0.1);
        playhead.to_end();
        return scene::words_in(viewer_.draw(View::stage, {.run = playhead},
                                            {scene::light_theme(), language_, stage_sizes[1]}));
    }

    std::vector<std::string> faults(scene::Size size, double least_card) {
        const scene::DrawList list = scene::without_messages(picture(size));
        std::vector<std::string> found = scene::unreadable_in(list);
        std::string steps;
        if (const Diagnosis* diagnosis = problems_.diagnosis())
            for (const PlainAnswer::Step& step : diagnosis->steps) steps += " " + step.text + " ";
        for (const std::string& node : playhead_.recording().scenario().node_ids())
            if (steps.contains(" " + node + " ") && list.find("node:" + node) == nullptr)
                found.push_back(node + " is not drawn");
        const std::string words = " " + scene::words_in(list) + " ";
        if (std::smatch record; std::regex_search(steps, record, std::regex("#[0-9]+")) &&
                                !words.contains(" " + record.str() + " "))
            found.push_back(record.str() + " is not drawn");
        for (const scene::Entity& one : list.entities)
            if (one.kind == scene::EntityKind::record && one.bounds.height < least_card)
                found.push_back(fmt::format("{} is {:.0f} high", one.id, one.bounds.height));
        return found;
    }

    /// The title of a problem with records has the number of the score, in the words of a count.
    void expect_one_number(const std::string& name) {
        if (!problems_.chosen() || problems_.list().front().records_harmed == 0) return;
        const std::string title = title_of(problems_.list().front());
        const std::string& check = problems_.list().front().question.check;
        const Score score = check.starts_with("lost")  ? Score::lost
                            : check.starts_with("dup") ? Score::duplicated
                            : check == "failed"        ? Score::failed
                            : check == "unread"        ? Score::removed
                                                       : Score::out_of_order;
        const Scores scores = RunScores(playhead_.recording()).at(problems_.opening());
        std::smatch number;
        ASSERT_TRUE(std::regex_search(title, number, std::regex("[0-9]+"))) << title;
        EXPECT_EQ(number.str(), std::to_string(scores[score])) << name << ": " << title;
    }

    /// Counts the texts of the Problems panel, and those that take too long to read.
    void count_texts(int& all, int& too_long) const {
        const Diagnosis* diagnosis = problems_.diagnosis();
        if (diagnosis == nullptr) return;
        const auto count = [&](const std::string& text, std::ptrdiff_t words_max) {
            const std::ptrdiff_t words = std::ranges::count(text, ' ') + 1;
            EXPECT_LE(words, words_max + 8) << text;
            ++all;
            too_long += words > words_max ? 1 : 0;
        };
        count(title_of(problems_.list().front()) + " " + diagnosis->cause, 20);
        for (const PlainAnswer::Step& step : diagnosis->steps) count(step.text, 8);
    }

private:
    std::string language_;
    Problems problems_;
    Playhead playhead_;
    Viewer viewer_;
};

RunPtr input_run(const std::string& name) {
    const std::string path = source_path("tests/inputs/files/screen/") + name + ".yaml";
    return Recording::make(scenario::load_file(path).value());
}

struct Reader {
    void expect_readable(const RunPtr& run, const std::string& name) {
        for (const std::string language : {"en", "zh"}) {
            FirstScreen screen(run, language);
            screen.expect_one_number(name);
            if (language == "en") screen.count_texts(texts, long_texts);
            for (std::size_t i = 0; i < least_cards.size(); ++i)
                for (const std::string& fault : screen.faults(stage_sizes[i], least_cards[i]))
                    ADD_FAILURE() << name << ", " << language << ", " << stage_sizes[i].width
                                  << ": " << fault;
        }
    }

    LeastCards least_cards;
    int texts = 0;
    int long_texts = 0;
};

TEST(FirstScreens, of_the_library_draw_what_they_name_and_cut_nothing) {
    Reader reader{{36, 34.5, 22, 25.5}};
    for (const LibraryEntry& entry : list_library(library_folder()))
        reader.expect_readable(Recording::make(scenario::load_file(entry.path).value()), entry.id);
    EXPECT_LE(reader.long_texts * 100, reader.texts);
}

TEST(FirstScreens, of_random_scenarios_draw_what_they_name_and_cut_nothing) {
    Reader reader{{36, 29.5, 22, 16.5}};
    for (std::uint64_t seed = 1; seed <= 50; ++seed)
        reader.expect_readable(run_of(ordinary_scenario(seed)), std::to_string(seed));
    EXPECT_LE(reader.long_texts * 20, reader.texts);
}

TEST(FirstScreens, the_steps_are_no_caption_of_the_run_with_the_fix) {
    const RunPtr run = input_run("chain");
    FirstScreen screen(run, "en");
    const std::string last = screen.problems().diagnosis()->steps.back().text;
    const Diagnosis whole = diagnose(*run, screen.problems().list().front(), {});
    EXPECT_THAT(screen.words_after_playing(run), HasSubstr(last));
    EXPECT_THAT(screen.words_after_playing(run_with_fix(*run, whole.fix.value())),
                testing::Not(HasSubstr(last)));
}

TEST(FirstScreens, a_problem_opens_after_its_last_step_and_leaves_out_other_topics) {
    FirstScreen screen(run_of(R"(
scenario: beside
title: Two topics
cluster: {brokers: 1, topics: {orders: {partitions: 1}, metrics: {partitions: 1}}}
clients:
  shop: {producer: {}, send: {topic: orders, count: 3}}
  probe: {producer: {}, send: {topic: metrics, count: 3}}
  dash:
    consumer: {group.id: dash}
    subscribe: metrics
    process: {effect: plot}
    start: 5s
expect: {lost-effect: 0}
)"),
                       "en");
    const auto& steps = screen.problems().diagnosis()->steps;
    EXPECT_EQ(screen.problems().step_at(screen.problems().opening()), steps.size() - 1);
    const std::string words = scene::words_in(screen.picture(stage_sizes[1]));
    EXPECT_THAT(words, testing::AllOf(HasSubstr("#1"), testing::Not(HasSubstr("orders/0"))));
    EXPECT_THAT(steps.front().text, HasSubstr("#1"));
}

TEST(FirstScreens, a_pipeline_shows_each_step_with_the_orders_that_it_repeated) {
    FirstScreen screen(input_run("chain"), "en");
    const scene::DrawList list = screen.picture(stage_sizes[1]);
    double top = 0;
    for (const auto& [client, store] : {std::pair("node:web", "mark:topic:orders"),
                                        {"node:invoicer", "mark:topic:invoices"},
                                        {"node:mailer", "mark:results"}}) {
        ASSERT_TRUE(list.find(client) != nullptr && list.find(store) != nullptr) << client;
        EXPECT_LT(list.find(client)->bounds.right(), list.find(store)->bounds.x);
        EXPECT_GT(list.find(client)->bounds.y, top);
        top = list.find(client)->bounds.y;
    }
    EXPECT_THAT(scene::words_in(list, "mark:topic:invoices"),
                HasSubstr("#2 0 #3 1 #6 2 #7 3 #2 4 #3 5"));
    EXPECT_THAT(scene::words_in(list, "mark:results"),
                HasSubstr("Emailed: 8 from invoices/0 #2 #3 #6 #7 #2 #3"));
    EXPECT_THAT(scene::words_in(list, "mark:topic:orders"), testing::Not(HasSubstr("#")))
        << "nothing went wrong there";
}

TEST(FirstScreens, a_pipeline_keeps_the_input_that_a_problem_is_about_and_has_no_empty_topic) {
    const auto early =
        scenario::load_file(source_path("tests/inputs/files/screen/chain.yaml"),
                            {.sets = {"clients.invoicer.process.commit=before", "faults=[]"}});
    const scene::DrawList list =
        FirstScreen(Recording::make(early.value()), "en").picture(stage_sizes[1]);
    for (const char* topic : {"mark:topic:orders", "mark:topic:invoices"})
        EXPECT_THAT(scene::words_in(list, topic), HasSubstr("#")) << topic;
}

TEST(FirstScreens, a_run_does_not_open_while_its_topic_is_deleted) {
    const std::string path = source_path("scenarios/offsets/topic-recreated.yaml");
    FirstScreen screen(Recording::make(scenario::load_file(path).value()), "en");
    EXPECT_THAT(scene::words_in(screen.picture(stage_sizes[1])),
                testing::AllOf(HasSubstr("Leader"), testing::Not(HasSubstr("Charged: 0"))));
}

TEST(FirstScreens, leave_out_what_only_happens_at_the_same_time) {
    using testing::Not;
    EXPECT_THAT(
        scene::words_in(FirstScreen(input_run("marketplace"), "en").picture(stage_sizes[1])),
        testing::AllOf(Not(HasSubstr("Commit failed")), Not(HasSubstr("waits for")),
                       Not(HasSubstr("#16"))));
    EXPECT_THAT(scene::words_in(FirstScreen(input_run("chain"), "en").picture(stage_sizes[1])),
                testing::AllOf(Not(HasSubstr("Working on")), Not(HasSubstr("Rebalance"))));
}

TEST(FirstScreens, count_aborted_and_removed_records_as_the_score_does) {
    for (const auto& [name, title] : {std::pair("txn-timeout-all-but-one", "30 records failed"),
                                      {"lost-acked-old-timestamps", "40 records removed unread"}}) {
        const std::string path = source_path("tests/verdicts/accounted/") + name + ".yaml";
        FirstScreen screen(Recording::make(scenario::load_file(path).value()), "en");
        EXPECT_EQ(title_of(screen.problems().list().front()), title);
        screen.expect_one_number(name);
    }
}

TEST(FirstScreens, a_producer_shows_the_records_that_were_acknowledged_and_lost) {
    FirstScreen screen(input_run("marketplace"), "en");
    EXPECT_THAT(scene::words_in(screen.picture(stage_sizes[1]), "node:cashier"),
                HasSubstr("lost: 3 #43 #45 #46"));
}

}  // namespace
}  // namespace brokerscope::sim
