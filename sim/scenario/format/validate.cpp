#include "sim/scenario/format/validate.h"

#include "core/base/api_key.h"
#include "core/base/utf8.h"
#include "sim/scenario/input/punctuation.h"
#include "sim/scenario/metric_names.h"
#include "sim/scenario/settings/setting_catalog.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

namespace brokerscope::sim::scenario {
namespace {

std::string shorten(std::string_view text) {
    return core::count_characters(text) <= 60
               ? std::string(text)
               : std::string(core::first_characters(text, 57)) + "...";
}

/// `"abc"`, `a list`: what somebody wrote, for "found …".
std::string show(const Node& node) {
    switch (node.kind) {
        case Node::Kind::null: return "nothing";
        case Node::Kind::scalar: return fmt::format("\"{}\"", shorten(node.scalar));
        case Node::Kind::sequence: return "a list";
        case Node::Kind::map: return "a map";
    }
    UNREACHABLE("a kind that is none");
}

/// "an entry of send, or a list of them" without its second half.
std::string_view first_of(std::string_view what) { return what.substr(0, what.find(", or ")); }

std::string expected(const Shape& shape) {
    if (shape.takes_map() || shape.item != nullptr) return std::string(shape.what);
    if (shape.words.empty()) return std::string(describe(shape.scalar));
    if (shape.words.size() > 12) return std::string(shape.what);
    const std::string words = fmt::format("{}", fmt::join(shape.words, ", "));
    if (shape.scalar != Form::none) return fmt::format("{} or {}", words, describe(shape.scalar));
    return fmt::format("{}{}", shape.words.size() > 1 ? "one of " : "", words);
}

bool is_api(std::string_view text) { return core::api_key_from(text).has_value(); }

/// Built once: every condition on an API is checked against it.
const std::vector<std::string_view>& api_names() {
    static const std::vector<std::string_view> all = [] {
        std::vector<std::string_view> names;
        for (std::int16_t number = 0; number <= 1000; ++number) {
            const std::string_view name = core::to_string(static_cast<core::ApiKey>(number));
            if (is_api(name)) names.push_back(name);
        }
        return names;
    }();
    return all;
}

class Validator {
public:
    explicit Validator(Diagnostics& diagnostics) : diagnostics_(diagnostics) {}

    void check(const Node& node, const Shape& shape) {
        if (diagnostics_.full()) return;
        if (node.kind == Node::Kind::null && shape.may_be_null) return;
        if (node.kind == Node::Kind::scalar && shape.takes_scalar()) return scalar(node, shape);
        if (node.kind == Node::Kind::sequence && shape.item != nullptr) return list(node, shape);
        if (node.kind == Node::Kind::map && shape.takes_map()) return map(node, shape);
        has_read_all_ = false;
        if (node.kind == Node::Kind::map && shape.pending_map)
            return add(node, fmt::format("{} as a map is not modeled yet; write a single value",
                                         shape.what));
        // `value: {n}`: to YAML a map.
        if (node.kind == Node::Kind::map && node.entries.size() == 1 &&
            node.entries.front().value.kind == Node::Kind::null && shape.takes_scalar())
            return add(node,
                       fmt::format("a value that contains brackets needs quotes: write \"{{{}}}\"",
                                   shorten(node.entries.front().key)));
        if (shape.scalar == Form::text_with_n && (!node.entries.empty() || !node.items.empty()))
            return add(node, fmt::format("expected {}, found {}: put JSON in single quotes, as in "
                                         "'{{\"id\": {{n}}}}'",
                                         shape.what, show(node)));
        add(node, fmt::format("expected {}, found {}{}", expected(shape), show(node),
                              foreign_sign_hint(node.scalar)));
    }

    bool has_read_all() const { return has_read_all_; }

private:
    void add(const Node& node, std::string message) {
        diagnostics_.add(node.place, std::move(message));
    }

