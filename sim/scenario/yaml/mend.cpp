#include "sim/scenario/yaml/mend.h"

#include "sim/scenario/event_fields.h"
#include "sim/scenario/format/shape.h"
#include "sim/scenario/format/validate.h"
#include "sim/scenario/settings/setting_catalog.h"
#include "sim/scenario/yaml/typing.h"
#include "sim/scenario/yaml/utf8.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

namespace brokerscope::sim::scenario {
namespace {

bool takes_event(const Shape& shape) {
    return shape.names == Names::event || shape.names == Names::maybe_event;
}

bool has_word(const Shape& shape, std::string_view word) {
    return std::ranges::find(shape.words, word) != shape.words.end();
}

/// Could a value that is written like this stand here?
bool accepts(const Shape& shape, const Node& node) {
    switch (node.kind) {
        case Node::Kind::null: return false;
        case Node::Kind::scalar: return shape.takes_scalar();
        case Node::Kind::sequence: return shape.item != nullptr;
        case Node::Kind::map: return shape.takes_map();
    }
    UNREACHABLE("a kind that is none");
}

bool has_setting(const Shape& shape, std::string_view name) {
    const auto role = settings_of(shape.names);
    return role && is_known_setting(*role, name);
}

/// Does a map of this shape have `name`, be it a key or a setting?
bool has_name(const Shape& shape, std::string_view name) {
    const Key* key = shape.key(name);
    return (key != nullptr && !key->pending) || has_setting(shape, name);
}

/// Are the names of such a map the format's alone?
bool is_closed(const Shape& shape) {
    return shape.own_names == Form::none && shape.names == Names::none && !shape.keys.empty();
}

Node map_at(Place place) {
    Node map;
    map.kind = Node::Kind::map;
    map.place = place;
    return map;
}

class Mender {
public:
    explicit Mender(Diagnostics& diagnostics) : diagnostics_(diagnostics) {}

    void value(Node& node, const Shape& shape) {
        if (diagnostics_.full()) return;
        if (node.kind == Node::Kind::scalar) scalar(node, shape);
        if (node.kind == Node::Kind::sequence && shape.item == nullptr && shape.takes_map())
            list_for_map(node, shape);
        if (node.kind == Node::Kind::map && shape.item != nullptr && !shape.takes_map())
            map_for_list(node, shape);
        if (node.kind == Node::Kind::sequence && shape.item != nullptr) {
            join_items(node);
            for (Node& item : node.items) value(item, *shape.item);
        }
        if (node.kind == Node::Kind::map && shape.takes_map()) map(node, shape);
    }

private:
    void add(Place place, std::string message) { diagnostics_.add(place, std::move(message)); }

    /// `until: leader.elected`, `cluster: brokers:3`, `reaches: leader.elected`.
    void scalar(Node& node, const Shape& shape) {
        if (takes_event(shape) && !has_word(shape, node.scalar) && event_kind(node.scalar)) {
            add(node.place,
                fmt::format("an event needs a map of fields, even an empty one: write {{{}: {{}}}}",
                            node.scalar));
            Node event = map_at(node.place);
            event.put(node.scalar, node.place, map_at(node.place));
            node = std::move(event);
        } else if (shape.exactly_one && !has_word(shape, node.scalar)) {
            add(node.place,
                shape.key(node.scalar) == nullptr
                    ? unknown_key(node.scalar, shape)
                    : fmt::format("\"{0}\" needs an argument: write {{{0}: ...}}", node.scalar));
            Node action = map_at(node.place);
            action.entries.push_back(stand_in(node.place));
            node = std::move(action);
        } else if (shape.takes_map() && !shape.takes_scalar()) {
            Entry entry{node.scalar, node.place, {}};
            if (!split(entry, shape)) return;
            Node map = map_at(node.place);
            map.entries.push_back(std::move(entry));
            node = std::move(map);
        } else if (shape.item != nullptr && !shape.takes_scalar() && !shape.takes_map() &&
                   shape.items_least <= 1 && accepts(*shape.item, node)) {
            add(node.place,
                fmt::format("expected {}, found \"{}\": write [{}]", shape.what,
                            first_characters(node.scalar, 60), first_characters(node.scalar, 60)));
            Node list;
            list.kind = Node::Kind::sequence;
            list.place = node.place;
            list.items.push_back(std::move(node));
            node = std::move(list);
        }
    }

