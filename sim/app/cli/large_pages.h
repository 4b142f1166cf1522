#pragma once
// The program's memory in pages of 2 MiB, where the system has them: a run of a million records
// touches 60 000 pages of 4 KiB, and asks the kernel for each.

namespace brokerscope::sim::cli {

/// Gives mimalloc a GiB of such pages to begin with; they are taken as they are used. Without them,
/// or beyond it, memory comes as always.
void use_large_pages();

}  // namespace brokerscope::sim::cli
