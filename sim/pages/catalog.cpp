#include "sim/pages/catalog.h"

#include "sim/lessons/model/lab.h"
#include "sim/lessons/model/tracks.h"
#include "sim/lessons/play/merged_answers.h"
#include "sim/picture/scene/library_groups.h"
#include "sim/session/library.h"

#include <algorithm>

namespace brokerscope::sim::web {

const lesson::Library& Catalog::library() {
    if (library_) return *library_;
    context_.working(msg("Loading the course…"))();
    library_ = lesson::load_library(library_folder());
    if (!context_.host.course.empty()) lesson::add_own(*library_, context_.host.course);
    return *library_;
}

Result<const lesson::Lesson*> Catalog::find(const std::string& id) {
    if (const lesson::Lesson* found = library().find(id)) return found;
    return std::unexpected(context_.say("This site has no lesson \"{}\".", id.substr(0, 80)));
}

Json Catalog::cards(const std::vector<std::string>& ids) {
    Json all = Json::array();
    for (const std::string& id : ids)
        if (const lesson::Lesson* one = library().find(id))
            all.push_back({{"id", id},
                           {"title", one->title.in(context_.say.language())},
                           {"question", one->question.in(context_.say.language())},
                           {"minutes", one->minutes},
                           {"isLab", one->lab.has_value()},
                           {"step", progress_.step_reached(id)},
                           {"hasFailed", progress_.has_failed(id)},
                           {"isFinished", progress_.finished(id)}});
    return all;
}

Json Catalog::course() {
    const std::string& language = context_.say.language();
    const lesson::Course& whole = library().course;
    Json tracks = Json::array(), modules = Json::array();
    for (const lesson::Track& track : whole.tracks)
        tracks.push_back({{"id", track.id},
                          {"title", track.title.in(language)},
                          {"summary", track.summary.in(language)},
                          {"minutes", lesson::schedule_of(library(), track.id).back()},
                          {"isChosen", &track == lesson::shown_track(whole, progress_.track)}});
    const std::vector<std::int32_t> starts = lesson::schedule_of(library(), progress_.track);
    for (const lesson::Module& module : lesson::modules_of(whole, progress_.track))
        modules.push_back({{"title", module.title.in(language)},
                           {"question", module.question.in(language)},
                           {"lessons", cards(module.lessons)},
                           {"further", cards(module.further)},
                           {"labs", cards(module.labs)},
                           {"discuss", module.discuss.in(language)},
                           {"from", starts[modules.size()]},
                           {"to", starts[modules.size() + 1]}});
    return {{"tracks", tracks},
            {"modules", modules},
            {"all", cards(lesson::ids_in(whole.modules))},
            {"marks", progress_.summary(language)},
            {"name", progress_.name},
            {"student", progress_.student}};
}

Json Catalog::search(const std::string& text) {
    constexpr std::size_t question_bytes_max = 1000;
    if (!index_) index_ = lesson::index_of(library());
    return {{"lessons", index_->find(text.substr(0, question_bytes_max))}};
}

Json Catalog::glossary() {
    Json terms = Json::array();
    for (const lesson::Term& term : library().glossary.terms)
        terms.push_back({{"id", term.id},
                         {"name", term.name(context_.say.language())},
                         {"text", term.text(context_.say.language())}});
    return {{"terms", std::move(terms)}};
}

Json Catalog::scenarios() {
    const std::string& language = context_.say.language();
    if (scenarios_.empty()) {
        const auto go_on = context_.working(msg("Loading the library…"));
        for (const LibraryEntry& entry : list_library(library_folder()))
            if (auto loaded = scenario::load_file(entry.path); go_on() && loaded)
                scenarios_.push_back(std::move(*loaded));
        std::ranges::stable_sort(scenarios_, {}, [](const scenario::Scenario& one) {
            return scene::rank_of_group(one.group);
        });
    }
    Json cards = Json::array();
    for (const scenario::Scenario& one : scenarios_)
        cards.push_back({{"id", one.id},
                         {"title", one.title.in(language)},
                         {"summary", one.summary.in(language)},
                         {"group", scene::name_of_group(one.group, language)}});
    return {{"scenarios", std::move(cards)}};
}

Reply Catalog::answers(const Json& request) {
    if (request.contains("text")) {
        auto read = lesson::Progress::from_json(request.at("text").get<std::string>());
        if (!read) return std::unexpected(read.error());
        progress_ = std::move(*read);
    }
    if (request.contains("saved")) {
        const std::string text = request.at("saved");
        if (!lesson::is_answer_file(text)) return Json::object();
        auto merged = lesson::with_saved_answers(progress_, text, context_.say.language());
        if (!merged) return std::unexpected(merged.error());
        progress_ = std::move(*merged);
    }
    if (request.value("startsAfresh", false)) progress_ = {.track = progress_.track};
    progress_.name = request.value("name", progress_.name);
    progress_.student = request.value("student", progress_.student);
    progress_.track = request.value("track", progress_.track);
    return Json{{"text", progress_.to_json()}};
}

std::string Catalog::note(const lesson::LessonPlayer& player) {
    progress_.note(player);
    return progress_.to_json();
}

}  // namespace brokerscope::sim::web
