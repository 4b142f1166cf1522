#include "core/coordinator/coordinator_loader.h"

#include "core/base/assert.h"

#include <cstdint>
#include <utility>

namespace brokerscope::core {

namespace {

constexpr std::int64_t step_bytes = 1 << 20;

}  // namespace

CoordinatorLoader::CoordinatorLoader(Clock& clock, Partition& partition, Listener listener)
    : partition_(partition),
      listener_(std::move(listener)),
      next_(partition.log_start_offset()),
      timer_(clock, [this] { step(); }) {}

void CoordinatorLoader::start() {
    ASSERT(partition_.is_leader());
    continue_or_finish();
}

void CoordinatorLoader::step() {
    const auto read = partition_.read_own(next_, step_bytes);
    if (!read || read->next_offset == next_) return listener_.on_failed();
    BatchIterator batches(read->bytes.view());
    while (const auto batch = batches.next()) listener_.on_batch(*batch);
    next_ = read->next_offset;
    listener_.on_step();
    continue_or_finish();
}

void CoordinatorLoader::continue_or_finish() {
    if (next_ < partition_.log_end_offset()) return timer_.arm(Duration{});
    is_loading_ = false;
    listener_.on_loaded();
}

}  // namespace brokerscope::core
