#include "sim/scenario/read/includes.h"

#include "core/base/shell_word.h"
#include "sim/scenario/config_files/config_file.h"
#include "sim/scenario/config_files/text.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/input/encoding.h"
#include "sim/scenario/input/input_file.h"
#include "sim/scenario/settings/setting_catalog.h"
#include "sim/scenario/settings/tool_output.h"
#include "sim/scenario/yaml/document_walk.h"
#include "sim/scenario/yaml/yaml_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>
#include <utility>

namespace brokerscope::sim::scenario {
namespace {

namespace files = config_files;
using core::ConfigRole;

constexpr std::string_view include_key = "include";
/// It accepts the Java names too.
constexpr std::string_view widest_profile = "librdkafka-2.0";

enum class Includer : std::uint8_t { cluster, broker, topic, producer, consumer };

std::optional<Includer> includer_at(DocumentPath path) {
    if (path.size() == 1 && path[0] == "cluster") return Includer::cluster;
    if (path.size() != 3) return std::nullopt;
    if (path[0] == "cluster" && path[1] == "brokers") return Includer::broker;
    if (path[0] == "cluster" && path[1] == "topics") return Includer::topic;
    if (path[0] == "clients" && path[2] == "producer") return Includer::producer;
    if (path[0] == "clients" && (path[2] == "consumer" || path[2] == "share-consumer"))
        return Includer::consumer;
    return std::nullopt;
}

Node empty_map(Place place) { return {Node::Kind::map, true, place, {}, {}, {}}; }

Node scalar_node(Place place, std::string text) {
    return {Node::Kind::scalar, false, place, std::move(text), {}, {}};
}

/// Kafka allows any text, and a scenario only lowercase letters, digits and dashes.
std::string rack_name(const std::string& rack) {
    std::string name = files::lowercase(rack);
    std::ranges::replace_if(
        name, [](const char& c) { return !files::is_alphanumeric({&c, 1}, ""); }, '-');
    return name.front() >= 'a' ? name : "rack-" + name;
}

/// Maps are merged, other values are replaced, and null removes a key.
void override_with(Node& base, Node own) {
    if (base.kind != Node::Kind::map || own.kind != Node::Kind::map) {
        base = std::move(own);
        return;
    }
    base.place = own.place;
    for (Entry& entry : own.entries) {
        if (Node* included = base.find(entry.key)) {
            Node merged = std::move(*included);
            base.remove(entry.key);
            if (entry.value.kind == Node::Kind::null) continue;
            override_with(merged, std::move(entry.value));
            entry.value = std::move(merged);
        }
        base.entries.push_back(std::move(entry));
    }
}

/// The map in `node` that has the key, at any depth.
Node* map_with(Node& node, std::string_view key) {
    if (node.find(key) != nullptr) return &node;
    for (Entry& entry : node.entries)
        if (Node* found = map_with(entry.value, key)) return found;
    return nullptr;
}

}  // namespace

/// Converts one file to the keys of the map that includes it.
class Includes::Reader {
public:
    /// `own` is that map, and `name` the value of its `include`.
    Reader(Includes& includes, Node& own, const Node& name)
        : includes_(includes), own_(own), name_(name) {}

    std::optional<Node> read(Includer includer, const std::string& owner) {
        if (name_.kind != Node::Kind::scalar || name_.scalar.empty())
            return fail("include: expected a file name, or a list of them");
        const std::string& scenario = includes_.sources_.front();

        const std::string path =
            (std::filesystem::path(scenario).parent_path() / name_.scalar).generic_string();
        auto file = includes_.snapshot_.empty()
                        ? files::read_config_file(path)
                        : files::parse_config_file(path, includes_.snapshot_);
        if (!file) return fail(file.error().substr(0, file.error().find('\n')));
        file_ = std::move(*file);
        const auto known = std::ranges::find(includes_.sources_, path);
        source_ = static_cast<std::int32_t>(known - includes_.sources_.begin());
        if (known == includes_.sources_.end()) includes_.sources_.push_back(path);
        if (!includes_.snapshot_.empty()) drop_unmodeled_settings();
        for (const std::string& key : file_.ignored) note_ignored(key);
        for (const files::Text& assumption : file_.assumptions)
            includes_.remarks.push_back({name_.place, "note: " + assumption.in("en")});
        for (const files::Unknown& unknown : file_.unknowns)
            includes_.remarks.push_back({name_.place, "note: " + unknown.why.in("en")});
        switch (includer) {
            case Includer::cluster: return cluster();
            case Includer::broker: return broker();
            case Includer::topic: return topic(owner);
            case Includer::producer: return client(ConfigRole::producer);
            case Includer::consumer: return client(ConfigRole::consumer);
        }
        return std::nullopt;
    }

private:
    std::nullopt_t fail(std::string message) {
        includes_.errors.push_back({name_.place, std::move(message)});
        return std::nullopt;
    }
    std::nullopt_t lacks(std::string_view what) {
        return fail(fmt::format("{} has no {}; it was read as a \"{}\" file", name_.scalar, what,
                                files::to_string(file_.kind)));
    }
    Place place_of(const files::Origin& origin) const {
        return {std::max(origin.line, 1), 1, source_};
    }
    void put(Node& map, std::string_view key, const files::Setting& setting) const {
        const Place place = place_of(setting.origin);
        map.put(key, place, scalar_node(place, setting.value));
    }
    Node config(const files::Settings& settings) const {
        Node map = empty_map(name_.place);
        for (const files::Setting& setting : settings) put(map, setting.name, setting);
        return map;
    }

