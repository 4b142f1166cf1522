#include "sim/screen/files/opening.h"

#include "sim/judge/trace/files/trace_file.h"
#include "sim/language/speech.h"
#include "sim/scenario/load.h"
#include "sim/session/journal.h"
#include "sim/session/library.h"
#include "sim/session/stored_run.h"

#include <filesystem>

namespace brokerscope::sim::ui {

OpenedRun open_recording(const OpenRequest& request, const std::function<bool()>& go_on) {
    if (opens_as_trace(request.name)) {
        auto stored = open_run(request.name);
        if (!stored) return std::unexpected(stored.error());
        return Recording::of(std::move(*stored));
    }
    const auto path = find_scenario(request.name);
    if (!path) return std::unexpected(path.error());
    auto loaded = scenario::load_file(*path, {.variant = request.variant});
    if (loaded) return trusted(Recording::make(std::move(*loaded), request.edits, go_on));
    std::string mistakes;
    for (const std::string& line : loaded.error().lines())
        mistakes += (mistakes.empty() ? "" : "\n") + line;
    return std::unexpected(mistakes);
}

OpenedRun trusted(std::shared_ptr<const Recording> made) {
    if (!made) return std::unexpected(std::string());
    if (!made->complaint().empty()) return std::unexpected(made->complaint());
    return made;
}

bool opens_as_trace(const std::string& name) { return is_trace_file(name); }

std::string why_not_open(const std::string& name) {
    if (name.empty()) return why_no_library();
    if (opens_as_trace(name)) return {};
    const auto path = find_scenario(name);
    if (!path) return path.error();
    std::error_code ignored;
    return std::filesystem::exists(*path, ignored) ? "" : *path + ": no such file";
}

bool is_truncated(const Recording& recording) {
    return recording.file() != nullptr && recording.file()->damage.has_value();
}

std::string truncation_notice(const Recording& recording, std::string_view language) {
    const Speech say(language);
    if (is_truncated(recording)) return say(truncated_notice);
    if (recording.file() == nullptr || unfinished_notice(recording.file()->header).empty())
        return {};
    return say(
        "This recording is incomplete: its server was killed, is still running or could not "
        "write. Results cover only the requests up to where it is cut off.");
}

}  // namespace brokerscope::sim::ui
