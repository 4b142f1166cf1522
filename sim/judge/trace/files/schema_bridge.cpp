#include "sim/judge/trace/files/schema_bridge.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

constexpr std::uint64_t unknown_number = UINT64_MAX;

}  // namespace

SchemaBridge::Kind SchemaBridge::bridge_of(const StoredKind& from) {
    Kind kind;
    const auto here = trace::kind_index(from.name);
    if (!here) return kind;
    kind.is_known = true;
    kind.here = static_cast<std::uint32_t>(*here);
    kind.node_to = schema(*here).words.size();
    to_words(blank_payload(*here), kind.defaults);
    const StoredKind& own = own_schema().kinds[*here];
    for (const StoredField& field : from.fields) {
        Move move{.from = kind.node_from, .is_list = field.type == "brokers"};
        kind.node_from += field.words.size();
        const StoredField* own_field = own.field(field.name);
        if (own_field == nullptr || own_field->type != field.type) continue;
        move.to = schema(*here).field(field.name)->word;
        move.count = std::min(field.words.size(), own_field->words.size());
        for (const std::string& text : field.enumerators) {
            const auto at = std::ranges::find(own_field->enumerators, text);
            move.numbers.push_back(
                at == own_field->enumerators.end()
                    ? unknown_number
                    : static_cast<std::uint64_t>(at - own_field->enumerators.begin()));
        }
        kind.moves.push_back(std::move(move));
    }
    return kind;
}

SchemaBridge::SchemaBridge(const StoredSchema& from) {
    for (const StoredKind& kind : from.kinds) {
        std::vector<WordClass> classes;
        for (const StoredField& field : kind.fields)
            classes.insert(classes.end(), field.words.begin(), field.words.end());
        codings_.push_back(make_coding(std::move(classes)));
        kinds_.push_back(bridge_of(kind));
    }
}

bool SchemaBridge::carry_out(const Move& move, const PackedFields& from, PackedFields& to) {
    if (!move.numbers.empty()) {
        if (from[move.from] >= move.numbers.size()) return false;
        const std::uint64_t number = move.numbers[from[move.from]];
        if (number != unknown_number) to[move.to] = number;
        return true;
    }
    std::copy_n(from.begin() + move.from, move.count, to.begin() + move.to);
    // A list that has no room here loses its end.
    if (move.is_list) to[move.to] = std::min<std::uint64_t>(to[move.to], move.count - 1);
    return true;
}

SchemaBridge::Outcome SchemaBridge::translate(Row& row) const {
    const Kind& kind = kinds_[row.kind];
    if (!kind.is_known) return Outcome::unknown;
    PackedFields words = kind.defaults;
    for (const Move& move : kind.moves)
        if (!carry_out(move, row.words, words)) return Outcome::invalid;
    words[kind.node_to] = row.words[kind.node_from];
    row.words = words;
    row.kind = kind.here;
    return Outcome::known;
}

}  // namespace brokerscope::sim
