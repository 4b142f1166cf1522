#pragma once
// The bytes of a batch, field by field: in its producer's request, in a broker's segment, and in
// the response to a consumer.

#include "sim/language/speech.h"
#include "sim/screen/page/page.h"
#include "sim/screen/playback/playhead.h"
#include "sim/session/inspect/batch_bytes.h"

#include <optional>
#include <span>

namespace brokerscope::sim::ui {

/// The batch of a `record:` entity at the cursor; nothing for other entities.
std::optional<BatchPlace> batch_of(const Playhead& run, std::string_view entity);

/// Pre: there is a copy.
Block bytes_article(std::span<const BatchCopy> copies, const Speech& say);

}  // namespace brokerscope::sim::ui
