#include "sim/picture/scene/parting.h"

#include "sim/picture/scene/visible.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scene {

namespace {

struct Notable {
    std::string node;
    std::string_view kind;
    core::Instant time;
};

std::vector<Notable> notables_of(TraceReader& reader) {
    std::vector<Notable> found;
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (event.time.ns < 0 || !is_notable(event)) continue;
        found.push_back({std::string(reader.names().text(event.node)),
                         trace::kind_of(event.payload), event.time});
    }
    return found;
}

}  // namespace

std::optional<core::Instant> parting_of(TraceReader& one, TraceReader& other) {
    const std::vector<Notable> a = notables_of(one);
    const std::vector<Notable> b = notables_of(other);
    for (std::size_t i = 0; i < std::max(a.size(), b.size()); ++i) {
        if (i < a.size() && i < b.size() && a[i].node == b[i].node && a[i].kind == b[i].kind)
            continue;
        core::Instant time = core::Instant::never();
        if (i < a.size()) time = std::min(time, a[i].time);
        if (i < b.size()) time = std::min(time, b[i].time);
        return time;
    }
    return std::nullopt;
}

}  // namespace brokerscope::sim::scene
