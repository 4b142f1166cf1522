// Which files and containers belong to one application, and with which profiles it is audited.
#include "sim/audit/units/frameworks.h"
#include "sim/audit/units/kustomize.h"
#include "sim/audit/units/property_sources.h"
#include "sim/scenario/config_files/secret_names.h"
#include "sim/scenario/config_files/spring.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {

namespace {

using Profiles = std::vector<std::string>;

struct Service {
    std::string home;  ///< its folder, its only file, or its ConfigMap
    std::vector<const Document*> files;
    /// Of the clients that are already parts, with their places in `Project::parts`.
    std::multimap<std::string, std::size_t> signatures = {};
};

/// Values of keys such as `default-topic` and `destination`.
std::set<std::string> topics_in(const Entries& entries) {
    std::set<std::string> topics;
    for (const Entry& entry : entries) {
        const std::string key = "." + dotted_words(entry.key);
        if ((key.ends_with(".topic") || key.ends_with(".topic.name") ||
             key.ends_with(".destination")) &&
            is_topic_name(entry.value) && !is_secret_name(entry.key))
            topics.insert(entry.value);
    }
    return topics;
}

void add_part(Project& project, Service& service, NamedReading client, std::string name) {
    const std::size_t first = project.parts.size();
    const std::string signature = client_signature(client.reading.file);
    project.finish(std::move(client.reading), std::move(name));
    for (std::size_t i = first; i < project.parts.size(); ++i) {
        Part& part = project.parts[i];
        part.row = project.name_of(service.home, "app");
        part.is_application = true;
        part.topics = client.topics;
        if (service.home.empty() || service.home.ends_with('/')) part.home = service.home;
        service.signatures.emplace(signature, i);
    }
}

std::string unit_name(const Project& project, const Service& service, const Profiles& profiles) {
    const std::string name = project.name_of(service.home, "app");
    if (!profiles.empty()) return fmt::format("{}:{}", name, fmt::join(profiles, ","));
    return PropertySources::is_standard_name(service.files.front()->name) ? name + ":default"
                                                                          : name;
}

std::vector<NamedReading> clients_with(Project& project, const PropertySources& sources,
                                       const Profiles& profiles, const Entries& environment = {}) {
    const PropertySources::Effective effective = sources.effective(profiles, environment);
    auto clients = (sources.is_dotnet() ? read_dotnet_clients : read_clients)(
        project, sources.main(), effective.entries);
    for (auto& [suffix, reading, topics] : clients) {
        topics = topics_in(effective.entries);
        const bool has_clients = reading.file.has_clients();
        if (!has_clients) reading.error.clear();
        for (const Document* file : effective.invalid)
            if (file->error &&
                (has_clients || project.is_named(file->path) ||
                 contains_any(lowercase(file->text), {"kafka", "messaging", "stream"})))
                reading.fail({.line = file->error->line, .file = file->path}, file->error->message);
        for (const Entry& import : has_clients ? effective.missing : Entries{})
            reading.unknown(import.key, import,
                            translations("the settings from {} were not found", import.key));
    }
    return clients;
}

/// Any profile may be the one in production, so each is audited unless the user has chosen.
void read_profiles(Project& project, Service& service) {
    const PropertySources sources(project, service.files);
    const Profiles usual = sources.usual_profiles({});
    const bool is_chosen = !project.options.read.profiles.empty();
    const std::set<Profiles> all = sources.other_profiles();
    std::set<Profiles> choices = is_chosen ? std::set<Profiles>{} : all;
    choices.insert(usual);
    std::vector<std::string> skipped;
    // A chosen profile that no file has may be misspelled.
    const bool is_found = is_chosen && std::ranges::any_of(usual, [&](const std::string& one) {
                              return all.contains({one});
                          });
    for (const Profiles& other : all)
        if (!is_found && !choices.contains(other))
            skipped.push_back(fmt::format("{}", fmt::join(other, ",")));
    for (const Profiles& profiles : choices)
        for (NamedReading& client : clients_with(project, sources, profiles)) {
            if (!skipped.empty())
                client.reading.warn(translations("Add --profile to audit the other profiles: {}.",
                                                 fmt::format("{}", fmt::join(skipped, " "))));
            std::string name = unit_name(project, service, profiles) + client.suffix;
            add_part(project, service, std::move(client), std::move(name));
        }
}

bool runs(const Container& container, const Service& service) {
    if (std::ranges::count(container.sources, service.home.empty() ? "." : service.home) > 0)
        return true;
    const std::vector<std::string_view> folders = tokens(service.home, "/");
    const auto is_its_name = [&](std::string_view name) {
        return !name.empty() &&
               (name == container.name || name == split(container.image, '/').back());
    };
    return (service.home.ends_with('/') && !folders.empty() && is_its_name(folders.back())) ||
           std::ranges::any_of(service.files, [&](const Document* file) {
               return file->config_map.empty() && !file->entries.empty() &&
                      is_its_name(property_value(file->entries.front(), "spring.application.name"));
           });
}

/// Its files are in an image, so it is a unit only if its variables set something.
void read_without_files(Project& project, const Container& container, const Entries& environment) {
    const Document* main = project.open(container.block.file);
    if (main == nullptr) return;
    for (auto& [suffix, reading, topics] : read_clients(project, *main, environment)) {
        ConfigFile& file = reading.file;
        const auto sets_something = [](const std::optional<Client>& client) {
            return client && std::ranges::any_of(client->settings, [](const Setting& one) {
                       return one.origin.line > 0 &&
                              !contains_any(one.name, {"bootstrap", "group.id", "security",
                                                       "schema", "interceptor"});
                   });
        };
        const auto is_decisive = [](const Placeholder& one) {
            return !decisive_setting(one.setting, false).empty();
        };
        if (!sets_something(file.producer) && !sets_something(file.consumer) &&
            std::ranges::none_of(file.placeholders, is_decisive))
            file.producer = file.consumer = std::nullopt;
        else if (file.kind != FileKind::connect)
            reading.unknown(
                "image", {.line = container.block.line},
                translations("the other settings of {} are in its image; add its folder",
                             container.name));
        const bool has_clients = file.has_clients();
        project.finish(std::move(reading), container.name + suffix);
        if (!has_clients) continue;
        project.parts.back().row = container.name;
        project.parts.back().deployments = project.deployments_of(container);
    }
}

std::string place_of(const Project& project, const Container& container) {
    return is_kustomization(split(container.deployment, '/').back())
               ? project.name_of(folder_of(container.deployment), "overlay")
               : project.name_of(container.block.file, "");
}

void read_deployment(Project& project, const Container& container, std::vector<Service>& services) {
    const Entries environment = properties_of(project, container);
    std::vector<Service*> own, mounted;
    for (Service& service : services)
        if (runs(container, service))
            (service.files.front()->config_map.empty() ? own : mounted).push_back(&service);
    if (own.empty()) own.swap(mounted);
    if (own.empty()) return read_without_files(project, container, environment);
    for (Service* service : own) {
        std::vector<const Document*> files;
        for (const Service* map : mounted)
            files.insert(files.end(), map->files.begin(), map->files.end());
        files.insert(files.end(), service->files.begin(), service->files.end());
        const PropertySources sources(project, files);
        const Profiles profiles = sources.usual_profiles(environment);
        for (NamedReading& client : clients_with(project, sources, profiles, environment)) {
            Reading& reading = client.reading;
            for (const Entry& source : reading.file.has_clients() ? container.missing : Entries{})
                reading.unknown(source.key, source, translations("{} was not found", source.value));
            const std::string signature = client_signature(reading.file);
            if (!service->signatures.contains(signature)) {
                std::string name = fmt::format("{}{}@{}", unit_name(project, *service, profiles),
                                               client.suffix, place_of(project, container));
                add_part(project, *service, std::move(client), std::move(name));
            }
            for (auto [at, end] = service->signatures.equal_range(signature); at != end; ++at)
                project.parts[at->second].deployments.merge(project.deployments_of(container));
        }
    }
}

}  // namespace

