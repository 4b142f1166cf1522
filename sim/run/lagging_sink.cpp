#include "sim/run/lagging_sink.h"

#include <utility>

namespace brokerscope::sim {

LaggingSink::LaggingSink(const core::trace::NameTable& names, core::trace::NameTable& told,
                         core::trace::EventSink& listener)
    : names_(names), told_(told), listener_(listener), names_sent_(told.size()) {
    filling_.events.reserve(chunk_events);
    thread_ = std::thread([this] { listen(); });
}

LaggingSink::~LaggingSink() {
    catch_up();
    {
        const std::scoped_lock lock(mutex_);
        is_over_ = true;
    }
    more_.notify_one();
    thread_.join();
}

void LaggingSink::on_event(const core::trace::Event& event) {
    filling_.events.push_back(event);
    if (filling_.events.size() == chunk_events) hand_over();
}

void LaggingSink::hand_over() {
    for (; names_sent_ < names_.size(); ++names_sent_)
        filling_.names.emplace_back(
            names_.text(core::trace::Name{static_cast<std::uint32_t>(names_sent_)}));
    std::unique_lock lock(mutex_);
    fewer_.wait(lock, [this] { return waiting_.size() < chunks_max; });
    waiting_.push_back(std::exchange(filling_, {}));
    if (!spare_.empty()) {
        filling_ = std::move(spare_.back());
        spare_.pop_back();
    }
    lock.unlock();
    more_.notify_one();
    filling_.events.reserve(chunk_events);
}

void LaggingSink::catch_up() {
    if (!filling_.events.empty() || names_sent_ < names_.size()) hand_over();
    std::unique_lock lock(mutex_);
    fewer_.wait(lock, [this] { return waiting_.empty(); });
}

void LaggingSink::listen() {
    std::unique_lock lock(mutex_);
    while (true) {
        more_.wait(lock, [this] { return !waiting_.empty() || is_over_; });
        if (waiting_.empty()) return;
        Chunk& chunk = waiting_.front();  // nobody else touches it, nor moves it
        lock.unlock();
        for (const std::string& text : chunk.names) told_.intern(text);
        for (const core::trace::Event& event : chunk.events) listener_.on_event(event);
        chunk.names.clear();
        chunk.events.clear();
        lock.lock();
        spare_.push_back(std::move(chunk));
        waiting_.pop_front();
        fewer_.notify_one();
    }
}

}  // namespace brokerscope::sim
