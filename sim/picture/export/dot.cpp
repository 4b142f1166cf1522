#include "sim/picture/export/dot.h"

#include "core/base/printable.h"
#include "core/base/utf8.h"
#include "sim/judge/trace/event_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <vector>

namespace brokerscope::sim {

namespace {

/// The event in three lines: when, what, and its fields.
std::string label_of(const trace::Event& event, const trace::NameTable& names) {
    const KindSchema& kind = schema(event.payload.index());
    PackedFields words;
    to_words(event.payload, words);
    std::string fields;
    for (const FieldSchema& field : kind.fields)
        fields += fmt::format("{}{} {}", fields.empty() ? "" : ", ", field.name,
                              format_field(field, words, names));
    constexpr std::size_t longest = 44;
    if (fields.size() > longest) fields = std::string(core::first_bytes(fields, longest)) + "...";
    return fmt::format("#{} at {}\n{}\n{}", event.id.value, format_time(event.time), kind.kind,
                       fields);
}

/// As a string of the dot language, its line ends as `\n`.
std::string dot_string(std::string_view text) {
    std::string quoted = "\"";
    for (const char c : core::printable_lines(text)) {
        if (c == '"' || c == '\\') quoted += '\\';
        if (c == '\n') {
            quoted += "\\n";
        } else {
            quoted += c;
        }
    }
    return quoted + '"';
}

/// The message that an entry speaks of, if it was sent or came.
std::optional<trace::Message> message_at(const trace::Event& event) {
    if (const auto* sent = std::get_if<trace::MessageSent>(&event.payload)) return *sent;
    if (const auto* came = std::get_if<trace::MessageDelivered>(&event.payload)) return *came;
    return std::nullopt;
}

/// Finds what the entries of a picture came of, each other: directly, or by one message that is not
/// drawn. Without the latter the picture would fall apart into a piece a node.
class Origins {
public:
    Origins(TraceReader& reader, const TraceIndex& index, std::span<const Place> drawn)
        : reader_(reader), index_(index), drawn_(drawn) {}

    /// With the words for each edge.
    std::map<Place, std::string> of(Place to) {
        found_.clear();
        for (const InEdge& edge : index_.in_edges(to)) {
            if (is_drawn(edge.from))
                found_.try_emplace(edge.from, name_of(edge.kind));
            else
                follow_message(edge.from);
        }
        return found_;
    }

private:
    bool is_drawn(Place place) const { return std::ranges::binary_search(drawn_, place); }

    /// Back from its arrival to its sending, and to what was the reason for that.
    void follow_message(Place place) {
        const auto message = message_at(reader_.at(place));
        if (!message) return;
        const std::string words =
            fmt::format("{} {}", core::to_string(message->api), trace::name_of(message->kind));
        for (const InEdge& edge : index_.in_edges(place)) {
            if (is_drawn(edge.from)) {
                found_.try_emplace(edge.from, words);
                continue;
            }
            const auto before = message_at(reader_.at(edge.from));
            if (before && before->message == message->message) follow_message(edge.from);
        }
    }

    TraceReader& reader_;
    const TraceIndex& index_;
    std::span<const Place> drawn_;
    std::map<Place, std::string> found_;
};

/// A node's entries, one below the other.
std::string column_of(TraceReader& reader, std::string_view name, std::span<const Place> own) {
    std::string text = fmt::format("  subgraph {} {{\n    label={};\n",
                                   dot_string(fmt::format("cluster_{}", name)), dot_string(name));
    std::string order;
    for (const Place place : own) {
        const trace::Event& event = reader.at(place);
        text += fmt::format("    e{} [label={}];\n", event.id.value,
                            dot_string(label_of(event, reader.names())));
        order += fmt::format("{}e{}", order.empty() ? "" : " -> ", event.id.value);
    }
    if (own.size() > 1) text += fmt::format("    {} [style=invis];\n", order);
    return text + "  }\n";
}

}  // namespace

std::string export_dot(TraceReader& reader, const CausalGraph& graph,
                       std::span<const Place> places) {
    std::map<trace::Name, std::vector<Place>> by_node;
    for (const Place place : places) by_node[reader.at(place).node].push_back(place);
    std::string text = "digraph causes {\n  node [shape=box, fontname=\"sans-serif\"];\n";
    for (const auto& [node, own] : by_node)
        text += column_of(reader, node.value == 0 ? "world" : reader.names().text(node), own);
    Origins origins(reader, graph.index(), places);
    for (const Place to : places) {
        const std::uint64_t id = reader.at(to).id.value;
        for (const auto& [from, words] : origins.of(to))
            text += fmt::format("  e{} -> e{} [label={}];\n", reader.at(from).id.value, id,
                                dot_string(words));
    }
    return text + "}\n";
}

}  // namespace brokerscope::sim
