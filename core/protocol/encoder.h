#pragma once
// Writes described structs (codec.h) in two walks: one that counts the bytes, one that writes them
// into a frame of exactly that size. So record data are copied once, and nothing grows.

#include "core/base/error_code.h"
#include "core/base/types.h"
#include "core/base/varint.h"
#include "core/protocol/codec.h"

#include <bit>
#include <concepts>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

namespace brokerscope::core {

/// Counts what a ByteWriter would write.
class ByteCounter {
public:
    std::size_t count() const { return count_; }
    template <std::integral Int>
    void integer(Int) {
        count_ += sizeof(Int);
    }
    void uvarint(std::uint32_t value) { count_ += unsigned_varint_size(value); }
    void raw(BytesView bytes) { count_ += bytes.size(); }

private:
    std::size_t count_ = 0;
};

/// Writes into memory that a ByteCounter measured.
class ByteWriter {
public:
    explicit ByteWriter(std::byte* at) : at_(at) {}
    std::byte* at() const { return at_; }
    template <std::integral Int>
    void integer(Int value) {
        store_big_endian(at_, value);
        at_ += sizeof(Int);
    }
    void uvarint(std::uint32_t value) { at_ += store_unsigned_varint(at_, value); }
    void raw(BytesView bytes) {
        if (!bytes.empty()) std::memcpy(at_, bytes.data(), bytes.size());
        at_ += bytes.size();
    }

private:
    std::byte* at_;
};

/// Counts the tagged fields of one struct that have to be written.
struct TagCounter {
    std::int16_t version = 0;
    std::uint32_t count = 0;

    template <class T>
    void field(const T&, Versions = every, const auto&...) {}
    template <class T>
    [[gnu::always_inline]] void field(const T& value, Tagged tagged,
                                      const std::type_identity_t<T>& absent = T{}) {
        if (tagged.versions.contain(version) && !(value == absent)) ++count;
    }
};

template <class Sink>
class Encoder {
public:
    Encoder(Sink& sink, std::int16_t version, bool flexible)
        : sink_(sink), version_(version), flexible_(flexible) {}

    /// A struct's fields, and behind them its tagged ones.
    template <class Struct>
    void structure(const Struct& value) {
        Struct::describe(*this, value);
        if (!flexible_) return;
        TagCounter tags{version_};
        Struct::describe(tags, value);
        sink_.uvarint(tags.count);
        if (tags.count == 0) return;
        TagWriter writer{*this};
        Struct::describe(writer, value);
    }

    /// Inlined by force: most fields are one integer, for which a call costs more than the work.
    template <class T>
    [[gnu::always_inline]] void field(const T& value, Versions versions = every, const auto&...) {
        if (versions.contain(version_)) put(value, versions);
    }
    template <class Struct>
    void field(const Struct& value, Flattened) {
        Struct::describe(*this, value);
    }

    /// Tagged fields follow the others, in walks of their own.
    template <class T>
    void field(const T&, Tagged, const auto&...) {}

    /// One value without regard to versions, as it would stand in a struct.
    template <class T>
    [[gnu::always_inline]] void put(const T& value, Versions versions) {
        if constexpr (std::same_as<T, bool>) {
            sink_.integer(static_cast<std::int8_t>(value));
        } else if constexpr (std::integral<T>) {
            sink_.integer(value);
        } else if constexpr (std::same_as<T, double>) {
            sink_.integer(std::bit_cast<std::uint64_t>(value));
        } else if constexpr (std::is_enum_v<T>) {
            sink_.integer(static_cast<std::underlying_type_t<T>>(value));
        } else {
            put_composed(value, versions);
        }
    }

private:
    struct TagWriter {
        Encoder& encoder;

        template <class T>
        void field(const T&, Versions = every, const auto&...) {}
        template <class T>
        void field(const T& value, Tagged tagged, const std::type_identity_t<T>& absent = T{}) {
            const auto [tag, versions] = tagged;
            if (!versions.contain(encoder.version_) || value == absent) return;
            ByteCounter counter;
            Encoder<ByteCounter> measure{counter, encoder.version_, encoder.flexible_};
            measure.put(value, versions);
            encoder.sink_.uvarint(tag);
            encoder.sink_.uvarint(length_of(counter.count()));
            encoder.put(value, versions);
        }
    };

    static std::uint32_t length_of(std::size_t size) {
        ASSERT(size < std::size_t{INT32_MAX}, "no frame is as large as 2 GiB");
        return static_cast<std::uint32_t>(size);
    }

    void put_composed(const Uuid& id, Versions) { sink_.raw(std::as_bytes(std::span{id.bytes})); }
    /// No string of Kafka's is longer than 32767 bytes. One that quotes a client's may be: it is
    /// cut.
    void put_composed(const std::string& whole, Versions) {
        const std::string_view text = std::string_view(whole).substr(0, INT16_MAX);
        if (flexible_)
            sink_.uvarint(length_of(text.size()) + 1);
        else
            sink_.integer(static_cast<std::int16_t>(text.size()));
        sink_.raw(as_bytes(text));
    }
    void put_composed(const SharedBytes& bytes, Versions) {
        put_length(bytes.size());
        sink_.raw(bytes.view());
    }
    template <class T>
    void put_composed(const std::vector<T>& elements, Versions versions) {
        put_length(elements.size());
        for (const T& element : elements) put(element, versions);
    }
    template <class T>
    void put_composed(const std::optional<T>& value, Versions versions) {
        ASSERT(value || version_ >= versions.first_nullable, "this version has no null here");
        if constexpr (!is_counted<T>) sink_.integer(static_cast<std::int8_t>(value ? 1 : -1));
        if (value) return put(*value, versions);
        if constexpr (!is_counted<T>) return;
        if (flexible_) {
            sink_.uvarint(0);
        } else if constexpr (std::same_as<T, std::string>) {
            sink_.integer(std::int16_t{-1});
        } else {
            sink_.integer(std::int32_t{-1});
        }
    }
    template <class Struct>
    void put_composed(const Struct& value, Versions) {
        structure(value);
    }

    void put_length(std::size_t size) {
        const std::uint32_t length = length_of(size);
        if (flexible_)
            sink_.uvarint(length + 1);
        else
            sink_.integer(static_cast<std::int32_t>(length));
    }

    Sink& sink_;
    std::int16_t version_;
    bool flexible_;
};

}  // namespace brokerscope::core
