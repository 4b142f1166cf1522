#include "sim/pages/catalog.h"

#include "sim/lessons/play/merged_answers.h"
#include "sim/pages/page_json.h"
#include "sim/screen/course/glossary_page.h"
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

Json Catalog::course(const Json& request) {
    const ui::Action action = action_of(request);
    if (action.verb == ui::Verb::none) course_.perform({ui::Verb::find}, progress_);
    Json reply;
    if (course_.perform(action, progress_) && action.verb != ui::Verb::find)
        reply["answers"] = progress_.to_json();
    reply["page"] = page_json(course_.describe(library(), progress_, context_.say));
    return reply;
}

Json Catalog::glossary(const Json& request) {
    return {{"page", page_json(ui::glossary_page(library().glossary, action_of(request).value, {},
                                                 context_.say))}};
}

Reply Catalog::term(const std::string& id) {
    const lesson::Term* found = library().glossary.find(id);
    if (found == nullptr) return std::unexpected(context_.say("Nothing matches your search."));
    const std::string& language = context_.say.language();
    return Json{{"tell", {{"title", found->name(language)}, {"text", found->text(language)}}}};
}

Json Catalog::scenarios(const Json& request) {
    if (!scenarios_.has_cards())
        scenarios_.set_cards(ui::read_library_cards(context_.working(msg("Loading the library…"))));
    scenarios_.perform(action_of(request));
    const auto recent = request.value("recent", std::vector<std::string>{});
    return {{"page", page_json(scenarios_.describe(library().glossary, recent, context_.say))}};
}

Json Catalog::audit(const Json& request) {
    const auto files_in = [&](const char* key) {
        ui::AuditPage::Files files;
        for (const Json& file : request.value(key, Json::array()))
            files.push_back({file.at("name"), file.at("text")});
        return files;
    };
    if (request.contains("files")) audit_.set_files(files_in("files"));
    for (config_files::Source& file : files_in("added"))
        audit_.add_file(std::move(file), context_.say);
    const ui::Action action = action_of(request);
    audit_.perform(action, context_.say);
    if (action.verb == ui::Verb::start_search)
        audit_.finish(audit_.start(1, context_.say)([&](double done, std::uint64_t runs) {
            context_.host.on_progress(done, context_.say("Auditing: {} runs so far", runs));
            return true;
        }));
    Json reply{{"page", page_json(audit_.describe(std::nullopt, context_.say))}};
    if (!request.contains("files") || request.contains("added") ||
        action.verb == ui::Verb::paste_file || action.verb == ui::Verb::remove_file ||
        action.verb == ui::Verb::restore_file) {
        Json& files = reply["files"] = Json::array();
        for (const config_files::Source& file : audit_.files())
            files.push_back({{"name", file.path}, {"text", file.bytes}});
    }
    const ui::AuditPage::Report* report = audit_.report();
    if (report != nullptr && action.verb == ui::Verb::save_report)
        reply["download"] = {{"name", "audit.html"}, {"text", report->html}};
    if (report != nullptr && action.verb == ui::Verb::watch &&
        action.number() < report->replays.size()) {
        const audit::Replay& replay = report->replays[action.number()];
        reply["go"] = {{"text", replay.text}, {"check", replay.check}};
    }
    return reply;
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
    progress_.student = request.value("student", progress_.student);
    return Json{{"text", progress_.to_json()}, {"name", progress_.name}};
}

std::string Catalog::note(const lesson::LessonPlayer& player) {
    progress_.note(player);
    return progress_.to_json();
}

}  // namespace brokerscope::sim::web
