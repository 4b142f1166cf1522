#include "sim/pages/sandbox_page.h"

#include "sim/pages/page_json.h"
#include "sim/screen/sandbox/model/saved_sandbox.h"
#include "sim/screen/sandbox/model/script_json.h"
#include "sim/screen/sandbox/screen/screen.h"

#include <algorithm>

namespace brokerscope::sim::web {

namespace {

class SandboxPage final : public Page {
public:
    explicit SandboxPage(const Context& context) : context_(context) {}

    sandbox::Screen& built() { return built_; }

    Frame frame(double seconds, scene::Size size, double /*bar_width*/) override {
        built_.set_preferences({.reduces_motion = context_.reduces_motion,
                                .is_slide = context_.is_slide,
                                .follows_story = true});
        // An answer blocks the page for a moment, so its callout gets a frame first.
        if (std::exchange(is_drawn_, true)) answer();
        built_.advance(seconds);
        Frame frame{.is_moving = built_.status().is_moving};
        frame.panes.push_back(
            {.list = built_.frame(*context_.theme, context_.say.language(), size,
                                  size.width < narrow_width && !context_.is_slide)});
        frame.state["isAiming"] = built_.status().is_aiming;
        return frame;
    }

    Reply command(std::string_view name, const Json& request) override {
        if (name == "press") return press(request.at("entity"), request.value("across", 0.5));
        if (name == "document") return as_document({{"opens", "edit"}});
        if (name == "settings") {
            built_.edit_settings(action_of(request), context_.say.language());
            return Json{{"page", page_json(built_.settings_page(context_.say.language()))}};
        }
        if (name == "enter" && asks_for_value_)
            built_.set_value(request.at("text"));
        else if (name == "enter")
            built_.set_key(request.at("text"));
        else if (name != "look")
            return unknown_command(name);
        return Json::object();
    }

    Json place() override {
        const sandbox::Sandbox& model = built_.sandbox();
        return {{"sandbox", sandbox::script_text(model.script())},
                {"at", model.now().ns},
                {"live", model.live().ns},
                {"shows", built_.shown()},
                {"isUntouched", sandbox::is_untouched(model.script())}};
    }

private:
    Json press(const std::string& entity, double across) {
        const sandbox::Request request = built_.press(entity, across);
        is_drawn_ = false;
        asks_for_value_ = request == sandbox::Request::ask_for_value;
        switch (request) {
            case sandbox::Request::save:
                return {{"download", {{"name", "sandbox.yaml"}, {"text", built_.saved_text()}}}};
            case sandbox::Request::ask_for_key:
                return {
                    {"ask",
                     {{"label", context_.say("Key of the records that you send (empty for none):")},
                      {"text", built_.state().key}}}};
            case sandbox::Request::ask_for_value:
                return {
                    {"ask",
                     {{"label",
                       context_.say("Value of the records that you send (empty for a number):")},
                      {"text", built_.state().value}}}};
            case sandbox::Request::list_problems: {
                Json reply = as_document(Json::object());
                reply["go"]["check"] = built_.focus().value_or(sandbox::Focus{}).check;
                return reply;
            }
            case sandbox::Request::search: search(); break;
            case sandbox::Request::choose: return menu();
            case sandbox::Request::learn: return {{"learns", true}};
            case sandbox::Request::stop_work:
            case sandbox::Request::none: break;
        }
        // A press can be canceled, and a frame cannot.
        if (built_.state().shows_whole_answer()) answer();
        return Json::object();
    }

    void answer() {
        const auto inquiry = built_.take_inquiry(context_.say.language());
        if (!inquiry) return;
        const std::function<bool()> go_on =
            inquiry->is_asked ? context_.working(msg("Rerunning to find the cause…"))
                              : [] { return true; };
        built_.show_answer(*inquiry, sandbox::answer_to(*inquiry, go_on));
    }

    Json menu() {
        const sandbox::Menu offered = built_.menu(context_.say.language());
        Json entries = Json::array();
        for (const auto& [entity, text] : offered.entries)
            entries.push_back({{"text", text}, {"request", {{"do", "press"}, {"entity", entity}}}});
        return {{"choose", {{"title", offered.title}, {"entries", std::move(entries)}}}};
    }

    /// The run so far, as a recording with all its tools.
    Json as_document(Json reply) {
        reply["go"] = {{"text", built_.scenario_text()}, {"at", built_.status().now.ns}};
        return reply;
    }

    void search() {
        const auto report = [&](std::uint64_t done, std::uint64_t total) {
            context_.host.on_progress(
                static_cast<double>(done) / static_cast<double>(total),
                context_.say("Searching for a fault that does harm: {} runs so far", done));
            return true;
        };
        built_.end_search(sandbox::break_it(built_.sandbox().deployment().setup(), report));
    }

    const Context& context_;
    sandbox::Screen built_;
    bool asks_for_value_ = false;  ///< else the text that is entered is the key
    bool is_drawn_ = false;        ///< since the last press
};

}  // namespace

std::unique_ptr<Page> open_saved_sandbox(std::string_view file, const Context& context) {
    auto saved = sandbox::parse_saved(file);
    if (!saved) return nullptr;
    auto page = std::make_unique<SandboxPage>(context);
    page->built().open(std::move(saved->script), saved->now, saved->live);
    return page;
}

Result<std::unique_ptr<Page>> open_sandbox(const Json& place, const Context& context) {
    auto page = std::make_unique<SandboxPage>(context);
    const std::string text = place.at("sandbox");
    if (text.empty()) return page;
    if (sandbox::is_later_script(text))
        return std::unexpected(context.say(
            "This sandbox link is from a newer Brokerscope. Reload the page, or open the link on "
            "the site that made it."));
    auto script = sandbox::parse_script(text);
    const core::Instant now{place.value("at", sandbox::Sandbox::opening.ns)};
    const core::Instant live = std::max(now, core::Instant{place.value("live", now.ns)});
    if (!script || now.ns < 0 || live > sandbox::time_max)
        return std::unexpected(
            context.say("This sandbox link is damaged, or exceeds the sandbox's limits."));
    page->built().open(std::move(*script), now, live);
    page->built().show_again(place.value("shows", ""));
    return page;
}

}  // namespace brokerscope::sim::web
