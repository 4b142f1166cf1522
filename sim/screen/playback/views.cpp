#include "sim/screen/playback/views.h"

namespace brokerscope::sim {

View view_of(const std::vector<std::string>& views) {
    for (const std::string& view : views) {
        if (view == "space-time") return View::space_time;
        if (view == "metrics") return View::load;
        if (view == "disk") return View::disk;
        if (view == "overview") return View::overview;
        if (view == "ownership") return View::ownership;
        if (view == "durability") return View::durability;
    }
    return View::stage;
}

}  // namespace brokerscope::sim
