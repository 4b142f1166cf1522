#include "sim/scenario/yaml/document.h"

#include "core/base/assert.h"
#include "sim/scenario/input/encoding.h"

#include <fmt/format.h>

namespace brokerscope::sim::scenario {
namespace {

/// The first bytes of a trace file (sim/judge/trace/files/trace_file.h).
constexpr std::string_view trace_magic = "brktrace";

Trees parse_bytes(std::string_view bytes, Author author, std::int32_t source) {
    const auto refusal = [&](std::string message) {
        return std::unexpected(Diagnostic{{1, 1, source}, std::move(message)});
    };
    if (bytes.starts_with(trace_magic))
        return refusal(
            "this is a recording or trace, not a scenario; the commands that accept one are trace, "
            "explain, replay, export and gui");
    if (bytes.size() > document_bytes_max)
        return refusal(
            fmt::format("the file exceeds the limit of {} MiB", document_bytes_max >> 20));
    const std::string text = decode_text(bytes);
    const std::size_t first = text.find_first_not_of(" \t\r\n");
    if (first == std::string::npos || text[first] != '{')
        return parse_yaml_trees(text, author, source);
    // Both start with a brace. If it is neither, the parser that read further knows why.
    Trees json = parse_json_trees(text, author, source);
    if (json) return json;
    Trees yaml = parse_yaml_trees(text, author, source);
    return yaml || yaml.error().place >= json.error().place ? std::move(yaml) : std::move(json);
}

std::optional<Node> only_tree(Trees trees, std::int32_t source, Diagnostics& diagnostics,
                              bool may_be_empty) {
    if (trees && !trees->empty()) return std::move(trees->front());
    if (trees && may_be_empty) return Node{.place = {1, 1, source}};
    Diagnostic error = std::move(trees).error_or(Diagnostic{{1, 1, source}, "the file is empty"});
    diagnostics.add(error.place, std::move(error.message));
    return std::nullopt;
}

}  // namespace

std::optional<Node> parse_document(std::string_view bytes, std::int32_t source,
                                   Diagnostics& diagnostics, bool may_be_empty) {
    return only_tree(parse_bytes(bytes, Author::user, source), source, diagnostics, may_be_empty);
}

std::optional<Node> parse_stored_document(std::string_view bytes, Diagnostics& diagnostics) {
    return only_tree(parse_bytes(bytes, Author::earlier_release, 0), 0, diagnostics, false);
}

Node parse_written_document(std::string_view yaml) {
    Trees trees = parse_yaml_trees(yaml, Author::writer);
    ASSERT(trees && trees->size() == 1, "the writer escapes every value, so its output is valid");
    return std::move(trees->front());
}

}  // namespace brokerscope::sim::scenario
