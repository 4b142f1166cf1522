#include "core/base/releases.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

std::string line_name(Release release) {
    return std::to_string(release.major) + "." + std::to_string(release.minor);
}

std::string full_name(Release release) {
    return line_name(release) + "." + std::to_string(release.patch);
}

}  // namespace

std::optional<Release> release_from(std::string_view text) {
    for (const Release newest : release_lines) {
        if (text == line_name(newest)) return newest;
        for (Release one{newest.major, newest.minor, 0}; one <= newest; ++one.patch)
            if (text == full_name(one)) return one;
    }
    return std::nullopt;
}

std::string to_string(Release release) {
    const bool is_newest = std::ranges::find(release_lines, release) != release_lines.end();
    return is_newest ? line_name(release) : full_name(release);
}

std::string list_release_lines() {
    std::string list;
    for (const Release line : release_lines) list += (list.empty() ? "" : ", ") + line_name(line);
    return list;
}

}  // namespace brokerscope::core
