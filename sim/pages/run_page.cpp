#include "sim/pages/run_page.h"

#include "sim/pages/document_commands.h"
#include "sim/pages/inspection_tabs.h"
#include "sim/pages/page_json.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/load.h"
#include "sim/screen/document/text_edits.h"
#include "sim/screen/files/opening.h"
#include "sim/screen/results/differences_page.h"
#include "sim/screen/results/explanation_page.h"
#include "sim/screen/results/problems_page.h"
#include "sim/session/sandbox_run.h"
#include "sim/session/stored_run.h"
#include "sim/tell/report/report_text.h"

namespace brokerscope::sim::web {

namespace {

class RunPage final : public Page {
public:
    RunPage(RecordingPtr recording, Source source, const Context& context)
        : context_(context),
          source_(std::move(source)),
          screen_(std::move(recording), context),
          document_(screen_, context),
          tabs_(screen_, context) {
        screen_.viewer().set_document(true);
        if (!source_.text.empty())
            screen_.branches().set_document(
                {source_.path, source_.text, screen_.recording()->scenario().variant});
    }

    RunScreen& screen() { return screen_; }

    void open_first_problem() {
        choose(problems().list().empty() ? std::nullopt : std::optional(0U));
        if (!problems().chosen()) screen_.playhead().seek(problems().opening());
    }

    void open_problem(const std::string& check, const std::string& record) {
        for (std::size_t i = 0; i < problems().list().size(); ++i)
            if (std::ranges::count(problems().list()[i].checks, check) > 0)
                return choose(i, record);
    }

    Frame frame(double seconds, scene::Size size, double bar_width) override {
        Reel& playhead = screen_.playhead();
        playhead.advance(seconds);
        if (Reel* beside = screen_.beside())
            beside->follow(playhead,
                           beside->position_at(playhead.at_end() ? beside->recording().end()
                                                                 : playhead.time()));
        tabs_.mark_stage();
        // Tracks take height that a small window or a second stage needs.
        constexpr double roomy = 564;
        const RunDocument* document = screen_.branches().current().document.get();
        Frame frame =
            screen_.frame(size, bar_width,
                          {.has_tracks = !context_.is_slide && screen_.beside() == nullptr &&
                                         size.height + bar_height_ >= roomy,
                           .may_move_ends = !context_.is_slide && document != nullptr &&
                                            document->subject == nullptr,
                           .may_scroll = !context_.is_slide && bar_width < narrow_width});
        bar_height_ = frame.timeline.front().list.size.height;
        if (context_.is_slide) return frame;
        tabs_.add_to(frame.state, seconds);
        const std::optional<std::size_t> step = problems().step_at(playhead.position().event);
        if (std::exchange(shown_step_, step) != step || has_changed_)
            frame.state["problems"] = page_json(problems_page());
        if (std::exchange(has_changed_, false)) frame.state["run"] = description();
        return frame;
    }

    Reply command(std::string_view name, const Json& request) override {
        if (name == "explain")
            return page_json(ui::explanation_page(
                *screen_.recording(), request.value("value", ""), variants(),
                context_.say.language(), context_.working(msg("Rerunning to find the cause…"))));
        if (tabs_.command(name, request)) return Json::object();
        if (name == "look") list_problems_anew();
        if (problems_ && problems_->recording() == screen_.recording())
            document_.search_from(problems_->checks());
        if (on_problems(name, request)) {
            has_changed_ = true;
            return Json::object();
        }
        const RecordingPtr before = screen_.recording();
        // Another length of a fault moves the problem, and the cursor goes with it.
        const bool follows =
            name == "drop" && problems().is_shown_at(screen_.playhead().position().event);
        std::optional<Reply> reply = document_.command(name, request);
        if (!reply) reply = screen_.command(name, request);
        if ((follows || name == "minimize" || name == "leave-view") &&
            screen_.recording() != before)
            open_first_problem();
        if (screen_.recording() != before) screen_.compare_with(nullptr, {}, {});
        has_changed_ |= name == "look" || screen_.recording() != before;
        return reply.value_or(unknown_command(name));
    }

