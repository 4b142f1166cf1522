// The pictures. See viewer.h.

#include "core/base/hash.h"
#include "sim/picture/scene/charts/space_time.h"
#include "sim/picture/scene/disk/disk.h"
#include "sim/picture/scene/durability.h"
#include "sim/picture/scene/overview.h"
#include "sim/picture/stage/stage.h"
#include "sim/screen/viewer/viewer.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// That of the record that is followed, or else the zoomed one.
std::string partition_to_diagram(const scene::Look& look, const std::string& zoom) {
    constexpr std::string_view kind = "record:";
    const auto lit = look.lit.lower_bound(kind);
    if (lit == look.lit.end() || !lit->starts_with(kind)) return zoom;
    return lit->substr(kind.size(), lit->find('@') - kind.size());
}

}  // namespace

const RunScores& Viewer::scores_of(const Playhead& run) {
    if (known_[0].recording != run.shared()) std::swap(known_[0], known_[1]);
    if (known_[0].recording != run.shared())
        known_[0] = {run.shared(), std::make_unique<RunScores>(run.recording())};
    return *known_[0].scores;
}

scene::DrawList Viewer::draw_stage(const Pane& pane, const scene::Look& look) {
    stage::Options options = staging();
    options.has_controls = pane.has_controls;
    // The choices outlive the recording that they were made for.
    if (options.program != nullptr) options.program = pane.run.recording().program();
    // A run with the fix, or with another action, keeps the layout but has other steps.
    if (options.steps_run != pane.run.recording().hash())
        for (auto& [event, text] : options.steps) event = trace::no_event;
    if (!pane.has_controls) options.tool.reset();
    if (pane.run.recording().was_served() && !is_live_) options.tools.emplace();
    if (is_document_) {
        options.scores = scores_of(pane.run).at(pane.run.view().last_event());
        options.zoom_hides_clients = true;
        options.is_at_rest =
            !pane.run.has_played() && (pane.other == nullptr || !pane.other->has_played());
    }
    if (pane.stage_live)
        pane.stage_live(options);
    else
        options = aim(pane.run).with_targets(std::move(options));
    if (!pane.is_animated) return stage::draw(pane.run.moment(), look, options);
    for (const Playhead* one : {&pane.run, pane.other})
        if (one != nullptr && one->playing() && !one->reduces_motion())
            options.pace = one->skipping() ? stage::Pace::skipping : stage::Pace::playing;
    const std::uint64_t setup = core::hash64(options.zoom);
    // Themes live as long as the program, but the language is a view of the host's text.
    return pane.run.frame(
        [look = scene::Look(look), language = std::string(look.language),
         options = std::move(options)](const scene::Moment& moment) mutable {
            look.language = language;
            return stage::draw(moment, look, options);
        },
        setup);
}

scene::DrawList Viewer::draw_disk(const Pane& pane, const scene::Look& look) const {
    const std::optional<DiskPlace> place = disk_place(pane.run);
    if (!place) return scene::disk(pane.run.moment(), look, {});
    const trace::Name topic = *pane.run.recording().names().find(place->partition.topic);
    return scene::disk(pane.run.moment(), look,
                       {{topic, place->partition.partition}, place->node, pane.disk});
}

scene::DrawList Viewer::draw(View view, const Pane& pane, scene::Look look) {
    Playhead& run = pane.run;
    if (pane.other != nullptr)
        look.places = std::max(stage::places_for_all(run.moment()),
                               stage::places_for_all(pane.other->moment()));
    switch (view) {
        case View::stage: break;
        case View::space_time:
            return scene::space_time(run.moment(), look,
                                     run.story(partition_to_diagram(look, staging().zoom)));
        case View::load:
            return scene::load_chart(run.load(), look,
                                     pane.other != nullptr ? pane.other->load() : scene::LoadRun{});
        case View::disk: return draw_disk(pane, look);
        case View::overview: return scene::overview(run.moment(), look);
        case View::durability: return scene::durability(run.moment(), look);
        case View::ownership:
            return scene::ownership_chart(
                run.ownership(), run.moment(), look,
                pane.other != nullptr ? std::max(run.time(), pane.other->time()) : core::Instant{});
    }
    return draw_stage(pane, look);
}

}  // namespace brokerscope::sim
