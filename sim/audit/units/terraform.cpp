// Topics and MSK clusters in Terraform: literals, variables, locals and plans.
#include "sim/audit/units/project.h"
#include "sim/scenario/config_files/secret_names.h"
#include "sim/scenario/config_files/stated_version.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {

namespace {

using TerraformFiles = std::vector<const Document*>;

/// A nested block, which a plan writes as a list of one.
YamlNode nested(const YamlNode& node) {
    return node.type == YamlNode::Type::list && !node.children.empty() ? node.children.front()
                                                                       : node;
}

/// The files of one folder, with one set of variables; or one plan.
class Module {
public:
    Module(Project& project, const Document& main) : project_(project), main_(main) {}

    void add_file(const Document& file) {
        for (const YamlNode& block : file.root().children) {
            if (block.key == "resource" || block.key == "module") resources_.push_back(block);
            if (block.key == "variable" && block["default"].exists())
                values_.try_emplace("var." + block.text, &block["default"]);
            if (block.key == "locals")
                for (const YamlNode& local : block.children) values_["local." + local.key] = &local;
            if (file.name.ends_with(".tfvars")) values_["var." + block.key] = &block;
        }
    }

    void add_plan(const YamlNode& module, const YamlNode& changes) {
        for (const YamlNode& resource : module["resources"].children) {
            if (resource["mode"].text == "data") continue;
            YamlNode& values = resources_.emplace_back(resource["values"]);
            values.text = resource["type"].text + "." + resource["name"].text;
            // A plan omits the values that are known only after apply.
            for (const YamlNode& change : changes.children)
                if (change["address"].text == resource["address"].text &&
                    values["config"].exists() &&
                    !change["change"]["after_unknown"]["config"].children.empty())
                    values.children.push_back(
                        {YamlNode::Type::scalar, "config", "${…}", values.line, {}, values.file});
        }
        for (const YamlNode& child : module["child_modules"].children) add_plan(child, changes);
    }

    /// A caller passes this variable, so its default does not count.
    void forget(const std::string& variable) { values_.erase("var." + variable); }

    void read(const std::string& name) {
        Reading topics = start(), others = start();
        for (const YamlNode& resource : resources_) {
            const std::string_view type = split(resource.text, '.').front();
            if (resource["count"].text == "0") continue;
            if (resource.key == "module") {
                reject_remote(resource);
                if (!resource["source"].text.starts_with('.'))
                    note_decisive_below(others, resource, resource.text);
            } else if (type == "kafka_topic" || type == "confluent_kafka_topic") {
                read_topic(topics, resource, type != "kafka_topic");
            } else if (type == "aws_msk_cluster") {
                Reading cluster = start();
                read_msk(cluster, resource);
                project_.finish(std::move(cluster), name + ":" + resource.text);
            } else if (type.ends_with("kafka_topic") || type == "aws_msk_topic" ||
                       (type == "helm_release" && resource["chart"].text.ends_with("kafka")) ||
                       (type == "aws_msk_configuration" && of_type("aws_msk_cluster.").empty())) {
                project_.reject(
                    resource.entry(""), std::string(type),
                    translations("this {} is not supported; audit the live cluster", type));
            } else if (type != "aws_msk_configuration") {
                note_decisive_below(others, resource, resource.text);
            }
        }
        project_.finish(std::move(topics), name);
        project_.finish(std::move(others), name);
    }

private:
    Reading start() const {
        Reading reading = project_.start(main_, FileKind::terraform);
        for (const auto& [name, node] : values_)
            if (node->type == YamlNode::Type::scalar && !is_secret_name(name))
                reading.options.variables.emplace(name, node->text);
        return reading;
    }

    /// Follows a reference to a map, a list or a text of several lines.
    YamlNode resolved(const YamlNode& node, int depth = 0) const {
        if (!node.text.starts_with("${") || depth > 10) return node;
        const auto found = values_.find(node.text.substr(2, node.text.size() - 3));
        return found == values_.end() ? node : resolved(*found->second, depth + 1);
    }

    std::vector<const YamlNode*> of_type(std::string_view prefix) const {
        std::vector<const YamlNode*> found;
        for (const YamlNode& resource : resources_)
            if (resource.text.starts_with(prefix)) found.push_back(&resource);
        return found;
    }

