#pragma once
// The pages without a stage: the course with the student's progress, the glossary, the library and
// the audit. Each is read when it is first needed, so the sandbox starts without them.

#include "sim/lessons/model/load.h"
#include "sim/lessons/play/progress.h"
#include "sim/pages/page.h"
#include "sim/screen/audit/audit_page.h"
#include "sim/screen/course/course_page.h"
#include "sim/screen/course/library_page.h"

#include <map>
#include <optional>
#include <string>

namespace brokerscope::sim::web {

class Catalog {
public:
    explicit Catalog(const Context& context) : context_(context) {}

    const lesson::Library& library();
    Result<const lesson::Lesson*> find(const std::string& id);
    // Each does the request's `action`, and returns its `page`.
    Json course(const Json& request);
    Json glossary(const Json& request);
    /// The request has the titles of the `recent` documents.
    Json scenarios(const Json& request);
    /// The request has the `files`, each with a `name` and a `text`, because they must outlive the
    /// engine. It may have `added` ones. The reply has the files if they are now other ones.
    Json audit(const Json& request);

    /// The name and the definition of a term.
    Reply term(const std::string& id);

    /// Takes `text`, a progress file, or `saved`, `startsAfresh` or `student`, if the request has
    /// them. Returns the file.
    Reply answers(const Json& request);
    /// Adds what the student has done, and returns the file. A first answer is never replaced.
    std::string note(const lesson::LessonPlayer& player);

    const lesson::Progress& progress() const { return progress_; }

private:
    const Context& context_;
    std::optional<lesson::Library> library_;
    ui::CoursePage course_;
    ui::LibraryPage scenarios_;
    ui::AuditPage audit_;
    lesson::Progress progress_;
};

}  // namespace brokerscope::sim::web
