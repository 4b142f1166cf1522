#include "sim/crash_test/trial/processing_watch.h"

#include <algorithm>

namespace brokerscope::sim::crash_test {

void ProcessingWatch::note_records(Instance& instance) {
    if (first_fetches_.contains(instance.service)) return;
    first_fetches_[instance.service] = {&instance, clock_now(),
                                        folder_signature(trial_.workspace.folder())};
    activity_.begin_work();
}

void ProcessingWatch::note_commit(const Instance& instance, bool is_timed) {
    const auto fetch = first_fetches_.find(instance.service);
    if (fetch == first_fetches_.end() || std::exchange(fetch->second.has_committed, true)) return;
    if (is_timed && trial_.is_reference())
        trial_.baseline.commit_delay =
            std::max(trial_.baseline.commit_delay, clock_now() - fetch->second.at);
}

void ProcessingWatch::look_for_processing(const Instance* worker) {
    if (trial_.is_stopping) return;
    // Records that are written later complete a Fetch that is already waiting.
    for (Instance& instance : instances_)
        if (!first_fetches_.contains(instance.service))
            for (const auto& [partition, offset] : instance.life.positions)
                if (trial_.groups.has_records_from(partition, core::Offset{0}) &&
                    !trial_.outcome.skipped_topics.contains(partition.topic))
                    note_records(instance);
    for (auto& [service, fetch] : first_fetches_) {
        if (fetch.instance == nullptr) continue;
        const bool is_shown = (worker != nullptr && worker->service == service) ||
                              folder_signature(trial_.workspace.folder()) != fetch.signature;
        const Seconds limit =
            trial_.is_reference() || trial_.baseline.processing_delays.contains(service) ? 5 : 0.05;
        if (!is_shown && clock_now() < fetch.at + limit) continue;
        if (trial_.is_reference() && is_shown)
            trial_.baseline.processing_delays[service] = clock_now() - fetch.at;
        Instance& instance = *std::exchange(fetch.instance, nullptr);
        if (aim_.reach({.name = std::string(processing_step)}, instance))
            aim_.hit({.instance = &instance, .happenings = SIZE_MAX, .happenings_end = SIZE_MAX});
    }
}

bool ProcessingWatch::is_expected() const {
    return std::ranges::any_of(first_fetches_,
                               [](const auto& one) { return one.second.instance != nullptr; });
}

std::set<std::string> ProcessingWatch::silent_groups() const {
    std::set<std::string> silent;
    for (const Instance& instance : instances_)
        if (const auto fetch = first_fetches_.find(instance.service);
            fetch != first_fetches_.end() && !fetch->second.has_committed)
            silent.insert(instance.life.groups.begin(), instance.life.groups.end());
    return silent;
}

void ProcessingWatch::forget(const Instance& ended) {
    for (auto& [service, fetch] : first_fetches_)
        if (fetch.instance == &ended) fetch.instance = nullptr;
}

}  // namespace brokerscope::sim::crash_test
