#include "sim/pages/lesson_page.h"

#include "sim/lessons/challenge/challenge.h"
#include "sim/lessons/model/written_text.h"
#include "sim/lessons/play/controller.h"
#include "sim/lessons/play/practice.h"
#include "sim/lessons/play/steering.h"
#include "sim/pages/page_json.h"
#include "sim/pages/run_files.h"
#include "sim/pages/run_screen.h"
#include "sim/screen/lesson/chapters.h"
#include "sim/screen/lesson/step_page.h"

#include <algorithm>
#include <array>

namespace brokerscope::sim::web {

namespace {

using lesson::Phase;
using Prepared = std::shared_ptr<const lesson::PreparedLesson>;

class LessonPage final : public Page, private lesson::LessonHost {
public:
    LessonPage(const Prepared& prepared, std::size_t step, std::string text, const Context& context,
               Catalog& catalog)
        : context_(context),
          catalog_(catalog),
          text_(std::move(text)),
          original_(prepared),

          screen_(prepared->runs.front(), context) {
        screen_.viewer().set_rule([this](std::string_view act, std::string_view entity) {
            return lesson::refusal_of(player(), screen_.playhead(), act, entity);
        });
        start(prepared, step);
        if (context.is_slide) become_slide();
    }

    Frame frame(double seconds, scene::Size size, double bar_width) override {
        screen_.playhead().advance(seconds);
        controller_->on_moved();
        if (Reel* beside = screen_.beside())
            beside->follow(screen_.playhead(),
                           lesson::position_beside(player(), screen_.playhead()));
        // A phone needs the height for the answers, also on its side.
        constexpr double low = 240;
        const bool is_phone = size.width < narrow_width || size.height < low;
        const double strip =
            chapters_.empty() || context_.is_slide || is_phone ? 0 : stage::chapter_strip_height;
        size.height -= strip;
        Frame frame =
            screen_.frame(size, bar_width, {.may_move_ends = controller_->may_move_ends()});
        if (!chart_.bars.empty() && (!context_.is_slide || screen_.playhead().at_end())) {
            const double scale = size.width < narrow_width ? 0.75 : 1;
            const scene::Look look{*context_.theme,
                                   context_.say.language(),
                                   {size.width / scale, size.height / scale}};
            frame.panes = {{.scale = scale, .list = scene::figure_chart(chart_, look)}};
        }
        for (Pane& pane : frame.panes) pane.at.y += strip;
        if (strip > 0)
            frame.panes.push_back(
                {.list = stage::chapter_strip(
                     chapters_, {*context_.theme, context_.say.language(), {size.width, strip}})});
        frame.state.update(std::exchange(news_, Json::object()));
        return frame;
    }

    Reply command(std::string_view name, const Json& request) override {
        if (name == "save" && request.at("kind") == "lesson") return download();
        const bool leaves = name == "moment" || name == "document" || name == "save";
        if (leaves && round_ == 0 && player().has_open_question() && !request.contains("isSure"))
            return confirmation_of(request);
        const std::string entity = name == "press" ? request.at("entity") : "";
        if (entity.starts_with(stage::chapter_entity)) {
            const std::string id = entity.substr(stage::chapter_entity.size());
            return Json{
                {"go", {{"lesson", id}, {"step", catalog_.progress().step_reached(id) + 1}}}};
        }
        if (entity == "button:play" && context_.is_slide) {
            play_slide();
        } else if (entity == "button:play" && !player().finished()) {
            controller_->toggle_play();
        } else if (name == "drop") {
            if (const auto moved = screen_.drop())
                controller_->move_end(moved->faults, moved->length);
        } else if (!screen_.viewer().is_aiming() && controller_->press(entity)) {
            return Json::object();
        } else if (auto reply = screen_.command(name, request)) {
            if (name == "look") on_lesson_changed();
            if (leaves && *reply) (**reply)["answers"] = note_revealed();
            // From the takeaway on, the lesson does not follow the student's runs.
            if (!player().finished()) controller_->on_run_changed();
            controller_->on_moved();
            return std::move(*reply);
        } else if (const auto done = change(name, request); !done) {
            return std::unexpected(done.error());
        }
        if (!error_.empty()) return std::unexpected(std::exchange(error_, {}));
        return Json::object();
    }

