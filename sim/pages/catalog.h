#pragma once
// What the site offers: the course with the student's progress, the glossary and the library. Each
// is read when it is first needed, so the sandbox starts without them.

#include "sim/lessons/model/load.h"
#include "sim/lessons/play/progress.h"
#include "sim/lessons/play/search_index.h"
#include "sim/pages/page.h"

#include <map>
#include <optional>
#include <string>

namespace brokerscope::sim::web {

class Catalog {
public:
    explicit Catalog(const Context& context) : context_(context) {}

    const lesson::Library& library();
    Result<const lesson::Lesson*> find(const std::string& id);
    Json course();
    Json search(const std::string& text);
    Json glossary();
    Json scenarios();

    /// Takes `text`, a progress file, and `name`, `student` and `track`, if the request has them.
    /// Returns the file.
    Reply answers(const Json& request);
    /// Adds what the student has done, and returns the file. A first answer is never replaced.
    std::string note(const lesson::LessonPlayer& player);

    const lesson::Progress& progress() const { return progress_; }

private:
    Json cards(const std::vector<std::string>& ids);

    const Context& context_;
    std::optional<lesson::Library> library_;
    std::optional<lesson::SearchIndex> index_;
    std::vector<scenario::Scenario> scenarios_;
    lesson::Progress progress_;
};

}  // namespace brokerscope::sim::web