    Json place() override {
        const Recording& run = *screen_.recording();
        const core::Instant time = screen_.playhead().time();
        // What real clients did is in the trace alone.
        if (run.was_served()) return {{"file", source_.path}};
        Json place{{"at", time.ns}, {"shows", shown()}};
        const RunDocument* document = screen_.branches().current().document.get();
        std::string variant = run.scenario().variant;
        if (source_.text.empty() || screen_.branches().can_undo()) {
            place["text"] = document_.portable_text();
            place["isChanged"] = screen_.branches().can_undo();
            variant = portable_variant(document, run);
        } else {
            place[source_.id.empty() ? "text" : "scenario"] =
                source_.id.empty() ? source_.text : source_.id;
        }
        if (!variant.empty()) place["variant"] = variant;
        if (const Reel* beside = screen_.beside()) {
            place["beside"] = beside->recording().save();
            place["title"] = screen_.titles()[0];
            place["besideTitle"] = screen_.titles()[1];
        }
        if (document == nullptr || document->subject == nullptr) return place;
        const RunDocument& own = *document->subject;
        place["subject"] = portable_text(own);
        if (place["subject"] == own.text) place["subjectVariant"] = own.variant;
        return place;
    }

    /// The problem, the tab and the picture that `shown` has listed.
    void show_again(const std::string& words) {
        const auto problem =
            scenario::parse_integer(word_in(words, "problem")).and_then([&](std::int64_t id) {
                return problems().find(static_cast<std::size_t>(id));
            });
        if (problem && !context_.is_slide) choose(problem, word_in(words, "about"));
        if (!context_.is_slide) tabs_.show_again(words);
        screen_.viewer().show_again(words);
        screen_.axis().set_halvings(scenario::parse_integer(word_in(words, "axis")).value_or(0));
    }

    /// The editor opens with this text, which has a mistake.
    void set_draft(std::string text) { draft_ = std::move(text); }

private:
    std::string shown() {
        std::string words = screen_.viewer().shown() + tabs_.shown();
        words += fmt::format(" event={} axis={}", screen_.playhead().position().event.value,
                             screen_.axis().halvings());
        if (const std::optional<std::size_t> chosen = problems().chosen_id())
            words += fmt::format(" problem={} about={}", *chosen, problems().record());
        return words;
    }

    Problems& problems() {
        const RecordingPtr& run = screen_.recording();
        if (problems_ && problems_->recording() == run) return *problems_;
        const bool is_whole = !ui::is_truncated(*run);
        return problems_.emplace(run, is_whole ? list_problems(*run, context_.say.language())
                                               : std::vector<ListedProblem>{});
    }

    /// In another language, the same problem stays open.
    void list_problems_anew() {
        const std::optional<std::size_t> id = problems().chosen_id();
        const std::string record = problems().record();
        problems_.reset();
        if (const auto place = id ? problems().find(*id) : std::nullopt)
            problems().choose(place, record);
    }

    /// False: the command is not the Problems panel's.
    bool on_problems(std::string_view name, const Json& request) {
        const trace::EventId now = screen_.playhead().position().event;
        if (name == "press") {
            const std::string entity = request.at("entity");
            if (entity == "button:cancel" && screen_.beside() != nullptr &&
                !screen_.viewer().is_aiming()) {
                screen_.compare_with(nullptr, {}, {});
                return true;
            }
            return !context_.is_slide && !screen_.viewer().is_aiming() &&
                   problems().choose_by(entity, {}, now);
        }
        if (name == "diagnose") {
            diagnose_chosen();
            return true;
        }
        const std::optional<ui::Action> action = action_in(name, request);
        return action && perform(*action);
    }