    /// The file's reader names a key only as `line N` if it could be part of a secret. That
    /// includes a misspelling of a name without dots, which must not pass as having no bearing.
    void note_ignored(const std::string& key) {
        const auto number = key.starts_with("line ") ? parse_integer(key.substr(5)) : std::nullopt;
        if (!number) return includes_.ignored.push_back({name_.place, key});
        const Place place{static_cast<std::int32_t>(*number), 1, source_};
        std::istringstream lines(decode_text(read_input_file(file_.path).value_or("")));
        std::string line;
        for (std::int32_t i = 0; i < place.line; ++i) std::getline(lines, line);
        line.erase(0, line.find_first_not_of(" \t"));
        const std::string name = line.substr(0, line.find_first_of("=: \t\r"));
        if (const std::string hint = did_you_mean(name, {"acks", "partitioner", "retries"});
            !hint.empty())
            includes_.errors.push_back(
                {place, fmt::format("unknown producer setting \"{}\"{}", name, hint)});
        else if (is_known_setting(ConfigRole::broker, name) ||
                 is_known_setting(ConfigRole::consumer, name))
            includes_.ignored.push_back({name_.place, name});
        else
            includes_.remarks.push_back(
                {place, "note: ignoring this line, which sets no known setting"});
    }

    /// True if the scenario sets or removes the key itself.
    bool is_overridden(const std::string& key) {
        Node* map = map_with(own_, key);
        if (map != nullptr && map->find(key)->kind == Node::Kind::null) map->remove(key);
        return map != nullptr;
    }

    /// A setting that is missing from the run would give a verdict on another configuration.
    void check_placeholders(ConfigRole role) {
        using Kind = SettingClass::Kind;
        for (const files::Placeholder& one : file_.placeholders) {
            const Kind kind = classify_setting(role, widest_profile, one.setting, "${}").kind;
            if (kind == Kind::no_bearing && role == ConfigRole::broker && !one.filled &&
                !is_overridden(one.setting))
                includes_.unfilled.push_back({place_of(one.origin), one.setting});
            if (kind != Kind::modeled && kind != Kind::not_modeled) continue;
            if (one.filled)
                includes_.remarks.push_back(
                    {place_of(one.origin), fmt::format("note: {} has the default of ${{{}}}",
                                                       one.setting, one.variable)});
            else if (!is_overridden(one.setting))
                includes_.errors.push_back(
                    {place_of(one.origin),
                     fmt::format("{} depends on ${{{}}}, which has no default; set it in the "
                                 "scenario",
                                 one.setting, one.variable)});
        }
    }

    /// A snapshot that is opened directly has no scenario in which the user could remove them.
    void drop_unmodeled_settings() {
        std::set<std::string> names;
        const auto drop = [&](ConfigRole role, files::Settings& settings) {
            std::erase_if(settings, [&](const files::Setting& one) {
                if (classify_setting(role, "", one.name, one.value).kind !=
                    SettingClass::Kind::not_modeled)
                    return false;
                if (names.insert(one.name).second)
                    includes_.remarks.push_back(
                        {place_of(one.origin),
                         "note: running without " + one.name + ", which is not modeled"});
                return true;
            });
        };
        for (files::Broker& broker : file_.brokers) drop(ConfigRole::broker, broker.settings);
        for (files::Topic& topic : file_.topics) drop(ConfigRole::topic, topic.settings);
    }

    void check_unmodeled_keys() {
        for (const std::string& key : file_.not_modeled)
            if (!is_overridden(key))
                fail(
                    fmt::format("{0} sets {1}, which is not modeled yet; to run without it, add "
                                "\"{1}: null\" next to \"include\"",
                                name_.scalar, key));
    }

