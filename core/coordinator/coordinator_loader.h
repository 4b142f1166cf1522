#pragma once
// Reads a partition from its start when this broker has become its coordinator
// (CoordinatorLoaderImpl.scala). Each step is its own input, so requests are served in between.

#include "core/env/env.h"
#include "core/record/batch.h"
#include "core/replica/partition.h"

#include <functional>

namespace brokerscope::core {

class CoordinatorLoader {
public:
    struct Listener {
        /// Every batch in order, including control batches and those that are not committed yet.
        std::function<void(const BatchView&)> on_batch;
        /// After the batches of each step.
        std::function<void()> on_step;
        std::function<void()> on_loaded;
        /// The log cannot be read, so loading never ends.
        std::function<void()> on_failed;
    };

    /// Pre: this broker leads `partition`, which outlives the loader.
    CoordinatorLoader(Clock& clock, Partition& partition, Listener listener);

    /// An empty log is loaded within this call.
    void start();
    void stop() { timer_.disarm(); }
    bool is_loading() const { return is_loading_; }

private:
    void step();
    void continue_or_finish();

    Partition& partition_;
    Listener listener_;
    Offset next_;
    bool is_loading_ = true;
    Timer timer_;
};

}  // namespace brokerscope::core
