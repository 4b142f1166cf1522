#include "sim/screen/files/saving.h"

#include "core/base/strings.h"
#include "sim/judge/trace/files/trace_file.h"
#include "sim/judge/trace/files/whole_file.h"
#include "sim/language/speech.h"
#include "sim/scenario/input/encoding.h"
#include "sim/scenario/input/input_file.h"
#include "sim/scenario/load.h"

#include <cctype>
#include <filesystem>

namespace brokerscope::sim::ui {

namespace {

constexpr std::size_t scenario_bytes_max = std::size_t{16} << 20;

bool loads_as_scenario(const std::string& bytes, const std::string& path) {
    // Every scenario has this key. Parsing is slow, and the progress file is saved at each step.
    return scenario::decode_text(bytes).contains("scenario") && scenario::load(bytes, path, {});
}

bool has_yaml_extension(std::string path) {
    path = core::lowercase(path);
    return path.ends_with(".yaml") || path.ends_with(".yml");
}

FileKind kind_on_disk(const std::string& path) {
    // Reading from a pipe or a terminal would block.
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(path, ignored)) return FileKind::output;
    if (is_trace_file(path)) return FileKind::trace;
    const auto text = read_file_to_update(path, scenario_bytes_max);
    // A scenario can have any file name. One that does not load is recognized by its extension.
    if (!text || text->empty() || (!has_yaml_extension(path) && !loads_as_scenario(*text, path)))
        return FileKind::output;
    return text->starts_with("lesson:") || text->contains("\nlesson:") ? FileKind::lesson
                                                                       : FileKind::scenario;
}

}  // namespace

std::expected<void, std::string> check_replaceable(const std::string& path, FileKind kind,
                                                   std::string_view language) {
    const FileKind existing = kind_on_disk(path);
    if (existing == FileKind::output || existing == kind) return {};
    Translatable why = msg("Not saved: {} contains a scenario. Choose another file name.");
    if (existing == FileKind::lesson)
        why = msg("Not saved: {} contains a lesson. Choose another file name.");
    if (existing == FileKind::trace)
        why = msg("Not saved: {} contains a trace. Choose another file name.");
    return std::unexpected(Speech(language)(why, path));
}

std::expected<void, std::string> save_file(const std::string& path, std::string_view bytes,
                                           FileKind kind, std::string_view language) {
    if (auto allowed = check_replaceable(path, kind, language); !allowed) return allowed;
    const auto finished = write_whole_file(path, bytes);
    if (finished) return {};
    return std::unexpected(Speech(language)(msg("Not saved: {}"), finished.error()));
}

}  // namespace brokerscope::sim::ui
