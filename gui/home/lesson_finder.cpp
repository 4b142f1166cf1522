#include "gui/home/lesson_finder.h"

#include "gui/engine/text.h"
#include "gui/home/lesson_row.h"
#include "gui/widgets/style.h"

#include <QLabel>
#include <QLineEdit>
#include <QVBoxLayout>

namespace brokerscope::gui {

namespace {

/// As many as have room in a small window; whoever wants more asks more closely.
constexpr std::size_t rows_max = 6;

}  // namespace

LessonFinder::LessonFinder(const Workspace& workspace, const sim::lesson::Library& library,
                           const sim::lesson::Progress& progress, QWidget* parent)
    : QWidget(parent),
      workspace_(workspace),
      library_(library),
      progress_(progress),
      asked_(new QLineEdit(this)),
      column_(new QVBoxLayout(this)) {
    column_->setContentsMargins(0, 0, 0, 0);
    column_->setSpacing(grid);
    auto* question = wrapped(workspace_.say("What do you want to learn?"), {}, this);
    question->setProperty("kind", QStringLiteral("lead"));
    question->setAlignment(Qt::AlignHCenter);
    column_->addWidget(question);
    asked_->setObjectName(QStringLiteral("lesson-search"));
    asked_->setProperty("kind", QStringLiteral("ask"));
    asked_->setClearButtonEnabled(true);
    asked_->setAccessibleName(question->text());
    asked_->setPlaceholderText(
        workspace_.say("Ask a question, such as: why did a message arrive twice?"));
    column_->addWidget(asked_);
    connect(asked_, &QLineEdit::textChanged, this, &LessonFinder::find);
    connect(asked_, &QLineEdit::returnPressed, this, [this] {
        if (asked_->text().trimmed().isEmpty()) return Q_EMIT nothingAsked();
        if (!lessons_.empty()) Q_EMIT lessonWanted(toQt(lessons_.front()));
    });
}

void LessonFinder::focusSearch() { asked_->setFocus(Qt::TabFocusReason); }

bool LessonFinder::forget() {
    if (asked_->text().isEmpty()) return false;
    asked_->clear();
    return true;
}

void LessonFinder::find() {
    delete found_;
    found_ = nullptr;
    const QString asked = asked_->text().trimmed();
    Q_EMIT searching(!asked.isEmpty());
    if (asked.isEmpty()) return index_.reset();
    if (!index_) index_ = sim::lesson::index_of(library_);
    lessons_ = index_->find(fromQt(asked));
    if (lessons_.size() > rows_max) lessons_.resize(rows_max);
    found_ = new QWidget(this);
    auto* rows = new QVBoxLayout(found_);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(grid / 2);
    for (const std::string& id : lessons_) {
        const sim::lesson::Lesson* lesson = library_.find(id);
        if (lesson == nullptr) continue;
        auto* row = lessonRow(*lesson, stateOf(*lesson, progress_), false, workspace_);
        row->setObjectName(QStringLiteral("found-") + toQt(lesson->id));  // the path has it, too
        connect(row, &QPushButton::clicked, this,
                [this, id = toQt(lesson->id)] { Q_EMIT lessonWanted(id); });
        rows->addWidget(row);
    }
    if (lessons_.empty())
        rows->addWidget(wrapped(workspace_.say("No lessons match your search."),
                                QStringLiteral("quiet"), found_));
    column_->addWidget(found_);
    found_->show();
}

}  // namespace brokerscope::gui
