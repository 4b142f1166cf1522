#pragma once
// The terms of the course, with a field to find one.

#include "sim/language/speech.h"
#include "sim/lessons/model/glossary.h"
#include "sim/screen/page/page.h"

namespace brokerscope::sim::ui {

/// The term with the ID `first` comes first, if there is one.
Block glossary_page(const lesson::Glossary& glossary, std::string_view filter,
                    std::string_view first, const Speech& say);

}  // namespace brokerscope::sim::ui
