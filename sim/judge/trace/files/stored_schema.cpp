#include "sim/judge/trace/files/stored_schema.h"

#include "core/base/assert.h"
#include "sim/judge/trace/codec.h"

#include <algorithm>
#include <array>
#include <utility>

namespace brokerscope::sim {

namespace {

/// In files for ever: a letter never changes its meaning.
constexpr std::array<std::pair<char, WordClass>, 5> class_letters{{{'p', WordClass::plain},
                                                                   {'c', WordClass::counter},
                                                                   {'h', WordClass::hash},
                                                                   {'n', WordClass::name},
                                                                   {'i', WordClass::identity}}};
/// A kind is one byte in a coded event.
constexpr std::size_t kinds_max = 256;
constexpr std::size_t text_bytes_max = 1 << 20;

std::string_view type_name(FieldType type) {
    switch (type) {
        case FieldType::boolean: return "boolean";
        case FieldType::integer: return "integer";
        case FieldType::hash: return "hash";
        case FieldType::name: return "name";
        case FieldType::enumerator: return "enumerator";
        case FieldType::api: return "api";
        case FieldType::error: return "error";
        case FieldType::instant: return "instant";
        case FieldType::event: return "event";
        case FieldType::partition: return "partition";
        case FieldType::brokers: return "brokers";
    }
    UNREACHABLE("a type of field without a name");
}

StoredKind stored(const KindSchema& kind) {
    StoredKind result{.name = std::string(kind.kind), .fields = {}};
    for (std::size_t i = 0; i < kind.fields.size(); ++i) {
        const FieldSchema& field = kind.fields[i];
        const std::size_t end =
            i + 1 < kind.fields.size() ? kind.fields[i + 1].word : kind.words.size();
        result.fields.push_back(
            {.name = std::string(field.name),
             .words = {kind.words.begin() + static_cast<std::ptrdiff_t>(field.word),
                       kind.words.begin() + static_cast<std::ptrdiff_t>(end)},
             .type = std::string(type_name(field.type)),
             .enumerators = {field.enumerators.begin(), field.enumerators.end()}});
    }
    return result;
}

/// Takes what stands before `end` off the front of `text`.
std::string_view take_until(std::string_view& text, char end) {
    const std::size_t size = std::min(text.find(end), text.size());
    const std::string_view taken = text.substr(0, size);
    text.remove_prefix(std::min(size + 1, text.size()));
    return taken;
}

std::optional<StoredField> parse_field(std::string_view line) {
    StoredField field;
    field.name = take_until(line, ' ');
    for (const char letter : take_until(line, ' ')) {
        const auto known =
            std::ranges::find(class_letters, letter, &std::pair<char, WordClass>::first);
        if (known == class_letters.end()) return std::nullopt;
        field.words.push_back(known->second);
    }
    field.type = take_until(line, ' ');
    while (!line.empty()) field.enumerators.emplace_back(take_until(line, ' '));
    if (field.name.empty() || field.words.empty() || field.type.empty()) return std::nullopt;
    return field;
}

}  // namespace

const StoredField* StoredKind::field(std::string_view wanted) const {
    const auto at = std::ranges::find(fields, wanted, &StoredField::name);
    return at == fields.end() ? nullptr : &*at;
}

const StoredKind* StoredSchema::kind(std::string_view wanted) const {
    const auto at = std::ranges::find(kinds, wanted, &StoredKind::name);
    return at == kinds.end() ? nullptr : &*at;
}

const StoredSchema& own_schema() {
    static const StoredSchema own = [] {
        StoredSchema made;
        for (trace::KindIndex kind = 0; kind < trace::kind_count; ++kind)
            made.kinds.push_back(stored(schema(kind)));
        return made;
    }();
    return own;
}

std::string to_text(const StoredSchema& schema) {
    std::string text;
    for (const StoredKind& kind : schema.kinds) {
        text += kind.name + '\n';
        for (const StoredField& field : kind.fields) {
            text += ' ' + field.name + ' ';
            for (const WordClass word : field.words)
                text += std::ranges::find(class_letters, word, &std::pair<char, WordClass>::second)
                            ->first;
            text += ' ' + field.type;
            for (const std::string& enumerator : field.enumerators) text += ' ' + enumerator;
            text += '\n';
        }
    }
    return text;
}

std::optional<StoredSchema> parse_schema(std::string_view text) {
    if (text.size() > text_bytes_max) return std::nullopt;
    StoredSchema schema;
    std::size_t words = 0;
    std::size_t counters = 0;
    while (!text.empty()) {
        std::string_view line = take_until(text, '\n');
        if (!line.starts_with(' ')) {
            if (line.empty() || schema.kinds.size() == kinds_max) return std::nullopt;
            schema.kinds.push_back({.name = std::string(line), .fields = {}});
            words = 1;  // its node
            counters = 0;
            continue;
        }
        line.remove_prefix(1);
        auto field = parse_field(line);
        if (!field || schema.kinds.empty()) return std::nullopt;
        words += field->words.size();
        counters += static_cast<std::size_t>(std::ranges::count(field->words, WordClass::counter));
        if (words > words_max || counters > CodecState::counters_max) return std::nullopt;
        schema.kinds.back().fields.push_back(std::move(*field));
    }
    if (schema.kinds.empty()) return std::nullopt;
    return schema;
}

}  // namespace brokerscope::sim