    static void computed(Reading& reading, const std::string& key, const YamlNode& at) {
        reading.unknown(
            key, at.entry(key),
            translations("{} is computed; audit the output of terraform show -json", key));
    }

    static std::optional<Setting> count(Reading& reading, const char* name,
                                        const YamlNode& resource, const std::string& key) {
        const YamlNode& at = resource[key].exists() ? resource[key] : resource;
        return reading.take_count(
            name,
            {"resource." + key, resource[key].exists() ? at.text : "${…}", at.line, at.file, key});
    }

    void reject_remote(const YamlNode& module) {
        const std::string& source = module["source"].text;
        if (!source.starts_with('.') &&
            contains_any(source,
                         {"msk-kafka-cluster", "msk-apache-kafka", "kafka-topic", "kafka_topic"}))
            project_.reject(
                module.entry(""), "module",
                translations(
                    "a remote module is not read; audit the output of terraform show -json"));
    }

    void read_topic(Reading& reading, const YamlNode& resource, bool is_confluent) const {
        reading.topic = interpolate(resource[is_confluent ? "topic_name" : "name"].text,
                                    PlaceholderSyntax::kafka, reading.options.variables)
                            .value.value_or("");
        if (!is_topic_name(reading.topic)) reading.topic = resource.text;
        Topic topic{.name = reading.topic,
                    .partitions = count(reading, "partitions", resource,
                                        is_confluent ? "partitions_count" : "partitions"),
                    .block = reading.block_at(resource.entry(""), "config")};
        if (is_confluent) {  // "Configuration Reference for Topics in Confluent Cloud"
            topic.replication_factor = {"replication.factor", "3", {topic.block.file}};
            topic.settings = {{"min.insync.replicas", "2", {topic.block.file}}};
        } else if (resource["replication_factor"].text != "-1") {
            topic.replication_factor =
                count(reading, "replication.factor", resource, "replication_factor");
        }
        const YamlNode config = resolved(resource["config"]);
        if (config.type == YamlNode::Type::scalar) computed(reading, "config", config);
        for (const Entry& entry : flatten(config))
            if (!entry.value.empty()) reading.add(topic.settings, entry.key, entry);
        reading.file.topics.push_back(std::move(topic));
    }

    /// Returns where a new setting belongs.
    YamlNode read_msk_properties(Reading& reading, const YamlNode& cluster,
                                 Settings& settings) const {
        const YamlNode info = nested(cluster["configuration_info"]);
        std::vector<const YamlNode*> found = of_type("aws_msk_configuration.");
        if (info.type != YamlNode::Type::map) {
            if (std::ranges::count(cluster.children, "configuration_info", &YamlNode::text) > 0)
                computed(reading, "config", cluster);
            else if (!found.empty())
                reading.warn(
                    translations("aws_msk_configuration has no effect, because the cluster has no "
                                 "configuration_info."));
            return cluster;
        }
        const std::string arn = resolved(info["arn"]).text;
        std::erase_if(found, [&](const YamlNode* one) {
            return arn != "${" + one->text + ".arn}" && arn != (*one)["arn"].text;
        });
        YamlNode text = found.size() == 1 ? resolved((*found.front())["server_properties"]) : info;
        if (text.text.empty()) computed(reading, "config", text);
        for (const Entry& entry : project_.embed(text, "server.properties").all_entries()) {
            if (entry.key.contains('{'))
                computed(reading, "config", text);
            else
                reading.add(settings, entry.key, entry);
        }
        return text;
    }

