#include "gui/panels/results/promises_page.h"

#include "gui/engine/truncated.h"
#include "gui/widgets/format.h"
#include "gui/widgets/style.h"
#include "sim/judge/guarantee/allowances.h"
#include "sim/judge/guarantee/because.h"
#include "sim/scenario/check_table.h"

#include <QTextBrowser>
#include <QUrl>
#include <QVBoxLayout>

#include <algorithm>
#include <array>
#include <string_view>

namespace brokerscope::gui {

using sim::Check;
using namespace Qt::StringLiterals;

namespace {

struct Row {
    Check check;
    Translatable promise;
    std::string_view broken_in;  ///< id of a scenario
};
constexpr std::array<Row, 9> rows{{
    {Check::lost_acked, msg("No acknowledged record is lost"), "loss-acks1-crash"},
    {Check::lost_unheard, msg("The application notices every failed send"),
     "loss-unhandled-failure"},
    {Check::lost_delivery, msg("Consumers receive every committed record"),
     "repl-unclean-election"},
    {Check::dup_log, msg("No record is written twice"), "dup-lost-response"},
    {Check::dup_effect, msg("No side effect happens twice"), "dup-lost-response"},
    {Check::lost_effect, msg("No side effect is missed"), "loss-acks0"},
    {Check::order_log, msg("Records are stored in send order"), "order-retry-inflight"},
    {Check::order_key, msg("Records with the same key are processed in order"),
     "order-consumer-workers"},
    {Check::order_global, msg("All records are processed in one global order"),
     "order-global-triple"},
}};

/// Without a consumer that processes records, there is nothing to say about side effects.
bool applies(Check check, const scenario::Scenario& story) {
    if (!sim::is_about_consumers(check)) return true;
    return std::ranges::any_of(story.clients, [&](const scenario::Client& client) {
        return client.consumer && (client.consumer->process.given || check == Check::lost_delivery);
    });
}

}  // namespace

PromisesPage::PromisesPage(Workspace& workspace, QWidget* parent)
    : QDialog(parent), workspace_(workspace), page_(new QTextBrowser(this)) {
    setObjectName(u"promisesPage"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    page_->setObjectName(u"promises"_s);
    page_->setOpenLinks(false);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(page_);
    const double larger = workspace_.theme().text / sim::scene::light_theme().text;
    const QSize wanted = QSize(100 * grid, 62 * grid) * larger;
    resize(parent == nullptr ? wanted : wanted.boundedTo(parent->window()->size() * 0.94));
    connect(page_, &QTextBrowser::anchorClicked, this, [this](const QUrl& link) {
        Q_EMIT scenarioWanted(link.path());
        close();
    });
    connect(&workspace_, &Workspace::languageChanged, this, &PromisesPage::refresh);
    connect(&workspace_, &Workspace::themeChanged, this, &PromisesPage::refresh);
    connect(&workspace_, &Workspace::branchChanged, this, &PromisesPage::refresh);
    connect(&workspace_, &Workspace::opened, this, &PromisesPage::refresh);
    connect(&workspace_, &Workspace::closed, this, &QWidget::close);
    refresh();
}

void PromisesPage::refresh() {
    if (!workspace_.isOpen()) return;
    setWindowTitle(workspace_.say("Guarantees of this configuration"));
    page_->setAccessibleName(windowTitle());
    page_->setHtml(u"<h2>%1</h2>"_s.arg(windowTitle()) + settings() + promises() + price());
}

QString PromisesPage::settings() const {
    const scenario::Scenario& story = workspace_.recording().scenario();
    QString text;
    const auto add = [&](const QString& part) {
        text += (text.isEmpty() ? QString() : u" &nbsp;·&nbsp; "_s) + part.toHtmlEscaped();
    };
    for (const scenario::Client& client : story.clients) {
        const auto terms = sim::producer_terms(story, client);
        if (!client.producer || !terms) continue;
        add(u"%1: acks=%2, enable.idempotence=%3"_s.arg(
            toQt(client.id), toQt(sim::setting_or(client.producer->config, "acks", "all")),
            terms->retries_once == sim::because::no_idempotence ? u"false"_s : u"true"_s));
    }
    for (const scenario::Topic& topic : story.cluster.topics)
        add(workspace_.say("{}: replication.factor={}, min.insync.replicas={}", toQt(topic.name),
                           topic.replication_factor, sim::effective_min_isr(story, topic)));
    return u"<p>%1</p>"_s.arg(text);
}

QString PromisesPage::promises() const {
    const sim::Promises& all = workspace_.recording().report().configured;
    const std::string& language = workspace_.language();
    const auto& theme = workspace_.theme();
    QString text = u"<table cellspacing='0' cellpadding='5'>"_s;
    for (const Row& row : rows) {
        const auto promise = all.find(sim::check_name(row.check));
        if (promise == all.end() || !applies(row.check, workspace_.recording().scenario()))
            continue;
        const bool given = promise->second.given;
        text +=
            u"<tr><td><b style='color:%1'>%2</b></td><td><b>%3</b></td><td>%4</td>"
            u"<td><a href='scenario:%5' style='color:%6'>%7</a></td></tr>"_s.arg(
                colourOf(given ? theme.good : theme.violation).name(),
                given ? workspace_.say("✓ guaranteed") : workspace_.say("✗ not guaranteed"),
                workspace_.say(row.promise),
                toQt(sim::in_words(promise->second, language)).toHtmlEscaped(), toQt(row.broken_in),
                accentOf(theme).name(), workspace_.say("see it fail"));
    }
    return text + u"</table>"_s;
}

QString PromisesPage::price() const {
    // A run's figures tell how it went on: only once they may be seen.
    if (!showsResults(workspace_)) return {};
    const auto& metrics = workspace_.recording().report().metrics;
    const auto time = [&](const char* name) {
        const auto at = metrics.find(name);
        return at == metrics.end() ? u"—"_s : durationText(core::nanoseconds(at->second));
    };
    return u"<p>%1</p>"_s.arg(workspace_.say(
        "Produce latency in this run: {} at the median and {} at the 99th percentile.",
        time("produce.latency.p50_ns"), time("produce.latency.p99_ns")));
}

}  // namespace brokerscope::gui
