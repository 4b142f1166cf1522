#pragma once
// A service of Docker Compose, or a container of Kubernetes.

#include "sim/scenario/config_files/reading.h"

namespace brokerscope::sim::config_files {

struct Container {
    std::string name;
    Block block;
    std::string image;  ///< without its tag
    Entry version;      ///< of Kafka, from the tag
    Entries environment;
    Entries inherited;      ///< variables from files and ConfigMaps, which `environment` overrides
    bool has_list = false;  ///< the environment is written as a list
    Entry command;          ///< with the entrypoint
    Entries properties;     ///< of a mounted server.properties
    Entries missing;        ///< sources of settings that could not be read
    std::optional<Entry> replicas;
    /// Where its application may be: the folder that it is built from, or a mounted ConfigMap.
    std::vector<std::string> sources;
    /// The Compose project or Kustomize overlay that starts it; empty for its own file.
    std::string deployment;

    void set_image(const YamlNode& node);
    void set_command(const YamlNode& entrypoint, const YamlNode& arguments);
    /// Each variable once, with the value that counts.
    Entries variables() const;
};

bool is_broker(const Container& service);
/// Reads the brokers, and the topics that any container creates. Returns the other containers.
std::vector<Container> read_containers(Reading& reading, const std::vector<Container>& containers);

/// The services of a Compose file; a null node if `root` is none.
const YamlNode& compose_services(const YamlNode& root);
/// Merges Compose files as `docker compose -f A -f B` does.
std::vector<Container> compose_containers(Reading& reading,
                                          const std::vector<const YamlNode*>& roots);

}  // namespace brokerscope::sim::config_files
