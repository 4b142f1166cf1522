// Runs a scenario through the library. A generated second source includes every header that
// docs/reference/library.md lists.

#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/session/session.h"

int main(int argc, char** argv) {
    using namespace brokerscope;
    if (argc != 2) return 2;
    const auto scenario = sim::scenario::load_file(argv[1]);
    if (!scenario) return 2;

    sim::Run run(*scenario, {.store_trace = false});
    run.finish();
    sim::Session session(*scenario);
    session.finish();
    return session.report().trace_hash == run.report().trace_hash ? 0 : 1;
}
