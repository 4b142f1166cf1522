#pragma once
// How much each kind of event matters in a recap. Only recap.cpp uses it.

#include "sim/scenario/scenario.h"

#include <cstddef>
#include <string_view>

namespace brokerscope::sim::scene {

/// `kind`: an index of `trace::Payload`. 0: such events get no line. Failures outweigh progress.
int weight_of_kind(std::size_t kind);
/// Does an English text speak of such events?
bool is_kind_named(std::size_t kind, std::string_view words);

/// Does it look in its deduplication table before it writes? Then taking a record gets a line.
bool checks_first(const scenario::Client& client);
/// It never commits and has no side effect, so the records before its start get no line of harm.
bool only_looks_up(const scenario::Client* client);

}  // namespace brokerscope::sim::scene
