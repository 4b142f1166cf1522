#include "sim/screen/sandbox/model/saved_sandbox.h"

#include "core/base/hash.h"
#include "sim/scenario/input/encoding.h"
#include "sim/scenario/yaml/document.h"
#include "sim/screen/sandbox/model/script_json.h"

#include <fmt/format.h>

#include <sstream>

namespace brokerscope::sim::sandbox {

namespace {

/// It is followed by the checksum, the cursor, the latest moment and the script.
constexpr std::string_view script_marker = "# sandbox-script ";

/// Comment lines, blank lines and the kind of line ending do not count as edits.
std::uint64_t checksum_of(const std::string& text) {
    std::istringstream lines(text);
    std::string content;
    for (std::string line; std::getline(lines, line);) {
        line.erase(line.find_last_not_of(" \t\r") + 1);
        if (!line.empty() && line[line.find_first_not_of(" \t")] != '#') content += line + '\n';
    }
    return core::hash64(content);
}

}  // namespace

std::string saved_text(const SavedSandbox& sandbox) {
    std::string scenario = sandbox.scenario_text();
    const std::string comment = fmt::format(
        "# The GUI continues from the next line, unless the scenario above was edited.\n"
        "{}{} {} {} {}\n",
        script_marker, checksum_of(scenario), sandbox.now.ns, sandbox.live.ns,
        script_text(sandbox.script));
    // A file above the limit would not even open as a scenario.
    if (scenario.size() + comment.size() <= scenario::document_bytes_max) scenario += comment;
    return scenario;
}

std::optional<SavedSandbox> parse_saved(std::string_view file) {
    const std::string text = scenario::decode_text(file);
    const std::size_t start = text.rfind(fmt::format("\n{}", script_marker));
    if (start == std::string::npos) return std::nullopt;
    std::istringstream fields(text.substr(start + 1 + script_marker.size()));
    std::uint64_t checksum = 0;
    core::Instant now;
    core::Instant live;
    std::string json;
    if (!std::getline(fields >> checksum >> now.ns >> live.ns, json) ||
        checksum != checksum_of(text) || now.ns < 0 || live < now || live > time_max)
        return std::nullopt;
    auto script = parse_script(json);
    if (!script) return std::nullopt;
    return SavedSandbox{std::move(*script), now, live};
}

}  // namespace brokerscope::sim::sandbox
