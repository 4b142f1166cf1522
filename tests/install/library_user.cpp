// Includes every header that docs/reference/library.md lists, and runs a scenario through them.

#include "documented_headers.h"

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
