// The coverage of fault searches as one HTML page, without scripts or links to other files.

#include "core/base/printable.h"
#include "sim/experiment/sweep/search_coverage.h"
#include "sim/experiment/sweep/step_kinds.h"
#include "sim/scenario/speech.h"
#include "sim/tell/report/junit_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace brokerscope::sim {

namespace {

constexpr std::string_view coverage_style = R"css(
:root { color-scheme: light dark; --text: #1c2330; --faint: #5b6575; --page: #fff; --box: #f4f6f9;
  --pass: #00664a; --pass-box: #e3f3ec; --fail: #a63d00; --fail-box: #fdeee3; }
@media (prefers-color-scheme: dark) { :root { --text: #e4e8ef; --faint: #9ba5b5; --page: #15191f;
  --box: #1f252e; --pass: #86dba8; --pass-box: #16301f; --fail: #ffb184; --fail-box: #40261a; } }
body { font: 16px/1.5 system-ui, sans-serif; color: var(--text); background: var(--page);
  max-width: 72rem; margin: 0 auto; padding: 1.5rem 1rem 4rem; overflow-wrap: break-word; }
h1 { font-size: 1.4rem; margin: 2rem 0 .3rem; }
h2 { font-size: 1.1rem; margin: 1.5rem 0 .3rem; }
p { margin: .3rem 0; color: var(--faint); }
code { font: .875rem/1.5 ui-monospace, monospace; background: var(--box); padding: .1rem .35rem; }
.table { overflow-x: auto; margin-top: 1rem; }
table { border-collapse: separate; border-spacing: 5px; width: 100%; font-size: .93rem; }
th { font-weight: normal; white-space: nowrap; }
thead th, td { color: var(--faint); }
tbody th { text-align: left; }
td { text-align: center; white-space: nowrap; padding: .2rem .6rem; border-radius: 6px; }
.pass { color: var(--pass); background: var(--pass-box); }
.fail { background: var(--fail-box); font-weight: 700; outline: 1.5px solid var(--fail); }
.fail a { color: var(--fail); display: block; }
li:target { outline: 2px solid var(--fail); }
)css";

struct CoverageColumn {
    std::string_view faults;
    Bilingual title;
};
constexpr auto coverage_columns = std::to_array<CoverageColumn>({
    {"crash", {"Crash", "宕机"}},
    {"power-off", {"Power off", "断电"}},
    {"isolate", {"Isolate", "隔离"}},
    {"pause", {"Pause", "暂停"}},
    {"drop", {"Drop or delay", "丢弃或延迟"}},
    {"error", {"Error", "错误响应"}},
    {"move", {"Move", "迁移"}},
    {"storms", {"Storms", "故障风暴"}},
});

std::string page_text(std::string_view text) { return junit_text(core::printable(text)); }

class CoverageTable {
public:
    CoverageTable(const ScenarioTally& tally, std::size_t number, const Speech& say)
        : tally_(tally), cells_(tally.coverage.tried.cells), number_(number), say_(say) {
        for (const CoverageColumn& column : coverage_columns)
            if (std::ranges::any_of(
                    cells_, [&](const auto& one) { return one.first.faults == column.faults; }))
                columns_.push_back(column);
    }

    std::string html() && {
        std::string text =
            fmt::format("<h1>{}: {}</h1>\n", page_text(tally_.name), to_string(tally_.verdict()));
        for (const auto& [what, finding] : tally_.findings) {
            replays_.insert(finding.seeds.front());
            text +=
                fmt::format(R"(<p><a href="#seed-{}-{}">{}</a>: {}</p>)", number_,
                            finding.seeds.front(), page_text(what), page_text(finding.example)) +
                "\n";
        }
        for (const std::string& sentence : coverage_sentences(tally_, say_.language()))
            text += fmt::format("<p>{}</p>\n", page_text(sentence));
        text += fmt::format(
            "<p>{}</p>\n",
            say_("An aimed run counts at its last fault. A storm counts at every step where it had "
                 "a fault.",
                 "定向运行计入其最后一个故障所在的位置。故障风暴计入它注入过故障的每个步骤。"));
        text += R"(<div class="table"><table><thead><tr><td></td>)";
        for (const CoverageColumn& column : columns_)
            text += fmt::format(R"(<th scope="col">{}</th>)", column.title.in(say_.language()));
        text += "</tr></thead>\n<tbody>\n";
        for (const CoverageCell& row : rows()) text += row_html(row);
        text += "</tbody></table></div>\n";
        if (replays_.empty()) return text;
        text += fmt::format("<h2>{}</h2>\n<ul>\n", say_("Replay a failure", "重现失败"));
        for (const std::uint64_t seed : replays_)
            text += fmt::format(R"(<li id="seed-{}-{}"><code>{}</code></li>)", number_, seed,
                                page_text(tally_.replay_of(seed))) +
                    "\n";
        return text + "</ul>\n";
    }

private:
    /// By topic and client, and then in the order of a record's way.
    std::vector<CoverageCell> rows() const {
        std::vector<CoverageCell> all;
        for (const auto& [cell, runs] : cells_)
            if (const CoverageCell row{cell.topic, cell.client, cell.step};
                all.empty() || all.back() != row)
                all.push_back(row);
        std::ranges::stable_sort(all, {}, [](const CoverageCell& row) {
            std::size_t kind = 0;
            while (kind < kinds_of_step.size() && !kinds_of_step[kind].has(row.step)) ++kind;
            return std::tuple(
                row.topic.empty(), row.topic.empty() && row.client.empty(), row.topic,
                row.topic.empty() ? row.client : "", kind,
                kind == kinds_of_step.size() ? 0 : kinds_of_step[kind].steps.find(row.step));
        });
        return all;
    }

    std::string row_html(CoverageCell cell) {
        std::string label = cell.topic.empty() || cell.client.empty()
                                ? cell.topic + cell.client
                                : fmt::format("{}, {}", cell.topic, cell.client);
        if (label.empty()) label = say_("cluster", "集群");
        std::string step =
            cell.step.empty() ? std::string(say_("at a random time", "随机时刻")) : cell.step;
        std::string text =
            fmt::format(R"(<tr><th scope="row">{}: {}</th>)", page_text(label), page_text(step));
        for (const CoverageColumn& column : columns_) {
            cell.faults = column.faults;
            const auto found = cells_.find(cell);
            if (found == cells_.end()) {
                text += "<td>–</td>";
            } else if (const CellRuns& own = found->second; own.failed == 0) {
                text += fmt::format(R"(<td class="pass">{}</td>)",
                                    say_.fill("{} pass", "{} 次通过", own.runs));
            } else {
                replays_.insert(own.first_failed);
                text += fmt::format(
                    R"(<td class="fail"><a href="#seed-{}-{}">{}</a></td>)", number_,
                    own.first_failed,
                    say_.fill("{0} of {1} fail", "{1} 次中 {0} 次失败", own.failed, own.runs));
            }
        }
        return text + "</tr>\n";
    }

    const ScenarioTally& tally_;
    const std::map<CoverageCell, CellRuns>& cells_;
    std::size_t number_;
    const Speech& say_;
    std::vector<CoverageColumn> columns_;
    std::set<std::uint64_t> replays_;
};

}  // namespace

std::string to_html(const Tally& tally, std::string_view language) {
    const Speech say(language);
    std::string text =
        fmt::format(R"(<!DOCTYPE html>
<html lang="{}"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{}</title><style>{}</style></head><body>
)",
                    say("en", "zh"), say("Fault search", "故障搜索"), coverage_style);
    for (std::size_t i = 0; i < tally.scenarios.size(); ++i)
        if (!tally.scenarios[i].search.models.empty())
            text += CoverageTable(tally.scenarios[i], i + 1, say).html();
    return text + "</body></html>\n";
}

}  // namespace brokerscope::sim
