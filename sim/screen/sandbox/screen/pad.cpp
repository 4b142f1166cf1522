#include "sim/screen/sandbox/screen/pad.h"

#include "sim/picture/scene/harm_marks.h"
#include "sim/screen/sandbox/screen/controls.h"

namespace brokerscope::sim::sandbox {

Pad::Pad(scene::DrawList& into, const scene::Theme& look, std::string_view tongue,
         const Sandbox& model, const ViewState& shown, const stage::Options& choices)
    : Words(model, tongue),
      Marks(into, look, tongue),
      staging(staged(choices, model, shown, tongue)),
      moment(model.run().moment()),
      source(moment, {look, tongue}, staging),
      sandbox(model),
      run(model.run()),
      state(shown),
      topic(model.deployment().topics()[shown_topic(model.deployment(), shown)]),
      zoom(source.emphasis.zoom ? shown.zoom : std::nullopt),
      account(model.account()) {
    is_refused = [&model, &shown](std::string_view id) {
        const auto command = command_of(id, model.deployment(), shown);
        const auto refused = command ? model.refusal(*command) : std::nullopt;
        return refused && *refused != Refusal::no_change && *refused != Refusal::catching_up;
    };
}

std::string Pad::label(RecordId record) const {
    // It can belong to another topic than the one on the stage.
    const scenario::Client* client = source.scenario.client(source.text(record.client));
    if (client == nullptr || !client->producer) return "?";
    return scene::numbered(
        scene::RecordLabels(source.scenario, client->producer->send.front().topic)
            .of(record, source.view.names()));
}

}  // namespace brokerscope::sim::sandbox
