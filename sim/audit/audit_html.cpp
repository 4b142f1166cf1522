// An audit as one HTML page, without scripts or links to other files.

#include "core/base/shell_word.h"
#include "sim/audit/summary.h"
#include "sim/language/xml_text.h"

namespace brokerscope::sim::audit {
namespace {

constexpr std::string_view page_style = R"css(
:root { color-scheme: light dark; --text: #1c2330; --faint: #5b6575; --line: #d9dee6;
  --page: #fff; --box: #f4f6f9; --yes: #a51d1d; --yes-box: #fdeaea; --no: #17663a;
  --no-box: #e8f6ed; --unknown: #7a5500; --unknown-box: #fdf3d7; }
@media (prefers-color-scheme: dark) { :root { --text: #e4e8ef; --faint: #9ba5b5; --line: #38404d;
  --page: #15191f; --box: #1f252e; --yes: #ff9c9c; --yes-box: #401d1d; --no: #86dba8;
  --no-box: #16301f; --unknown: #f0cd74; --unknown-box: #3a3011; } }
body { font: 16px/1.5 system-ui, sans-serif; color: var(--text); background: var(--page);
  max-width: 60rem; margin: 0 auto; padding: 1.5rem 1rem 4rem; overflow-wrap: break-word; }
h1 { font-size: 1.7rem; margin: 0 0 .5rem; }
h2 { font-size: 1.1rem; margin: 2rem 0 .5rem; }
p, ul { margin: .4rem 0; }
small, dt, .faint { color: var(--faint); font-weight: normal; }
code, pre { font: .875rem/1.5 ui-monospace, monospace; background: var(--box); border-radius: 4px; }
code { padding: .1rem .35rem; }
pre { padding: .75rem; overflow-x: auto; }
.table { overflow-x: auto; margin-top: 1rem; }
table { border-collapse: separate; border-spacing: 4px; width: 100%; }
th, td { padding: .45rem .6rem; text-align: center; border-radius: 6px; }
thead th { vertical-align: top; }
tbody th { text-align: left; padding-left: 0; }
.inventory th, .inventory td { text-align: left; padding: .3rem .6rem; }
table small { display: block; font-size: .78rem; }
td a { color: inherit; display: block; text-decoration: none; }
td a small { text-decoration: underline; }
.yes { color: var(--yes); background: var(--yes-box); }
.no { color: var(--no); background: var(--no-box); }
.unknown { color: var(--unknown); background: var(--unknown-box); }
.verdict { padding: .6rem .9rem; border-radius: 6px; font-weight: 600; margin-top: 1rem; }
article { border: 1px solid var(--line); border-radius: 8px; padding: .9rem 1.1rem;
  margin-top: 1rem; }
article:target { border-color: var(--yes); }
article h2 { margin-top: 0; }
dl { display: grid; grid-template-columns: max-content minmax(0, 1fr); gap: .3rem 1rem; margin: 0; }
dd { margin: 0; }
article h2 span { padding: .1rem .4rem; border-radius: 4px; }
summary { cursor: pointer; color: var(--faint); margin-top: .6rem; }
)css";

std::string_view class_of(std::optional<bool> is_bad) {
    if (!is_bad) return "unknown";
    return *is_bad ? "yes" : "no";
}

std::string html_cell(const Finding& finding, const Wording& say, std::string_view id) {
    const bool is_possible = finding.possible.value_or(false);
    const bool is_starred = finding.possible && !finding.reason.empty();
    std::string content =
        fmt::format("<b>{}{}</b><small>{}</small>", say.answer(finding), is_starred ? "*" : "",
                    is_possible ? say("details") : say.runs(finding.runs));
    if (is_possible)
        content = fmt::format("<a href=\"#{}{}\">{}</a>", id,
                              finding.same_as.empty() ? finding.name() : finding.same_as, content);
    return fmt::format("<td class=\"{}\">{}</td>", class_of(finding.possible), content);
}

std::string html_table(const Audit& audit, const Wording& say, std::string_view id) {
    std::string html = "<div class=\"table\"><table>\n<thead><tr><td></td>";
    for (const scenario::FaultModel model : audit.models)
        html += fmt::format("<th scope=\"col\">{}<small>{}</small></th>",
                            scenario::to_string(model), say.model(model));
    if (!audit.combined.empty())
        html += fmt::format("<th scope=\"col\">combined<small>{}</small></th>",
                            say("storms of many faults"));
    html += "</tr></thead>\n<tbody>\n";
    for (const std::vector<const Finding*>& row : table_rows(audit)) {
        html += fmt::format("<tr><th scope=\"row\">{}</th>", say.question(row.front()->question));
        for (const Finding* finding : row)
            html += finding != nullptr ? html_cell(*finding, say, id) : "<td></td>";
        html += "</tr>\n";
    }
    return html + "</tbody></table></div>\n<p><small>" +
           say("“No” means that none of these runs found it. That is evidence, not proof. "
               "* means that the settings do not guarantee it.") +
           "</small></p>\n";
}

std::string html_finding(const Finding& finding, const Wording& say, std::string_view id) {
    std::string html = fmt::format("<article id=\"{}{}\">\n<h2>{} <small>{}</small></h2>\n<dl>\n",
                                   id, finding.name(), say.question(finding.question),
                                   scenario::to_string(finding.models()));
    const auto field = [&](const std::string& label, const std::string& content) {
        if (!content.empty()) html += fmt::format("<dt>{}</dt><dd>{}</dd>\n", label, content);
    };
    field(say("Result"), xml_text(finding.result));
    field(say("Cause"), xml_text(finding.cause));
    std::string steps;
    for (const std::string& step : finding.steps) steps += xml_text(step) + "<br>";
    field(say("Timeline"), steps);
    std::string fix;
    for (const FileChange& change : finding.fix)
        fix += fmt::format("<code><b>{}</b></code> <small>{}</small><br>",
                           xml_text(change.spelled.text), xml_text(say.place(change)));
    field(say("Fix"), fix + xml_text(fmt::format("{}", fmt::join(finding.advice, say.space()))));
    if (!finding.scenario_path.empty())
        field(say("Replay"), "<code>brokerscope run " +
                                 xml_text(core::shell_word(finding.scenario_path)) + "</code>");
    return html +
           fmt::format("</dl>\n<details><summary>{}</summary><pre>{}</pre></details>\n</article>\n",
                       say("Scenario for brokerscope run"), xml_text(finding.scenario_text));
}

/// `id` starts the IDs of its elements.
std::string html_details(const Audit& audit, const Wording& say, std::string_view id) {
    std::string html = "<p>";
    for (const AuditedFile& file : audit.files)
        html += fmt::format("<code>{}</code> <small>{}</small> ", xml_text(file.path),
                            to_string(file.kind));
    html += fmt::format("</p>\n<p class=\"faint\">{}</p>\n",
                        xml_text(say("Simulated: {}", audit.simulated)));

    html += html_table(audit, say, id);
    for (const Finding& finding : audit.findings)
        if (finding.possible.value_or(false) && finding.same_as.empty())
            html += html_finding(finding, say, id);
    for (const NoteSection& section : note_sections(audit)) {
        html += fmt::format("<h2>{}</h2>\n<ul>\n", section.title);
        for (const std::string& note : section.notes)
            html += fmt::format("<li>{}</li>\n", xml_text(note));
        html += "</ul>\n";
    }
    return html;
}

std::string html_inventory(const Scan& scan) {
    constexpr std::array classes{"yes", "unknown", "no", "no", "faint"};
    std::string html;
    for (const auto& [cells, verdict] : inventory_table(scan, true))
        html += verdict
                    ? fmt::format(
                          "<tr><td>{}</td><td>{}</td><td>{}</td><td class=\"{}\">{}</td></tr>\n",
                          xml_text(cells[0]), xml_text(cells[1]), xml_text(cells[2]),
                          classes.at(static_cast<std::size_t>(*verdict)), xml_text(cells[3]))
                    : fmt::format("<tr><th>{}</th></tr>\n", fmt::join(cells, "</th><th>"));
    return html.empty() ? ""
                        : "<div class=\"table inventory\"><table>\n" + html + "</table></div>\n";
}

}  // namespace

std::string to_html(const Scan& scan) {
    const Wording say{scan.language};
    std::string html = fmt::format(
        "<!doctype html>\n<html lang=\"{0}\">\n<meta charset=\"utf-8\">\n"
        "<meta name=\"generator\" content=\"Brokerscope\">\n"
        "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
        "<title>{1}</title>\n<style>{2}</style>\n<h1>{1}</h1>\n",
        say.language(), say("Kafka configuration audit"), page_style);
    const std::optional<bool> holds = scan.holds();
    html += fmt::format("<p class=\"verdict {}\">{}</p>\n",
                        class_of(holds ? std::optional(!*holds) : std::nullopt),
                        xml_text(verdict_of(scan)));
    html += html_inventory(scan);
    for (const SummaryItem& item : summary_items(scan, {})) {
        html +=
            fmt::format("<article><h2><span class=\"{}\">{}</span> <small>{}</small></h2><p>{}</p>",
                        item.level == Problem::Level::error ? "yes" : "unknown",
                        xml_text(item.title), xml_text(item.place), xml_text(item.text));
        for (const std::string& fix : item.fixes)
            html += fmt::format("<p>{}<code><b>{}</b></code></p>", say("Fix: "), xml_text(fix));
        for (const std::string& advice : item.advice)
            html += fmt::format("<p><code>{}</code></p>", xml_text(advice));
        html += "</article>\n";
    }
    for (const std::string& line : closing_lines(scan, false))
        html += fmt::format("<p class=\"faint\">{}</p>\n", xml_text(line));
    for (std::size_t i = 0; i < scan.audits.size(); ++i) {
        const UnitAudit& one = scan.audits[i];
        html += fmt::format("<details><summary>{}</summary>\n{}</details>\n",
                            xml_text(say("Details: {} {}", one.unit, say.list(one.topics))),
                            html_details(one.audit, say, i == 0 ? "" : fmt::format("{}-", i)));
    }
    return html + fmt::format("<p><small>{}</small></p>\n</html>\n",
                              say("Brokerscope, {} in all", say.runs(scan.runs)));
}

}  // namespace brokerscope::sim::audit
