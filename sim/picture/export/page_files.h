#pragma once
// The files of sim/picture/export/page as text, embedded when the build is configured.

#include <string_view>

namespace brokerscope::sim {

extern const std::string_view frame_html;  ///< around the body of every page
extern const std::string_view page_html;
extern const std::string_view page_css;
extern const std::string_view page_js;
extern const std::string_view course_html;
extern const std::string_view course_js;

}  // namespace brokerscope::sim
