#include "sim/pages/reports.h"

#include "sim/audit/on_screen.h"
#include "sim/explain/recorded.h"
#include "sim/explain/rerun/trial.h"
#include "sim/explain/text/titles.h"
#include "sim/picture/scene/timeline/timeline.h"
#include "sim/scenario/config_files/config_file.h"

namespace brokerscope::sim::web {

namespace {

Json section(Translatable title, const std::vector<Sentence>& sentences,
             std::string_view language) {
    Json rows = Json::array();
    for (const Sentence& sentence : sentences) {
        Json& row =
            rows.emplace_back(Json{{"text", sentence.text}, {"isDecisive", sentence.on_chain}});
        if (sentence.time) row["time"] = scene::clock_text(*sentence.time);
        if (!sentence.events.empty()) row["event"] = sentence.events.back().value;
    }
    return {{"title", title.in(language)}, {"sentences", std::move(rows)}};
}

}  // namespace

Reply explain_run(const Recording& recording, const std::vector<scenario::Scenario>& variants,
                  const Json& request, const Context& context) {
    const std::string& language = context.say.language();
    const auto reruns = reruns_of(recording, context.working(msg("Rerunning to find the cause…")));
    const auto found = explain(recording,
                               {.check = request.value("check", ""),
                                .record = request.value("record", ""),
                                .language = language},
                               reruns, variants);
    if (!found) return std::unexpected(found.error());
    Json others = Json::array();
    for (const HarmGroup& group : found->groups)
        if (group.is_distinct) others.push_back({{"check", group.check}, {"text", group.text}});
    return Json{{"summary", found->summary},
                {"sections",
                 {section(narrative::title::story, found->story, language),
                  section(narrative::title::why, found->why, language),
                  section(narrative::title::prevention, found->prevention, language)}},
                {"others", std::move(others)},
                {"text", to_text(*found, language, false)}};
}

Reply audit_files(const Json& request, const Context& context) {
    std::vector<config_files::Source> files;
    for (const Json& file : request.at("files")) {
        std::string name = file.at("name").get<std::string>();
        // A browser does not tell the folders of two files with one name.
        if (std::ranges::count(files, name, &config_files::Source::path) > 0)
            name.insert(0, std::to_string(files.size() + 1) + "/");
        files.push_back({std::move(name), file.at("text").get<std::string>()});
    }
    if (files.empty())
        return std::unexpected(context.say("Paste or add a configuration file first."));
    audit::AuditOptions options{.language = context.say.language()};
    if (!request.value("isFull", false)) options.models = {scenario::FaultModel::one_broker};
    options.go_on = [&](double done, std::uint64_t runs) {
        context.host.on_progress(done, context.say("Auditing: {} runs so far", runs));
        return true;
    };
    const auto scan = audit::scan_sources(files, request.value("client", ""), std::move(options));
    if (!scan) return std::unexpected(scan.error());
    Json replays = Json::array();
    for (const audit::Replay& one : replays_of(*scan))
        replays.push_back({{"name", one.name}, {"check", one.check}, {"text", one.text}});
    return Json{{"html", to_html(*scan)}, {"replays", std::move(replays)}};
}

}  // namespace brokerscope::sim::web