    /// `crash:broker-1`, `brokers：3`: a key and its value, and no colon with a space between them.
    bool split(Entry& entry, const Shape& shape) {
        if (entry.value.kind != Node::Kind::null) return false;
        const std::string meant = as_meant(entry.key);
        const std::size_t colon = meant.find(':');
        if (colon == std::string::npos || !has_name(shape, meant.substr(0, colon))) return false;
        std::string text = meant.substr(colon + 1);
        text.erase(0, text.find_first_not_of(' '));
        add(entry.place,
            fmt::format("\"{}\" is read as one word: write \"{}: {}\", with a colon and a space",
                        first_characters(entry.key, 60), meant.substr(0, colon),
                        first_characters(text, 60)));
        entry.value = {text.empty() ? Node::Kind::null : Node::Kind::scalar,
                       true,
                       entry.place,
                       std::move(text),
                       {},
                       {}};
        entry.key = meant.substr(0, colon);
        return true;
    }

    /// `clients: [{shop: …}, {billing: …}]`, `topics: [orders]`, `topics: [{name: orders, …}]`.
    void list_for_map(Node& node, const Shape& shape) {
        Node map = map_at(node.place);
        for (const Node& item : node.items) {
            if (item.kind == Node::Kind::scalar && shape.own_names != Form::none) {
                map.put(item.scalar, item.place, map_at(item.place));
                continue;
            }
            if (item.kind != Node::Kind::map) return;
            if (shape.own_names == Form::none || item.entries.size() == 1) {
                for (const Entry& entry : item.entries)
                    map.put(entry.key, entry.place, entry.value);
                continue;
            }
            const auto name = std::ranges::find_if(item.entries, [](const Entry& entry) {
                return entry.value.kind == Node::Kind::scalar &&
                       (entry.key == "name" || entry.key == "id" || entry.key == "topic");
            });
            if (name == item.entries.end()) return;
            Node named = item;
            named.remove(name->key);
            map.put(name->value.scalar, item.place, std::move(named));
        }
        if (map.entries.empty()) return;
        const std::string& first = map.entries.front().key;
        add(node.place, fmt::format("expected {}, found a list: write \"{}:\" without a dash",
                                    shape.what, first_characters(first, 60)));
        node = std::move(map);
    }

    /// `faults: {at: 1s, do: …}`.
    void map_for_list(Node& node, const Shape& shape) {
        const bool is_item = std::ranges::any_of(
            node.entries, [&](const Entry& entry) { return has_name(*shape.item, entry.key); });
        if (!is_item) return;
        add(node.place,
            fmt::format("expected {}, found a map: start each entry with \"- \"", shape.what));
        Node list;
        list.kind = Node::Kind::sequence;
        list.place = node.place;
        list.items.push_back(std::move(node));
        node = std::move(list);
    }

    static bool is_cut(const Node& node) {
        return node.kind == Node::Kind::scalar && node.plain && node.scalar.contains('(') &&
               !node.scalar.contains(')');
    }

    /// `{crash: follower(orders/0, 2)}`: YAML has split it at the comma.
    void join_entries(Node& node) {
        for (std::size_t i = 0; i + 1 < node.entries.size(); ++i) {
            Node& cut = node.entries[i].value;
            const Entry& rest = node.entries[i + 1];
            if (rest.value.kind != Node::Kind::null || cut.kind != Node::Kind::scalar) continue;
            const bool is_number = parse_integer(cut.scalar) && !rest.key.empty() &&
                                   rest.key.front() >= '0' && rest.key.front() <= '9';
            if (!is_number && !(is_cut(cut) && rest.key.ends_with(')'))) continue;
            const bool is_thousand = rest.key.size() == 3 && parse_integer(rest.key);
            join(cut, (is_number ? is_thousand ? "" : "." : ", ") + rest.key);
            node.entries.erase(node.entries.begin() + static_cast<std::ptrdiff_t>(i) + 1);
        }
    }

