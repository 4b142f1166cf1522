#pragma once
// The search index of a course, as sim/picture/export/page/search.js reads it.

#include "sim/lessons/play/search_index.h"

#include <string>

namespace brokerscope::sim::lesson {

std::string search_json(const SearchIndex& index);

}  // namespace brokerscope::sim::lesson
