#include "gui/panels/promises_page.h"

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
using sim::scene::Bilingual;
using namespace Qt::StringLiterals;

namespace {

struct Row {
    Check check;
    Bilingual promise;
    std::string_view broken_in;  ///< id of a scenario
};
constexpr std::array<Row, 9> rows{{
    {Check::lost_acked,
     {"No acknowledged record is lost", "已确认的消息不会丢失"},
     "loss-acks1-crash"},
    {Check::lost_unheard,
     {"The application notices every failed send", "应用会发现每一次发送失败"},
     "loss-unhandled-failure"},
    {Check::lost_delivery,
     {"Consumers receive every committed record", "消费者能读到所有已提交的消息"},
     "repl-unclean-election"},
    {Check::dup_log, {"No record is written twice", "没有消息会写入两次"}, "dup-lost-response"},
    {Check::dup_effect,
     {"No side effect happens twice", "没有业务效果会生效两次"},
     "dup-lost-response"},
    {Check::lost_effect, {"No side effect is missed", "每个业务效果都会生效"}, "loss-acks0"},
    {Check::order_log,
     {"Records are stored in send order", "消息按发送顺序写入"},
     "order-retry-inflight"},
    {Check::order_key,
     {"Records with the same key are processed in order", "同一个键的消息按顺序处理"},
     "order-consumer-workers"},
    {Check::order_global,
     {"All records are processed in one global order", "所有消息按同一个顺序处理"},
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
    setWindowTitle(workspace_.say({"Guarantees of this configuration", "这些配置能承诺什么"}));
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
        add(workspace_
                .say({"%1: replication.factor=%2, min.insync.replicas=%3",
                      "%1：%2 个副本，min.insync.replicas=%3"})
                .arg(toQt(topic.name))
                .arg(topic.replication_factor)
                .arg(sim::effective_min_isr(story, topic)));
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
                given ? workspace_.say({"✓ guaranteed", "✓ 保证"})
                      : workspace_.say({"✗ not guaranteed", "✗ 不保证"}),
                workspace_.say(row.promise),
                toQt(sim::in_words(promise->second, language)).toHtmlEscaped(), toQt(row.broken_in),
                accentOf(theme).name(), workspace_.say({"see it fail", "看它如何被打破"}));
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
    return u"<p>%1</p>"_s.arg(
        workspace_
            .say({"Produce latency in this run: %1 at the median and %2 at the 99th percentile.",
                  "这次运行的代价：send() 的中位耗时为 %1，99 分位为 %2。"})
            .arg(time("produce.latency.p50_ns"), time("produce.latency.p99_ns")));
}

}  // namespace brokerscope::gui
