#include "sim/screen/document/settings_form.h"

#include "core/base/assert.h"
#include "sim/language/speech.h"
#include "sim/scenario/format/shape.h"
#include "sim/scenario/load.h"
#include "sim/scenario/settings/setting_catalog.h"
#include "sim/scenario/settings/settings.h"
#include "sim/scenario/write/writer.h"
#include "sim/scenario/yaml/set_path.h"
#include "sim/scenario/yaml/yaml_text.h"
#include "sim/screen/document/setting_meanings.h"
#include "sim/screen/document/text_edits.h"
#include "sim/screen/page/page.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

using core::ConfigRole;
using scenario::Node;
using scenario::Shape;

/// They decide most losses, duplicates and reorderings, so they are shown even if they are not set.
constexpr auto leading_settings = std::to_array<std::string_view>(
    {"seed", "brokers", "partitions", "replication.factor", "min.insync.replicas", "acks",
     "enable.idempotence", "auto.offset.reset", "commit"});

std::string below(const std::string& path, std::string_view key) {
    return fmt::format(fmt::runtime(key.contains('.') ? R"({}{}"{}")" : "{}{}{}"), path,
                       path.empty() ? "" : ".", key);
}

const Node* node_at(const Node& root, const std::string& path) {
    const Node* node = &root;
    for (const std::string& part : scenario::split_path(path).value_or(std::vector<std::string>{}))
        if (node != nullptr) node = node->find(part);
    return node == nullptr || node->kind == Node::Kind::null ? nullptr : node;
}

const Shape& shape_below(const Shape& shape, std::string_view key) {
    const scenario::Key* found = shape.key(key);
    ASSERT(found != nullptr, "the format has no such key");
    return *found->shape;
}

class FormBuilder {
public:
    FormBuilder(const RunDocument& document, const scenario::Scenario& story,
                std::string_view filter, std::string_view language, const PathFilter& offers)
        : story_(story), filter_(filter), offers_(offers), say_(language) {
        scenario::Diagnostics ignored({"", ""});
        const auto written = scenario::parse_document(document.text, 0, ignored);
        tree_ = written ? *written : scenario::parse_written_document(scenario::to_yaml(story));
        const Node* variant = written ? variant_in(*written, document.variant) : nullptr;
        if (const Node* set = variant != nullptr ? variant->find("set") : nullptr)
            for (const scenario::Entry& one : set->entries)
                set_value(tree_, one.key, one.place, one.value, ignored);
    }

    SettingsForm build() && {
        begin(say_("Cluster"));
        add_keys(scenario::cluster_shape, "cluster", {"brokers", "controllers", "version"});
        add_kafka(ConfigRole::broker, "cluster.config", story_.cluster.config, {});
        for (const scenario::Topic& topic : story_.cluster.topics) add_topic(topic);
        for (std::string last; const scenario::Client& client : story_.clients)
            if (std::exchange(last, client.family) != client.family) add_client(client);
        begin(say_("Run"));
        add_keys(scenario::scenario_shape, "", {"seed", "duration", "until", "expect"});
        std::erase_if(form_.sections, [](const SettingSection& one) { return one.fields.empty(); });
        return std::move(form_);
    }

private:
    void begin(std::string title, const std::string& path = {}) {
        form_.sections.push_back({std::move(title), path});
    }

    void add_topic(const scenario::Topic& topic) {
        const std::string path = below("cluster.topics", topic.name);
        begin(say_("Topic {}", topic.name), path);
        add_keys(*shape_below(scenario::cluster_shape, "topics").value, path,
                 {"partitions", "replication.factor", "replicas"});
        add_kafka(ConfigRole::topic, path + ".config", topic.config, {});
    }

    void add_client(const scenario::Client& client) {
        const Shape& shape = *scenario::client_list_shape.value;
        const std::string path = below("clients", client.family);
        begin(client.consumer ? say_("Consumer {}", client.family)
                              : say_("Producer {}", client.family),
              path);
        if (client.producer) {
            add_kafka(ConfigRole::producer, path + ".producer", client.producer->config,
                      client.profile);
            if (const Node* send = node_at(tree_, path + ".send");
                send != nullptr && send->kind == Node::Kind::map)
                add_keys(shape_below(shape, "send"), path + ".send",
                         {"topic", "count", "every", "key", "value"});
            else
                add_keys(shape, path, {"send"});
            add_keys(shape, path, {"on.failure", "on.restart"});
        }
        if (client.consumer) {
            add_kafka(ConfigRole::consumer,
                      path + (client.consumer->is_share ? ".share-consumer" : ".consumer"),
                      client.consumer->config, client.profile);
            add_keys(shape, path, {"subscribe", "assign"});
            add_keys(shape_below(shape, "process"), path + ".process",
                     {"commit", "takes", "effect", "threads", "on.error", "sink", "emit"});
        }
        add_keys(shape, path, {"instances", "profile", "start"});
    }

    /// Keys of the scenario format.
    void add_keys(const Shape& shape, const std::string& path,
                  std::initializer_list<std::string_view> names) {
        for (const std::string_view name : names) {
            const Shape& own = shape_below(shape, name);
            add({.name = std::string(name),
                 .path = below(path, name),
                 .fallback = std::string(shape.key(name)->fallback),
                 .meaning = meaning_of_key(name, say_.language()),
                 .choices = {own.words.begin(), own.words.end()}},
                true);
        }
    }

