#include "sim/audit/units/frameworks.h"

#include "sim/scenario/config_files/spring.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {

namespace {

using core::ConfigRole;

/// What follows `prefix` in `key`, whatever their case and separators.
std::optional<std::string_view> after(std::string_view key, std::string_view prefix) {
    constexpr std::string_view separators = "._-[]\"";
    const auto skip = [&] {
        key.remove_prefix(std::min(key.find_first_not_of(separators), key.size()));
    };
    for (const char c : prefix) {
        if (separators.contains(c)) continue;
        skip();
        if (key.empty() || (key[0] | ' ') != (c | ' ')) return std::nullopt;
        key.remove_prefix(1);
    }
    if (!prefix.empty() && !key.empty() && !std::string_view(".[]\"").contains(key[0]))
        return std::nullopt;
    key.remove_prefix(std::min(key.find_first_not_of("]\""), key.size()));
    key.remove_prefix(std::min(key.find_first_not_of(".["), key.size()));
    return key.substr(0, key.size() - (key.ends_with(']') ? 1 : 0));
}

std::string expanded(std::string_view pattern, std::string_view root, std::string_view name = {}) {
    std::string key;
    for (const char& c : pattern)
        key += c == '~' ? root : c == '*' ? name : std::string_view(&c, 1);
    return key;
}

bool has_prefix(const Entries& entries, std::string_view prefix) {
    return std::ranges::any_of(
        entries, [&](const Entry& entry) { return after(entry.key, prefix).has_value(); });
}

/// Cloud Stream has the same bindings for all of its binders.
bool has_other_binder(const Entries& entries) {
    if (has_prefix(entries, "spring.cloud.stream.kafka.streams"))
        return !has_prefix(entries, "spring.cloud.stream.kafka.binder");
    std::string text;
    for (const Entry& entry : entries) text += entry.key + entry.value;
    return !text.contains("kafka") && contains_any(text, {"rabbit", "rocketmq", "pulsar", "solace",
                                                          "kinesis", "pubsub", "servicebus"});
}

std::optional<std::string_view> root_in(const Framework& framework, const Entries& entries) {
    for (const Framework::Root& root : framework.roots)
        if (std::ranges::all_of(tokens(root.needs),
                                [&](std::string_view need) {
                                    return has_prefix(entries, expanded(need, root.prefix));
                                }) &&
            !(framework.kind == FileKind::cloud_stream && has_other_binder(entries)))
            return root.prefix;
    return std::nullopt;
}

class FrameworkClients {
public:
    FrameworkClients(Project& project, const Document& main, const Entries& entries)
        : entries_(entries),
          blank_(project.start(main, FileKind::spring)),
          spring_(blank_),
          is_used_(entries.size()) {
        use_properties(blank_, entries);
        spring_ = blank_;
        bind_spring(spring_, entries);
        std::erase(spring_.file.not_modeled, "spring.kafka.streams");
    }

    std::vector<NamedReading> read() && {
        for (const Framework& framework : frameworks())
            if (const auto root = root_in(framework, entries_)) add(framework, *root);
        // Next to another framework, an address alone does not show a KafkaTemplate or a listener.
        if (clients_.empty() ? has_prefix(entries_, "spring.kafka")
                             : has_prefix(entries_, "spring.kafka.producer") ||
                                   has_prefix(entries_, "spring.kafka.consumer"))
            clients_.push_back({"", spring_});
        if (clients_.empty()) clients_.push_back({"", blank_});
        if (clients_.size() == 1) clients_.front().suffix.clear();
        for (std::size_t i = 0; i < entries_.size(); ++i)
            if (!is_used_[i] && !is_known_to_spring(entries_[i]) &&
                !decisive_setting(entries_[i].key, false).empty() && !is_referred_to(entries_[i]))
                for (NamedReading& client : clients_) note_if_decisive(client.reading, entries_[i]);
        return std::move(clients_);
    }

private:
    /// Applications also put keys of their own below `spring.kafka`.
    bool is_known_to_spring(const Entry& entry) const {
        const auto is_about_it = [&](const Text& warning) {
            return warning.in("en").starts_with(entry.key + " ");
        };
        return is_kafka_property(entry) &&
               (std::ranges::count(spring_.file.ignored, entry.spelling()) == 0 ||
                std::ranges::any_of(spring_.file.warnings, is_about_it));
    }

    bool is_referred_to(const Entry& entry) const {
        return std::ranges::any_of(entries_, [&](const Entry& other) {
            return &other != &entry &&
                   contains_any(other.value, {"${" + entry.key, "${" + entry.spelling()});
        });
    }

    std::set<std::string> names_of(const ClientRules& rules) const {
        std::set<std::string> names;
        for (const std::string_view list : tokens(rules.lists))
            for (const Entry& entry : entries_) {
                const std::string_view rest = after(entry.key, expanded(list, root_)).value_or("");
                if (rest.empty() ||
                    (entry.is_variable && std::ranges::any_of(names, [&](const std::string& name) {
                         return after(rest, name).has_value();
                     })))
                    continue;
                names.emplace(
                    rest.substr(0, rest.starts_with('"') ? rest.find('"', 1) + 1 : rest.find('.')));
            }
        std::erase_if(names, [&](const std::string& name) {
            return std::ranges::any_of(tokens(rules.other_role), [&](std::string_view word) {
                return ("." + dotted_words(name) + ".").contains(fmt::format(".{}.", word));
            });
        });
        return names;
    }

