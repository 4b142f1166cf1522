#include "sim/audit/units/patches.h"

#include "sim/scenario/config_files/text.h"

namespace brokerscope::sim::config_files {

namespace {

using Type = YamlNode::Type;

bool is_deletion(const YamlNode& node) { return !node.exists() || node["$patch"].text == "delete"; }

bool has_named_items(const YamlNode& node) {
    return node.type == Type::list && !node.children.empty() &&
           std::ranges::all_of(node.children,
                               [](const YamlNode& item) { return item["name"].exists(); });
}

/// A step of a JSON pointer (RFC 6901).
std::string unescaped(std::string_view step) {
    std::string key(step);
    for (std::size_t at = 0; (at = key.find('~', at)) != std::string::npos; ++at)
        key.replace(at, 2, key.compare(at, 2, "~1") == 0 ? "/" : "~");
    return key;
}

/// The end of the children if there is none.
std::vector<YamlNode>::iterator child_at(YamlNode& node, const std::string& step) {
    if (node.type != Type::list) return std::ranges::find(node.children, step, &YamlNode::key);
    const std::ptrdiff_t index = to_count(step).value_or(INT32_MAX);
    return node.children.begin() + std::min(index, std::ssize(node.children));
}

}  // namespace

void merge_into(YamlNode& base, const YamlNode& more, bool merges_named_items) {
    const bool are_maps = base.type == Type::map && more.type == Type::map;
    const bool are_lists = merges_named_items && has_named_items(base) && has_named_items(more);
    if ((!are_maps && !are_lists) || more["$patch"].text == "replace") {
        base = more;
        return;
    }
    for (const YamlNode& child : more.children) {
        const auto known = std::ranges::find_if(base.children, [&](const YamlNode& one) {
            return are_maps ? one.key == child.key : one["name"].text == child["name"].text;
        });
        if (known == base.children.end()) {
            if (!is_deletion(child)) base.children.push_back(child);
        } else if (is_deletion(child)) {
            base.children.erase(known);
        } else {
            merge_into(*known, child, merges_named_items);
        }
    }
}

bool apply_operation(YamlNode& root, const YamlNode& operation) {
    const std::string& kind = operation["op"].text;
    if (kind == "test") return true;
    const std::vector<std::string_view> steps = tokens(operation["path"].text, "/");
    if (steps.empty() || !is_one_of(kind, {"add", "replace", "remove"})) return false;
    YamlNode* parent = &root;
    for (std::size_t i = 0; i + 1 < steps.size(); ++i) {
        const auto child = child_at(*parent, unescaped(steps[i]));
        if (child == parent->children.end()) return false;
        parent = &*child;
    }
    if (parent->type != Type::map && parent->type != Type::list) return false;
    const std::string key = unescaped(steps.back());
    auto place = child_at(*parent, key);
    const bool exists = place != parent->children.end();
    if (exists && (kind != "add" || parent->type == Type::map))
        place = parent->children.erase(place);
    if (kind == "remove") return exists;
    YamlNode& added = *parent->children.insert(place, operation["value"]);
    added.written = added.key;
    added.key = parent->type == Type::map ? key : "";
    return true;
}

}  // namespace brokerscope::sim::config_files
