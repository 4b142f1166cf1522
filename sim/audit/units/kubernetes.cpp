// Kubernetes workloads and ConfigMaps, and which of Strimzi's resources belong together.
#include "sim/audit/units/frameworks.h"
#include "sim/audit/units/kustomize.h"

#include <fmt/format.h>

#include <ranges>

namespace brokerscope::sim::config_files {

namespace {

const YamlNode& pod_of(const Resource& resource) {
    const YamlNode& spec = resource["spec"];
    if (resource.kind() == "Pod") return spec;
    return (resource.kind() == "CronJob" ? spec["jobTemplate"]["spec"] : spec)["template"]["spec"];
}

bool is_strimzi(const Resource& resource, std::initializer_list<std::string_view> kinds) {
    return resource.is_strimzi() && is_one_of(resource.kind(), kinds);
}

bool is_file_name(std::string_view key, std::string_view text) {
    return key.contains('.') && (text.contains('\n') || may_have_settings(key));
}

class Manifests {
public:
    Manifests(Project& project, const Resources& resources) : project_(project) {
        for (const Resource& resource : resources) {
            if (resource.kind() != "ConfigMap") continue;
            ConfigMap& map = maps_.emplace(resource.name(), ConfigMap{resource})->second;
            for (const YamlNode& item : resource["data"].children) {
                if (is_file_name(item.key, item.text))
                    map.files.push_back(
                        &project.embed(item, item.key, "configmap/" + resource.name()));
                else
                    map.variables.push_back(item.entry(item.key));
            }
        }
    }

    /// Their brokers form one cluster.
    void read_workloads(const Resources& group) {
        Reading reading = project_.start(*group.front().document, FileKind::kubernetes);
        reading.placeholder_syntax = PlaceholderSyntax::compose;
        for (const Resource& resource : group) {
            if (resource["spec"]["replicas"].text == "0") continue;
            std::vector<Container> containers;
            for (const char* list : {"initContainers", "containers"})
                for (const YamlNode& node : pod_of(resource)[list].children)
                    containers.push_back(container_of(resource, node));
            const std::size_t before = reading.file.brokers.size();
            std::ranges::move(read_containers(reading, containers),
                              std::back_inserter(project_.containers));
            if (reading.file.brokers.size() == before) continue;
            reading.file.path = resource.document->path;
            const auto lasts = [](const YamlNode& volume) {
                return volume["persistentVolumeClaim"].exists() || volume["hostPath"].exists();
            };
            if (!resource["spec"]["volumeClaimTemplates"].exists() &&
                std::ranges::none_of(pod_of(resource)["volumes"].children, lasts))
                reading.not_modeled("storage.type: ephemeral");
        }
        const std::string name = project_.name_of(reading.file.path, "");
        project_.finish(std::move(reading), name);
    }

    /// A ConfigMap that no workload here uses is meant for one elsewhere.
    void add_unused_maps() {
        for (const auto& [name, map] : maps_)
            if (!map.is_used)
                project_.containers.push_back(
                    {.name = name,
                     .block = {map.resource.document->path, map.resource.node->line},
                     .environment = map.variables});
    }

private:
    struct ConfigMap {
        Resource resource;
        Entries variables;
        std::vector<const Document*> files;
        bool is_used = false;
    };

    /// The one in the same folder, or else the only one with that name.
    ConfigMap* find(const YamlNode& name) {
        const bool is_only = maps_.count(name.text) == 1;
        for (auto [at, end] = maps_.equal_range(name.text); at != end; ++at)
            if (is_only || folder_of(at->second.resource.document->path) == folder_of(name.file)) {
                at->second.is_used = true;
                return &at->second;
            }
        return nullptr;
    }

    Entry variable_of(const YamlNode& node) {
        const std::string& name = node["name"].text;
        if (!node["valueFrom"].exists() && !node["value"].text.contains("$("))
            return node["value"].entry(name);
        const YamlNode& reference = node["valueFrom"]["configMapKeyRef"];
        if (const ConfigMap* map = find(reference["name"]))
            if (const YamlNode& value = map->resource["data"][reference["key"].text];
                value.exists())
                return value.entry(name);
        return {name, "${" + name + "}", node.line, node.file};
    }

