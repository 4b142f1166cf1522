#pragma once
// Which picture of a run is shown.

#include <cstdint>
#include <string>
#include <vector>

namespace brokerscope::sim {

enum class View : std::uint8_t {
    stage,
    space_time,
    load,
    disk,
    overview,    ///< a producer, a log and a consumer
    ownership,   ///< who consumed which partition when
    durability,  ///< what each replica has on disk, and only in the page cache
};

/// For a lesson's `views`. Of several that exclude each other, the first. The stage has the logs.
View view_of(const std::vector<std::string>& views);

}  // namespace brokerscope::sim
