#include "sim/serve/switchboard.h"

#include "core/protocol/message.h"
#include "core/protocol/security/peer_identity.h"
#include "sim/platform/processes.h"

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

Switchboard::Switchboard(Gateway& gateway)
    : gateway_(gateway),
      names_({.process_of = [this](GuestLink link) { return process_of(link); },
              .topic_name = [this](const std::string& name,
                                   const core::Uuid& id) { return run_->topic_name(name, id); },
              .must_share =
                  [this] {
                      return run_->only_counts() && run_->guests()->count() >= Guests::named_max;
                  }}) {}

void Switchboard::route(const GuestInput& input) {
    const auto found = links_.find(input.link);
    // A move closes the connection inside the run, which would lose a response.
    if (input.kind != GuestInput::Kind::frame || found == links_.end() || found->second.awaited)
        return;
    const auto name = names_.on_request(input.link, input.frame);
    if (!name || run_->guests()->name_at(input.link).empty()) return;
    run_->receive({.kind = GuestInput::Kind::close, .link = input.link});
    run_->receive({.kind = GuestInput::Kind::open,
                   .link = input.link,
                   .program = *name,
                   .broker = found->second.broker,
                   .listener = found->second.listener});
    if (const auto identity = found->second.identity) identify(input.link, *identity);
}

void Switchboard::identify(GuestLink link, const core::SharedBytes& identity) {
    links_[link].identity = identity;
    links_[link].awaits_identity = true;
    run_->receive({.kind = GuestInput::Kind::frame, .link = link, .frame = identity});
}

bool Switchboard::must_wait(const GuestInput& input) const {
    const auto found = links_.find(input.link);
    if (found == links_.end() || !found->second.awaited || found->second.awaits_produce)
        return false;
    const auto header = core::peek_request_header(input.frame.view());
    return header && names_.returns_for(input.link, header->api_key);
}

void Switchboard::deliver(const GuestInput& input) {
    if (input.kind == GuestInput::Kind::frame && (held_.contains(input.link) || must_wait(input)))
        return held_[input.link].push_back(input);
    // What the client wrote before it closed the connection still reaches the broker.
    if (input.kind == GuestInput::Kind::close)
        if (const auto held = held_.extract(input.link))
            for (const GuestInput& request : held.mapped()) pass(request);
    pass(input);
}

void Switchboard::release() {
    for (auto& [link, requests] : held_)
        for (; !requests.empty() && !must_wait(requests.front()); requests.pop_front())
            pass(requests.front());
    std::erase_if(held_, [](const auto& entry) { return entry.second.empty(); });
}

void Switchboard::pass(const GuestInput& input) {
    if (input.kind == GuestInput::Kind::open) {
        links_[input.link] = {.broker = input.broker, .listener = input.listener};
        GuestInput named = input;
        named.program = names_.open(input.link, input.program, input.broker);
        return run_->receive(named);
    }
    if (input.kind == GuestInput::Kind::frame && gateway_.options().tells_identities &&
        core::decode_peer_identity(input.frame))
        return identify(input.link, input.frame);
    route(input);
    if (input.kind == GuestInput::Kind::close) {
        names_.close(input.link);
        links_.erase(input.link);
        processes_.erase(input.link);
    } else if (const auto found = links_.find(input.link); found != links_.end()) {
        if (const auto header = core::peek_request_header(input.frame.view())) {
            found->second.awaited = header->correlation_id;
            found->second.awaits_produce = header->api_key == core::ApiKey::produce;
        }
    }
    run_->receive(input);
}

bool Switchboard::awaits_response(GuestLink link) const {
    const auto found = links_.find(link);
    return found != links_.end() && found->second.awaited;
}

platform::ProcessId Switchboard::process_of(GuestLink link) {
    if (const auto known = processes_.find(link); known != processes_.end()) return known->second;
    std::vector<platform::ProcessId> likely;
    for (const auto& [other, process] : processes_)
        if (process != 0 && std::ranges::find(likely, process) == likely.end())
            likely.push_back(process);
    const auto [client_port, broker_port] = gateway_.ports_of(link);
    return processes_[link] = platform::socket_owner(client_port, broker_port, likely);
}

GuestLink Switchboard::send_own(std::size_t broker, core::Bytes request) {
    const GuestLink link{next_own_link_++};
    const core::SharedBytes frame(std::move(request));
    const auto header = core::peek_request_header(frame.view());
    links_[link] = {.broker = broker, .awaited = header ? header->correlation_id : 0};
    run_->receive({.kind = GuestInput::Kind::open,
                   .link = link,
                   .program = std::string(own_client_id),
                   .broker = broker});
    if (gateway_.options().tells_identities)
        identify(link, core::SharedBytes(core::encode_peer_identity({.is_trusted = true})));
    run_->receive({.kind = GuestInput::Kind::frame, .link = link, .frame = frame});
    return link;
}

std::optional<core::SharedBytes> Switchboard::close_own(GuestLink link) {
    const auto closed = links_.extract(link);
    run_->receive({.kind = GuestInput::Kind::close, .link = link});
    return closed ? closed.mapped().own_response : std::nullopt;
}

void Switchboard::on_answer(GuestLink link, const core::SharedBytes& frame) {
    const bool is_own = link.value >= first_own_link;
    const auto found = links_.find(link);
    // Nothing else is outstanding when an identity is sent, so its response comes first.
    if (found != links_.end() && std::exchange(found->second.awaits_identity, false)) return;
    if (!is_own) gateway_.on_answer(link, frame);
    if (found == links_.end() || frame.size() < sizeof(std::int32_t)) return;
    if (found->second.awaited == core::load_big_endian<std::int32_t>(frame.data()))
        found->second.awaited.reset();
    if (is_own) found->second.own_response = frame;
}

void Switchboard::on_gone(GuestLink link) {
    if (link.value < first_own_link) gateway_.on_gone(link);
    if (const auto found = links_.find(link); found != links_.end()) found->second.awaited.reset();
}

}  // namespace brokerscope::sim
