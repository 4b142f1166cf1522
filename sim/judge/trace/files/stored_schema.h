#pragma once
// What a trace file says of its own events, so that every later product can read it.
//
// It is a text, a line a kind and behind it a line a field:
//
//   leader.elected
//    partition ni partition
//    leader p integer
//    role i enumerator leader follower
//
// A field has its name, a letter for each of its words (how they are coded, see `WordClass`), its
// type and, for an enumerator, the texts of its values by number. Kinds are numbered in this order.

#include "core/base/bytes.h"
#include "sim/judge/trace/packed_event.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

struct StoredField {
    std::string name;
    std::vector<WordClass> words;
    std::string type;
    std::vector<std::string> enumerators;
    friend bool operator==(const StoredField&, const StoredField&) = default;
};

struct StoredKind {
    std::string name;
    std::vector<StoredField> fields;
    friend bool operator==(const StoredKind&, const StoredKind&) = default;
    const StoredField* field(std::string_view name) const;
};

struct StoredSchema {
    std::vector<StoredKind> kinds;
    friend bool operator==(const StoredSchema&, const StoredSchema&) = default;
    const StoredKind* kind(std::string_view name) const;
};

/// Of the events that this product writes.
const StoredSchema& own_schema();
/// Of format 1, which did not say it: the events of the product that wrote it. It never changes.
const StoredSchema& schema_of_format_1();

std::string to_text(const StoredSchema& schema);
/// Nothing for what is no schema, or for events larger than a row of this product.
std::optional<StoredSchema> parse_schema(std::string_view text);

}  // namespace brokerscope::sim
