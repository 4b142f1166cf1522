#include "sim/audit/wording.h"

#include "core/base/assert.h"

#include <algorithm>

namespace brokerscope::sim::audit {
namespace {

/// One note for each question and reason, with all the models that it applies to.
std::vector<std::string> reasons_for(const Audit& audit, std::optional<bool> answer) {
    const Wording say{audit.language};
    std::vector<std::string> notes;
    for (const Finding& finding : audit.findings) {
        if (finding.possible != answer || finding.reason.empty()) continue;
        std::vector<std::string> models;
        for (const Finding& other : audit.findings)
            if (other.question == finding.question && other.possible == answer &&
                other.reason == finding.reason)
                models.emplace_back(other.column());
        std::string note =
            say("{} ({}): {}", say.question(finding.question), say.list(models), finding.reason);
        if (std::ranges::find(notes, note) == notes.end()) notes.push_back(std::move(note));
    }
    return notes;
}

}  // namespace

std::string Wording::list(const std::vector<std::string>& items) const {
    return fmt::format("{}", fmt::join(items, (*this)(msg(", "))));
}

std::string Wording::question(Question question) const {
    const Wording& say = *this;
    switch (question) {
        case Question::loss: return say("Acknowledged records lost");
        case Question::duplicates: return say("Records duplicated");
        case Question::order: return say("Records reordered");
        case Question::skipped: return say("Records skipped by the consumer");
        case Question::availability: return say("Writes fail");
        case Question::exactly_once: return say("Exactly-once broken");
    }
    UNREACHABLE("a question without a label");
}

std::string Wording::model(scenario::FaultModel model) const {
    const Wording& say = *this;
    using enum scenario::FaultModel;
    switch (model) {
        case one_broker: return say("one broker fails at a time");
        case one_rack: return say("one rack fails at a time");
        case network: return say("lost messages, cut links");
        case clients: return say("clients crash or pause");
        case power: return say("many machines lose power");
        case operations: return say("leaders and replicas move");
        case errors: return say("brokers respond with errors");
    }
    UNREACHABLE("a model without a label");
}

std::string Wording::place(const FileChange& change) const {
    std::string text = change.file;
    if (change.spelled.line > 0) text += fmt::format(":{}", change.spelled.line);
    if (change.spelled.section.empty()) return text;
    return text.empty() ? change.spelled.section : text + ", " + change.spelled.section;
}

std::string Wording::answer(const Finding& finding) const {
    const Wording& say = *this;
    if (!finding.possible) return say("unknown");
    return *finding.possible ? say("YES") : say(msg("not found by an audit", "no"));
}

std::string Wording::runs(std::uint64_t count) const {
    return (*this)(count == 1 ? msg("{} run") : msg("{} runs"), count);
}

std::vector<NoteSection> note_sections(const Audit& audit) {
    const Wording say{audit.language};
    std::vector<std::string> ignored;
    for (const AuditedFile& file : audit.files)
        if (!file.ignored.empty())
            ignored.push_back(say("{}: {}", file.path, say.list(file.ignored)));
    std::vector<NoteSection> sections{
        {say("Bugs in Brokerscope (please report them)"), audit.defects},
        {say("Warnings"), audit.warnings},
        {say("Not judged"), reasons_for(audit, std::nullopt)},
        {say("Not simulated, although it can affect delivery"), audit.not_modeled},
        {say("Not found, but not guaranteed by the settings (*)"), reasons_for(audit, false)},
        {say("Assumed"), audit.assumed},
        {say("Ignored, with no bearing on delivery"), std::move(ignored)}};
    std::erase_if(sections, [](const NoteSection& section) { return section.notes.empty(); });
    return sections;
}

std::vector<std::vector<const Finding*>> table_rows(const Audit& audit) {
    std::vector<std::vector<const Finding*>> rows;
    for (const Finding& finding : audit.findings) {
        if (rows.empty() || rows.back().front()->question != finding.question) rows.emplace_back();
        rows.back().push_back(&finding);
    }
    for (auto& row : rows) row.resize(audit.models.size() + (audit.combined.empty() ? 0 : 1));
    return rows;
}

int number_of(const Audit& audit, const Finding& finding) {
    const std::string name = finding.same_as.empty() ? finding.name() : finding.same_as;
    int number = 0;
    for (const Finding& other : audit.findings) {
        if (other.possible.value_or(false)) ++number;
        if (other.name() == name) break;
    }
    return number;
}

}  // namespace brokerscope::sim::audit
