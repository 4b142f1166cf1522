#include "sim/app/cli/large_pages.h"

#include <mimalloc.h>
#include <sys/mman.h>

#include <cstddef>
#include <memory>

namespace brokerscope::sim::cli {

void use_large_pages() {
    // Memory that is given back comes again full of zeros, which takes longer than to use it.
    mi_option_disable(mi_option_allow_decommit);
    // mimalloc's own option would also take pages that an administrator has set apart, and a forked
    // run dies when those come to an end.
    constexpr std::size_t size = std::size_t{1} << 30;
    constexpr std::size_t alignment = std::size_t{32} << 20;  // of mimalloc's segments
    std::size_t room = size + alignment;
    void* start = mmap(nullptr, room, PROT_READ | PROT_WRITE,
                       MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (start == MAP_FAILED || std::align(alignment, size, start, room) == nullptr) return;
    madvise(start, size, MADV_HUGEPAGE);
    const bool is_committed = true, is_large = false, is_zero = true;
    mi_manage_os_memory(start, size, is_committed, is_large, is_zero, -1);
}

}  // namespace brokerscope::sim::cli
