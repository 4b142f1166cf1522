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

/// Those of the program itself, without those of its tests and build tools.
std::vector<Dependency> dependencies_in(const Document& manifest);
/// Empty if the manifest does not state it.
std::string spring_boot_version(const Document& manifest);

}  // namespace brokerscope::sim::config_files