    /// What the brokers' settings say about a topic's setting; empty if nothing.
    std::string from_brokers(std::string_view name) const {
        const scenario::Settings& config = story_.cluster.config;
        if (const auto same = config.find(core::config_synonym(ConfigRole::broker, name));
            same != config.end())
            return same->second;
        // Another unit, such as hours, is clear only with its name.
        std::string others;
        for (const auto& [other, value] : config)
            if (core::config_synonym(ConfigRole::topic, other) == name)
                others += fmt::format("{}{}={}", others.empty() ? "" : ", ", other, value);
        return others;
    }

    void add_kafka(ConfigRole role, const std::string& path, const scenario::Settings& own,
                   std::string_view profile) {
        const bool is_client = role == ConfigRole::producer || role == ConfigRole::consumer;
        const scenario::Settings all = is_client ? scenario::with_defaults(role, profile, own)
                                                 : scenario::with_defaults(role, own);
        for (const core::ConfigKey& key : core::config_table(role)) {
            const std::vector<std::string_view> names =
                is_client ? scenario::setting_spellings(role, profile, key.name)
                          : std::vector{key.name};
            if (!key.modelled || names.empty()) continue;
            const auto written = std::ranges::find_if(names, [&](std::string_view name) {
                return node_at(tree_, below(path, name)) != nullptr;
            });
            const std::string name(written != names.end() ? *written : names.front());
            SettingField field{.name = name,
                               .path = below(path, name),
                               .meaning = meaning_of(role, key.name, say_.language())};
            const auto holds = all.find(key.name);
            const std::string inherited = role == ConfigRole::topic ? from_brokers(key.name) : "";
            if (!inherited.empty() && !own.contains(key.name))
                field.fallback = inherited;
            else if (holds != all.end() && written == names.end())
                field.fallback = holds->second;
            for (const auto word : std::views::split(key.choices, '|'))
                field.choices.emplace_back(word.begin(), word.end());
            if (key.type == core::ConfigType::boolean) field.choices = {"true", "false"};
            add(std::move(field), role != ConfigRole::broker);
        }
    }

    void add(SettingField field, bool may_lead) {
        if (offers_ && !offers_(field.path)) return;
        if (const Node* node = node_at(tree_, field.path))
            field.value =
                node->kind == Node::Kind::scalar && node->plain ? node->scalar : on_one_line(*node);
        SettingSection& section = form_.sections.back();
        const std::string words = section.title + ' ' + field.name + ' ' + field.meaning;
        const bool is_shown =
            filter_.empty() ? !field.value.empty() ||
                                  (may_lead && std::ranges::count(leading_settings, field.name) > 0)
                            : ui::has_words(words, filter_);
        if (!is_shown) return;
        if (++count_ > SettingsForm::fields_max)
            ++form_.omitted;
        else
            section.fields.push_back(std::move(field));
    }

    const scenario::Scenario& story_;
    std::string_view filter_;
    const PathFilter& offers_;
    Speech say_;
    Node tree_;
    SettingsForm form_;
    std::size_t count_ = 0;
};

}  // namespace

SettingsForm settings_form(const RunDocument& document, std::string_view filter,
                           std::string_view language, const PathFilter& offers) {
    const auto story =
        scenario::load(document.text, document.name(), {.variant = document.variant});
    return story ? FormBuilder(document, *story, filter, language, offers).build() : SettingsForm{};
}

std::expected<RunDocument, std::string> with_new_part(const RunDocument& document, NewPart part,
                                                      std::string name, std::string_view language) {
    const Speech say(language);
    const auto story =
        scenario::load(document.text, document.name(), {.variant = document.variant});
    if (!story) return std::unexpected(story.error().list().front().message);
    const auto is_taken = [&](const std::string& one) {
        return part == NewPart::topic
                   ? story->topic(one) != nullptr
                   : story->client(one) != nullptr ||
                         std::ranges::count(story->clients, one, &scenario::Client::family) > 0;
    };
    if (is_taken(name)) return std::unexpected(say("The name {} is taken.", name));
    constexpr std::array stems{"topic", "producer", "consumer"};
    for (int number = 1; name.empty() || is_taken(name); ++number)
        name = fmt::format("{}-{}", stems[std::to_underlying(part)], number);
    if (part == NewPart::topic)
        return with_setting(
            document, fmt::format("{}={{partitions: 1, replication.factor: {}}}",
                                  below("cluster.topics", name),
                                  std::min<std::size_t>(story->cluster.initial_brokers(), 3)));
    if (story->cluster.topics.empty()) return std::unexpected(say("Add a topic first."));
    const std::string topic = scenario::yaml_scalar(story->cluster.topics.back().name);
    const std::string path = below("clients", name);
    if (part == NewPart::producer)
        return with_setting(
            document,
            fmt::format("{}={{send: {{topic: {}, count: 10, every: 100ms}}}}", path, topic));
    return with_setting(document,
                        fmt::format("{}={{consumer: {{group.id: {}, auto.offset.reset: earliest}}, "
                                    "subscribe: [{}], process: {{takes: 1ms, commit: after}}}}",
                                    path, scenario::yaml_scalar(name), topic));
}

}  // namespace brokerscope::sim
