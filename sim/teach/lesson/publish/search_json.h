#pragma once
// The search index of a course, as sim/tell/export/page/search.js reads it.

#include "sim/teach/lesson/play/search_index.h"

#include <string>

namespace brokerscope::sim::lesson {

std::string search_json(const SearchIndex& index);

}  // namespace brokerscope::sim::lesson
