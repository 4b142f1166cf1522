#include "sim/judge/trace/packed_event.h"

#include "core/base/assert.h"
#include "core/base/hash.h"

#include <algorithm>
#include <concepts>
#include <limits>
#include <type_traits>

namespace brokerscope::sim {

namespace {

using core::ApiKey;
using core::ErrorCode;

template <class T>
concept Strong = requires(T t) {
    typename T::rep;
    t.value;
};
/// Numbers that go on by steps. Ids of brokers, epochs and the like mostly stay instead.
template <class T>
concept Counter = std::same_as<T, core::Offset> || std::same_as<T, trace::RecordNumber> ||
                  std::same_as<T, trace::MessageId> || std::same_as<T, trace::BatchNumber> ||
                  std::same_as<T, core::Sequence>;
template <class T>
concept OwnEnum = std::is_enum_v<T> && !std::same_as<T, ApiKey> && !std::same_as<T, ErrorCode>;

// Does an enumerator with this value exist? The compilers print a value without one as a cast.
template <auto value>
constexpr bool is_enumerator() {
    constexpr std::string_view text = __PRETTY_FUNCTION__;
    constexpr std::size_t at = text.find("value = ");
    static_assert(at != std::string_view::npos);
    return text[at + 8] != '(';
}
/// Enumerators of E, which count from 0 without a gap.
template <OwnEnum E>
constexpr std::size_t enumerator_count() {
    return []<std::size_t... I>(std::index_sequence<I...>) {
        std::size_t count = 0;
        const bool contiguous = ((is_enumerator<static_cast<E>(I)>() && ++count != 0) && ...);
        (void)contiguous;
        return count;
    }(std::make_index_sequence<32>{});
}

struct FieldPacker {
    std::uint64_t* out;

    template <class T>
    void operator()(const char*, const T& value) {
        if constexpr (std::same_as<T, trace::Partition>) {
            *out++ = value.topic.value;
            *out++ = word(value.index);
        } else if constexpr (std::same_as<T, trace::BrokerList>) {
            *out++ = value.count;
            for (const std::int32_t id : value.ids) *out++ = word(id);
        } else if constexpr (std::same_as<T, core::Instant>) {
            *out++ = word(value.ns);
        } else if constexpr (Strong<T>) {
            *out++ = word(value.value);
        } else {
            *out++ = word(value);
        }
    }
    /// Sign-extended, so that differences of small negative numbers are small.
    template <class T>
    static std::uint64_t word(T value) {
        if constexpr (std::is_enum_v<T>)
            return word(static_cast<std::underlying_type_t<T>>(value));
        else if constexpr (std::signed_integral<T>)
            return static_cast<std::uint64_t>(std::int64_t{value});
        else
            return std::uint64_t{value};
    }
};

/// Writes words, and hashes them as it goes, two by one product. Inlined by force: then the
/// compiler knows of every word whether it waits for another.
struct HashingWriter {
    std::uint64_t* out;
    std::span<const std::uint64_t> name_hashes;
    std::uint64_t hash;
    std::uint64_t waiting = 0;
    bool waits = false;

    template <class T>
    [[gnu::always_inline]] void operator()(const char*, const T& value) {
        if constexpr (std::same_as<T, trace::Partition>) {
            put(value.topic);
            put(value.index);
        } else if constexpr (std::same_as<T, trace::BrokerList>) {
            put(value.count);
            for (const std::int32_t id : value.ids) put(id);
        } else {
            put(value);
        }
    }
    template <class T>
    [[gnu::always_inline]] void put(const T& value) {
        FieldPacker writer{out};
        writer("", value);
        if constexpr (std::same_as<T, trace::Name>)
            fold(name_hashes[value.value]);
        else
            fold(*out);
        ++out;
    }
    [[gnu::always_inline]] void fold(std::uint64_t word) {
        if (waits) hash = core::mix(waiting ^ 0x2d358dccaa6c78a5ULL, word ^ hash);
        waiting = word;
        waits = !waits;
    }
    /// The hash of all words. A kind always has as many, so that none is mistaken for another.
    std::uint64_t finish() const { return waits ? core::hash_step(hash, waiting) : hash; }
};

struct FieldUnpacker {
    const std::uint64_t* in;
    std::size_t names;
    bool valid = true;

    template <class T>
    void operator()(const char*, T& value) {
        if constexpr (std::same_as<T, trace::Partition>) {
            name(value.topic);
            value.index = static_cast<std::int32_t>(*in++);
        } else if constexpr (std::same_as<T, trace::BrokerList>) {
            const std::uint64_t count = *in++;
            valid = valid && count <= trace::BrokerList::capacity;
            value.count = valid ? static_cast<std::uint8_t>(count) : std::uint8_t{0};
            for (std::int32_t& id : value.ids) id = static_cast<std::int32_t>(*in++);
        } else if constexpr (std::same_as<T, trace::Name>) {
            name(value);
        } else if constexpr (std::same_as<T, core::Instant>) {
            value.ns = static_cast<std::int64_t>(*in++);
        } else if constexpr (Strong<T>) {
            value.value = static_cast<typename T::rep>(*in++);
        } else if constexpr (std::same_as<T, bool>) {
            value = *in++ != 0;
        } else if constexpr (OwnEnum<T>) {
            const std::uint64_t number = *in++;
            valid = valid && number < enumerator_count<T>();
            if (valid) value = static_cast<T>(number);
        } else {
            value = static_cast<T>(*in++);
        }
    }
    void name(trace::Name& value) {
        const std::uint64_t number = *in++;
        valid = valid && number < names;
        value.value = valid ? static_cast<std::uint32_t>(number) : 0;
    }
};

template <OwnEnum E>
std::vector<std::string_view> texts_of() {
    std::vector<std::string_view> texts;
    for (std::size_t i = 0; i < enumerator_count<E>(); ++i)
        texts.push_back(name_of(static_cast<E>(i)));
    return texts;
}

struct SchemaBuilder {
    KindSchema& into;

