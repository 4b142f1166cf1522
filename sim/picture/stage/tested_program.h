#pragma once
// The stage for the recording of a crash test: the input, the program, and its result.

#include "sim/judge/view/records/program_account.h"
#include "sim/picture/scene/moment.h"

namespace brokerscope::sim::stage {

/// The result is that at the end of the trial, since nobody saw when it was written. Entities:
/// `mark:input:N`, `mark:result:N`, `mark:committed`, `mark:program`, and `button:cluster`.
scene::DrawList draw_tested_program(const ProgramAccount& account, core::Instant time,
                                    const scene::Look& look, bool has_controls);

}  // namespace brokerscope::sim::stage
