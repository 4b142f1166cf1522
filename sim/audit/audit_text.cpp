// An audit as text for a terminal.

#include "core/base/printable.h"
#include "core/base/shell_word.h"
#include "sim/audit/wording.h"
#include "sim/explain/text/wrapped_text.h"
#include "sim/tell/report/figure_text.h"

#include <algorithm>

namespace brokerscope::sim::audit {
namespace {

class AuditText {
public:
    AuditText(const Audit& audit, bool color)
        : audit_(audit), say_{audit.language}, color_(color) {}

    std::string write() && {
        std::vector<std::string> files;
        files.reserve(audit_.files.size());
        for (const AuditedFile& file : audit_.files)
            files.push_back(fmt::format("{} ({})", file.path, to_string(file.kind)));
        text_ += wrapped(say_("Audit of {}", say_.list(files)), 0, 2);
        text_ += wrapped(say_("Simulated: {}", audit_.simulated), 0, 2);
        write_table();
        int number = 0;
        for (const Finding& finding : audit_.findings)
            if (finding.possible.value_or(false) && finding.same_as.empty())
                write_finding(finding, ++number);
        for (const NoteSection& section : note_sections(audit_)) {
            text_ += "\n" + styled(section.title, "1") + "\n";
            for (const std::string& note : section.notes) text_ += "  - " + wrapped(note, 4, 4);
        }

        return std::move(text_);
    }

private:
    std::string styled(const std::string& text, std::string_view style) const {
        return color_ ? fmt::format("\x1b[{}m{}\x1b[0m", style, text) : text;
    }

    std::string cell(const Finding& finding) const {
        if (!finding.possible) return say_.answer(finding);
        if (*finding.possible)
            return fmt::format("{} [{}]", say_.answer(finding), number_of(audit_, finding));
        return fmt::format("{}{} ({})", say_.answer(finding), finding.reason.empty() ? "" : "*",
                           finding.runs);
    }

    void write_table() {
        TextTable table(SIZE_MAX);
        std::vector<std::string> row{""};
        for (const scenario::FaultModel model : audit_.models)
            row.emplace_back(scenario::to_string(model));
        if (!audit_.combined.empty()) row.emplace_back("combined");
        table.add(row);
        for (const std::vector<const Finding*>& findings : table_rows(audit_)) {
            row = {say_.question(findings.front()->question)};
            for (const Finding* finding : findings)
                row.push_back(finding != nullptr ? cell(*finding) : "-");
            table.add(row);
        }
        std::string text = table.text();
        const std::string yes = say_.answer({.possible = true});
        const std::string highlighted = styled(yes, "1;31");
        for (std::size_t at = text.find(yes); at != std::string::npos;
             at = text.find(yes, at + highlighted.size()))
            text.replace(at, yes.size(), highlighted);
        text_ += "\n" + text + "\n";
        text_ += say_("  no (N): none of N runs found it. That is evidence, not proof.\n");
        if (!audit_.combined.empty())
            text_ += say_("  combined: each run is a storm of many faults of {}.\n",
                          scenario::to_string(audit_.combined));
    }

    void field(const std::string& label, const std::string& text) {
        if (!text.empty()) text_ += labeled(label) + wrapped(text, indent, indent);
    }

    static std::string labeled(const std::string& label) {
        return "    " + label + std::string(indent - 4 - columns_of(label), ' ');
    }

    void write_finding(const Finding& finding, int number) {
        text_ +=
            "\n" +
            styled(say_("[{}] {}: {} (found in run {})", number, say_.question(finding.question),
                        scenario::to_string(finding.models()), finding.runs),
                   "1") +
            "\n";
        field(say_("Result:"), finding.result);
        field(say_("Cause:"), finding.cause);
        for (const std::string& step : finding.steps)
            text_ += labeled("") + core::printable(step) + "\n";
        std::string label = say_("Fix:");
        // Commands and settings are not wrapped, so that they can be copied.
        for (const FileChange& change : finding.fix)
            text_ += labeled(std::exchange(label, "")) +
                     styled(core::printable(change.spelled.text), "1") +
                     core::printable(fmt::format("   ({})", say_.place(change))) + "\n";
        field(label, fmt::format("{}", fmt::join(finding.advice, say_.space())));
        if (!finding.scenario_path.empty())
            text_ += labeled(say_("Replay:")) + "brokerscope run " +
                     core::printable(core::shell_word(finding.scenario_path)) + "\n";
    }

    static constexpr std::size_t indent = 12;

    const Audit& audit_;
    Wording say_;
    bool color_;
    std::string text_;
};

}  // namespace

std::string to_text(const Audit& audit, bool color) { return AuditText(audit, color).write(); }

}  // namespace brokerscope::sim::audit
