#pragma once
// Lessons, course and glossary read from their files, with everything that is wrong with them.

#include "sim/lessons/model/lesson.h"

#include <expected>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

/// The lessons in the text of a scenario file; empty if it has none. A file whose scenario is not
/// good gives the scenario's errors.
std::expected<std::vector<Lesson>, scenario::Diagnostics> load_lessons(std::string_view text,
                                                                       std::string_view file);

struct Module {
    std::string id;
    scenario::Text title;
    scenario::Text question;
    std::vector<std::string> lessons;  ///< ids, in order
    std::vector<std::string> further;  ///< ids: for the curious
    std::vector<std::string> labs = {};
    scenario::Text discuss = {};  ///< a question for the class, after the lessons
    std::int32_t discuss_minutes = 0;
    bool is_story = false;
};
/// A way through the course (tracks.h).
struct Track {
    std::string id;
    scenario::Text title;
    scenario::Text summary;
    std::vector<Module> modules;  ///< empty: those of the course
    /// The lessons that it had before these modules. Answers to them are still graded.
    std::vector<std::string> formerly = {};
};

struct Course {
    std::string id;
    scenario::Text title;
    std::vector<Module> modules;
    std::vector<Track> tracks = {};
};

/// `{course, title, modules: [{id, title, question, lessons, further}], tracks}`.
std::expected<Course, scenario::Diagnostics> load_course(std::string_view text,
                                                         std::string_view file);

/// All that the library teaches.
struct Library {
    std::vector<Lesson> lessons;  ///< by scenario's path
    Course course;                ///< empty if there is none
    Glossary glossary;
    std::vector<std::string> errors;  ///< lines; what they are about is left out

    std::vector<Lesson> labs = {};

    /// A lesson or a lab.
    const Lesson* find(std::string_view id) const;
    /// The lesson behind `id` in the course; null: the last, or not in it. Those that go further
    /// are followed by each other, then by the next module.
    const Lesson* next(std::string_view id, std::string_view track = {}) const;
    /// The module whose chapter the lesson is; null: it is in no story.
    const Module* story_of(std::string_view id) const;
    /// Tells the lessons what the course says about them.
    void place_lessons();
};

/// Reads `folder` (default: library_folder()): all scenario files, course.yaml, glossary.yaml.
Library load_library(const std::string& folder);

/// Somebody's own lessons, beside the library's and before them: those of a scenario file, of a
/// folder, or of a course file and the folder that it lies in. An id that the library has, too, is
/// theirs from then on. Returns the ids, by file; what is wrong is added to `library.errors`.
std::vector<std::string> add_own(Library& library, const std::string& path);

/// The lesson that a person names: by its id; by a file with one in it (`name` is a path as in
/// find_scenario); by `FILE#ID`, where the file has several. A file's lessons are added to the
/// library. Errors: lines.
std::expected<const Lesson*, std::vector<std::string>> find_lesson(Library& library,
                                                                   const std::string& name);

/// An error for each ID in `course` that `library` lacks, or has as the other kind.
std::vector<std::string> unknown_ids(const Course& course, const std::string& file,
                                     const Library& library);

}  // namespace brokerscope::sim::lesson
