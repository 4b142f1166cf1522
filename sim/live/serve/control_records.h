#pragma once
// The commands `read` and `write` of the control socket.

#include "sim/live/serve/control.h"

#include <nlohmann/json_fwd.hpp>

namespace brokerscope::sim {

Control::Result read_records(Run& run, const nlohmann::ordered_json& asked);
Control::Result write_records(Server& server, const nlohmann::ordered_json& asked);

}  // namespace brokerscope::sim
