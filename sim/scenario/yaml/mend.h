#pragma once
// One mistake, one message. A key that stands one level off makes a parser of the format say that
// one thing is unknown, another is missing, and a third dangles. Where it is certain what was
// meant, this says so once and puts the document right, so that what is judged next finds only
// other mistakes.

#include "sim/scenario/diagnostics.h"
#include "sim/scenario/yaml/document.h"

namespace brokerscope::sim::scenario {

/// Changes `document` only where it tells something: a good one stays as it is.
void mend(Node& document, Diagnostics& diagnostics);

}  // namespace brokerscope::sim::scenario
