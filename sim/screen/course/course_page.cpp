#include "sim/screen/course/course_page.h"

#include "sim/lessons/model/tracks.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>

namespace brokerscope::sim::ui {

namespace {

class CourseWriter {
public:
    CourseWriter(Block& page, const lesson::Library& library, const lesson::Progress& progress,
                 const Speech& say)
        : page_(page), library_(library), progress_(progress), say_(say) {}

    void head(const std::string& question) {
        const lesson::Course& course = library_.course;
        // A site for one track has nothing to choose.
        const lesson::Track* only =
            course.tracks.size() == 1 ? shown_track(course, progress_.track) : nullptr;
        const std::string& title = (only != nullptr ? only->title : course.title).in(language_);
        page_.label = title.empty() ? say_("Course") : title;
        page_.add_text(page_.label, Tone::banner);
        page_.add_text(only != nullptr ? only->summary.in(language_)
                                       : say_("Each lesson asks for your prediction, shows the "
                                              "result and lets you break the cluster."),
                       Tone::lead);
        Block& row = page_.add(Kind::row, "courseTools");
        row.add_field(Kind::filter, "lesson-search", say_("Ask: why did a record arrive twice?"),
                      {Verb::find}, question);
        row.add(Kind::button, "openGlossary", say_("Glossary"), {Verb::open_glossary}).value =
            "#glossary";
        if (next_ != nullptr) {
            const bool has_begun = !progress_.lessons.empty() && !progress_.finished(next_->id);
            Block& start = row.add(Kind::button, "next-lesson",
                                   say_(has_begun ? msg("Continue: {}") : msg("Start: {}"),
                                        next_->title.in(language_)));
            start.tone = Tone::primary;
            lead_to(*next_, start);
            page_.action = start.action;
        }
        if (only == nullptr && question.empty()) tracks();
    }

    void found(std::span<const std::string> ids) {
        page_.action = ids.empty() ? Action{} : Action{Verb::open_lesson, ids.front()};
        page_.add_text(say_("Lessons"), Tone::heading);
        if (ids.empty()) return page_.add_text(say_("No lessons match your search."), Tone::quiet);
        add_lessons(page_.add(Kind::tiles, "found"), ids, "found-");
    }

    void modules(const std::set<std::string>& unfolded) {
        const std::vector<std::int32_t> starts = schedule_of(library_, progress_.track);
        for (std::size_t i = 0;
             const lesson::Module& module : modules_of(library_.course, progress_.track)) {
            const std::string& discuss = module.discuss.in(language_);
            std::string title = module.title.in(language_);
            if (!discuss.empty()) title += say_(" · {}–{} min", starts[i], starts[i + 1]);
            ++i;
            page_.add_text(title, Tone::heading);
            page_.add_text(module.question.in(language_), Tone::quiet);
            Block& tiles = page_.add(Kind::tiles, "module-" + module.id);
            add_lessons(tiles, module.lessons);
            add_lessons(tiles, module.labs);
            if (!discuss.empty()) page_.add_text(say_("Discuss: ") + discuss);
            if (module.further.empty()) continue;
            page_
                .add(Kind::fold, "optional-" + module.id,
                     say_("Optional lessons ({})", module.further.size()),
                     {Verb::unfold, module.id})
                .is_on = unfolded.contains(module.id);
            if (unfolded.contains(module.id))
                add_lessons(page_.add(Kind::tiles, "further-" + module.id), module.further);
        }
    }

    void answers() {
        const std::string marks = progress_.summary(language_);
        Block& part = page_.add(Kind::column, "answers");
        part.add_text(say_("Your answers"), Tone::heading);
        part.add_text(marks, Tone::plain, "marks");
        part.add_text(say_("They stay on this device. Only the first answer to each question "
                           "counts. A lab counts only for the ID with which you did it."),
                      Tone::quiet);
        Block& row = part.add(Kind::row);
        row.add_field(Kind::filter, "studentName", say_("Your name"), {Verb::set_name},
                      progress_.name);
        row.add_field(Kind::setting, "student", say_("Student ID, for labs"), {Verb::set_student},
                      progress_.student);
        row.add(Kind::button, "handIn", say_("Save my answers"), {Verb::save_answers});
        if (!marks.empty())
            row.add(Kind::button, "startAfresh", say_("Start as another student"),
                    {Verb::start_afresh});
    }

private:
    using Kind = Block::Kind;

