// Cargo.toml, pyproject.toml and Pipfile. See manifests.h.

#include "sim/audit/units/manifests.h"
#include "sim/scenario/config_files/text.h"

#define TOML_EXCEPTIONS 0
#define TOML_ENABLE_FORMATTERS 0
#include <toml++/toml.h>

#include <algorithm>

namespace brokerscope::sim::config_files {

namespace {

std::int32_t line_of_node(const toml::node& node) {
    return static_cast<std::int32_t>(node.source().begin.line);
}

/// `name = "1.0"`, or `name = { version = "1.0" }`. In Cargo, `package` is the crate's real name.
Dependency dependency_of(std::string_view key, const toml::node& value) {
    const toml::node_view spec(value);
    const std::string_view version = spec.value_or(spec["version"].value_or(std::string_view()));
    return {package_name(spec["package"].value_or(key)), pinned(version), line_of_node(value)};
}

void add_listed(const toml::node& list, bool is_workspace, std::vector<Dependency>& all) {
    if (const toml::array* requirements = list.as_array())
        for (const toml::node& one : *requirements)
            add_requirement(trim(one.value_or(std::string_view())), line_of_node(one), all);
    if (const toml::table* packages = list.as_table())
        for (const auto& [key, value] : *packages)
            // A workspace only offers crates to its members. But they do not repeat a crate's real
            // name, so this is the only place that shows a renamed client.
            if (!is_workspace || toml::node_view(value)["package"])
                all.push_back(dependency_of(key.str(), value));
}

/// Each tool has its own place for them, such as `tool.poetry.group.main` or `target.'cfg(unix)'`.
void add_dependencies(const toml::table& table, const std::string& path,
                      std::vector<Dependency>& all) {
    if (is_for_tests(path) || contains_any(path, {".optional-dependencies", ".build"})) return;
    for (const auto& [key, value] : table) {
        if (is_one_of(key.str(), {"dependencies", "pypi-dependencies"}) ||
            (path.empty() && key == "packages"))
            add_listed(value, path == ".workspace", all);
        else if (const toml::table* inner = value.as_table())
            add_dependencies(*inner, path + "." + std::string(key.str()), all);
    }
}

}  // namespace

std::expected<std::vector<Dependency>, SyntaxError> dependencies_in_toml(std::string_view text) {
    // toml++ 3.3 limits the nesting of values, but not that of dotted keys.
    constexpr std::ptrdiff_t dots_max = 500;
    for (std::int32_t number = 1; const std::string_view line : split(text, '\n')) {
        if (std::ranges::count(line, '.') > dots_max)
            return std::unexpected(SyntaxError{number, "a line has more than 500 dots"});
        ++number;
    }
    const toml::parse_result parsed = toml::parse(text);
    // The parser's own message quotes the file, which may hold a password.
    if (!parsed)
        return std::unexpected(SyntaxError{
            static_cast<std::int32_t>(parsed.error().source().begin.line), "invalid TOML"});
    std::vector<Dependency> all;
    add_dependencies(parsed.table(), "", all);
    std::ranges::stable_sort(all, {}, &Dependency::line);
    return all;
}

}  // namespace brokerscope::sim::config_files
