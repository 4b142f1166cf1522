#pragma once
// The stage for a moment of a recording: a lesson's step, a replay, a served cluster or the
// sandbox.

#include "sim/picture/scene/moment.h"
#include "sim/picture/stage/options.h"

namespace brokerscope::sim::stage {

/// Those that are on unless somebody chooses otherwise.
Layers layers_for(const scenario::Scenario& scenario);

/// The longest log with its lost records, for `Look::places`.
std::size_t places_for_all(const scene::Moment& moment);

/// A small picture is scaled down, so that it leaves nothing out.
/// With a height of 0, it is for a phone, and as tall as it needs to be.
/// Entities: `node:…`, `partition:…`, `replica:…`, `record:…`, `group:…`, `effect:…`, `link:a~b`,
/// `message:N`, `mark:…`, and the buttons that `Options::press` takes.
scene::DrawList draw(const scene::Moment& moment, const scene::Look& look,
                     const Options& options = {});

}  // namespace brokerscope::sim::stage
