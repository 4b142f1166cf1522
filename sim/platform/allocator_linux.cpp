#include "sim/platform/allocator.h"

#include <sys/mman.h>

#include <mimalloc.h>
#include <cerrno>
#include <cstddef>
#include <memory>

namespace brokerscope::sim::platform {

namespace {

/// mimalloc's operator new aborts without calling the new handler. Its error callback sees every
/// failed allocation first, including those of C libraries such as zstd and SQLite.
void watch_allocator(int, char**, char**) {
    mi_register_error(
        [](int error, void*) {
            if (error == ENOMEM || error == EOVERFLOW) on_allocation_failure();
        },
        nullptr);
}

// Shared libraries allocate while they initialize, before main.
[[gnu::used, gnu::section(".preinit_array")]] constexpr auto* before_libraries = watch_allocator;

/// Gives mimalloc a GiB in pages of 2 MiB, where the system has them. A run of a million records
/// would otherwise ask the kernel for 60,000 pages.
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

}  // namespace

void prepare_allocator() {
    watch_allocator(0, nullptr, nullptr);  // musl does not run .preinit_array
    use_large_pages();
}

}  // namespace brokerscope::sim::platform
