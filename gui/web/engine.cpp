// The WebAssembly module's only entry point. gui/web/worker.ts calls it.

#include "sim/pages/laboratory.h"

#include <cstdio>
#include <cstdlib>
#include <string>

namespace {

brokerscope::sim::web::Host browser() {
    ::setenv("BROKERSCOPE_SCENARIOS", "/library", 1);
    // The worker reads progress from standard output, one line for each report.
    const auto print = [](double part, std::string_view text) {
        std::printf("%.3f %.*s\n", part, static_cast<int>(text.size()), text.data());
    };
    return {.course = "/course", .scratch = "/files", .on_progress = print};
}

}  // namespace

/// The reply is valid until the next call.
extern "C" const char* brokerscope_handle(const char* request) {
    static brokerscope::sim::web::Laboratory laboratory(browser());
    static std::string reply;
    reply = laboratory.handle(request);
    return reply.c_str();
}
