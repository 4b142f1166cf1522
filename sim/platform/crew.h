#pragma once
// Numbered pieces of work, done in forked processes.
//
//          next piece: a counter that all of them see
//   ┌──────────┬──────────┬──────────┐
//   worker     worker     worker     one world at a time, many in a row
//   └────┬─────┴────┬─────┴────┬─────┘
//        what came of each piece, down a pipe
//
// A worker that dies, of a failed assertion for instance, costs the piece that it was at: that is
// reported as such, and another worker takes its place.

#include <cstdint>
#include <functional>
#include <string>

namespace brokerscope::sim {

struct PieceDone {
    std::uint64_t piece = 0;
    bool died = false;
    std::string text;  ///< what `work` returned; of one that died the assertion, or the signal
};

/// Does `work` for each piece below `pieces` in `workers` processes. `on_done` is told of each, in
/// the order in which they are ready, and with a null pointer now and then when nothing is; if it
/// returns false, the rest is given up at once.
///
/// Uses fewer workers if the system has too few processes or file descriptors. Throws
/// std::system_error if it cannot start any, and std::bad_alloc if a worker runs out of memory.
void do_apart(std::uint64_t pieces, int workers,
              const std::function<std::string(std::uint64_t)>& work,
              const std::function<bool(const PieceDone*)>& on_done);

/// How many workers can run at the same time on this machine.
int workers_of_this_machine();

/// False in a browser and on Windows, which cannot fork: there, what `work` changes stays changed
/// for the caller.
bool workers_are_copies();

}  // namespace brokerscope::sim
