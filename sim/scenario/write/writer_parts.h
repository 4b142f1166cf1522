#pragma once
// Pieces that the files of the writer share.

#include "sim/scenario/scenario.h"

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace brokerscope::sim::scenario {

/// A list of texts.
std::string write_words(const std::vector<std::string>& words);
/// The entries of `process`, in the format's order.
std::vector<std::pair<std::string, std::string>> write_process(const Process& process);
std::string write_database(const DatabaseSpec& table);

/// `{topic: orders, …}`; an action's has its client in front.
std::string write_send(const Send& send, std::string_view client = {});

/// `{partitions: 3, …}`; with its name in front if it is `named`.
std::string write_topic(const Topic& topic, bool named = false);

/// `{producer.byte.rate: 5MB/s}`; a set one has its client in front.
std::string write_quota(const Quota& quota, std::string_view client = {});

/// `ssd`, or `{like: ssd, seek: 4ms}`.
std::string write_disk_profile(const Disk& disk);

/// One node, or a list of them.
std::string write_nodes(const NodeRefs& nodes);

/// `{leader.elected: {partition: orders/0}, nth: 2}`; `beside` are further entries.
std::string write_event(const EventMatch& event,
                        const std::vector<std::pair<std::string, std::string>>& beside);

}  // namespace brokerscope::sim::scenario
