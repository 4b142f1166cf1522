#pragma once
// The document of the open run. A new text, from the editor or from the file on disk, becomes a
// branch that has the user's actions too, so that undo reaches everything that came before.

#include "gui/engine/save_file.h"
#include "gui/engine/workspace.h"

#include <QObject>

#include <map>

namespace brokerscope::gui {

inline constexpr Translatable correct_it_first =
    msg("The text has an error. Correct it, and save again.");

/// Writes a document without a file into the settings folder. Returns its path, or nothing.
QString keepUnsaved(const QString& name, const std::string& text);

class Editing : public QObject {
    Q_OBJECT
public:
    explicit Editing(Workspace& workspace, QObject* parent = nullptr);

    /// Call when a run has been opened. `path` is its file; without one, `own_text` may be its
    /// text. What the user had left unsaved in that file comes back.
    void begin(const QString& path, const std::string& own_text = {});
    /// The run on the stage only stands in for this file, whose text goes into the editor.
    void beginWithMistake(const QString& path);
    /// Stores what is unsaved for the next `begin`. Call before the run is closed.
    void end();
    /// Scripts must not depend on an earlier run of the program.
    void setKeeps(bool keeps) { keeps_ = keeps; }

    /// Null for a trace, a lesson or a running server.
    const sim::RunDocument* document() const;
    /// What the editor has: the last text that was set, valid or not.
    QString text() const { return toQt(text_); }
    const std::vector<sim::DocumentError>& errors() const { return errors_; }
    bool isUnsaved() const;
    /// The editor has a file with a mistake, as it was opened.
    bool showsMistakeAsItIs() const;
    /// A new text is being run.
    bool isRunning() const { return job_ != 0; }
    /// Where to save it; empty if it has no file, or one of the library.
    QString ownFile() const;

    /// Reruns, and stays at the same time.
    void setText(const QString& text);
    /// Returns to the text of the run on the stage.
    void discardDraft();
    /// With the actions of the current branch. Pre: there is a document.
    sim::RunDocument whole() const;
    /// With the editor's text, and the actions of the current branch. Pre: there is a document.
    sim::RunDocument draft() const;
    /// Runs it as a branch called `name`, stays at the same time, and calls `then`.
    void change(const sim::RunDocument& wanted, const std::string& name,
                std::function<void()> then = {});
    /// These two return false if the document has nothing of the user's, and can be opened again.
    bool showVariant(const std::string& variant);
    bool takeFile();
    /// Adds the branch of a run with a fix, which is then in the text too.
    void addFix(const RecordingPtr& fixed, const std::vector<std::string>& settings,
                const std::string& name);
    /// Nothing: there is no text of the user's to keep, so the normalized one will do.
    std::optional<SaveResult> save(const QString& file);

Q_SIGNALS:
    void changed();
    /// A text that did not come from the editor has errors.
    void failed();
    /// A changed document without a file has been written there.
    void kept(const QString& path);
    /// An editor must call `setText` now, if it has a newer one.
    void textWanted();

private:
    std::shared_ptr<const sim::RunDocument> shared() const;
    void restore();
    void readFile(const QString& path);
    void stashDraft();
    /// The editor gets the current branch's text, or the draft of that.
    void showOwnText();
    void followBranch();

    Workspace& workspace_;
    std::string text_;
    std::vector<sim::DocumentError> errors_;
    std::shared_ptr<const sim::RunDocument> followed_;  ///< whose text `text_` began as
    /// Texts with errors, by the text that they began as. They return whenever that is shown.
    std::map<std::string, std::string> drafts_;
    std::string stand_in_;  ///< what is run instead of a file with a mistake
    /// Those that were kept from an earlier start, until a valid text lets them run.
    std::vector<std::string> waiting_actions_;
    QString path_;
    std::string on_disk_;  ///< the file's text, as it was last read or written
    bool has_crlf_ = false;
    std::weak_ptr<const sim::Recording> saved_;  ///< the run that the file gives
    bool keeps_ = true;
    JobId job_ = 0;
};

}  // namespace brokerscope::gui
