#include "gui/page/page_style.h"

#include "gui/engine/text.h"
#include "gui/widgets/mistake_color.h"
#include "gui/widgets/style.h"

#include <algorithm>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView page_rules =
    uR"(
QScrollArea, QWidget#sheet, QFrame#blocks, QFrame#listed { background: {back}; }
#lessonView > QScrollArea { border-top: 1px solid {line}; }
QWidget { font-size: {letters}px; }
QTextBrowser { padding: 4px; background: transparent; }
QLabel[tone="banner"] { font-size: {banner}px; font-weight: bold; }
QLabel[tone="lead"] { font-size: {large}px; color: {quiet}; }
QLabel[tone="heading"] { font-size: {heading}px; font-weight: bold; }
QLabel[tone="title"] { font-weight: bold; }
QLabel[tone="caption"] { font-size: {caption}px; }
QLabel[tone="question"] { font-size: {question}px; font-weight: bold; }
QLabel[tone="quiet"] { color: {quiet}; font-size: {note}px; }
QLabel[tone="good"] { color: {good}; font-weight: bold; }
QLabel[tone="mistake"] { color: {mistake}; font-weight: bold; }
QLabel[tone="harm"] { color: {harm}; font-weight: bold; font-size: {large}px; }
QLabel[tone="link"] { color: {accent}; }
QLabel[tone="code"], QLabel[kind="report"], QPlainTextEdit
    { font-family: "Brokerscope Mono", "Brokerscope Sans"; font-size: {note}px; }
QLabel[kind="report"] { background: {panel}; border: 1px solid {line}; border-radius: 8px; }
QPushButton:default { background: {panel}; color: {ink}; font-weight: normal; }
QPushButton:default:hover { background: {hover}; }
QPushButton[tone="flat"]:!focus, QPushButton[tone="link"]:!focus { border-color: transparent; }
QPushButton[tone="flat"] { background: transparent; color: {quiet}; }
QPushButton[tone="link"]
    { background: transparent; color: {accent}; padding: 2px 8px; text-align: left; }
QPushButton[tone="primary"] { font-weight: bold; }
QPushButton[tone="primary"]:enabled, QPushButton[tone="primary"]:default:hover
    { background: {ink}; color: {panel}; }
QPushButton[kind="small"] { padding: 2px 6px; }
QPushButton[kind="tile"], QPushButton[kind="answer"], QPushButton[kind="row"]
    { border-radius: 8px; padding: 0; }
QPushButton[kind="tile"] > QLabel[tone="title"] { font-size: {large}px; }
QPushButton[kind="row"] { background: transparent; }
QPushButton[kind="row"]:!focus { border-color: transparent; }
QPushButton[kind="row"]:hover, QPushButton[tone="flat"]:hover { background: {hover}; }
QPushButton[kind="row"][on="true"] { background: {attention}; }
QPushButton[kind="tile"][on="true"], QPushButton[kind="answer"][on="true"]
    { background: {tint}; border-color: {accent}; }
QPushButton[kind="answer"] > QLabel[tone="answer"] { font-size: {answer}px; }
QPushButton[kind="answer"][tone="good"] { background: {goodTint}; border: 2px solid {good}; }
QPushButton[kind="answer"][tone="mistake"] { background: {panel}; border: 2px solid {mistake}; }
QPushButton[kind="tile"]:focus, QPushButton[kind="answer"]:focus { border: 2px solid {accent}; }
QPushButton[kind="answer"] > QLabel[tone="quiet"]
    { border: 1px solid {quiet}; border-radius: {radius}px; color: {ink}; }
QFrame[kind="card"] { background: {card}; border: 1px solid {line}; border-radius: 8px; }
QFrame[kind="card"][tone="attention"] { background: {attention}; border: 2px solid {marker}; }
QFrame[kind="group"] { background: {track}; border-radius: 8px; }
QFrame[kind="group"] > QLabel
    { font-size: {large}px; min-width: 30px; qproperty-alignment: AlignCenter; }
QFrame[kind="group"] > QPushButton:!focus:!checked:!hover
    { background: transparent; border-color: transparent; }
