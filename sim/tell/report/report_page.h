#pragma once
// What the short and the verbose report share. Private to this folder.

#include "core/base/printable.h"
#include "sim/language/speech.h"
#include "sim/tell/report/figure_text.h"
#include "sim/tell/report/report_text.h"

namespace brokerscope::sim::report_page {

enum class Tone : std::uint8_t { plain, good, bad, dim, strong, warning };

/// The text of a report. Only this class writes line breaks and terminal escapes: whatever is added
/// is made printable, so that a title or a name cannot forge a line.
class ReportPage {
public:
    explicit ReportPage(bool color) : color_(color) {}
    void add(std::string_view text, Tone tone = Tone::plain) {
        constexpr std::string_view codes[] = {"", "32", "31;1", "2", "1", "33"};
        const bool painted = color_ && tone != Tone::plain;
        if (painted) text_ += fmt::format("\x1b[{}m", codes[static_cast<std::size_t>(tone)]);
        text_ += core::printable(text);
        if (painted) text_ += "\x1b[0m";
    }
    /// Adds `text` and ends the line.
    void line(std::string_view text = {}, Tone tone = Tone::plain) {
        add(text, tone);
        text_ += '\n';
    }
    /// Leaves one empty line, however often it is called.
    void gap() {
        if (!text_.ends_with("\n\n")) line();
    }
    void heading(std::string_view text) {
        gap();
        line(text);
    }
    /// A table has made its cells printable.
    void table(const TextTable& rows) { text_ += rows.text(); }
    std::string text() && { return std::move(text_); }

private:
    bool color_;
    std::string text_;
};

std::string seconds_text(std::int64_t ns);
std::string name_of(const FaultRow& row);
std::string name_of(const CheckRow& row);
std::string name_of(const FigureRow& row);
/// A time is shown with a unit, like its expectation.
std::string found_text(const FigureRow& row);

void add_client(const ClientRow& row, const Speech& say, ReportPage& page);
/// The metrics of `expect: compare`, in this run and in each variant.
void add_comparisons(const Report& report, const Speech& say, ReportPage& page);

/// The two forms of what precedes the closing remarks and the verdict.
void add_summary(const Report& report, const Speech& say, ReportPage& page);
void add_details(const Report& report, const Speech& say, ReportPage& page);

}  // namespace brokerscope::sim::report_page
