#include "sim/pages/document_commands.h"

#include "sim/pages/page_json.h"
#include "sim/pages/run_files.h"
#include "sim/screen/document/completion.h"
#include "sim/screen/document/saved_moment.h"
#include "sim/screen/document/settings_form.h"

#include <algorithm>

namespace brokerscope::sim::web {

namespace {

Json form_json(const SettingsForm& form) {
    Json sections = Json::array();
    for (const SettingSection& section : form.sections) {
        Json fields = Json::array();
        for (const SettingField& one : section.fields)
            fields.push_back({{"name", one.name},
                              {"path", one.path},
                              {"value", one.value},
                              {"fallback", one.fallback},
                              {"meaning", one.meaning},
                              {"choices", one.choices}});
        sections.push_back({{"title", section.title},
                            {"removal", section.removal},
                            {"fields", std::move(fields)}});
    }
    return {{"sections", std::move(sections)}, {"omitted", form.omitted}};
}

Json completions_json(const std::string& before, std::string_view language) {
    const Completions found = completions_after(before, language);
    Json choices = Json::array();
    for (const Completions::Choice& one : found.choices)
        choices.push_back({{"text", one.text}, {"help", one.help}, {"fallback", one.fallback}});
    return {{"typed", before.substr(before.size() - found.typed)}, {"choices", std::move(choices)}};
}

}  // namespace

std::optional<RunDocument> DocumentCommands::whole() const {
    const Branch& branch = screen_.branches().current();
    if (branch.document == nullptr) return std::nullopt;
    return with_actions_from(*branch.document, *branch.recording);
}

std::string DocumentCommands::portable_text() const {
    const Branch& branch = screen_.branches().current();
    return sim::portable_text(branch.document.get(), *branch.recording);
}

std::vector<DocumentError> DocumentCommands::rerun(const RunDocument& wanted,
                                                   const std::string& name) {
    auto story = load(wanted, context_.say.language());
    if (!story) return story.error();
    const RecordingPtr made =
        Recording::make(*std::move(story), {}, context_.working(msg("Simulating…")));
    if (!made->complaint().empty()) return {{.message = made->complaint()}};
    screen_.rewrite(made, wanted, name);
    return {};
}

Reply DocumentCommands::rerun_or_refuse(const std::expected<RunDocument, std::string>& wanted,
                                        const std::string& name) {
    if (!wanted) return std::unexpected(without_scratch(wanted.error(), context_));
    const std::vector<DocumentError> errors = rerun(*wanted, name);
    if (!errors.empty()) return std::unexpected(without_scratch(errors.front().message, context_));
    return Json::object();
}

std::optional<Reply> DocumentCommands::on_text(std::string_view name, const Json& request,
                                               RunDocument document) {
    if (name == "settings")
        return form_json(
            settings_form(document, request.value("filter", ""), context_.say.language()));
    if (name == "set") {
        const std::string setting = request.at("setting");
        return rerun_or_refuse(with_setting(document, setting), setting);
    }
    if (name == "add") {
        const auto part = static_cast<NewPart>(std::clamp<int>(request.at("part"), 0, 2));
        return rerun_or_refuse(
            with_new_part(document, part, request.value("name", ""), context_.say.language()),
            fmt::to_string(screen_.branches().all().size()));
    }
    if (name == "leave-view")
        return rerun_or_refuse(document.subject != nullptr ? *document.subject : document, "yours");
    document.text = request.at("text");
    const auto mistakes = [&] {
        return load(document, context_.say.language()).error_or(std::vector<DocumentError>{});
    };
    Json errors = Json::array();
    for (const DocumentError& error : name == "check" ? mistakes() : rerun(document, "edited"))
        errors.push_back({{"line", error.line},
                          {"column", error.column},
                          {"message", without_scratch(error.message, context_)}});
    return Json{{"errors", std::move(errors)}};
}

std::string DocumentCommands::searched_text() const {
    const Branch& branch = screen_.branches().current();
    return branch.recording->was_served()
               ? ""
               : sim::searched_text(branch.document.get(), *branch.recording);
}

void DocumentCommands::start_search() {
    auto started = RunSearch::start(
        *screen_.recording(), screen_.branches().current().document.get(), search_state_.question,
        context_.say.language(), context_.working(msg("Listing the protocol steps…")));
    searched_ = searched_text();
    search_.reset();
    search_state_.report.reset();
    search_state_.is_running = started.has_value();
    search_state_.status = started ? "" : started.error();
    if (started) search_.emplace(*std::move(started));
}

std::optional<Reply> DocumentCommands::on_search(std::string_view name, const Json& request) {
    using ui::Verb;
    ui::SearchState& state = search_state_;
    if (state.question.guarantee.empty())
        state.question.guarantee = usual_guarantee(screen_.recording()->scenario());
    const ui::Action action = action_in(name, request).value_or(ui::Action{});
    if (action.verb == Verb::stop_search || action.verb == Verb::minimize) state.is_running = false;
    if (action.verb == Verb::minimize) return open_minimized(action.number());
    if (action.verb == Verb::start_search || action.verb == Verb::open_search) {
        if (action.verb == Verb::start_search || searched_ != searched_text()) start_search();
    } else if (name == "search-more") {
        if (search_ && state.is_running) {
            search_->advance([] { return true; });
            state.is_running =
                !state.report.emplace(search_->report(context_.say.language())).is_finished;
        }
    } else if (name != "search-page" && action.verb != Verb::stop_search && !state.choose(action)) {
        return std::nullopt;
    }
    const RunDocument* document = screen_.branches().current().document.get();
    state.is_stale = searched_ != searched_text();
    state.shows_minimized = document != nullptr && document->subject != nullptr;
    return Json{{"page", page_json(search_page(state, context_.say))},
                {"isRunning", state.is_running}};
}

Reply DocumentCommands::open_minimized(std::uint64_t seed) {
    if (!search_) return std::unexpected(context_.say("This search has ended. Search again."));
    const auto text = search_->minimized(seed, [&](std::uint64_t runs) {
        context_.host.on_progress(-1, context_.say("Minimizing the run: {} runs so far", runs));
        return true;
    });
    if (!text) return std::unexpected(text.error());
    const RunDocument own = whole().value_or(RunDocument{.text = screen_.recording()->save()});
    return rerun_or_refuse(as_view_of(own, *text), "minimized");
}

std::optional<Reply> DocumentCommands::command(std::string_view name, const Json& request) {
    if (name == "complete") return completions_json(request.at("before"), context_.say.language());
    if (name == "save" && request.at("kind") == "scenario" && !screen_.recording()->was_served()) {
        const Recording& run = *screen_.recording();
        const Position at = screen_.playhead().position();
        const std::string text =
            with_moment(portable_text(), run, at.time, at.event, screen_.viewer().layer_choices());
        return Json{{"download", {{"name", run.scenario().id + ".yaml"}, {"text", text}}}};
    }
    if (name == "prolong" && !screen_.recording()->was_served()) {
        const Position at = screen_.playhead().position();
        const Continuation longer = continuation_of(*screen_.recording(), at.time, at.event);
        return rerun_or_refuse(RunDocument{.text = longer.text}, "longer");
    }
    if (name != "settings" && name != "set" && name != "add" && name != "edit" && name != "check" &&
        name != "leave-view")
        return on_search(name, request);
    auto document = whole();
    if (!document) return std::unexpected(context_.say("A trace cannot be edited."));
    return on_text(name, request, *std::move(document));
}

}  // namespace brokerscope::sim::web
