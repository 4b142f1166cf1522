#include "sim/search/sweep/smaller.h"

#include "core/base/assert.h"
#include "sim/scenario/load.h"
#include "sim/scenario/yaml/yaml_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>

namespace brokerscope::sim {

using scenario::Entry;
using scenario::Node;

namespace {

std::optional<std::int64_t> integer(const Node* node) {
    if (node == nullptr || node->kind != Node::Kind::scalar) return std::nullopt;
    std::int64_t value = 0;
    const char* end = node->scalar.data() + node->scalar.size();
    const auto [stop, error] = std::from_chars(node->scalar.data(), end, value);
    if (error != std::errc{} || stop != end) return std::nullopt;
    return value;
}

void set_integer(Node& node, std::int64_t value) { node.scalar = std::to_string(value); }

Node& child(Node& node, std::size_t index) {
    return node.kind == Node::Kind::map ? node.entries[index].value : node.items[index];
}

void visit(const Node& node, NodePath& path,
           const std::function<void(const Node&, const NodePath&, std::string_view)>& tell,
           std::string_view key) {
    tell(node, path, key);
    for (std::size_t i = 0; i < children_of(node); ++i) {
        const bool is_map = node.kind == Node::Kind::map;
        path.push_back(i);
        visit(is_map ? node.entries[i].value : node.items[i], path, tell,
              is_map ? std::string_view(node.entries[i].key) : key);
        path.pop_back();
    }
}

/// What a lower number makes smaller. Of brokers and partitions see `fewer_brokers`,
/// `small_topics`.
constexpr std::array<std::string_view, 6> counts = {"count",   "instances", "nth",
                                                    "threads", "to",        "every"};

void add_lower_numbers(const Node& document, std::vector<Node>& smaller) {
    NodePath path;
    visit(document, path,
          [&](const Node& node, const NodePath& where, std::string_view key) {
              const auto value = integer(&node);
              if (!value || *value <= 1 || std::ranges::find(counts, key) == counts.end()) return;
              std::vector<std::int64_t> lower = {1,          2,          *value / 8,
                                                 *value / 4, *value / 2, *value - 1};
              std::ranges::sort(lower);
              lower.erase(std::ranges::unique(lower).begin(), lower.end());
              for (const std::int64_t less : lower) {
                  if (less < 1 || less >= *value) continue;
                  smaller.push_back(document);
                  set_integer(at(smaller.back(), where), less);
              }
          },
          {});
}

/// `partitions` partitions of `factor` replicas, wherever the topic says so.
void resize(Node& topic, std::int64_t partitions, std::int64_t factor) {
    if (Node* own = topic.find("partitions")) set_integer(*own, partitions);
    if (Node* own = topic.find("replication.factor")) set_integer(*own, factor);
    if (Node* placed = topic.find("replicas")) {
        placed->items.resize(static_cast<std::size_t>(partitions));
        for (Node& replicas : placed->items)
            if (replicas.items.size() > static_cast<std::size_t>(factor))
                replicas.items.resize(static_cast<std::size_t>(factor));
    }
}

Node* topics_of(Node& document) {
    Node* cluster = document.find("cluster");
    return cluster == nullptr ? nullptr : cluster->find("topics");
}

void add_small_topics(const Node& document, std::vector<Node>& smaller) {
    Node copy = document;
    const Node* topics = topics_of(copy);
    for (std::size_t i = 0; topics != nullptr && i < topics->entries.size(); ++i) {
        const Node& topic = topics->entries[i].value;
        const Node* placed = topic.find("replicas");
        const std::int64_t partitions = integer(topic.find("partitions")).value_or(1);
        const std::int64_t factor =
            integer(topic.find("replication.factor"))
                .value_or(placed == nullptr ? 1 : std::ssize(placed->items.front().items));
        const auto add = [&](std::int64_t fewer, std::int64_t less) {
            smaller.push_back(document);
            resize(topics_of(smaller.back())->entries[i].value, fewer, less);
        };
        if (partitions > 1 && factor > 1) add(1, 1);
        for (std::int64_t less = 1; less < factor; ++less) add(partitions, less);
        for (std::int64_t fewer = 1; fewer < partitions; fewer *= 2) add(fewer, factor);
        if (partitions > 2) add(partitions - 1, factor);
    }
}

/// So many brokers; topics that have more replicas get fewer.
void add_fewer_brokers(const Node& document, std::vector<Node>& smaller) {
    const Node* cluster = document.find("cluster");
    const Node* brokers = cluster == nullptr ? nullptr : cluster->find("brokers");
    if (brokers == nullptr) return;
    const bool is_list = brokers->kind == Node::Kind::sequence;
    const std::int64_t now = is_list ? std::ssize(brokers->items) : integer(brokers).value_or(1);
    for (std::int64_t fewer = 1; fewer < now; ++fewer) {
        Node candidate = document;
        Node& own = *candidate.find("cluster")->find("brokers");
        if (is_list)
            own.items.resize(static_cast<std::size_t>(fewer));
        else
            set_integer(own, fewer);
        if (Node* topics = topics_of(candidate)) {
            for (Entry& topic : topics->entries) {
                if (Node* factor = topic.value.find("replication.factor"))
                    set_integer(*factor, std::min(integer(factor).value_or(1), fewer));
                if (Node* placed = topic.value.find("replicas"))
                    for (Node& replicas : placed->items)
                        std::erase_if(replicas.items, [&](const Node& id) {
                            return integer(&id).value_or(0) > fewer;
                        });
            }
        }
        smaller.push_back(std::move(candidate));
    }
}

/// `[x]` is `x`, and `{is: x}` too, where the format has a short form.
void add_short_forms(const Node& document, std::vector<Node>& smaller) {
    NodePath path;
    visit(
        document, path,
        [&](const Node& node, const NodePath& where, std::string_view) {
            const bool is_list_of_one = node.kind == Node::Kind::sequence && node.items.size() == 1;
            const bool is_only = node.kind == Node::Kind::map && node.entries.size() == 1 &&
                                 (node.entries[0].key == "is" || node.entries[0].key == "when" ||
                                  node.entries[0].key == "profile" || node.entries[0].key == "by");
            if (!is_list_of_one && !is_only) return;
            smaller.push_back(document);
            Node& own = at(smaller.back(), where);
            Node inner = child(own, 0);
            own = std::move(inner);
        },
        {});
}

std::string on_one_line(const Node& node) {
    switch (node.kind) {
        case Node::Kind::null: return "~";
        case Node::Kind::scalar: return scenario::yaml_scalar(node.scalar);
        case Node::Kind::sequence: {
            std::vector<std::string> items;
            for (const Node& item : node.items) items.push_back(on_one_line(item));
            return scenario::flow_list(items);
        }
        case Node::Kind::map: {
            scenario::FlowMap map;
            for (const Entry& entry : node.entries) map.add(entry.key, on_one_line(entry.value));
            return map.text();
        }
    }
    UNREACHABLE("a node without a kind");
}

bool is_flat(const Node& node) {
    return std::ranges::all_of(node.entries,
                               [](const Entry& entry) { return children_of(entry.value) == 0; });
}

void write(const Node& map, std::size_t depth, std::string& text) {
    for (const Entry& entry : map.entries) {
        const Node& value = entry.value;
        text += fmt::format("{:{}}{}:", "", depth * 2, scenario::yaml_scalar(entry.key));
        const bool is_tall = depth == 0 || (depth < 3 && !is_flat(value));
        if (value.kind == Node::Kind::map && is_tall && !value.entries.empty()) {
            text += '\n';
            write(value, depth + 1, text);
        } else if (value.kind == Node::Kind::sequence && depth == 0 && !value.items.empty()) {
            text += '\n';
            for (const Node& item : value.items) text += "  - " + on_one_line(item) + "\n";
        } else {
            text += " " + on_one_line(value) + "\n";
        }
    }
}

}  // namespace

Node& at(Node& document, const NodePath& path) {
    Node* node = &document;
    for (const std::size_t index : path) node = &child(*node, index);
    return *node;
}

std::size_t children_of(const Node& node) {
    return node.kind == Node::Kind::map ? node.entries.size() : node.items.size();
}

Node without(const Node& document, const NodePath& path, std::size_t from, std::size_t count) {
    Node smaller = document;
    Node& node = at(smaller, path);
    const auto cut = [&](auto& children) {
        const auto first = children.begin() + static_cast<std::ptrdiff_t>(from);
        children.erase(first, first + static_cast<std::ptrdiff_t>(count));
    };
    if (node.kind == Node::Kind::map)
        cut(node.entries);
    else
        cut(node.items);
    return smaller;
}

std::vector<NodePath> containers(const Node& document) {
    std::vector<NodePath> found;
    NodePath path;
    visit(document, path,
          [&](const Node& node, const NodePath& where, std::string_view) {
              if (children_of(node) > 0) found.push_back(where);
          },
          {});
    const auto weight = [&](const NodePath& where) {
        const std::string_view key =
            where.empty() ? std::string_view{} : std::string_view(document.entries[where[0]].key);
        return std::pair(where.size(), key == "faults" ? 0 : key == "clients" ? 1 : 2);
    };
    std::ranges::stable_sort(found, {}, weight);
    return found;
}

std::vector<Node> lowered(const Node& document) {
    std::vector<Node> smaller;
    add_fewer_brokers(document, smaller);
    add_small_topics(document, smaller);
    add_lower_numbers(document, smaller);
    add_short_forms(document, smaller);
    return smaller;
}

std::vector<Node> lowered_within(const Node& document, const NodePath& path, std::string_view key) {
    std::vector<Node> smaller;
    NodePath start;
    visit(document, start,
          [&](const Node& node, const NodePath& where, std::string_view own_key) {
              const auto value = integer(&node);
              if (!value || own_key != key || where.size() < path.size() ||
                  !std::equal(path.begin(), path.end(), where.begin()))
                  return;
              std::int64_t last = 0;
              for (const std::int64_t less : {std::int64_t{1}, std::int64_t{2}, *value / 8,
                                              *value / 2, *value - *value / 4}) {
                  if (less <= last || less >= *value) continue;
                  last = less;
                  smaller.push_back(document);
                  set_integer(at(smaller.back(), where), less);
              }
          },
          {});
    return smaller;
}

Node without_defaults(Node document) {
    const auto original = scenario::load(to_text(document), "the original");
    if (!original) return document;
    const auto take_if_same = [&](const Node& candidate) {
        const auto loaded = scenario::load(to_text(candidate), "a shorter form");
        if (!loaded || *loaded != *original) return false;
        document = candidate;
        return true;
    };
    for (std::size_t i = 0; i < containers(document).size(); ++i) {
        const NodePath path = containers(document)[i];
        // The size of the cluster is worth stating even where it is the default, and a map's last
        // key says more than `{}`.
        for (std::size_t entry = at(document, path).entries.size(); entry-- > 0;)
            if (at(document, path).entries[entry].key != "brokers" &&
                children_of(at(document, path)) > 1)
                take_if_same(without(document, path, entry, 1));
    }
    for (bool is_shorter = true; is_shorter;) {
        std::vector<Node> forms;
        add_short_forms(document, forms);
        is_shorter = std::ranges::any_of(forms, take_if_same);
    }
    return document;
}

std::string to_text(const Node& document) {
    std::string text;
    write(document, 0, text);
    return text;
}

}  // namespace brokerscope::sim