    bool perform(const ui::Action& action) {
        const std::uint64_t number = action.number();
        const bool is_listed = !action.value.empty() && number < problems().list().size();
        switch (action.verb) {
            case ui::Verb::open_problem:
                choose(is_listed ? std::optional<std::size_t>(number) : std::nullopt);
                break;
            case ui::Verb::go_to_step:
                stage_problem();
                screen_.playhead().seek(trace::EventId{number});
                break;
            case ui::Verb::apply_fix: run_fix(false); break;
            case ui::Verb::compare_fix: run_fix(true); break;
            case ui::Verb::play_from_start:
                screen_.playhead().to_start();
                screen_.playhead().play();
                break;
            default: return false;
        }
        return true;
    }

    ui::Block problems_page() {
        const RecordingPtr& run = screen_.recording();
        return ui::problems_page(*run, ui::is_truncated(*run) ? nullptr : &problems(),
                                 {.now = screen_.playhead().position().event,
                                  .is_original = !screen_.branches().can_undo(),
                                  .applied = fixed_.first == run ? fixed_.second : ""},
                                 context_.say);
    }

    void stage_problem() {
        screen_.viewer().restage(problems().chosen() ? problems().staging() : stage::Options{});
        screen_.playhead().set_landmarks(problems().landmarks());
    }

    void choose(std::optional<std::size_t> problem, const std::string& record = {}) {
        problems().choose(problem, record);
        stage_problem();
        if (problem) screen_.playhead().seek(problems().event());
    }

    void diagnose_chosen() {
        const std::optional<std::size_t> chosen = problems().chosen();
        if (!chosen || problems().diagnosis() != nullptr) return;
        const bool is_there = screen_.playhead().position().event == problems().event();
        const auto go_on = [&](int done) {
            context_.host.on_progress(
                -1, context_.say("Looking for the cause and a fix: rerun {}", done));
            return true;
        };
        problems().set_diagnosis(
            diagnose(*screen_.recording(), problems().list()[*chosen],
                     {.variants = variants(), .record = problems().record(), .go_on = go_on}));
        if (is_there) choose(chosen, problems().record());
    }

    void run_fix(bool compares) {
        const Diagnosis* diagnosis = problems().diagnosis();
        if (diagnosis == nullptr || !diagnosis->fix) return;
        const TestedFix& fix = *diagnosis->fix;
        const RecordingPtr fixed =
            run_with_fix(*screen_.recording(), fix, context_.working(msg("Simulating…")));
        const core::Instant start = problems().replay_start();
        std::vector<core::Instant> landmarks = problems().landmarks();
        stage_problem();
        screen_.compare_with(compares ? fixed : nullptr, context_.say("As it is"), fix.name);
        if (!compares) {
            fixed_ = {fixed, diagnosis->result};
            const std::optional<RunDocument> whole = document_.whole();
            screen_.rewrite(
                fixed,
                whole ? with_fix(*whole, fix.settings, *fixed) : RunDocument{.text = fixed->save()},
                fix.name);
        }
        screen_.playhead().seek(start);
        screen_.playhead().set_landmarks(std::move(landmarks));
        screen_.playhead().play();
    }

    std::vector<scenario::Scenario> variants() {
        const auto& document = screen_.branches().current().document;
        if (document == nullptr) return {};
        return other_variants(*document, *screen_.recording());
    }