    template <class T>
    void operator()(const char* name, const T&) {
        FieldSchema field{name, type<T>(), into.words.size(), {}};
        if constexpr (OwnEnum<T>) field.enumerators = texts_of<T>();
        into.fields.push_back(field);
        if constexpr (std::same_as<T, trace::Partition>) {
            into.words.push_back(WordClass::name);
            into.words.push_back(WordClass::identity);
        } else if constexpr (std::same_as<T, trace::BrokerList>) {
            into.words.insert(into.words.end(), 1 + trace::BrokerList::capacity, WordClass::plain);
        } else {
            into.words.push_back(word_class<T>(name));
        }
    }
    template <class T>
    static WordClass word_class(std::string_view name) {
        if (name == "correlation_id") return WordClass::counter;
        if constexpr (std::same_as<T, trace::Name>)
            return WordClass::name;
        else if constexpr (Counter<T>)
            return WordClass::counter;
        else if constexpr (std::same_as<T, trace::LinkId> || OwnEnum<T> || std::same_as<T, ApiKey>)
            return WordClass::identity;
        else if constexpr (std::same_as<T, trace::ContentHash> || std::same_as<T, std::uint64_t>)
            return WordClass::hash;
        else
            return WordClass::plain;
    }
    template <class T>
    static constexpr FieldType type() {
        if constexpr (std::same_as<T, bool>)
            return FieldType::boolean;
        else if constexpr (std::same_as<T, trace::Name>)
            return FieldType::name;
        else if constexpr (std::same_as<T, trace::Partition>)
            return FieldType::partition;
        else if constexpr (std::same_as<T, trace::BrokerList>)
            return FieldType::brokers;
        else if constexpr (std::same_as<T, core::Instant>)
            return FieldType::instant;
        else if constexpr (std::same_as<T, trace::EventId>)
            return FieldType::event;
        else if constexpr (std::same_as<T, ApiKey>)
            return FieldType::api;
        else if constexpr (std::same_as<T, ErrorCode>)
            return FieldType::error;
        else if constexpr (OwnEnum<T>)
            return FieldType::enumerator;
        else if constexpr (std::same_as<T, trace::ContentHash> || std::same_as<T, std::uint64_t>)
            return FieldType::hash;
        else
            return FieldType::integer;
    }
};

/// A constant, because code that constructs each kind takes the compiler twenty seconds.
constexpr auto blank_payloads = []<std::size_t... I>(std::index_sequence<I...>) {
    return std::array{trace::Payload(std::in_place_index<I>)...};
}(std::make_index_sequence<trace::kind_count>{});

KindSchema make_schema(const trace::Payload& blank) {
    KindSchema result;
    result.kind = trace::kind_of(blank);
    trace::visit_fields(blank, SchemaBuilder{result});
    ASSERT(result.words.size() + 1 <= words_max, "an event with more fields than a row holds");
    return result;
}

using SchemaTable = std::array<KindSchema, trace::kind_count>;

const SchemaTable& schemas() {
    static const SchemaTable table = [] {
        SchemaTable made;
        std::ranges::transform(blank_payloads, made.begin(), make_schema);
        return made;
    }();
    return table;
}

}  // namespace

const FieldSchema* KindSchema::field(std::string_view name) const {
    for (const FieldSchema& candidate : fields)
        if (candidate.name == name) return &candidate;
    return nullptr;
}

const KindSchema& schema(trace::KindIndex kind) { return schemas().at(kind); }

const trace::Payload& blank_payload(trace::KindIndex kind) { return blank_payloads.at(kind); }

std::size_t to_words(const trace::Payload& payload, PackedFields& words) {
    return trace::visit_fact(
        [&](const auto& fact) {
            FieldPacker writer{words.data()};
            fact.fields(fact, writer);
            return static_cast<std::size_t>(writer.out - words.data());
        },
        payload);
}

namespace {

void fill_head(const trace::Event& event, Row& row) {
    row.id = event.id;
    row.time = event.time;
    row.cause = event.cause;
    row.kind = static_cast<std::uint32_t>(event.payload.index());
}

}  // namespace

void to_row(const trace::Event& event, Row& row) {
    fill_head(event, row);
    row.words[to_words(event.payload, row.words)] = event.node.value;
}

void to_row(const trace::Event& event, Row& row, std::span<const std::uint64_t> name_hashes,
            std::uint64_t& hash) {
    fill_head(event, row);
    trace::visit_fact(
        [&](const auto& fact) {
            HashingWriter writer{row.words.data(), name_hashes, hash};
            fact.fields(fact, writer);
            *writer.out = event.node.value;
            hash = writer.finish();
        },
        event.payload);
}

trace::Event to_event(const Row& row, std::size_t names) {
    trace::Event event{.id = row.id, .time = row.time, .cause = row.cause};
    const bool good = from_words(row.kind, row.words, names, event.payload);
    ASSERT(good, "a row has the words of an event");
    event.node = trace::Name{static_cast<std::uint32_t>(row.words[schema(row.kind).words.size()])};
    return event;
}

bool from_words(trace::KindIndex kind, const PackedFields& words, std::size_t names,
                trace::Payload& payload) {
    payload = blank_payload(kind);
    FieldUnpacker reader{words.data(), names};
    trace::visit_fields(payload, reader);
    return reader.valid;
}

}  // namespace brokerscope::sim
