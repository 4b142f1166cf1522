#include "gui/panels/world_panel.h"

#include "gui/engine/text.h"
#include "gui/panels/acting.h"
#include "gui/panels/second_world.h"
#include "gui/widgets/plain_label.h"
#include "gui/widgets/style.h"
#include "sim/tell/scene/timeline.h"

#include <QGridLayout>
#include <QInputDialog>
#include <QLabel>
#include <QPainter>
#include <QSplitter>

#include <algorithm>
#include <set>
#include <utility>

namespace brokerscope::gui {

using sim::scene::DiskShown;

namespace {

std::string partitionName(trace::Partition partition, const sim::scene::Moment& moment) {
    return std::string(moment.view.names().text(partition.topic)) + "/" +
           std::to_string(partition.index);
}

/// A title over a picture, and next to them another pair.
void layOut(QWidget& panel, std::pair<QWidget*, QWidget*> left,
            std::pair<QWidget*, QWidget*> right) {
    auto* table = new QGridLayout(&panel);
    table->setContentsMargins(0, 0, 0, 0);
    table->setHorizontalSpacing(1);
    table->setVerticalSpacing(0);
    table->addWidget(left.first, 0, 0);
    table->addWidget(right.first, 0, 1);
    table->addWidget(left.second, 1, 0);
    table->addWidget(right.second, 1, 1);
    table->setRowStretch(1, 1);
    table->setColumnStretch(0, 1);
}

}  // namespace

WorldPanel::WorldPanel(Workspace& workspace, QWidget* parent)
    : QWidget(parent),
      workspace_(workspace),
      splitter_(new QSplitter(Qt::Vertical, this)),
      stage_(new Canvas(QStringLiteral("stage"))),
      logs_(new Canvas(QStringLiteral("logs"))),
      space_time_(new Canvas(QStringLiteral("spaceTime"))),
      load_(new Canvas(QStringLiteral("load"))),
      disk_(new Canvas(QStringLiteral("disk"))),
      disk_watch_(workspace.engine()),
      figures_(new Canvas(QStringLiteral("figures"), this)),
      second_(new SecondWorld(workspace, this)),
      first_title_(plainLabel(this)),
      second_title_(plainLabel(this)) {
    layOut(*this, {first_title_, splitter_}, {second_title_, second_});
    second_->followPartition(&logs_view_.partition);
    for (QLabel* title : {first_title_, second_title_}) {
        title->setObjectName(QStringLiteral("title"));
        title->setContentsMargins(2 * grid, grid / 2, grid, 0);
        title->hide();
    }
    splitter_->setChildrenCollapsible(false);
    splitter_->setHandleWidth(1);
    splitter_->addWidget(stage_);
    splitter_->addWidget(logs_);
    for (Canvas* canvas : {space_time_, load_, disk_}) {
        splitter_->addWidget(canvas);
        canvas->setMinimumSize(240, 120);
        canvas->hide();
    }
    splitter_->setStretchFactor(0, 3);
    splitter_->setStretchFactor(1, 2);
    stage_->setMinimumSize(240, 120);
    logs_->setMinimumHeight(96);

    const auto together = [this] { return !stage_->isHidden() && !logs_->isHidden(); };
    stage_->setSource([this](sim::scene::Size size) {
        sim::stage::Options options = choices_.options();
        options.counts_are_buttons = counts_are_buttons_;
        return stagePicture(workspace_, size,
                            options.tool ? acting_->aim().with_targets(options) : options, form(),
                            second_->scale());
    });
    logs_->setSource([this, together](sim::scene::Size size) {
        return logsPicture(workspace_, size, logs_view_, together(), second_->scale());
    });
    space_time_->setSource([this](sim::scene::Size size) {
        return spaceTimePicture(workspace_, size, choices_.options());
    });
    load_->setSource(
        [this](sim::scene::Size size) { return loadPicture(workspace_, size, second_->load()); });
    disk_->setSource([this](sim::scene::Size size) {
        return diskPicture(workspace_, size, workspace_.isOpen() ? diskShown() : DiskShown{});
    });
    connect(&disk_watch_, &DiskWatch::changed, disk_, &Canvas::refresh);
    connect(&workspace_, &Workspace::pictureChanged, this, [this] {
        askForDisk();
        // Who plays sees it when it is known, and not twice a frame.
        const bool comes =
            workspace_.isOpen() && workspace_.playback()->playing() && workspace_.engine().busy();
        if (!comes) disk_->refresh();
    });
    figures_->setSource([this](sim::scene::Size size) {
        return sim::scene::figure_chart(chart_, workspace_.look(size));
    });
    figures_->hide();
    connect(&workspace_, &Workspace::pictureChanged, figures_, &Canvas::refresh);
    for (Canvas* canvas : canvases()) {
        if (canvas != disk_)
            connect(&workspace_, &Workspace::pictureChanged, canvas, &Canvas::refresh);
        connect(canvas, &Canvas::clicked, this,
                [this](const QString& entity, QPointF, Qt::KeyboardModifiers modifiers) {
                    choose(entity, modifiers);
                });
        connect(canvas, &Canvas::hovered, this,
                [this](const QString& entity) { workspace_.hover(fromQt(entity)); });
    }
    for (Canvas* canvas : {&second_->stage(), &second_->logs()})
        connect(canvas, &Canvas::clicked, this, [this](const QString& entity) {
            if (taker_) taker_(entity);
        });
    watchWorkspace();
}

void WorldPanel::watchWorkspace() {
    connect(&workspace_, &Workspace::pictureChanged, this, &WorldPanel::tellTimes);
    connect(logs_, &Canvas::wheeled, this, &WorldPanel::scrollLogs);
    connect(&workspace_, &Workspace::themeChanged, this, &WorldPanel::divide);
    connect(&workspace_, &Workspace::focusChanged, this, &WorldPanel::followFocus);
    connect(&workspace_, &Workspace::opened, this, &WorldPanel::startAgain);
    connect(&workspace_, &Workspace::closed, this, &WorldPanel::startAgain);
}

/// The line between two runs, in the gap that the layout leaves.
void WorldPanel::paintEvent(QPaintEvent*) {
    if (!second_->isVisible()) return;
    QPainter(this).fillRect(second_->x() - 1, 0, 1, second_->geometry().bottom(),
                            palette().color(QPalette::PlaceholderText));
}

void WorldPanel::compareWith(const RecordingPtr& recording, std::function<Position()> position,
                             const QString& first_title, const QString& second_title) {
    for (QLabel* title : {first_title_, second_title_}) title->setVisible(recording != nullptr);
    static_cast<QGridLayout*>(layout())->setColumnStretch(1, recording != nullptr ? 1 : 0);
    const bool otherwise = second_->comparing() != (recording != nullptr);
    second_->compareWith(recording, std::move(position));
    static_cast<QGridLayout*>(layout())->setColumnStretch(1, recording ? 1 : 0);
    setTitles(first_title, second_title);
    if (otherwise) divide();
    for (Canvas* canvas : {stage_, logs_}) canvas->refresh();  // their scale depends on both runs
}

void WorldPanel::setTitles(const QString& first, const QString& second) {
    first_name_ = first;
    second_name_ = second;
    tellTimes();
}

void WorldPanel::showFigures(sim::scene::FigureChart chart) {
    if (chart == chart_) return;
    chart_ = std::move(chart);
    figures_->setGeometry(rect());
    figures_->setVisible(!chart_.bars.empty());
    figures_->raise();
    figures_->refresh();
}

/// One run may end before the other: then the clock is only the first one's.
void WorldPanel::tellTimes() {
    QString first = first_name_;
    QString second = second_name_;
    if (second_->comparing() && workspace_.isOpen()) {
        const std::string here = sim::scene::clock_text(workspace_.playback()->time());
        const std::string there = sim::scene::clock_text(second_->time());
        if (here != there) {
            first += QStringLiteral(" · ") + toQt(here);
            second += QStringLiteral(" · ") + toQt(there);
        }
    }
    first_title_->setText(first);
    second_title_->setText(second);
}

void WorldPanel::setShows(Shows shows) {
    shows_ = shows;
    divide();
    stage_->refresh();
}

StageForm WorldPanel::form() const {
    if (shows_ == Shows::overview) return StageForm::overview;
    if (shows_ == Shows::durability) return StageForm::durability;
    return shows_ == Shows::ownership ? StageForm::ownership : StageForm::cluster;
}

std::pair<QString, QString> WorldPanel::titles() const {
    return {first_title_->text(), second_title_->text()};
}

bool WorldPanel::pressControl(const std::string& id) {
    const bool is_control = choices_.press(id);
    // A run skips its idle time, so the moment would be gone before the target is clicked.
    if (is_control && choices_.options().tool) workspace_.playback()->pause();
    restage();
    return is_control;
}

void WorldPanel::choose(const QString& entity, Qt::KeyboardModifiers modifiers) {
    const std::string id = fromQt(entity);
    if (pressControl(id)) return;
    if (const auto tool = choices_.options().tool; tool && !id.starts_with("button:")) {
        const QPoint place = stage_->placeOf(id).center().toPoint();
        if (acting_->useTool(*tool, id, stage_->mapToGlobal(place))) pressControl("button:cancel");
        return;
    }
    if (taker_ && taker_(entity)) return;
    if (pressInLogs(id)) return;
    turnDisk(id);
    workspace_.select(id);
    const std::string record = workspace_.recordOf(id);
    if (!record.empty() && modifiers.testFlag(Qt::AltModifier)) workspace_.follow(record);
}

bool WorldPanel::pressInLogs(const std::string& id) {
    if (!workspace_.isOpen()) return false;
    sim::scene::Moment moment = workspace_.playback()->moment();
    if (id.starts_with("partition:")) {
        for (const trace::Partition& partition : sim::scene::partitions_in_order(moment)) {
            if ("partition:" + partitionName(partition, moment) == id)
                logs_view_ = {.partition = partition, .first = {}};
        }
        second_->logs().refresh();
        logs_->refresh();
        disk_->refresh();
        askForDisk();
    }
    if (id == "button:disk-find") {
        askWhatToFind();
        return true;
    }
    constexpr std::string_view segment = "button:disk-segment-";
    if (id.starts_with(segment) || id == "button:disk-end")
        return findOnDisk(id.starts_with(segment) ? id.substr(segment.size()) : std::string());
    if (!id.starts_with("button:logs-")) return false;
    const sim::scene::Look look = workspace_.look(
        {static_cast<double>(logs_->width()), static_cast<double>(logs_->height())});
    logs_view_.first = sim::scene::first_after(id, moment, look, logs_view_);
    logs_->refresh();
    return true;
}

void WorldPanel::scrollLogs(double steps) {
    const std::string button = steps > 0 ? "button:logs-earlier" : "button:logs-later";
    if (logs_->placeOf(button).isEmpty()) return;
    pressInLogs(button);
}

void WorldPanel::divide() {
    const int high = splitter_->height();
    const bool stage_too =
        shows_ == Shows::both || shows_ == Shows::stage || form() != StageForm::cluster;
    const bool logs_too = shows_ == Shows::both || shows_ == Shows::logs;
    space_time_->setVisible(shows_ == Shows::space_time);
    load_->setVisible(shows_ == Shows::load);
    disk_->setVisible(shows_ == Shows::disk);
    askForDisk();
    stage_->setVisible(stage_too);
    if (!workspace_.isOpen() || shows_ != Shows::both || high < 2 * grid) {
        logs_->setVisible(logs_too);
        const bool load = shows_ == Shows::load;
        const bool disk = shows_ == Shows::disk;
        second_->setShows({.stage = shows_ != Shows::logs && !load && !disk,
                           .logs = logs_too,
                           .load = load,
                           .disk = disk,
                           .form = form()});
        return;
    }
    const int logs = sim::logs_height(workspace_.recording().scenario(), workspace_.theme(), high,
                                      second_->comparing());
    const bool both = logs > 0;
    logs_->setVisible(both);
    second_->setShows({.stage = true, .logs = both});
    if (!both) return;
    splitter_->setSizes({high - logs, logs});
    second_->divide({high - logs, logs});
}

void WorldPanel::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    figures_->setGeometry(rect());
    divide();
}