void resolve_applications(Project& project) {
    std::vector<Service> services;
    std::map<std::string, std::size_t> positions;
    const auto add = [&](const Document* file, const std::string& home) {
        project.claim(*file);
        // Each environment can have its own ConfigMap of one name.
        const std::string key = fmt::format("{} {} {}", home, file->name.ends_with(".json"),
                                            file->config_map.empty() ? "" : file->path);
        const auto [position, is_new] = positions.try_emplace(key, services.size());
        if (is_new) services.push_back({home});
        services[position->second].files.push_back(file);
    };
    for (const Document* file : project.pending()) {
        const Entries entries = file->all_entries();
        // A plain client can have its properties in a file of that name too.
        const bool is_plain =
            std::ranges::any_of(entries,
                                [](const Entry& entry) {
                                    return is_one_of(entry.key, {"bootstrap.servers", "acks"});
                                }) &&
            !has_framework(entries);
        if (PropertySources::is_standard_name(file->name) && !is_plain)
            add(file,
                file->config_map.empty() ? PropertySources::home_of(file->path) : file->config_map);
    }
    for (Service& service : services) {
        read_profiles(project, service);
        for (const Document* file : service.files)
            if (file->config_map.empty() && file->text.contains("configserver:"))
                project.config_clients.emplace(
                    property_value(file->all_entries(), "spring.application.name"), service.home);
    }
    // What those have not imported stands alone.
    for (const Document* file : project.pending()) {
        if (!has_framework(file->all_entries())) continue;
        add(file, file->config_map.empty() ? file->path : file->config_map + "/" + file->name);
        read_profiles(project, services.back());
    }
    for (const Container& container : project.containers)
        read_deployment(project, container, services);
}

}  // namespace brokerscope::sim::config_files