    Json description() {
        const Recording& run = *screen_.recording();
        const scenario::Scenario& story = run.scenario();
        const std::string& language = context_.say.language();
        Json variants = Json::array();
        if (!source_.text.empty() &&
            (!screen_.branches().can_undo() || has_key(document_.portable_text(), "variants")))
            for (const scenario::VariantInfo& one : story.variants)
                variants.push_back({{"id", one.name},
                                    {"title", ui::variant_title(story, one.name, context_.say)}});
        const auto& document = screen_.branches().current().document;
        return {{"isUndiagnosed", problems().chosen() && problems().diagnosis() == nullptr},
                {"text", document != nullptr ? Json(document->text) : Json()},
                {"draft", std::exchange(draft_, {})},
                {"isView", document != nullptr && document->subject != nullptr},
                {"isChanged", screen_.branches().can_undo()},
                {"isSandbox", is_sandbox(story)},
                {"canRerun", !run.was_served()},
                {"isComparing", screen_.beside() != nullptr},
                {"title", story.title.by_language.empty() ? story.id : story.title.in(language)},
                {"variant", story.variant},
                {"variants", std::move(variants)},
                {"notice", run.notice()},
                {"hash", fmt::format("{:016x}", run.hash())},
                // The cluster's own checks cannot see what a crash test has found.
                {"verdict", run.program() != nullptr ? "failed" : to_string(run.report().verdict)},
                {"report", to_text(run.report(), language, false, true)}};
    }

    const Context& context_;
    Source source_;
    RunScreen screen_;
    DocumentCommands document_;
    InspectionTabs tabs_;
    std::optional<Problems> problems_;
    std::pair<RecordingPtr, std::string> fixed_;  // the latest run with a fix, and its result
    std::string draft_;
    double bar_height_ = scene::timeline_height;  // the stage has what it has left
    std::optional<std::size_t> shown_step_;
    bool has_changed_ = true;
};

}  // namespace

Result<std::unique_ptr<Page>> open_run(const Source& source, const Json& place,
                                       const Context& context) {
    const std::optional<Continuation> from = parse_continuation(source.text);
    Source own = source;
    if (from) own.text = from->text;
    auto story = scenario::load(own.text, own.path, {.variant = place.value("variant", "")});
    std::string draft;
    if (const auto empty =
            story ? std::nullopt : stand_in_for(own.path, own.text, context.say.language());
        empty && place.contains("file")) {
        draft = std::exchange(own.text, *empty);
        story = scenario::load(own.text, own.path);
    }
    if (!story) return std::unexpected(message_of(story.error(), context));
    RecordingPtr made = Recording::make(std::move(*story), {}, context.working(msg("Simulating…")));
    if (!made->complaint().empty()) return std::unexpected(made->complaint());
    auto page = std::make_unique<RunPage>(std::move(made), own, context);
    page->set_draft(std::move(draft));
    if (place.contains("subject"))
        page->screen().branches().set_document(as_view_of(
            {.text = place.at("subject"), .variant = place.value("subjectVariant", "")}, own.text));
    if (place.contains("beside")) {
        auto other = scenario::load(place.at("beside").get<std::string>(), own.path);
        if (!other) return std::unexpected(message_of(other.error(), context));
        page->screen().compare_with(
            Recording::make(*std::move(other), {}, context.working(msg("Simulating…"))),
            place.value("title", ""), place.value("besideTitle", ""));
    }
    if (place.contains("shows")) page->show_again(place.at("shows"));
    // Several events can have one time.
    const auto event = scenario::parse_integer(word_in(place.value("shows", ""), "event"));
    const Continuation moment{
        .time = core::Instant{place.value("at", std::int64_t{0})},
        .event = event ? trace::EventId{static_cast<std::uint64_t>(*event)} : trace::no_event};
    if (from || place.contains("at") || context.is_slide)
        page->screen().viewer().resume(page->screen().playhead(), from.value_or(moment));
    else
        page->open_first_problem();
    if (place.contains("check")) page->open_problem(place.at("check"), place.value("about", ""));
    return page;
}

Result<std::unique_ptr<Page>> open_trace(const std::string& path, const Context& context) {
    auto stored = sim::open_run(path);
    if (!stored) return std::unexpected(without_scratch(stored.error(), context));
    auto page =
        std::make_unique<RunPage>(Recording::of(std::move(*stored)), Source{.path = path}, context);
    page->open_first_problem();
    return page;
}

}  // namespace brokerscope::sim::web
