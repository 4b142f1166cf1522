#pragma once
// Events of another product in the words of this one.
//
// Kinds and fields are the same if they have the same name (and a field its type), enumerators if
// they have the same text. What this product does not know is passed over; what the other one did
// not know has the value that a new event has in `core/trace`: a field that is added to an event
// gets as default what was true before there was the field.

#include "sim/judge/trace/codec.h"
#include "sim/judge/trace/files/stored_schema.h"

#include <cstdint>
#include <span>
#include <vector>

namespace brokerscope::sim {

class SchemaBridge {
public:
    explicit SchemaBridge(const StoredSchema& from);

    /// How the events are coded; as long as this lives.
    std::span<const KindCoding> codings() const { return codings_; }

    enum class Outcome : std::uint8_t {
        known,
        unknown,  ///< this product has no such kind
        invalid,  ///< no product can have written this
    };
    /// Puts `row`, as it was decoded, into this product's words.
    Outcome translate(Row& row) const;

private:
    /// What becomes of a stretch of words.
    struct Move {
        std::size_t from = 0;
        std::size_t to = 0;
        std::size_t count = 1;
        /// Of an enumerator: by its number there, the number here; `unknown_number`: passed over.
        std::vector<std::uint64_t> numbers;
        bool is_list = false;  ///< of brokers: its first word says how many there are
    };
    struct Kind {
        bool is_known = false;
        std::uint32_t here = 0;
        std::size_t node_from = 0;
        std::size_t node_to = 0;
        PackedFields defaults{};
        std::vector<Move> moves;
    };

    static Kind bridge_of(const StoredKind& from);
    static bool carry_out(const Move& move, const PackedFields& from, PackedFields& to);

    std::vector<KindCoding> codings_;
    std::vector<Kind> kinds_;
};

}  // namespace brokerscope::sim
