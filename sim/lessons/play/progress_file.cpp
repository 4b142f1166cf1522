#include "sim/lessons/play/progress_file.h"

#include "core/base/printable.h"
#include "sim/lessons/model/written_text.h"
#include "sim/lessons/play/progress_json.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <optional>
#include <span>

namespace brokerscope::sim::lesson {

namespace {

using Json = nlohmann::ordered_json;

struct JsonType {
    std::string_view description;
    bool (*matches)(const Json&);
};

constexpr JsonType boolean_type{"true or false", [](const Json& v) { return v.is_boolean(); }};
constexpr JsonType count_type{"a count", [](const Json& v) { return v.is_number_unsigned(); }};
constexpr JsonType string_type{"a string", [](const Json& v) { return v.is_string(); }};
constexpr JsonType list_type{"a list", [](const Json& v) { return v.is_array(); }};
constexpr JsonType object_type{"an object", [](const Json& v) { return v.is_object(); }};
constexpr JsonType counts_type{"a list of answer numbers", [](const Json& v) {
                                   return v.is_array() &&
                                          std::all_of(v.begin(), v.end(), count_type.matches);
                               }};
constexpr JsonType strings_type{"a list of strings", [](const Json& v) {
                                    return v.is_array() &&
                                           std::all_of(v.begin(), v.end(), string_type.matches);
                                }};
// A web page stores whatever number was typed, and null for one that JSON cannot represent.
constexpr JsonType number_type{"a number",
                               [](const Json& v) { return v.is_number() || v.is_null(); }};

struct ProgressField {
    const char* key;
    JsonType type;
    bool required = false;
};

constexpr std::array<ProgressField, 3> file_fields{
    {{"name", string_type}, {"student", string_type}, {"lessons", object_type, true}}};
constexpr std::array<ProgressField, 3> lesson_fields{
    {{"finished", boolean_type}, {"step", count_type}, {"steps", list_type, true}}};
constexpr std::array<ProgressField, 12> step_fields{{{"told", boolean_type},
                                                     {"chosen", counts_type},
                                                     {"number", number_type},
                                                     {"pointed", string_type},
                                                     {"right", boolean_type},
                                                     {"hints", count_type},
                                                     {"attempts", count_type},
                                                     {"reached", boolean_type},
                                                     {"said_impossible", boolean_type},
                                                     {"revealed", boolean_type},
                                                     {"actions", strings_type},
                                                     {"settings", strings_type}}};

/// Unknown keys are allowed: a later release may add some without changing the version.
std::optional<std::string> find_bad_field(const Json& object,
                                          std::span<const ProgressField> fields) {
    if (!object.is_object()) return "it must be an object";
    for (const ProgressField& field : fields) {
        const auto value = object.find(field.key);
        if (value == object.end() ? field.required : !field.type.matches(*value))
            return fmt::format("\"{}\" must be {}", field.key, field.type.description);
    }
    return std::nullopt;
}

std::optional<std::string> find_damage(const Json& file) {
    if (auto bad = find_bad_field(file, file_fields)) return bad;
    for (const auto& [id, lesson] : file["lessons"].items()) {
        const std::string where = fmt::format("lesson \"{}\"", core::printable(id));
        if (const auto bad = find_bad_field(lesson, lesson_fields))
            return fmt::format("{}: {}", where, *bad);
        const Json& steps = lesson["steps"];
        for (std::size_t i = 0; i < steps.size(); ++i)
            if (const auto bad = find_bad_field(steps[i], step_fields))
                return fmt::format("{}, step {}: {}", where, i + 1, *bad);
    }
    return std::nullopt;
}

/// 0 if `file` has no valid version.
std::size_t format_version_of(const Json& file) {
    const auto version = file.find("version");
    return version != file.end() && version->is_number_unsigned() ? version->get<std::size_t>() : 0;
}

}  // namespace

Json parse_progress_json(std::string_view text) {
    constexpr int depth_max = 64;
    bool too_deep = false;
    const auto limit_depth = [&](int depth, Json::parse_event_t, Json&) {
        too_deep = too_deep || depth > depth_max;
        return !too_deep;
    };
    Json json = Json::parse(text, limit_depth, /*allow_exceptions=*/false);
    if (too_deep) json = Json::value_t::discarded;
    return json;
}

std::expected<Progress, std::string> read_answers(std::string_view text) {
    constexpr std::string_view remedy =
        "Ask the student to save the answers again, from the File menu of the GUI or the home page "
        "of the web course.";
    const Json file = parse_progress_json(text);
    const std::size_t version = format_version_of(file);
    if (version == 0)
        return std::unexpected(
            fmt::format("this is not an answer file, or it is incomplete. {}", remedy));
    if (version > progress_format_version)
        return std::unexpected(
            fmt::format("the answer file has format version {}, but this release reads only "
                        "up to version {}. Grade it with a newer release of Brokerscope.",
                        version, progress_format_version));
    if (const auto damage = find_damage(file))
        return std::unexpected(fmt::format("the answer file is damaged ({}). {}", *damage, remedy));
    return Progress::from_json(text);
}

bool back_up_unreadable_progress(const std::string& path) {
    namespace fs = std::filesystem;
    std::error_code error;
    if (!fs::exists(path, error)) return !error;
    // A newer version with the same structure needs no backup: `to_json` keeps its extra keys.
    if (const auto text = text_of_file(path)) {
        const Json file = parse_progress_json(*text);
        if (format_version_of(file) > 0 && !find_damage(file)) return true;
    }
    for (int number = 1;; ++number) {
        const std::string backup = fmt::format("{}.{}.bak", path, number);
        if (fs::exists(fs::symlink_status(backup, error))) continue;
        fs::rename(path, backup, error);
        return !error;
    }
}

}  // namespace brokerscope::sim::lesson
