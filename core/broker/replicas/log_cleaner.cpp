#include "core/broker/replicas/log_cleaner.h"

namespace brokerscope::core {

namespace {

constexpr std::int64_t whole_ppm = 1'000'000;

/// How much of a log is dirty, in millionths.
std::int64_t dirty_ppm(const Log::Dirt& dirt) {
    const std::int64_t bytes = dirt.clean_bytes + dirt.dirty_bytes;
    // A log has less than 2^43 bytes of anything that fits a simulated disk.
    return bytes == 0 ? 0 : dirt.dirty_bytes * whole_ppm / bytes;
}

}  // namespace

LogCleaner::LogCleaner(Env& env, const BrokerConfig& config, ReplicaManager& replicas,
                       LogDirs& logs)
    : config_(config), replicas_(replicas), logs_(logs), timer_(env.clock(), [this] { work(); }) {}

void LogCleaner::start() {
    if (config_.log_cleaner_enable) timer_.arm(config_.log_cleaner_backoff);
}

void LogCleaner::work() {
    if (cleaning_ == nullptr && !begin()) {
        apply_retention();
        timer_.arm(config_.log_cleaner_backoff);
        return;
    }
    const bool has_more = cleaning_->compact_step();
    replicas_.settle(*cleaning_);
    if (!has_more) {
        // A truncation or retention may have come between: then it is looked at again.
        if (cleaning_->is_clean(clean_to_)) logs_.checkpoint_clean(cleaning_->name(), clean_to_);
        cleaning_ = nullptr;
        apply_retention();
    }
    timer_.arm(Duration{});
}

/// LogCleaner.CleanerThread.cleanFilthiestLog
void LogCleaner::apply_retention() {
    for (std::size_t slot = 0; slot < replicas_.size(); ++slot) {
        Partition& partition = replicas_.at(static_cast<PartitionSlot>(slot));
        if (partition.role() == ReplicaRole::idle || !partition.log().config().compacted) continue;
        while (partition.retain_step()) {
        }
        replicas_.settle(partition);
    }
}

bool LogCleaner::begin() {
    std::int64_t dirtiest = -1;
    Log::Dirt chosen;
    for (std::size_t slot = 0; slot < replicas_.size(); ++slot) {
        Partition& partition = replicas_.at(static_cast<PartitionSlot>(slot));
        const auto dirt = partition.find_dirt(logs_.clean_to(partition.name()));
        if (!dirt || dirt->dirty_bytes == 0) continue;
        const std::int64_t share = dirty_ppm(*dirt);
        const bool is_due =
            dirt->is_overdue || share > partition.log().config().min_cleanable_dirty_ppm;
        if (!is_due || share <= dirtiest) continue;
        dirtiest = share;
        cleaning_ = &partition;
        chosen = *dirt;
    }
    if (cleaning_ == nullptr) return false;
    clean_to_ = chosen.to;
    cleaning_->log().begin_compaction(chosen);
    return true;
}

}  // namespace brokerscope::core
