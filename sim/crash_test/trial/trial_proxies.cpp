// Follows the program's requests to its dependencies, without parsing them. See trial.h.
//
// A request is what a client sends between two responses. Polls and pings repeat the same bytes,
// and their number depends on timing. So a request is a step only if its bytes are new, or if it
// directly follows such a request, as a COMMIT does.

#include "sim/crash_test/trial/trial.h"

#include <cctype>

namespace brokerscope::sim::crash_test {

namespace {

using Kind = RelayInput::Kind;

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

void Trial::pump_proxies() {
    for (const RelayInput& input : relay_.take()) {
        if (input.kind == Kind::close) {
            proxy_links_.erase(input.connection);
            continue;
        }
        ProxyLink& link = proxy_links_[input.connection];
        if (input.kind == Kind::open)
            link = {owner_of([&] { return relay_.process_of(input.connection); }), input.proxy};
        else if (link.owner != nullptr && !is_stopping_)
            on_proxy_data(link, input);

        const bool is_refused = link.owner != nullptr && outage_ == input.proxy;
        if (is_refused && link.send && link.awaits_response)
            outcome_.history[*link.send].fate = Happening::Fate::rejected;
        if (is_refused)
            relay_.reset(input.connection);
        else if (link.is_held)
            held_data_.push_back(input);
        else
            relay_.pass(input);
    }
}

void Trial::on_proxy_data(ProxyLink& link, const RelayInput& input) {
    Instance& instance = *link.owner;
    const bool is_new =
        seen_data_.insert(std::hash<std::string>{}(input.proxy + input.bytes)).second;
    if (is_new) on_weak_sign(input.proxy);
    if (input.kind == Kind::response) {
        link.awaits_response = false;
        if (awaited_response_ != input.connection) return;
        link.is_held = true;
        return awaited_response_.reset();
    }
    const bool is_first_piece = !std::exchange(link.awaits_response, true);
    const bool follows_new = is_first_piece && std::exchange(link.was_new, false);
    if (is_first_piece) link.is_counted = false;
    if (is_reference() && input.bytes.substr(0, input.bytes.find('\r')).contains(" HTTP/1."))
        baseline_.http_proxies.insert(input.proxy);
    link.was_new |= is_new;
    remember_bytes(link, input, is_first_piece);
    // HTTP clients send the same headers each time, and then the body.
    const bool is_step = (is_new || follows_new) && !std::exchange(link.is_counted, true);
    const bool is_starting = baseline_.has_input && !has_begun_work_;
    const bool is_polling = is_reference() && baseline_.constant_signs.contains(input.proxy);
    if (is_step && !is_starting && !is_polling) {
        look_for_processing(&instance);
        const Step step{std::string(proxy_step), "", 0, input.proxy, instance.service};
        if (reach(step, instance))
            target_ = {.instance = &instance,
                       .connection = input.connection,
                       .happenings = link.send.value_or(SIZE_MAX),
                       .happenings_end = link.send ? *link.send + 1 : SIZE_MAX};
        note(instance,
             say_("request {} to {}{}", step_counts_[step], input.proxy, excerpt_of(input.bytes)));
    }
    link.is_held |= follows_target(instance);
    if (link.is_held && link.send) held_sends_.push_back(*link.send);
}

/// What came before, such as logins and schema migrations, is not numbered.
void Trial::begin_work() {
    if (std::exchange(has_begun_work_, true)) return;
    baseline_.has_input = true;
    seen_data_.clear();
    std::erase_if(outcome_.steps, [](const Step& step) { return !step.proxy.empty(); });
    std::erase_if(step_counts_, [](const auto& one) { return !one.first.proxy.empty(); });
    steps_at_activity_ = outcome_.steps.size();
}

/// Lets the request through, and holds back its response. Some requests have none.
void Trial::await_proxy_response(int connection) {
    awaited_response_ = connection;
    release();
    wait_until([&] { return !awaited_response_ || !proxy_links_.contains(connection); },
               spec_.patience);
    awaited_response_.reset();
}

void Trial::reset_proxy_links(const std::function<bool(const ProxyLink&)>& is_hit) {
    for (const auto& [number, link] : proxy_links_)
        if (is_hit(link)) relay_.reset(number);
}

}  // namespace brokerscope::sim::crash_test
