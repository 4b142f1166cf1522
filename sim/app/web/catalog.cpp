#include "sim/app/web/catalog.h"

#include "sim/session/library.h"
#include "sim/tell/scene/library_groups.h"

#include <algorithm>

namespace brokerscope::sim::web {

const lesson::Library& Catalog::library() {
    if (library_) return *library_;
    context_.working({"Loading the course…", "正在加载课程…"})();
    library_ = lesson::load_library(library_folder());
    if (!context_.host.course.empty()) lesson::add_own(*library_, context_.host.course);
    return *library_;
}

Result<const lesson::Lesson*> Catalog::find(const std::string& id) {
    if (const lesson::Lesson* found = library().find(id)) return found;
    return std::unexpected(
        context_.say({"This site has no lesson \"{}\".", "本站没有课程“{}”。"}, id.substr(0, 80)));
}

Json Catalog::course() {
    const std::string& language = context_.language;
    Json modules = Json::array();
    for (const lesson::Module& module : library().course.modules) {
        Json lessons = Json::array();
        for (const auto* ids : {&module.lessons, &module.further})
            for (const std::string& id : *ids)
                if (const lesson::Lesson* one = library().find(id))
                    lessons.push_back({{"id", id},
                                       {"title", one->title.in(language)},
                                       {"question", one->question.in(language)},
                                       {"minutes", one->minutes},
                                       {"isOptional", ids == &module.further},
                                       {"isFinished", progress_.finished(id)}});
        modules.push_back({{"title", module.title.in(language)},
                           {"question", module.question.in(language)},
                           {"lessons", std::move(lessons)}});
    }
    return {{"modules", std::move(modules)}, {"name", progress_.name}};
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
                         {"name", term.name(context_.language)},
                         {"text", term.text(context_.language)}});
    return {{"terms", std::move(terms)}};
}

Json Catalog::scenarios() {
    const std::string& language = context_.language;
    if (scenarios_.empty()) {
        const auto go_on = context_.working({"Loading the library…", "正在加载场景库…"});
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
    progress_.name = request.value("name", progress_.name);
    return Json{{"text", progress_.to_json()}};
}

std::string Catalog::note(const lesson::LessonPlayer& player) {
    lesson::LessonProgress& kept = progress_.lessons[player.lesson().id];
    const std::vector<lesson::StepRecord> before = kept.steps;
    progress_.note(player);
    for (std::size_t i = 0; i < std::min(before.size(), kept.steps.size()); ++i) {
        lesson::StepRecord& now = kept.steps[i];
        if (before[i].right || before[i].reached) {
            now = before[i];
            continue;
        }
        now.hints = std::max(now.hints, before[i].hints);
        now.attempts = std::max(now.attempts, before[i].attempts);
    }
    return progress_.to_json();
}

}  // namespace brokerscope::sim::web