    void tracks() {
        Block& tiles = page_.add(Kind::tiles, "tracks");
        tiles.tone = Tone::quiet;
        for (const lesson::Track& track : library_.course.tracks) {
            const bool is_chosen = &track == shown_track(library_.course, progress_.track);
            Block& tile = tiles.add(Kind::tile, "track-" + track.id, {},
                                    {Verb::choose_track, is_chosen ? "" : track.id});
            tile.is_on = is_chosen;
            tile.add_text(track.title.in(language_), Tone::title);
            tile.add_text(track.summary.in(language_));
            tile.add_text(say_("{} min", schedule_of(library_, track.id).back()), Tone::quiet);
        }
    }

    void lead_to(const lesson::Lesson& one, Block& control) const {
        const std::size_t step = progress_.step_reached(one.id);
        control.action = {Verb::open_lesson, one.id};
        control.value = "#lesson=" + one.id + (step > 0 ? fmt::format("&step={}", step + 1) : "");
    }

    void add_lessons(Block& tiles, std::span<const std::string> ids,
                     const std::string& prefix = "lesson-") const {
        for (const std::string& id : ids) {
            const lesson::Lesson* one = library_.find(id);
            if (one == nullptr) continue;
            Block& tile = tiles.add(Kind::tile, prefix + id);
            lead_to(*one, tile);
            tile.is_on = one == next_ && !progress_.finished(id);
            tile.add_text(one->title.in(language_), Tone::title);
            if (one->question.in(language_) != one->title.in(language_))
                tile.add_text(one->question.in(language_));
            std::string state = (one->lab ? say_("Lab · ") : "") + say_("{} min", one->minutes);
            if (const std::size_t step = progress_.step_reached(id); step > 0)
                state += say_(" · at step {}", step + 1);
            if (progress_.has_failed(id))
                tile.add_text(state + say_(" ✗ not passed"), Tone::mistake);
            else if (progress_.finished(id))
                tile.add_text(state + say_(" ✓ finished"), Tone::good);
            else
                tile.add_text(state, Tone::quiet);
        }
    }

    Block& page_;
    const lesson::Library& library_;
    const lesson::Progress& progress_;
    const Speech& say_;
    std::string language_{say_.language()};
    const lesson::Lesson* next_ = next_lesson(library_, progress_);
};

}  // namespace

const lesson::Lesson* next_lesson(const lesson::Library& library,
                                  const lesson::Progress& progress) {
    std::vector<const lesson::Lesson*> all;
    for (const lesson::Module& module : modules_of(library.course, progress.track))
        for (const std::string& id : module.lessons)
            if (const lesson::Lesson* one = library.find(id)) all.push_back(one);
    // One that was left in the middle comes first, and then any that is not finished.
    const auto next = std::ranges::min_element(all, {}, [&](const lesson::Lesson* one) {
        return std::pair(progress.step_reached(one->id) == 0, progress.finished(one->id));
    });
    return next == all.end() ? nullptr : *next;
}

Block CoursePage::describe(const lesson::Library& library, const lesson::Progress& progress,
                           const Speech& say) {
    constexpr std::size_t question_bytes_max = 1000;
    Block page;
    CourseWriter writer(page, library, progress, say);
    writer.head(question_);
    if (question_.find_first_not_of(' ') == std::string::npos) {
        index_.reset();
        writer.modules(unfolded_);
    } else {
        if (!index_) index_ = lesson::index_of(library);
        const std::string question = question_.substr(0, question_bytes_max);
        std::vector<std::string> found = index_->find(question);
        for (const lesson::Lesson& lab : library.labs)
            if (has_words(say("Lab {}", lab.title.in(say.language())), question))
                found.push_back(lab.id);
        writer.found(found);
    }
    writer.answers();
    return page;
}

bool CoursePage::perform(const Action& action, lesson::Progress& progress) {
    switch (action.verb) {
        case Verb::find: question_ = action.value; break;
        case Verb::unfold:
            if (unfolded_.erase(action.value) == 0) unfolded_.insert(action.value);
            break;
        case Verb::choose_track: progress.track = action.value; break;
        case Verb::set_name: progress.name = action.value; break;
        case Verb::set_student: progress.student = action.value; break;
        default: return false;
    }
    return true;
}

}  // namespace brokerscope::sim::ui
