#include "sim/world/guest/guest_transactions.h"

namespace brokerscope::sim {

namespace trace = core::trace;

std::int64_t GuestTransactions::on_write(core::Tracer& tracer, std::string_view id,
                                         core::ProducerId producer, core::ProducerEpoch epoch) {
    Open& open = open_[producer];
    if (open.number != 0 && open.epoch == epoch) return open.number;
    // A fenced producer with the same client.id does not end the transaction of its successor. Its
    // write is in no transaction, which has the number 0.
    if (open.number != 0 && epoch < open.epoch) return 0;
    open = {++count_, epoch};
    tracer.emit(trace::TxnBegun{open.number, tracer.intern(id), producer, epoch});
    return open.number;
}

bool GuestTransactions::on_end(core::Tracer& tracer, const core::EndTxnRequest& request) {
    const auto open = open_.find(core::ProducerId{request.producer_id});
    if (open == open_.end() || open->second.epoch.value != request.producer_epoch) return false;
    tracer.emit(trace::TxnEnding{open->second.number, request.committed});
    return true;
}

void GuestTransactions::on_ended(core::Tracer& tracer, const core::EndTxnRequest& request,
                                 core::ErrorCode error) {
    const auto open = open_.find(core::ProducerId{request.producer_id});
    if (open == open_.end() || open->second.epoch.value != request.producer_epoch) return;
    if (error == core::ErrorCode::none) {
        tracer.emit(trace::TxnEnded{open->second.number, request.committed});
        open_.erase(open);
    } else if (!core::is_retriable(error)) {
        tracer.emit(trace::TxnFailed{open->second.number, error,
                                     error != core::ErrorCode::transaction_abortable});
    }
}

}  // namespace brokerscope::sim
