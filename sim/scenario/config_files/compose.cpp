// Docker Compose files (the Compose Specification).
#include "sim/scenario/config_files/container.h"
#include "sim/scenario/config_files/text.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {

namespace {

/// A variable without a value takes it from the shell.
void add_variables(Container& service, const YamlNode& environment) {
    service.has_list = service.has_list || environment.type == YamlNode::Type::list;
    for (const YamlNode& item : environment.children) {
        Entry entry = item.entry(item.key);
        bool has_value = item.exists();
        if (environment.type == YamlNode::Type::list) {
            const std::size_t sign = item.text.find('=');
            has_value = sign != std::string::npos;
            entry.key = trim(std::string_view(item.text).substr(0, sign));
            if (has_value) entry.value = item.text.substr(sign + 1);
        }
        if (!has_value) entry.value = "${" + entry.key + "}";
        service.environment.push_back(std::move(entry));
    }
}

class ServiceMerger {
public:
    explicit ServiceMerger(Reading& reading) : reading_(reading) {}

    void add(const YamlNode& services, const YamlNode& node, int depth = 0) {
        if (service_.name.empty()) {
            service_.name = node.key;
            service_.block = reading_.block_at(node.entry(""), "service " + node.key);
        }
        if (const YamlNode& extends = node["extends"]; extends.exists() && depth < 10) {
            const YamlNode* others = &services;
            if (extends["file"].exists()) {
                const Document* file = open("extends", extends["file"]);
                others = file != nullptr ? &compose_services(file->root()) : nullptr;
            }
            if (others != nullptr)
                add(*others,
                    (*others)[extends.text.empty() ? extends["service"].text : extends.text],
                    depth + 1);
        }
        if (node["image"].exists()) service_.set_image(filled(node["image"]));
        if (const YamlNode& build = node["build"]; build.exists())
            service_.sources.push_back(
                path_from(node.file, build.text + build["context"].text + "/."));
        add_variables(service_, node["environment"]);
        if (node["entrypoint"].exists()) entrypoint_ = node["entrypoint"];
        if (node["command"].exists()) command_ = node["command"];
        add_files(node);
        for (const YamlNode* count : {&node["scale"], &node["deploy"]["replicas"]})
            if (count->exists()) service_.replicas = count->entry("deploy.replicas");
    }

    Container finish() && {
        service_.set_command(entrypoint_, command_);
        return std::move(service_);
    }

private:
    YamlNode filled(YamlNode node) const {
        node.text = interpolate(node.text, PlaceholderSyntax::compose, reading_.options.variables)
                        .value.value_or(node.text);
        return node;
    }

    const Document* open(std::string key, const YamlNode& path) {
        const Document* file = reading_.open(path_from(path.file, filled(path).text));
        if (file != nullptr && !file->error) return file;
        service_.missing.push_back(path.entry(std::move(key)));
        return nullptr;
    }

    void add_files(const YamlNode& node) {
        const YamlNode& files = node["env_file"];
        for (const YamlNode& one : files.text.empty() ? files.children : std::vector{files})
            if (const Document* file = open("env_file", one.text.empty() ? one["path"] : one))
                std::ranges::copy(file->variables(), std::back_inserter(service_.inherited));
        for (YamlNode volume : node["volumes"].children) {
            const std::string whole = volume.text + volume["target"].text;
            if (!contains_any(whole, {"server.properties", "/mnt/shared/config"})) continue;
            volume.text = volume.text.substr(0, volume.text.find(':')) + volume["source"].text;
            if (!whole.contains(".properties")) volume.text += "/server.properties";
            if (const Document* file = open("volumes", volume))
                service_.properties = file->all_entries();
        }
    }

    Reading& reading_;
    Container service_;
    YamlNode entrypoint_, command_;
};

}  // namespace

const YamlNode& compose_services(const YamlNode& root) {
    static const YamlNode none;
    // The first version of the format has its services at the top level.
    const YamlNode& services = root["services"].exists() ? root["services"] : root;
    const auto is_service = [](const YamlNode& node) {
        return !node["image"].text.empty() ||
               std::ranges::any_of(node.children, [](const YamlNode& part) {
                   return is_one_of(part.key, {"build", "environment", "env_file", "extends",
                                               "command", "deploy"});
               });
    };
    return std::ranges::any_of(services.children, is_service) ? services : none;
}

std::vector<Container> compose_containers(Reading& reading,
                                          const std::vector<const YamlNode*>& roots) {
    reading.file.kind = FileKind::compose;
    reading.placeholder_syntax = PlaceholderSyntax::compose;
    std::vector<ServiceMerger> mergers;
    std::map<std::string_view, std::size_t> positions;
    for (const YamlNode* root : roots) {
        const YamlNode& services = compose_services(*root);
        for (const YamlNode& node : services.children) {
            if (node.key.starts_with("x-") || node.type != YamlNode::Type::map) continue;
            const auto [position, is_new] = positions.try_emplace(node.key, mergers.size());
            if (is_new) mergers.emplace_back(reading);
            mergers[position->second].add(services, node);
        }
    }
    std::vector<Container> containers;
    containers.reserve(mergers.size());
    for (ServiceMerger& merger : mergers) containers.push_back(std::move(merger).finish());
    return containers;
}

bool read_compose(Reading& reading, const YamlNode& root) {
    if (!compose_services(root).exists()) return false;
    std::vector<std::string> others;
    for (const Container& other : read_containers(reading, compose_containers(reading, {&root})))
        others.push_back(other.name);
    if (reading.file.brokers.empty())
        reading.fail(0,
                     "no service in this Compose file is a Kafka broker. A broker has a Kafka "
                     "image, or a variable such as KAFKA_NODE_ID or KAFKA_CFG_LISTENERS. "
                     "Supported files:\n" +
                         supported_kinds());
    if (!others.empty())
        reading.assume(
            translations("These services are not brokers, and their variables are not read: {}.",
                         fmt::format("{}", fmt::join(others, ", "))));
    return true;
}

}  // namespace brokerscope::sim::config_files
