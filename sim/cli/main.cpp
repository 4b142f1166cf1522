#include "sim/cli/command_line.h"
#include "sim/cli/early_exit.h"
#include "sim/platform/allocator.h"

void brokerscope::sim::platform::on_allocation_failure() { cli::exit_out_of_memory(); }

// NOLINTNEXTLINE(bugprone-exception-escape): the terminate handler reports it (early_exit.h)
int main(int argc, char** argv) {
    brokerscope::sim::platform::prepare_allocator();
    return brokerscope::sim::cli::run_command_line(argc, argv);
}