    void join_items(Node& node) {
        for (std::size_t i = 0; i + 1 < node.items.size(); ++i) {
            const Node& rest = node.items[i + 1];
            if (is_cut(node.items[i]) && rest.plain && rest.scalar.ends_with(')') &&
                !rest.scalar.contains('(')) {
                join(node.items[i], ", " + rest.scalar);
                node.items.erase(node.items.begin() + static_cast<std::ptrdiff_t>(i) + 1);
            }
        }
    }

    void join(Node& cut, const std::string& rest) {
        const bool is_call = rest.starts_with(", ");
        cut.scalar += rest;
        const std::string_view shown = first_characters(cut.scalar, 60);
        add(cut.place,
            is_call
                ? fmt::format(
                      "inside {{}} or [], a value that contains a comma needs quotes: write \"{}\"",
                      shown)
                : fmt::format("inside {{}}, a comma ends the value: write {}", shown));
    }

    /// What nobody can guess: another action stands in for it, one that fits wherever one may
    /// stand, so that what is said about the fault is not about an action that nobody wrote.
    void unknown_action(Node& node, const Shape& shape) {
        const Entry& entry = node.entries.front();
        const Key* key = shape.key(entry.key);
        if (key != nullptr && !key->pending) return;
        add(entry.place, key == nullptr
                             ? unknown_key(entry.key, shape)
                             : fmt::format("{} is not modeled yet; remove it", key->name));
        node.entries.front() = stand_in(node.place);
    }

    static Entry stand_in(Place place) {
        return {"pause", place, {Node::Kind::scalar, true, place, "brokers", {}, {}}};
    }

    /// `replicas: 3`: it says where they are, not how many.
    void count_of_replicas(Node& node, const Shape& shape) {
        const auto found = std::ranges::find(node.entries, "replicas", &Entry::key);
        if (found == node.entries.end() || !parse_integer(found->value.scalar) ||
            shape.key("replication.factor") == nullptr || node.find("replication.factor"))
            return;
        add(found->place, fmt::format("\"replicas\" lists broker IDs; for the number of replicas, "
                                      "write \"replication.factor: {}\"",
                                      found->value.scalar));
        found->key = "replication.factor";
    }

    void map(Node& node, const Shape& shape) {
        join_entries(node);
        merge(node);
        count_of_replicas(node, shape);
        if (takes_event(shape)) fields_of_event(node, shape);
        if (shape.own_names != Form::none) nameless(node, shape);
        if (is_closed(shape)) {
            const std::size_t entries = node.entries.size();
            for (std::size_t i = 0, at = 0; i < entries && !diagnostics_.full(); ++i)
                if (!stranger(node, at, shape)) ++at;
        }
        if (shape.exactly_one && node.entries.size() == 1) unknown_action(node, shape);
        outer_.push_back({&node, &shape});
        for (Entry& entry : node.entries) below(entry, shape);
        // What stood further in than it belongs.
        std::vector<Entry> strays;
        for (Stray& stray : strays_)
            if (stray.depth == outer_.size()) strays.push_back(std::move(stray.entry));
        std::erase_if(strays_, [&](const Stray& stray) { return stray.depth == outer_.size(); });
        for (Entry& stray : strays) {
            below(stray, shape);
            node.entries.push_back(std::move(stray));
        }
        outer_.pop_back();
    }

    void below(Entry& entry, const Shape& shape) {
        if (const Key* key = shape.key(entry.key))
            value(entry.value, *key->shape);
        else if (shape.own_names != Form::none)
            value(entry.value, *shape.value);
    }

