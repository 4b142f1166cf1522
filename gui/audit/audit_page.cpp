#include "gui/audit/audit_page.h"

#include "gui/engine/literal_text.h"
#include "gui/engine/save_file.h"
#include "gui/engine/text.h"
#include "gui/widgets/card_button.h"
#include "gui/widgets/choice_box.h"
#include "gui/widgets/style.h"
#include "sim/platform/crew.h"
#include "sim/scenario/config_files/document.h"
#include "sim/scenario/yaml/encoding.h"

#include <QBoxLayout>
#include <QFileDialog>
#include <QInputDialog>
#include <QLabel>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QTabWidget>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

QPlainTextEdit* monospacedText(const QString& name) {
    auto* text = new QPlainTextEdit;
    text->setObjectName(name);
    text->setTabChangesFocus(true);
    text->setAcceptDrops(false);  // the window takes dropped files
    text->setStyleSheet(
        uR"(QPlainTextEdit { font-family: "Brokerscope Mono", "Brokerscope Sans";)"
        u" font-size: 14px; }"_s);
    return text;
}

template <class Slot>
QPushButton* addButton(QBoxLayout& row, const QString& name, const Slot& slot) {
    auto* button = new QPushButton;
    button->setObjectName(name);
    QObject::connect(button, &QPushButton::clicked, button, slot);
    row.addWidget(button);
    return button;
}

}  // namespace

AuditPage::AuditPage(Workspace& workspace, QWidget* parent)
    : QWidget(parent), workspace_(workspace) {
    setObjectName(u"audit"_s);
    auto* halves = new QHBoxLayout(this);
    halves->setContentsMargins(3 * grid, 2 * grid, 3 * grid, 2 * grid);
    halves->setSpacing(2 * grid);
    halves->addWidget(makeInputs(), 2);
    halves->addWidget(makeResults(), 3);
    setFocusProxy(files_);
    addEditor(u"producer.properties"_s, {})
        ->setPlaceholderText(u"acks=1\nenable.idempotence=false"_s);
    connect(&workspace_, &Workspace::languageChanged, this, &AuditPage::refresh);
    connect(&workspace_, &Workspace::progressed, this,
            [this](quint64 job, double part, const QString&) {
                if (job == job_) progress_->setValue(qRound(part * 100));
            });
    refresh();
}

QWidget* AuditPage::makeInputs() {
    auto* part = new QWidget(this);
    auto* column = new QVBoxLayout(part);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(title_ = wrapped({}, u"heading"_s));
    column->addWidget(lead_ = wrapped({}, u"quiet"_s));
    column->addWidget(files_ = new QTabWidget, 1);
    files_->setObjectName(u"auditFiles"_s);
    files_->setDocumentMode(true);
    files_->setTabsClosable(true);
    connect(files_, &QTabWidget::tabCloseRequested, this, [this](int tab) {
        delete files_->widget(tab);
        showResult(std::unexpected(std::string()));
    });
    auto* adding = new QHBoxLayout;
    column->addLayout(adding);
    add_ = addButton(*adding, u"auditAdd"_s, [this] { chooseFiles(); });
    paste_ = addButton(*adding, u"auditPaste"_s, [this] { paste(); });
    auto* options = new QHBoxLayout;
    column->addLayout(options);
    options->addWidget(faults_ = new ChoiceBox);
    options->addWidget(client_ = new ChoiceBox);
    faults_->setObjectName(u"auditFaults"_s);
    faults_->addItems({QString(), QString()});
    client_->setObjectName(u"auditClient"_s);
    client_->addItems(
        {QString(), u"java"_s, u"java-2.8"_s, u"librdkafka"_s, u"kafkajs"_s, u"sarama"_s});
    run_ = addButton(*column, u"auditRun"_s, [this] { job_ != 0 ? cancel() : run(); });
    run_->setDefault(true);
    return part;
}

QWidget* AuditPage::makeResults() {
    auto* part = new QWidget(this);
    auto* column = new QVBoxLayout(part);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(progress_ = new QProgressBar);
    progress_->setTextVisible(false);
    column->addWidget(report_ = monospacedText(u"auditReport"_s), 1);
    report_->setReadOnly(true);
    auto* row = new QHBoxLayout;
    column->addLayout(row);
    row->addWidget(watch_ = new ChoiceBox, 1);
    watch_->setObjectName(u"auditWatch"_s);
    connect(watch_, &QComboBox::activated, this, [this](int index) {
        watch_->setCurrentIndex(-1);
        Q_EMIT watchWanted(replays_.at(static_cast<std::size_t>(index)));
    });
    save_ = addButton(*row, u"auditSave"_s, [this] { saveReport(); });
    return part;
}

void AuditPage::refresh() {
    title_->setText(workspace_.say("Audit your configuration"));
    lead_->setText(workspace_.say(
        "Find out whether your settings can lose, duplicate or reorder records. Paste or "
        "drop broker, client, framework, Compose, Kubernetes or Terraform files."));
    add_->setText(workspace_.say("Add files…"));
    paste_->setText(workspace_.say("Paste another file…"));
    faults_->setAccessibleName(workspace_.say("Faults"));
    faults_->setItemText(0, workspace_.say("One broker fails"));
    faults_->setItemText(1, workspace_.say("All faults (slower)"));
    client_->setAccessibleName(workspace_.say("Client"));
    client_->setItemText(0, workspace_.say("Detect the client"));
    run_->setText(job_ != 0 ? workspace_.say("Cancel") : workspace_.say("Run the audit"));
    progress_->setAccessibleName(workspace_.say("Progress of the audit"));
    progress_->setVisible(job_ != 0);
    report_->setAccessibleName(workspace_.say("Audit report"));
    report_->setPlaceholderText(job_ != 0 ? workspace_.say("Auditing…")
                                          : workspace_.say("The report appears here."));
    watch_->setPlaceholderText(workspace_.say("Watch a failure"));
    watch_->setAccessibleName(watch_->placeholderText());
    watch_->setVisible(!replays_.empty());
    save_->setText(workspace_.say("Save the report…"));
    save_->setVisible(scan_.has_value());
}