    void mount(Container& container, const YamlNode& name) {
        container.sources.push_back("configmap/" + name.text);
        const ConfigMap* map = find(name);
        if (map == nullptr) return container.missing.push_back(name.entry("configMap"));
        for (const Document* file : map->files) {
            if (file->name != "server.properties" || !container.image.contains("kafka")) continue;
            container.properties = file->all_entries();
            if (is_broker(container)) project_.claim(*file);
        }
    }

    Container container_of(const Resource& resource, const YamlNode& node) {
        Container container{
            .name = resource.name(),
            .block = {resource.document->path, node.line, resource.kind() + " " + resource.name()}};
        container.set_image(node["image"]);
        container.set_command(node["command"], node["args"]);
        if (const YamlNode& count = resource["spec"]["replicas"]; count.exists())
            container.replicas = count.entry("spec.replicas");
        for (const YamlNode& source : node["envFrom"].children) {
            const YamlNode& name = source["configMapRef"]["name"];
            const ConfigMap* map = find(name);
            if (map == nullptr && name.exists()) container.missing.push_back(name.entry("envFrom"));
            for (Entry entry : map != nullptr ? map->variables : Entries{}) {
                entry.key.insert(0, source["prefix"].text);
                container.inherited.push_back(std::move(entry));
            }
        }
        for (const YamlNode& variable : node["env"].children)
            container.environment.push_back(variable_of(variable));
        for (const YamlNode& volume : pod_of(resource)["volumes"].children)
            if (const YamlNode& name = volume["configMap"]["name"]; name.exists())
                mount(container, name);
        return container;
    }