    std::optional<Node> client(ConfigRole role) {
        const bool produces = role == ConfigRole::producer;
        const std::optional<files::Client>& client = produces ? file_.producer : file_.consumer;
        if (!client) return lacks(fmt::format("{} settings", core::to_string(role)));
        check_placeholders(role);
        check_unmodeled_keys();
        const ConfigRole other = produces ? ConfigRole::consumer : ConfigRole::producer;
        Node map = empty_map(name_.place);
        for (const files::Setting& setting : client->settings) {
            // A real client ignores the other client's settings too.
            const bool is_for_other =
                !is_known_setting(role, setting.name) && is_known_setting(other, setting.name);
            if (is_for_other || classify_setting(role, widest_profile, setting.name, "").name ==
                                    "bootstrap.servers")
                includes_.ignored.push_back({name_.place, setting.name});
            else
                put(map, setting.name, setting);
        }
        if (!produces && !file_.listener.empty())
            includes_.remarks.push_back(
                {name_.place,
                 "note: Spring's listener settings are not included; the client's "
                 "\"process\" and \"instances\" set its ack-mode and concurrency"});
        return map;
    }

    Node topic_keys(const files::Topic& topic) const {
        Node map = empty_map(name_.place);
        if (topic.partitions) put(map, "partitions", *topic.partitions);
        if (topic.replication_factor) put(map, "replication.factor", *topic.replication_factor);
        map.put("config", name_.place, config(topic.settings));
        if (file_.kind != files::FileKind::snapshot || topic.replicas.empty()) return map;
        // A scenario's partitions all have the same number of replicas.
        const std::size_t count = std::ranges::min(topic.replicas, {}, std::ranges::size).size();
        Node all{Node::Kind::sequence, true, name_.place, {}, {}, {}};
        for (const std::vector<std::int32_t>& ids : topic.replicas) {
            Node list{Node::Kind::sequence, true, name_.place, {}, {}, {}};
            for (std::size_t i = 0; i < count; ++i)
                list.items.push_back(scalar_node(name_.place, std::to_string(ids[i])));
            all.items.push_back(std::move(list));
        }
        map.put("replicas", name_.place, std::move(all));
        return map;
    }

    std::optional<Node> topic(const std::string& name) {
        auto found = std::ranges::find(file_.topics, name, &files::Topic::name);
        if (file_.topics.size() == 1) found = file_.topics.begin();
        if (found == file_.topics.end()) return lacks(fmt::format("topic \"{}\"", name));
        check_placeholders(ConfigRole::topic);
        return topic_keys(*found);
    }

    Node broker_keys(const files::Broker& broker, const files::Settings& settings) const {
        Node map = empty_map(name_.place);
        if (broker.id)
            map.put("id", name_.place, scalar_node(name_.place, std::to_string(*broker.id)));
        if (!broker.rack.empty())
            map.put("rack", name_.place, scalar_node(name_.place, rack_name(broker.rack)));
        map.put("config", name_.place, config(settings));
        return map;
    }

    std::optional<Node> broker() {
        if (file_.brokers.size() != 1) return lacks("settings for exactly one broker");
        check_placeholders(ConfigRole::broker);
        return broker_keys(file_.brokers.front(), file_.brokers.front().settings);
    }

    bool is_shared(const files::Setting& setting) const {
        return std::ranges::all_of(file_.brokers, [&](const files::Broker& broker) {
            const files::Setting* same = files::find_setting(broker.settings, setting.name);
            return broker.is_unread || (same != nullptr && same->value == setting.value);
        });
    }

    Node broker_list() const {
        Node list{Node::Kind::sequence, true, name_.place, {}, {}, {}};
        const bool have_ids = std::ranges::all_of(
            file_.brokers, [](const files::Broker& broker) { return broker.id.has_value(); });
        for (files::Broker broker : file_.brokers) {
            if (!have_ids) broker.id = static_cast<std::int32_t>(list.items.size()) + 1;
            std::erase_if(broker.settings,
                          [&](const files::Setting& one) { return is_shared(one); });
            list.items.push_back(broker_keys(broker, broker.settings));
        }
        return list;
    }

