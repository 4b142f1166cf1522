#pragma once
// Kubernetes resources, and what Kustomize makes of them. Internal to this module.

#include "sim/audit/units/project.h"

namespace brokerscope::sim::config_files {

struct Resource {
    const Document* document;
    const YamlNode* node;

    const YamlNode& operator[](std::string_view key) const { return (*node)[key]; }
    const std::string& kind() const { return (*node)["kind"].text; }
    const std::string& name() const { return (*node)["metadata"]["name"].text; }
    bool is_strimzi() const { return (*node)["apiVersion"].text.starts_with("kafka.strimzi.io/"); }
};
using Resources = std::vector<Resource>;

Resources resources_in(const Document& document);
bool is_kustomization(std::string_view name);

/// The output of a kustomization whose own patches change something about Kafka.
struct Overlay {
    std::string path;
    Resources resources;
};

struct Overlays {
    std::vector<Overlay> all;
    std::deque<YamlNode> patched;  ///< their resources point into this
};

/// Claims kustomizations, their patches, and the files that are deployed only with patches. Rejects
/// a patch that can decide delivery and cannot be applied.
Overlays build_overlays(Project& project);

/// If this is a Helm release of Flux, Argo CD or k3s, rejects it where its values can decide
/// delivery, and returns true.
bool reject_release(Project& project, const Resource& resource);

}  // namespace brokerscope::sim::config_files