    Project& project_;
    std::multimap<std::string, ConfigMap> maps_;
};

/// Files that define the same workload are alternatives. Otherwise, a folder is applied as a whole.
std::vector<Resources> applied_together(const Resources& group) {
    std::set<std::string> names;
    if (std::ranges::all_of(group, [&](const Resource& one) {
            return !pod_of(one).exists() || names.insert(one.name()).second;
        }))
        return {group};
    std::vector<Resources> files;
    for (const Resource& resource : group) {
        if (files.empty() || files.back().front().document != resource.document)
            files.emplace_back();
        files.back().push_back(resource);
    }
    return files;
}

const std::string& label_of(const Resource& resource) {
    return resource.kind() == "Kafka" ? resource.name()
                                      : resource["metadata"]["labels"]["strimzi.io/cluster"].text;
}

/// Pools and topics go with the cluster that their label names, preferably in their own file.
void read_strimzi_clusters(Project& project, const Resources& group) {
    std::vector<Resources> clusters;
    std::map<std::string, Resources> elsewhere;  // by label
    for (const Resource& resource : group)
        if (is_strimzi(resource, {"Kafka"})) clusters.push_back({resource});
    for (const Resource& resource : group) {
        if (!is_strimzi(resource, {"KafkaNodePool", "KafkaTopic"})) continue;
        const std::string& label = label_of(resource);
        const auto rank = [&](const Resources& cluster) {
            if (!label.empty() && label != cluster.front().name()) return 0;
            return cluster.front().document == resource.document ? 2 : 1;
        };
        const int best = clusters.empty() ? 0 : rank(*std::ranges::max_element(clusters, {}, rank));
        if (best == 0) elsewhere[label].push_back(resource);
        for (Resources& cluster : clusters)
            if (best > 0 && rank(cluster) == best) cluster.push_back(resource);
    }
    for (auto& [label, resources] : elsewhere) clusters.push_back(std::move(resources));
    for (const Resources& cluster : clusters) {
        const Resource& first = cluster.front();
        std::vector<YamlNode> nodes;
        for (const Resource& resource : cluster) nodes.push_back(*resource.node);
        Reading reading = project.start(*first.document, FileKind::strimzi);
        read_strimzi(reading, nodes);
        if (first.kind() != "Kafka" && reading.file.has_nodes())
            reading.unknown("spec.kafka", first["spec"].entry(""),
                            translations("the Kafka resource of this node pool was not found"));
        const std::size_t before = project.parts.size();
        project.finish(std::move(reading), project.name_of(first.document->path, ""));
        if (project.parts.size() > before) project.parts.back().label = label_of(first);
    }
}

void read_connect_resource(Project& project, const Resource& resource) {
    Entries entries = flatten(resource["spec"]["config"]);
    entries.insert(entries.begin(),
                   resource["spec"].entry(resource.kind() == "KafkaConnect" ? "offset.storage.topic"
                                                                            : "connector.class"));
    for (NamedReading& client : read_clients(project, *resource.document, entries)) {
        ConfigFile& file = client.reading.file;
        for (std::optional<Client>* role : {&file.producer, &file.consumer})
            if (*role) (*role)->block.section = "spec.config";
        project.finish(std::move(client.reading), resource.name() + client.suffix);
    }
}

void read_other_resource(Project& project, const Resource& resource) {
    if (is_strimzi(resource, {"KafkaConnect", "KafkaConnector"})) {
        read_connect_resource(project, resource);
    } else if (is_strimzi(resource, {"KafkaMirrorMaker", "KafkaMirrorMaker2", "KafkaBridge"})) {
        project.reject(resource["kind"].entry(""), resource.kind(),
                       translations("{} is not supported", resource.kind()));
    } else if (!is_strimzi(resource, {"Kafka", "KafkaNodePool", "KafkaTopic"}) &&
               !pod_of(resource).exists() && !reject_release(project, resource) &&
               !is_one_of(resource.kind(), {"ConfigMap", "List", "CustomResourceDefinition"})) {
        Reading reading = project.start(*resource.document, FileKind::kubernetes);
        note_decisive_below(reading, *resource.node, resource.kind());
        project.finish(std::move(reading), "");
    }
}

/// Each group is applied as a whole, and can use the ConfigMaps of the others.
void read_groups(Project& project, const std::vector<Resources>& groups) {
    Resources all;
    for (const Resources& group : groups) all.insert(all.end(), group.begin(), group.end());
    Manifests manifests(project, all);
    for (const Resources& group : groups) {
        if (group.empty()) continue;
        for (const Resources& together : applied_together(group))
            manifests.read_workloads(together);
        read_strimzi_clusters(project, group);
    }
    manifests.add_unused_maps();
    for (const Resource& resource : all) read_other_resource(project, resource);
}

void read_overlay(Project& project, const Overlay& overlay) {
    const std::size_t parts = project.parts.size(), containers = project.containers.size();
    read_groups(project, {overlay.resources});
    for (Part& part : project.parts | std::views::drop(parts)) {
        part.overlay = overlay.path;
        part.deployments = project.deployments_of(overlay.path);
    }
    for (Container& container : project.containers | std::views::drop(containers))
        container.deployment = overlay.path;
}

}  // namespace

void resolve_kubernetes(Project& project) {
    const Overlays overlays = build_overlays(project);
    std::vector<Resources> groups;
    const auto is_manifest = [](const Document& document) {
        return !contains_any(document.text, {"platform.confluent.io/", "kafka.banzaicloud.io/"}) &&
               std::ranges::any_of(document.nodes, [](const YamlNode& node) {
                   return node["apiVersion"].exists() && node["kind"].exists();
               });
    };
    for (const auto& [key, documents] : project.claim_if(is_manifest)) {
        Resources& group = groups.emplace_back();
        for (const Document* document : documents)
            std::ranges::copy(resources_in(*document), std::back_inserter(group));
    }
    read_groups(project, groups);
    for (const Overlay& overlay : overlays.all) read_overlay(project, overlay);
}

}  // namespace brokerscope::sim::config_files