    /// Dedicated controllers do not see the brokers' values of the settings that they decide.
    Node controller_config() {
        Node map = empty_map(name_.place);
        const files::Settings& own = file_.controller_nodes.back().settings;
        for (const char* name : {"min.insync.replicas", "default.replication.factor",
                                 "unclean.leader.election.enable"}) {
            if (const Node* all = own_.find("config"); all != nullptr && all->find(name) != nullptr)
                continue;
            const files::Setting* set = files::find_setting(own, name);
            put(map, name,
                set != nullptr
                    ? *set
                    : files::Setting{
                          name,
                          std::string(core::find_config(ConfigRole::broker, name)->default_text)});
        }
        return map;
    }

    std::optional<Node> cluster() {
        if (file_.brokers.empty() && file_.topics.empty()) return lacks("brokers or topics");
        check_placeholders(ConfigRole::broker);
        check_unmodeled_keys();
        Node shared = empty_map(name_.place);
        for (const files::Broker& node : file_.controller_nodes)
            override_with(shared, config(node.settings));
        for (const files::Broker& broker : file_.brokers)
            for (const files::Setting& setting : broker.settings)
                if (is_shared(setting)) put(shared, setting.name, setting);
        Node topics = empty_map(name_.place);
        for (const files::Topic& topic : file_.topics) {
            if (!topic.name.starts_with("__"))
                topics.put(topic.name, name_.place, topic_keys(topic));
            else if (topic.name == "__consumer_offsets" && topic.replication_factor)
                put(shared, "offsets.topic.replication.factor", *topic.replication_factor);
        }
        Node map = empty_map(name_.place);
        if (file_.whole_cluster && !file_.brokers.empty())
            map.put("brokers", name_.place, broker_list());
        map.put("config", name_.place, std::move(shared));
        map.put("topics", name_.place, std::move(topics));
        if (file_.kind == files::FileKind::snapshot && !file_.versions.empty())
            put(map, "version", file_.versions.front());
        if (!file_.controller_nodes.empty() && own_.find("controllers") == nullptr)
            map.put("controller.config", name_.place, controller_config());
        return map;
    }

    Includes& includes_;
    Node& own_;
    const Node& name_;
    files::ConfigFile file_;
    std::int32_t source_ = 0;
};

bool Includes::expand(Node& node, std::vector<std::string> path) {
    bool found = false;
    walk_document(node, std::move(path), [&](Node& own, DocumentPath at) {
        const std::optional<Includer> includer = includer_at(at);
        const Node* written = includer ? own.find(include_key) : nullptr;
        if (!includer || written == nullptr) return;
        found = true;
        const std::vector<Node> names =
            written->kind == Node::Kind::sequence ? written->items : std::vector{*written};
        own.remove(include_key);
        Node merged = empty_map(own.place);
        for (const Node& name : names)
            if (auto included = Reader(*this, own, name).read(*includer, at.back()))
                override_with(merged, std::move(*included));
        override_with(merged, std::move(own));
        own = std::move(merged);
    });
    return found;
}

std::optional<std::string> Includes::scenario_around(std::string_view bytes) {
    if (!bytes.substr(0, 100).contains("\"brokerscope_snapshot\"")) return std::nullopt;
    snapshot_ = bytes;
    const std::string& path = sources_.front();
    std::string text = fmt::format(
        "scenario: snapshot\ntitle: A copy of a live cluster\nexpect: {{}}\ncluster: {{include: "
        "{}}}\n",
        yaml_scalar(path.substr(path.rfind('/') + 1)));
    const auto file = files::parse_config_file(path, bytes).value_or(files::ConfigFile{});
    const auto first = std::ranges::find_if(
        file.topics, [](const files::Topic& topic) { return !topic.name.starts_with('_'); });
    if (first == file.topics.end()) return text + "clients: {}";
    return text + fmt::format(R"(clients:
  producer: {{send: {{topic: {0}, count: 60, every: 1s, key: "key-{{n}}"}}}}
  consumer:
    consumer: {{group.id: app, auto.offset.reset: earliest}}
    subscribe: [{0}]
    process: {{commit: after}})",
                              yaml_scalar(first->name));
}

std::optional<std::string> mistaken_config_file(std::string_view path, std::string_view bytes) {
    const std::string text = "\n" + decode_text(bytes);
    for (const std::string_view key : {"\nscenario", "\"scenario\"", "\ncluster:", "\nclients:"})
        if (text.contains(key)) return std::nullopt;
    const bool is_audited = files::parse_config_file(path, bytes).has_value();
    if (auto output = mistaken_tool_output(path, text, is_audited)) return output;
    if (!is_audited) return std::nullopt;
    return fmt::format(
        "this is a Kafka configuration file, not a scenario; check it with `brokerscope audit {}`, "
        "or name it in a scenario's \"include\"",
        core::shell_word(path));
}

}  // namespace brokerscope::sim::scenario