void WorldPanel::setStaging(const sim::stage::Options& step) {
    choices_.follow(step);
    restage();
}

void WorldPanel::setCountsAreButtons(bool are_buttons) {
    counts_are_buttons_ = are_buttons;
    stage_->refresh();
}

sim::stage::Options WorldPanel::staging() const {
    sim::stage::Options options = choices_.options();
    options.has_controls = false;
    options.tool.reset();
    return options;
}

void WorldPanel::restage() {
    space_time_->refresh();
    stage_->refresh();
    second_->setStaging(staging());
    Q_EMIT restaged();
}

/// Whoever points at a partition, or at something in it, wants to see its log.
void WorldPanel::followFocus() {
    if (!workspace_.isOpen()) return;
    for (const std::string& id : workspace_.focus()) turnDisk(id);
    const auto other = sim::partition_in_focus(workspace_.playback()->moment(), workspace_.focus(),
                                               logs_view_.partition);
    if (!other) return;
    logs_view_ = {.partition = other, .first = {}};
    second_->logs().refresh();
    logs_->refresh();
    disk_->refresh();
    askForDisk();
}

DiskShown WorldPanel::diskShown() const {
    const sim::scene::Moment moment = workspace_.playback()->moment();
    const std::vector<trace::Partition> partitions = sim::scene::partitions_in_order(moment);
    if (partitions.empty()) return {};
    const trace::Partition partition = logs_view_.partition.value_or(partitions.front());
    return {.partition = partition,
            .node = disk_node_.empty() ? sim::scene::first_replica(partition, moment) : disk_node_,
            .view = disk_watch_.view()};
}