    void merge(Node& node) {
        const auto found = std::ranges::find(node.entries, "<<", &Entry::key);
        if (found == node.entries.end()) return;
        add(found->place,
            "merge keys (<<) are not supported; write the entries out, or use an alias for the "
            "whole value");
        Node merged = std::move(found->value);
        node.entries.erase(found);
        if (merged.kind == Node::Kind::map) merged.items.push_back(merged);
        for (const Node& source : merged.items)
            for (const Entry& entry : source.entries)
                if (node.find(entry.key) == nullptr) node.entries.push_back(entry);
    }

    /// `when: {message.sent: {}, kind: response}`: a field beside its event.
    void fields_of_event(Node& node, const Shape& shape) {
        const auto event = std::ranges::find_if(node.entries, [](const Entry& entry) {
            return event_kind(entry.key) != nullptr && entry.value.kind == Node::Kind::map;
        });
        if (event == node.entries.end()) return;
        const std::string kind = event->key;
        const auto fields = condition_names(*event_kind(kind));
        for (std::size_t i = 0; i < node.entries.size();) {
            const Entry& entry = node.entries[i];
            const bool belongs = shape.key(entry.key) == nullptr &&
                                 std::ranges::find(fields, entry.key) != fields.end() &&
                                 node.find(kind)->find(entry.key) == nullptr;
            if (!belongs) {
                ++i;
                continue;
            }
            add(entry.place, fmt::format("\"{0}\" is a field of {1}: write {{{1}: {{{0}: ...}}}}",
                                         entry.key, kind));
            Entry field = std::move(node.entries[i]);
            node.entries.erase(node.entries.begin() + static_cast<std::ptrdiff_t>(i));
            node.find(kind)->entries.push_back(std::move(field));
        }
    }

    /// `clients: {send: …}`: what belongs to one of them, who has no name.
    void nameless(Node& node, const Shape& shape) {
        const Shape& one = *shape.value;
        if (node.entries.empty() || one.keys.empty()) return;
        const auto is_key = [&](const Entry& entry) { return one.key(entry.key) != nullptr; };
        const auto is_one = [&](const Entry& entry) {
            return entry.value.kind == Node::Kind::map &&
                   std::ranges::all_of(entry.value.entries, is_key);
        };
        if (!std::ranges::all_of(node.entries, is_key) || std::ranges::any_of(node.entries, is_one))
            return;
        add(node.entries.front().place,
            fmt::format("\"{0}\" is a key of {1}, which needs a name: write NAME: {{{0}: ...}}",
                        node.entries.front().key, one.what));
        Node inner = std::move(node);
        node = map_at(inner.place);
        node.put("unnamed", inner.place, std::move(inner));
    }

    /// If the entry at `at` is not of this map: tells it, and puts it where it belongs. Is it gone?
    bool stranger(Node& node, std::size_t at, const Shape& shape) {
        Entry& entry = node.entries[at];
        if (shape.key(entry.key) != nullptr || split(entry, shape)) return false;
        const std::string_view meant = meant_key(entry.key, shape);
        const bool is_slip =
            meant == synonym(entry.key, shape) ||
            (meant.size() + 1 >= entry.key.size() && entry.key.size() + 1 >= meant.size());
        if (!meant.empty() && is_slip && rename(node, entry, meant, shape)) return false;
        if (deeper(node, at, shape) || further_out(node, at)) return true;
        if (!meant.empty()) rename(node, entry, meant, shape);
        return false;
    }

    bool rename(const Node& node, Entry& entry, std::string_view meant, const Shape& shape) {
        const Key* key = shape.key(meant);
        if (key->pending || node.find(meant) != nullptr || !accepts(*key->shape, entry.value))
            return false;
        add(entry.place, unknown_key(entry.key, shape));
        entry.key = meant;
        return true;
    }

