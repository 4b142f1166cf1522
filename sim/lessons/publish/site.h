#pragma once
// The course as a folder of web pages: its path, and each lesson in both languages. Opened from a
// disk or by any web server; nothing comes from a network.
//
//   DIR/index.html   DIR/once-or-twice.html   …
//   DIR/zh.html      DIR/once-or-twice.zh.html …

#include "sim/lessons/model/load.h"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

struct Site {
    std::size_t lessons = 0;
    std::size_t labs = 0;
    std::uint64_t bytes = 0;
    std::vector<std::string> errors;  ///< lines; whatever they are about is left out
};

/// Writes every lesson of the library's course into `folder`, which is made if it is not there.
/// `go_on` is told how much is done, from 0 to 1, and of which lesson; false stops between two
/// pages.
Site write_site(const Library& library, const std::string& folder,
                const std::function<bool(double, std::string_view)>& go_on);

}  // namespace brokerscope::sim::lesson
