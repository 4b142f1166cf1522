#pragma once
// A broker's disk under one partition's log: what of it is only in memory, and what the device has.
//
//   segments      [0 …][4711 …][9000 ▒]          all files of the log; neighbours are summed up
//                            ╱         ╲
//   index         ▼0 → byte 0      ▼3 → byte 461
//   in memory     [ 0 ][ 1 ][ 2 ][ 3 ]           hatched: a power loss takes it
//   on the disk   [ 0 ][ 1 ]  ┈┈┈  ┈┈┈           solid: survives it
//
// Below them, where there is room, the disk's figures on one clock.

#include "sim/judge/view/disk_view.h"
#include "sim/picture/scene/drawing/draw_list.h"
#include "sim/picture/scene/moment.h"

#include <string>

namespace brokerscope::sim::scene {

/// Whose disk, and what is known of it.
struct DiskShown {
    trace::Partition partition;
    std::string node;                ///< a broker
    const DiskView* view = nullptr;  ///< null: nothing yet
};

/// The broker whose disk is shown where nobody has chosen one: the partition's first replica, by
/// the scenario or by who leads.
std::string first_replica(trace::Partition partition, const Moment& moment);

/// Entities: `partition:orders/1` and `node:broker-2` (tabs), `record:orders/0@broker-1#3` (the
/// first of a batch, in memory and on the disk), `mark:synced:orders/0@broker-1`,
/// `mark:disk-head`, `button:disk-segment-4711`, `button:disk-find`, `button:disk-end`.
DrawList disk(const Moment& moment, const Look& look, const DiskShown& shown);

}  // namespace brokerscope::sim::scene
