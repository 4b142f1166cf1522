#include "sim/experiment/audit/wording.h"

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
        std::string note = say("{} ({}): {}", "{}（{}）：{}", say.question(finding.question),
                               say.list(models), finding.reason);
        if (std::ranges::find(notes, note) == notes.end()) notes.push_back(std::move(note));
    }
    return notes;
}

}  // namespace

std::string Wording::list(const std::vector<std::string>& items) const {
    return fmt::format("{}", fmt::join(items, language == "zh" ? "、" : ", "));
}

std::string Wording::question(Question question) const {
    const Wording& say = *this;
    switch (question) {
        case Question::loss: return say("Acknowledged records lost", "已确认的消息丢失");
        case Question::duplicates: return say("Records duplicated", "消息重复");
        case Question::order: return say("Records reordered", "消息乱序");
        case Question::skipped: return say("Records skipped by the consumer", "消费者跳过消息");
        case Question::availability: return say("Writes fail", "写入失败");
        case Question::exactly_once: return say("Exactly-once broken", "精确一次被破坏");
    }
    UNREACHABLE("a question without a label");
}

std::string Wording::model(scenario::FaultModel model) const {
    const Wording& say = *this;
    using enum scenario::FaultModel;
    switch (model) {
        case one_broker: return say("one broker fails at a time", "每次一个 broker 故障");
        case one_rack: return say("one rack fails at a time", "每次一个机架故障");
        case network: return say("lost messages, cut links", "丢包、链路中断");
        case clients: return say("clients crash or pause", "客户端宕机或暂停");
        case power: return say("many machines lose power", "多台机器同时断电");
        case operations: return say("leaders and replicas move", "leader 和副本迁移");
        case errors: return say("brokers respond with errors", "broker 返回错误响应");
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
    if (!finding.possible) return say("unknown", "未知");
    return *finding.possible ? say("YES", "会") : say("no", "未发现");
}

std::string Wording::runs(std::uint64_t count) const {
    return (*this)(count == 1 ? "{} run" : "{} runs", "{} 次运行", count);
}

std::vector<NoteSection> note_sections(const Audit& audit) {
    const Wording say{audit.language};
    std::vector<std::string> ignored;
    for (const AuditedFile& file : audit.files)
        if (!file.ignored.empty())
            ignored.push_back(say("{}: {}", "{}：{}", file.path, say.list(file.ignored)));
    std::vector<NoteSection> sections{
        {say("Bugs in Brokerscope (please report them)", "Brokerscope 的缺陷（请报告）"),
         audit.defects},
        {say("Warnings", "警告"), audit.warnings},
        {say("Not judged", "无法判定"), reasons_for(audit, std::nullopt)},
        {say("Not simulated, although it can affect delivery", "可能影响投递，但未模拟"),
         audit.not_modeled},
        {say("Not found, but not guaranteed by the settings (*)", "未发现，但配置并不保证（*）"),
         reasons_for(audit, false)},
        {say("Assumed", "假设"), audit.assumed},
        {say("Ignored, with no bearing on delivery", "已忽略，与投递无关"), std::move(ignored)}};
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
