#pragma once
// The commands `read` and `write` of the control socket.

#include "sim/serve/control/control.h"
#include "sim/session/inspect/topic_content.h"

#include <nlohmann/json_fwd.hpp>

namespace brokerscope::sim {

Control::Result read_records(Run& run, const nlohmann::ordered_json& asked);
Control::Result write_records(Server& server, const nlohmann::ordered_json& asked);

/// One of the `records` of `write` as JSON text, which may have an `encoding` of its own.
std::expected<StoredRecord, std::string> parse_record(std::string_view text);

}  // namespace brokerscope::sim
