// lesson: the course; one lesson written out; solutions judged; the rules that every lesson keeps.

#include "core/base/printable.h"
#include "core/base/shell_word.h"
#include "sim/cli/command.h"
#include "sim/cli/lesson/lesson_options.h"
#include "sim/cli/output_files.h"
#include "sim/judge/trace/files/output_kind.h"
#include "sim/judge/trace/files/whole_file.h"
#include "sim/language/catalog.h"
#include "sim/lessons/lint/rules.h"
#include "sim/lessons/model/lab.h"
#include "sim/lessons/model/load.h"
#include "sim/lessons/model/new_lesson.h"
#include "sim/lessons/model/tracks.h"
#include "sim/lessons/model/written_text.h"
#include "sim/lessons/publish/live_site.h"
#include "sim/lessons/publish/page.h"
#include "sim/lessons/publish/written_lesson.h"
#include "sim/scenario/load.h"
#include "sim/session/library.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>

namespace brokerscope::sim::cli {

namespace {

using Json = nlohmann::ordered_json;

// Titles, names and paths come from users' files, so all text goes through these two.
void print_row(std::string_view line) { print(core::printable(line) + "\n"); }
void report_error(std::string_view line) { complain(core::printable(line)); }

const lesson::Lesson* find(lesson::Library& library, const std::string& name) {
    const auto found = lesson::find_lesson(library, name);
    if (found) return *found;
    for (const std::string& line : found.error()) report_error(line);
    return nullptr;
}

/// The ids of the lessons that are named: the next file moves those that were there before. Two
/// files with one id would be one lesson.
std::optional<std::vector<std::string>> ids_of(lesson::Library& library,
                                               const std::vector<std::string>& names) {
    std::vector<std::string> ids;
    std::map<std::string, std::string> files;
    for (const std::string& name : names) {
        const lesson::Lesson* one = find(library, name);
        if (one == nullptr) return std::nullopt;
        const std::string& first = files.try_emplace(one->id, one->path).first->second;
        if (first != one->path) {
            report_error(fmt::format(
                "{}: lesson \"{}\" is also defined in {}. Give one of them a different id.",
                one->path, one->id, first));
            return std::nullopt;
        }
        ids.push_back(one->id);
    }
    return ids;
}

void list_one(const Common& common, const lesson::Lesson& one, Json& json) {
    if (common.json)
        json.push_back({{"id", one.id},
                        {"title", one.title.in(common.language)},
                        {"minutes", one.minutes},
                        {"steps", one.steps.size()},
                        {"scenario", one.scenario}});
    else
        print_row(fmt::format("  {:<24} {:>2} min  {}", one.id, one.minutes,
                              one.title.in(common.language)));
}

/// With a track, it is the plan of a class.
void list_course(const Common& common, const lesson::Library& library, const std::string& track,
                 bool only_labs, Json& json) {
    const std::vector<std::int32_t> starts = lesson::schedule_of(library, track);
    for (std::size_t i = 0; i < library.course.modules.size(); ++i) {
        const lesson::Module& module = library.course.modules[i];
        if (only_labs && module.labs.empty()) continue;
        if (!common.json)
            print_row(fmt::format(
                "{}{}: {}",
                track.empty() || only_labs ? ""
                                           : fmt::format("{}–{} min  ", starts[i], starts[i + 1]),
                module.title.in(common.language), module.question.in(common.language)));
        for (const std::string& id : lesson::ids_in({module}))
            if (const lesson::Lesson* one = library.find(id);
                one != nullptr && one->lab.has_value() == only_labs) {
                list_one(common, *one, json);
                if (common.json && !track.empty())
                    json.back()["new_terms"] = lesson::unexplained_terms(library, *one, track);
            }
        if (!common.json && !only_labs && !module.discuss.in("en").empty())
            print_row(fmt::format("  {:<24} {:>2} min  {}", msg("(discuss)").in(common.language),
                                  module.discuss_minutes, module.discuss.in(common.language)));
    }
}

int list_lessons(const Common& common, const OwnCourse& own, bool only_labs) {
    const auto library = library_told(own);
    if (!library) return exit_bad_input;
    Json json = Json::array();
    list_course(common, *library, own.track, only_labs, json);
    const std::vector<std::string> in_course = lesson::ids_in(library->course.modules);
    const auto is_loose = [&](const lesson::Lesson& one) {
        return own.track.empty() && std::ranges::count(in_course, one.id) == 0;
    };
    const std::vector<lesson::Lesson>& all = only_labs ? library->labs : library->lessons;
    if (!common.json && std::ranges::any_of(all, is_loose))
        print(msg("Other lessons\n").in(common.language));
    for (const lesson::Lesson& one : all)
        if (is_loose(one)) list_one(common, one, json);
    if (common.json) print_document(json);
    return library->errors.empty() ? exit_ok : exit_bad_input;
}

struct ShowOptions {
    OwnCourse own;
    std::string id;
    std::string student;
    bool handout = false;
    std::string out = ".";
};

/// Every step with its texts; of a question also the answers.
Json page_json(const lesson::LessonPage& page) {
    using Kind = lesson::PageStep::Kind;
    Json steps = Json::array();
    for (const lesson::PageStep& step : page.steps) {
        Json answers = Json::array();
        for (const lesson::PageAnswer& answer : step.answers)
            answers.push_back({{"text", lesson::plain(answer.text)},
                               {"right", answer.right},
                               {"why", lesson::plain(answer.why)}});
        const char* kind = step.kind == Kind::say       ? "say"
                           : step.kind == Kind::ask     ? "ask"
                           : step.kind == Kind::compare ? "compare"
                                                        : "attempt";
        steps.push_back({{"kind", kind},
                         {"text", lesson::plain(step.text)},
                         {"question", lesson::plain(step.question)},
                         {"answers", std::move(answers)},
                         {"number", step.number ? Json(*step.number) : Json(nullptr)},
                         {"reveal", lesson::plain(step.reveal)}});
    }
    return {{"id", page.id},
            {"title", page.title},
            {"minutes", page.minutes},
            {"steps", std::move(steps)},
            {"takeaway", lesson::plain(page.takeaway)}};
}

int show_lesson(const Common& common, const ShowOptions& options) {
    auto library = library_told(options.own);
    if (!library) return exit_bad_input;
    const lesson::Lesson* one = find(*library, options.id);
    if (one == nullptr) return exit_bad_input;
    const auto prepared =
        lesson::prepare(one->lab ? lesson::for_student(*one, options.student) : *one);
    if (!prepared) {
        report_error(prepared.error());
        return exit_bad_input;
    }
    const lesson::LessonPage page = lesson::page_of(**prepared, library->glossary, common.language);
    if (common.json) {
        if (options.handout) {
            report_error("brokerscope: --handout prints Markdown and cannot be used with --json");
            return exit_bad_input;
        }
        print_document(page_json(page));
        return exit_ok;
    }
    if (!options.handout) {
        print(lesson::outline_of(page, common.language));
        return exit_ok;
    }
    const MarkdownPage handout = lesson::handout_of(**prepared, library->glossary, common.language);
    const auto path_of = [&](const std::string& name) { return options.out + "/" + name; };
    for (const auto& [name, svg] : handout.pictures()) {
        const std::string why = why_not_replaceable(path_of(name), OutputKind::svg);
        if (why.empty()) continue;
        report_problem(why);
        return exit_bad_input;
    }
    std::error_code ignored;  // writing the first picture reports it
    std::filesystem::create_directories(options.out, ignored);
    for (const auto& [name, svg] : handout.pictures())
        if (!write_output_file(path_of(name), svg)) return exit_not_as_expected;
    print(handout.text());
    return exit_ok;
}

struct CheckOptions {
    OwnCourse own;
    std::string id;
    std::string file;
};

void tell_judged(const Common& common, const lesson::Judged& judged, Json& json) {
    if (common.json) {
        Json goal = Json::array();
        for (const lesson::Finding& finding : judged.goal)
            goal.push_back({{"name", finding.name},
                            {"must", finding.must},
                            {"found", finding.found},
                            {"holds", finding.holds}});
        json = {{"reached", judged.reached},
                {"goal", std::move(goal)},
                {"acts", judged.used},
                {"acts_max", judged.acts_max}};
        return;
    }
    for (const lesson::Finding& finding : judged.goal)
        print_row(fmt::format("{}  {} must be {}: {}", finding.holds ? "ok" : "NO", finding.name,
                              finding.must, finding.found));
    for (const lesson::ActUse& act : judged.acts)
        print_row(fmt::format("action {}{}{}", act.yaml, act.allowed ? "" : "  (not allowed)",
                              act.vacuous ? "  (had no effect, not counted)" : ""));
    print(fmt::format("{}: {} of {} actions used\n",
                      judged.reached ? "goal reached" : "goal not reached", judged.used,
                      judged.acts_max));
}

int check(const Common& common, const CheckOptions& options) {
    auto library = library_told(options.own);
    if (!library) return exit_bad_input;
    const lesson::Lesson* one = find(*library, options.id);
    if (one == nullptr) return exit_bad_input;
    if (one->lab) {
        report_problem("this is a lab. Grade the student's answer file with `lesson marks`.");
        return exit_bad_input;
    }
    const auto solution = scenario::load_file(options.file);
    if (!solution) {
        for (const std::string& line : solution.error().lines()) report_error(line);
        return exit_bad_input;
    }
    const auto judged = lesson::judge_file(*one, *solution);
    if (!judged) {
        report_error(fmt::format("{}: {}", options.file, judged.error()));
        return exit_bad_input;
    }
    Json json;
    tell_judged(common, *judged, json);
    if (common.json) print_document(json);
    return judged->reached ? exit_ok : exit_not_as_expected;
}

struct TestOptions {
    OwnCourse own;
    std::vector<std::string> ids;
    std::uint64_t explore = 20'000;
    std::uint64_t seeds = 20;
};

int test(const Common& common, const TestOptions& options) {
    auto library = library_told(options.own);
    if (!library) return exit_bad_input;
    const auto ids = ids_of(*library, options.ids);
    if (!ids) return exit_bad_input;
    std::vector<const lesson::Lesson*> lessons;
    for (const std::string& id : *ids) lessons.push_back(library->find(id));
    if (options.ids.empty())
        for (const auto* all : {&library->lessons, &library->labs})
            for (const lesson::Lesson& one : *all) lessons.push_back(&one);
    bool all_good = options.ids.empty() ? library->errors.empty() : true;
    Json json = Json::array();
    for (const lesson::Lesson* one : lessons) {
        if (was_interrupted()) return exit_interrupted;
        Progress progress(common, one->id);
        const lesson::RuleOptions rules{.seeds = options.seeds,
                                        .runs_max = options.explore,
                                        .go_on = [&](std::string_view at, double share) {
                                            progress.show(share, at);
                                            return !was_interrupted();
                                        }};
        const lesson::RuleReport report = lesson::hold_rules(*one, *library, rules);
        if (was_interrupted()) return exit_interrupted;  // the report is incomplete
        all_good = all_good && report.complaints.empty();
        if (common.json) {
            json.push_back({{"id", one->id},
                            {"good", report.complaints.empty()},
                            {"summary", report.summary},
                            {"complaints", report.complaints},
                            {"remarks", report.remarks}});
            continue;
        }
        if (!common.quiet)
            print_row(fmt::format("{:<4} {:<24} {}", report.complaints.empty() ? "ok" : "BAD",
                                  one->id, report.summary));
        for (const std::string& line : report.complaints) print_row("     " + line);
        if (common.quiet) continue;
        for (const std::string& line : report.remarks) print_row("     note: " + line);
    }
    if (common.json) print_document(json);
    return all_good ? exit_ok : exit_not_as_expected;
}

/// Leaves only these lessons in the course.
void keep_only(lesson::Course& course, const std::vector<std::string>& ids) {
    const auto is_other = [&](const std::string& id) {
        return std::ranges::find(ids, id) == ids.end();
    };
    for (lesson::Module& module : course.modules) {
        std::erase_if(module.lessons, is_other);
        std::erase_if(module.further, is_other);
        std::erase_if(module.labs, is_other);
    }
    std::erase_if(course.tracks,
                  [&, is_chosen = course.tracks.size() == 1](const lesson::Track& one) {
                      return !is_chosen || !one.modules.empty();
                  });
    std::erase_if(course.modules, [](const lesson::Module& module) {
        return module.lessons.empty() && module.further.empty() && module.labs.empty();
    });
}

int site(const Common& common, const OwnCourse& own, const std::string& folder,
         const std::vector<std::string>& names, bool wants_recorded) {
    auto library = library_told(own);
    if (!library) return exit_bad_input;
    const auto ids = ids_of(*library, names);
    if (!ids) return exit_bad_input;
    if (!ids->empty()) keep_only(library->course, *ids);
    Progress progress(common, "pages");
    const auto found = wants_recorded ? "" : lesson::web_app_folder();
    if (!found) {
        report_problem(found.error());
        return exit_bad_input;
    }
    const std::string& app = *found;
    const auto go_on = [&](double done, std::string_view at) {
        progress.show(done, at);
        return !was_interrupted();
    };
    const lesson::Site site = app.empty() ? lesson::write_site(*library, folder, go_on)
                                          : lesson::write_live_site(*library, app, folder);
    if (was_interrupted()) return exit_interrupted;
    for (const std::string& line : site.errors) report_error("brokerscope: " + line);
    if (!site.errors.empty()) return exit_bad_input;
    if (common.json) {
        print_document({{"folder", folder},
                        {"lessons", site.lessons},
                        {"labs", site.labs},
                        {"bytes", site.bytes},
                        {"recorded", app.empty()}});
    } else if (!common.quiet) {
        print_row(fmt::format(
            "Wrote {} lesson{}{} in two languages ({:.1f} MB). {}", site.lessons,
            site.lessons == 1 ? "" : "s",
            site.labs == 0 ? ""
                           : fmt::format(" and {} lab{}", site.labs, site.labs == 1 ? "" : "s"),
            static_cast<double>(site.bytes) / 1e6,
            app.empty() ? fmt::format("Open {}/index.html", folder)
                        : fmt::format("Put {0} on a web server, or try it with: python3 -m "
                                      "http.server -d {0}",
                                      folder)));
        if (app.empty() && !wants_recorded)
            print_row(
                "These are recorded pages, because the web build is not installed. For the "
                "sandbox, labs and playable challenges, build it with ./dev web.");
    }
    return exit_ok;
}

/// A lesson to begin with, never over a file that is there.
int begin(const Common& common, const std::string& file) {
    std::error_code error;
    if (std::filesystem::exists(std::filesystem::symlink_status(file, error))) {
        report_error(
            fmt::format("brokerscope: {}: the file already exists. Choose another name.", file));
        return exit_bad_input;
    }
    if (const auto written = write_whole_file(file, lesson::new_lesson(file, common.language));
        !written) {
        report_error("brokerscope: " + written.error());
        return exit_bad_input;
    }
    if (!common.quiet)
        print(
            fmt::format("Created {0}. To test it and play it, run:\n  brokerscope lesson test "
                        "{0}\n  brokerscope gui --lesson {0}\n",
                        core::printable(core::shell_word(file))));
    return exit_ok;
}

}  // namespace

void add_lesson(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command =
        app.add_subcommand("lesson", "List, show, create, test, publish and grade lessons");
    command->require_subcommand(1);
    constexpr const char* lesson_help = "A lesson ID or a lesson file";
    CLI::App* lists = command->add_subcommand("list", "List the lessons in the course");
    auto own = std::make_shared<OwnCourse>();
    own->add_with_track(*lists);
    const CLI::Option* labs = lists->add_flag("--labs")->description("List the labs instead");
    lists->callback(
        [&common, &exit, own, labs] { exit = list_lessons(common, *own, labs->count() > 0); });

    CLI::App* begins = command->add_subcommand("new", "Create a lesson file from a template");
    auto file = std::make_shared<std::string>();
    begins->add_option("FILE", *file, "The file to create")->required();
    begins->callback([&common, &exit, file] { exit = begin(common, *file); });

    CLI::App* sites = command->add_subcommand("site", "Publish the course as static web pages");
    auto folder = std::make_shared<std::string>();
    sites->add_option("DIR", *folder, "The output folder (created if needed)")->required();
    auto ids = std::make_shared<std::vector<std::string>>();
    sites->add_option("ID", *ids, "Lesson IDs or files (default: the whole course)");
    own->add_with_track(*sites);
    auto recorded = std::make_shared<bool>(false);
    sites->add_flag("--recorded", *recorded, "Write recorded pages, which need no web server");
    sites->callback([&common, &exit, own, folder, ids, recorded] {
        exit = site(common, *own, *folder, *ids, *recorded);
    });

    add_lesson_marks(*command, common, exit);

    CLI::App* shows = command->add_subcommand("show", "Print a lesson with its answers");
    auto show_options = std::make_shared<ShowOptions>();
    shows->add_option("ID", show_options->id, lesson_help)->required();
    show_options->own.add_to(*shows);
    shows->add_option("--student", show_options->student,
                      "Show a lab in the variant of this student ID");
    shows->add_flag("--handout", show_options->handout,
                    "Print a Markdown handout and write its pictures as SVG files");
    shows->add_option("--out", show_options->out,
                      "The folder for the pictures (default: the current folder)");
    shows->callback([&common, &exit, show_options] { exit = show_lesson(common, *show_options); });

    CLI::App* checks = command->add_subcommand("check", "Check a saved solution to a challenge");
    auto check_options = std::make_shared<CheckOptions>();
    checks->add_option("ID", check_options->id, lesson_help)->required();
    check_options->own.add_to(*checks);
    checks
        ->add_option("FILE", check_options->file,
                     "The solution: a scenario file with the student's actions")
        ->required();
    checks->callback([&common, &exit, check_options] { exit = check(common, *check_options); });

    CLI::App* tests = command->add_subcommand("test", "Validate lessons and verify their answers");
    auto test_options = std::make_shared<TestOptions>();
    tests->add_option("ID", test_options->ids, "Lesson IDs or files (default: all lessons)");
    test_options->own.add_to(*tests);
    tests
        ->add_option("--explore", test_options->explore,
                     "Maximum runs to verify that a challenge is impossible (default: 20000)")
        ->check(CLI::Range(0, 1'000'000));
    tests
        ->add_option("--seeds", test_options->seeds,
                     "Number of seeds to verify the answers with (default: 20)")
        ->check(CLI::Range(0, 1'000'000));
    tests->callback([&common, &exit, test_options] { exit = test(common, *test_options); });
}

}  // namespace brokerscope::sim::cli
