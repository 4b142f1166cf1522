#include "sim/app/web/run_page.h"

#include "sim/app/web/problems_json.h"
#include "sim/app/web/reports.h"
#include "sim/app/web/viewer.h"
#include "sim/scenario/load.h"
#include "sim/session/stored_run.h"
#include "sim/teach/playback/tracks_view.h"
#include "sim/tell/report/report_text.h"

namespace brokerscope::sim::web {

namespace {

class RunPage final : public Page {
public:
    RunPage(RecordingPtr recording, Source source, const Context& context)
        : context_(context), source_(std::move(source)), viewer_(std::move(recording), context) {
        viewer_.make_counts_buttons();
    }

    Viewer& viewer() { return viewer_; }

    void open_first_problem() {
        choose(problems().list().empty() ? std::nullopt : std::optional(0U));
    }

    Frame frame(double seconds, scene::Size size, double bar_width) override {
        Reel& playhead = viewer_.playhead();
        playhead.advance(seconds);
        if (Reel* beside = viewer_.beside())
            beside->seek(playhead.at_end() ? beside->recording().end() : playhead.time());
        // They take height that a small window or a second stage needs.
        constexpr double roomy = 520;
        const bool has_tracks = !context_.is_slide && viewer_.beside() == nullptr &&
                                size.width >= narrow_width && size.height >= roomy;
        if (has_tracks) size.height -= TracksView::height;
        Frame frame = viewer_.frame(size, bar_width);
        if (has_tracks)
            frame.panes.push_back(
                {.at = {0, size.height},
                 .list = tracks_view_.draw(
                     tracks(), playhead,
                     {*context_.theme, context_.language, {size.width, TracksView::height}})});
        if (context_.is_slide) return frame;
        if (const auto step = problems().step_at(playhead.position().event))
            frame.state["step"] = *step;
        if (std::exchange(has_changed_, false)) frame.state["run"] = description();
        return frame;
    }

    Reply command(std::string_view name, const Json& request) override {
        if (name == "explain")
            return explain_run(*viewer_.recording(), variants(), request, context_);
        if (name == "look") {
            problems_.reset();
            tracked_.first.reset();
        }
        if (name == "press" && tracks_view_.press(request.at("entity").get<std::string>(),
                                                  request.value("across", 0.5), viewer_.playhead()))
            return Json::object();
        if (on_problems(name, request)) {
            has_changed_ = true;
            return Json::object();
        }
        const RecordingPtr before = viewer_.recording();
        Reply reply = viewer_.command(name, request).value_or(unknown_command(name));
        if (viewer_.recording() != before) viewer_.compare_with(nullptr, {}, {});
        has_changed_ |= name == "look" || viewer_.recording() != before;
        return reply;
    }

    Json place() override {
        const Recording& run = *viewer_.recording();
        const core::Instant time = viewer_.playhead().time();
        // What real clients did is in the trace alone.
        if (run.was_served()) return {{"file", source_.path}};
        if (source_.text.empty() || viewer_.can_undo()) return place_of(run, time);
        Json place{{"at", time.ns}};
        if (source_.id.empty())
            place["text"] = source_.text;
        else
            place["scenario"] = source_.id;
        if (!run.scenario().variant.empty()) place["variant"] = run.scenario().variant;
        return place;
    }

private:
    const RunTracks& tracks() {
        if (const std::pair wanted(viewer_.recording(), viewer_.zoom()); tracked_ != wanted) {
            tracked_ = wanted;
            tracks_ = tracks_of(*wanted.first, wanted.second, context_.language);
        }
        return tracks_;
    }

    Problems& problems() {
        const RecordingPtr& run = viewer_.recording();
        if (problems_ && problems_->recording() == run) return *problems_;
        // A damaged trace has no verdict.
        const bool is_whole = run->file() == nullptr || !run->file()->damage;
        return problems_.emplace(
            run, is_whole ? list_problems(*run, context_.language) : std::vector<ListedProblem>{});
    }

    /// False: the command is not the Problems panel's.
    bool on_problems(std::string_view name, const Json& request) {
        const trace::EventId now = viewer_.playhead().position().event;
        if (name == "press") {
            const std::string entity = request.at("entity");
            if (entity == "button:cancel" && viewer_.beside() != nullptr && !viewer_.is_aiming()) {
                viewer_.compare_with(nullptr, {}, {});
                return true;
            }
            return !context_.is_slide && !viewer_.is_aiming() &&
                   problems().choose_by(entity, {}, now);
        }
        if (name == "problem") {
            const std::size_t index = request.value("index", problems().list().size());
            choose(index < problems().list().size() ? std::optional(index) : std::nullopt,
                   request.value("record", ""));
        } else if (name == "diagnose") {
            diagnose_chosen();
        } else if (name == "step") {
            stage_problem();
            viewer_.playhead().seek(trace::EventId{request.at("event").get<std::uint64_t>()});
        } else if (name == "fix") {
            run_fix(request.value("compares", false));
        } else {
            return false;
        }
        return true;
    }

