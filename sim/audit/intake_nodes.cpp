// Resolves each of the brokers' settings on the role that reads it.
#include "sim/audit/intake.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/settings/role_settings.h"

namespace brokerscope::sim::audit {

namespace {

/// Of two values of a setting, the one that protects records less.
bool is_less_safe(std::string_view name, const std::string& value, const std::string& other) {
    if (name == "unclean.leader.election.enable") return value == "true" && other != "true";
    const auto number = scenario::parse_integer(value);
    const auto other_number = scenario::parse_integer(other);
    if (name == "log.flush.interval.messages") return number > other_number;
    return (name == "min.insync.replicas" || name.ends_with("replication.factor")) &&
           number < other_number;
}

struct NodeSettings {
    const config_files::Broker* node;
    SetupPart settings;
};

/// The least safe value among the nodes that read the setting.
void merge_setting(IntakeBuilder& builder, const std::vector<NodeSettings>& nodes,
                   const std::string& name) {
    Setup& setup = builder.result.setup;
    const auto reads = [&](const NodeSettings& one) {
        return is_read_by(*one.node, name, setup.release);
    };
    const bool has_reader = std::ranges::any_of(nodes, reads);
    const std::string usual(core::find_config(ConfigRole::broker, name)->default_text);
    std::optional<SetupValue> merged;
    bool is_unset_somewhere = false;
    for (const NodeSettings& one : nodes) {
        if (has_reader && !reads(one)) continue;
        const auto own = one.settings.values.find(name);
        if (own == one.settings.values.end())
            is_unset_somewhere = true;
        else if (!merged || is_less_safe(name, own->second.value, merged->value))
            merged = own->second;
    }
    if (merged && !(is_unset_somewhere && is_less_safe(name, usual, merged->value)))
        setup.broker.values.emplace(name, *merged);
    const std::string value = setup.broker.get(name);
    for (const NodeSettings& one : nodes) {
        const auto own = one.settings.values.find(name);
        if (own == one.settings.values.end() || own->second.value == value) continue;
        if (has_reader && !reads(one))
            return builder.result.warnings.push_back(
                builder.say("{}: {} has no effect on this role; the cluster uses {}",
                            place_of(own->second.origin), name, value));
        builder.assume(
            builder.say("the nodes' settings differ; all are simulated with {}={}", name, value));
    }
}

}  // namespace

bool is_read_by(const config_files::Broker& node, std::string_view name, core::Release release) {
    const config_files::Setting* roles = config_files::find_setting(node.settings, "process.roles");
    const scenario::ReadBy reader = scenario::role_reading(name, core::Fixes{}.in(release));
    return roles == nullptr || reader == scenario::ReadBy::both ||
           roles->value.contains(reader == scenario::ReadBy::brokers ? "broker" : "controller");
}

void take_in_nodes(IntakeBuilder& builder) {
    SetupPart& merged = builder.result.setup.broker;
    std::vector<NodeSettings> nodes;
    std::set<std::string> names;
    for (const ConfigFile& file : builder.files)
        for (const auto* list : {&file.brokers, &file.controller_nodes})
            for (const config_files::Broker& node : *list) {
                if (merged.file == nullptr) merged.file = &file;
                if (node.is_unread) continue;
                nodes.push_back({&node});
                builder.add(nodes.back().settings, file, node.settings);
                for (const auto& [name, value] : nodes.back().settings.values) names.insert(name);
            }
    for (const std::string& name : names) merge_setting(builder, nodes, name);
}

}  // namespace brokerscope::sim::audit