    /// The defaults are from "Default Amazon MSK configuration" in the MSK Developer Guide.
    void read_msk(Reading& reading, const YamlNode& cluster) const {
        const YamlNode nodes = nested(cluster["broker_node_group_info"]);
        const auto stated = count(reading, "replicas", cluster, "number_of_broker_nodes");
        const std::int32_t brokers =
            std::min(stated ? to_count(stated->value).value_or(3) : 3, 1000);
        const std::size_t subnets = resolved(nodes["client_subnets"]).children.size();
        // The brokers are a multiple of the zones, of which there are two or three.
        const bool has_two_zones = subnets == 2 || brokers % 3 != 0;
        const bool is_clean = resolved(cluster["storage_mode"]).text == "TIERED" ||
                              resolved(nodes["instance_type"]).text.starts_with("express.");
        const Origin origin{std::string(cluster.file)};
        Settings settings{
            {"default.replication.factor", has_two_zones ? "2" : "3", origin},
            {"min.insync.replicas", has_two_zones ? "1" : "2", origin},
            {"unclean.leader.election.enable", is_clean ? "false" : "true", origin},
            {"offsets.topic.replication.factor", std::to_string(std::min(brokers, 3)), origin}};
        const YamlNode place = read_msk_properties(reading, cluster, settings);
        if (!reading.file.unknowns.empty()) drop_defaults(settings);
        const auto is_default = [](const Setting& one) {
            return one.origin.line == 0 &&
                   is_one_of(one.name, {"default.replication.factor", "min.insync.replicas"});
        };
        if (subnets < 2 && brokers % 6 == 0 && std::ranges::any_of(settings, is_default))
            computed(reading, "client_subnets", cluster);
        const YamlNode version = resolved(cluster["kafka_version"]);
        reading.note_version(leading_version(version.text), version.entry(""));
        for (std::int32_t i = 0; i < brokers; ++i) {
            reading.add_node(settings, std::to_string(i),
                             reading.block_at(place.entry(""), "server_properties"));
            if (!reading.file.brokers.empty())
                reading.file.brokers.back().rack =
                    fmt::format("zone-{}", 1 + (i % (has_two_zones ? 2 : 3)));
        }
        reading.file.whole_cluster = true;
    }

    Project& project_;
    const Document& main_;
    std::vector<YamlNode> resources_;
    std::map<std::string, const YamlNode*> values_;
};

bool is_chosen_with_var_file(const Document& file) {
    return file.name.ends_with(".tfvars") && file.name != "terraform.tfvars" &&
           !file.name.ends_with(".auto.tfvars");
}

void read_folder(Project& project, const std::string& folder, const TerraformFiles& files,
                 const TerraformFiles& variants, const std::set<std::string>& passed) {
    for (const Document* variant : variants.empty() ? TerraformFiles{nullptr} : variants) {
        Module module(project, *files.front());
        if (const Document* values = project.open(folder + "terraform.tfvars"))
            module.add_file(*values);
        for (const Document* file : files)
            if (file->name != "terraform.tfvars") module.add_file(*file);
        if (variant != nullptr) module.add_file(*variant);
        for (const std::string& variable : passed) module.forget(variable);
        module.read(project.name_of(folder, "cluster") +
                    (variant != nullptr ? ":" + variant->name : ""));
    }
}

}  // namespace

void resolve_terraform(Project& project) {
    std::map<std::string, TerraformFiles> folders, variants;
    std::map<std::string, std::set<std::string>> passed;
    TerraformFiles var_files;
    const auto is_terraform = [](const Document& document) {
        return document.syntax == Document::Syntax::hcl ||
               document.root()["terraform_version"].exists();
    };
    for (const auto& [group, documents] : project.claim_if(is_terraform))
        for (const Document* document : documents) {
            const YamlNode& root = document->root();
            if (document->syntax != Document::Syntax::hcl) {
                Module plan(project, *document);
                plan.add_plan(root[root["planned_values"].exists() ? "planned_values" : "values"]
                                  ["root_module"],
                              root["resource_changes"]);
                plan.read(project.name_of(document->path, ""));
                continue;
            }
            (is_chosen_with_var_file(*document) ? var_files : folders[folder_of(document->path)])
                .push_back(document);
            for (const YamlNode& block : root.children)
                if (block.key == "module")
                    for (const YamlNode& argument : block.children)
                        passed[path_from(document->path, block["source"].text + "/.")].insert(
                            argument.key);
        }
    // Such files are often in a subfolder, as env/prod.tfvars is.
    for (const Document* file : var_files) {
        std::string folder = folder_of(file->path);
        while (!folder.empty() && !folders.contains(folder))
            folder = folder_of(folder.substr(0, folder.size() - 1));
        variants[folder].push_back(file);
    }
    for (const auto& [folder, files] : folders)
        read_folder(project, folder, files, variants[folder], passed[path_from(folder, ".")]);
}

}  // namespace brokerscope::sim::config_files