    void stage_problem() {
        viewer_.set_staging({});  // or the user's own zoom would stay
        if (problems().chosen()) viewer_.set_staging(problems().staging());
        viewer_.playhead().set_landmarks(problems().landmarks());
    }

    void choose(std::optional<std::size_t> problem, const std::string& record = {}) {
        problems().choose(problem, record);
        stage_problem();
        if (problem) viewer_.playhead().seek(problems().event());
    }

    void diagnose_chosen() {
        const std::optional<std::size_t> chosen = problems().chosen();
        if (!chosen || problems().diagnosis() != nullptr) return;
        const bool is_there = viewer_.playhead().position().event == problems().event();
        const auto go_on = [&](int done) {
            context_.host.on_progress(-1, context_.say({"Looking for the cause and a fix: rerun {}",
                                                        "正在查找原因和修复：第 {} 次重跑"},
                                                       done));
            return true;
        };
        problems().set_diagnosis(
            diagnose(*viewer_.recording(), problems().list()[*chosen],
                     {.variants = variants(), .record = problems().record(), .go_on = go_on}));
        if (is_there) choose(chosen, problems().record());
    }

    void run_fix(bool compares) {
        const Diagnosis* diagnosis = problems().diagnosis();
        if (diagnosis == nullptr || !diagnosis->fix) return;
        const TestedFix& fix = *diagnosis->fix;
        const RecordingPtr fixed =
            run_with_fix(*viewer_.recording(), fix, context_.working({"Simulating…", "正在模拟…"}));
        const core::Instant start = problems().replay_start();
        std::vector<core::Instant> landmarks = problems().landmarks();
        stage_problem();
        viewer_.compare_with(compares ? fixed : nullptr, context_.say({"As it is", "原样"}),
                             fix.name);
        if (!compares) {
            fixed_ = {fixed, fix.result};
            viewer_.branch(fixed, start);
        }
        viewer_.playhead().seek(start);
        viewer_.playhead().set_landmarks(std::move(landmarks));
        viewer_.playhead().play();
    }

    /// The other forms of the file. They say nothing about a run with the user's actions.
    std::vector<scenario::Scenario> variants() const {
        const scenario::Scenario& story = viewer_.recording()->scenario();
        std::vector<scenario::Scenario> others;
        if (source_.text.empty() || viewer_.can_undo()) return others;
        const auto add = [&](const std::string& name) {
            if (name == story.variant) return;
            if (auto other = scenario::load(source_.text, source_.path, {.variant = name}))
                others.push_back(std::move(*other));
        };
        add("");
        for (const scenario::VariantInfo& variant : story.variants) add(variant.name);
        return others;
    }

    Json description() {
        const Recording& run = *viewer_.recording();
        const scenario::Scenario& story = run.scenario();
        const std::string& language = context_.language;
        Json variants = Json::array();
        if (!source_.text.empty() && !viewer_.can_undo())
            for (const scenario::VariantInfo& one : story.variants)
                variants.push_back({{"id", one.name}, {"title", one.title.in(language)}});
        Json listed = problems_json(problems(), language);
        if (fixed_.first == viewer_.recording()) listed["applied"] = fixed_.second;
        return {{"problems", std::move(listed)},
                {"isComparing", viewer_.beside() != nullptr},
                {"title", story.title.by_language.empty() ? story.id : story.title.in(language)},
                {"summary", story.summary.in(language)},
                {"variant", story.variant},
                {"variants", std::move(variants)},
                {"notice", run.notice()},
                {"hash", fmt::format("{:016x}", run.hash())},
                {"verdict", to_string(run.report().verdict)},
                {"report", to_text(run.report(), language, false, false)}};
    }

    const Context& context_;
    Source source_;
    Viewer viewer_;
    std::optional<Problems> problems_;
    std::pair<RecordingPtr, std::string> tracked_;  // the run and the zoom that `tracks_` is for
    RunTracks tracks_;
    TracksView tracks_view_;
    std::pair<RecordingPtr, std::string> fixed_;  // the latest run with a fix, and its result
    bool has_changed_ = true;
};

}  // namespace

Result<std::unique_ptr<Page>> open_run(const Source& source, const Json& place,
                                       const Context& context) {
    auto story = scenario::load(source.text, source.path, {.variant = place.value("variant", "")});
    if (!story) return std::unexpected(message_of(story.error(), context));
    RecordingPtr made =
        Recording::make(std::move(*story), {}, context.working({"Simulating…", "正在模拟…"}));
    if (!made->complaint().empty()) return std::unexpected(made->complaint());
    auto page = std::make_unique<RunPage>(std::move(made), source, context);
    if (const core::Instant at{place.value("at", std::int64_t{0})}; at.ns > 0 || context.is_slide)
        page->viewer().playhead().seek(at);
    else
        page->open_first_problem();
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
