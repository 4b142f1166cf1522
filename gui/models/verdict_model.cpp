#include "gui/models/verdict_model.h"

#include "gui/engine/truncated.h"
#include "sim/picture/scene/timeline/timeline.h"
#include "sim/tell/report/account_text.h"
#include "sim/tell/report/report_text.h"

#include <QColor>

#include <algorithm>

namespace brokerscope::gui {

namespace {

Translatable wordsOf(sim::RunVerdict verdict) {
    switch (verdict) {
        case sim::RunVerdict::as_expected: return msg("The run met the scenario's expectations.");
        case sim::RunVerdict::not_as_expected:
            return msg("The run did not meet the scenario's expectations.");
        case sim::RunVerdict::vacuous:
            return msg(
                "The expectations were met, but a fault had no effect, so this run proves "
                "nothing.");
        case sim::RunVerdict::invariant_broken:
            return msg("An invariant was violated. This must never happen.");
        case sim::RunVerdict::incomplete: return msg("The run was stopped before it finished.");
        case sim::RunVerdict::inconclusive: return msg("A required check could not be judged.");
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
            "The program failed this trial of a crash test. The checks below see only Kafka.");
    return workspace_.say(wordsOf(workspace_.recording().report().verdict));
}

void VerdictModel::reset() {
    beginResetModel();
    rows_.clear();
    if (showsResults(workspace_)) {
        const sim::Report& report = workspace_.recording().report();
        for (const sim::GuaranteeRow& row : report.guarantees)
            if (row.is_worth_showing()) addGuarantee(row, report.account);
        for (const sim::CheckRow& check : report.checks) addCheck(check);
        for (const sim::FigureRow& figure : report.figures) {
            Row row;
            row.name =
                toQt(figure.scope.empty() ? figure.name : figure.name + " (" + figure.scope + ")");
            row.expected = toQt(scenario::to_string(figure.expected));
            row.found = figure.is_judged ? numberOf(figure.found, figure.expected.unit)
                                         : workspace_.say("not measured");
            row.holds = figure.holds;
            rows_.push_back(std::move(row));
        }
        for (const sim::InvariantRow& invariant : report.invariants) addInvariant(invariant);
        for (const std::string& kind : report.not_reached) {
            Row row;
            row.name = toQt(kind);
            row.expected = workspace_.say("occurs");
            row.found = workspace_.say("never");
            row.holds = false;
            rows_.push_back(std::move(row));
        }
        for (const sim::FaultRow& fault : report.faults) {
            if (!fault.vacuous()) continue;
            Row row;
            row.name = workspace_.say("fault {}: {}", fault.fault, toQt(fault.action));
            row.expected = workspace_.say("has an effect");
            row.found = workspace_.say("no effect");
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
        row.result = workspace_.say("? not judged");
        row.reason = workspace_.say("Not judged, because {}.", why);
        return;
    }
    if (!why.isEmpty()) row.reason = workspace_.say("Not guaranteed, because {}.", why);
    if (!check.holds) return;
    if (check.found > 0)
        row.result = check.expected ? workspace_.say("! as expected") : workspace_.say("! allowed");
    else if (!why.isEmpty())
        row.result = workspace_.say("✓ in this run");
}

void VerdictModel::addCheck(const sim::CheckRow& check) {
    // What nobody expected anything of and found nothing says nothing.
    if (!check.is_asked || (!check.expected && check.status == sim::Status::held)) return;
    Row row;
    row.check = check.name;
    row.name = toQt(check.scope ? check.name + " (" + *check.scope + ")" : check.name);
    row.expected = check.expected ? toQt(scenario::to_string(*check.expected))
                                  : workspace_.say("not specified");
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
    row.name = toQt(guarantee.title());
    row.expected = workspace_.say("holds");
    row.holds = guarantee.status == sim::Status::held;
    row.witness = toQt(sim::guarantee_reason(guarantee, account, workspace_.language()));
    if (!row.witness.isEmpty())
        row.reason = toQt(sim::guarantee_text(guarantee, account, workspace_.language()));
    if (guarantee.status == sim::Status::not_judged)
        row.result = workspace_.say("? not judged");
    else if (row.holds && !guarantee.exceptions.empty())
        row.result = workspace_.say("! as expected");
    else if (row.holds && !guarantee.configured.given)
        row.result = workspace_.say("✓ in this run");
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
    row.expected =
        invariant.allowed ? workspace_.say("may be violated") : workspace_.say("never violated");
    row.found = workspace_.say("violated ×{}", invariant.broken);
    row.holds = invariant.allowed;
    if (invariant.first) row.event = invariant.first->event;
    if (invariant.allowed) row.result = workspace_.say("! as expected");
    if (invariant.status == sim::Status::not_judged) {
        row.check.clear();
        row.found.clear();
        row.holds = true;
        row.result = workspace_.say("? not judged");
        row.reason = workspace_.say("Not judged, because {}.",
                                    toQt(sim::in_words(invariant.reason, workspace_.language())));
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
    return workspace_.say("{}: {}", one.name, one.reason);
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
            return row.holds ? workspace_.say("✓ passed") : workspace_.say("✗ failed");
        case witness_column: return row.witness;
        default: return {};
    }
}

QVariant VerdictModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (role != Qt::DisplayRole || orientation != Qt::Horizontal) return {};
    switch (section) {
        case name_column: return workspace_.say("Check");
        case expected_column: return workspace_.say("Expected");
        case found_column: return workspace_.say("Found");
        case holds_column: return workspace_.say("Result");
        case witness_column: return workspace_.say("Details");
        default: return {};
    }
}

}  // namespace brokerscope::gui
