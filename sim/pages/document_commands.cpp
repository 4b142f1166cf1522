#include "sim/pages/document_commands.h"

#include "sim/pages/page_json.h"
#include "sim/pages/run_files.h"
#include "sim/scenario/values.h"
#include "sim/screen/document/completion.h"
#include "sim/screen/document/draft_page.h"
#include "sim/screen/document/saved_moment.h"
#include "sim/screen/document/text_edits.h"
#include "sim/screen/results/differences_page.h"

#include <algorithm>

namespace brokerscope::sim::web {

namespace {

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

Reply DocumentCommands::rerun_or_refuse(const RunDocument& wanted, const std::string& name) {
    const std::vector<DocumentError> errors = rerun(wanted, name);
    if (!errors.empty()) return std::unexpected(without_scratch(errors.front().message, context_));
    return Json::object();
}

Json DocumentCommands::settings(const ui::Action& action, RunDocument document) {
    if (action.verb == ui::Verb::none) settings_.refusal.clear();
    if (auto change = change_by(action, document, settings_, context_.say)) {
        const Reply ran = rerun_or_refuse(change->document, change->name);
        if (ran) document = std::move(change->document);
        settings_.refusal = ran.error_or("");
    }
    settings_.refusal = without_scratch(settings_.refusal, context_);
    return {{"page", page_json(settings_page(document, settings_, context_.say))}};
}

Json DocumentCommands::edit(const std::string& text, bool runs, RunDocument document) {
    const bool is_new = std::exchange(document.text, text) != text;
    std::vector<DocumentError> errors =
        runs && is_new
            ? rerun(document, "edited")
            : load(document, context_.say.language()).error_or(std::vector<DocumentError>{});
    Json places = Json::array();
    for (DocumentError& error : errors) {
        error.message = without_scratch(error.message, context_);
        places.push_back(
            {{"line", error.line}, {"column", error.column}, {"message", error.message}});
    }
    const ui::DraftState state{
        .errors = errors, .actions = document.actions, .is_waiting = is_new && !runs};
    return {{"errors", std::move(places)}, {"page", page_json(draft_page(state, context_.say))}};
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
        std::string text = portable_text();
        // A file with a lesson opens as that lesson, which is about the run without the edits.
        if (has_key(text, "lesson"))
            text = with_setting_in_text(text, "lesson=null").value_or(text);
        text = with_moment(text, run, at.time, at.event, screen_.viewer().layer_choices());
        return Json{{"download", {{"name", run.scenario().id + ".yaml"}, {"text", text}}}};
    }
    if (name == "prolong" && !screen_.recording()->was_served()) {
        const Position at = screen_.playhead().position();
        const Continuation longer = continuation_of(*screen_.recording(), at.time, at.event);
        return rerun_or_refuse(prolonged(screen_.branches().current().document.get(), longer.text),
                               "longer");
    }
    if (name != "settings" && name != "edit" && name != "check" && name != "leave-view" &&
        name != "variant" && name != "drop")
        return on_search(name, request);
    auto document = whole();
    if (!document) return std::unexpected(context_.say("A trace cannot be edited."));
    if (name == "settings") return settings(action_of(request), *std::move(document));
    if (name == "drop") {
        const std::optional<MovedEnd> moved = screen_.drop();
        if (!moved || document->subject != nullptr) return Json::object();
        const auto changed = with_fault_length(*std::move(document), moved->faults, moved->length);
        if (!changed) return std::unexpected(without_scratch(changed.error(), context_));
        return rerun_or_refuse(*changed, scenario::to_string(moved->length));
    }
    if (name == "variant") {
        document->variant = request.at("value");
        return rerun_or_refuse(*document, ui::variant_title(screen_.recording()->scenario(),
                                                            document->variant, context_.say));
    }
    if (name == "leave-view")
        return rerun_or_refuse(document->subject != nullptr ? *document->subject : *document,
                               "yours");
    return edit(request.at("text"), name == "edit", *std::move(document));
}

}  // namespace brokerscope::sim::web
