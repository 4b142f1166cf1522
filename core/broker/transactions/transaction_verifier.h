#pragma once
// Before a leader appends the first batch of a transaction, it asks the transaction's coordinator
// (KIP-890; AddPartitionsToTxnManager.java, ReplicaManager.handleProduceAppend).
//
//   old protocol: is this partition in the open transaction?   version 2: add it to the transaction

#include "core/broker/broker.h"
#include "core/client/network_client.h"
#include "core/metadata/metadata_image.h"
#include "core/protocol/transactions/add_partitions_to_txn.h"
#include "core/replica/partition.h"

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace brokerscope::core {

class TransactionVerifier {
public:
    /// What the client's request version supports.
    enum class Protocol : std::uint8_t { verify, verify_abortable, add };
    struct Append {
        Partition* partition = nullptr;
        Sequence sequence = no_sequence;
        // The result:
        ErrorCode error = ErrorCode::none;
        TransactionProof proof = {};
    };
    struct Verification {
        std::string transactional_id;
        ProducerId producer_id;
        ProducerEpoch producer_epoch;
        Protocol protocol = Protocol::verify;
        /// Try again for a short time while the previous transaction is still being completed.
        bool retries = false;
        std::vector<Append> appends;
        /// Called once, perhaps at once.
        std::function<void(const std::vector<Append>&)> on_done;
    };

    /// All four outlive it.
    TransactionVerifier(Env& env, NetworkClient& client, const BrokerOptions& options,
                        const MetadataImage& image);

    void verify(Verification verification);
    void stop() { retry_timer_.disarm(); }

private:
    struct Running {
        Verification verification;
        Instant started;
    };

    void attempt(const std::shared_ptr<Running>& running);
    const Endpoint* coordinator_of(const std::string& transactional_id) const;
    void conclude(const std::shared_ptr<Running>& running, const PartitionErrors& errors,
                  ErrorCode otherwise);
    void retry();

    Env& env_;
    NetworkClient& client_;
    const BrokerOptions& options_;
    const MetadataImage& image_;
    std::deque<std::pair<Instant, std::shared_ptr<Running>>> retries_;
    Timer retry_timer_;
};

}  // namespace brokerscope::core
