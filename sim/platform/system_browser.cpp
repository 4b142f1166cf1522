// What the web app needs of a system. Its files are in memory.
#include "sim/platform/unix.h"

namespace brokerscope::sim::platform {

ProcessId this_process() { return 1; }

std::string executable_path() { return {}; }

bool reserve_space(int, std::int64_t) { return true; }

}  // namespace brokerscope::sim::platform
