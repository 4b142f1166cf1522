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
    // A title has no separators, and a name may have a comma.
    const std::vector<std::string_view> lines = config_files::tokens(text, "\n");
    const char separator = std::ranges::max(std::string_view(",;\t"), {}, [&](char c) {
        return std::pair(
            first.starts_with("sep=") && first.contains(c),
            std::pair(std::ranges::count_if(lines, [c](auto line) { return line.contains(c); }),
                      std::ranges::count(text, c)));
    });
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

/// A spreadsheet drops the leading zeros of a number. Exports prevent that with `#007` or `="007"`.
std::string roster_key(std::string_view id) {
    if (id.starts_with("=\"") && id.ends_with('"') && id.size() > 2)
        id = id.substr(2, id.size() - 3);
    if (id.starts_with('#')) id.remove_prefix(1);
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

bool has_digit(const std::string& cell) {
    return cell.find_first_of("0123456789") != std::string::npos;
}

/// The number of rows up to the last one that calls this column an ID; 0 if none does. Titles, and
/// facts about the course, may come before it.
std::size_t rows_to_id_heading(const std::vector<CsvRow>& rows, std::size_t column) {
    constexpr std::size_t head_rows_max = 20;
    for (std::size_t count = std::min(rows.size(), head_rows_max); count > 0; --count)
        if (const std::string cell = cell_of(rows[count - 1], column);
            is_id_heading(cell) && (count == 1 || !has_digit(cell)))
            return count;
    return 0;
}

/// An export can have several IDs, so the submissions decide, and then the heading.
std::optional<std::size_t> id_column(const std::vector<CsvRow>& rows,
                                     const std::set<std::string>& submitted) {
    const std::size_t columns = std::ranges::max(rows, {}, &CsvRow::size).size();
    std::optional<std::size_t> best;
    std::pair<std::ptrdiff_t, std::size_t> most{0, 0};
    for (std::size_t column = 0; column < columns; ++column) {
        const std::pair<std::ptrdiff_t, std::size_t> score{
            std::ranges::count_if(rows,
                                  [&](const CsvRow& row) {
                                      return submitted.contains(roster_key(cell_of(row, column)));
                                  }),
            columns == 1 ? 1 : rows_to_id_heading(rows, column)};
        if (score > most) std::tie(best, most) = std::pair(column, score);
    }
    return best;
}

/// The number of rows before the first student.
std::size_t head_rows(const std::vector<CsvRow>& rows, std::size_t ids,
                      const std::set<std::string>& submitted) {
    const auto is_submitted = [&](const CsvRow& row) {
        return submitted.contains(roster_key(cell_of(row, ids)));
    };
    const auto first_submitted =
        static_cast<std::size_t>(std::ranges::find_if(rows, is_submitted) - rows.begin());
    if (const std::size_t count = rows_to_id_heading(rows, ids); count > 0)
        return std::min(count, first_submitted);
    // A heading in any language or encoding has no digit.
    for (std::size_t row = 0; row < first_submitted; ++row)
        if (const std::string cell = cell_of(rows[row], ids); !cell.empty())
            return !has_digit(cell) &&
                           roster_key(cell).find_first_not_of("0123456789") != std::string::npos
                       ? row + 1
                       : row;
    return 0;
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
    const auto first_student =
        rows.begin() + static_cast<std::ptrdiff_t>(head_rows(rows, *ids, submitted));
    CsvRow headings;
    for (auto row = rows.begin(); row != first_student; ++row)
        if (std::ranges::any_of(*row, is_name_heading)) headings = *row;
    rows.erase(rows.begin(), first_student);
    for (const CsvRow& row : rows) {
        const std::string id = cell_of(row, *ids);
        if (!id.empty() &&
            (!listed.insert(roster_key(id)).second || submitted.contains(roster_key(id))))
            continue;
        std::string name;
        for (std::size_t column = 0; column < headings.size(); ++column)
            if (is_name_heading(headings[column]))
                name += (name.empty() ? "" : " ") + cell_of(row, column);
        // Before the first student, such a row is a note, such as the possible points.
        if (id.empty() && (listed.empty() || config_files::trim(name).empty())) continue;
        marks.push_back({.name = name.empty() ? id : name,
                         .student = id,
                         .problem = id.empty() ? "the roster has no ID for this student"
                                               : "no file has this student's ID",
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
