#include "gui/home/library_page.h"

#include "gui/home/card_pictures.h"
#include "gui/widgets/card_button.h"
#include "gui/widgets/choice_box.h"
#include "gui/widgets/plain_label.h"
#include "gui/widgets/style.h"
#include "sim/picture/scene/library_groups.h"
#include "sim/scenario/load.h"
#include "sim/session/confirmed.h"
#include "sim/session/library.h"

#include <QCheckBox>
#include <QComboBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QScrollArea>
#include <QToolButton>

#include <algorithm>
#include <set>

namespace brokerscope::gui {

namespace {

constexpr int card_width_min = 340;

QString groupName(const std::string& group, std::string_view language) {
    return toQt(sim::scene::name_of_group(group, language));
}

QString lower(std::string_view text) { return toQt(text).toLower(); }

QFrame* hairline(QWidget* parent) {
    auto* line = new QFrame(parent);
    line->setObjectName(QStringLiteral("hairline"));
    return line;
}

}  // namespace

std::vector<LibraryCard> readLibraryCards() {
    std::vector<LibraryCard> cards;
    const sim::Confirmations confirmations;
    for (const sim::LibraryEntry& entry : sim::list_library(sim::library_folder())) {
        const auto loaded = scenario::load_file(entry.path);
        if (!loaded) continue;
        cards.push_back({loaded->id, loaded->title, loaded->summary, loaded->group, loaded->teaches,
                         loaded->variants, confirmations.version_for(sim::fingerprint(*loaded))});
    }
    std::ranges::stable_sort(
        cards, {}, [](const LibraryCard& card) { return sim::scene::rank_of_group(card.group); });
    return cards;
}

bool fits(const LibraryCard& card, std::string_view search, std::string_view concept_id) {
    if (!concept_id.empty() && std::ranges::find(card.teaches, concept_id) == card.teaches.end())
        return false;
    QString text = lower(card.id) + QLatin1Char(' ') + lower(card.group);
    for (const scenario::Text* part : {&card.title, &card.summary})
        for (const auto& [language, words] : part->by_language)
            text += QLatin1Char(' ') + lower(words);
    for (const std::string& term : card.teaches) text += QLatin1Char(' ') + lower(term);
    const QStringList words = lower(search).split(QLatin1Char(' '), Qt::SkipEmptyParts);
    return std::ranges::all_of(words, [&](const QString& word) { return text.contains(word); });
}

LibraryPage::LibraryPage(Workspace& workspace, const sim::lesson::Glossary& glossary,
                         QWidget* parent)
    : QWidget(parent),
      workspace_(workspace),
      glossary_(glossary),
      pictures_(new CardPictures(workspace, this)) {
    setObjectName(QStringLiteral("library"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(4 * grid, 3 * grid, 4 * grid, 0);
    column->setSpacing(2 * grid);

    auto* top = new QHBoxLayout;
    top->setSpacing(2 * grid);
    auto* back = new QToolButton(this);
    back->setObjectName(QStringLiteral("doors-back"));
    back->setText(QStringLiteral("← ") + workspace_.say("Home"));
    connect(back, &QToolButton::clicked, this, &LibraryPage::backWanted);
    auto* title = new QLabel(workspace_.say("Library"), this);
    title->setObjectName(QStringLiteral("heading"));
    search_ = new QLineEdit(this);
    search_->setObjectName(QStringLiteral("library-search"));
    search_->setPlaceholderText(workspace_.say("Search"));
    search_->setAccessibleName(search_->placeholderText());
    search_->setClearButtonEnabled(true);
    search_->setMinimumWidth(30 * grid);
    concepts_ = new ChoiceBox(this);
    concepts_->setObjectName(QStringLiteral("library-concepts"));
    concepts_->setAccessibleName(workspace_.say("Filter by concept"));
    concepts_->addItem(workspace_.say("All concepts"), QString());
    paused_ = new QCheckBox(workspace_.say("Start paused"), this);
    paused_->setObjectName(QStringLiteral("library-paused"));
    paused_->setChecked(workspace_.settings().flag(QStringLiteral("library/paused"), true));
    top->addWidget(back);
    top->addWidget(title);
    top->addStretch();
    top->addWidget(search_);
    top->addWidget(concepts_);
    top->addWidget(paused_);
    column->addLayout(top);
    column->addWidget(hairline(this));

    scroll_ = new QScrollArea(this);
    scroll_->setObjectName(QStringLiteral("library-cards"));
    scroll_->setWidgetResizable(true);
    scroll_->setFrameShape(QFrame::NoFrame);
    scroll_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll_->setFocusPolicy(Qt::NoFocus);
    column->addWidget(scroll_, 1);

    connect(search_, &QLineEdit::textChanged, this, &LibraryPage::fill);
    connect(concepts_, &QComboBox::currentIndexChanged, this, &LibraryPage::fill);
    connect(paused_, &QCheckBox::toggled, this,
            [this](bool on) { workspace_.settings().set(QStringLiteral("library/paused"), on); });
    fill();
}

void LibraryPage::setCards(std::vector<LibraryCard> cards) {
    cards_ = std::move(cards);
    std::set<std::string> concepts;
    for (const LibraryCard& card : cards_)
        concepts.insert(card.teaches.begin(), card.teaches.end());
    for (const std::string& id : concepts) {
        const sim::lesson::Term* term = glossary_.find(id);
        concepts_->addItem(term ? toQt(term->short_name(workspace_.language())) : toQt(id),
                           toQt(id));
    }
    fill();
}

void LibraryPage::focusSearch() { search_->setFocus(Qt::TabFocusReason); }

int LibraryPage::columns() const { return std::clamp((width() - 8 * grid) / card_width_min, 1, 4); }

void LibraryPage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    if (columns() != columns_) fill();
}

QWidget* LibraryPage::makeCard(const LibraryCard& card) {
    const std::string& language = workspace_.language();
    const QString title = toQt(card.title.in(language));
    auto* frame = new QFrame;
    frame->setObjectName(QStringLiteral("card"));
    // Columns are equally wide, whatever stands in them.
    frame->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto* all = new QVBoxLayout(frame);
    all->setContentsMargins(grid / 2, grid / 2, grid / 2, grid);
    all->setSpacing(0);
    auto* open = new CardButton(QStringLiteral("scenario-") + toQt(card.id), QStringLiteral("row"));
    open->setAccessibleName(title);
    open->setAccessibleDescription(toQt(card.summary.in(language)));
    auto* words = new QVBoxLayout(open);
    words->setContentsMargins(grid * 3 / 2, grid * 3 / 2, grid * 3 / 2, grid);
    words->setSpacing(grid);
    words->addWidget(pictures_->widgetFor(card.id));
    words->addWidget(wrapped(title, QStringLiteral("title"), open));
    words->addWidget(wrapped(toQt(card.summary.in(language)), {}, open));
    words->addWidget(wrapped(toQt(card.id), QStringLiteral("quiet"), open));
    if (!card.confirmed_on.empty())
        words->addWidget(wrapped(toQt("✓ " + sim::confirmed_on(card.confirmed_on, language)),
                                 QStringLiteral("quiet"), open));
    connect(open, &QPushButton::clicked, this,
            [this, id = toQt(card.id)] { Q_EMIT scenarioWanted(id, {}, paused_->isChecked()); });
    all->addWidget(open);
    for (const scenario::VariantInfo& variant : card.variants) {
        const std::string& name = variant.title.in(language);
        const QString text = toQt(name.empty() ? variant.name : name);
        auto* with = new CardButton(
            QStringLiteral("scenario-") + toQt(card.id) + QLatin1Char('-') + toQt(variant.name),
            QStringLiteral("row"));
        with->setAccessibleName(title + QStringLiteral(": ") + text);
        auto* line = new QHBoxLayout(with);
        line->setContentsMargins(grid * 3 / 2, grid / 2, grid * 3 / 2, grid / 2);
        auto* label = wrapped(QStringLiteral("→ ") + text, {}, with);
        label->setProperty("kind", QStringLiteral("variant"));
        line->addWidget(label);
        connect(with, &QPushButton::clicked, this,
                [this, id = toQt(card.id), which = toQt(variant.name)] {
                    Q_EMIT scenarioWanted(id, which, paused_->isChecked());
                });
        all->addWidget(with);
    }
    all->addStretch();
    return frame;
}

void LibraryPage::fill() {
    columns_ = columns();
    auto* page = new QWidget;
    page->setObjectName(QStringLiteral("page"));
    auto* cells = new QGridLayout(page);
    cells->setContentsMargins(0, 0, grid, 4 * grid);
    cells->setHorizontalSpacing(2 * grid);
    cells->setVerticalSpacing(2 * grid);
    for (int column = 0; column < columns_; ++column) cells->setColumnStretch(column, 1);
    const std::string search = fromQt(search_->text());
    const std::string concept_id = fromQt(concepts_->currentData().toString());
    int row = 0, column = 0;
    std::string group;
    for (const LibraryCard& card : cards_) {
        if (!fits(card, search, concept_id)) continue;
        if (card.group != group) {
            if (!group.empty()) ++row;
            group = card.group;
            column = 0;
            auto* name = plainLabel(page, groupName(group, workspace_.language()));
            name->setObjectName(QStringLiteral("heading"));
            name->setContentsMargins(0, row == 0 ? 0 : 2 * grid, 0, 0);
            cells->addWidget(name, row++, 0, 1, columns_);
        } else if (column == columns_) {
            column = 0;
            ++row;
        }
        cells->addWidget(makeCard(card), row, column++);
    }
    if (group.empty())
        cells->addWidget(wrapped(cards_.empty() ? workspace_.say("Reading the library…")
                                                : workspace_.say("No scenarios match your search."),
                                 QStringLiteral("quiet"), page),
                         0, 0, 1, columns_);
    cells->setRowStretch(row + 1, 1);
    scroll_->setWidget(page);
}

}  // namespace brokerscope::gui
