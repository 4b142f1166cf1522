#include "gui/sandbox/share_dialog.h"

#include "gui/widgets/plain_label.h"
#include "gui/widgets/prompts.h"
#include "gui/widgets/style.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QPushButton>
#include <QUrl>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

/// Raw DEFLATE in base64url, as gui/web/links.ts reads it.
QString packed(const std::string& text) {
    // qCompress writes four bytes of length, and then RFC 1950: two of header, and four of checksum
    // at the end.
    const QByteArray stream = qCompress(QByteArray::fromStdString(text));
    return QString::fromLatin1(stream.sliced(6).chopped(4).toBase64(
        QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals));
}

QDialog* shareDialog(Workspace& workspace, const QString& fragment, QWidget* parent) {
    auto* dialog = new QDialog(parent);
    QFormLayout* rows = makeForm(*dialog, u"shareDialog"_s, workspace.say("Share link"));
    QLabel* about = plainLabel(
        dialog,
        workspace.say(
            "The link holds a whole run or names a lesson step, and nothing is uploaded. It "
            "opens on any site "
            "that was made with “brokerscope lesson site”. Without a site, save a file instead."));
    about->setWordWrap(true);
    const QString key = u"sandbox/site"_s;
    auto* site = new QLineEdit(workspace.settings().text(key), dialog);
    site->setObjectName(u"shareSite"_s);
    site->setPlaceholderText(u"https://example.org/kafka/"_s);
    auto* link = new QLineEdit(dialog);
    link->setObjectName(u"shareLink"_s);
    link->setReadOnly(true);
    link->setMaxLength(INT_MAX);
    link->setPlaceholderText(workspace.say("Enter the site's address first."));
    auto* copy = new QPushButton(workspace.say("Copy link"), dialog);
    copy->setDefault(true);
    auto* embed = new QPushButton(workspace.say("Copy embed code for slides"), dialog);
    embed->setObjectName(u"shareEmbed"_s);
    const auto update = [=] {
        const QUrl url = QUrl::fromUserInput(site->text());
        copy->setEnabled(url.isValid() && url.scheme().startsWith(u"http"_s));
        link->setText(copy->isEnabled()
                          ? url.toString(QUrl::RemoveFragment | QUrl::FullyEncoded) + fragment
                          : QString());
        link->setCursorPosition(0);
        embed->setEnabled(copy->isEnabled());
    };
    QObject::connect(site, &QLineEdit::textChanged, dialog, update);
    const auto finish = [=, &workspace](const QString& text) {
        workspace.settings().setValue(key, site->text());
        QGuiApplication::clipboard()->setText(text);
        dialog->accept();
    };
    QObject::connect(copy, &QPushButton::clicked, dialog, [=] { finish(link->text()); });
    QObject::connect(embed, &QPushButton::clicked, dialog, [=, &workspace] {
        QUrl url(link->text());
        url.setQuery(toQt("embed&lang=" + workspace.language()));
        finish(
            uR"(<iframe src="%1" width="960" height="540" title="Brokerscope" )"
            uR"(frameborder="0"></iframe>)"_s.arg(
                url.toString(QUrl::FullyEncoded).toHtmlEscaped()));
    });
    update();
    rows->addRow(about);
    rows->addRow(workspace.say("Site"), site);
    rows->addRow(workspace.say("Link"), link);
    rows->addRow(copy);
    rows->addRow(embed);
    dialog->resize(70 * grid, dialog->heightForWidth(70 * grid));
    return dialog;
}

}  // namespace brokerscope::gui
