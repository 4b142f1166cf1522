#pragma once
// Hands events to a listener on a thread of its own: the same events in the same order, up to some
// thousands late. For listeners that nothing in the world waits for.

#include "core/trace/event_sink.h"
#include "core/trace/name.h"

#include <condition_variable>
#include <cstddef>
#include <deque>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

namespace brokerscope::sim {

class LaggingSink final : public core::trace::EventSink {
public:
    /// The listener reads texts in `told`, a copy of `names` that only its thread extends. All
    /// outlive the sink.
    LaggingSink(const core::trace::NameTable& names, core::trace::NameTable& told,
                core::trace::EventSink& listener);
    /// Catches up first.
    ~LaggingSink() override;
    LaggingSink(const LaggingSink&) = delete;
    LaggingSink& operator=(const LaggingSink&) = delete;

    void on_event(const core::trace::Event& event) override;
    /// Waits until the listener has heard all. Until the next event it may then be asked.
    void catch_up();

private:
    struct Chunk {
        std::vector<std::string> names;  ///< that the run has used since the last chunk
        std::vector<core::trace::Event> events;
    };
    static constexpr std::size_t chunk_events = 2048;
    static constexpr std::size_t chunks_max = 8;

    void hand_over();
    void listen();

    const core::trace::NameTable& names_;
    core::trace::NameTable& told_;
    core::trace::EventSink& listener_;
    std::size_t names_sent_;
    Chunk filling_;

    std::mutex mutex_;  // for all that follows
    std::condition_variable more_, fewer_;
    std::deque<Chunk> waiting_;  // the first one is being heard
    std::vector<Chunk> spare_;
    bool is_over_ = false;
    std::thread thread_;
};

}  // namespace brokerscope::sim
