#pragma once
// The end of a run, seen from the disks: every partition's files on every broker's machine, read as
// bytes, not through the process that has them open.
//
// How strictly a log is judged depends on how it was left. A running broker's files must be right
// to the last byte, and so must those of a broker that stopped in good order: the very batches that
// the trace tells of. A killed process may leave a part of a batch at the end, and an index that
// the next start makes anew. Where a power loss or a fault took bytes, the next start cuts at the
// first damage, wherever it is: of such a log only what had been synced must be there. It emits
// nothing and changes nothing.

#include "core/log/stored_log.h"
#include "sim/judge/invariant/invariants.h"
#include "sim/scenario/scenario.h"
#include "sim/world/node/world.h"

#include <string>
#include <vector>

namespace brokerscope::sim {

/// What is wrong, a sentence each, with node, partition, file and position.
std::vector<std::string> audit_disks(World& world, const scenario::Scenario& scenario,
                                     const Invariants& invariants);

struct DiskFinding {
    trace::Partition partition;
    trace::Name node;
    std::string what;
};
/// The same, each with the replica that it is about.
std::vector<DiskFinding> audit_replicas(World& world, const scenario::Scenario& scenario,
                                        const Invariants& invariants);

/// For each partition that clients wrote to and the audit could not read: the intact batches on any
/// broker's disk.
std::vector<Unread> batches_on_disks(World& world, const scenario::Scenario& scenario,
                                     const ClientHistory& history);

/// The files of a partition's log on a node; none if it has no such log.
std::vector<core::StoredFile> stored_files(World& world, NodeId node,
                                           const core::TopicPartition& partition);

}  // namespace brokerscope::sim