    void scalar(const Node& node, const Shape& shape) {
        if (std::ranges::find(shape.words, node.scalar) != shape.words.end()) return;
        if (std::ranges::find(shape.pending_words, node.scalar) != shape.pending_words.end())
            return add(
                node, fmt::format("{}: {} is not modeled yet; supported values: {}",
                                  first_of(shape.what), node.scalar, fmt::join(shape.words, ", ")));
        if (shape.scalar == Form::none) {
            has_read_all_ = has_read_all_ && !shape.takes_map();
            const std::vector<std::string_view> words(shape.words.begin(), shape.words.end());
            // A long list says less than the nearest name.
            if (words.size() > 12)
                return add(node, fmt::format("\"{}\" is not {}{}", shorten(node.scalar), shape.what,
                                             did_you_mean(node.scalar, words)));
            const std::string wanted =
                shape.keys.empty() ? expected(shape)
                                   : fmt::format("{} or a map", fmt::join(shape.words, ", "));
            return add(node,
                       fmt::format("{}: expected {}, found \"{}\"{}", first_of(shape.what), wanted,
                                   shorten(node.scalar), did_you_mean(node.scalar, words)));
        }
        if (const auto fault = find_fault(node.scalar, shape.scalar))
            return add(node, *fault + (std::ranges::find(shape.words, "off") != shape.words.end()
                                           ? "; write \"off\" to disable it"
                                           : ""));
        if (shape.scalar == Form::integer) bounds(node, shape);
    }

    void bounds(const Node& node, const Shape& shape) {
        const std::int64_t number = parse_integer(node.scalar).value_or(0);
        if (number >= shape.least && number <= shape.most) return;
        const std::string range = shape.most == INT64_MAX
                                      ? fmt::format("at least {}", shape.least)
                                      : fmt::format("{} to {}", shape.least, shape.most);
        add(node, fmt::format("{}: expected {}, found {}", first_of(shape.what), range, number));
    }

    void list(const Node& node, const Shape& shape) {
        if (node.items.size() < shape.items_least || node.items.size() > shape.items_most) {
            const std::string range = shape.items_least == shape.items_most
                                          ? fmt::format("{}", shape.items_least)
                                      : node.items.size() < shape.items_least
                                          ? fmt::format("at least {}", shape.items_least)
                                          : fmt::format("at most {}", shape.items_most);
            add(node, fmt::format("{}: expected a list of length {}, found {}", shape.what, range,
                                  node.items.size()));
        }
        for (const Node& item : node.items) check(item, *shape.item);
    }

    void map(const Node& node, const Shape& shape) {
        std::vector<const Entry*> others;  // no key of ours: events, settings, names of the file
        std::size_t found = 0;
        for (const Entry& entry : node.entries) {
            const Key* key = shape.key(entry.key);
            if (key == nullptr) {
                others.push_back(&entry);
            } else if (key->pending) {
                diagnostics_.add(entry.place,
                                 fmt::format("{} is not modeled yet; remove it", key->name));
                ++found;
            } else {
                check(entry.value, *key->shape);
                ++found;
            }
        }
        const bool takes_event = shape.names == Names::event || shape.names == Names::maybe_event;
        if (shape.names == Names::event || (takes_event && !others.empty()))
            event(node, others, shape);
        for (const Entry* entry : others) {
            if (takes_event || diagnostics_.full()) break;
            if (shape.own_names != Form::none)
                own_name(*entry, shape);
            else
                foreign_name(*entry, shape);
        }
        // An unknown key may be the missing one, misspelled.
        const bool has_unknown_key =
            !others.empty() && shape.names == Names::none && shape.own_names == Form::none;
        has_read_all_ = has_read_all_ && !has_unknown_key;
        if (has_unknown_key) return;
        for (const Key& key : shape.keys)
            if (key.required && node.find(key.name) == nullptr)
                add(node, fmt::format("{} needs \"{}\"", first_of(shape.what), key.name));
        if (shape.exactly_one && found + others.size() != 1)
            add(node, fmt::format("{}: expected exactly one, found {}", shape.what,
                                  found + others.size()));
    }

    void own_name(const Entry& entry, const Shape& shape) {
        if (const auto fault = find_fault(entry.key, shape.own_names))
            diagnostics_.add(entry.place, *fault);
        check(entry.value, *shape.value);
    }

