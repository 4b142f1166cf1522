#pragma once
// Writes records into a served cluster, with Kafka's own requests and acks=all.

#include "sim/session/inspect/topic_content.h"

#include <expected>
#include <string>
#include <vector>

namespace brokerscope::sim {

class Server;

/// Sets each record's offset. A partition of -1 is chosen by the key as the Java client does, or in
/// turn without a key; a timestamp of -1 is the current time. The topic is created if the cluster
/// does that automatically. The error says how many records were written.
std::expected<void, std::string> produce(Server& server, const std::string& topic,
                                         std::vector<StoredRecord>& records);

}  // namespace brokerscope::sim
