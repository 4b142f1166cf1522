#include "sim/scenario/write/stored_text.h"

#include "sim/scenario/input/encoding.h"
#include "sim/scenario/input/scalar_source.h"
#include "sim/scenario/read/includes.h"
#include "sim/scenario/settings/secrets.h"
#include "sim/scenario/yaml/set_path.h"
#include "sim/scenario/yaml/yaml_text.h"

#include <fmt/format.h>

namespace brokerscope::sim::scenario {
namespace {

bool holds_prose(std::string_view key) {
    return key == "title" || key == "summary" || key == "lesson";
}

std::string flow_text(const Node& node, bool is_prose) {
    if (node.kind == Node::Kind::null) return "null";
    if (node.kind == Node::Kind::scalar)
        return yaml_scalar(is_prose ? without_cjk_folds(node.scalar, node.folds) : node.scalar);
    if (node.kind == Node::Kind::sequence) {
        std::vector<std::string> items;
        items.reserve(node.items.size());
        for (const Node& item : node.items) items.push_back(flow_text(item, is_prose));
        return flow_list(items);
    }
    FlowMap map;
    for (const Entry& entry : node.entries)
        map.add(entry.key, flow_text(entry.value, is_prose || holds_prose(entry.key)));
    return map.text();
}

/// Without secrets, and with included files expanded unless `includes` is null.
std::string rewritten_set(std::string_view set, Includes* includes) {
    Diagnostics diagnostics({"--set"});
    std::string plain = set_without_secret(set);
    std::optional<Setting> setting = parse_setting(plain, 0, diagnostics);
    const auto path = setting ? split_path(setting->path) : std::nullopt;
    if (!setting || !path) return plain;
    const bool had_includes = includes != nullptr && includes->expand(setting->value, *path);
    if (!hide_secrets(setting->value, *path) && !had_includes) return plain;
    return fmt::format("{}={}", setting->path, flow_text(setting->value, false));
}

}  // namespace

namespace {

/// `node` is a lesson, or a list of them. Returns whether it has a lab.
bool remove_lab_solutions(Node& node) {
    bool has_lab = false;
    for (Node& lesson : node.items) has_lab |= remove_lab_solutions(lesson);
    Node* const steps = node.find("steps");
    if (steps == nullptr || node.find("lab") == nullptr) return has_lab;
    for (Node* const tasks : {steps, node.find("lab")->find("cases")})
        if (tasks != nullptr)
            for (Node& task : tasks->items)
                for (const std::string_view key : {"solution", "solution.set"}) task.remove(key);
    node.remove("notes");
    return true;
}

}  // namespace

std::string text_to_store(std::string_view text, std::string_view file) {
    Diagnostics diagnostics({std::string(file)});
    std::optional<Node> document = parse_document(text, 0, diagnostics);
    if (!document) return std::string(text);
    std::vector<std::string> sources{std::string(file)};
    const bool had_includes = Includes(sources).expand(*document);
    const bool had_secrets = hide_secrets(*document);
    Node* const lesson = document->find("lesson");
    const bool had_lab = lesson != nullptr && remove_lab_solutions(*lesson);
    // A setting that is commented out is a secret too.
    const std::string decoded = decode_text(text);
    if (!had_includes && !had_secrets && !had_lab && without_secrets(decoded) == decoded)
        return std::string(text);
    std::string stored;
    for (const Entry& entry : document->entries)
        stored += fmt::format("{}: {}\n", yaml_scalar(entry.key),
                              flow_text(entry.value, holds_prose(entry.key)));
    return stored;
}

std::string set_to_store(std::string_view set, std::string_view file) {
    std::vector<std::string> sources{std::string(file)};
    Includes includes(sources);
    return rewritten_set(set, &includes);
}

std::string set_to_show(std::string_view set) { return rewritten_set(set, nullptr); }

}  // namespace brokerscope::sim::scenario
