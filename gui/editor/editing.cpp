#include "gui/editor/editing.h"

#include "sim/scenario/input/encoding.h"
#include "sim/scenario/yaml/document.h"
#include "sim/screen/document/saved_moment.h"
#include "sim/screen/results/differences_page.h"
#include "sim/session/library.h"

#include <QCryptographicHash>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <QDateTime>
#include <QDir>
#include <utility>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

/// In UTF-8. A pipe has nothing left to read.
QString textIn(const QString& path) {
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly)) return {};
    return toQt(scenario::decode_text(file.read(scenario::document_bytes_max + 1).toStdString()));
}

std::string withUnixLines(QString text) { return fromQt(text.replace(u"\r\n"_s, u"\n"_s)); }

QString keptKey(const QString& path, const std::string& variant) {
    const QString name = QFileInfo(path).absoluteFilePath() + u'\n' + toQt(variant);
    return u"unsaved/"_s +
           QLatin1StringView(
               QCryptographicHash::hash(name.toUtf8(), QCryptographicHash::Sha1).toHex());
}

bool isInLibrary(const QString& path) {
    const QString library = QFileInfo(toQt(sim::library_folder())).canonicalFilePath();
    return !library.isEmpty() && QFileInfo(path).canonicalFilePath().startsWith(library + u'/');
}

}  // namespace

QString keepUnsaved(const QString& name, const std::string& text) {
    const QDir folder(settingsFolder() + u"/unsaved"_s);
    const QString path = folder.filePath(
        u"%1-%2.yaml"_s.arg(name, QDateTime::currentDateTime().toString(u"yyyyMMdd-HHmmss-zzz"_s)));
    return folder.mkpath(u"."_s) && saveFile(path, text, FileKind::scenario, "en") ? path
                                                                                   : QString();
}

Editing::Editing(Workspace& workspace, QObject* parent) : QObject(parent), workspace_(workspace) {
    connect(&workspace_, &Workspace::branchesChanged, this, &Editing::followBranch);
    connect(&workspace_, &Workspace::closing, this, &Editing::end);
}

std::shared_ptr<const sim::RunDocument> Editing::shared() const {
    if (!workspace_.isOpen() || workspace_.actsElsewhere()) return nullptr;
    return workspace_.document();
}

const sim::RunDocument* Editing::document() const { return shared().get(); }

QString Editing::ownFile() const {
    const bool has_file = document() != nullptr && !document()->path.empty();
    return has_file && !isInLibrary(path_) ? path_ : QString();
}

bool Editing::isUnsaved() const {
    const sim::RunDocument* now = document();
    return now != nullptr && !showsMistakeAsItIs() &&
           (workspace_.sharedRecording() != saved_.lock() || text_ != now->text ||
            !waiting_actions_.empty());
}

bool Editing::showsMistakeAsItIs() const {
    return document() != nullptr && document()->text == stand_in_ && text_ == on_disk_;
}

void Editing::readFile(const QString& path) {
    const QString text = textIn(path);
    path_ = text.isEmpty() ? QString() : path;
    has_crlf_ = text.contains(u"\r\n"_s);
    on_disk_ = withUnixLines(text);
}

sim::RunDocument Editing::whole() const {
    ASSERT(document() != nullptr);
    sim::RunDocument all = with_actions_from(*document(), workspace_.recording());
    all.actions.insert(all.actions.end(), waiting_actions_.begin(), waiting_actions_.end());
    return all;
}

sim::RunDocument Editing::draft() const {
    sim::RunDocument all = whole();
    all.text = text_;
    return all;
}

void Editing::begin(const QString& path, const std::string& own_text) {
    const sim::Recording& run = workspace_.recording();
    path_.clear();
    drafts_.clear();
    stand_in_.clear();
    if (run.file() != nullptr || run.was_served()) return;
    readFile(path);
    saved_ = workspace_.sharedRecording();
    workspace_.setDocument(path_.isEmpty()
                               ? sim::RunDocument{.text = own_text.empty() ? run.save() : own_text}
                               : sim::RunDocument{fromQt(path_), on_disk_, run.scenario().variant});
    followBranch();
    if (keeps_ && !path_.isEmpty()) restore();
}

void Editing::beginWithMistake(const QString& path) {
    readFile(path);
    stand_in_ = whole().text;
    workspace_.setDocument({fromQt(path), stand_in_});
    followBranch();
    change({fromQt(path), on_disk_}, fromQt(QFileInfo(path).fileName()));
    if (keeps_) restore();
    Q_EMIT failed();
}

