#include "sim/session/library.h"

#include "sim/platform/system.h"
#include "sim/session/checkout.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>

namespace brokerscope::sim {

namespace fs = std::filesystem;

namespace {

constexpr const char* variable = "BROKERSCOPE_SCENARIOS";

/// What a person named; empty: nothing.
std::string named_folder() {
    const char* folder = std::getenv(variable);
    return folder != nullptr ? folder : "";
}

bool looks_like_path(const std::string& name) {
    return name.find('/') != std::string::npos || name.ends_with(".yaml") || name.ends_with(".yml");
}

std::string checkout_library() { return std::string(checkout_folder()) + "/scenarios"; }

std::string installed_folder() {
    const std::string program = program_folder();
    if (program.empty()) return {};
    return (fs::path(program).parent_path() / "share/brokerscope/scenarios").generic_string();
}

}  // namespace

std::vector<LibraryEntry> list_library(const std::string& folder) {
    std::vector<LibraryEntry> entries;
    std::error_code error;
    for (const auto& group : fs::directory_iterator(folder, error)) {
        if (!group.is_directory(error)) continue;
        for (const auto& file : fs::directory_iterator(group.path(), error))
            if (file.path().extension() == ".yaml")
                entries.push_back(
                    {file.path().stem().generic_string(), file.path().generic_string()});
    }
    std::ranges::sort(entries, {}, &LibraryEntry::path);
    return entries;
}

std::string program_folder() {
    return fs::path(platform::executable_path()).parent_path().generic_string();
}

std::string library_folder() {
    if (std::string named = named_folder(); !named.empty()) return named;
    std::string installed = installed_folder();
    return list_library(installed).empty() ? checkout_library() : installed;
}

std::string why_no_library() {
    if (!list_library(library_folder()).empty()) return {};
    if (const std::string named = named_folder(); !named.empty())
        return fmt::format(
            "there is no scenario in {}. Unset {}, or set it to a directory that contains "
            "GROUP/ID.yaml files.",
            named, variable);
    return fmt::format(
        "the scenario library is missing: there is no scenario in {} or {}. Reinstall Brokerscope, "
        "or set {} to the scenario directory.",
        installed_folder(), checkout_library(), variable);
}

bool is_path(const std::string& name) {
    std::error_code error;
    return looks_like_path(name) || fs::exists(name, error);
}

std::expected<std::string, std::string> find_scenario(const std::string& name) {
    if (looks_like_path(name)) return name;
    const std::vector<LibraryEntry> entries = list_library(library_folder());
    std::vector<std::string_view> known;
    for (const LibraryEntry& entry : entries) {
        if (entry.id == name) return entry.path;
        known.push_back(entry.id);
    }
    std::error_code error;
    if (fs::is_regular_file(name, error) || name.ends_with(".trace")) return name;
    if (entries.empty()) return std::unexpected(why_no_library());
    return std::unexpected(fmt::format("there is no scenario \"{}\" in the library{}", name,
                                       scenario::did_you_mean(name, known)));
}

}  // namespace brokerscope::sim
