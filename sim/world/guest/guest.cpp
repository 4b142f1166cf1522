#include "sim/world/guest/guest.h"

#include <utility>

namespace brokerscope::sim {

namespace {
/// A program that closes its last connection often opens the next one at once.
constexpr core::Duration absence_max = core::seconds(5);
}  // namespace

Guest::Guest(core::Env& env, GuestMemory& memory, GuestCarrier& carrier)
    : env_(env),
      carrier_(carrier),
      witness_(env, memory),
      leaving_(env.clock(), [this] { leave(); }) {}

void Guest::open(GuestLink link, const core::Endpoint& broker) {
    leaving_.disarm();
    const core::ConnectionId connection = env_.network().connect(broker);
    links_[link] = {.connection = connection, .broker = env_.tracer().intern(broker.host)};
    numbers_[connection] = link;
}

void Guest::send(GuestLink link, const core::SharedBytes& frame) {
    const auto found = links_.find(link);
    if (found == links_.end()) return;
    if (found->second.is_established)
        put(link, found->second, frame);
    else
        found->second.waiting.push_back(frame);
}

void Guest::put(GuestLink number, const Link& link, const core::SharedBytes& frame) {
    const auto header = core::peek_request_header(frame.view());
    if (!header) return;
    const bool is_quiet = witness_.on_request(number, link.broker, frame);
    env_.network().send(link.connection, {.info = {.kind = core::FrameKind::request,
                                                   .api = header->api_key,
                                                   .version = header->api_version,
                                                   .correlation_id = header->correlation_id,
                                                   .quiet = is_quiet},
                                          .bytes = frame});
}

void Guest::close(GuestLink link) {
    const auto found = links_.find(link);
    if (found == links_.end()) return;
    // For the program its connection was there at once, and what it wrote has left.
    found->second.is_closing = true;
    if (!found->second.waiting.empty()) return;
    env_.network().close(found->second.connection);
    forget(link);
}

void Guest::on_connected(core::ConnectionId connection) {
    const auto number = numbers_.find(connection);
    if (number == numbers_.end()) return;
    Link& link = links_.at(number->second);
    link.is_established = true;
    for (const core::SharedBytes& frame : std::exchange(link.waiting, {}))
        put(number->second, link, frame);
    if (link.is_closing) close(number->second);
}

void Guest::on_frame(core::ConnectionId connection, core::Frame frame) {
    const auto number = numbers_.find(connection);
    if (number == numbers_.end()) return;
    witness_.on_answer(number->second, frame.info, frame.bytes);
    carrier_.on_answer(number->second, frame.bytes);
}

void Guest::on_closed(core::ConnectionId connection, core::CloseReason) {
    const auto number = numbers_.find(connection);
    if (number == numbers_.end()) return;
    const GuestLink link = number->second;
    forget(link);
    carrier_.on_gone(link);
}

void Guest::forget(GuestLink number) {
    witness_.on_closed(number);
    const auto link = links_.find(number);
    numbers_.erase(link->second.connection);
    links_.erase(link);
    if (links_.empty()) leaving_.arm(absence_max);
}

void Guest::leave() {
    witness_.on_end();
    env_.exit();
}

void Guest::on_shutdown() {
    while (!links_.empty()) {
        const GuestLink link = links_.begin()->first;
        links_.begin()->second.waiting.clear();
        close(link);
        carrier_.on_gone(link);
    }
    leave();
}

}  // namespace brokerscope::sim
