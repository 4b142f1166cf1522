#pragma once
// A lesson as text with a still picture at each stop: a handout, or a page of a recorded course.

#include "sim/lessons/model/glossary.h"
#include "sim/lessons/model/prepared_lesson.h"
#include "sim/picture/export/page.h"

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

MarkdownPage handout_of(const PreparedLesson& prepared, const Glossary& glossary,
                        std::string_view language);

/// `links` lead to the other pages of its course.
std::string html_of(const PreparedLesson& prepared, const Glossary& glossary,
                    std::string_view language, const scene::Theme& theme,
                    const std::vector<HtmlPage::Link>& links = {});

}  // namespace brokerscope::sim::lesson
