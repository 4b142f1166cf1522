#include "sim/lessons/model/new_lesson.h"

#include "core/base/printable.h"
#include "sim/lessons/model/lesson_pattern.h"

#include <cctype>
#include <filesystem>

namespace brokerscope::sim::lesson {

namespace {

/// Letters, digits and dashes, as ids have them.
std::string id_of(const std::string& path) {
    std::string id;
    for (const char c : std::filesystem::path(path).stem().generic_string()) {
        const auto letter = static_cast<unsigned char>(c);
        if (std::isalnum(letter) != 0)
            id += static_cast<char>(std::tolower(letter));
        else if (!id.empty() && id.back() != '-')
            id += '-';
    }
    while (id.ends_with('-')) id.pop_back();
    return id.empty() || std::isdigit(static_cast<unsigned char>(id.front())) != 0 ? "my-lesson"
                                                                                   : id;
}

void replace(std::string& text, std::string_view what, std::string_view by) {
    for (std::size_t at = text.find(what); at != std::string::npos;
         at = text.find(what, at + by.size()))
        text.replace(at, what.size(), by);
}

}  // namespace

std::string new_lesson(const std::string& path, std::string_view language) {
    std::string text;
    std::string_view rest = lesson_pattern;
    for (std::size_t open = rest.find('<'); open != std::string_view::npos; open = rest.find('<')) {
        const std::size_t bar = rest.find('|', open);
        const std::size_t close = rest.find('>', bar);
        text += rest.substr(0, open);
        text += language == "zh" ? rest.substr(bar + 1, close - bar - 1)
                                 : rest.substr(open + 1, bar - open - 1);
        rest.remove_prefix(close + 1);
    }
    text += rest;
    replace(text, "ID", id_of(path));
    replace(text, "FILE", core::printable(path));  // last: the path may contain "ID"
    return text;
}

}  // namespace brokerscope::sim::lesson