void WorldPanel::turnDisk(std::string_view entity) {
    if (!workspace_.isOpen()) return;
    const std::string_view node = sim::broker_of(entity, workspace_.recording().scenario());
    if (node.empty()) return;
    disk_node_ = node;
    disk_->refresh();
    askForDisk();
}

bool WorldPanel::findOnDisk(const std::string& what) {
    const auto sought = sim::parse_sought(what, workspace_.recording().scenario().came.time_zero);
    if (!what.empty() && !sought) return false;
    if (sought_ == sought) return true;
    sought_ = sought;
    disk_->refresh();
    askForDisk();
    return true;
}

void WorldPanel::findFocusOnDisk(bool shown) {
    std::string offset;
    for (const std::string& id : workspace_.focus())
        if (shown && id.starts_with("record:")) offset = id.substr(id.find('#') + 1);
    findOnDisk(offset);
}

void WorldPanel::askWhatToFind() {
    auto* dialog = new QInputDialog(this);
    dialog->setObjectName(QStringLiteral("findDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(workspace_.say({"Find in log", "在日志中查找"}));
    dialog->setLabelText(workspace_.say(
        {"Offset (such as 4711) or time (such as 3.2s):", "偏移量（如 4711）或时间（如 3.2s）："}));
    dialog->setOkButtonText(workspace_.say({"Find", "查找"}));
    dialog->setCancelButtonText(workspace_.say({"Cancel", "取消"}));
    connect(dialog, &QInputDialog::textValueSelected, this, [this](const QString& what) {
        if (!findOnDisk(fromQt(what.trimmed())))
            Q_EMIT workspace_.failed(
                workspace_.say({"Enter an offset such as 4711 or a time such as 3.2s.",
                                "请输入偏移量（如 4711）或时间（如 3.2s）。"}));
    });
    dialog->open();
}

/// Only while it is in sight: the scenario runs again for it.
void WorldPanel::askForDisk() {
    if (!workspace_.isOpen() || disk_->isHidden()) return disk_watch_.forget();
    const DiskShown shown = diskShown();
    if (shown.node.empty()) return;
    const std::string_view topic = workspace_.recording().names().text(shown.partition.topic);
    const sim::DiskPlace place{shown.node, {std::string(topic), shown.partition.index}, sought_};
    disk_watch_.ask(workspace_.sharedRecording(), place, workspace_.playback()->position());
    if (second_->comparing()) second_->showDisk(place);
}

void WorldPanel::startAgain() {
    logs_view_ = {};
    choices_.put_down_tool();
    disk_node_.clear();
    sought_.reset();
    divide();
    for (Canvas* canvas : canvases()) canvas->refresh();
}

}  // namespace brokerscope::gui
