#include "sim/scenario/settings/pasted_settings.h"

#include "sim/scenario/format/validate.h"
#include "sim/scenario/settings/librdkafka_settings.h"
#include "sim/scenario/settings/setting_catalog.h"
#include "sim/scenario/settings/settings.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

namespace brokerscope::sim::scenario {
namespace {

class SettingSorter {
public:
    SettingSorter(const Node& document, Diagnostics& diagnostics) : diagnostics_(diagnostics) {
        const Node* cluster = document.find("cluster");
        const Node* brokers = cluster == nullptr ? nullptr : cluster->find("brokers");
        if (brokers == nullptr) return;
        for (const Node& broker : brokers->items)
            if (const Node* id = broker.find("id")) broker_names_.push_back(id->scalar);
    }

    void walk(Node& node, const Shape& shape, std::string profile) {
        if (shape.item != nullptr)
            for (Node& item : node.items) walk(item, *shape.item, profile);
        if (node.kind != Node::Kind::map) return;
        if (const Node* left = node.find("include"); left != nullptr && shape.key("include")) {
            diagnostics_.add(left->place,
                             "\"include\" cannot be set alone; set the whole map that contains it, "
                             "as in clients.shop.producer={include: FILE}");
            node.remove("include");
        }
        if (const auto role = settings_of(shape.names)) return sort(node, *role, profile);
        if (const Node* own = node.find("profile"); own != nullptr && shape.key("producer"))
            profile = own->scalar;
        for (Entry& entry : node.entries) {
            if (const Key* key = shape.key(entry.key))
                walk(entry.value, *key->shape, profile);
            else if (shape.own_names != Form::none)
                walk(entry.value, *shape.value, profile);
        }
    }

    std::vector<IgnoredSetting> ignored;

private:
    void sort(Node& map, core::ConfigRole role, std::string_view profile) {
        std::set<std::string> limits;
        for (Entry& entry : std::exchange(map.entries, {})) {
            if (diagnostics_.full()) return;
            const std::string name = modeled_name(entry, role, profile);
            if (name.empty() || !normalize(entry, role, profile)) continue;
            const LibrdkafkaAlias* alias = find_librdkafka_alias(role, entry.key);
            if (alias != nullptr && alias->is_second_limit) limits.insert(name);
            // Of two aliases the later one applies, as in librdkafka.
            const Node* earlier = map.find(name);
            if (earlier == nullptr || !limits.contains(name) ||
                parse_integer(entry.value.scalar) < parse_integer(earlier->scalar))
                map.put(name, entry.place, std::move(entry.value));
        }
    }

    /// Empty if the setting is not modeled.
    std::string modeled_name(const Entry& entry, core::ConfigRole role, std::string_view profile) {
        using Kind = SettingClass::Kind;
        const bool is_nested = !entry.value.items.empty() || !entry.value.entries.empty();
        const std::string value = is_nested ? "a list, or a map" : entry.value.scalar;
        SettingClass found = classify_setting(role, profile, entry.key, value);
        if (found.kind == Kind::modeled ||
            (found.name == "bootstrap.servers" && (is_nested || names_own_broker(value))))
            return std::move(found.name);
        if (found.kind == Kind::no_bearing)
            ignored.push_back({entry.place, entry.key, role});
        else
            diagnostics_.add(entry.place, std::move(found.message));
        return {};
    }

    bool names_own_broker(const std::string& servers) const {
        std::string list = "," + servers + ",";
        std::erase(list, ' ');
        return std::ranges::any_of(broker_names_, [&](const std::string& name) {
            return list.contains("," + name + ",") || list.contains("," + name + ":");
        });
    }

    bool normalize(Entry& entry, core::ConfigRole role, std::string_view profile) {
        if (entry.value.kind != Node::Kind::scalar) return true;  // `validate` reports it
        auto value = normalize_setting(role, profile, entry.key, entry.value.scalar);
        if (!value) {
            diagnostics_.add(entry.value.place, std::move(value.error()));
            return false;
        }
        entry.value.scalar = std::move(*value);
        return true;
    }

    Diagnostics& diagnostics_;
    std::vector<std::string> broker_names_;
};

/// With several controllers, `process.roles: broker,controller` means `controllers: {combined: N}`.
/// With one it is ignored, because it is often pasted from a development broker.
void translate_process_roles(Node& document) {
    Node* const cluster = document.find("cluster");
    Node* const config = cluster != nullptr ? cluster->find("config") : nullptr;
    const Node* const roles = config != nullptr ? config->find("process.roles") : nullptr;
    if (roles == nullptr || !roles->scalar.contains("broker") ||
        !roles->scalar.contains("controller"))
        return;
    Node* const controllers = cluster->find("controllers");
    if (controllers == nullptr || controllers->scalar == "1") return;
    if (controllers->kind == Node::Kind::scalar) {
        Node combined;
        combined.kind = Node::Kind::map;
        combined.place = controllers->place;
        combined.entries.push_back({"combined", controllers->place, *controllers});
        *controllers = std::move(combined);
    }
    std::erase_if(config->entries, [](const Entry& entry) { return entry.key == "process.roles"; });
}

}  // namespace

std::vector<IgnoredSetting> keep_modeled_settings(Node& document, const Shape& shape,
                                                  Diagnostics& diagnostics) {
    translate_process_roles(document);
    SettingSorter sorter(document, diagnostics);
    sorter.walk(document, shape, "");
    return std::move(sorter.ignored);
}

void note_ignored_settings(const std::vector<IgnoredSetting>& ignored, Diagnostics& diagnostics) {
    if (ignored.empty()) return;
    std::set<std::string_view> seen;
    std::vector<std::string_view> names;
    for (const IgnoredSetting& setting : ignored)
        if (seen.insert(setting.name).second) names.push_back(setting.name);
    diagnostics.remark(
        ignored.front().place,
        fmt::format("note: ignoring {} no bearing on delivery: {}",
                    names.size() == 1 ? "a setting that has"
                                      : fmt::format("{} settings that have", names.size()),
                    fmt::join(names, ", ")));
}

}  // namespace brokerscope::sim::scenario
