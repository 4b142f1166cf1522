#include "sim/crash_test/trial/traffic.h"

namespace brokerscope::sim::crash_test {

void Traffic::pump(std::chrono::milliseconds at_most) {
    for (const GuestInput& input : trial_.server.take(at_most)) {
        BrokerLink& link = links_[input.link];
        if (input.kind == GuestInput::Kind::open)
            link.owner = instances_.owner_of(
                [&] { return trial_.server.switchboard().process_of(input.link); });
        if (input.kind == GuestInput::Kind::frame) {
            if (link.is_dead) continue;
            if (link.owner != nullptr) requests_.on_request(link, input);
        }
        if (link.is_held) {
            held_.push_back(input);
            continue;
        }
        trial_.server.deliver(input);
        if (input.kind == GuestInput::Kind::close) links_.erase(input.link);
    }
    proxies_.pump();
}

void Traffic::release() {
    history_.forget_held();
    proxies_.release();
    for (auto& [number, link] : links_) link.is_held = false;
    for (Instance& instance : instances_) instance.life.held_api = core::ApiKey::none;
    for (const GuestInput& input : std::exchange(held_, {})) {
        if (input.kind == GuestInput::Kind::frame && links_[input.link].is_dead) continue;
        trial_.server.deliver(input);
        if (input.kind == GuestInput::Kind::close) links_.erase(input.link);
    }
}

void Traffic::release(GuestLink link) {
    std::vector<GuestInput> others;
    for (GuestInput& input : std::exchange(held_, {})) {
        if (input.link == link && input.kind == GuestInput::Kind::frame && !links_[link].is_dead)
            trial_.server.deliver(input);
        else
            others.push_back(std::move(input));
    }
    held_ = std::move(others);
}

void Traffic::disown(const Instance& ended) {
    history_.remember_cut_off(ended.life);
    for (auto& [number, link] : links_)
        if (link.owner == &ended) link = {.is_dead = true};
    proxies_.disown(ended);
}

}  // namespace brokerscope::sim::crash_test
