// The coverage of fault searches as one HTML page, without scripts or links to other files.

#include "core/base/printable.h"
#include "sim/language/speech.h"
#include "sim/language/xml_text.h"
#include "sim/search/sweep/search_coverage.h"

#include <fmt/format.h>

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

std::string page_text(std::string_view text) { return junit_text(core::printable(text)); }

std::string table_html(const CoverageTable& table, std::size_t number,
                       std::set<std::uint64_t>& replays) {
    std::string text = R"(<div class="table"><table><thead><tr><td></td>)";
    for (const std::string& column : table.columns)
        text += fmt::format(R"(<th scope="col">{}</th>)", column);
    text += "</tr></thead>\n<tbody>\n";
    for (const CoverageTable::Row& row : table.rows) {
        text += fmt::format(R"(<tr><th scope="row" title="{}">{}</th>)", page_text(row.step),
                            page_text(row.title));
        for (const auto& [words, runs] : row.cells) {
            if (runs.failed > 0) replays.insert(runs.first_failed);
            text +=
                runs.failed > 0
                    ? fmt::format(R"(<td class="fail"><a href="#seed-{}-{}">{}</a></td>)", number,
                                  runs.first_failed, words)
                    : fmt::format("<td{}>{}</td>", runs.runs > 0 ? R"( class="pass")" : "", words);
        }
        text += "</tr>\n";
    }
    return text + "</tbody></table></div>\n";
}

std::string search_html(const ScenarioTally& tally, std::size_t number, const Speech& say) {
    std::set<std::uint64_t> replays;
    std::string text =
        fmt::format("<h1>{}: {}</h1>\n", page_text(tally.name), to_string(tally.verdict()));
    for (const auto& [what, finding] : tally.findings) {
        replays.insert(finding.seeds.front());
        text += fmt::format(R"(<p><a href="#seed-{}-{}">{}</a>: {}</p>)", number,
                            finding.seeds.front(), page_text(what), page_text(finding.example)) +
                "\n";
    }
    for (const std::string& sentence : gap_sentences(tally, say.language()))
        text += fmt::format("<p>{}</p>\n", page_text(sentence));
    for (const std::string& sentence : coverage_sentences(tally, say.language()))
        text += fmt::format("<p>{}</p>\n", page_text(sentence));
    const CoverageTable table = coverage_table(tally.coverage.tried, say.language());
    text += fmt::format("<p>{}</p>\n", table.note) + table_html(table, number, replays);
    if (replays.empty()) return text;
    text += fmt::format("<h2>{}</h2>\n<ul>\n", say("Replay a failure"));
    for (const std::uint64_t seed : replays)
        text += fmt::format(R"(<li id="seed-{}-{}"><code>{}</code></li>)", number, seed,
                            page_text(tally.replay_of(seed))) +
                "\n";
    return text + "</ul>\n";
}

}  // namespace

std::string to_html(const Tally& tally, std::string_view language) {
    const Speech say(language);
    std::string text = fmt::format(R"(<!DOCTYPE html>
<html lang="{}"><head><meta charset="utf-8">
<meta name="generator" content="Brokerscope">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{}</title><style>{}</style></head><body>
)",
                                   say.language(), say("Fault search"), coverage_style);
    for (std::size_t i = 0; i < tally.scenarios.size(); ++i)
        if (!tally.scenarios[i].search.models.empty())
            text += search_html(tally.scenarios[i], i + 1, say);
    return text + "</body></html>\n";
}

}  // namespace brokerscope::sim
