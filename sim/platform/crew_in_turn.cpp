// The crew of a system without fork: the caller does every piece itself.

#include "sim/platform/crew.h"

namespace brokerscope::sim {

void do_apart(std::uint64_t pieces, int, const std::function<std::string(std::uint64_t)>& work,
              const std::function<bool(const PieceDone*)>& on_done) {
    for (std::uint64_t piece = 0; piece < pieces; ++piece) {
        const PieceDone done{.piece = piece, .text = work(piece)};
        if (!on_done(&done)) return;
    }
}

int workers_of_this_machine() { return 1; }

bool workers_are_copies() { return false; }

}  // namespace brokerscope::sim
