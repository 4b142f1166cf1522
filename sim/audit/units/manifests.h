#pragma once
// The dependencies in the manifests of Maven, Gradle, Go, npm, Python, .NET and Cargo. Internal to
// this module.

#include "sim/audit/units/libraries.h"
#include "sim/scenario/config_files/document.h"

#include <map>

namespace brokerscope::sim::config_files {

struct Dependency {
    std::string name;     ///< for Maven and Gradle, only the artifact
    std::string version;  ///< empty unless the manifest pins it
    std::int32_t line = 0;
};

/// What a build defines for its own and its modules' manifests: Maven's properties and managed
/// versions, and Gradle's variables and version catalog. A value may refer to others as `${name}`.
using BuildVariables = std::map<std::string, std::string, std::less<>>;
/// The name of the variable that has the version of Spring Boot.
inline constexpr std::string_view boot_variable = "version of Spring Boot";

/// Nothing if a file of this name is no manifest.
std::optional<Ecosystem> ecosystem_of_manifest(std::string_view name);
/// The folder of the project that the manifest describes.
std::string home_of_manifest(std::string_view path);
Ecosystem ecosystem_of_code(std::string_view name);

/// Whether the text of a manifest has the word Kafka, or the name of a known client's package.
bool mentions_a_client(std::string_view text);

void add_variables(const Document& manifest, BuildVariables& variables);
/// `text` with the values of the variables that are defined.
std::string expand_variables(std::string_view text, const BuildVariables& variables);
/// Those of the program itself, without those of its tests and build tools.
std::expected<std::vector<Dependency>, SyntaxError> dependencies_in(
    const Document& manifest, const BuildVariables& variables);
/// The files that a requirements file includes with `-r`.
std::vector<std::string> included_manifests(const Document& manifest);

// For the readers of each syntax.
std::expected<std::vector<Dependency>, SyntaxError> dependencies_in_toml(std::string_view text);
std::expected<std::vector<Dependency>, SyntaxError> dependencies_in_xml(
    std::string_view text, const BuildVariables& variables);
std::vector<Dependency> dependencies_in_gradle(std::string_view text,
                                               const BuildVariables& variables);
void add_variables_of_pom(std::string_view text, BuildVariables& variables);
void add_variables_of_gradle(std::string_view text, BuildVariables& variables);
void add_variables_of_catalog(std::string_view text, BuildVariables& variables);
/// Whether the name of a file, scope or group says that it is not for the program itself.
bool is_for_tests(std::string_view name);
/// `2.0.2`, or `<3` for a range with an upper bound. Empty for one such as `>=2.0`, which installs
/// the newest version.
std::string pinned(std::string_view constraint);
/// As PyPI and crates.io compare names.
std::string package_name(std::string_view written);
/// `text` is a Python requirement, such as `name[extra]==1.0`.
void add_requirement(std::string_view text, std::int32_t line, std::vector<Dependency>& all);

}  // namespace brokerscope::sim::config_files
