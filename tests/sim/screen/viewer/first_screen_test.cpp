// What a run's first screen must show, whatever the scenario, the size and the language.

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

/// Those of the stage in windows of 1920×1080, 1366×768 and 960×540, and on a phone of 375×553.
constexpr scene::Size stage_sizes[] = {{1600, 860}, {1046, 600}, {640, 450}, {375, 520}};

/// A small stage is scaled down so that it still has every node.
double least_card(scene::Size size) {
    if (size.width > 1000) return 29.5;
    return size.width > 600 ? 22 : 14;
}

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

    std::vector<std::string> faults(scene::Size size) {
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
            if (one.kind == scene::EntityKind::record && one.bounds.height < least_card(size))
                found.push_back(fmt::format("{} is {:.0f} high", one.id, one.bounds.height));
        return found;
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

void expect_readable(const RunPtr& run, const std::string& name) {
    for (const std::string language : {"en", "zh"}) {
        FirstScreen screen(run, language);
        for (const scene::Size size : stage_sizes)
            for (const std::string& fault : screen.faults(size))
                ADD_FAILURE() << name << ", " << language << ", " << size.width << ": " << fault;
    }
}

TEST(FirstScreens, of_the_library_draw_what_they_name_and_cut_nothing) {
    for (const LibraryEntry& entry : list_library(library_folder()))
        expect_readable(Recording::make(scenario::load_file(entry.path).value()), entry.id);
}

TEST(FirstScreens, of_random_scenarios_draw_what_they_name_and_cut_nothing) {
    for (std::uint64_t seed = 1; seed <= 50; ++seed)
        expect_readable(run_of(ordinary_scenario(seed)), std::to_string(seed));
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
    EXPECT_THAT(scene::words_in(list, "mark:results"), HasSubstr("Emailed: 18"));
}

TEST(FirstScreens, a_producer_shows_the_records_that_were_acknowledged_and_lost) {
    FirstScreen screen(input_run("marketplace"), "en");
    EXPECT_THAT(scene::words_in(screen.picture(stage_sizes[1]), "node:cashier"),
                HasSubstr("lost: 3 #43 #45 #46"));
}

}  // namespace
}  // namespace brokerscope::sim
