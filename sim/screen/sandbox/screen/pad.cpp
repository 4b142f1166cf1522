#include "sim/screen/sandbox/screen/pad.h"

#include "sim/picture/scene/drawing/text_metrics.h"
#include "sim/screen/sandbox/screen/controls.h"

namespace brokerscope::sim::sandbox {

Pad::Pad(scene::DrawList& into, const scene::Theme& look, std::string_view tongue,
         const Sandbox& model, const ViewState& shown)
    : Words(model, tongue),
      Marks(into, look, tongue),
      source(model, shown, tongue),
      sandbox(model),
      run(model.run()),
      state(shown),
      topic(source.topic),
      zoom(source.emphasis.zoom ? shown.zoom : std::nullopt),
      account(source.account) {
    is_refused = [&model, &shown](std::string_view id) {
        const auto command = command_of(id, model.deployment(), shown);
        const auto refused = command ? model.refusal(*command) : std::nullopt;
        return refused && *refused != Refusal::no_change && *refused != Refusal::catching_up;
    };
}

}  // namespace brokerscope::sim::sandbox