    std::string slide_warning() override {
        const bool reveals = !shows_changed_run() && round_ == 0 && player().has_open_question();
        return reveals ? context_.say(lesson::reveals_the_answer) : "";
    }

    Json slide_place() override {
        if (shows_changed_run()) return place_of(*screen_.recording(), {});
        news_["answers"] = note_revealed();  // the slide plays to the result
        Json own = place();
        own["step"] = player().pictured_step() + 1;
        return own;
    }

    Json place() override {
        Json place{{"lesson", player().lesson().id}};
        if (!text_.empty()) place["text"] = text_;
        if (player().step() > 0 && !player().finished() && round_ == 0)
            place["step"] = player().step() + 1;
        return place;
    }

private:
    bool shows_changed_run() {
        return player().target().recording != player().own_target().recording;
    }

    Json confirmation_of(Json request) const {
        request["isSure"] = true;
        const Json entry{{"text", context_.say("Continue anyway")}, {"request", request}};
        return {{"choose",
                 {{"title", context_.say(lesson::reveals_the_answer)}, {"entries", {entry}}}}};
    }

    /// The run leaves the lesson, so the student can watch the answer to an open question. Returns
    /// the answer file.
    std::string note_revealed() {
        if (round_ > 0 || !player().has_open_question()) return catalog_.progress().to_json();
        lesson::LessonPlayer peeking = player();
        peeking.pass();
        std::string answers = catalog_.note(peeking);
        player().recall(catalog_.progress().records_of(player().lesson()));
        on_lesson_changed();
        return answers;
    }

    /// Goes to the step's result, and rewinds to where its motion starts.
    void become_slide() {
        if (player().phase() == Phase::asking && !player().lesson().lab) player().pass();
        if (player().phase() == Phase::going) player().go_on();
        controller_->update();
        const lesson::Stop begin = player().target().begin;
        screen_.playhead().seek({begin.event, begin.time});
    }

    void play_slide() {
        Playhead& reel = screen_.playhead();
        const lesson::Target target = player().target();
        if (reel.at_end()) reel.seek({target.begin.event, target.begin.time});
        if (reel.at_end()) reel.to_start();  // the step itself has no motion
        if (reel.playing() || target.open) return reel.toggle();
        reel.play_to({target.stop.event, target.stop.time}, lesson::factor_of(target.pace));
    }

    Result<void> change(std::string_view name, const Json& request) {
        const std::optional<ui::Action> action = action_in(name, request);
        if (!action) return unknown_command(name);
        if (action->verb == ui::Verb::practice && !player().lesson().lab) return practice();
        if (action->verb == ui::Verb::next || action->verb == ui::Verb::skip)
            if (auto ready = prepare_next_step(); !ready) return ready;
        if (input_.perform(*action, *controller_, context_.say.language())) on_lesson_changed();
        return {};
    }

    /// Some lessons compare many long runs, so each is made only when a step needs it.
    Result<void> prepare_next_step() {
        const std::size_t wanted = std::min(player().step() + 2, player().lesson().steps.size());
        if (player().prepared().steps.size() >= wanted || player().phase() == Phase::going)
            return {};
        const auto longer = lesson::prepare_first(wanted, player().prepared(),
                                                  context_.working(msg("Simulating…")));
        if (!longer) return std::unexpected(without_scratch(longer.error(), context_));
        original_ = *longer;
        player().extend(*longer);
        return {};
    }

    void start(const Prepared& prepared, std::size_t step) {
        LessonHost& host = *this;
        controller_ = std::make_unique<lesson::LessonController>(prepared, step, host);
        if (round_ == 0 && !context_.is_slide)
            player().recall(catalog_.progress().records_of(prepared->lesson));
        views_.reset();
        input_ = {};
        controller_->update();
    }

    lesson::LessonPlayer& player() const { return controller_->player(); }

    Result<void> practice() {
        const auto prepared = lesson::practise(*original_, round_ + 1,
                                               context_.working(msg("Preparing the lesson…")));
        if (!prepared) return std::unexpected(prepared.error());
        ++round_;
        start(*prepared, 0);
        return {};
    }

    Json download() const {
        const lesson::Lesson& one = player().lesson();
        return {{"download",
                 {{"name", one.scenario + ".yaml"},
                  {"text", text_.empty() ? lesson::text_of_file(one.path).value_or("") : text_}}}};
    }

