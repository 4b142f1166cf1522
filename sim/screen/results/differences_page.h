#pragma once
// A second run next to the open one, on one clock: where the two diverge, and which records end
// differently. Both are read only up to the cursor, so that nothing to come is given away.

#include "sim/language/speech.h"
#include "sim/screen/page/page.h"
#include "sim/screen/playback/playhead.h"

#include <array>

namespace brokerscope::sim::ui {

/// The title of a variant; `name` is empty for the scenario itself.
std::string variant_title(const scenario::Scenario& story, std::string_view name,
                          const Speech& say);

class RunComparison {
public:
    explicit RunComparison(std::shared_ptr<const Recording> second);

    const std::shared_ptr<const Recording>& second() const { return second_; }
    /// Where the second run stands: at the time of the first, or at its own end if that
    /// `has_ended`.
    Position position(const Playhead& first, bool has_ended);
    /// A row follows its record, and `go_to_step` has the time of the divergence in nanoseconds.
    Block page(const Playhead& first, Position at, const std::array<std::string, 2>& titles,
               bool shows_future, const Speech& say);

private:
    std::shared_ptr<const Recording> second_;
    TraceReader reader_;
    std::weak_ptr<const Recording> compared_;  ///< the first run that `parting_` is about
    std::optional<core::Instant> parting_;
};

}  // namespace brokerscope::sim::ui
