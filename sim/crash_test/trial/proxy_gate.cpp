#include "sim/crash_test/trial/proxy_gate.h"

#include <cctype>

namespace brokerscope::sim::crash_test {

namespace {

/// Lets the reader recognize a request. Only these words are shown, because the others may be
/// passwords.
std::string excerpt_of(std::string_view bytes) {
    constexpr std::string_view verbs =
        " BEGIN COMMIT ROLLBACK SELECT INSERT UPDATE DELETE MERGE GET POST PUT PATCH SET SETNX DEL "
        "INCR INCRBY SADD HSET HINCRBY LPUSH RPUSH XADD ZADD MULTI EXEC EVAL EVALSHA ";
    std::string found, word;
    for (const char c : std::string(bytes.substr(0, 200)) + ' ') {
        if (std::isalpha(static_cast<unsigned char>(c)) != 0) {
            word += static_cast<char>(std::toupper(c));
            continue;
        }
        if (verbs.contains(' ' + word + ' ') && !found.contains(word))
            found += (found.empty() ? " (" : " ") + word;
        word.clear();
    }
    return found.empty() ? found : found + ')';
}

}  // namespace

void ProxyGate::pump() {
    for (const RelayInput& input : trial_.relay.take()) {
        if (input.kind == RelayInput::Kind::close) {
            links_.erase(input.connection);
            continue;
        }
        ProxyLink& link = links_[input.connection];
        if (input.kind == RelayInput::Kind::open)
            link = {instances_.owner_of([&] { return trial_.relay.process_of(input.connection); }),
                    input.proxy};
        else if (link.owner != nullptr && !trial_.is_stopping)
            on_data(link, input);

        const bool is_refused = link.owner != nullptr && outage_.hits(input.proxy);
        if (is_refused && link.send && link.awaits_response) history_.remember_rejected(*link.send);
        if (is_refused)
            trial_.relay.reset(input.connection);
        else if (link.is_held)
            held_.push_back(input);
        else
            trial_.relay.pass(input);
    }
}

void ProxyGate::on_data(ProxyLink& link, const RelayInput& input) {
    Instance& instance = *link.owner;
    const bool is_new = activity_.note_data(input);
    if (input.kind == RelayInput::Kind::response) {
        link.awaits_response = false;
        if (awaited_response_ != input.connection) return;
        link.is_held = true;
        return awaited_response_.reset();
    }
    const bool is_first_piece = !std::exchange(link.awaits_response, true);
    const bool follows_new = is_first_piece && std::exchange(link.was_new, false);
    if (is_first_piece) link.is_counted = false;
    if (trial_.is_reference() && input.bytes.substr(0, input.bytes.find('\r')).contains(" HTTP/1."))
        trial_.baseline.http_proxies.insert(input.proxy);
    link.was_new |= is_new;
    history_.remember_bytes(instance, link.send, input, is_first_piece);
    // HTTP clients send the same headers each time, and then the body.
    const bool is_step = (is_new || follows_new) && !std::exchange(link.is_counted, true);
    const bool is_starting = trial_.baseline.has_input && !activity_.has_begun_work();
    const bool is_polling =
        trial_.is_reference() && trial_.baseline.constant_signs.contains(input.proxy);
    if (is_step && !is_starting && !is_polling) {
        processing_.look_for_processing(&instance);
        const Step step{std::string(proxy_step), "", 0, input.proxy, instance.service};
        if (aim_.reach(step, instance))
            aim_.hit({.instance = &instance,
                      .connection = input.connection,
                      .happenings = link.send.value_or(SIZE_MAX),
                      .happenings_end = link.send ? *link.send + 1 : SIZE_MAX});
        history_.note(instance, trial_.say("request {} to {}{}", aim_.count_of(step), input.proxy,
                                           excerpt_of(input.bytes)));
    }
    link.is_held |= aim_.follows_target(instance);
    if (link.is_held && link.send) history_.remember_held(*link.send);
}

void ProxyGate::release() {
    for (auto& [number, link] : links_) link.is_held = false;
    for (const RelayInput& input : std::exchange(held_, {})) trial_.relay.pass(input);
}

void ProxyGate::reset_for_outage() {
    for (const auto& [number, link] : links_)
        if (link.owner != nullptr && outage_.hits(link.proxy)) trial_.relay.reset(number);
}

void ProxyGate::disown(const Instance& ended) {
    for (auto& [number, link] : links_) {
        if (link.owner != &ended) continue;
        if (link.is_held) trial_.relay.reset(number);
        link.owner = nullptr;
    }
}

}  // namespace brokerscope::sim::crash_test
