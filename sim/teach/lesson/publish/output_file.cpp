#include "sim/teach/lesson/publish/output_file.h"

#include "sim/judge/trace/whole_file.h"

#include <fmt/format.h>

#include <filesystem>

namespace brokerscope::sim::lesson {

std::expected<void, std::string> check_not_a_lesson_file(const Library& library,
                                                         const std::string& path) {
    std::error_code error;
    if (!std::filesystem::exists(path, error)) return {};
    for (const Lesson& lesson : library.lessons)
        if (std::filesystem::equivalent(path, lesson.path, error))
            return std::unexpected(
                fmt::format("{}: writing this file would overwrite the lesson file {}. Choose "
                            "another output folder.",
                            path, lesson.path));
    return {};
}

std::expected<void, std::string> write_output_file(const Library& library, const std::string& path,
                                                   std::string_view content) {
    if (auto checked = check_not_a_lesson_file(library, path); !checked) return checked;
    WholeFile file(path);
    (void)file.write(core::as_bytes(content));
    return file.finish();
}

}  // namespace brokerscope::sim::lesson
