#include "sim/teach/lesson/model/load.h"

#include "sim/scenario/document.h"
#include "sim/scenario/load_variants.h"
#include "sim/scenario/readers.h"
#include "sim/scenario/validate.h"
#include "sim/session/library.h"
#include "sim/teach/lesson/model/read_lesson.h"
#include "sim/teach/lesson/model/strings_in.h"
#include "sim/teach/lesson/model/written_text.h"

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
constexpr scenario::Key module_keys[] = {
    {"id", &scenario::id_shape, {}, "the module ID", true},
    {"title", &scenario::text_shape, {}, "the module title", true},
    {"question", &scenario::text_shape, {}, "the question that the module answers", true},
    {"lessons", &id_list_shape, {}, "lesson IDs, in order", true},
    {"further", &id_list_shape, {}, "IDs of optional lessons"},
};
const Shape module_shape{.what = "a module", .keys = module_keys};
const Shape modules_shape{.what = "a list of modules", .item = &module_shape, .items_least = 1};
constexpr scenario::Key course_keys[] = {
    {"course", &scenario::id_shape, {}, "the course ID", true},
    {"title", &scenario::text_shape, {}, "the course title", true},
    {"modules", &modules_shape, {}, "the modules, in order", true},
};
const Shape course_shape{.what = "a course", .keys = course_keys};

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
        for (const ShapedValue& item : view["modules"].items())
            course.modules.push_back({item["id"].string(), scenario::read_text(item["title"]),
                                      scenario::read_text(item["question"]),
                                      strings_in(item["lessons"]), strings_in(item["further"])});
    }
    if (!diagnostics.empty()) return std::unexpected(std::move(diagnostics));
    return course;
}

const Lesson* Library::find(std::string_view id) const {
    const auto at = std::ranges::find(lessons, id, &Lesson::id);
    return at == lessons.end() ? nullptr : &*at;
}

const Lesson* Library::next(std::string_view id) const {
    bool seen = false;
    for (const Module& module : course.modules) {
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

Library load_library(const std::string& folder) {
    Library library;
    const auto complain = [&](const Diagnostics& diagnostics) {
        for (std::string& line : diagnostics.lines()) library.errors.push_back(std::move(line));
    };
    for (const LibraryEntry& entry : list_library(folder)) {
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
                library.lessons.push_back(std::move(lesson));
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
    for (const Module& module : library.course.modules)
        for (const auto* list : {&module.lessons, &module.further})
            for (const std::string& id : *list)
                if (library.find(id) == nullptr)
                    library.errors.push_back(
                        fmt::format("{}/course.yaml: module {}: there is no lesson \"{}\"", folder,
                                    module.id, id));
    return library;
}

}  // namespace brokerscope::sim::lesson
