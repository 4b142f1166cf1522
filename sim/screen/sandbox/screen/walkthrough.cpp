// An explanation as pages, each of which moves the board to its moment. See screen.h.

#include "sim/screen/sandbox/screen/callout.h"
#include "sim/screen/sandbox/screen/screen.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

Request Screen::start_walkthrough() {
    auto about = focus();
    if (!about || sandbox_.is_catching_up() || std::holds_alternative<Walkthrough>(state_.subject))
        return Request::none;
    const Harm* harm = shown_harm();
    const auto record =
        harm != nullptr ? sandbox_.run().ledger().place_of(harm->record) : state_.shown_record();
    state_.subject =
        Walkthrough{std::move(*about), record.value_or(0), state_.shown_harm(), sandbox_.now()};
    state_.is_playing = false;
    return Request::explain;
}

void Screen::show_story(const RecordStory& story, std::string_view language) {
    auto* walk = std::get_if<Walkthrough>(&state_.subject);
    if (walk == nullptr || !walk->pages.empty()) return;
    // The texts are made now, because at an earlier moment the ledger lacks the later records.
    scene::DrawList unused;
    const Pad pad(unused, scene::light_theme(), language, sandbox_, state_);
    fill(*walk, story, record_callout(pad).value_or(Callout{}), pad);
}

bool Screen::turn_page(std::string_view id) {
    auto* walk = std::get_if<Walkthrough>(&state_.subject);
    if (walk == nullptr || walk->pages.empty()) return false;
    if (id == "dismiss" || (id == "cancel" && !state_.tool)) {
        sandbox_.seek(std::max(walk->asked, sandbox_.now()));
        forget_subject();
        return true;
    }
    if (id != "forward" && id != "back") return false;
    if (id == "forward" && walk->page + 1 < walk->pages.size()) ++walk->page;
    if (id == "back" && walk->page > 0) --walk->page;
    state_.is_playing = false;
    sandbox_.seek(walk->pages[walk->page].time);
    noticed_ = sandbox_.now();
    return true;
}

void fill(Walkthrough& walk, const RecordStory& story, Callout summary, const Marks& pad) {
    walk.headline = std::move(summary.headline);
    const auto add = [&](core::Instant time, const std::string& text) {
        walk.pages.push_back({time, text});
    };
    add(walk.asked, story.cause.empty() ? summary.detail : pad.say("Cause: {}", story.cause));
    for (const RecordStory::Event& event : story.events) {
        if (event.time > walk.asked) continue;
        // The board cannot stop between two events of one instant.
        if (walk.pages.size() > 1 && walk.pages.back().time == event.time)
            walk.pages.back().text += pad.say(" {}", event.text);
        else
            add(event.time,
                pad.say("{:.3f} s: {}", static_cast<double>(event.time.ns) / 1e9, event.text));
    }
    add(walk.asked, story.fix.empty() ? summary.detail : pad.say("Fix: {}", story.fix));
}

Callout page_of(const Walkthrough& walk, const Marks& pad) {
    if (walk.pages.empty()) return {pad.say("Rerunning to find the cause…"), ""};
    Callout callout{
        walk.headline,
        walk.pages[walk.page].text,
        {{"trace", pad.say("All problems")},
         {.id = "back", .text = pad.say(msg("by one step", "Back")), .is_enabled = walk.page > 0}}};
    if (walk.page + 1 < walk.pages.size())
        callout.buttons.push_back({"forward",
                                   pad.say("Next ({} more)", walk.pages.size() - walk.page - 1),
                                   Icon::none, Button::Look::dark});

    return callout;
}

}  // namespace brokerscope::sim::sandbox
