#include "sim/lessons/model/load.h"

#include "sim/lessons/model/read_lesson.h"
#include "sim/lessons/model/strings_in.h"
#include "sim/lessons/model/tracks.h"
#include "sim/lessons/model/written_text.h"
#include "sim/scenario/format/validate.h"
#include "sim/scenario/load_variants.h"
#include "sim/scenario/read/readers.h"
#include "sim/scenario/yaml/document.h"
#include "sim/session/library.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

namespace brokerscope::sim::lesson {

namespace {

using scenario::Diagnostics;
using scenario::Shape;
using scenario::ShapedValue;

const Shape id_list_shape{.what = "a list of lessons", .item = &scenario::id_shape};
const Shape discussion_shape{
    .what = "a number of minutes", .scalar = scenario::Form::integer, .least = 0, .most = 600};
constexpr scenario::Key module_keys[] = {
    {"id", &scenario::id_shape, scenario::required, "the module ID"},
    {"title", &scenario::text_shape, scenario::required, "the module title"},
    {"question", &scenario::text_shape, scenario::required, "the question that the module answers"},
    {"lessons", &id_list_shape, scenario::required, "lesson IDs, in order"},
    {"further", &id_list_shape, {}, "IDs of optional lessons"},
    {"labs", &id_list_shape, {}, "IDs of labs"},
    {"story", &scenario::boolean_shape, "false", "its lessons are the chapters of one story"},
    {"discuss", &scenario::text_shape, {}, "a question for the class, after the lessons"},
    {"discuss.minutes", &discussion_shape, "0", "the time for that discussion"},
};
const Shape module_shape{.what = "a module", .keys = module_keys};
const Shape modules_shape{.what = "a list of modules", .item = &module_shape, .items_least = 1};
constexpr scenario::Key track_keys[] = {
    {"id", &scenario::id_shape, scenario::required, "the track ID"},
    {"title", &scenario::text_shape, scenario::required, "the track title"},
    {"summary", &scenario::text_shape, {}, "what it covers"},
    {"modules", &modules_shape, {}, "its parts; default: the modules of the course"},
    {"formerly", &id_list_shape, {}, "lessons that it had earlier, whose answers are still graded"},
    {"challenges", &scenario::boolean_shape, "true", "no effect; students can skip any challenge"},
};
const Shape track_shape{.what = "a track", .keys = track_keys};
const Shape tracks_shape{.what = "a list of tracks", .item = &track_shape};
constexpr scenario::Key course_keys[] = {
    {"course", &scenario::id_shape, scenario::required, "the course ID"},
    {"title", &scenario::text_shape, scenario::required, "the course title"},
    {"modules", &modules_shape, scenario::required, "the modules, in order"},
    {"tracks", &tracks_shape, {}, "ways through the course"},
};
const Shape course_shape{.what = "a course", .keys = course_keys};

std::vector<Module> read_modules(const ShapedValue& list) {
    std::vector<Module> modules;
    for (const ShapedValue& item : list.items())
        modules.push_back({item["id"].string(), scenario::read_text(item["title"]),
                           scenario::read_text(item["question"]), strings_in(item["lessons"]),
                           strings_in(item["further"]), strings_in(item["labs"]),
                           scenario::read_text(item["discuss"]),
                           item["discuss.minutes"].small_integer(), item["story"].boolean()});
    return modules;
}

}  // namespace

std::expected<std::vector<Lesson>, Diagnostics> load_lessons(std::string_view text,
                                                             std::string_view file) {
    auto loaded = scenario::load_variants(text, file);
    if (!loaded) return std::unexpected(std::move(loaded.error()));
    Diagnostics diagnostics({std::string(file)});
    std::vector<Lesson> lessons;
    if (const scenario::Node* written = loaded->written.find("lesson")) {
        const ShapedValue view(written, scenario::lesson_shape, written->place);
        std::vector<ShapedValue> views = view.items();
        if (!view.is_list())
            views = {ShapedValue(written, scenario::one_lesson_shape, written->place)};
        const VariantOf variant_of = [&](const std::string& name) -> const scenario::Scenario& {
            const auto at = loaded->variants.find(name);
            return at == loaded->variants.end() ? loaded->base : at->second;
        };
        for (const ShapedValue& one : views) {
            Lesson lesson = read_lesson(one, loaded->base, variant_of, diagnostics);
            lesson.path = std::string(file);
            if (std::ranges::find(lessons, lesson.id, &Lesson::id) != lessons.end())
                diagnostics.add(lesson.place, fmt::format("duplicate lesson id \"{}\"", lesson.id));
            lessons.push_back(std::move(lesson));
        }
    }
    if (!diagnostics.empty()) return std::unexpected(std::move(diagnostics));
    return lessons;
}

std::expected<Course, Diagnostics> load_course(std::string_view text, std::string_view file) {
    Diagnostics diagnostics({std::string(file)});
    Course course;
    if (const auto document = scenario::parse_document(text, 0, diagnostics)) {
        validate(*document, course_shape, diagnostics);
        const ShapedValue view(&*document, course_shape, document->place);
        course.id = view["course"].string();
        course.title = scenario::read_text(view["title"]);
        course.modules = read_modules(view["modules"]);
        for (const ShapedValue& item : view["tracks"].items()) {
            if (std::ranges::count(course.tracks, item["id"].string(), &Track::id) > 0)
                diagnostics.add(item.place(), "another track has the same id");
            course.tracks.push_back({item["id"].string(), scenario::read_text(item["title"]),
                                     scenario::read_text(item["summary"]),
                                     read_modules(item["modules"]), strings_in(item["formerly"])});
        }
    }
    if (!diagnostics.empty()) return std::unexpected(std::move(diagnostics));
    return course;
}

const Lesson* Library::find(std::string_view id) const {
    for (const auto* all : {&lessons, &labs})
        if (const auto at = std::ranges::find(*all, id, &Lesson::id); at != all->end()) return &*at;
    return nullptr;
}

std::vector<std::string> unknown_ids(const Course& course, const std::string& file,
                                     const Library& library) {
    std::vector<Module> modules = course.modules;
    for (const Track& track : course.tracks)
        modules.insert(modules.end(), track.modules.begin(), track.modules.end());
    std::vector<std::string> errors;
    for (const Module& module : modules)
        for (const auto* list : {&module.lessons, &module.further, &module.labs})
            for (const std::string& id : *list)
                if (const Lesson* found = library.find(id); found == nullptr)
                    errors.push_back(
                        fmt::format("{}: module {}: there is no lesson \"{}\" in the course file's "
                                    "folder or in the library",
                                    file, module.id, id));
                else if (found->lab.has_value() != (list == &module.labs))
                    errors.push_back(fmt::format("{}: module {}: \"{}\" belongs under `{}`", file,
                                                 module.id, id, found->lab ? "labs" : "lessons"));
    return errors;
}

const Lesson* Library::next(std::string_view id, std::string_view track) const {
    bool seen = false;
    for (const Module& module : modules_of(course, track)) {
        std::vector<std::string> way = module.lessons;
        if (std::ranges::find(module.further, id) != module.further.end())
            way.insert(way.end(), module.further.begin(), module.further.end());
        for (const std::string& lesson : way) {
            if (seen)
                if (const Lesson* found = find(lesson)) return found;
            seen = seen || lesson == id;
        }
    }
    return nullptr;
}

const Module* Library::story_of(std::string_view id) const {
    const auto found = std::ranges::find_if(course.modules, [&](const Module& one) {
        return one.is_story && std::ranges::contains(one.lessons, id);
    });
    return found == course.modules.end() ? nullptr : &*found;
}

void Library::place_lessons() {
    std::vector<const std::vector<Module>*> lists{&course.modules};
    for (const Track& track : course.tracks) lists.push_back(&track.modules);
    for (Lesson& lesson : lessons) {
        lesson.is_chapter = story_of(lesson.id) != nullptr;
        lesson.discuss = {};
        for (const auto* modules : lists)
            for (const Module& module : *modules)
                if (lesson.discuss.by_language.empty() && !module.lessons.empty() &&
                    module.lessons.back() == lesson.id)
                    lesson.discuss = module.discuss;
    }
}

Library load_library(const std::string& folder) {
    Library library;
    const auto complain = [&](const Diagnostics& diagnostics) {
        for (std::string& line : diagnostics.lines()) library.errors.push_back(std::move(line));
    };
    std::vector<LibraryEntry> entries = list_library(folder);
    // One level down, the scenario library does not show what they hide.
    std::ranges::copy(list_library(folder + "/labs"), std::back_inserter(entries));
    for (const LibraryEntry& entry : entries) {
        const auto text = text_of_file(entry.path);
        if (!text) continue;
        auto lessons = load_lessons(*text, entry.path);
        if (!lessons) {
            complain(lessons.error());
            continue;
        }
        for (Lesson& lesson : *lessons) {
            if (const Lesson* other = library.find(lesson.id))
                library.errors.push_back(fmt::format(
                    "{}: lesson \"{}\" is also defined in {}. Give one of them a different id.",
                    entry.path, lesson.id, other->path));
            else
                (lesson.lab ? library.labs : library.lessons).push_back(std::move(lesson));
        }
    }
    if (const auto text = text_of_file(folder + "/glossary.yaml")) {
        auto glossary = load_glossary(*text, folder + "/glossary.yaml");
        if (glossary)
            library.glossary = std::move(*glossary);
        else
            complain(glossary.error());
    }
    if (const auto text = text_of_file(folder + "/course.yaml")) {
        auto course = load_course(*text, folder + "/course.yaml");
        if (course)
            library.course = std::move(*course);
        else
            complain(course.error());
    }
    std::ranges::copy(unknown_ids(library.course, folder + "/course.yaml", library),
                      std::back_inserter(library.errors));
    library.place_lessons();
    return library;
}

}  // namespace brokerscope::sim::lesson