void Editing::end() {
    Q_EMIT textWanted();
    workspace_.engine().cancel(std::exchange(job_, 0));
    if (!keeps_ || document() == nullptr) return;
    if (path_.isEmpty()) {
        if (!isUnsaved()) return;
        const sim::Recording& run = workspace_.recording();
        saved_ = workspace_.sharedRecording();
        const sim::RunDocument& now = *document();
        Q_EMIT kept(keepUnsaved(toQt(run.scenario().id),
                                now.subject != nullptr ? portable_text(*now.subject)
                                : text_ != now.text    ? text_
                                                       : portable_text(&now, run)));
        return;
    }
    const QString key = keptKey(path_, {});
    if (!isUnsaved()) return workspace_.settings().remove(key);
    stashDraft();
    sim::RunDocument now = document()->subject != nullptr ? *document()->subject : whole();
    if (document()->subject == nullptr && (errors_.empty() || now.text == stand_in_))
        now.text = text_;
    QJsonArray actions;
    for (const std::string& action : now.actions) actions << toQt(action);
    QJsonObject kept{{u"format"_s, 1},
                     {u"actions"_s, actions},
                     {u"variant"_s, toQt(now.variant)},
                     {u"ownsFile"_s, !now.path.empty()},
                     {u"at"_s, QString::number(workspace_.playback()->time().ns)}};
    if (now.text != on_disk_) kept[u"text"_s] = toQt(now.text);
    if (drafts_.contains(now.text)) kept[u"draft"_s] = toQt(drafts_[now.text]);
    workspace_.settings().setValue(
        key, QString::fromUtf8(QJsonDocument(kept).toJson(QJsonDocument::Compact)));
}

void Editing::restore() {
    // Release 0.4.0 kept an entry for each variant.
    const std::string variant = workspace_.recording().scenario().variant;
    const bool is_old = !variant.empty() && workspace_.settings().contains(keptKey(path_, variant));
    const QString key = keptKey(path_, is_old ? variant : "");
    const QJsonObject kept =
        QJsonDocument::fromJson(workspace_.settings().text(key).toUtf8()).object();
    if (is_old) workspace_.settings().remove(key);
    if (kept[u"format"_s].toInt() != 1) return;
    sim::RunDocument wanted{kept[u"ownsFile"_s].toBool() ? fromQt(path_) : "",
                            fromQt(kept[u"text"_s].toString(toQt(on_disk_))),
                            variant.empty() ? fromQt(kept[u"variant"_s].toString()) : variant};
    if (kept.contains(u"draft"_s)) drafts_[wanted.text] = fromQt(kept[u"draft"_s].toString());
    for (const auto action : kept[u"actions"_s].toArray())
        wanted.actions.push_back(fromQt(action.toString()));
    waiting_actions_ = wanted.actions;
    workspace_.playback()->seek(core::Instant{kept[u"at"_s].toString().toLongLong()});
    change(wanted, fromQt(workspace_.say("unsaved")));
    if (!errors_.empty()) Q_EMIT failed();
    Q_EMIT workspace_.told(
        workspace_.say("Your unsaved changes are back. Ctrl+Z shows the file without them."));
}

void Editing::followBranch() {
    if (shared() != followed_) {
        workspace_.engine().cancel(std::exchange(job_, 0));
        stashDraft();
        showOwnText();
    }
    Q_EMIT changed();
}

void Editing::stashDraft() {
    if (followed_ != nullptr && text_ != followed_->text) drafts_[followed_->text] = text_;
}

void Editing::showOwnText() {
    followed_ = shared();
    text_ = followed_ != nullptr ? followed_->text : "";
    errors_.clear();
    waiting_actions_.clear();
    if (auto kept = drafts_.extract(text_)) {
        text_ = std::move(kept.mapped());
        errors_ = load(draft(), workspace_.language()).error_or(errors_);
    }
}

void Editing::setText(const QString& text) {
    if (document() == nullptr || fromQt(text) == text_) return;
    sim::RunDocument wanted = whole();
    wanted.text = text_ = fromQt(text);
    change(wanted, fromQt(workspace_.say("edited")));
}

void Editing::discardDraft() {
    sim::RunDocument own = whole();
    if (own.text == stand_in_) own.text = on_disk_;
    errors_.clear();
    if (own.text != document()->text || !waiting_actions_.empty())
        return change(own, fromQt(workspace_.say("edited")));
    workspace_.engine().cancel(std::exchange(job_, 0));
    text_ = own.text;
    Q_EMIT changed();
}

