// Lessons that lie beside the library: a file, a folder, a course of one's own.

#include "sim/language/speech.h"
#include "sim/lessons/model/load.h"
#include "sim/lessons/model/tracks.h"
#include "sim/lessons/model/written_text.h"
#include "sim/scenario/input/input_file.h"
#include "sim/scenario/yaml/document.h"
#include "sim/session/library.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <ranges>
#include <utility>

namespace brokerscope::sim::lesson {

namespace fs = std::filesystem;

namespace {

bool is_yaml(const fs::path& path) {
    return path.extension() == ".yaml" || path.extension() == ".yml";
}

/// Also of a file that is no YAML: whoever reads it as what it was meant to be says why.
bool may_have(const std::string& text, std::string_view key) {
    scenario::Diagnostics unheard({""});
    const auto document = scenario::parse_document(text, 0, unheard);
    return document ? document->find(key) != nullptr : text.contains(key);
}

class Adding {
public:
    explicit Adding(Library& library) : library_(library) {}

    std::vector<std::string> add(const std::string& path) {
        std::error_code error;
        if (fs::is_directory(path, error)) {
            const std::string course = (fs::path(path) / "course.yaml").generic_string();
            fs::exists(course, error) ? add_course(course) : add_folder(path);
        } else if (const auto text = read_input_file(path); !text) {
            complain(fmt::format("brokerscope: {}: {}", path,
                                 fs::exists(path, error) ? "cannot be read: " + text.error()
                                                         : "there is no such file"));
        } else if (may_have(*text, "modules")) {
            add_course(path);
        } else if (add_file(path, *text) == 0 && library_.errors.size() == errors_before_) {
            complain(
                fmt::format("{}: the file contains no lesson. Run `brokerscope lesson new FILE` to "
                            "create one from a template.",
                            path));
        }
        if (!loose_.empty()) put_first({own_module()});
        return std::move(ids_);
    }

private:
    void complain(std::string line) { library_.errors.push_back(std::move(line)); }
    void complain(const scenario::Diagnostics& diagnostics) {
        for (std::string& line : diagnostics.lines()) complain(std::move(line));
    }

    std::size_t add_file(const std::string& path, const std::string& text) {
        auto lessons = load_lessons(text, path);
        if (!lessons) {
            complain(lessons.error());
            return 0;
        }
        for (Lesson& lesson : *lessons) {
            lesson.is_own = true;
            if (std::ranges::find(ids_, lesson.id) != ids_.end()) {
                complain(fmt::format(
                    "{}: lesson \"{}\" is also defined in {}. Give one of them a different id.",
                    path, lesson.id, library_.find(lesson.id)->path));
                continue;
            }
            ids_.push_back(lesson.id);
            loose_.push_back(lesson.id);
            for (auto* all : {&library_.lessons, &library_.labs})
                std::erase_if(*all, [&](const Lesson& one) { return one.id == lesson.id; });
            (lesson.lab ? library_.labs : library_.lessons).push_back(std::move(lesson));
        }
        return lessons->size();
    }

    /// Every file of the folder that has a lesson; the others are somebody's scenarios.
    void add_folder(const fs::path& folder) {
        std::error_code error;
        std::vector<fs::path> files;
        for (const auto& entry : fs::directory_iterator(folder, error))
            if (is_yaml(entry.path())) files.push_back(entry.path());
        std::ranges::sort(files);
        for (const fs::path& file : files)
            if (const auto text = text_of_file(file.generic_string());
                text && may_have(*text, "lesson"))
                add_file(file.generic_string(), *text);
    }

    void add_course(const std::string& path) {
        const auto text = text_of_file(path);
        auto course = load_course(text.value_or(""), path);
        if (!course) return complain(course.error());
        const fs::path folder = fs::path(path).parent_path();
        add_folder(folder.empty() ? fs::path(".") : folder);
        for (std::string& line : unknown_ids(*course, path, library_)) complain(std::move(line));
        for (const std::string& id : ids_in(course->modules)) std::erase(loose_, id);
        std::vector<Track>& tracks = library_.course.tracks;
        for (Track& track : std::views::reverse(course->tracks)) {
            // Its own course, and not the library's too.
            if (track.modules.empty() && !library_.course.modules.empty())
                track.modules = course->modules;
            std::erase_if(tracks, [&](const Track& other) { return other.id == track.id; });
            tracks.insert(tracks.begin(), track);
        }
        if (library_.course.title.in("en").empty()) library_.course.title = course->title;
        put_first(std::move(course->modules));
    }

    Module own_module() const {
        Module own{
            .id = "own",
            .title = translations("Your own lessons"),
            .question = translations("What do you teach?"),
        };
        for (const std::string& id : loose_)
            (library_.find(id)->lab ? own.labs : own.lessons).push_back(id);
        return own;
    }

    void put_first(std::vector<Module> modules) {
        auto& all = library_.course.modules;
        all.insert(all.begin(), std::make_move_iterator(modules.begin()),
                   std::make_move_iterator(modules.end()));
    }

    Library& library_;
    std::size_t errors_before_ = library_.errors.size();
    std::vector<std::string> ids_;
    std::vector<std::string> loose_;  ///< that no course names
};

}  // namespace

std::vector<std::string> add_own(Library& library, const std::string& path) {
    std::vector<std::string> ids = Adding(library).add(path);
    library.place_lessons();
    return ids;
}

std::expected<const Lesson*, std::vector<std::string>> find_lesson(Library& library,
                                                                   const std::string& name) {
    if (const Lesson* found = library.find(name)) return found;
    const std::size_t mark = name.rfind('#');
    const std::string file = name.substr(0, mark);
    std::error_code error;
    if (!is_path(file)) {
        std::vector<std::string_view> known;
        for (const auto* all : {&library.lessons, &library.labs})
            for (const Lesson& one : *all) known.push_back(one.id);
        return std::unexpected(std::vector{fmt::format("brokerscope: there is no lesson \"{}\"{}",
                                                       name, scenario::did_you_mean(name, known))});
    }
    const std::size_t before = library.errors.size();
    const std::vector<std::string> ids = add_own(library, file);
    if (library.errors.size() > before)
        return std::unexpected(std::vector(
            library.errors.begin() + static_cast<std::ptrdiff_t>(before), library.errors.end()));
    const std::string wanted = mark == std::string::npos ? "" : name.substr(mark + 1);
    if (wanted.empty() && ids.size() == 1) return library.find(ids.front());
    if (std::ranges::find(ids, wanted) != ids.end()) return library.find(wanted);
    return std::unexpected(
        std::vector{fmt::format("brokerscope: {} has several lessons. Choose one with {}#{}", file,
                                file, fmt::join(ids, fmt::format(" or {}#", file)))});
}

}  // namespace brokerscope::sim::lesson
