#pragma once
// The dependencies in the manifests of Maven, Gradle, Go, npm, Python, .NET and Cargo. Internal to
// this module.

#include "sim/audit/units/libraries.h"
#include "sim/scenario/config_files/document.h"

namespace brokerscope::sim::config_files {

struct Dependency {
    std::string name;     ///< for Maven and Gradle, only the artifact
    std::string version;  ///< empty unless the manifest pins it
    std::int32_t line = 0;
};

/// Nothing if a file of this name is no manifest.
std::optional<Ecosystem> ecosystem_of_manifest(std::string_view name);
Ecosystem ecosystem_of_code(std::string_view name);

/// Whether the text of a manifest has the word Kafka, or the name of a known client's package.
bool mentions_a_client(std::string_view text);

/// Those of the program itself, without those of its tests and build tools.
std::expected<std::vector<Dependency>, SyntaxError> dependencies_in(const Document& manifest);
/// Empty if the manifest does not state it.
std::string spring_boot_version(const Document& manifest);

// For the readers of each syntax.
std::expected<std::vector<Dependency>, SyntaxError> dependencies_in_toml(std::string_view text);
std::expected<std::vector<Dependency>, SyntaxError> dependencies_in_xml(std::string_view text);
std::string spring_boot_version_in_pom(std::string_view text);
/// Whether the name of a file, scope or group says that it is not for the program itself.
bool is_for_tests(std::string_view name);
/// Empty for a range such as `>=2.0`, which says nothing about the version in use.
std::string pinned(std::string_view constraint);
/// As PyPI and crates.io compare names.
std::string package_name(std::string_view written);
/// `text` is a Python requirement, such as `name[extra]==1.0`.
void add_requirement(std::string_view text, std::int32_t line, std::vector<Dependency>& all);

}  // namespace brokerscope::sim::config_files
