#include "gui/models/verdict_model.h"

#include "gui/engine/truncated.h"
#include "sim/tell/report/account_text.h"
#include "sim/tell/report/report_text.h"
#include "sim/tell/scene/timeline.h"

#include <QColor>

#include <algorithm>

namespace brokerscope::gui {

using sim::scene::Bilingual;

namespace {

Bilingual wordsOf(sim::RunVerdict verdict) {
    switch (verdict) {
        case sim::RunVerdict::as_expected:
            return {"The run met the scenario's expectations.", "结果与场景的预期一致。"};
        case sim::RunVerdict::not_as_expected:
            return {"The run did not meet the scenario's expectations.", "结果与场景的预期不符。"};
        case sim::RunVerdict::vacuous:
            return {
                "The expectations were met, but a fault had no effect, so this run proves nothing.",
                "结果与预期一致，但有故障没产生任何影响：这次运行什么也证明不了。"};
        case sim::RunVerdict::invariant_broken:
            return {"An invariant was violated. This must never happen.",
                    "一条绝不能被破坏的不变量被破坏了。"};
        case sim::RunVerdict::incomplete:
            return {"The run was stopped before it finished.", "运行在结束之前被停止。"};
        case sim::RunVerdict::inconclusive:
            return {"A required check could not be judged.", "场景要求的某项检查无法判定。"};
    }
    return {};
}

QString numberOf(std::int64_t value, scenario::Comparison::Unit unit) {
    scenario::Comparison figure;
    figure.value = value;
    figure.unit =
        unit == scenario::Comparison::Unit::percent ? scenario::Comparison::Unit::count : unit;
    return toQt(scenario::to_string(figure));
}

}  // namespace

VerdictModel::VerdictModel(Workspace& workspace, QObject* parent)
    : QAbstractTableModel(parent), workspace_(workspace) {
    connect(&workspace_, &Workspace::opened, this, &VerdictModel::reset);
    connect(&workspace_, &Workspace::closed, this, &VerdictModel::reset);
    connect(&workspace_, &Workspace::branchChanged, this, &VerdictModel::reset);
    connect(&workspace_, &Workspace::revealsChanged, this, &VerdictModel::reset);
    connect(&workspace_, &Workspace::languageChanged, this, &VerdictModel::reset);
    reset();
}

VerdictModel::~VerdictModel() = default;

QString VerdictModel::sentence() const {
    if (!workspace_.isOpen() || !workspace_.revealsAll()) return {};
    if (isTruncated(workspace_.recording())) return workspace_.say(truncated_notice);
    if (workspace_.recording().program() != nullptr)
        return workspace_.say(
            {"The program failed this trial of a crash test. The checks below see only Kafka.",
             "程序没有通过 crash-test 的这次试验。下面的检查只能看到 Kafka 的情况。"});
    return workspace_.say(wordsOf(workspace_.recording().report().verdict));
}

void VerdictModel::reset() {
    beginResetModel();
    rows_.clear();
    if (showsResults(workspace_)) {
        const sim::Report& report = workspace_.recording().report();
        for (const sim::GuaranteeRow& row : report.guarantees) addGuarantee(row, report.account);
        for (const sim::CheckRow& check : report.checks) addCheck(check);
        for (const sim::FigureRow& figure : report.figures) {
            Row row;
            row.name =
                toQt(figure.scope.empty() ? figure.name : figure.name + " (" + figure.scope + ")");
            row.expected = toQt(scenario::to_string(figure.expected));
            row.found = figure.is_judged ? numberOf(figure.found, figure.expected.unit)
                                         : workspace_.say({"not measured", "未测到"});
            row.holds = figure.holds;
            rows_.push_back(std::move(row));
        }
        for (const sim::InvariantRow& invariant : report.invariants) addInvariant(invariant);
        for (const std::string& kind : report.not_reached) {
            Row row;
            row.name = toQt(kind);
            row.expected = workspace_.say({"occurs", "应发生"});
            row.found = workspace_.say({"never", "从未发生"});
            row.holds = false;
            rows_.push_back(std::move(row));
        }
        for (const sim::FaultRow& fault : report.faults) {
            if (!fault.vacuous()) continue;
            Row row;
            row.name = workspace_.say({"fault %1: %2", "故障 %1：%2"})
                           .arg(fault.fault)
                           .arg(toQt(fault.action));
            row.expected = workspace_.say({"has an effect", "应产生影响"});
            row.found = workspace_.say({"no effect", "没有影响"});
            row.holds = false;
            rows_.push_back(std::move(row));
        }
        // What does not hold is what is looked for.
        std::stable_partition(rows_.begin(), rows_.end(),
                              [](const Row& row) { return !row.holds; });
    }
    endResetModel();
}

/// A check mark is only for a property that held, so that a loss never looks like a pass.
void VerdictModel::describe(const sim::CheckRow& check, Row& row) const {
    const QString why = toQt(sim::in_words(check.reason, workspace_.language()));
    if (check.status == sim::Status::not_judged) {
        row.result = workspace_.say({"? not judged", "? 无法判定"});
        row.reason = workspace_.say({"Not judged, because %1.", "无法判定，因为%1。"}).arg(why);
        return;
    }
    if (!why.isEmpty())
        row.reason = workspace_.say({"Not guaranteed, because %1.", "不保证，因为%1。"}).arg(why);
    if (!check.holds) return;
    if (check.found > 0)
        row.result = check.expected ? workspace_.say({"! as expected", "! 符合预期"})
                                    : workspace_.say({"! allowed", "! 允许发生"});
    else if (!why.isEmpty())
        row.result = workspace_.say({"✓ in this run", "✓ 仅本次"});
}

void VerdictModel::addCheck(const sim::CheckRow& check) {
    // What nobody expected anything of and found nothing says nothing.
    if (!check.is_asked || (!check.expected && check.status == sim::Status::held)) return;
    Row row;
    row.check = check.name;
    row.name = toQt(check.scope ? check.name + " (" + *check.scope + ")" : check.name);
    row.expected = check.expected ? toQt(scenario::to_string(*check.expected))
                                  : workspace_.say({"not specified", "未说明"});
    row.found = QString::number(check.found);
    row.holds = check.holds;
    describe(check, row);
    for (const auto& seen : check.witnesses) {
        for (const std::string& record : seen.records) row.records.push_back(toQt(record));
        if (seen.event && row.event == trace::no_event) row.event = trace::EventId{*seen.event};
    }
    row.records.removeDuplicates();
    row.witness = row.records.mid(0, 3).join(QStringLiteral(", "));
    if (row.records.size() > 3) row.witness += QStringLiteral(" …");
    rows_.push_back(std::move(row));
}

void VerdictModel::addGuarantee(const sim::GuaranteeRow& guarantee, const sim::Account& account) {
    Row row;
    row.name = toQt(guarantee.name);
    row.expected = workspace_.say({"holds", "成立"});
    row.holds = guarantee.status == sim::Status::held;
    row.witness = toQt(sim::guarantee_reason(guarantee, account, workspace_.language()));
    if (!row.witness.isEmpty())
        row.reason = toQt(sim::guarantee_text(guarantee, account, workspace_.language()));
    if (guarantee.status == sim::Status::not_judged)
        row.result = workspace_.say({"? not judged", "? 无法判定"});
    else if (row.holds && !guarantee.exceptions.empty())
        row.result = workspace_.say({"! as expected", "! 符合预期"});
    else if (row.holds && !guarantee.configured.given)
        row.result = workspace_.say({"✓ in this run", "✓ 仅本次"});
    rows_.push_back(std::move(row));
}

QString VerdictModel::account() const {
    if (!showsResults(workspace_)) return {};
    constexpr std::size_t lines_max = 3;
    const sim::Report& report = workspace_.recording().report();
    QStringList lines;
    for (const std::string& line :
         sim::account_lines(report.account, report.effects, workspace_.language(), lines_max))
        lines.push_back(toQt(line));
    return lines.join(u'\n');
}

void VerdictModel::addInvariant(const sim::InvariantRow& invariant) {
    if (invariant.broken == 0 && invariant.status != sim::Status::not_judged) return;
    Row row;
    row.check = invariant.name;
    row.name = toQt(invariant.name);
    row.expected = invariant.allowed ? workspace_.say({"may be violated", "允许被破坏"})
                                     : workspace_.say({"never violated", "绝不被破坏"});
    row.found = workspace_.say({"violated ×%1", "被破坏 %1 次"}).arg(invariant.broken);
    row.holds = invariant.allowed;
    if (invariant.first) row.event = invariant.first->event;
    if (invariant.allowed) row.result = workspace_.say({"! as expected", "! 符合预期"});
    if (invariant.status == sim::Status::not_judged) {
        row.check.clear();
        row.found.clear();
        row.holds = true;
        row.result = workspace_.say({"? not judged", "? 无法判定"});
        row.reason = workspace_.say({"Not judged, because %1.", "无法判定，因为%1。"})
                         .arg(toQt(sim::in_words(invariant.reason, workspace_.language())));
    }
    rows_.push_back(std::move(row));
}

trace::EventId VerdictModel::eventAt(int row) const {
    return row >= 0 && row < rowCount() ? rows_[static_cast<std::size_t>(row)].event
                                        : trace::no_event;
}

QString VerdictModel::reasonAt(int row) const {
    if (row < 0 || row >= rowCount()) return {};
    const Row& one = rows_[static_cast<std::size_t>(row)];
    if (one.reason.isEmpty()) return {};
    return workspace_.say({"%1: %2", "%1：%2"}).arg(one.name, one.reason);
}

int VerdictModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(rows_.size());
}

int VerdictModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : column_count;
}

QVariant VerdictModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) return {};
    const Row& row = rows_[static_cast<std::size_t>(index.row())];
    switch (role) {
        case event_id_role:
            if (row.event == trace::no_event) return {};
            return QVariant::fromValue<qulonglong>(row.event.value);
        case holds_role: return row.holds;
        case records_role: return row.records;
        case check_role: return toQt(row.check);
        case Qt::ToolTipRole:
            if (row.reason.isEmpty()) return {};
            return QStringLiteral("<p>%1</p>").arg(row.reason.toHtmlEscaped());
        case Qt::ForegroundRole: {
            // Harm keeps its color even if the scenario expects it.
            if (row.records.isEmpty() || index.column() == expected_column) return {};
            const sim::scene::Colour harm = workspace_.theme().violation;
            return QColor(harm.red, harm.green, harm.blue);
        }
        case Qt::DisplayRole: break;
        default: return {};
    }
    switch (index.column()) {
        case name_column: return row.name;
        case expected_column: return row.expected;
        case found_column: return row.found;
        case holds_column:
            if (!row.result.isEmpty()) return row.result;
            return row.holds ? workspace_.say({"✓ passed", "✓ 成立"})
                             : workspace_.say({"✗ failed", "✗ 不成立"});
        case witness_column: return row.witness;
        default: return {};
    }
}

QVariant VerdictModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (role != Qt::DisplayRole || orientation != Qt::Horizontal) return {};
    switch (section) {
        case name_column: return workspace_.say({"Check", "检查"});
        case expected_column: return workspace_.say({"Expected", "预期"});
        case found_column: return workspace_.say({"Found", "实际"});
        case holds_column: return workspace_.say({"Result", "结论"});
        case witness_column: return workspace_.say({"Details", "详情"});
        default: return {};
    }
}

}  // namespace brokerscope::gui
