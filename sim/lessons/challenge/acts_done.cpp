#include "sim/lessons/challenge/acts_done.h"

#include <utility>

namespace brokerscope::sim::lesson {

std::vector<ActDone> acts_done_in(const Recording& recording, std::size_t own_faults) {
    std::vector<ActDone> done;
    TraceReader reader(recording.store());
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        const auto* fired = std::get_if<trace::FaultFired>(&event.payload);
        if (fired != nullptr && std::cmp_greater_equal(fired->fault, own_faults))
            done.push_back({std::string(reader.names().text(fired->action)),
                            std::string(reader.names().text(fired->target)), event.time});
    }
    return done;
}

ActDone act_of_setting(std::string_view set) {
    std::string_view path = set.substr(0, set.find('='));
    const std::string_view value = set.substr(path.size());
    const bool quoted = path.ends_with('"');
    if (quoted) path.remove_suffix(1);
    path.remove_prefix(path.rfind(quoted ? '"' : '.') + 1);
    return {"set", std::string(path).append(value), {}};
}

}  // namespace brokerscope::sim::lesson
