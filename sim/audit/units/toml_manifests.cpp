// Cargo.toml, pyproject.toml, Pipfile and Gradle's version catalog. See manifests.h.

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
    if (is_for_tests(path) || path.contains(".build")) return;
    const bool has_groups =
        path.ends_with(".optional-dependencies") || path == ".dependency-groups";
    for (const auto& [key, value] : table) {
        if (is_one_of(key.str(), {"dependencies", "pypi-dependencies"}) ||
            (path.empty() && key == "packages") || (has_groups && !is_for_tests(key.str())))
            add_listed(value, path == ".workspace", all);
        else if (const toml::table* inner = value.as_table())
            add_dependencies(*inner, path + "." + std::string(key.str()), all);
    }
}

std::expected<toml::table, SyntaxError> parse_toml(std::string_view text) {
    // toml++ 3.3 limits the nesting of values, but not that of dotted keys.
    constexpr std::ptrdiff_t dots_max = 500;
    for (std::int32_t number = 1; const std::string_view line : split(text, '\n')) {
        if (std::ranges::count(line, '.') > dots_max)
            return std::unexpected(SyntaxError{number, "a line has more than 500 dots"});
        ++number;
    }
    toml::parse_result parsed = toml::parse(text);
    // The parser's own message quotes the file, which may hold a password.
    if (!parsed)
        return std::unexpected(SyntaxError{
            static_cast<std::int32_t>(parsed.error().source().begin.line), "invalid TOML"});
    return std::move(parsed).table();
}

/// A build script spells the alias `kafka-clients` as `kafka.clients`.
std::string accessor(std::string_view prefix, std::string_view alias) {
    std::string name = std::string(prefix) + std::string(alias);
    std::ranges::replace_if(name, [](char c) { return c == '-' || c == '_'; }, '.');
    return name;
}

using TomlView = toml::node_view<const toml::node>;

std::string text_of(TomlView value) { return value.value_or(std::string()); }

/// A string, or a table that refers to a version or constrains it.
std::string catalog_version(TomlView version) {
    if (version["ref"]) return "${" + accessor("libs.versions.", text_of(version["ref"])) + "}";
    for (const char* key : {"strictly", "require", "prefer"})
        if (version[key]) return text_of(version[key]);
    return text_of(version);
}

}  // namespace

void add_variables_of_catalog(std::string_view text, BuildVariables& variables) {
    const auto catalog = parse_toml(text);
    const auto each = [&](std::string_view section, const auto& visit) {
        if (const toml::table* table = catalog ? (*catalog)[section].as_table() : nullptr)
            for (const auto& [alias, value] : *table) visit(alias.str(), TomlView(value));
    };
    each("versions", [&](std::string_view alias, TomlView value) {
        variables[accessor("libs.versions.", alias)] = catalog_version(value);
    });
    each("libraries", [&](std::string_view alias, TomlView value) {
        const std::string artifact = value["module"]
                                         ? text_of(value["module"])
                                         : text_of(value["group"]) + ':' + text_of(value["name"]);
        variables[accessor("libs.", alias)] =
            value.is_string() ? text_of(value) : artifact + ':' + catalog_version(value["version"]);
    });
    each("bundles", [&](std::string_view alias, TomlView value) {
        if (const toml::array* members = value.as_array())
            for (const toml::node& one : *members)
                variables[accessor("libs.bundles.", alias)] +=
                    "${" + accessor("libs.", text_of(TomlView(one))) + "} ";
    });
    each("plugins", [&](std::string_view, TomlView value) {
        if (text_of(value["id"]) == "org.springframework.boot")
            variables[std::string(boot_variable)] = catalog_version(value["version"]);
    });
}

std::expected<std::vector<Dependency>, SyntaxError> dependencies_in_toml(std::string_view text) {
    const auto table = parse_toml(text);
    if (!table) return std::unexpected(table.error());
    std::vector<Dependency> all;
    add_dependencies(*table, "", all);
    std::ranges::stable_sort(all, {}, &Dependency::line);
    return all;
}

}  // namespace brokerscope::sim::config_files
