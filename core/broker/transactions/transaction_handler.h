#pragma once
// The requests for a transaction coordinator: read, handed to it, and answered when it answers.

#include "core/broker/request.h"
#include "core/group/group_coordinator.h"
#include "core/metadata/metadata_image.h"
#include "core/protocol/transactions/add_partitions_to_txn.h"
#include "core/protocol/transactions/init_producer_id.h"
#include "core/transaction/transaction_coordinator.h"

#include <functional>

namespace brokerscope::core {

class TransactionHandler {
public:
    TransactionHandler(TransactionCoordinator& coordinator, const GroupCoordinator& groups,
                       const MetadataImage& image, Responder& responder)
        : coordinator_(coordinator), groups_(groups), image_(image), responder_(responder) {}

    /// False: the request is not for a transaction coordinator.
    bool handle(const Request& request);
    /// Pre: `body` has a transactional ID.
    void init_producer_id(const RequestId& id, const InitProducerIdRequest& body);

private:
    using OnAdded = std::function<void(const PartitionErrors&)>;

    void add_partitions(const RequestId& id, AddPartitionsToTxnRequest body);
    void add_partitions(const RequestId& id,
                        const AddPartitionsToTxnRequest::Transaction& transaction,
                        const OnAdded& done);
    void add_offsets(const Request& request);
    void end(const Request& request);
    void describe(const Request& request);

    TransactionCoordinator& coordinator_;
    const GroupCoordinator& groups_;
    const MetadataImage& image_;
    Responder& responder_;
};

}  // namespace brokerscope::core