QPlainTextEdit* AuditPage::addEditor(const QString& name, const QString& text) {
    QPlainTextEdit* editor = monospacedText(u"auditText"_s);
    editor->setPlainText(text);
    editor->setAccessibleName(name);
    files_->setCurrentIndex(files_->addTab(editor, literalMenuText(QFileInfo(name).fileName())));
    // A verdict must not stand next to files that it is not about.
    const auto outdate = [this] {
        cancel();
        showResult(std::unexpected(std::string()));
    };
    connect(editor, &QPlainTextEdit::textChanged, this, outdate);
    outdate();
    return editor;
}

void AuditPage::addFiles(const QStringList& paths) {
    for (const QString& path : paths) {
        QFile file(path);
        if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly) ||
            std::cmp_greater(file.size(), sim::config_files::config_size_max)) {
            Q_EMIT told(
                workspace_.say("{} is no readable configuration file, or too large. For a folder, "
                               "use brokerscope audit.",
                               path));
            continue;
        }
        for (int tab = files_->count(); tab-- > 0;)
            if (auto* old = qobject_cast<QPlainTextEdit*>(files_->widget(tab));
                old->document()->isEmpty() || old->accessibleName() == path)
                delete old;
        addEditor(path, toQt(scenario::decode_text(file.readAll().toStdString()).text));
    }
}

void AuditPage::chooseFiles() {
    auto* dialog = new QFileDialog(this, add_->text());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFiles);
    connect(dialog, &QFileDialog::filesSelected, this, &AuditPage::addFiles);
    dialog->open();
}

/// The name of a file says what kind it is.
void AuditPage::paste() {
    auto* dialog = new QInputDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setLabelText(workspace_.say("File name:"));
    dialog->setOkButtonText(workspace_.say("OK"));
    dialog->setCancelButtonText(workspace_.say("Cancel"));
    dialog->setTextValue(u"server.properties"_s);
    connect(dialog, &QInputDialog::textValueSelected, this,
            [this](const QString& name) { addEditor(name, {})->setFocus(); });
    dialog->open();
}

void AuditPage::cancel() {
    workspace_.engine().cancel(std::exchange(job_, 0));
    refresh();
}

void AuditPage::run() {
    using Result = std::expected<sim::audit::Scan, std::string>;
    std::vector<sim::config_files::Source> sources;
    for (int tab = 0; tab < files_->count(); ++tab) {
        const auto* editor = qobject_cast<QPlainTextEdit*>(files_->widget(tab));
        std::string name = fromQt(editor->accessibleName());
        if (std::ranges::count(sources, name, &sim::config_files::Source::path) > 0)
            name.insert(0, std::to_string(tab + 1) + "/");
        if (!editor->toPlainText().trimmed().isEmpty())
            sources.push_back({std::move(name), fromQt(editor->toPlainText())});
    }
    showResult(std::unexpected(fromQt(
        sources.empty() ? workspace_.say("Paste or add a configuration file first.") : QString())));
    if (sources.empty()) return;
    sim::audit::AuditOptions options{.workers = sim::workers_of_this_machine(),
                                     .language = workspace_.language()};
    if (faults_->currentIndex() == 0) options.models = {scenario::FaultModel::one_broker};
    job_ = workspace_.engine().postAside(
        [sources, options,
         client = client_->currentIndex() == 0 ? std::string() : fromQt(client_->currentText())](
            const JobControl& control) -> Result {
            sim::audit::AuditOptions own = options;
            own.go_on = [&](double done, std::uint64_t) {
                control.report(done);
                return control.goOn();
            };
            try {
                return sim::audit::scan_sources(sources, client, std::move(own));
            } catch (const std::exception& error) {  // the system has refused a process
                return std::unexpected(std::string(error.what()));
            }
        },
        [this](Result scan) {
            job_ = 0;
            showResult(std::move(scan));
        });
    progress_->setValue(0);
    refresh();
}

void AuditPage::showResult(std::expected<sim::audit::Scan, std::string> scan) {
    report_->setPlainText(toQt(scan ? to_text(*scan, {}) : scan.error()));
    replays_ = scan ? replays_of(*scan) : std::vector<sim::audit::Replay>{};
    scan_ = scan ? std::optional(*std::move(scan)) : std::nullopt;
    watch_->clear();
    for (const sim::audit::Replay& replay : replays_) watch_->addItem(toQt(replay.name));
    watch_->setCurrentIndex(-1);
    refresh();
}

void AuditPage::saveReport() {
    if (!scan_) return;
    auto* dialog = new QFileDialog(this, save_->text(), u"audit.html"_s, u"*.html"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(u"html"_s);
    connect(dialog, &QFileDialog::fileSelected, this,
            [this, html = to_html(*scan_)](const QString& path) {
                const SaveResult saved =
                    saveFile(path, html, FileKind::output, workspace_.language());
                Q_EMIT told(saved ? workspace_.say("Saved: {}", path) : saved.error());
            });
    dialog->open();
}

}  // namespace brokerscope::gui
