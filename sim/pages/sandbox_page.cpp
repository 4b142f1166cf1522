#include "sim/pages/sandbox_page.h"

#include "sim/pages/page_json.h"
#include "sim/screen/sandbox/controls/controls.h"
#include "sim/screen/sandbox/model/saved_sandbox.h"
#include "sim/screen/sandbox/model/script_json.h"

#include <algorithm>

namespace brokerscope::sim::web {

namespace {

Json place_of(const sandbox::SavedSandbox& saved) {
    return {{"sandbox", sandbox::script_text(saved.script)},
            {"at", saved.now.ns},
            {"live", saved.live.ns},
            {"isUntouched", sandbox::is_untouched(saved.script)}};
}

class SandboxPage final : public Page {
public:
    explicit SandboxPage(const Context& context) : context_(context) {}

    sandbox::Controls& controls() { return controls_; }

    Frame frame(double seconds, scene::Size size, double bar_width) override {
        controls_.set_preferences({.reduces_motion = context_.reduces_motion,
                                   .is_slide = context_.is_slide,
                                   .follows_story = true});
        // An answer blocks the page for a moment, so its callout gets a frame first.
        if (std::exchange(is_drawn_, true)) answer();
        controls_.advance(seconds);
        const std::string& language = context_.say.language();
        const sandbox::Status status = controls_.status();
        if (size.width < narrow_width && !context_.is_slide)
            size.height = 0;
        else
            size.height = std::max(size.height, 200.0);
        const double width = std::max(bar_width, 240.0);
        Frame frame{.is_moving = status.is_moving};
        frame.panes.push_back({.list = controls_.picture({*context_.theme, language, size}, true)});
        frame.timeline.push_back(
            {.list = stage::draw(
                 controls_.transport(language),
                 {*context_.theme, language, {width, stage::transport_height(width)}})});
        if (context_.is_slide) return frame;
        frame.state["waitsOnStage"] = status.waits_on_stage;
        const Json pages{{"callout", page_json(controls_.callout(language))},
                         {"controls", page_json(controls_.page(language))}};
        if (std::exchange(shown_pages_, pages) != pages) frame.state.update(pages);
        return frame;
    }

    Reply command(std::string_view name, const Json& request) override {
        if (name == "press" || name == "use-control") {
            Json reply = press(request.at(name == "press" ? "entity" : "value"),
                               request.value("across", 0.5));
            if (const auto replaced = controls_.take_replaced())
                reply["replaced"] = place_of(*replaced);
            reply["refusal"] = controls_.refusal(context_.say.language());
            return reply;
        }
        if (name == "drop") return press("button:drop", 0);
        if (name == "document") return as_document({{"opens", "edit"}});
        if (name == "settings") {
            controls_.edit_settings(action_of(request), context_.say.language());
            return Json{{"page", page_json(controls_.settings_page(context_.say.language()))}};
        }
        if (name == "enter" && asks_for_value_)
            controls_.set_value(request.at("text"));
        else if (name == "enter")
            controls_.set_key(request.at("text"));
        else if (name == "look")
            shown_pages_ = {};
        else
            return unknown_command(name);
        return Json::object();
    }

    Json place() override {
        Json place = place_of(controls_.sandbox().saved());
        place["shows"] = controls_.shown();
        const sandbox::ViewState& state = controls_.state();
        if (state.key == sandbox::ViewState{}.key && state.value.empty()) return place;
        place.update({{"key", state.key}, {"value", state.value}, {"isUntouched", false}});
        return place;
    }

private:
    Json press(const std::string& entity, double across) {
        const sandbox::Request request = controls_.press(entity, across);
        is_drawn_ = false;
        asks_for_value_ = request == sandbox::Request::ask_for_value;
        switch (request) {
            case sandbox::Request::save:
                return {{"download",
                         {{"name", "sandbox.yaml"},
                          {"text", saved_text(controls_.sandbox().saved())}}}};
            case sandbox::Request::ask_for_key:
                return {
                    {"ask",
                     {{"label", context_.say("Key of the records that you send (empty for none):")},
                      {"text", controls_.state().key}}}};
            case sandbox::Request::ask_for_value:
                return {
                    {"ask",
                     {{"label",
                       context_.say("Value of the records that you send (empty for a number):")},
                      {"text", controls_.state().value}}}};
            case sandbox::Request::explain: {
                const sandbox::Focus focus = controls_.focus().value_or(sandbox::Focus{});
                Json reply = as_document(Json::object());
                if (focus.check.empty())
                    reply["go"]["shows"] = "tab=inspector follows=" + focus.record;
                else
                    reply["go"].update({{"check", focus.check}, {"about", focus.record}});
                return reply;
            }
            case sandbox::Request::search: search(); break;
            case sandbox::Request::choose: return menu();
            case sandbox::Request::learn: return {{"learns", true}};
            case sandbox::Request::stop_work:
            case sandbox::Request::none: break;
        }
        // A press can be canceled, and a frame cannot.
        if (entity == "button:find-fix") answer();
        return Json::object();
    }

    void answer() {
        const auto inquiry = controls_.take_inquiry(context_.say.language());
        if (!inquiry) return;
        const std::function<bool()> go_on =
            inquiry->is_asked ? context_.working(msg("Rerunning to find the cause…"))
                              : [] { return true; };
        controls_.show_answer(*inquiry, sandbox::answer_to(*inquiry, go_on));
    }

    Json menu() {
        const sandbox::Menu offered = controls_.menu(context_.say.language());
        Json entries = Json::array();
        for (const auto& [entity, text] : offered.entries)
            entries.push_back({{"text", text}, {"request", {{"do", "press"}, {"entity", entity}}}});
        return {{"choose", {{"title", offered.title}, {"entries", std::move(entries)}}}};
    }

    /// The run so far, as a recording with all its tools.
    Json as_document(Json reply) {
        reply["go"] = {{"text", controls_.sandbox().scenario_text()},
                       {"at", controls_.status().now.ns}};
        return reply;
    }

    void search() {
        const auto report = [&](std::uint64_t done, std::uint64_t total) {
            context_.host.on_progress(
                static_cast<double>(done) / static_cast<double>(total),
                context_.say("Searching for a fault that does harm: {} runs so far", done));
            return true;
        };
        controls_.end_search(sandbox::break_it(controls_.sandbox().deployment().setup(), report));
    }

    const Context& context_;
    sandbox::Controls controls_;
    Json shown_pages_;
    bool asks_for_value_ = false;  ///< else the text that is entered is the key
    bool is_drawn_ = false;        ///< since the last press
};

}  // namespace

std::unique_ptr<Page> open_saved_sandbox(std::string_view file, const Context& context) {
    auto saved = sandbox::parse_saved(file);
    if (!saved) return nullptr;
    auto page = std::make_unique<SandboxPage>(context);
    page->controls().open(std::move(saved->script), saved->now, saved->live);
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
    page->controls().open(std::move(*script), now, live);
    page->controls().set_key(place.value("key", sandbox::ViewState{}.key));
    page->controls().set_value(place.value("value", ""));
    page->controls().show_again(place.value("shows", ""));
    return page;
}

}  // namespace brokerscope::sim::web
