// Saving and exporting never lose a file, and a truncated trace gives no conclusion.

#include "gui/app/options.h"
#include "gui/app/start.h"
#include "gui/engine/save_file.h"
#include "gui/engine/settings.h"
#include "gui/export/film.h"
#include "sim/judge/trace/files/trace_file.h"
#include "sim/lessons/model/new_lesson.h"
#include "sim/scenario/write/writer.h"
#include "sim/session/version.h"
#include "tests/gui/support/scripted_window.h"
#include "tests/support/paths.h"

#include <gmock/gmock.h>

#include <QAction>
#include <QDeadlineTimer>
#include <QDir>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QProcess>
#include <QScopeGuard>
#include <QStandardPaths>
#include <QTemporaryDir>

#include <sys/resource.h>

#include <csignal>

namespace brokerscope::gui {
namespace {

using namespace Qt::StringLiterals;
using testing::HasSubstr;

QByteArray contentOf(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

void writeTo(const QString& path, const QByteArray& bytes) {
    QFile file(path);
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    ASSERT_EQ(file.write(bytes), bytes.size());
}

class Saving : public testing::Test, protected tests::ScriptedWindow {
protected:
    Saving() { line(u"open dup-lost-response"_s); }

    QString path(const QString& name = {}) const { return folder_.filePath(name); }

    QString savedTrace() {
        const QString file = path(u"run.trace"_s);
        sim::TraceHeader header = sim::this_product();
        header.scenario = sim::scenario::to_yaml(workspace.recording().scenario());
        header.seed = workspace.recording().scenario().seed;
        EXPECT_TRUE(sim::save_trace(fromQt(file), header, workspace.recording().store()));
        return file;
    }

    /// Exports through the dialog that `key` opens, expecting an error, and returns the error.
    std::string exportError(const char* key, const QString& file) {
        lines({key});
        auto* name = window.findChild<QLineEdit*>(u"exportFile"_s);
        name->setText(file);
        const QPointer<QWidget> dialog = name->window();
        lines({"click button:exportSave", "wait idle"});
        const auto* error = dialog ? dialog->findChild<QLabel*>(u"fail"_s) : nullptr;
        if (error == nullptr) return "the export succeeded";
        const QString text = error->text();
        error->window()->close();
        window.activateWindow();
        lines({"wait idle"});
        return fromQt(text);
    }

private:
    QTemporaryDir folder_;
};

TEST_F(Saving, a_trace_is_not_replaced_by_another_kind_of_file) {
    const QString trace = savedTrace();
    const QByteArray before = contentOf(trace);
    line(u"open "_s + trace);
    EXPECT_THAT(exportError("key Ctrl+Shift+E", trace), HasSubstr("contains a trace"));
    EXPECT_FALSE(script.step(u"save "_s + trace).isEmpty());
    EXPECT_FALSE(script.step(u"dump "_s + trace).isEmpty());
    EXPECT_EQ(contentOf(trace), before);
}

TEST_F(Saving, a_scenario_of_any_name_is_replaced_only_by_a_scenario) {
    const QString scenario = path(u"scenario.png"_s);
    line(u"save "_s + scenario);
    line(u"save "_s + scenario);
    const QByteArray before = contentOf(scenario);
    EXPECT_THAT(exportError("key Ctrl+E", scenario), HasSubstr("contains a scenario"));
    EXPECT_FALSE(script.step(u"shot "_s + scenario).isEmpty());
    EXPECT_EQ(contentOf(scenario), before);
}

TEST_F(Saving, a_lesson_is_not_replaced_by_its_run) {
    const QString file = path(u"mine.yaml"_s);
    const auto lesson = QByteArray::fromStdString(sim::lesson::new_lesson("mine.yaml", "en"));
    writeTo(file, lesson);
    line(u"open "_s + file);
    EXPECT_FALSE(script.step(u"save "_s + file).isEmpty());
    lines({"expect contains a lesson"});
    EXPECT_EQ(contentOf(file), lesson);
}

TEST_F(Saving, a_failed_export_keeps_the_old_file_and_gives_the_reason) {
    // A limit on the size of files acts like a full disk.
    rlimit before{};
    ASSERT_EQ(getrlimit(RLIMIT_FSIZE, &before), 0);
    const rlimit tiny{.rlim_cur = 512, .rlim_max = before.rlim_max};
    for (const QString& name : {u"a.png"_s, u"a.svg"_s, u"a.html"_s}) {
        writeTo(path(name), "old");
        const auto handler = std::signal(SIGXFSZ, SIG_IGN);
        ASSERT_EQ(setrlimit(RLIMIT_FSIZE, &tiny), 0);
        const std::string error =
            exportError(name.endsWith(u".html"_s) ? "key Ctrl+Shift+E" : "key Ctrl+E", path(name));
        ASSERT_EQ(setrlimit(RLIMIT_FSIZE, &before), 0);
        (void)std::signal(SIGXFSZ, handler);
        EXPECT_THAT(error, HasSubstr("Not saved")) << fromQt(name);
        EXPECT_EQ(contentOf(path(name)), "old") << fromQt(name);
    }
    EXPECT_EQ(QDir(path()).entryList(QDir::Files).size(), 3);
}

TEST_F(Saving, output_options_take_names_with_spaces) {
    Options options;
    options.shot = path(u"my 5%2 shot.png"_s);
    options.ui_dump = path(u"my dump.json"_s);
    EXPECT_EQ(fromQt(Start(window, options).runHeadless()), "");
    EXPECT_EQ(QDir(path()).entryList(QDir::Files),
              (QStringList{u"my 5%2 shot.png"_s, u"my dump.json"_s}));
}

TEST_F(Saving, output_options_do_not_overwrite_the_script) {
    const QString file = path(u"steps"_s);
    writeTo(file, "wait idle\n");
    const auto parsed = parseOptions(
        {u"brokerscope-gui"_s, u"--script"_s, file, u"--ui-dump"_s, path(u"./steps"_s)});
    EXPECT_THAT(fromQt(parsed.complaint), HasSubstr("would overwrite the script"));
}

TEST_F(Saving, a_truncated_trace_has_a_banner_and_no_verdict) {
    const QString trace = savedTrace();
    const auto* banner = window.findChild<QLabel*>(u"truncated"_s);
    ASSERT_NE(banner, nullptr);
    for (const bool truncated : {false, true}) {
        if (truncated) {
            ASSERT_TRUE(QFile::resize(trace, QFile(trace).size() - 4));
        }
        line(u"open "_s + trace);
        window.panels().revealAll();
        lines({"key End", "wait 5s"});
        EXPECT_EQ(banner->isVisible(), truncated);
        EXPECT_EQ(window.findChild<QLabel*>(u"report"_s) == nullptr, truncated);
        EXPECT_EQ(window.findChild<QAction*>(u"webPage"_s)->isEnabled(), !truncated);
    }
    lines({"refuse expectations", "open dup-lost-response"});
    EXPECT_FALSE(banner->isVisible());
}

TEST_F(Saving, the_recording_of_a_killed_server_opens_with_a_banner) {
    const QString killed =
        toQt(source_path("tests/compat/9b65f67/recordings/killed.journal.trace"));
    const auto parsed = parseOptions({u"brokerscope-gui"_s, killed, u"--shot"_s, path(u"a.png"_s)});
    Start start(window, parsed.options);
    start.begin();
    EXPECT_EQ(fromQt(start.runHeadless()), "");
    EXPECT_TRUE(QFile::exists(path(u"a.png"_s)));
    lines({"key End", "wait 20s", "expect This recording is incomplete", "language zh",
           "expect 录制文件不完整", "open dup-lost-response", "refuse 录制文件不完整"});
}

/// Points the settings at `folder` until the result is destroyed.
auto useSettingsFolder(const QString& folder) {
    const QByteArray before = qgetenv("BROKERSCOPE_SETTINGS_DIR");
    qputenv("BROKERSCOPE_SETTINGS_DIR", folder.toUtf8());
    return qScopeGuard([before] { qputenv("BROKERSCOPE_SETTINGS_DIR", before); });
}

TEST(SavingProgress, the_settings_of_release_9b65f67_are_read) {
    const auto restore = useSettingsFolder(toQt(source_path("tests/compat/9b65f67/progress")));
    EXPECT_EQ(Settings().text(u"theme"_s), u"dark"_s);
}

TEST(SavingProgress, an_unreadable_file_is_kept) {
    const QTemporaryDir folder;
    const auto restore = useSettingsFolder(folder.path());
    writeTo(folder.filePath(u"progress.json"_s), "{\"lessons\": ");
    tests::ScriptedWindow it;
    it.lines({"lesson once-or-twice", "expect could not be read"});
    EXPECT_EQ(contentOf(folder.filePath(u"progress.json.1.bak"_s)), "{\"lessons\": ");
    EXPECT_FALSE(contentOf(folder.filePath(u"progress.json"_s)).isEmpty());
}

TEST(SavingProgress, a_failure_is_reported) {
    const QTemporaryDir folder;
    writeTo(folder.filePath(u"file"_s), "not a folder");
    const auto restore = useSettingsFolder(folder.filePath(u"file/settings"_s));
    tests::ScriptedWindow it;
    it.lines({"lesson once-or-twice", "expect progress could not be saved"});
}

class SavingVideo : public Saving {
protected:
    /// A stand-in that fails, as ffmpeg does, if it is given an awkward file name.
    static constexpr const char* picky_encoder =
        "case \"$*\" in *loses*|*-x.gif*|*run:1*) exit 1;; esac\n"
        "test -f 00001.png && echo GIF89a >\"$output\"\n";

    ~SavingVideo() override {
        qputenv("PATH", search_path_);
        QDir::setCurrent(start_folder_);
    }

    /// Puts a shell script named ffmpeg first on the PATH. `$output` is its last argument.
    void useEncoder(const QByteArray& body) {
        const QString program = programs_.filePath(u"ffmpeg"_s);
        writeTo(program, "#!/bin/sh\nfor output; do :; done\n" + body);
        QFile::setPermissions(program, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        qputenv("PATH", programs_.path().toUtf8() + ':' + search_path_);
    }

    /// Returns `written`, the error, or the command that is offered when ffmpeg is missing.
    QString exportVideo(const QString& file) {
        QImage frame(32, 32, QImage::Format_RGB32);
        frame.fill(Qt::blue);
        Film film(workspace, [&] { return frame; }, nullptr);
        QString result;
        QObject::connect(&film, &Film::written, [&] { result = u"written"_s; });
        QObject::connect(&film, &Film::failed, [&](const QString& why) { result = why; });
        QObject::connect(&film, &Film::framesLeft,
                         [&](const QString&, const QString& command) { result = command; });
        film.make(file, {core::Instant{30'000'000}, core::Instant{31'000'000}});
        for (const QDeadlineTimer limit(120'000); result.isEmpty() && !limit.hasExpired();)
            QApplication::processEvents(QEventLoop::WaitForMoreEvents, 20);
        return result;
    }

private:
    QTemporaryDir programs_;
    QByteArray search_path_ = qgetenv("PATH");
    QString start_folder_ = QDir::currentPath();
};

TEST_F(SavingVideo, any_file_name_works) {
    if (QStandardPaths::findExecutable(u"ffmpeg"_s).isEmpty()) useEncoder(picky_encoder);
    QDir::setCurrent(path());
    for (const QString& name : {u"loses 5% of it.gif"_s, u"-x.gif"_s, u"run:1.gif"_s}) {
        EXPECT_EQ(fromQt(exportVideo(name)), "written");
        EXPECT_TRUE(contentOf(path(name)).startsWith("GIF89a")) << fromQt(name);
    }
    EXPECT_EQ(QDir(path()).entryList(QDir::AllEntries | QDir::NoDotAndDotDot).size(), 3);
}

TEST_F(SavingVideo, a_failed_encode_keeps_the_frames_and_the_old_file) {
    const QString file = path(u"run.gif"_s);
    writeTo(file, "old");
    useEncoder("echo half >\"$output\"; echo 'No space left' >&2; exit 1\n");
    EXPECT_THAT(fromQt(exportVideo(file)),
                testing::AllOf(HasSubstr("No space left"), HasSubstr("run-frames")));
    EXPECT_EQ(contentOf(file), "old");
    useEncoder(picky_encoder);
    EXPECT_EQ(fromQt(exportVideo(file)), "written") << "the kept frames do not block a retry";
    EXPECT_TRUE(QFile::exists(path(u"run-frames/00001.png"_s)));
}

TEST_F(SavingVideo, the_command_that_is_offered_without_ffmpeg_works) {
    const QString file = path(u"it's 5% & $more.gif"_s);
    qputenv("PATH", path().toUtf8());
    const QString command = exportVideo(file);
    useEncoder(picky_encoder);
    EXPECT_EQ(QProcess::execute(u"/bin/sh"_s, {u"-c"_s, command}), 0) << fromQt(command);
    EXPECT_TRUE(contentOf(file).startsWith("GIF89a"));
}

}  // namespace
}  // namespace brokerscope::gui
