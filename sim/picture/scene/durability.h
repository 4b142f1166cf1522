#pragma once
// Where the latest records of the first partition are stored on each replica: on the disk, only in
// the page cache, or nowhere anymore. Equal records line up in columns.

#include "sim/picture/scene/moment.h"

namespace brokerscope::sim::scene {

/// Entities: `node:broker-1`, `record:orders/0@broker-1#3`, `mark:survivors`.
DrawList durability(const Moment& moment, const Look& look);

}  // namespace brokerscope::sim::scene
