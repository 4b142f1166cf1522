#pragma once
// The layers of the stage, as a lesson file names them.

#include <string_view>

namespace brokerscope::sim::scenario {

inline constexpr std::string_view layer_words[] = {
    "replicas",     "watermarks",   "positions",     "epochs",        "keys",
    "batches",      "sequences",    "buffers",       "acks",          "effects",
    "transactions", "coordinators", "disks",         "requests",      "polling",
    "causes",       "score",        "quorum",        "calls",         "copies",
    "locks",        "leaders",      "consumer-code", "producer-code", "flow"};

}  // namespace brokerscope::sim::scenario
