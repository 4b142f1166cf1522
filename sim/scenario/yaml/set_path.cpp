#include "sim/scenario/yaml/set_path.h"

#include "core/base/strings.h"
#include "sim/scenario/format/validate.h"
#include "sim/scenario/settings/setting_catalog.h"
#include "sim/scenario/settings/setting_hints.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>
#include <vector>

namespace brokerscope::sim::scenario {

std::optional<std::vector<std::string>> split_path(std::string_view path) {
    std::vector<std::string> parts;
    std::size_t i = 0;
    for (;;) {
        std::string part;
        if (i < path.size() && path[i] == '"') {
            const std::size_t end = path.find('"', i + 1);
            if (end == std::string_view::npos) return std::nullopt;
            part = path.substr(i + 1, end - i - 1);
            i = end + 1;
        } else {
            const std::size_t end = std::min(path.find_first_of(".\"", i), path.size());
            part = path.substr(i, end - i);
            i = end;
        }
        if (part.empty()) return std::nullopt;
        parts.push_back(std::move(part));
        if (i == path.size()) return parts;
        if (path[i] != '.') return std::nullopt;
        ++i;
    }
}

namespace {

/// Walks a path through the format and the document side by side.
class Walk {
public:
    Walk(Place place, Diagnostics& diagnostics) : place_(place), diagnostics_(diagnostics) {}

    /// The shape of `part` under `shape`, where the document has `node` (nothing: not in the file).
    /// nullptr and a diagnostic if there is none. `rest`: the path from `part` on.
    const Shape* step(const Shape& shape, const Node* node, const std::string& part,
                      const std::string& rest) {
        const bool is_list = node != nullptr && node->kind == Node::Kind::sequence;
        if (is_list && shape.item != nullptr) return item(*shape.item, *node, part);
        if (node != nullptr && node->kind != Node::Kind::map)
            return fail(
                fmt::format("cannot set a key inside {}: the value before \"{}\" is not a map; set "
                            "the whole value instead",
                            shape.what, part));
        if (!shape.takes_map()) {
            if (shape.item != nullptr && parse_integer(part))
                return fail(
                    fmt::format("there is no item {}: the file does not have this list; set the "
                                "whole list instead",
                                part));
            return fail(fmt::format("{} has no key \"{}\"", shape.what, part));
        }
        if (const Key* key = shape.key(part)) {
            if (!key->pending) return key->shape;
            return fail(fmt::format("{} is not modeled yet; remove it", part));
        }
        if (const auto role = settings_of(shape.names)) {
            if (is_known_setting(*role, part)) return &any_shape;
            if (!is_known_setting(*role, rest)) return fail(unknown_setting(*role, rest));
            return fail(fmt::format("unknown {} setting \"{}\"{}", core::to_string(*role), part,
                                    quote_hint(part, rest, {rest})));
        }
        if (shape.own_names != Form::none || shape.names == Names::languages ||
            shape.names == Names::apis || shape.names == Names::metrics)
            return shape.value;
        if (shape.names != Names::none) return &fields_shape();
        std::vector<std::string_view> names;
        for (const Key& key : shape.keys) names.push_back(key.name);
        return fail(unknown_key(part, shape) + quote_hint(part, rest, names));
    }

    std::nullptr_t fail(std::string message) {
        diagnostics_.add(place_, std::move(message));
        return nullptr;
    }

private:
    /// Below an event or a filter: names that validation judges in place.
    static const Shape& fields_shape() {
        static constexpr Shape fields{.what = "a map of fields",
                                      .scalar = Form::any,
                                      .item = &any_shape,
                                      .own_names = Form::any,
                                      .value = &any_shape};
        return fields;
    }

    const Shape* item(const Shape& shape, const Node& list, const std::string& part) {
        const auto index = parse_integer(part);
        if (!index)
            return fail(
                fmt::format("\"{}\" is not a list index; list items are numbered from 0", part));
        if (*index < 0 || *index >= static_cast<std::int64_t>(list.items.size()))
            return fail(fmt::format(
                "there is no item {}: the list's length is {}, and numbering starts at 0", part,
                list.items.size()));
        return &shape;
    }

    /// A key with dots that was written without quotes falls into pieces.
    static std::string quote_hint(const std::string& part, const std::string& rest,
                                  const std::vector<std::string_view>& names) {
        std::string_view meant;
        for (const std::string_view name : names)
            if (name == rest || (meant.empty() && name.starts_with(part + "."))) meant = name;
        return meant.empty()
                   ? std::string()
                   : fmt::format(" (a name that contains dots needs double quotes: \"{}\")", meant);
    }

