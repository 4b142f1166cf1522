// Functions that have moved to another header or library are still declared by the header that
// offered them in release 7c202b3, and still link through brokerscope::session.

#include "sim/session/session.h"

namespace brokerscope::compat {

std::string print_report(const sim::Report& report) {
    return sim::to_text(report, "en", false, false) + sim::to_json(report, {}) +
           sim::to_line(report, "en") + sim::in_words(sim::Promise{}, "en");
}

bool is_known_check(std::string_view name, sim::Promises& promises) {
    sim::take_back(promises, {"lost-acked", "dup-log"}, "a test");
    return name == sim::check_names.front();
}

}  // namespace brokerscope::compat
