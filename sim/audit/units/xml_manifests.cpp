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

/// A version may name a property: `${name}` in Maven, and `$(name)` in MSBuild.
std::string resolved_version(pugi::xml_node root, std::string_view version) {
    if (version.size() > 3 && version.starts_with('$'))
        version = first_named(root, version.substr(2, version.size() - 3)).child_value();
    return pinned(version);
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

std::expected<std::vector<Dependency>, SyntaxError> dependencies_in_xml(std::string_view text) {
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
        const bool is_maven = is_maven_dependency(node);
        if (!is_maven && std::string_view(node.name()) != "PackageReference") return false;
        const std::string_view name =
            is_maven ? node.child_value("artifactId") : metadata_of(node, "Include");
        if (mentions_a_client(name))
            all.push_back({std::string(name),
                           resolved_version(document, is_maven ? node.child_value("version")
                                                               : metadata_of(node, "Version")),
                           line_at(node.offset_debug())});
        return false;
    });
    return all;
}

std::string spring_boot_version_in_pom(std::string_view text) {
    pugi::xml_document document;
    parse_xml(document, text);
    const pugi::xml_node parent = first_named(document, "parent");
    return std::string_view(parent.child_value("artifactId")) == "spring-boot-starter-parent"
               ? pinned(parent.child_value("version"))
               : "";
}

}  // namespace brokerscope::sim::config_files
