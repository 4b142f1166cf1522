#include "core/trace/name.h"

namespace brokerscope::core::trace {

Name NameTable::intern(std::string_view text) {
    if (const Name* known = find(text)) return *known;
    const Name name{static_cast<std::uint32_t>(texts_.size())};
    texts_.emplace_back(text);
    names_.push_back(name);
    std::uint64_t key = hash64(text);
    while (by_hash_.find(key) != FlatMap::none) ++key;
    by_hash_.set(key, name.value);
    return name;
}

const Name* NameTable::find(std::string_view text) const {
    for (std::uint64_t key = hash64(text);; ++key) {
        const std::uint32_t at = by_hash_.find(key);
        if (at == FlatMap::none) return nullptr;
        if (texts_[at] == text) return &names_[at];
    }
}

}  // namespace brokerscope::core::trace
