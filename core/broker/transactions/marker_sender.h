#pragma once
// Brings a coordinator's markers to the partition leaders, this broker included, with one request
// in flight to each (TransactionMarkerChannelManager.scala). It retries without limit.

#include "core/client/network_client.h"
#include "core/metadata/metadata_image.h"
#include "core/protocol/transactions/write_txn_markers.h"
#include "core/transaction/transaction_context.h"

#include <map>
#include <memory>
#include <set>
#include <vector>

namespace brokerscope::core {

class MarkerSender {
public:
    /// All three outlive it.
    MarkerSender(Env& env, NetworkClient& client, const MetadataImage& image);

    void send(const std::shared_ptr<MarkerJob>& job);

private:
    struct Due {
        std::weak_ptr<MarkerJob> job;
        PartitionSet partitions;
        Instant not_before;
    };

    void pump();
    void route(const Due& due, std::map<BrokerId, std::vector<Due>>& by_leader);
    void send_to(BrokerId leader, std::vector<Due> markers);
    void on_response(const Due& due, const Answer<WriteTxnMarkersResponse>& response);
    void queue(Due due);

    Env& env_;
    NetworkClient& client_;
    const MetadataImage& image_;
    std::vector<Due> queue_;
    std::set<BrokerId> busy_;
    Timer timer_;
};

}  // namespace brokerscope::core
