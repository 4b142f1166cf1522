#include "sim/audit/units/project.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {

Document& Project::add(std::string path, std::string_view bytes, std::string_view name) {
    Document& document = documents_.emplace_back(std::move(path), bytes, name);
    document.number = documents_.size() - 1;
    if (name.empty()) by_path_[path_from("", document.path)] = &document;
    return document;
}

void Project::add_source(const Source& source) {
    if (by_path_.contains(path_from("", source.path))) return;
    if (source.is_named) named_.insert(source.path);
    pending_.insert(add(source.path, source.bytes).number);
}

const Document& Project::embed(const YamlNode& node, std::string_view name,
                               std::string config_map) {
    // A YAML block starts below its key. A heredoc starts with that line end.
    const bool is_block = node.text.contains('\n') && !node.text.starts_with('\n');
    const std::string above(static_cast<std::size_t>(std::max(node.line - (is_block ? 0 : 1), 0)),
                            '\n');
    Document& document =
        add(std::string(node.file), above + node.text, name.empty() ? "text" : name);
    document.config_map = std::move(config_map);
    if (!document.config_map.empty()) pending_.insert(document.number);
    return document;
}

const Document* Project::open(const std::string& path) {
    const auto [known, is_new] = by_path_.try_emplace(path_from("", path));
    if (is_new && options.open)
        if (const auto bytes = options.open(path)) add(path, *bytes);
    if (known->second != nullptr) claim(*known->second);
    return known->second;
}

const Document* Project::include(const std::string& path) {
    const Document* document = open(path);
    if (document != nullptr) pending_.insert(document->number);
    return document;
}

const Document* Project::find(const std::string& path) const {
    const auto known = by_path_.find(path_from("", path));
    return known == by_path_.end() ? nullptr : known->second;
}

std::set<std::string> Project::deployments_of(const std::string& path) const {
    const auto known = deployments.find(path);
    std::set<std::string> all =
        known != deployments.end() ? known->second : std::set<std::string>{};
    all.insert(path);
    return all;
}

std::vector<const Document*> Project::pending() const {
    std::vector<const Document*> all;
    all.reserve(pending_.size());
    for (const std::size_t number : pending_) all.push_back(&documents_[number]);
    return all;
}

std::map<std::string, std::vector<const Document*>> Project::claim_if(
    const std::function<bool(const Document&)>& is_wanted) {
    std::map<std::string, std::vector<const Document*>> groups;
    for (const Document* document : pending()) {
        if (document->error || !is_wanted(*document)) continue;
        claim(*document);
        groups[group_of(document->path)].push_back(document);
    }
    return groups;
}

std::string Project::name_of(std::string path, std::string_view otherwise) const {
    if (path.starts_with(options.root)) path.erase(0, options.root.size());
    if (path.ends_with('/')) path.pop_back();
    return path.empty() ? std::string(otherwise) : path;
}

Reading Project::start(const Document& document, FileKind kind) {
    Reading reading(document, options.read);
    reading.file.kind = kind;
    reading.open = [this](const std::string& path) { return open(path); };
    return reading;
}

void Project::finish(Reading reading, std::string name) {
    const ConfigFile& file = reading.file;
    if (!reading.error.empty() || file.has_nodes() || file.has_clients() || !file.topics.empty()) {
        Part& part = parts.emplace_back(
            Part{std::move(name), std::move(reading.file), reading.error, reading.failure});
        if (!part.file.has_clients()) part.deployments = deployments_of(part.file.path);
        return;
    }
    for (const Unknown& unknown : file.unknowns)
        reject({.line = unknown.origin.line, .file = unknown.origin.file}, unknown.key,
               unknown.why);
}

void Project::reject(const Entry& at, std::string key, Text why) {
    const std::string path(at.file);
    const auto is_same = [&](const Part& part) {
        return part.failure.key == key && part.failure.origin.line == at.line &&
               part.failure.origin.file == path;
    };
    if (std::ranges::none_of(parts, is_same))
        parts.push_back({.name = name_of(path, ""),
                         .file = {.path = path},
                         .failure = {std::move(key), {path, at.line}, std::move(why)}});
}

std::string client_signature(const ConfigFile& file) {
    std::set<std::string> lines;
    const auto add = [&](std::string_view role, const Settings& settings) {
        lines.emplace(role);
        for (const Setting& setting : settings)
            if (!is_one_of(setting.name, {"bootstrap.servers", "client.id", "group.id"}))
                lines.insert(fmt::format("{} {}={}", role, setting.name, setting.value));
    };
    if (file.producer) add("producer", file.producer->settings);
    if (file.consumer) add("consumer", file.consumer->settings);
    add(to_string(file.kind), file.listener);
    for (const Unknown& unknown : file.unknowns) lines.insert(unknown.key);
    for (const Placeholder& one : file.placeholders)
        if (!one.filled) lines.insert(one.setting);
    lines.insert(file.not_modeled.begin(), file.not_modeled.end());
    return fmt::format("{}", fmt::join(lines, "\n"));
}

}  // namespace brokerscope::sim::config_files
