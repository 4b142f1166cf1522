#pragma once
// What a lesson's screen looks like: texts on the left, answers and figures on the right, the
// buttons that go on. It shows a `Screen` and says what was pressed; it decides nothing.

#include "gui/engine/workspace.h"
#include "sim/lessons/model/glossary.h"
#include "sim/lessons/play/outcome.h"

#include <QWidget>

#include <cstdint>
#include <optional>
#include <vector>

class QBoxLayout;
class QLabel;
class QProgressBar;
class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace brokerscope::gui {

class AnswerButton;
class NumberBox;
class SettingBoxes;

/// What the window says about a lesson beside its own texts.
struct LessonNote {
    QString error;  ///< instead of everything
    bool preparing = false;
    bool practising = false;  ///< once more, with other numbers
    double explored = -1;     ///< 0 to 1 while a challenge is being explored
    QString exploring;        ///< "412 of 4634 ways tried"
    std::vector<int> hands;   ///< that the class raised, for each answer
    QString next_title;       ///< of the lesson that follows; empty: none
};

class LessonView : public QWidget {
    Q_OBJECT

public:
    LessonView(Workspace& workspace, const sim::lesson::Glossary& glossary,
               QWidget* parent = nullptr);

    void show(const sim::lesson::Screen& screen, const LessonNote& note);
    /// Before a lesson is there, or if it cannot be.
    void show(const LessonNote& note);
    /// Several answers may be right: they are ticked, then given together.
    bool ticks() const;
    /// What is ticked of several, from 0.
    std::vector<std::size_t> ticked() const;
    /// Ticks or unticks one of several.
    void toggle(std::size_t answer);
    /// What was typed; nothing while the box is empty.
    std::optional<std::int64_t> number() const;
    /// The answer that has the focus, from 0.
    std::optional<std::size_t> focusedAnswer() const;
    /// From answer to answer; from elsewhere to the first, or backwards to the last. False: there
    /// is none to choose.
    bool walkAnswers(bool down);
    /// The box of the number that is asked for; null: none is.
    QWidget* numberBox() const;
    /// Settings of a challenge that are otherwise than at first, as `PATH=VALUE`.
    std::vector<std::string> chosenSettings() const;
    QSize sizeHint() const override;

Q_SIGNALS:
    void goOnPressed();
    void backPressed();
    void hintPressed();
    void answered(int answer);  ///< one of a choice, from 0
    void submitPressed();       ///< of several, or of a number
    void impossiblePressed();
    void settingsChanged();
    void stopExploringPressed();
    void againPressed();   ///< the challenge from its beginning
    void leavePressed();   ///< the challenge
    void returnPressed();  ///< from a branch of one's own to the lesson
    void nextPressed();
    void practisePressed();  ///< the same lesson with other numbers
    void coursePressed();
    void termPressed(const QString& term);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void build();
    QWidget* buildInside();
    void connectButtons();
    QLabel* label(const char* name, QBoxLayout* layout);
    QPushButton* button(const char* name);
    /// One place for buttons of which at most one is there: none takes the place of another kind.
    QWidget* placeFor(std::initializer_list<QPushButton**> buttons);
    void keepPlaces();
    int lettersForSize() const;
    void restyle(int letters);
    void fill();
    /// Letters become smaller, and the outcome goes to where there is room, until no text is cut.
    void fit();
    bool fits() const;
    void placeOutcome(bool at_right);
    void setText(QLabel* label, const QString& html);
    QString html(const sim::lesson::Runs& runs) const;
    void showQuestion(const sim::lesson::Screen& screen);
    void allowSubmit();
    void showAnswers(const sim::lesson::Screen& screen);
    void showOutcome(const sim::lesson::Screen& screen);
    void showChallenge(const sim::lesson::Screen& screen, const LessonNote& note);
    void showEnd(const sim::lesson::Screen& screen);
    void showButtons(const sim::lesson::Screen& screen, const LessonNote& note);
    QString tableOf(const sim::lesson::Screen& screen) const;
    QString html(const std::vector<sim::lesson::Line>& lines) const;

    Workspace& workspace_;
    const sim::lesson::Glossary& glossary_;
    int letters_ = 15;  ///< height of ordinary letters, pixels
    std::optional<sim::lesson::Screen> screen_;
    LessonNote note_;
    QString fitted_;  ///< for what the letters have their size
    std::size_t step_ = SIZE_MAX;
    QScrollArea* scroll_;
    QBoxLayout* columns_;
    QVBoxLayout* left_;
    QVBoxLayout* right_;
    QVBoxLayout* buttons_;
    QLabel* place_;
    QLabel* caption_;
    QLabel* question_;
    QLabel* hints_;
    QLabel* outcome_;
    QLabel* side_;  ///< figures, goal, verdict
    QWidget* answers_;
    QVBoxLayout* answer_list_;
    std::vector<AnswerButton*> answer_buttons_;
    SettingBoxes* settings_;
    NumberBox* number_;
    std::vector<QPushButton*> steps_;  ///< one less, one more
    QPushButton* submit_;
    QPushButton* go_on_;
    QPushButton* back_;
    QPushButton* hint_;
    QPushButton* impossible_;
    QPushButton* again_;
    QPushButton* return_;
    QPushButton* next_;
    QPushButton* course_;
    QPushButton* leave_;  ///< a challenge
    QPushButton* practise_;
    std::vector<QWidget*> places_;
    QProgressBar* explored_;
    QPushButton* stop_;
};

}  // namespace brokerscope::gui
