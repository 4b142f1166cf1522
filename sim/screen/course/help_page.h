#pragma once
// How to use the program: its keys, and the symbols of its pictures.

#include "sim/language/speech.h"
#include "sim/screen/page/page.h"

namespace brokerscope::sim::ui {

struct KeyGroup {
    std::string title;
    std::vector<std::pair<std::string, std::string>> keys = {};  ///< and what each does
};

Block help_page(std::vector<KeyGroup> groups, const Speech& say);

}  // namespace brokerscope::sim::ui