    /// `acks` beside `producer`, `do` beside `faults`.
    bool deeper(Node& node, std::size_t at, const Shape& shape) {
        const std::string name = node.entries[at].key;
        const Key* found = nullptr;
        std::size_t choices = 0;
        for (const Key& key : shape.keys) {
            if (key.pending || !leads_to(*key.shape, name)) continue;
            // `config` counts for both roles, so their own maps are no further choice.
            if (found != nullptr && found->name == "config" && key.shape == found->shape) continue;
            const bool is_there = node.find(key.name) != nullptr;
            if (is_there && (found == nullptr || node.find(found->name) == nullptr)) found = &key;
            if (found == nullptr) found = &key;
            ++choices;
        }
        if (found == nullptr || (choices > 1 && node.find(found->name) == nullptr)) return false;
        const Place place = node.entries[at].place;
        if (found->shape->own_names != Form::none) {
            add(place, fmt::format("\"{}\" is a key of {}; move it under a name in \"{}\"", name,
                                   found->shape->value->what, found->name));
            node.entries.erase(node.entries.begin() + static_cast<std::ptrdiff_t>(at));
            return true;
        }
        Node* home = home_of(node, *found, name);
        if (home == nullptr) return false;
        const bool is_setting = has_setting(*found->shape, name);
        add(place, is_setting ? fmt::format("\"{}\" is one of the {}; move it into \"{}\"", name,
                                            found->shape->what, found->name)
                              : fmt::format("\"{}\" is at the wrong level; move it into \"{}\"",
                                            name, found->name));
        Entry entry = std::move(node.entries[at]);
        home->entries.push_back(std::move(entry));
        // `home` may lie behind it: it is taken out last.
        node.entries.erase(node.entries.begin() + static_cast<std::ptrdiff_t>(at));
        return true;
    }

    static bool leads_to(const Shape& shape, std::string_view name) {
        if (shape.own_names != Form::none) return shape.value->key(name) != nullptr;
        return has_name(shape, name) || (shape.item != nullptr && has_name(*shape.item, name));
    }

    /// The map under `key` that lacks `name`; made if there is nothing yet. It must not move the
    /// entries of `node`, or places in it would be lost.
    static Node* home_of(Node& node, const Key& key, std::string_view name) {
        Node* value = node.find(key.name);
        if (value == nullptr) {
            if (!key.shape->takes_map()) return nullptr;
            value = &node.put(key.name, node.place, map_at(node.place));
        }
        if (value->kind == Node::Kind::null && key.shape->takes_map())
            *value = map_at(value->place);
        if (value->kind == Node::Kind::sequence && !value->items.empty())
            value = &value->items.back();
        return value->kind == Node::Kind::map && value->find(name) == nullptr ? value : nullptr;
    }

    /// `expect` in the last of the faults.
    bool further_out(Node& node, std::size_t at) {
        Entry& entry = node.entries[at];
        for (std::size_t depth = outer_.size(); depth > 0; --depth) {
            const auto& [map, shape] = outer_[depth - 1];
            if (!is_closed(*shape) || !has_name(*shape, entry.key)) continue;
            const bool is_taken = map->find(entry.key) != nullptr ||
                                  std::ranges::any_of(strays_, [&](const Stray& stray) {
                                      return stray.depth == depth && stray.entry.key == entry.key;
                                  });
            if (is_taken) continue;
            add(entry.place, fmt::format("\"{}\" is a key of {}; move it out to that level",
                                         entry.key, shape->what));
            strays_.push_back({depth, std::move(entry)});
            node.entries.erase(node.entries.begin() + static_cast<std::ptrdiff_t>(at));
            return true;
        }
        return false;
    }

    struct Outer {
        const Node* map;
        const Shape* shape;
    };
    struct Stray {
        std::size_t depth;  ///< of the map that it belongs to
        Entry entry;
    };
    Diagnostics& diagnostics_;
    std::vector<Outer> outer_;  ///< the maps around the present value
    std::vector<Stray> strays_;
};

}  // namespace

void mend(Node& document, Diagnostics& diagnostics) {
    Mender(diagnostics).value(document, scenario_shape);
}

}  // namespace brokerscope::sim::scenario
