#pragma once
// A short text in both languages, side by side where it is used, so that none can be forgotten.

#include "sim/scenario/bilingual.h"

namespace brokerscope::sim::scene {

using sim::Bilingual;

}  // namespace brokerscope::sim::scene
