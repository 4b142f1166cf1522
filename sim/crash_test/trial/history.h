#pragma once
// Keeps what the program has fetched, sent and committed, so that the timeline and the history of
// any record (record_history.h) can be told afterward.

#include "sim/crash_test/trial/instances.h"
#include "sim/serve/client_request.h"

namespace brokerscope::sim::crash_test {

class History {
public:
    explicit History(TrialContext& trial) : trial_(trial) {}

    /// Adds a line to the timeline.
    void note(const Instance& instance, std::string text, bool is_fault = false);

    /// Null if the history is full.
    Happening* remember(const Instance& instance, Happening::Kind kind, std::string text = {});
    void remember_fetch(const Instance& instance, const core::TopicPartition& partition);
    /// Returns the place of a Produce request in the history.
    std::optional<std::size_t> remember_request(const Instance& instance,
                                                const ClientRequest& request,
                                                const GuestInput& input);
    /// Adds a piece of a request to a dependency. `send` is that request's place in the history.
    void remember_bytes(const Instance& instance, std::optional<std::size_t>& send,
                        const RelayInput& input, bool is_first_piece);
    /// What a fault of this kind does to the happenings from `first` up to `end`.
    void remember_fate(FaultKind kind, std::size_t first, std::size_t end);
    void remember_rejected(std::size_t send);

    /// A send that is held back never arrives if its process ends first.
    void remember_held(std::size_t send) { held_sends_.push_back(send); }
    void forget_held() { held_sends_.clear(); }
    void remember_cut_off(const Life& life);

    void add_cluster_history();

private:
    TrialContext& trial_;
    std::size_t history_bytes_ = 0;
    std::vector<std::size_t> held_sends_;
    std::map<std::pair<int, core::TopicPartition>, std::size_t> last_fetches_;  ///< by life
};

}  // namespace brokerscope::sim::crash_test
