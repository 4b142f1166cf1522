#include "sim/screen/results/guarantees_page.h"

#include "sim/judge/guarantee/allowances.h"
#include "sim/judge/guarantee/because.h"
#include "sim/scenario/check_table.h"

#include <algorithm>
#include <array>
#include <cstdlib>

namespace brokerscope::sim::ui {

namespace {

struct Guarantee {
    Check check;
    Translatable text;
    std::string_view broken_in;  ///< id of a scenario
};
constexpr std::array<Guarantee, 9> guarantees{{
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
    if (!is_about_consumers(check)) return true;
    return std::ranges::any_of(story.clients, [&](const scenario::Client& client) {
        return client.consumer && (client.consumer->process.given || check == Check::lost_delivery);
    });
}

std::string deciding_settings(const scenario::Scenario& story, const Speech& say) {
    std::string text;
    const auto add = [&](const std::string& part) { text += (text.empty() ? "" : " · ") + part; };
    for (const scenario::Client& client : story.clients) {
        const auto terms = producer_terms(story, client);
        if (!client.producer || !terms) continue;
        add(fmt::format("{}: acks={}, enable.idempotence={}", client.id,
                        setting_or(client.producer->config, "acks", "all"),
                        terms->retries_once != because::no_idempotence));
    }
    for (const scenario::Topic& topic : story.cluster.topics)
        add(say("{}: replication.factor={}, min.insync.replicas={}", topic.name,
                topic.replication_factor, effective_min_isr(story, topic)));
    return text;
}

std::vector<Row> guarantee_rows(const Recording& run, const Speech& say) {
    const Promises& configured = run.report().configured;
    std::vector<Row> rows;
    for (const Guarantee& guarantee : guarantees) {
        const auto found = configured.find(check_name(guarantee.check));
        if (found == configured.end() || !applies(guarantee.check, run.scenario())) continue;
        const bool is_given = found->second.given;
        rows.emplace_back().cells = {
            {say(is_given ? msg("✓ guaranteed") : msg("✗ not guaranteed")),
             {},
             is_given ? Tone::good : Tone::harm},
            {say(guarantee.text), {}, Tone::title},
            {in_words(found->second, say.language())},
            {say("see it fail"), {Verb::open_scenario, std::string(guarantee.broken_in)}}};
    }
    return rows;
}

}  // namespace

Block guarantees_page(const Recording& run, bool shows_results, const Speech& say) {
    Block page;
    page.label = say("Guarantees of this configuration");
    Block& article = page.add(Block::Kind::article, "promises");
    article.label = page.label;
    article.add_text(page.label, Tone::heading);
    article.add_text(deciding_settings(run.scenario(), say));
    Table& table = article.add(Block::Kind::table).table;
    table.columns.resize(4);
    table.set_rows(guarantee_rows(run, say));
    if (!shows_results) return page;
    const auto& metrics = run.report().metrics;
    const auto time = [&](const char* name) {
        const auto at = metrics.find(name);
        return at == metrics.end() ? "—" : rounded_duration(core::nanoseconds(at->second));
    };
    article.add_text(
        say("Produce latency in this run: {} at the median and {} at the 99th percentile.",
            time("produce.latency.p50_ns"), time("produce.latency.p99_ns")));
    return page;
}

std::string rounded_duration(core::Duration duration) {
    const auto in = [&](double unit, std::string_view name) {
        return fmt::format("{:.3g} {}", static_cast<double>(duration.ns) / unit, name);
    };
    const std::int64_t size = std::abs(duration.ns);
    if (size >= 1'000'000'000) return in(1e9, "s");
    if (size >= 1'000'000) return in(1e6, "ms");
    return in(1e3, "µs");
}

}  // namespace brokerscope::sim::ui
