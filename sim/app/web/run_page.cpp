#include "sim/app/web/run_page.h"

#include "sim/app/web/reports.h"
#include "sim/app/web/viewer.h"
#include "sim/scenario/load.h"
#include "sim/session/stored_run.h"
#include "sim/tell/report/report_text.h"

namespace brokerscope::sim::web {

namespace {

class RunPage final : public Page {
public:
    RunPage(RecordingPtr recording, Source source, const Context& context)
        : context_(context), source_(std::move(source)), viewer_(std::move(recording), context) {}

    Viewer& viewer() { return viewer_; }

    Frame frame(double seconds, scene::Size size, double bar_width) override {
        viewer_.playhead().advance(seconds);
        Frame frame = viewer_.frame(size, bar_width);
        if (std::exchange(has_changed_, false)) frame.state["run"] = description();
        return frame;
    }

    Reply command(std::string_view name, const Json& request) override {
        if (name == "explain")
            return explain_run(*viewer_.recording(), variants(), request, context_);
        const RecordingPtr before = viewer_.recording();
        Reply reply = viewer_.command(name, request).value_or(unknown_command(name));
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

    Json description() const {
        const Recording& run = *viewer_.recording();
        const scenario::Scenario& story = run.scenario();
        const std::string& language = context_.language;
        Json variants = Json::array();
        if (!source_.text.empty() && !viewer_.can_undo())
            for (const scenario::VariantInfo& one : story.variants)
                variants.push_back({{"id", one.name}, {"title", one.title.in(language)}});
        return {{"title", story.title.by_language.empty() ? story.id : story.title.in(language)},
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
        page->viewer().playhead().play();
    return page;
}

Result<std::unique_ptr<Page>> open_trace(const std::string& path, const Context& context) {
    auto stored = sim::open_run(path);
    if (!stored) return std::unexpected(without_scratch(stored.error(), context));
    return std::make_unique<RunPage>(Recording::of(std::move(*stored)), Source{.path = path},
                                     context);
}

}  // namespace brokerscope::sim::web
