#pragma once
// Reads described structs (codec.h) from bytes that may be anything. The first thing that does not
// fit is kept as the error; from there on every read yields nothing, and the walk ends by itself.
//
// Memory grows only with what was really read: a count of a billion elements in a frame of ten
// bytes ends at the tenth byte. Record data are slices of the frame and are not copied.

#include "core/base/error_code.h"
#include "core/base/types.h"
#include "core/base/varint.h"
#include "core/protocol/codec.h"

#include <algorithm>
#include <bit>
#include <concepts>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

namespace brokerscope::core {

class Decoder {
public:
    /// Reads [at, size) of `frame`, which must outlive the decoder.
    Decoder(const SharedBytes& frame, std::size_t at, std::int16_t version, bool flexible)
        : frame_(frame), at_(at), end_(frame.size()), version_(version), flexible_(flexible) {
        ASSERT(at <= frame.size());
    }

    std::size_t position() const { return at_; }
    const std::optional<DecodeError>& error() const { return error_; }

    /// Nothing may be left. Call it last.
    void finish() {
        if (at_ != end_) fail(DecodeFault::trailing_bytes);
    }

    /// A struct's fields, and behind them its tagged ones.
    template <class Struct>
    void structure(Struct& value) {
        Struct::describe(*this, value);
        if (!flexible_) return;
        const std::uint32_t tags = uvarint();
        std::int64_t previous = -1;
        for (std::uint32_t i = 0; i < tags && !error_; ++i) tagged_field(value, previous);
    }

    /// Inlined by force: most fields are one integer, for which a call costs more than the work.
    template <class T>
    [[gnu::always_inline]] void field(T& value, Versions versions = every, const auto&...) {
        if (versions.contain(version_) && !error_) get(value, versions);
    }
    template <class Struct>
    void field(Struct& value, Flattened) {
        Struct::describe(*this, value);
    }

    /// Tagged fields follow the others, and are read in a walk each.
    template <class T>
    void field(T&, Tagged, const auto&...) {}

    template <std::integral Int>
    [[gnu::always_inline]] Int integer() {
        if (!need(sizeof(Int))) return 0;
        const Int value = load_big_endian<Int>(frame_.data() + at_);
        at_ += sizeof(Int);
        return value;
    }
    std::uint32_t uvarint() {
        if (error_ || at_ == end_ || frame_.data()[at_] >= std::byte{0x80}) return long_uvarint();
        return std::to_integer<std::uint32_t>(frame_.data()[at_++]);
    }

    void fail(DecodeFault reason) { fail(reason, at_); }

private:
    /// Reads the field with the tag `wanted`, if the struct has one.
    struct TagReader {
        Decoder& decoder;
        std::uint32_t wanted = 0;
        bool found = false;

        template <class T>
        void field(T&, Versions = every, const auto&...) {}
        template <class T>
        void field(T& value, Tagged tagged, const auto&...) {
            const auto [tag, versions] = tagged;
            if (tag != wanted || !versions.contain(decoder.version_)) return;
            found = true;
            decoder.get(value, versions);
        }
    };
    static constexpr std::int64_t null = -1;

    void fail(DecodeFault reason, std::size_t position);
    [[gnu::always_inline]] bool need(std::size_t count) {
        if (!error_ && count <= end_ - at_) [[likely]]
            return true;
        fail(DecodeFault::truncated);
        return false;
    }
    std::uint32_t long_uvarint();

    template <class Struct>
    void tagged_field(Struct& value, std::int64_t& previous) {
        const std::size_t tag_at = at_;
        const std::uint32_t tag = uvarint();
        const std::uint32_t size = uvarint();
        if (!need(size)) return;
        if (tag <= previous) return fail(DecodeFault::bad_tag, tag_at);
        previous = tag;
        const std::size_t outer_end = end_;
        end_ = at_ + size;
        TagReader reader{*this, tag};
        Struct::describe(reader, value);
        if (!reader.found) at_ = end_;  // from a later Kafka: skipped, as the rules of tags ask
        if (at_ != end_) fail(DecodeFault::bad_tag, tag_at);
        end_ = outer_end;
    }

    template <class T>
    [[gnu::always_inline]] void get(T& value, Versions versions) {
        if constexpr (std::same_as<T, bool>) {
            value = integer<std::int8_t>() != 0;
        } else if constexpr (std::integral<T>) {
            value = integer<T>();
        } else if constexpr (std::same_as<T, double>) {
            value = std::bit_cast<double>(integer<std::uint64_t>());
        } else if constexpr (std::is_enum_v<T>) {
            value = static_cast<T>(integer<std::underlying_type_t<T>>());
        } else {
            get_composed(value, versions);
        }
    }

    void get_composed(Uuid& id, Versions);
    template <class Struct>
    void get_composed(Struct& value, Versions) {
        structure(value);
    }
    void get_composed(std::string& text, Versions) { get_counted(text, text_length(), every); }
    void get_composed(SharedBytes& bytes, Versions) { get_counted(bytes, length(), every); }
    template <class T>
    void get_composed(std::vector<T>& elements, Versions versions) {
        get_counted(elements, length(), versions);
    }
    template <class T>
    void get_composed(std::optional<T>& value, Versions versions) {
        const std::size_t length_at = at_;
        std::int64_t count = 0;
        if constexpr (std::same_as<T, std::string>)
            count = text_length();
        else if constexpr (is_counted<T>)
            count = length();
        else
            count = integer<std::int8_t>() < 0 ? null : 1;
        if (count == null) {
            value.reset();
            if (version_ < versions.first_nullable) fail(DecodeFault::unexpected_null, length_at);
        } else if constexpr (is_counted<T>) {
            get_counted(value.emplace(), count, versions);
        } else {
            get(value.emplace(), versions);
        }
    }

    /// `count` is what stood before the bytes or elements; null is an error here.
    void get_counted(std::string& text, std::int64_t count, Versions);
    void get_counted(SharedBytes& bytes, std::int64_t count, Versions);
    template <class T>
    void get_counted(std::vector<T>& elements, std::int64_t count, Versions versions) {
        elements.clear();
        // Every element takes up a byte or more.
        if (!countable(count)) return;
        constexpr std::int64_t reserved_max = 32;
        elements.reserve(static_cast<std::size_t>(std::min(count, reserved_max)));
        for (std::int64_t i = 0; i < count && !error_; ++i) get(elements.emplace_back(), versions);
    }

    /// Lengths as written; `null` for null. Anything below that is an error.
    std::int64_t text_length();
    std::int64_t length();
    /// Is `count` no null and no more than the bytes that are left?
    bool countable(std::int64_t count);

    const SharedBytes& frame_;
    std::size_t at_;
    std::size_t end_;
    std::int16_t version_;
    bool flexible_;
    std::optional<DecodeError> error_;
};

}  // namespace brokerscope::core
