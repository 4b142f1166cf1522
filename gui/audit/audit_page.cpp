#include "gui/audit/audit_page.h"

#include "gui/engine/literal_text.h"
#include "gui/engine/save_file.h"
#include "gui/engine/text.h"
#include "gui/widgets/card_button.h"
#include "gui/widgets/choice_box.h"
#include "gui/widgets/style.h"
#include "sim/platform/crew.h"
#include "sim/scenario/config_files/document.h"
#include "sim/scenario/encoding.h"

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
    const auto say = [this](sim::Bilingual words) { return workspace_.say(words); };
    title_->setText(say({"Audit your configuration", "审计你的配置"}));
    lead_->setText(
        say({"Find out whether your settings can lose, duplicate or reorder records. Paste or "
             "drop broker, client, framework, Compose, Kubernetes or Terraform files.",
             "看看你的配置是否会导致消息丢失、重复或乱序。"
             "可以粘贴或拖入 Broker、客户端、框架、Compose、Kubernetes 或 Terraform 文件。"}));
    add_->setText(say({"Add files…", "添加文件…"}));
    paste_->setText(say({"Paste another file…", "再粘贴一个文件…"}));
    faults_->setAccessibleName(say({"Faults", "故障"}));
    faults_->setItemText(0, say({"One broker fails", "单个 Broker 故障"}));
    faults_->setItemText(1, say({"All faults (slower)", "所有故障（较慢）"}));
    client_->setAccessibleName(say({"Client", "客户端"}));
    client_->setItemText(0, say({"Detect the client", "自动识别客户端"}));
    run_->setText(job_ != 0 ? say({"Cancel", "取消"}) : say({"Run the audit", "开始审计"}));
    progress_->setAccessibleName(say({"Progress of the audit", "审计进度"}));
    progress_->setVisible(job_ != 0);
    report_->setAccessibleName(say({"Audit report", "审计报告"}));
    report_->setPlaceholderText(job_ != 0
                                    ? say({"Auditing…", "正在审计……"})
                                    : say({"The report appears here.", "报告会显示在这里。"}));
    watch_->setPlaceholderText(say({"Watch a failure", "观看一次失败"}));
    watch_->setAccessibleName(watch_->placeholderText());
    watch_->setVisible(!replays_.empty());
    save_->setText(say({"Save the report…", "保存报告…"}));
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
                workspace_
                    .say({"%1 is no readable configuration file, or too large. For a folder, "
                          "use brokerscope audit.",
                          "%1 不是可读的配置文件，或者太大。文件夹请用 brokerscope audit。"})
                    .arg(path));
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
    dialog->setLabelText(workspace_.say({"File name:", "文件名："}));
    dialog->setOkButtonText(workspace_.say({"OK", "确定"}));
    dialog->setCancelButtonText(workspace_.say({"Cancel", "取消"}));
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
    showResult(std::unexpected(
        fromQt(sources.empty() ? workspace_.say({"Paste or add a configuration file first.",
                                                 "请先粘贴或添加配置文件。"})
                               : QString())));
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
                Q_EMIT told(saved ? workspace_.say({"Saved: %1", "已保存：%1"}).arg(path)
                                  : saved.error());
            });
    dialog->open();
}

}  // namespace brokerscope::gui
