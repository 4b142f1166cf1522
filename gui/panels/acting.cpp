#include "gui/panels/acting.h"

#include "gui/engine/literal_text.h"
#include "gui/engine/save_file.h"
#include "gui/panels/drag_bin.h"
#include "gui/widgets/format.h"
#include "gui/widgets/plain_label.h"
#include "gui/widgets/prompts.h"
#include "gui/widgets/style.h"

#include <QFileInfo>
#include <QLabel>
#include <QLineF>
#include <QVBoxLayout>
#include <QWidgetAction>

#include <algorithm>
#include <cmath>

namespace brokerscope::gui {

using sim::Act;
using sim::ActChoice;

namespace {

constexpr double drag_least = 3 * grid;

const ActChoice* choiceOf(const Act& act, const std::string& id) {
    if (id.empty()) return &act.choices.front();
    const auto at = std::ranges::find(act.choices, id, &ActChoice::id);
    return at == act.choices.end() ? nullptr : &*at;
}

/// Saves a run with real clients as a trace, and any other run as a scenario.
SaveResult saveRun(const sim::Recording& run, const QString& file, std::string_view language) {
    if (run.was_served()) {
        if (SaveResult allowed = checkReplaceable(file, FileKind::trace, language); !allowed)
            return allowed;
        if (const auto saved = run.save_served(fromQt(file)); !saved)
            return std::unexpected(toQt(saved.error()));
        return {};
    }
    // The file name becomes the title, to tell it apart from the original scenario.
    const std::string name = fromQt(QFileInfo(file).completeBaseName());
    return saveFile(file, run.save({{{"en", name}, {"zh", name}}}), FileKind::scenario, language);
}

/// An entry of a menu that cannot be chosen, with the reason below its name.
QWidgetAction* refused(QMenu& menu, const QString& title, const QString& why_not) {
    auto* inside = new QWidget(&menu);
    auto* rows = new QVBoxLayout(inside);
    rows->setContentsMargins(3 * grid, grid / 2, 4 * grid, grid / 2);
    rows->setSpacing(0);
    auto* name = plainLabel(inside, title);
    name->setObjectName(QStringLiteral("refused"));
    auto* reason = plainLabel(inside, why_not);
    reason->setObjectName(QStringLiteral("quiet"));
    name->setEnabled(false);
    rows->addWidget(name);
    rows->addWidget(reason);
    auto* action = new QWidgetAction(&menu);
    action->setDefaultWidget(inside);
    action->setText(title);
    action->setToolTip(literalToolTip(why_not));
    action->setEnabled(false);
    return action;
}

}  // namespace

Acting::Acting(Workspace& workspace, QWidget& window)
    : QObject(&window), workspace_(workspace), window_(window) {
    connect(&workspace_, &Workspace::acted, this, &Acting::onActed);
    connect(&workspace_, &Workspace::failed, this, [this] { doing_.clear(); });
}

void Acting::setRule(
    std::function<scenario::Text(std::string_view act, std::string_view entity)> refusal) {
    refusal_ = std::move(refusal);
    workspace_.viewer().set_rule(refusal_);
}

void Acting::setBranchName(std::function<std::string()> name) { branch_name_ = std::move(name); }

QString Acting::say(const scenario::Text& text) const {
    return toQt(text.in(workspace_.language()));
}

sim::Aim Acting::aim() const { return workspace_.viewer().aim(*workspace_.playback()); }

std::vector<Act> Acting::actsOn(std::string_view entity) const {
    return workspace_.isOpen() ? aim().acts(entity) : std::vector<Act>{};
}

bool Acting::allows(const Act& act) {
    if (!act.legal()) Q_EMIT told(say(act.why_not), {});
    return act.legal();
}

bool Acting::use(const Act& act) {
    if (allows(act)) perform(act, act.choices.front());
    return act.legal();
}

std::optional<Act> Acting::allowed(const std::string& entity, std::string_view id) {
    const std::vector<Act> acts = actsOn(entity);
    const auto found = std::ranges::find(acts, id, &Act::id);
    return found != acts.end() && allows(*found) ? std::optional(*found) : std::nullopt;
}

void Acting::perform(const Act& act, const ActChoice& choice) {
    doing_ = say(act.title);
    if (act.choices.size() > 1) doing_ += QStringLiteral(" · ") + say(choice.title);
    if (workspace_.actsElsewhere()) return performLive(choice);
    workspace_.playback()->pause();
    workspace_.act(choice.action, choice.end, branch_name_ ? branch_name_() : std::string{});
}

/// What is shown is a moment ago: who is on his way now has arrived.
void Acting::performLive(const ActChoice& choice) {
    const QString what = std::exchange(doing_, {});
    if (sim::is_on_one_message(choice.action)) {
        Q_EMIT told(workspace_.say(
                        "This message has already arrived. Choose a broker or a client instead."),
                    {});
        return;
    }
    workspace_.act(choice.action, choice.end);
    Q_EMIT told(what, workspace_.say("Applied to the live cluster"));
}

void Acting::onActed(int branch) {
    const QString what = std::exchange(doing_, {});
    const auto index = static_cast<std::size_t>(branch);
    if (what.isEmpty() || index >= workspace_.branches().size()) return;
    const Branch& made = workspace_.branches()[index];
    // The act stands behind all that its instant held: there the world shows it. Seeking where it
    // stands already would stop a lesson that plays on.
    if (!made.recording->edits().empty()) {
        const core::Instant at =
            std::get<scenario::AtInstant>(made.recording->edits().back().trigger).at;
        if (workspace_.playback()->time() < at) workspace_.playback()->seek(at);
    }
    const QString from = workspace_.say("The branch “{}” starts at {}. Press Ctrl+Z to undo.",
                                        toQt(made.name), timeText(made.from));
    Q_EMIT told(what, from);
}

bool Acting::act(const std::string& entity, const std::string& id, const std::string& choice) {
    const std::optional<Act> found = allowed(entity, id);
    if (!found) return false;
    const ActChoice* way = choiceOf(*found, choice);
    if (way != nullptr) perform(*found, *way);
    return way != nullptr;
}

bool Acting::actByKey(char key) {
    if (!workspace_.isOpen()) return false;
    const std::string entity = aim().target(workspace_.selected());
    const std::vector<Act> acts = actsOn(entity);
    const Act* act = sim::act_for_key(acts, key);
    if (act == nullptr || (entity.empty() && !act->legal())) {
        Q_EMIT told(
            entity.empty()
                ? workspace_.say("Select an object first: click it, or press Tab to reach it")
                : workspace_.say("This action does not apply to {}", nameOf(entity)),
            {});
        return false;
    }
    return use(*act);
}

QString Acting::nameOf(const std::string& entity) const {
    for (Canvas* canvas : canvases_)
        if (const sim::scene::Entity* shown = canvas->list().find(entity)) return toQt(shown->name);
    const std::size_t colon = entity.find(':');
    return toQt(colon == std::string::npos ? entity : entity.substr(colon + 1));
}

void Acting::addCommands(Commands& commands, const std::function<bool()>& in_sight) {
    const auto on_key = [&](const char* id, Translatable name, Qt::Key key) {
        commands.add({.id = QLatin1StringView(id),
                      .name = name,
                      .keys = {key},
                      .group = CommandGroup::act,
                      .run = [this, key] { actByKey(static_cast<char>(key)); },
                      .enabled = in_sight,
                      .in_menu = false});
    };
    on_key("actCrash", msg("Crash node"), Qt::Key_K);
    on_key("actCut", msg("Isolate node or cut link"), Qt::Key_C);
    on_key("actDelay", msg("Delay message or slow link"), Qt::Key_D);
    on_key("actLose", msg("Drop message"), Qt::Key_X);
    on_key("actBack", msg("Recover"), Qt::Key_U);
    commands.add({.id = QStringLiteral("actMenu"),
                  .name = msg("All actions for selection…"),
                  .keys = {QKeySequence(Qt::SHIFT | Qt::Key_Return)},
                  .group = CommandGroup::act,
                  .run =
                      [this] {
                          showMenu(toQt(workspace_.selected()),
                                   window_.mapToGlobal(window_.rect().center()));
                      },
                  .enabled = in_sight});
    commands.add({.id = QStringLiteral("branch"),
                  .name = msg("Branch here"),
                  .keys = {QKeySequence(Qt::CTRL | Qt::Key_B)},
                  .group = CommandGroup::act,
                  .run =
                      [this] {
                          const int number = static_cast<int>(workspace_.branches().size());
                          workspace_.addBranch(workspace_.sharedRecording(),
                                               "what-if " + std::to_string(number));
                      },
                  .enabled = in_sight,
                  .line_before = true});
}

void Acting::addToMenu(QMenu& menu, const std::string& entity, const Act& act) {
    const QString name = QStringLiteral("act:") + toQt(act.id);
    QString title = say(act.title);
    if (!act.legal()) {
        QWidgetAction* entry = refused(menu, title, say(act.why_not));
        entry->setObjectName(name);
        menu.addAction(entry);
        return;
    }
    title = literalMenuText(title);
    const QString key = act.key == 0 ? QString() : QStringLiteral("\t") + QLatin1Char(act.key);
    const auto add = [&](QMenu& to, const QString& text, const QString& object,
                         const std::string& choice) {
        QAction* entry = to.addAction(text);
        entry->setObjectName(object);
        entry->setToolTip(literalToolTip(say(act.meaning)));
        connect(entry, &QAction::triggered, this,
                [this, entity, id = act.id, choice] { this->act(entity, id, choice); });
    };
    if (act.choices.size() == 1) return add(menu, title + key, name, act.choices.front().id);
    QMenu* ways = menu.addMenu(title);
    ways->menuAction()->setObjectName(name);
    ways->menuAction()->setToolTip(literalToolTip(say(act.meaning)));
    ways->setToolTipsVisible(true);
    for (const ActChoice& choice : act.choices) {
        const bool first = &choice == &act.choices.front();
        add(*ways, literalMenuText(say(choice.title)) + (first ? key : QString()),
            name + QLatin1Char('/') + toQt(choice.id), choice.id);
    }
}

QMenu* Acting::makeMenu(const std::string& entity) {
    const std::vector<Act> acts = actsOn(entity);
    if (acts.empty()) return nullptr;
    QMenu* menu = makePopup(&window_, QStringLiteral("acts"));
    menu->setToolTipsVisible(true);
    if (!entity.empty()) {
        auto* head = new QWidgetAction(menu);
        auto* title = plainLabel(menu, nameOf(entity));
        title->setObjectName(QStringLiteral("title"));
        title->setContentsMargins(3 * grid, grid / 2, 4 * grid, grid / 2);
        head->setDefaultWidget(title);
        head->setText(title->text());
        head->setEnabled(false);
        menu->addAction(head);
        menu->addSeparator();
    }
    for (const Act& act : acts)
        if (act.legal()) addToMenu(*menu, entity, act);
    menu->addSeparator();
    // One reason for all is said once.
    const auto reason = [](const Act& act) { return act.why_not.by_language; };
    if (acts.size() > 1 && !acts.front().legal() &&
        std::ranges::count(acts, reason(acts.front()), reason) == std::ssize(acts)) {
        menu->addAction(
            refused(*menu, workspace_.say("No actions available"), say(acts.front().why_not)));
        return menu;
    }
    // What is no part of a challenge is one line, whatever it is.
    const scenario::Text forbidden = refusal_ ? refusal_({}, {}) : scenario::Text{};
    bool forbids = false;
    for (const Act& act : acts) {
        if (act.legal()) continue;
        const scenario::Text rule =
            refusal_ ? refusal_(scenario::name_of(act.choices.front().action), entity)
                     : scenario::Text{};
        if (rule.by_language.empty() || rule.by_language != forbidden.by_language)
            addToMenu(*menu, entity, act);
        else
            forbids = true;
    }
    if (forbids) menu->addAction(refused(*menu, workspace_.say("Other actions"), say(forbidden)));
    return menu;
}

void Acting::showMenu(const QString& clicked, QPoint global) {
    if (!workspace_.isOpen()) return;
    workspace_.playback()->pause();
    const std::string entity = aim().target(fromQt(clicked));
    if (!entity.empty()) workspace_.select(entity);
    if (QMenu* menu = makeMenu(entity)) menu->popup(global);
}

void Acting::watch(Canvas& canvas) {
    canvases_.push_back(&canvas);
    connect(&canvas, &Canvas::menuWanted, this, &Acting::showMenu);
    connect(
        &canvas, &Canvas::dragStarted, this,
        [this, &canvas](const QString& entity, QPointF from) { startDrag(canvas, entity, from); });
    connect(&canvas, &Canvas::dragged, this,
            [this](const QString&, QPointF place) { drag(place); });
    connect(&canvas, &Canvas::dropped, this,
            [this](const QString&, QPointF place) { drop(place); });
    connect(&canvas, &Canvas::dragCancelled, this, &Acting::endDrag);
}

void Acting::startDrag(Canvas& canvas, const QString& entity, QPointF from) {
    endDrag();
    if (!workspace_.isOpen() || !entity.startsWith(QStringLiteral("message:"))) return;
    workspace_.playback()->pause();
    if (!allowed(fromQt(entity), "lose")) return;
    dragged_ = fromQt(entity);
    drag_from_ = from;
    line_ = std::hypot(canvas.width(), canvas.height()) / 2;
    const sim::ClusterView& view = workspace_.playback()->view();
    const core::trace::MessageId number{entity.mid(8).toLongLong()};
    if (const sim::MessageView* flying = view.message(number)) {
        const auto place = [&](core::trace::Name node) {
            return canvas.placeOf("node:" + std::string(view.names().text(node))).center();
        };
        const double length =
            QLineF(place(flying->message.from), place(flying->message.to)).length();
        if (length > drag_least) line_ = length;
    }
    bin_ = new DragBin(canvas, workspace_.theme(), workspace_.say("Drop"), from);
}

core::Duration Acting::delayAt(QPointF place) const {
    const double way = QLineF(drag_from_, place).length();
    if (way < drag_least) return {};
    const double hop = static_cast<double>(workspace_.playback()->hop().ns);
    const double span = std::max(hop * way / line_, 1'000.0);
    // Two figures are enough for a hand.
    const double unit = std::pow(10.0, std::floor(std::log10(span)) - 1);
    return core::Duration{
        static_cast<std::int64_t>(std::llround(span / unit) * std::llround(unit))};
}

void Acting::drag(QPointF place) {
    if (bin_ == nullptr) return;
    const core::Duration later = delayAt(place);
    QString words;
    if (!bin_->loses(place) && later.ns > 0)
        words = workspace_.say("{} later", toQt(scenario::to_string(later)));
    bin_->moveTo(place, words);
}

void Acting::drop(QPointF place) {
    if (bin_ == nullptr) return;
    const bool loses = bin_->loses(place);
    const core::Duration later = delayAt(place);
    const std::string message = dragged_;
    endDrag();
    if (loses) {
        act(message, "lose");
        return;
    }
    const std::optional<Act> delay = later.ns > 0 ? allowed(message, "delay") : std::nullopt;
    if (!delay) return;
    const std::string text = scenario::to_string(later);
    ActChoice choice{.id = "drag",
                     .action = sim::delay_message(std::stoll(message.substr(8)), later)};
    choice.title = sim::translations("by {}", text);
    perform(*delay, choice);
}

void Acting::endDrag() {
    if (bin_ != nullptr) bin_->deleteLater();
    bin_ = nullptr;
    dragged_.clear();
}

bool Acting::save(const QString& file) {
    if (!workspace_.isOpen()) return false;
    const std::optional<SaveResult> as_text = saver_ ? saver_(file) : std::nullopt;
    return workspace_.tellSaved(
        file, as_text ? *as_text : saveRun(workspace_.recording(), file, workspace_.language()));
}

void Acting::askWhereToSave() {
    const bool was_served = workspace_.recording().was_served();
    const QString suffix = was_served ? QStringLiteral("trace") : QStringLiteral("yaml");
    const QString name =
        toQt(workspace_.branches().front().name) + QStringLiteral("-yours.") + suffix;
    const QString own = own_file_ ? own_file_() : QString();
    gui::askWhereToSave(&window_, workspace_.say("Save run"), own.isEmpty() ? name : own, suffix,
                        [this](const QString& file) { save(file); });
}

}  // namespace brokerscope::gui
