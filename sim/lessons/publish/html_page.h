#pragma once
// A lesson, or a run without one, as a page that a browser plays (sim/picture/export/html.h).

#include "sim/lessons/model/glossary.h"
#include "sim/lessons/model/prepared_lesson.h"
#include "sim/picture/export/html.h"
#include "sim/picture/scene/drawing/theme.h"

#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::sim::lesson {

/// `place`: in a course of pages; none: it stands alone.
std::string html_of(const PreparedLesson& prepared, const Glossary& glossary,
                    std::string_view language, const scene::Theme& theme,
                    std::optional<PagePlace> place = {});

std::string html_of(const Recording& recording, std::string_view language,
                    const scene::Theme& theme);

}  // namespace brokerscope::sim::lesson
