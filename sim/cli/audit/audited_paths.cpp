#include "sim/cli/audit/audited_paths.h"

#include "sim/cli/command.h"
#include "sim/scenario/config_files/document.h"
#include "sim/scenario/config_files/text.h"
#include "sim/scenario/input/input_file.h"

#include <filesystem>
#include <ranges>
#include <set>
#include <span>

namespace brokerscope::sim::cli {

namespace {

using Segments = std::span<const std::string_view>;

/// The length of the first item of `pattern`, which is no `*`, if `c` matches that item; or else 0.
std::size_t match_one(std::string_view pattern, char c) {
    if (pattern.empty()) return 0;
    if (pattern[0] == '\\' && pattern.size() > 1) return pattern[1] == c ? 2 : 0;
    const bool is_negated = pattern.starts_with("[!") || pattern.starts_with("[^");
    const std::size_t first = is_negated ? 2 : 1, end = pattern.find(']', first + 1);
    if (pattern[0] != '[' || end == pattern.npos)
        return pattern[0] == '?' || pattern[0] == c ? 1 : 0;
    bool is_listed = false;
    for (std::size_t i = first; i < end; ++i) {
        const char low = pattern[i];
        if (i + 2 < end && pattern[i + 1] == '-') i += 2;
        is_listed |= low <= c && c <= pattern[i];
    }
    return is_listed != is_negated ? end + 1 : 0;
}

/// Like fnmatch(3), which Windows lacks.
bool matches_name(std::string_view pattern, std::string_view name) {
    std::string_view after_star, unstarred;
    while (!name.empty()) {
        if (pattern.starts_with('*')) {
            after_star = pattern = pattern.substr(1);
            unstarred = name;
        } else if (const std::size_t length = match_one(pattern, name[0])) {
            pattern.remove_prefix(length);
            name.remove_prefix(1);
        } else if (unstarred.empty()) {
            return false;
        } else {
            pattern = after_star;
            name = unstarred = unstarred.substr(1);
        }
    }
    return pattern.find_first_not_of('*') == pattern.npos;
}

/// `**` stands for any number of folders.
bool matches_glob(Segments pattern, Segments path) {
    std::vector<bool> matched(path.size() + 1);  // by the length of a beginning of `path`
    matched[0] = true;
    for (const std::string_view& part : pattern) {
        std::vector<bool> next(matched.size());
        const bool may_be_empty = part == "**" && &part != &pattern.back();
        next[0] = may_be_empty && matched[0];
        for (std::size_t i = 0; i < path.size(); ++i)
            next[i + 1] = part == "**" ? matched[i] || next[i] || (may_be_empty && matched[i + 1])
                                       : matched[i] && matches_name(part, path[i]);
        matched = std::move(next);
    }
    return matched.back();
}

std::expected<std::string, std::string> read_settings(const std::string& path) {
    auto bytes = read_input_start(path, config_files::config_size_max + 1);
    if (!bytes) return std::unexpected(path + ": " + bytes.error());
    return bytes;
}

bool is_own_report(const std::string& path) {
    const std::string start = read_start_to_update(path, 200).value_or("");
    return config_files::contains_any(
        start, {"\"brokerscope_baseline\"", "\"brokerscope_snapshot\"", "sarif-2.1.0",
                "{\n \"files\": ["});
}

}  // namespace

/// As gitignore(5) defines it. A folder has a final slash.
bool AuditedPaths::is_ignored(const std::string& relative, const std::vector<Rule>& rules) {
    for (const Rule& rule : std::views::reverse(rules)) {
        std::string_view pattern = config_files::trim(rule.pattern);
        const bool is_exception = pattern.starts_with('!');
        pattern.remove_prefix(is_exception ? 1 : 0);
        if (pattern.empty() || pattern.starts_with('#') ||
            (pattern.ends_with('/') && !relative.ends_with('/')))
            continue;
        std::vector<std::string_view> parts = config_files::tokens(pattern, "/");
        if (parts.size() == 1 && !pattern.starts_with('/')) parts.insert(parts.begin(), "**");
        std::erase(parts, ".");
        if (matches_glob(parts, config_files::tokens(
                                    std::string_view(relative).substr(rule.folder.size()), "/")))
            return !is_exception;
    }
    return false;
}

bool AuditedPaths::is_inside(const std::string& path) const {
    std::error_code error;
    const std::string real = std::filesystem::canonical(path, error).generic_string();
    return std::filesystem::is_regular_file(real, error) &&
           std::ranges::any_of(allowed_,
                               [&](const std::string& folder) { return real.starts_with(folder); });
}

std::optional<std::string> AuditedPaths::open(const std::string& path) const {
    if (!is_inside(path)) return std::nullopt;
    auto bytes = read_settings(path);
    return bytes ? std::optional(*std::move(bytes)) : std::nullopt;
}

std::expected<void, std::string> AuditedPaths::add(const std::string& given) {
    const std::string path = std::filesystem::path(given).generic_string();
    std::error_code error;
    const bool is_folder = std::filesystem::is_directory(path, error);
    std::string folder = is_folder
                             ? config_files::folder_of(config_files::path_from("", path + "/x"))
                             : config_files::folder_of(path);
    if (path != "-") {
        if (const auto real = std::filesystem::canonical(folder + ".", error); !error)
            allowed_.push_back((real / "").generic_string());
        std::string common = root_.value_or(folder);
        while (!folder.starts_with(common))
            common = config_files::folder_of(common.substr(0, common.size() - 1));
        root_ = common;
    }
    has_folder_ = has_folder_ || is_folder;
    if (is_folder) return add_folder(folder, "", {});
    auto bytes = read_settings(path == "-" ? "/dev/stdin" : path);
    if (!bytes) return std::unexpected(bytes.error());
    // Named files come first, so that a folder with the same file does not hide that.
    sources.insert(std::ranges::find(sources, false, &config_files::Source::is_named),
                   {path == "-" ? "/dev/stdin" : path, *std::move(bytes)});
    return {};
}

std::expected<void, std::string> AuditedPaths::add_folder(const std::string& folder,
                                                          const std::string& relative,
                                                          std::vector<Rule> rules) {
    const std::string ignored = open(folder + relative + ".gitignore").value_or("");
    for (const std::string_view line : config_files::tokens(ignored, "\r\n"))
        rules.push_back({relative, std::string(line)});
    for (const std::string& pattern : excluded_)
        rules.push_back({"", pattern.starts_with(folder) && !folder.empty()
                                 ? "/" + pattern.substr(folder.size())
                                 : pattern});
    std::error_code error, ignored_error;
    std::set<std::string> names;
    for (const auto& entry : std::filesystem::directory_iterator(folder + relative + ".", error))
        names.insert(relative + entry.path().filename().generic_string() +
                     (is_directory(entry.symlink_status(ignored_error)) ? "/" : ""));
    if (error)
        return std::unexpected(folder + relative + ": " + error.message() + "; --exclude skips it");
    for (const std::string& name : names) {
        if (was_interrupted()) return std::unexpected("interrupted");
        if (!config_files::may_have_settings(name) || is_ignored(name, rules)) continue;
        if (name.ends_with('/')) {
            if (auto added = add_folder(folder, name, rules); !added) return added;
        } else if (is_inside(folder + name)) {
            // The reports of an earlier audit may be replaced. Any other file is a protected input.
            if (name.ends_with(".json") && is_own_report(folder + name)) continue;
            auto bytes = read_settings(folder + name);
            if (!bytes) return std::unexpected(bytes.error() + "; --exclude skips it");
            config_files::Source source{folder + name, *std::move(bytes), false};
            if (!is_worth_parsing(source)) std::string().swap(source.bytes);
            sources.push_back(std::move(source));
        }
    }
    return {};
}

}  // namespace brokerscope::sim::cli