    Place place_;
    Diagnostics& diagnostics_;
};

Node* child_of(Node& node, const std::string& part) {
    if (node.kind == Node::Kind::map) return node.find(part);
    if (node.kind == Node::Kind::sequence)
        return &node.items[static_cast<std::size_t>(*parse_integer(part))];
    return nullptr;
}

/// Where a word stands for a map that the path goes through, as `hdd` does for `{like: hdd}`, makes
/// it that map. Likewise, makes a list of a single item that the path names as item 0.
void unfold_words(Node& document, const std::vector<std::string>& parts) {
    const Shape* shape = &scenario_shape;
    Node* node = &document;
    for (const std::string& part : parts) {
        if (node->kind == Node::Kind::scalar && !shape->word_key.empty()) {
            Node map;
            map.kind = Node::Kind::map;
            map.place = node->place;
            map.put(shape->word_key, node->place, *node);
            *node = std::move(map);
        }
        if (node->kind == Node::Kind::map && part == "0" && shape->item != nullptr &&
            shape->value == nullptr) {
            Node list;
            list.kind = Node::Kind::sequence;
            list.place = node->place;
            list.items.push_back(std::move(*node));
            *node = std::move(list);
        }
        if (node->kind == Node::Kind::sequence) {
            const auto at = parse_integer(part);
            if (!at || *at < 0 || std::cmp_greater_equal(*at, node->items.size())) return;
        }
        const Key* key = shape->key(part);
        shape = node->kind == Node::Kind::sequence ? shape->item
                : key != nullptr                   ? key->shape
                                                   : shape->value;
        node = child_of(*node, part);
        if (node == nullptr || shape == nullptr) return;
    }
}

bool path_exists(const Node& document, const std::vector<std::string>& parts, Walk& walk) {
    const Shape* shape = &scenario_shape;
    const Node* node = &document;
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const std::string& part = parts[i];
        shape = walk.step(
            *shape, node, part,
            fmt::format("{}", fmt::join(parts.begin() + std::ptrdiff_t(i), parts.end(), ".")));
        if (shape == nullptr) return false;
        if (node == nullptr) continue;
        node = node->kind == Node::Kind::sequence
                   ? &node->items[static_cast<std::size_t>(*parse_integer(part))]
                   : node->find(part);
    }
    return true;
}

void remove_child(Node& parent, const std::string& part) {
    if (parent.kind == Node::Kind::map) parent.remove(part);
    if (parent.kind == Node::Kind::sequence)
        parent.items.erase(parent.items.begin() +
                           static_cast<std::ptrdiff_t>(*parse_integer(part)));
}

}  // namespace

bool set_value(Node& document, std::string_view path, Place place, Node value,
               Diagnostics& diagnostics) {
    Walk walk(place, diagnostics);
    const auto parts = split_path(path);
    if (!parts) {
        walk.fail(
            fmt::format("\"{}\" is not a path such as clients.shop.send.count or "
                        "clients.shop.producer.\"linger.ms\"",
                        path));
        return false;
    }
    unfold_words(document, *parts);
    if (!path_exists(document, *parts, walk)) return false;
    Node* node = &document;
    for (std::size_t i = 0; i + 1 < parts->size(); ++i) {
        Node* child = child_of(*node, (*parts)[i]);
        if (child == nullptr) {
            if (value.kind == Node::Kind::null) return true;  // nothing there to remove
            Node map;
            map.kind = Node::Kind::map;
            map.place = place;
            child = &node->put((*parts)[i], place, std::move(map));
        }
        node = child;
    }
    const std::string& last = parts->back();
    if (value.kind == Node::Kind::null)
        remove_child(*node, last);
    else if (Node* old = child_of(*node, last))
        *old = std::move(value);
    else
        node->put(last, place, std::move(value));
    return true;
}

std::optional<std::string> doubt_about(const Node& document, std::string_view path) {
    const auto parts = split_path(path);
    const Shape* shape = &scenario_shape;
    const Node* node = &document;
    for (std::size_t i = 0; parts && i + 1 < parts->size(); ++i) {
        const std::string& part = (*parts)[i];
        if (node == nullptr || node->kind != Node::Kind::map) return std::nullopt;
        const Key* key = shape->key(part);
        if (key == nullptr && shape->own_names == Form::none) return std::nullopt;
        if (key == nullptr && node->find(part) == nullptr) {
            std::vector<std::string_view> known;
            for (const Entry& entry : node->entries) known.push_back(entry.key);
            const std::string_view what = shape->value->what;
            return fmt::format("there is no {} \"{}\"{}", what.substr(what.find(' ') + 1), part,
                               did_you_mean(part, known));
        }
        shape = key == nullptr ? shape->value : key->shape;
        node = node->find(part);
    }
    return std::nullopt;
}

std::optional<Setting> parse_setting(std::string_view text, std::int32_t source,
                                     Diagnostics& diagnostics) {
    const Place start{1, 1, source};
    bool in_quotes = false;
    std::size_t equals = 0;
    while (equals < text.size() && (in_quotes || text[equals] != '=')) {
        if (text[equals] == '"') in_quotes = !in_quotes;
        ++equals;
    }
    if (equals == text.size()) {
        diagnostics.add(start, fmt::format("\"{}\" is not of the form PATH=VALUE", text));
        return std::nullopt;
    }
    // Spaces for the path: columns in messages then count from the start of the whole.
    const std::string padded = std::string(equals + 1, ' ').append(text.substr(equals + 1));
    auto value = parse_document(padded, source, diagnostics, true);
    if (!value) return std::nullopt;
    // A command line has no comments, so `Order #1` is one text.
    if (value->kind == Node::Kind::scalar && value->plain && text.substr(equals).contains(" #"))
        value->scalar = core::trim(text.substr(equals + 1));
    return Setting{std::string(text.substr(0, equals)), start, std::move(*value)};
}

}  // namespace brokerscope::sim::scenario
