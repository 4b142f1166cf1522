#pragma once
// The facts of a `RecordStory` that are in events about messages, replicas, groups and disks.

#include "sim/compat/record_story.h"

namespace brokerscope::sim {

Mark mark_at(TraceReader& reader, std::size_t place);

/// Pre: `story` has its partitions, and each record has its attempts and copies.
void add_surrounding_facts(const Explainable& what, RecordStory& story);

}  // namespace brokerscope::sim
