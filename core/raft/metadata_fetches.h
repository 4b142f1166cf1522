#pragma once
// Fetches of the metadata log: those that wait for new records.

#include "core/env/network.h"
#include "core/protocol/message.h"
#include "core/protocol/partitions/fetch.h"
#include "core/raft/metadata_log.h"
#include "core/raft/raft.h"

#include <functional>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

namespace brokerscope::core {

/// One valid Fetch of the metadata log.
struct ParkedFetch {
    ConnectionId connection;
    RequestHeader header;
    Offset offset;
    std::int64_t bytes_max = 0;
    Instant deadline;
    RaftFetch request = {};
};

/// Those that wait: at most one a connection.
class MetadataFetches {
public:
    void park(ParkedFetch fetch) { parked_.insert_or_assign(fetch.connection, std::move(fetch)); }
    void forget(ConnectionId connection) { parked_.erase(connection); }
    std::vector<ParkedFetch> take_with_news(const Raft& raft);
    std::vector<ParkedFetch> take_due(Instant now);
    /// Instant::never() if none waits.
    Instant next_deadline() const;

private:
    std::vector<ParkedFetch> take_if(const std::function<bool(const ParkedFetch&)>& is_ready);

    std::map<ConnectionId, ParkedFetch> parked_;
};

}  // namespace brokerscope::core
