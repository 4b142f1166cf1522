#include "sim/scenario/config_files/document.h"

#include "sim/scenario/config_files/text.h"

namespace brokerscope::sim::config_files {

namespace {

/// A file of `key: value` lines is both YAML and properties, so its name decides.
bool looks_like_yaml(std::string_view path, std::string_view text) {
    bool is_first = true;
    for (const std::string_view line : split(text, '\n')) {
        const std::string_view content = trim(line.substr(0, line.find('#')));
        if (content.empty()) continue;
        if (is_one_of(content,
                      {"services:", "spring:", "spring.kafka:", "environment:", "spec:"}) ||
            content.starts_with("apiVersion:") || (is_first && content.starts_with('{')))
            return true;
        const std::size_t sign = content.find_first_of(":=");
        if (is_first && sign != std::string_view::npos && content[sign] == '=') return false;
        is_first = false;
    }
    const std::string name = lowercase(path);
    return name.ends_with(".yml") || name.ends_with(".yaml");
}

Document::Syntax syntax_of(std::string_view name, std::string_view text) {
    using enum Document::Syntax;
    if (is_source_code(name)) return code;
    // A comment in a file of settings can quote these too.
    const bool has_settings =
        name.ends_with(".yaml") || name.ends_with(".yml") || name.ends_with(".properties");
    if (!has_settings && contains_any(text, {"ProducerConfig values:", "ConsumerConfig values:"}))
        return log;
    if (name.ends_with(".tf") || name.ends_with(".tfvars") || text.starts_with("resource \"") ||
        text.contains("\nresource \""))
        return hcl;
    return is_json(text) || looks_like_yaml(name, text) ? yaml : properties;
}

void set_file(YamlNode& node, std::string_view file) {
    node.file = file;
    for (YamlNode& child : node.children) set_file(child, file);
}

}  // namespace

bool is_source_code(std::string_view name) {
    return name.contains('.') &&
           is_one_of(name.substr(name.rfind('.') + 1),
                     {"java", "kt", "scala", "groovy", "clj", "py",  "go",  "js",
                      "mjs",  "ts", "cs",    "rs",     "rb",  "php", "ex",  "exs",
                      "c",    "cc", "cpp",   "sh",     "cjs", "jsx", "tsx", "fs"});
}

Document::Document(std::string file_path, std::string_view bytes, std::string_view file_name)
    : path(std::move(file_path)), name(file_name.empty() ? split(path, '/').back() : file_name) {
    is_misencoded = misencoded_text(bytes).has_value();
    auto decoded = is_misencoded ? std::nullopt : decode(bytes);
    syntax = decoded ? syntax_of(name, *decoded) : Syntax::binary;
    text = std::move(decoded).value_or("");
    if (bytes.size() > config_size_max) {
        error = {0, "larger than 8 MiB"};
    } else if (syntax == Syntax::yaml) {
        if (auto documents = parse_yaml(text))
            nodes = *std::move(documents);
        else
            error = documents.error();
        for (const YamlNode& node : nodes) entries.push_back(flatten(node));
    } else if (syntax == Syntax::hcl) {
        if (auto body = parse_hcl(text))
            nodes.push_back(*std::move(body));
        else
            error = body.error();
    } else if (syntax == Syntax::properties) {
        if (auto parts = parse_properties(text))
            entries = *std::move(parts);
        else
            error = parts.error();
    }
    for (YamlNode& node : nodes) set_file(node, path);
    for (Entries& part : entries)
        for (Entry& entry : part) entry.file = path;
}

Entries Document::all_entries() const {
    Entries all;
    for (const Entries& part : entries) all.insert(all.end(), part.begin(), part.end());
    return all;
}

Entries Document::variables() const {
    Entries all;
    std::int32_t number = 0;
    for (std::string_view line : split(text, '\n')) {
        ++number;
        line = trim(line);
        if (line.starts_with("export ")) line = trim(line.substr(7));
        const std::size_t sign = line.find_first_of("=:");
        if (line.starts_with('#') || sign == std::string_view::npos) continue;
        std::string_view value = trim(line.substr(sign + 1));
        const bool is_quoted = value.starts_with('"') || value.starts_with('\'');
        value = is_quoted ? value.substr(1, value.find(value[0], 1) - 1)
                          : trim(value.substr(0, value.find(" #")));
        all.push_back({std::string(trim(line.substr(0, sign))), std::string(value), number, path});
    }
    return all;
}

const YamlNode& Document::root() const {
    static const YamlNode none;
    return nodes.empty() ? none : nodes.front();
}

}  // namespace brokerscope::sim::config_files
