#include "sim/teach/lesson/play/marks.h"

#include "core/base/printable.h"
#include "sim/teach/lesson/model/caption.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

namespace brokerscope::sim::lesson {

Mark mark_of(const Progress& progress, std::string_view path) {
    Mark mark{.name = progress.name};
    if (mark.name.empty()) mark.name = std::filesystem::path(path).stem().generic_string();
    for (const auto& [id, lesson] : progress.lessons) {
        if (lesson.finished) ++mark.finished;
        for (const StepRecord& step : lesson.steps) {
            if (step.right) ++mark.answered;
            if (step.right.value_or(false)) ++mark.right;
            if (step.reached) ++mark.reached;
            mark.hints += step.hints;
        }
    }
    return mark;
}

std::string marks_table(const std::vector<Mark>& marks, std::string_view language) {
    const bool is_chinese = language == "zh";
    std::size_t widest = 4;
    for (const Mark& mark : marks) widest = std::max(widest, length_of(core::printable(mark.name)));
    const auto padded = [&](const std::string& raw_name) {
        const std::string name = core::printable(raw_name);
        return name + std::string(widest - std::min(widest, length_of(name)), ' ');
    };
    std::string table = is_chinese ? padded("") + "  学完  答对      提示  挑战\n"
                                   : padded("") + "  lessons  correct    hints  challenges\n";
    for (const Mark& mark : marks) {
        const std::string right = fmt::format("{} of {}", mark.right, mark.answered);
        table += is_chinese ? fmt::format("{}  {:>4}  {:>3}/{:<3}  {:>4}  {:>4}\n",
                                          padded(mark.name), mark.finished, mark.right,
                                          mark.answered, mark.hints, mark.reached)
                            : fmt::format("{}  {:>7}  {:<9}  {:>5}  {:>10}\n", padded(mark.name),
                                          mark.finished, right, mark.hints, mark.reached);
    }
    return table;
}

std::string marks_csv(const std::vector<Mark>& marks) {
    std::string table = "name,finished,answered,right,hints,challenges\n";
    for (const Mark& mark : marks)
        table += fmt::format("{},{},{},{},{},{}\n", csv_field(core::printable(mark.name)),
                             mark.finished, mark.answered, mark.right, mark.hints, mark.reached);
    return table;
}

}  // namespace brokerscope::sim::lesson
