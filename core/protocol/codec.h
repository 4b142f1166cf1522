#pragma once
// How a message is declared: one row for each field, which serves all versions.
//
//     struct FetchTopic {
//         WIRE_FIELDS(FetchTopic,
//             (std::int32_t, partition)                 // (type, name): in every version
//             (std::string, topic, until(12))           // (type, name, versions)
//             (std::int32_t, epoch, since(12), -1)      // (type, name, versions, default)
//             (Uuid, directory, tagged(0, since(17)))   // a tagged field, in the order of its tag
//         )
//     };
//
// The rows become the members, `operator==`, and `describe(codec, self)`, which passes each field
// and the rest of its row to `codec.field`. The codec is an Encoder, a Decoder or anything else
// that visits fields.
//
// The type says how a field is written: integers big-endian, `double` by its 64 bits,
// `std::optional` is nullable, `std::vector` an array, `SharedBytes` bytes and record data, a
// struct its fields. From a message's first flexible version on, lengths are compact and every
// struct ends in its tagged fields (KIP-482), which are written only if they differ from their
// default. A field that a version does not have is not written, and keeps its default when read.
//
// FROM_REQUEST marks the fields that an error response repeats (error_response.h).

#include "core/base/bytes.h"
#include "core/base/field_rows.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace brokerscope::core {

/// The versions of a message in which a field exists.
struct Versions {
    std::int16_t first = 0;
    std::int16_t last = INT16_MAX;
    std::int16_t first_nullable = 0;  ///< before it, null cannot be written and is an error

    constexpr bool contain(std::int16_t version) const {
        return first <= version && version <= last;
    }
    constexpr Versions nullable_since(std::int16_t version) const { return {first, last, version}; }
};
inline constexpr Versions every{};
constexpr Versions since(std::int16_t first) { return {.first = first}; }
constexpr Versions until(std::int16_t last) { return {.last = last}; }
constexpr Versions between(std::int16_t first, std::int16_t last) {
    return {.first = first, .last = last};
}

struct Tagged {
    std::uint32_t tag = 0;
    Versions versions;
};
constexpr Tagged tagged(std::uint32_t tag, Versions versions = every) { return {tag, versions}; }

/// For a struct whose fields stand among those of its parent, without tagged fields of their own.
struct Flattened : Versions {};
inline constexpr Flattened flattened{};

/// A field of a response that repeats `get(part)`, of the part of the request that it answers.
template <class Get>
struct FromRequest : Versions {
    Get get;
};
template <class Get>
constexpr FromRequest<Get> operator|(Versions versions, FromRequest<Get> from) {
    return {versions, from.get};
}

/// Where the request lists plain values, such as group IDs, `member` is that value itself.
#define FROM_REQUEST(member)                                                              \
    FromRequest(every, [](const auto& part) -> const auto& {                              \
        if constexpr (requires { std::remove_cvref_t<decltype(part)>::has_wire_fields; }) \
            return part.member;                                                           \
        else                                                                              \
            return part;                                                                  \
    })

#define WIRE_FIELDS(Struct, ...)                                                      \
    BROKERSCOPE_ROWS(WIRE_MEMBER_A __VA_ARGS__)                                       \
    static constexpr bool has_wire_fields = true;                                     \
    bool operator==(const Struct&) const = default;                                   \
    static void describe([[maybe_unused]] auto& codec, [[maybe_unused]] auto& self) { \
        BROKERSCOPE_ROWS(WIRE_VISIT_A __VA_ARGS__)                                    \
    }

// clang-format off
#define WIRE_DEFAULT(versions, ...) __VA_ARGS__
#define WIRE_MEMBER_A(type, name, ...) type name{WIRE_DEFAULT(__VA_ARGS__)}; WIRE_MEMBER_B
#define WIRE_MEMBER_B(type, name, ...) type name{WIRE_DEFAULT(__VA_ARGS__)}; WIRE_MEMBER_A
#define WIRE_VISIT_A(type, name, ...) codec.field(self.name __VA_OPT__(,) __VA_ARGS__); WIRE_VISIT_B
#define WIRE_VISIT_B(type, name, ...) codec.field(self.name __VA_OPT__(,) __VA_ARGS__); WIRE_VISIT_A
#define WIRE_MEMBER_A_END
#define WIRE_MEMBER_B_END
#define WIRE_VISIT_A_END
#define WIRE_VISIT_B_END
// clang-format on

/// Has this type a length or count before it? Then null is written there; before a struct that may
/// be null stands a byte of its own, 1 or -1 for null.
template <class T>
inline constexpr bool is_counted = false;
template <>
inline constexpr bool is_counted<std::string> = true;
template <>
inline constexpr bool is_counted<SharedBytes> = true;
template <class T>
inline constexpr bool is_counted<std::vector<T>> = true;

enum class DecodeFault : std::uint8_t {
    truncated,            ///< the bytes end inside a field
    bad_length,           ///< a length or count that no message can have
    unexpected_null,      ///< null where this version has none
    bad_tag,              ///< tagged fields out of order, or of another size than they say
    bad_frame,            ///< a metadata record of an unknown frame
    unknown_api,          ///< no request, or record, of this number
    unsupported_version,  ///< not a version that this build speaks
    trailing_bytes,       ///< something lies behind the end
};
/// A sentence part: "the bytes end inside a field".
std::string_view to_string(DecodeFault fault);

/// What could not be read, and at which byte of the frame.
struct DecodeError {
    DecodeFault reason;
    std::size_t position = 0;
    friend bool operator==(const DecodeError&, const DecodeError&) = default;
};

}  // namespace brokerscope::core
