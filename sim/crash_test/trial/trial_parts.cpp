// Writes the input part by part, and arms the fault of each. See storms.h and trial.h.

#include "sim/crash_test/storms.h"
#include "sim/crash_test/trial/trial.h"
#include "sim/serve/control/record_writer.h"

#include <algorithm>

namespace brokerscope::sim::crash_test {

namespace {

/// Longer than the longest usual fetch.max.wait.ms, which is 5 s in KafkaJS.
constexpr Seconds next_fetch_max = 6;
/// After a commit, for the response to it.
constexpr Seconds part_gap = 0.1;

}  // namespace

void Trial::divide_input() {
    const std::string name = divided_topic(spec_);
    const std::vector<StoredRecord>& records = spec_.inputs.at(name);
    const scenario::Topic* topic = spec_.scenario.topic(name);
    parts_.resize(static_cast<std::size_t>(plan_.parts));
    std::int32_t turn = 0;
    for (std::size_t i = 0; i < records.size(); ++i) {
        StoredRecord& record = parts_[i * parts_.size() / records.size()].emplace_back(records[i]);
        // As if all were written at once.
        if (record.partition < 0 && !record.key && topic != nullptr)
            record.partition = turn++ % topic->partitions;
    }
}

bool Trial::begin_next_part(bool has_caught_up) {
    if (part_ == std::ssize(parts_)) return false;
    // A restart must not interrupt any work, or it would be a fault of its own.
    const bool needs_restart = std::ranges::any_of(plan_.faults, [&](const Fault& one) {
        return one.part == part_ + 1 && one.step.is_starting();
    });
    const bool is_settled =
        !needs_restart && clock_.quiet() > part_gap + baseline_.settling_gap &&
        clock_now() > awaits_rejoin_until_ && has_read_all() && has_committed_all() &&
        std::ranges::all_of(instances_, [](const Instance& one) { return one.life.has_connected; });
    if (!has_caught_up && !is_settled) return false;
    begin_part();
    return true;
}

void Trial::begin_part() {
    ASSERT(part_ < std::ssize(parts_));
    ++part_;
    part_began_ = elapsed();
    fault_.reset();
    awaited_.reset();
    is_injected_ = has_skipped_leftovers_ = false;
    const auto fault = std::ranges::find(plan_.faults, part_, &Fault::part);
    if (fault != plan_.faults.end()) fault_ = *fault;
    if (fault != plan_.faults.end() && fault->step.is_starting())
        for (Instance& instance : instances_)
            if (instance.service == fault->step.service) kill(instance);
    if (is_fault_at("Fetch") && part_ > 1)
        part_due_ = clock_now() + next_fetch_max;
    else
        write_part();
}

void Trial::write_part_for(const ClientRequest& fetch) {
    const std::string topic = divided_topic(spec_);
    const auto is_asked_for = [&](const StoredRecord& record) {
        return std::ranges::any_of(fetch.partitions, [&](const auto& one) {
            return one.first.topic == topic &&
                   (record.partition < 0 || record.partition == one.first.partition);
        });
    };
    if (std::ranges::any_of(parts_[static_cast<std::size_t>(part_ - 1)], is_asked_for))
        write_part();
}

void Trial::write_part() {
    part_due_.reset();
    step_counts_.clear();
    first_fetches_.clear();
    if (fault_) awaited_ = fault_->step;
    // The signature of the folder must be taken before the program can have the records.
    look_for_processing(nullptr);
    if (!produce(server_, divided_topic(spec_), parts_[static_cast<std::size_t>(part_ - 1)])) {
        outcome_.is_cut_short = true;
        end_early(Ending::stalled);
    }
    // These have completed the Fetch requests that were waiting.
    for (const Instance& instance : instances_)
        for (const auto& [partition, position] : instance.life.positions)
            if (!is_fault_at("Fetch")) remember_fetch(instance, partition);
    clock_.restart();
}

}  // namespace brokerscope::sim::crash_test