    void add(const Framework& framework, std::string_view root) {
        root_ = root;
        std::set<std::string> producers = names_of(framework.producer),
                              consumers = names_of(framework.consumer);
        if (producers.empty() && consumers.empty()) producers = consumers = {"default"};
        const bool is_pair = producers.size() <= 1 && consumers.size() <= 1;
        Reading reading = blank_;
        const auto finish = [&](std::string_view name) {
            reading.file.kind = framework.kind;
            if (reading.file.consumer) reading.file.skips_records = framework.skips_records;
            if (reading.file.has_clients()) clients_.push_back({fmt::format("/{}", name), reading});
            reading = blank_;
        };
        for (const std::string& name : producers) {
            reading.file.producer = client(reading, ConfigRole::producer, framework.producer, name);
            if (!is_pair) finish(name);
        }
        for (const std::string& name : consumers) {
            reading.file.consumer = client(reading, ConfigRole::consumer, framework.consumer, name);
            if (!is_pair) finish(name);
        }
        finish(to_string(framework.kind));
    }

    /// The entry with the layer's key, if its value is one that the layer is about.
    const Entry* entry_for(const Layer& layer, const std::string& key) {
        for (std::size_t i = entries_.size(); i-- > 0;) {
            if (after(entries_[i].key, key) != "") continue;
            is_used_[i] = true;
            const auto value = interpolate(trim(entries_[i].value), PlaceholderSyntax::spring,
                                           blank_.options.variables)
                                   .value;
            if (layer.when.empty()) return &entries_[i];
            // An unknown value never removes a client or adds a guarantee.
            if (!value) return layer.kind == Layer::Kind::unmodeled ? &entries_[i] : nullptr;
            const bool is_listed = std::ranges::count(tokens(layer.when), lowercase(*value)) > 0;
            return is_listed != layer.when.starts_with('!') ? &entries_[i] : nullptr;
        }
        return nullptr;
    }

    static void set(Reading& reading, Client& client, std::string_view name, const Entry& from,
                    std::string_view value) {
        reading.add(client.settings, name,
                    {std::string(name), std::string(value), from.line, from.file, from.spelling(),
                     false, from.leaf});
    }

    void add_below(Reading& reading, Client& client, ConfigRole role, const std::string& prefix) {
        // Only a connector has overrides.
        if (client.block.prefix.empty() || !prefix.ends_with("override.") ||
            has_prefix(entries_, expanded("~connector.class", root_)))
            client.block.prefix = prefix;
        // JSON has no dotted paths, so a connector's key goes into the object.
        if (root_ == "config." && client.block.prefix.starts_with(root_)) {
            client.block.prefix.erase(0, root_.size());
            client.block.section = "config";
        }
        for (std::size_t i = 0; i < entries_.size(); ++i) {
            const auto name = after(entries_[i].key, prefix);
            if (!name || core::find_config(role, *name) == nullptr) continue;
            is_used_[i] = true;
            set(reading, client, *name, entries_[i], entries_[i].value);
        }
    }

    std::optional<Client> client(Reading& reading, ConfigRole role, const ClientRules& rules,
                                 const std::string& name) {
        if (rules.layers.empty()) return std::nullopt;
        auto first = std::ranges::find_if(entries_, [&](const Entry& entry) {
            return after(entry.key, root_) && entry.key.contains(name);
        });
        if (first == entries_.end())
            first = std::ranges::find_if(entries_, [&](const Entry& entry) {
                return after(entry.key, root_) || entry.key.contains("kafka");
            });
        Client client{.block =
                          reading.block_at(first != entries_.end() ? *first : Entry{.line = 1})};
        for (const Layer& layer : rules.layers) {
            using enum Layer::Kind;
            const std::string key = expanded(layer.key, root_, name);
            if (layer.kind == fixed) {
                put(client.settings,
                    {std::string(layer.setting), std::string(layer.value), {client.block.file}});
            } else if (layer.kind == prefix) {
                if (name != "default" || !layer.key.contains('*') || has_prefix(entries_, key))
                    add_below(reading, client, role, key);
            } else if (layer.kind == spring) {
                const ConfigFile& boot = spring_.file;
                const Client own = (role == ConfigRole::producer ? boot.producer : boot.consumer)
                                       .value_or(Client{});
                for (const Setting& setting : own.settings)
                    if (setting.name != "transactional.id") put(client.settings, setting);
                std::ranges::copy(boot.placeholders, std::back_inserter(reading.file.placeholders));
            } else if (const Entry* entry = entry_for(layer, key)) {
                if (layer.kind == absent) return std::nullopt;
                if (layer.kind == alias)
                    set(reading, client, layer.setting, *entry,
                        layer.value.empty() ? entry->value : layer.value);
                else
                    reading.file.unknowns.push_back(
                        {.key = entry->spelling(),
                         .origin = reading.origin_of(*entry),
                         .why = translations("this value of {} is not modeled", entry->spelling()),
                         .is_unmodeled = true});
            }
        }
        return client;
    }

    const Entries& entries_;
    Reading blank_, spring_;
    std::vector<bool> is_used_;
    std::string_view root_;
    std::vector<NamedReading> clients_;
};

}  // namespace

std::vector<NamedReading> read_clients(Project& project, const Document& main,
                                       const Entries& entries) {
    return FrameworkClients(project, main, entries).read();
}

bool has_framework(const Entries& entries) {
    return std::ranges::any_of(entries, is_kafka_property) ||
           std::ranges::any_of(frameworks(), [&](const Framework& one) {
               return root_in(one, entries).has_value();
           });
}

}  // namespace brokerscope::sim::config_files
