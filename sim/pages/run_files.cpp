#include "sim/pages/run_files.h"

#include "sim/judge/trace/files/trace_file.h"
#include "sim/judge/trace/files/whole_file.h"
#include "sim/lessons/model/written_text.h"
#include "sim/run/run.h"
#include "sim/session/library.h"
#include "sim/session/session.h"
#include "sim/session/stored_run.h"
#include "sim/session/version.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>

namespace brokerscope::sim::web {

namespace {

constexpr std::uintmax_t scenario_bytes_max = std::uintmax_t{1} << 20;

Result<void> write_trace_of(const Recording& recording, const std::string& path,
                            const Context& context) {
    if (const LoadedTrace* file = recording.file())
        return save_trace(path, file->header, recording.store(), file->inputs);
    // A trace stores what the run found on the disks, and a recording no longer has that.
    TraceHeader header = this_product();
    header.scenario = recording.save();
    header.seed = recording.scenario().seed;
    auto saved = scenario::load(header.scenario, path);
    if (!saved) return std::unexpected(message_of(saved.error(), context));
    Session session(std::move(*saved));
    session.run().finish(context.working(msg("Recording the trace…")));
    session.run().recorder().finish();
    add_findings(session.run(), header);
    return save_trace(path, header, session.run().recorder().store());
}

}  // namespace

std::string without_scratch(std::string message, const Context& context) {
    const std::string folder = context.host.scratch + "/";
    for (std::size_t at = 0; (at = message.find(folder, at)) != std::string::npos;)
        message.erase(at, folder.size());
    return message;
}

std::string message_of(const scenario::Diagnostics& diagnostics, const Context& context) {
    return without_scratch(fmt::format("{}", fmt::join(diagnostics.lines(), "\n")), context);
}

Result<Source> source_at(const Json& place, const Context& context) {
    Source source;
    if (place.contains("text")) {
        source.path = context.host.scratch + "/link.yaml";
        const auto written =
            write_whole_file(source.path, place.at("text").get_ref<const std::string&>());
        if (!written) return std::unexpected(written.error());
    } else if (place.contains("file")) {
        source.path = place.at("file");
    } else {
        source.id = place.at("scenario");
        const std::vector<LibraryEntry> entries = list_library(library_folder());
        const auto found = std::ranges::find(entries, source.id, &LibraryEntry::id);
        if (found == entries.end())
            return std::unexpected(
                context.say("The library has no scenario \"{}\".", source.id.substr(0, 80)));
        source.path = found->path;
    }
    std::error_code error;
    const bool is_small = std::filesystem::file_size(source.path, error) <= scenario_bytes_max;
    auto text = is_small ? lesson::text_of_file(source.path) : std::nullopt;
    if (!text)
        return std::unexpected(context.say("{} is not a trace, or a scenario of at most 1 MiB.",
                                           without_scratch(source.path, context)));
    source.text = std::move(*text);
    return source;
}

Reply download_of(const Recording& recording, const std::string& kind, const Context& context) {
    const std::string& id = recording.scenario().id;
    if (kind == "scenario" && !recording.was_served())
        return Json{{"download", {{"name", id + ".yaml"}, {"text", recording.save()}}}};
    const std::string path = context.host.scratch + "/download.trace";
    if (const auto written = write_trace_of(recording, path, context); !written)
        return std::unexpected(written.error());
    return Json{{"download", {{"name", id + ".trace"}, {"path", path}}}};
}

Json place_of(const Recording& recording, core::Instant time) {
    return {{"text", recording.save()}, {"at", time.ns}};
}

}  // namespace brokerscope::sim::web