    Playhead* playhead() override { return &screen_.playhead(); }

    void show_run(const Run& run, bool forgets) override {
        if (screen_.recording() != run || forgets) screen_.replace(run);
    }

    void add_branch(const Run& run, bool /*is_solution*/) override { show_run(run, true); }

    void start_work(Work work) override {
        std::string words = context_.say("Simulating…");
        work([&](double part, const std::string& latest) {
            if (!latest.empty()) words = latest;
            context_.host.on_progress(part, words);
            return true;
        })();
    }

    /// Work is over before the next command. The page cancels it by restarting the engine.
    void cancel_work() override {}

    void show_error(const scenario::Text& message) override {
        error_ = message.in(context_.say.language());
    }

    /// What the next frame says about the lesson, and what the viewer shows of it.
    void on_lesson_changed() override {
        const std::string& language = context_.say.language();
        const lesson::Library& library = catalog_.library();
        lesson::Screen screen = lesson::screen_of(player(), library.glossary, language);
        if (const auto& views = player().lesson().views_at(player().pictured_step());
            views != views_) {
            views_ = views;
            screen_.viewer().set_view(view_of(views));
        }
        screen_.compare_with(player().target().beside,
                             lesson::title_of_run(player(), false, language),
                             lesson::title_of_run(player(), true, language));
        screen_.set_focus({screen.focus.begin(), screen.focus.end()},
                          {screen.kept.begin(), screen.kept.end()},
                          screen.phase == Phase::told || screen.phase == Phase::finished);
        screen_.viewer().follow(screen.staging);
        screen_.set_future(player().finished() ? Future::shown
                           : screen.tries      ? Future::faults
                                               : Future::hidden);
        input_.follow(player());
        const ui::Block page = ui::step_page(
            screen, {*screen_.recording(), screen_.playhead().view()}, library.glossary, input_,
            {.is_practice = round_ > 0,
             .next = library.next(player().lesson().id, catalog_.progress().track),
             .discussion = context_.theme->name == "projector"
                               ? std::string(player().lesson().discuss.in(language))
                               : std::string()},
            context_.say);
        constexpr std::array phases{"asking", "going", "told", "trying", "finished"};
        Json& json =
            news_["lesson"] = {{"page", page_json(page)},
                               {"title", screen.title},
                               {"step", screen.step},
                               {"phase", phases.at(std::to_underlying(screen.phase))},
                               {"asksToPoint", screen.phase == Phase::asking &&
                                                   screen.kind == lesson::QuestionKind::point},
                               {"hasTimeline", ui::has_timeline(player())},
                               {"takesActions", !screen.allowed.empty()}};
        news_["place"] = place();
        if (const auto& lab = player().lesson().lab) json["student"] = lab->student;
        if (round_ == 0 && !context_.is_slide) news_["answers"] = catalog_.note(player());
        chart_ = std::move(screen.chart);
        chapters_ =
            ui::chapters_around(player().lesson().id, library, catalog_.progress(), language);
    }

    const Context& context_;
    Catalog& catalog_;
    std::string text_;
    Prepared original_;
    std::unique_ptr<lesson::LessonController> controller_;
    RunScreen screen_;
    ui::LessonInput input_;
    std::string error_;
    std::uint64_t round_ = 0;  // of practice; 0: the lesson itself
    std::optional<std::vector<std::string>> views_;
    std::vector<stage::Chapter> chapters_;
    scene::FigureChart chart_;
    Json news_ = Json::object();
};

}  // namespace

Result<std::unique_ptr<Page>> open_lesson(const lesson::Lesson& lesson, const Json& place,
                                          const Context& context, Catalog& catalog,
                                          std::string text) {
    const auto step = std::clamp<std::int64_t>(place.value("step", std::int64_t{1}), 1, 1000);
    const auto prepared = lesson::prepare_first(
        static_cast<std::size_t>(step), {.lesson = lesson::as_taken(lesson, catalog.progress())},
        context.working(msg("Preparing the lesson…")));
    if (!prepared) return std::unexpected(without_scratch(prepared.error(), context));
    return std::make_unique<LessonPage>(*prepared, static_cast<std::size_t>(step - 1),
                                        std::move(text), context, catalog);
}

}  // namespace brokerscope::sim::web
