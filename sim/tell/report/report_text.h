#pragma once
// A report as text for people and as JSON for tools.

#include "sim/judge/verdict/report.h"

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

/// One JSON object on one or several lines; keys in a fixed order.
std::string to_json(const Report& report, const std::vector<Report>& variants, int indent = -1);
/// What a command knows about a run that its report does not. Each may be empty.
struct ReportNotes {
    std::string explain_command = {};  ///< offered if the run fails
    std::string confirmation = {};     ///< that a real Kafka had the same outcome
};
/// For a terminal: what became of the records, and why the run passes or fails. With `verbose`,
/// every client, fault, check and metric. The last line is the verdict.
std::string to_text(const Report& report, std::string_view language, bool colour, bool verbose,
                    const ReportNotes& notes = {});
/// The verdict and all that speaks against the run, without a line end: for logs.
std::string to_line(const Report& report, std::string_view language);

/// `because` in the language of who reads it: settings have one name everywhere, words have not.
std::string in_words(const Promise& promise, std::string_view language);

}  // namespace brokerscope::sim