    void foreign_name(const Entry& entry, const Shape& shape) {
        if (const auto role = settings_of(shape.names)) return setting(entry, *role);
        switch (shape.names) {
            case Names::message_fields: return condition(entry, *event_kind("message.sent"));
            case Names::apis:
                if (!is_api(entry.key))
                    diagnostics_.add(entry.place,
                                     fmt::format("unknown API \"{}\"{}", entry.key,
                                                 did_you_mean(entry.key, api_names())));
                return check(entry.value, *shape.value);
            case Names::languages:
                if (entry.key.size() != 2 || !is_id(entry.key))
                    diagnostics_.add(entry.place,
                                     fmt::format("\"{}\" is not a language such as en or zh",
                                                 shorten(entry.key)));
                return check(entry.value, *shape.value);
            case Names::metrics:
                if (const auto fault = find_metric_fault(entry.key))
                    diagnostics_.add(entry.place, *fault);
                return check(entry.value, *shape.value);
            case Names::set_paths: return;  // judged where they are applied
            default: diagnostics_.add(entry.place, unknown_key(entry.key, shape));
        }
    }

    void setting(const Entry& entry, core::ConfigRole role) {
        if (entry.value.kind != Node::Kind::scalar)
            return add(entry.value,
                       fmt::format("expected a single value for {}, found {}{}", entry.key,
                                   show(entry.value), foreign_sign_hint(entry.key)));
        const auto value = normalize_setting(role, entry.key, entry.value.scalar);
        if (value) return;
        const core::ConfigKey* key = core::find_config(role, entry.key);
        diagnostics_.add(key != nullptr && key->modelled ? entry.value.place : entry.place,
                         value.error());
    }

    void event(const Node& node, const std::vector<const Entry*>& others, const Shape& shape) {
        if (others.size() != 1)
            add(node, fmt::format("expected exactly one event, found {}", others.size()));
        for (const Entry* entry : others) {
            if (diagnostics_.full()) return;
            const EventKind* kind = event_kind(entry->key);
            if (kind == nullptr) {
                std::vector<std::string_view> known = event_kind_names();
                for (const Key& key : shape.keys) known.push_back(key.name);
                diagnostics_.add(entry->place,
                                 is_event_of_the_future(entry->key)
                                     ? fmt::format("{} is not modeled yet; remove it", entry->key)
                                     : fmt::format("unknown event \"{}\"{}", shorten(entry->key),
                                                   did_you_mean(entry->key, known)));
            } else if (entry->value.kind != Node::Kind::map) {
                add(entry->value, fmt::format("expected a map of fields of {}, found {}",
                                              kind->name, show(entry->value)));
            } else {
                for (const Entry& field : entry->value.entries) condition(field, *kind);
            }
        }
    }

    /// One condition on a field, or on what an event holds.
    void condition(const Entry& entry, const EventKind& kind) {
        if (entry.key == "record" && kind.holds_record) return check(entry.value, record_shape);
        if (entry.key == "offset" && kind.holds_offset) return check(entry.value, integer_shape);
        if (entry.key == "node" && kind.has_node) return check(entry.value, nodes_shape);
        const EventField* field = kind.field(entry.key);
        if (field == nullptr) {
            diagnostics_.add(entry.place,
                             fmt::format("{} has no field \"{}\"{}", kind.name, shorten(entry.key),
                                         did_you_mean(entry.key, condition_names(kind))));
            return;
        }
        static constexpr std::array<std::string_view, 1> none = {"none"};
        switch (field->type) {
            case FieldType::integer: return check(entry.value, integer_shape);
            case FieldType::boolean: return check(entry.value, boolean_shape);
            case FieldType::partition: return check(entry.value, partition_shape);
            case FieldType::text: return check(entry.value, words_shape);
            case FieldType::node: return check(entry.value, nodes_shape);
            case FieldType::record: return check(entry.value, record_shape);
            case FieldType::broker: {
                Shape broker = nodes_shape;
                broker.words = none;
                return check(entry.value, broker);
            }
            case FieldType::word:
                return check(entry.value, Shape{.what = field->name, .words = field->words});
            case FieldType::api:
                return check(entry.value, Shape{.what = "a Kafka API", .words = api_names()});
            case FieldType::error:
                return check(entry.value, Shape{.what = "an error", .scalar = Form::error_code});
            case FieldType::unmatched:
                diagnostics_.add(
                    entry.place,
                    fmt::format("the field {} of {} cannot be used in a condition; remove it",
                                field->name, kind.name));
        }
    }

