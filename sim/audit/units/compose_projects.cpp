// Which Compose files form a project, with which variables.
#include "sim/audit/units/project.h"
#include "sim/scenario/config_files/secret_names.h"

#include <fmt/format.h>

#include <ranges>

namespace brokerscope::sim::config_files {

namespace {

using ComposeFiles = std::vector<const Document*>;

bool is_override(const Document& document) { return document.name.contains(".override."); }

/// Whether it only changes services that another file defines.
bool is_overlay(const Document& document) {
    return is_override(document) ||
           std::ranges::any_of(compose_services(document.root()).children,
                               [](const YamlNode& node) {
                                   return !node.key.starts_with("x-") && !node["image"].exists() &&
                                          !node["build"].exists() && !node["extends"].exists();
                               });
}

/// The file that `docker compose` takes without `-f`; `kind` is empty or `.override`.
const Document* default_file(Project& project, const Document& beside, std::string_view kind) {
    for (const std::string_view stem : {"compose", "docker-compose"})
        for (const std::string_view extension : {"yaml", "yml"})
            if (const Document* file = project.open(
                    fmt::format("{}{}{}.{}", folder_of(beside.path), stem, kind, extension)))
                return file;
    return nullptr;
}

void read_project(Project& project, const ComposeFiles& files, const Document& main) {
    Reading reading = project.start(main, FileKind::compose);
    if (const Document* variables = project.open(folder_of(files.front()->path) + ".env"))
        for (const Entries entries = variables->variables();
             const Entry& entry : std::views::reverse(entries))
            if (!is_secret_name(entry.key))
                reading.options.variables.emplace(entry.key, entry.value);
    std::vector<const YamlNode*> roots;
    for (const Document* file : files) {
        roots.push_back(&file->root());
        if (file->error)
            reading.fail({.line = file->error->line, .file = file->path}, file->error->message);
    }
    for (Container& other : read_containers(reading, compose_containers(reading, roots))) {
        other.deployment = main.path;
        other.environment = other.variables();
        for (Entry& entry : other.environment) {
            const Interpolation filled =
                interpolate(entry.value, PlaceholderSyntax::compose, reading.options.variables);
            entry.value = filled.value ? *filled.value : "${" + filled.missing.front() + "}";
        }
        project.containers.push_back(std::move(other));
    }
    project.finish(std::move(reading), project.name_of(main.path, ""));
}

}  // namespace

void resolve_compose(Project& project) {
    const auto is_compose = [&](const Document& document) {
        const YamlNode& root = document.root();
        return compose_services(root).exists() && !root["spring"].exists() &&
               !root["scenario"].exists() &&
               (root["services"].exists() || document.name.contains("compose") ||
                document.text.contains("KAFKA_")) &&
               !document.name.contains("values");
    };
    for (const auto& [group, documents] : project.claim_if(is_compose)) {
        std::vector<std::pair<ComposeFiles, const Document*>> projects;
        for (const Document* document : documents) {
            if (is_overlay(*document)) continue;
            projects.push_back({{document}, document});
            if (default_file(project, *document, "") != document) continue;
            if (const Document* more = default_file(project, *document, ".override"))
                projects.back().first.push_back(more);
        }
        const bool follows_the_user =
            projects.size() == 1 && project.is_named(documents.front()->path);
        for (const Document* document : documents) {
            if (std::ranges::any_of(projects, [&](const auto& one) {
                    return std::ranges::count(one.first, document) > 0;
                }))
                continue;
            const Document* base = default_file(project, *document, "");
            if (follows_the_user)
                projects.front().first.push_back(document);
            else
                projects.emplace_back(base != nullptr && base != document
                                          ? ComposeFiles{base, document}
                                          : ComposeFiles{document},
                                      document);
        }
        for (const auto& [files, main] : projects) read_project(project, files, *main);
    }
}

}  // namespace brokerscope::sim::config_files
