#include "sim/cli/lesson/roster.h"

#include "sim/lessons/play/merged_answers.h"
#include "sim/scenario/config_files/text.h"

#include <fmt/format.h>

#include <set>

namespace brokerscope::sim::cli {

namespace {

using CsvRow = std::vector<std::string>;

/// RFC 4180, with the separator of any locale. Empty rows are left out.
std::vector<CsvRow> csv_rows(std::string_view text) {
    const std::string_view first = text.substr(0, text.find('\n'));
    const char separator = std::ranges::max(std::string_view(",;\t"), {},
                                            [&](char c) { return std::ranges::count(first, c); });
    if (first.starts_with("sep=")) text.remove_prefix(first.size());
    std::vector<CsvRow> rows{{""}};
    bool is_quoted = false;
    for (std::size_t i = 0; i < text.size(); ++i) {
        std::string& cell = rows.back().back();
        if (is_quoted && text.substr(i, 2) == "\"\"")
            cell += text[i++];
        else if (text[i] == '"' && (is_quoted || config_files::trim(cell).empty()))
            is_quoted = !is_quoted;
        else if (text[i] == separator && !is_quoted)
            rows.back().emplace_back();
        else if (text[i] == '\n' && !is_quoted)
            rows.push_back({""});
        else
            cell += text[i];
    }
    for (CsvRow& row : rows)
        for (std::string& cell : row) cell = std::string(config_files::trim(cell));
    std::erase_if(rows,
                  [](const CsvRow& row) { return std::ranges::all_of(row, &std::string::empty); });
    return rows;
}

/// A spreadsheet drops the leading zeros of a number.
std::string roster_key(std::string_view id) {
    std::string key = lesson::comparable_student_id(id);
    if (key.find_first_not_of("0123456789") == std::string::npos && !key.empty())
        key.erase(0, std::min(key.find_first_not_of('0'), key.size() - 1));
    return key;
}

std::string cell_of(const CsvRow& row, std::size_t column) {
    return column < row.size() ? row[column] : "";
}

bool is_id_heading(const std::string& cell) {
    const std::string words = "." + config_files::dotted_words(cell) + ".";
    return config_files::contains_any(words, {".id.", ".sid.", ".student.number.", ".username."}) ||
           cell.contains("学号");
}

bool is_name_heading(const std::string& cell) {
    return !is_id_heading(cell) &&
           (config_files::dotted_words(cell).ends_with("name") ||
            config_files::lowercase(cell) == "student" || cell.contains("姓名"));
}

/// An export can have several IDs, so the submissions decide, and then the heading.
std::optional<std::size_t> id_column(const std::vector<CsvRow>& rows,
                                     const std::set<std::string>& submitted) {
    std::optional<std::size_t> best;
    std::pair<std::ptrdiff_t, bool> most{0, false};
    for (std::size_t column = 0; column < rows.front().size(); ++column) {
        const std::pair score{
            std::ranges::count_if(rows,
                                  [&](const CsvRow& row) {
                                      return submitted.contains(roster_key(cell_of(row, column)));
                                  }),
            is_id_heading(rows.front()[column]) || rows.front().size() == 1};
        if (score > most) std::tie(best, most) = std::pair(column, score);
    }
    return best;
}

}  // namespace

std::expected<void, std::string> compare_with_roster(std::vector<lesson::Mark>& marks,
                                                     std::string_view bytes) {
    const auto text = config_files::decode(bytes);
    if (!text) return std::unexpected("this is not text. Save the sheet as CSV.");
    std::vector<CsvRow> rows = csv_rows(*text);
    if (rows.empty()) return std::unexpected("it has no students");
    std::set<std::string> submitted, listed;
    for (const lesson::Mark& mark : marks) submitted.insert(roster_key(mark.student));
    submitted.erase("");
    const std::optional<std::size_t> ids = id_column(rows, submitted);
    if (!ids)
        return std::unexpected("no column has the students' IDs. Give that column the heading ID.");
    CsvRow headings;
    // A heading in any language or encoding has no digit.
    if (const std::string first = cell_of(rows.front(), *ids);
        !submitted.contains(roster_key(first)) &&
        (is_id_heading(first) ||
         (first.find_first_of("0123456789") == std::string::npos &&
          roster_key(first).find_first_not_of("0123456789") != std::string::npos))) {
        headings = rows.front();
        rows.erase(rows.begin());
    }
    for (const CsvRow& row : rows) {
        const std::string id = cell_of(row, *ids);
        if (id.empty() || !listed.insert(roster_key(id)).second ||
            submitted.contains(roster_key(id)))
            continue;
        std::string name;
        for (std::size_t column = 0; column < headings.size(); ++column)
            if (is_name_heading(headings[column]))
                name += (name.empty() ? "" : " ") + cell_of(row, column);
        marks.push_back({.name = name.empty() ? id : name,
                         .student = id,
                         .problem = "no file has this student's ID",
                         .is_graded = false,
                         .is_missing = true});
    }
    for (lesson::Mark& mark : marks)
        if (mark.is_graded && !listed.contains(roster_key(mark.student)))
            mark.add_problem(mark.student.empty()
                                 ? "the file has no student ID"
                                 : fmt::format("{} is not on the roster", mark.student));
    return {};
}

}  // namespace brokerscope::sim::cli