bool Editing::showVariant(const std::string& variant) {
    Q_EMIT textWanted();
    if (document() == nullptr || (!path_.isEmpty() && !isUnsaved())) return false;
    sim::RunDocument wanted = errors_.empty() ? draft() : whole();
    wanted.variant = variant;
    change(wanted,
           ui::variant_title(workspace_.recording().scenario(), variant, workspace_.speech()));
    return true;
}

bool Editing::takeFile() {
    if (document() == nullptr || path_.isEmpty()) return false;
    const std::string text = withUnixLines(textIn(path_));
    if (std::exchange(on_disk_, text) == text) return true;  // this program has saved it
    Q_EMIT textWanted();
    if (workspace_.branches().size() == 1 && !isUnsaved()) return false;
    sim::RunDocument wanted = whole();
    wanted.path = fromQt(path_);
    wanted.text = text;
    wanted.variant = workspace_.branches().front().document->variant;
    change(wanted, fromQt(QFileInfo(path_).fileName()));
    if (!errors_.empty()) Q_EMIT failed();
    return true;
}

void Editing::change(const sim::RunDocument& wanted, const std::string& name,
                     std::function<void()> then) {
    workspace_.engine().cancel(std::exchange(job_, 0));
    if (!errors_.empty() && wanted.text != text_) stashDraft();
    text_ = wanted.text;
    const auto loaded = load(wanted, workspace_.language());
    errors_ = loaded ? std::vector<sim::DocumentError>{} : loaded.error();
    if (loaded)
        job_ = workspace_.engine().post(
            [scenario = *loaded](const JobControl& control) {
                return sim::Recording::make(scenario, {}, control.asker());
            },
            [this, wanted, name, next = std::move(then)](const RecordingPtr& made) {
                job_ = 0;
                if (!made->complaint().empty()) {
                    errors_.push_back({.message = made->complaint()});
                    return Q_EMIT changed();
                }
                if (wanted.text == on_disk_ && wanted.actions.empty()) saved_ = made;
                followed_.reset();  // the editor's text has run, so it is no draft
                workspace_.addRewrite(made, wanted, name);
                if (!errors_.empty()) Q_EMIT failed();
                if (next) next();
            });
    Q_EMIT changed();
}

void Editing::addFix(const RecordingPtr& fixed, const std::vector<std::string>& settings,
                     const std::string& name) {
    workspace_.addRewrite(fixed,
                          document() != nullptr ? with_fix(whole(), settings, *fixed)
                                                : sim::RunDocument{.text = fixed->save()},
                          name);
}

std::optional<SaveResult> Editing::save(const QString& file) {
    Q_EMIT textWanted();
    const auto now = shared();
    if (now == nullptr) return std::nullopt;
    if (job_ != 0)
        return std::unexpected(
            workspace_.say("The new text is still running. Save again in a moment."));
    if (!errors_.empty()) return std::unexpected(workspace_.say(correct_it_first));
    // A library file has lessons and variants that are about the run without the actions.
    const bool is_own = !now->path.empty() && (!isInLibrary(path_) || now->text != on_disk_);
    std::optional<std::string> text =
        is_own ? saved_text(*now, workspace_.recording(), fromQt(file)) : std::nullopt;
    const bool is_same_file = !path_.isEmpty() && QFileInfo(file) == QFileInfo(path_);
    if (!text && is_same_file && (is_own || now->path.empty()))
        return std::unexpected(workspace_.say(
            "This run cannot be written into that file without losing its comments or variants. "
            "Save it under another name."));
    if (now->path.empty()) {
        const Position at = workspace_.playback()->position();
        text = with_moment(portable_text(now.get(), workspace_.recording()), workspace_.recording(),
                           at.time, at.event, workspace_.viewer().layer_choices());
    }
    if (!text) return std::nullopt;
    const QString bytes = has_crlf_ ? toQt(*text).replace(u"\n"_s, u"\r\n"_s) : toQt(*text);
    // A lesson can be edited here, but an action would change the run that it is about.
    const bool is_edited_lesson =
        is_same_file && *text == now->text && *text != on_disk_ && text->contains("\nlesson:");
    const FileKind kind = is_edited_lesson ? FileKind::lesson : FileKind::scenario;
    SaveResult saved = saveFile(file, bytes.toUtf8(), kind, workspace_.language());
    if (!saved) return saved;
    saved_ = workspace_.sharedRecording();
    if (is_same_file) {
        on_disk_ = *text;
        text_ = *text;
        workspace_.setDocument({fromQt(path_), *text, now->variant});
        followed_ = shared();
    }
    followBranch();
    return saved;
}

}  // namespace brokerscope::gui
