#include "sim/audit/units/manifests.h"

#include "sim/scenario/config_files/text.h"

namespace brokerscope::sim::config_files {

namespace {

using Dependencies = std::vector<Dependency>;
constexpr std::size_t nowhere = std::string_view::npos;

std::string_view extension_of(std::string_view name) { return name.substr(name.rfind('.') + 1); }

/// The text between `open` and the next `close`; empty if there is none.
std::string_view between(std::string_view text, std::string_view open, std::string_view close) {
    const std::size_t start = text.find(open);
    if (start == nowhere) return {};
    text.remove_prefix(start + open.size());
    return trim(text.substr(0, text.find(close)));
}

Dependencies of_npm(const Document& manifest) {
    Dependencies all;
    for (const YamlNode& one : manifest.root()["dependencies"].children)
        all.push_back({one.key, pinned(one.text), one.line});
    return all;
}

void add_gradle(std::string_view line, std::int32_t number, Dependencies& all) {
    const std::string_view scope = line.substr(0, line.find_first_of(" (\"'"));
    if (scope.starts_with("//") || scope == "classpath" || is_for_tests(scope)) return;
    const std::vector<std::string_view> words = tokens(line, " \t(),\"'");
    for (std::size_t i = 1; i < words.size(); ++i) {
        const std::vector<std::string_view> parts = split(words[i], ':');
        if (parts.size() > 1 && parts[0].contains('.'))
            all.push_back(
                {std::string(parts[1]), parts.size() > 2 ? pinned(parts[2]) : "", number});
        else if (words[i - 1] == "name:")
            all.push_back({std::string(words[i]), pinned(between(line, "version:", ",")), number});
    }
}

void add_go(std::string_view line, std::int32_t number, Dependencies& all) {
    std::vector<std::string_view> words = tokens(line);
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
    const std::size_t start = constraint.find_first_of("0123456789");
    if (start == nowhere || constraint.substr(0, start).find_first_of("<>$!") != nowhere) return {};
    constraint.remove_prefix(start);
    return std::string(constraint.substr(0, constraint.find_first_not_of("0123456789.")));
}

std::string package_name(std::string_view written) {
    std::string name = lowercase(written);
    std::ranges::replace(name, '_', '-');
    return name;
}

void add_requirement(std::string_view text, std::int32_t line, Dependencies& all) {
    const std::size_t end = std::min(text.find_first_of(" \t=<>~![;@.("), text.size());
    std::string name = package_name(text.substr(0, end));
    text.remove_prefix(end);
    if (text.starts_with('[')) text.remove_prefix(std::min(text.find(']'), text.size()));
    if (!name.empty()) all.push_back({std::move(name), pinned(text), line});
}

bool mentions_a_client(std::string_view text) {
    const std::string names = package_name(text);
    for (const ClientLibrary& library : client_library_table())
        for (const std::string_view package : tokens(library.packages, "|"))
            if (names.contains(package_name(package))) return true;
    return names.contains("kafka");
}

std::optional<Ecosystem> ecosystem_of_manifest(std::string_view name) {
    if (is_one_of(name, {"pom.xml", "build.gradle", "build.gradle.kts"})) return Ecosystem::jvm;
    if (name == "go.mod") return Ecosystem::go;
    if (name == "package.json") return Ecosystem::node;
    if (name == "Cargo.toml") return Ecosystem::rust;
    if (is_one_of(extension_of(name), {"csproj", "fsproj"})) return Ecosystem::dotnet;
    if (is_one_of(name, {"pyproject.toml", "Pipfile", "setup.py", "setup.cfg"}) ||
        (name.contains("requirements") && name.ends_with(".txt")))
        return Ecosystem::python;
    return std::nullopt;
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

std::expected<Dependencies, SyntaxError> dependencies_in(const Document& manifest) {
    const std::string& name = manifest.name;
    if (is_for_tests(name)) return {};
    if (name.ends_with(".toml") || name == "Pipfile") return dependencies_in_toml(manifest.text);
    if (name == "pom.xml" || name.ends_with("proj")) return dependencies_in_xml(manifest.text);
    if (name == "package.json") return of_npm(manifest);
    Dependencies all;
    SetupReader setup;
    std::int32_t number = 0;
    for (const std::string_view whole : split(manifest.text, '\n')) {
        ++number;
        const std::string_view line = trim(whole.substr(0, whole.find('#')));
        if (name.starts_with("build.gradle"))
            add_gradle(line, number, all);
        else if (name == "go.mod")
            add_go(line, number, all);
        else if (name.ends_with(".txt"))
            add_requirement(line, number, all);
        else
            setup.add(line, number, all);
    }
    return all;
}

std::string spring_boot_version(const Document& manifest) {
    if (manifest.name == "pom.xml") return spring_boot_version_in_pom(manifest.text);
    for (const std::string_view line : split(manifest.text, '\n'))
        if (contains_any(line, {"org.springframework.boot'", "org.springframework.boot\""}) &&
            trim(line).starts_with("id"))
            return pinned(between(line, "version", "\n"));
    return {};
}

}  // namespace brokerscope::sim::config_files
