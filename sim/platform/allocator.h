#pragma once
// The allocator of the command: mimalloc on Linux, and otherwise the system's.

namespace brokerscope::sim::platform {

/// Call it first.
void prepare_allocator();
/// The executable defines it. It may be called before `main`.
[[noreturn]] void on_allocation_failure();

}  // namespace brokerscope::sim::platform
