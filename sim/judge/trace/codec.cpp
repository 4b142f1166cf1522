#include "sim/judge/trace/codec.h"

#include "core/base/assert.h"
#include "core/base/hash.h"
#include "core/base/varint.h"

#include <algorithm>
#include <bit>

namespace brokerscope::sim {

namespace {

constexpr std::uint64_t gap_bit = 1;
constexpr std::uint64_t time_bit = 2;
constexpr std::uint64_t cause_bit = 4;
constexpr unsigned first_word_bit = 3;
constexpr std::uint8_t kind_follows = 0x80;
constexpr std::uint8_t hash_follows = 0xff;

/// Large odd numbers, one for each word of a subject.
constexpr std::array<std::uint64_t, words_max> factors = [] {
    std::array<std::uint64_t, words_max> made{};
    for (std::size_t i = 0; i < words_max; ++i) made[i] = core::hash_step(0, i) | 1;
    return made;
}();

std::size_t rank(WordClass word_class) {
    switch (word_class) {
        case WordClass::counter: return 0;
        case WordClass::hash: return 1;
        case WordClass::plain: return 2;
        case WordClass::identity: return 3;
        case WordClass::name: return 4;
    }
    UNREACHABLE("a class of words without a rank");
}

}  // namespace

KindCoding make_coding(std::vector<WordClass> classes) {
    classes.push_back(WordClass::name);
    KindCoding coding;
    coding.count = static_cast<std::uint8_t>(classes.size());
    std::vector<std::uint8_t> order;
    for (std::size_t i = 0; i < classes.size(); ++i) order.push_back(static_cast<std::uint8_t>(i));
    std::ranges::stable_sort(order, {}, [&](std::uint8_t i) { return rank(classes[i]); });
    std::ranges::copy(order, coding.order.begin());
    for (const WordClass word_class : classes) {
        if (rank(word_class) < rank(WordClass::hash)) ++coding.hashes_from;
        if (rank(word_class) < rank(WordClass::plain)) ++coding.plain_from;
        if (rank(word_class) < rank(WordClass::identity)) ++coding.subject_from;
    }
    ASSERT(coding.hashes_from <= CodecState::counters_max,
           "an event with more counters than a slot holds");
    return coding;
}

namespace {

using Codings = std::array<KindCoding, trace::kind_count>;

const Codings& codings() {
    static const Codings table = [] {
        Codings made;
        for (trace::KindIndex kind = 0; kind < trace::kind_count; ++kind)
            made[kind] = make_coding(schema(kind).words);
        return made;
    }();
    return table;
}

std::byte* put(std::byte* at, std::uint64_t value) {
    return at + core::store_unsigned_varint(at, value);
}
std::uint64_t zigzag_of(std::uint64_t difference) {
    return core::zigzag(static_cast<std::int64_t>(difference));
}
std::uint64_t unzigzag_of(std::uint64_t coded) {
    return static_cast<std::uint64_t>(core::unzigzag(coded));
}
bool take_number(core::BytesView& bytes, std::uint64_t& value) {
    if (!bytes.empty() && std::to_integer<std::uint8_t>(bytes[0]) < 0x80) {
        value = std::to_integer<std::uint64_t>(bytes[0]);
        bytes = bytes.subspan(1);
        return true;
    }
    const auto read = core::load_unsigned_varint<std::uint64_t>(bytes);
    if (!read) return false;
    value = read.value;
    bytes = bytes.subspan(read.size);
    return true;
}
bool take_byte(core::BytesView& bytes, std::uint8_t& value) {
    if (bytes.empty()) return false;
    value = std::to_integer<std::uint8_t>(bytes[0]);
    bytes = bytes.subspan(1);
    return true;
}

}  // namespace

EventCoder::EventCoder() : codings_(codings().data()) {}
EventDecoder::EventDecoder() : codings_(codings()) {}

CodecState::CodecState() : slots_(slot_count) {}

CodecState::Slot& CodecState::start(std::size_t slot_index, std::uint32_t kind,
                                    const KindCoding& coding) {
    Slot& slot = slots_[slot_index];
    slot.kind = kind;
    slot.life = life_;
    slot.step.fill(0);
    std::fill_n(slot.last.begin(), coding.count, 0);
    return slot;
}

void CodecState::reset() {
    ++life_;
    recent_.fill(0);
    id_ = UINT64_MAX;
    cause_ = UINT64_MAX;
    time_ = 0;
}

inline std::size_t EventCoder::choose_slot(const Row& row, const KindCoding& coding) {
    std::uint64_t state = row.kind * 0x9e3779b97f4a7c15ULL;
    const std::size_t count = coding.count;
    for (std::size_t i = coding.subject_from; i < count; ++i)
        state += row.words[coding.order[i]] * factors[i];
    return state >> (64 - CodecState::slot_bits);
}

inline std::byte* EventCoder::put_hash(std::byte* at, std::uint64_t word) {
    std::uint64_t& recent = state_.recent_[word % CodecState::recent_count];
    if (recent == word) {
        *at = static_cast<std::byte>(word % CodecState::recent_count);
        return at + 1;
    }
    recent = word;
    *at = std::byte{hash_follows};
    core::store_big_endian<std::uint64_t>(at + 1, word);
    return at + 1 + sizeof word;
}

/// The mask, and what it announces of the event's id, time and cause.
inline std::byte* EventCoder::put_head(std::byte* at, const Row& row, std::uint64_t mask) const {
    const std::uint64_t gap = row.id.value - state_.id_ - 1;
    const bool moved = row.time.ns != state_.time_;
    const bool caused = row.cause.value != state_.cause_;
    if (gap != 0) mask |= gap_bit;
    if (moved) mask |= time_bit;
    if (caused) mask |= cause_bit;
    at = put(at, mask);
    if (gap != 0) at = put(at, gap);
    if (moved)
        at = put(at, zigzag_of(static_cast<std::uint64_t>(row.time.ns) -
                               static_cast<std::uint64_t>(state_.time_)));
    if (caused)
        at = put(at,
                 row.cause == trace::no_event ? 0 : 1 + zigzag_of(row.id.value - row.cause.value));
    return at;
}

std::byte* EventCoder::code(const Row& row, std::byte* out) {
    ASSERT(row.id.value != UINT64_MAX);
    ASSERT(state_.id_ == UINT64_MAX || row.id.value > state_.id_, "ids of a trace ascend");
    const KindCoding& coding = codings_[row.kind];
    const PackedFields& words = row.words;
    const std::size_t slot_index = choose_slot(row, coding);
    CodecState::Slot& slot = state_.slots_[slot_index];
    const bool starts = !state_.is_of(slot, row.kind);
    if (starts) state_.start(slot_index, row.kind, coding);

    // First what moved, without jumps: which words of an event move is hard to foresee.
    std::array<std::uint64_t, words_max> moved;
    std::uint64_t mask = 0;
    std::size_t i = 0;
    // Counted in words of their own: the bytes of the table might be what is written to below.
    const std::size_t hashes_from = coding.hashes_from;
    const std::size_t plain_from = coding.plain_from;
    const std::size_t count = coding.count;
    for (; i < hashes_from; ++i) {
        const std::size_t at = coding.order[i];
        const std::uint64_t step = words[at] - slot.last[at];
        moved[i] = step - slot.step[i];
        slot.last[at] = words[at];
        slot.step[i] = step;
        mask |= std::uint64_t{moved[i] != 0} << i;
    }
    const auto note_moved = [&](std::size_t end) {
        for (; i < end; ++i) {
            const std::size_t at = coding.order[i];
            moved[i] = words[at] - slot.last[at];
            slot.last[at] = words[at];
            mask |= std::uint64_t{moved[i] != 0} << i;
        }
    };
    note_moved(coding.subject_from);
    // The slot was chosen by the subject: mostly it is the same.
    std::uint64_t other_subject = 0;
    for (std::size_t j = i; j < count; ++j)
        other_subject |= words[coding.order[j]] ^ slot.last[coding.order[j]];
    if (other_subject != 0) note_moved(count);

    *out++ = static_cast<std::byte>(slot_index | (starts ? kind_follows : 0));
    if (starts) *out++ = static_cast<std::byte>(row.kind);
    out = put_head(out, row, mask << first_word_bit);
    for (; mask != 0; mask &= mask - 1) {
        i = static_cast<std::size_t>(std::countr_zero(mask));
        const bool is_hash = hashes_from <= i && i < plain_from;
        out = is_hash ? put_hash(out, words[coding.order[i]]) : put(out, zigzag_of(moved[i]));
    }
    state_.id_ = row.id.value;
    state_.time_ = row.time.ns;
    state_.cause_ = row.cause.value;
    return out;
}

const CodecState::Slot* EventDecoder::take_event(core::BytesView& bytes) {
    std::uint8_t first = 0;
    if (!take_byte(bytes, first)) return nullptr;
    const std::size_t slot_index = first & (CodecState::slot_count - 1);
    CodecState::Slot& slot = state_.slots_[slot_index];
    if ((first & kind_follows) != 0) {
        std::uint8_t kind = 0;
        if (!take_byte(bytes, kind) || kind >= codings_.size()) return nullptr;
        state_.start(slot_index, kind, codings_[kind]);
    }
    if (!state_.is_of(slot, slot.kind)) return nullptr;
    const KindCoding& coding = codings_[slot.kind];

    std::uint64_t mask = 0;
    std::uint64_t gap = 0;
    std::uint64_t moved = 0;
    if (!take_number(bytes, mask)) return nullptr;
    if ((mask & gap_bit) != 0 && !take_number(bytes, gap)) return nullptr;
    if ((mask & time_bit) != 0 && !take_number(bytes, moved)) return nullptr;
    state_.id_ += gap + 1;
    state_.time_ =
        static_cast<std::int64_t>(static_cast<std::uint64_t>(state_.time_) + unzigzag_of(moved));
    if ((mask & cause_bit) != 0) {
        std::uint64_t cause = 0;
        if (!take_number(bytes, cause)) return nullptr;
        state_.cause_ = cause == 0 ? UINT64_MAX : state_.id_ - unzigzag_of(cause - 1);
    }
    for (std::size_t i = 0; i < coding.count; ++i) {
        const std::size_t at = coding.order[i];
        const bool is_counter = i < coding.hashes_from;
        std::uint64_t word = slot.last[at] + (is_counter ? slot.step[i] : 0);
        if ((mask >> (first_word_bit + i) & 1) != 0) {
            if (is_counter || i >= coding.plain_from) {
                std::uint64_t difference = 0;
                if (!take_number(bytes, difference)) return nullptr;
                word += unzigzag_of(difference);
            } else {
                std::uint8_t place = 0;
                if (!take_byte(bytes, place)) return nullptr;
                if (place < CodecState::recent_count) {
                    word = state_.recent_[place];
                } else {
                    if (bytes.size() < sizeof word) return nullptr;
                    word = core::load_big_endian<std::uint64_t>(bytes.data());
                    bytes = bytes.subspan(sizeof word);
                    state_.recent_[word % CodecState::recent_count] = word;
                }
            }
        }
        if (is_counter) slot.step[i] = word - slot.last[at];
        slot.last[at] = word;
    }
    return &slot;
}

bool EventDecoder::decode(core::BytesView& bytes, std::size_t names, trace::Event& event) {
    const CodecState::Slot* slot = take_event(bytes);
    if (slot == nullptr) return false;
    const std::uint64_t node = slot->last[codings_[slot->kind].count - std::size_t{1}];
    if (node >= names) return false;
    event.id = trace::EventId{state_.id_};
    event.time = core::Instant{state_.time_};
    event.cause = trace::EventId{state_.cause_};
    event.node = trace::Name{static_cast<std::uint32_t>(node)};
    return from_words(slot->kind, slot->last, names, event.payload);
}

bool EventDecoder::decode(core::BytesView& bytes, Row& row) {
    const CodecState::Slot* slot = take_event(bytes);
    if (slot == nullptr) return false;
    row.id = trace::EventId{state_.id_};
    row.time = core::Instant{state_.time_};
    row.cause = trace::EventId{state_.cause_};
    row.kind = slot->kind;
    std::copy_n(slot->last.begin(), codings_[slot->kind].count, row.words.begin());
    return true;
}

}  // namespace brokerscope::sim
