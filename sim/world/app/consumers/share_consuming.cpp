// How a consuming application acknowledges the records of a share group. Unless it commits, its
// next poll sends the acknowledgments.
#include "sim/world/app/consumers/consuming.h"

namespace brokerscope::sim {

void ConsumingApplication::on_acquired() {
    if (!spec_.process.given) share_->acknowledge_all(core::AcknowledgeType::accept);
    if (const auto interval = spec_.process.renew) renewal_.arm(*interval);
}

void ConsumingApplication::acknowledge(const Job& job, core::AcknowledgeType type) {
    if (share_->is_explicit()) share_->acknowledge(*job.place, job.offset, type);
    if (in_work_ == 0) renewal_.disarm();
    const scenario::Commit& commit = spec_.process.commit;
    // In implicit mode, a commit would also accept an abandoned record.
    if (commit.when != scenario::Commit::When::after || has_unfinished_) return;
    if (++uncommitted_ == commit.every || in_work_ == 0) commit_acknowledgments();
}

void ConsumingApplication::commit_acknowledgments() {
    uncommitted_ = 0;
    if (spec_.process.commit.async || std::exchange(blocked_, true)) return share_->commit();
    share_->commit([this] {
        blocked_ = false;
        wake_workers();
        on_finished();
    });
}

/// The polling thread does this while the workers are busy (KIP-1222).
void ConsumingApplication::renew_locks() {
    if (in_work_ == 0) return;
    share_->acknowledge_all(core::AcknowledgeType::renew);
    share_->commit();
    on_acquired();
}

}  // namespace brokerscope::sim
