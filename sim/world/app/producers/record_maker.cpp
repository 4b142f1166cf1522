#include "sim/world/app/producers/record_maker.h"

#include "core/base/hash.h"

#include <algorithm>
#include <bit>
#include <cstring>

namespace brokerscope::sim {

RecordMaker::RecordMaker(const scenario::Send& entry, std::uint64_t seed, std::string_view name)
    : entry_(entry), key_of_bytes_(core::hash64(name, seed)) {
    if (entry.size) bytes_.resize(static_cast<std::size_t>(*entry.size));
}

void RecordMaker::fill(std::int64_t n) {
    // Only the first part is chance; it repeats, so that the whole compresses by `ratio`.
    const std::size_t size = bytes_.size();
    const std::size_t fresh =
        std::max<std::size_t>(1, size / static_cast<std::size_t>(entry_.ratio));
    std::byte* const bytes = bytes_.data();
    std::uint64_t state = core::hash_step(key_of_bytes_, static_cast<std::uint64_t>(n));
    std::size_t i = 0;
    for (; i < std::min(fresh, size); i += sizeof state) {
        state = core::mix(state + 0x9e3779b97f4a7c15ULL, 0xd1b54a32d192ed03ULL) ^ state;
        // The lowest byte first, on every machine.
        const std::uint64_t word =
            std::endian::native == std::endian::big ? __builtin_bswap64(state) : state;
        if (size - i >= sizeof word)
            std::memcpy(bytes + i, &word, sizeof word);
        else
            std::memcpy(bytes + i, &word, size - i);
    }
    for (std::size_t behind = fresh; i < size; behind *= 2) {
        const std::size_t count = std::min(behind, size - i);
        std::memcpy(bytes + i, bytes + i - behind, count);
        i += count;
    }
}

RecordMaker::Made RecordMaker::make_key(std::int64_t n) {
    Made made;
    if (entry_.key) {
        key_.clear();
        if (!entry_.key->expand_to(n, key_)) key_.clear();
        made.key = core::as_bytes(key_);
    }
    if (entry_.number)
        if (const auto number = entry_.number->evaluate(n)) made.number = *number;
    return made;
}

RecordMaker::Made RecordMaker::make(std::int64_t n) {
    Made made = make_key(n);
    if (entry_.size) {
        fill(n);
        made.value = bytes_;
    } else if (!entry_.is_tombstone) {
        text_.clear();
        if (entry_.value) {
            if (!entry_.value->expand_to(n, text_)) text_.clear();
        } else {
            text_ = std::to_string(n);
        }
        made.value = core::as_bytes(text_);
    }
    return made;
}

}  // namespace brokerscope::sim
