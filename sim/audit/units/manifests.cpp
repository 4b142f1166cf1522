#include "sim/audit/units/manifests.h"

#include "sim/scenario/config_files/text.h"

#include <re2/re2.h>

namespace brokerscope::sim::config_files {

namespace {

using Dependencies = std::vector<Dependency>;
constexpr std::size_t nowhere = std::string_view::npos;

std::string_view extension_of(std::string_view name) { return name.substr(name.rfind('.') + 1); }

Dependencies of_npm(const Document& manifest) {
    Dependencies all;
    for (const char* list : {"dependencies", "optionalDependencies"})
        for (const YamlNode& one : manifest.root()[list].children) {
            // An alias is `npm:NAME@VERSION`.
            static const RE2 alias("npm:(@?[^@]+)@?(.*)");
            std::string name = one.key, version = one.text;
            RE2::FullMatch(one.text, alias, &name, &version);
            all.push_back({std::move(name), pinned(version), one.line});
        }
    return all;
}

void add_go(std::string_view line, std::int32_t number, Dependencies& all) {
    std::vector<std::string_view> words = tokens(line, " \t\"");
    std::erase(words, "require");
    if (words.size() > 1 && words[1].starts_with('v') && !contains_any(line, {"// indirect", "=>"}))
        all.push_back({std::string(words[0]), pinned(words[1]), number});
}

/// The list `install_requires` of setup.py or setup.cfg.
class SetupReader {
public:
    void add(std::string_view line, std::int32_t number, Dependencies& all) {
        if (line.starts_with('[') && line.ends_with(']') && !line.contains('"')) is_list_ = false;
        const bool opens = line.starts_with("dependencies") || line.contains("install_requires");
        is_list_ = is_list_ || opens;
        if (!is_list_) return;
        std::string quoted(line);
        std::ranges::replace(quoted, '\'', '"');
        const std::vector<std::string_view> parts = split(quoted, '"');
        if (parts.size() == 1 && !opens) add_requirement(line, number, all);
        for (std::size_t i = 0; i < parts.size() && is_list_; ++i) {
            if (i % 2 == 1) add_requirement(parts[i], number, all);
            is_list_ = i % 2 == 1 || !parts[i].contains(']');
        }
    }

private:
    bool is_list_ = false;
};

}  // namespace

bool is_for_tests(std::string_view name) {
    const std::string words = "." + dotted_words(name) + ".";
    return contains_any(words, {".test.", ".tests.", ".testing.", ".dev.", ".docs.", ".lint."});
}

std::string pinned(std::string_view constraint) {
    static const RE2 exact(R"(^[^<>$!\d]*(\d+(?:\.\d+)*))"), bound(R"((<=?)\s*(\d+(?:\.\d+)*))");
    std::string sign, version;
    if (!RE2::PartialMatch(constraint, exact, &version))
        RE2::PartialMatch(constraint, bound, &sign, &version);
    return sign == "<" ? sign + version : version;
}

std::string package_name(std::string_view written) {
    std::string name = lowercase(written);
    std::ranges::replace(name, '_', '-');
    return name;
}

void add_requirement(std::string_view text, std::int32_t line, Dependencies& all) {
    // A package from a URL is `NAME @ URL` or `URL#egg=NAME`, and a tag in the URL is its version.
    static const RE2 egg(R"([#&]egg=([\w.-]+))"), tag(R"(\S@v?(\d+\.[\d.]+))");
    const std::size_t end = std::min(text.find_first_of(" \t=<>~![;@.("), text.size());
    std::string name(text.substr(0, end)), version;
    RE2::PartialMatch(text, egg, &name);
    text.remove_prefix(end);
    if (text.starts_with('[')) text.remove_prefix(std::min(text.find(']'), text.size()));
    if (text.contains(":/"))
        RE2::PartialMatch(text, tag, &version);
    else
        version = pinned(text.substr(0, text.find(';')));
    if (!name.empty()) all.push_back({package_name(name), std::move(version), line});
}

bool mentions_a_client(std::string_view text) {
    const std::string names = package_name(text);
    for (const ClientLibrary& library : client_library_table())
        for (const std::string_view package : tokens(library.packages, "|"))
            if (names.contains(package_name(package))) return true;
    return names.contains("kafka");
}

std::optional<Ecosystem> ecosystem_of_manifest(std::string_view name) {
    if (is_one_of(name, {"pom.xml", "build.gradle", "build.gradle.kts", "gradle.properties"}) ||
        name.ends_with(".versions.toml"))
        return Ecosystem::jvm;
    if (name == "go.mod") return Ecosystem::go;
    if (name == "package.json") return Ecosystem::node;
    if (name == "Cargo.toml") return Ecosystem::rust;
    if (is_one_of(extension_of(name), {"csproj", "fsproj", "vbproj"}) ||
        is_one_of(name, {"packages.config", "Directory.Build.props"}))
        return Ecosystem::dotnet;
    if (is_one_of(name, {"pyproject.toml", "Pipfile", "setup.py", "setup.cfg"}) ||
        (lowercase(name).contains("requirements") && name.ends_with(".txt")))
        return Ecosystem::python;
    return std::nullopt;
}

std::string home_of_manifest(std::string_view path) {
    std::string folder = folder_of(path);
    constexpr std::string_view catalogs = "gradle/";
    if (path.ends_with(".versions.toml") && folder.ends_with(catalogs))
        folder.resize(folder.size() - catalogs.size());
    return folder;
}

Ecosystem ecosystem_of_code(std::string_view name) {
    const std::string_view extension = extension_of(name);
    if (is_one_of(extension, {"java", "kt", "scala", "groovy", "clj"})) return Ecosystem::jvm;
    if (is_one_of(extension, {"js", "mjs", "cjs", "jsx", "ts", "tsx"})) return Ecosystem::node;
    if (is_one_of(extension, {"cs", "fs"})) return Ecosystem::dotnet;
    return extension == "go"   ? Ecosystem::go
           : extension == "py" ? Ecosystem::python
           : extension == "rs" ? Ecosystem::rust
                               : Ecosystem::other;
}

void add_variables(const Document& manifest, BuildVariables& variables) {
    const std::string& name = manifest.name;
    if (name == "pom.xml") add_variables_of_pom(manifest.text, variables);
    if (name.starts_with("build.gradle")) add_variables_of_gradle(manifest.text, variables);
    if (name.ends_with(".versions.toml")) add_variables_of_catalog(manifest.text, variables);
    if (name == "gradle.properties")
        for (const Entry& entry : manifest.all_entries()) variables.emplace(entry.key, entry.value);
}

std::string expand_variables(std::string_view text, const BuildVariables& variables) {
    // Variables can refer to each other in a circle, or multiply.
    constexpr int replacements_max = 100;
    std::string expanded(text);
    std::size_t at = expanded.find("${");
    for (int count = 0; at != nowhere && count < replacements_max; ++count) {
        const std::size_t length = std::min(expanded.find('}', at), expanded.size()) - at;
        const auto found = variables.find(std::string_view(expanded).substr(at + 2, length - 2));
        if (found != variables.end()) expanded.replace(at, length + 1, found->second);
        at = expanded.find("${", found != variables.end() ? at : at + 2);
    }
    return expanded;
}

std::expected<Dependencies, SyntaxError> dependencies_in(const Document& manifest,
                                                         const BuildVariables& variables) {
    const std::string& name = manifest.name;
    if (is_for_tests(name) || name == "gradle.properties" || name.ends_with(".versions.toml"))
        return {};
    if (name.ends_with(".toml") || name == "Pipfile") return dependencies_in_toml(manifest.text);
    if (name.starts_with("build.gradle")) return dependencies_in_gradle(manifest.text, variables);
    if (name.ends_with("proj") || is_one_of(extension_of(name), {"xml", "config", "props"}))
        return dependencies_in_xml(manifest.text, variables);
    if (name == "package.json") {
        if (manifest.error) return std::unexpected(*manifest.error);
        return of_npm(manifest);
    }
    Dependencies all;
    SetupReader setup;
    std::int32_t number = 0;
    for (const std::string_view whole : split(manifest.text, '\n')) {
        ++number;
        const std::string_view line = trim(whole.substr(0, whole.find(" #")));
        if (line.starts_with('#')) continue;
        if (name == "go.mod")
            add_go(line, number, all);
        else if (name.starts_with("setup."))
            setup.add(line, number, all);
        else
            add_requirement(line, number, all);
    }
    return all;
}

std::vector<std::string> included_manifests(const Document& manifest) {
    static const RE2 include(R"(^\s*(?:-r|--requirement)[ =]*(\S+))");
    std::vector<std::string> paths;
    if (!manifest.name.ends_with(".txt") || is_for_tests(manifest.name)) return paths;
    for (const std::string_view line : split(manifest.text, '\n'))
        if (std::string path; RE2::PartialMatch(line, include, &path))
            paths.push_back(path_from(manifest.path, path));
    return paths;
}

}  // namespace brokerscope::sim::config_files