QPushButton[kind=""]:checked { background: {panel}; border: 2px solid {ink}; }
QPushButton[tone="quiet"] { color: {faint}; }
QComboBox QLineEdit { border: 0; padding: 0; background: transparent; }
QTableView QPushButton { color: {harm}; background: {harmTint}; font-weight: bold; padding: 0; }
QTableView QPushButton:!focus { border-color: {harm}; }
)";

constexpr QStringView sheet_rules =
    uR"(
QLabel[tone="heading"] { margin-top: 20px; }
QLineEdit, QComboBox, QPushButton[kind=""] { padding: 8px 12px; border-radius: 8px; }
QLineEdit, QPlainTextEdit { background: {panel}; }
)";

constexpr QStringView sandbox_rules =
    uR"(
QPushButton[kind=""] { padding: 0 10px; min-height: 32px; max-height: 32px; border-radius: 8px; }
QPushButton[kind=""]:checked { padding: 0 9px; min-height: 30px; max-height: 30px; }
QPushButton[kind=""][tone=""]:!focus:!checked { border-color: {quiet}; }
QFrame[kind="group"] > QPushButton[kind=""] { min-width: 14px; font-size: {large}px; }
QFrame[kind="group"] > QPushButton[kind=""][tone=""]:!focus:!checked { border-color: transparent; }
)";

}  // namespace

QString pageStyleOf(const sim::scene::Theme& theme, PageLook look, int letters, bool is_roomy) {
    const bool is_sheet = look == PageLook::sheet;
    const double size = letters > 0 ? letters : std::max(theme.small, theme.text - 2);
    const QColor panel = colourOf(theme.panel);
    QString rules = page_rules.toString() + (is_sheet ? sheet_rules.toString() : QString());
    if (look == PageLook::callout || look == PageLook::controls) rules += sandbox_rules;
    const auto put = [&](QStringView name, const QString& value) {
        rules.replace(u'{' + name.toString() + u'}', value);
    };
    const auto pixels = [](double value) { return QString::number(qRound(value)); };
    put(u"letters", pixels(size));
    put(u"note", pixels(letters > 0 ? size : std::max(12.0, theme.small)));
    put(u"large", pixels(size + 2));
    put(u"heading", pixels(is_sheet ? size * 1.45 : size + 2));
    put(u"caption", pixels(static_cast<int>(size * 1.3)));
    put(u"question", pixels(static_cast<int>(size * (is_roomy ? 1.5 : 1.3))));
    put(u"answer", pixels(is_roomy ? static_cast<int>(size * 1.3) : size));
    put(u"banner", pixels(std::min(size * 2, 40.0)));
    put(u"radius", pixels(static_cast<int>(size * 0.75)));
    put(u"back", is_sheet || look == PageLook::callout ? u"{ground}"_s : u"{panel}"_s);
    put(u"card", is_sheet ? u"{panel}"_s : u"{ground}"_s);
    put(u"harm", colourOf(theme.violation).name());
    put(u"harmTint", colourOf(theme.harm_tint).name());
    put(u"attention", colourOf(theme.attention_tint).name());
    put(u"marker", colourOf(theme.attention).name());
    put(u"track", colourOf(theme.track).name());
    put(u"tint", mixed(accentOf(theme), panel, 0.08).name());
    put(u"goodTint", mixed(colourOf(theme.good), panel, 0.12).name());
    return themed(rules, theme);
}

QString styledText(std::string_view text, sim::ui::Tone tone, const sim::scene::Theme& theme) {
    using enum sim::ui::Tone;
    QString escaped = toQt(text).toHtmlEscaped().replace(u'\n', u"<br>"_s);
    const auto bold = [&](const QColor& color) {
        return u"<b style='color:%1'>%2</b>"_s.arg(color.name(), escaped);
    };
    switch (tone) {
        case banner:
        case heading:
            return u"<b style='font-size:%1px'>%2</b>"_s.arg(QString::number(qRound(theme.text)),
                                                             escaped);
        case title: return u"<b>%1</b>"_s.arg(escaped);
        case code: return u"<code style='white-space:pre-wrap'>%1</code>"_s.arg(escaped);
        case good: return bold(colourOf(theme.good));
        case harm: return bold(colourOf(theme.violation));
        case mistake: return bold(mistakeOf(theme));
        default: return escaped;
    }
}

}  // namespace brokerscope::gui
