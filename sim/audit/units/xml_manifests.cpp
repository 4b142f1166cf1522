// Maven's pom.xml, and the project files of .NET. See manifests.h.

#include "sim/audit/units/manifests.h"
#include "sim/scenario/config_files/text.h"

#include <pugixml.hpp>

#include <algorithm>

namespace brokerscope::sim::config_files {

namespace {

pugi::xml_parse_result parse_xml(pugi::xml_document& document, std::string_view text) {
    return document.load_buffer(text.data(), text.size(),
                                pugi::parse_default | pugi::parse_trim_pcdata, pugi::encoding_utf8);
}

pugi::xml_node first_named(pugi::xml_node root, std::string_view name) {
    return root.find_node([&](pugi::xml_node node) { return node.name() == name; });
}

std::string managed_variable(std::string_view artifact) {
    return "version of " + std::string(artifact);
}

/// A version may name a property: `${name}` in Maven, and `$(name)` in MSBuild.
std::string resolved_version(pugi::xml_node root, std::string_view version,
                             const BuildVariables& variables) {
    if (version.size() > 3 && version.starts_with("$("))
        version = first_named(root, version.substr(2, version.size() - 3)).child_value();
    return pinned(expand_variables(version, variables));
}

/// Those of managed versions and of plugins are not dependencies of the program.
bool is_maven_dependency(pugi::xml_node node) {
    return std::string_view(node.name()) == "dependency" &&
           std::string_view(node.child_value("scope")) != "test" &&
           !is_one_of(node.parent().name(), {"dependencyManagement", "plugin"}) &&
           !is_one_of(node.parent().parent().name(), {"dependencyManagement", "plugin"});
}

/// MSBuild takes metadata from an attribute or from an element.
std::string_view metadata_of(pugi::xml_node item, const char* name) {
    return item.attribute(name).as_string(item.child_value(name));
}

}  // namespace

std::expected<std::vector<Dependency>, SyntaxError> dependencies_in_xml(
    std::string_view text, const BuildVariables& variables) {
    std::int32_t line = 1;
    // Pre: the offsets ascend.
    auto line_at = [&, counted = std::size_t{0}](std::ptrdiff_t offset) mutable {
        const std::string_view skipped =
            text.substr(0, static_cast<std::size_t>(offset)).substr(counted);
        counted += skipped.size();
        return line += static_cast<std::int32_t>(std::ranges::count(skipped, '\n'));
    };
    pugi::xml_document document;
    if (const pugi::xml_parse_result parsed = parse_xml(document, text); !parsed)
        return std::unexpected(
            SyntaxError{line_at(parsed.offset), "invalid XML: " + lowercase(parsed.description())});
    std::vector<Dependency> all;
    document.find_node([&](pugi::xml_node node) {
        const std::string_view tag = node.name();
        std::string name, version;
        if (is_maven_dependency(node)) {
            name = expand_variables(node.child_value("artifactId"), variables);
            version = node.child("version") ? node.child_value("version")
                                            : "${" + managed_variable(name) + "}";
        } else if (tag == "PackageReference") {
            name = metadata_of(node, "Include");
            version = metadata_of(node, "Version");
        } else if (tag == "package") {
            name = metadata_of(node, "id");
            version = metadata_of(node, "version");
        }
        if (mentions_a_client(name))
            all.push_back({std::move(name), resolved_version(document, version, variables),
                           line_at(node.offset_debug())});
        return false;
    });
    return all;
}

void add_variables_of_pom(std::string_view text, BuildVariables& variables) {
    pugi::xml_document document;
    parse_xml(document, text);
    for (const pugi::xml_node property : document.first_child().child("properties").children())
        variables[property.name()] = property.child_value();
    const auto add_version = [&](pugi::xml_node node) {
        const std::string_view artifact = node.child_value("artifactId");
        const bool is_boot =
            is_one_of(artifact, {"spring-boot-starter-parent", "spring-boot-dependencies"});
        if (node.child("version"))
            variables[is_boot ? std::string(boot_variable) : managed_variable(artifact)] =
                node.child_value("version");
    };
    add_version(first_named(document, "parent"));
    for (const pugi::xml_node one :
         first_named(document, "dependencyManagement").child("dependencies").children())
        add_version(one);
}

}  // namespace brokerscope::sim::config_files
