// The tracks of the course, and the lessons and labs of the chosen one. See start_page.h.
#include "gui/engine/text.h"
#include "gui/home/lesson_row.h"
#include "gui/home/start_page.h"
#include "gui/widgets/style.h"
#include "sim/lessons/model/tracks.h"

#include <fmt/format.h>
#include <QGridLayout>
#include <QLabel>
#include <QToolButton>
#include <QVBoxLayout>

namespace brokerscope::gui {

QWidget* StartPage::makeTracks() {
    constexpr int columns = 4;
    const std::string& language = workspace_.language();
    auto* all = new QWidget;
    auto* cards = new QGridLayout(all);
    cards->setContentsMargins(0, grid, 0, 0);
    cards->setSpacing(grid);
    for (int place = 0; const sim::lesson::Track& track : library_.course.tracks) {
        const bool is_chosen = &track == shown_track(library_.course, progress_.track);
        auto* card = new CardButton(toQt("track-" + track.id), toQt(is_chosen ? "next" : "card"));
        const QString title = toQt(track.title.in(language));
        card->setAccessibleName(title + (is_chosen ? workspace_.say(", chosen") : QString()));
        auto* words = new QVBoxLayout(card);
        words->addWidget(wrapped(title, QStringLiteral("heading"), card));
        words->addWidget(wrapped(toQt(track.summary.in(language)), QStringLiteral("quiet"), card));
        words->addStretch();
        words->addWidget(wrapped(workspace_.say("{} min", schedule_of(library_, track.id).back()),
                                 QStringLiteral("quiet"), card));
        connect(card, &QPushButton::clicked, this,
                [this, id = toQt(is_chosen ? "" : track.id)] { Q_EMIT trackWanted(id); });
        cards->addWidget(card, place / columns, place % columns);
        cards->setColumnStretch(place++ % columns, 1);
    }
    return all;
}

QWidget* StartPage::makeRows(const std::vector<std::string>& ids) {
    auto* all = new QWidget;
    auto* column = new QVBoxLayout(all);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(grid);
    for (const std::string& id : ids) {
        const sim::lesson::Lesson* lesson = library_.find(id);
        if (lesson == nullptr) continue;
        auto* row = lessonRow(*lesson, stateOf(*lesson, progress_),
                              lesson == nextLesson() && !progress_.finished(id), workspace_);
        connect(row, &QPushButton::clicked, this,
                [this, wanted = toQt(id)] { Q_EMIT lessonWanted(wanted); });
        column->addWidget(row);
    }
    return all;
}

QWidget* StartPage::makeModules() {
    const std::string& language = workspace_.language();
    QWidget* all = makeRows({});
    auto* column = static_cast<QVBoxLayout*>(all->layout());
    const std::vector<std::int32_t> starts = schedule_of(library_, progress_.track);
    for (std::size_t number = 0;
         const sim::lesson::Module& module : modules_of(library_.course, progress_.track)) {
        const QString discuss = toQt(module.discuss.in(language));
        QString title = toQt(fmt::format("{}  {}", ++number, module.title.in(language)));
        if (!discuss.isEmpty())
            title += workspace_.say(" · {}–{} min", starts[number - 1], starts[number]);
        column->addSpacing(2 * grid);
        column->addWidget(wrapped(title, QStringLiteral("quiet"), all));
        column->addWidget(
            wrapped(toQt(module.question.in(language)), QStringLiteral("heading"), all));
        column->addWidget(makeRows(module.lessons));
        if (!discuss.isEmpty())
            column->addWidget(wrapped(workspace_.say("Discuss: ") + discuss, {}, all));
        column->addWidget(makeRows(module.labs));
        if (module.further.empty()) continue;
        auto* fold = new QToolButton(all);
        fold->setObjectName(toQt("optional-" + module.id));
        fold->setText(workspace_.say("Optional lessons ({})", module.further.size()));
        fold->setCheckable(true);
        column->addWidget(fold, 0, Qt::AlignLeft);
        QWidget* optional = makeRows(module.further);
        column->addWidget(optional);
        optional->hide();
        connect(fold, &QToolButton::toggled, optional, &QWidget::setVisible);
    }
    return all;
}

}  // namespace brokerscope::gui