    Diagnostics& diagnostics_;
    bool has_read_all_ = true;
};

}  // namespace

bool validate(const Node& node, const Shape& shape, Diagnostics& diagnostics) {
    Validator validator(diagnostics);
    validator.check(node, shape);
    return validator.has_read_all();
}

std::optional<core::ConfigRole> settings_of(Names names) {
    switch (names) {
        case Names::broker_settings: return core::ConfigRole::broker;
        case Names::topic_settings: return core::ConfigRole::topic;
        case Names::producer_settings: return core::ConfigRole::producer;
        case Names::consumer_settings: return core::ConfigRole::consumer;
        default: return std::nullopt;
    }
}

namespace {

std::string_view synonym(std::string_view key, const Shape& shape) {
    using Synonym = std::pair<std::string_view, std::string_view>;
    static constexpr std::array<Synonym, 33> words = {{{"kill", "crash"},
                                                       {"restart", "crash"},
                                                       {"stop", "shutdown"},
                                                       {"terminate", "shutdown"},
                                                       {"boot", "start"},
                                                       {"drop", "lose"},
                                                       {"lost", "lose"},
                                                       {"freeze", "pause"},
                                                       {"suspend", "pause"},
                                                       {"gc", "pause"},
                                                       {"power-off", "power-loss"},
                                                       {"poweroff", "power-loss"},
                                                       {"reboot", "power-loss"},
                                                       {"disconnect", "isolate"},
                                                       {"split", "partition"},
                                                       {"error", "answer"},
                                                       {"repair", "heal"},
                                                       {"action", "do"},
                                                       {"time", "at"},
                                                       {"duration", "for"},
                                                       {"name", "scenario"},
                                                       {"name", "id"},
                                                       {"id", "scenario"},
                                                       {"id", "name"},
                                                       {"description", "summary"},
                                                       {"nodes", "brokers"},
                                                       {"replication", "replication.factor"},
                                                       {"messages", "count"},
                                                       {"records", "count"},
                                                       {"interval", "every"},
                                                       {"payload", "value"},
                                                       {"topics", "subscribe"},
                                                       {"settings", "config"}}};
    for (const auto& [written, meant] : words)
        if (written == key)
            if (const Key* known = shape.key(meant); known != nullptr && !known->pending)
                return meant;
    return {};
}

std::string_view meant_key(std::string_view key, const Shape& shape) {
    if (const std::string_view other = synonym(key, shape); !other.empty()) return other;
    std::vector<std::string_view> known;
    for (const Key& candidate : shape.keys) known.push_back(candidate.name);
    return nearest(key, known);
}

}  // namespace

std::string unknown_key(std::string_view key, const Shape& shape) {
    if (const std::string hint = foreign_sign_hint(key); !hint.empty())
        return fmt::format("unknown key \"{}\" in {}{}", shorten(key), first_of(shape.what), hint);
    for (const Key& inner : shape.keys)
        if (const auto role = inner.pending ? std::nullopt : settings_of(inner.shape->names);
            role && is_known_setting(*role, key))
            return fmt::format(
                "unknown key \"{}\" in {}: it is a {} setting, so it belongs in \"{}\"", key,
                first_of(shape.what), core::to_string(*role), inner.name);
    const std::string_view meant = meant_key(key, shape);
    const std::string question =
        meant.empty() ? std::string{} : fmt::format(", did you mean \"{}\"?", meant);
    if (!shape.exactly_one)
        return fmt::format("unknown key \"{}\" in {}{}", shorten(key), first_of(shape.what),
                           question);
    std::vector<std::string_view> known;
    for (const Key& candidate : shape.keys)
        if (!candidate.pending) known.push_back(candidate.name);
    return fmt::format("there is no action \"{}\"{} The actions are {}", shorten(key),
                       question.empty() ? "." : question, fmt::join(known, ", "));
}

std::vector<std::string_view> condition_names(const EventKind& kind) {
    std::vector<std::string_view> names;
    if (kind.has_node) names.push_back("node");
    if (kind.holds_record) names.push_back("record");
    if (kind.holds_offset) names.push_back("offset");
    for (const EventField& field : kind.fields)
        if (field.type != FieldType::unmatched &&
            std::ranges::find(names, field.name) == names.end())
            names.push_back(field.name);
    return names;
}

}  // namespace brokerscope::sim::scenario
