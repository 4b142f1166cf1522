#include "sim/pages/reports.h"

#include "sim/audit/on_screen.h"
#include "sim/scenario/config_files/config_file.h"

namespace brokerscope::sim::web {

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
