#pragma once
// Voters 1 to N on a network that a test controls. A request or response that is lost fails after
// two seconds, and a Fetch without news waits at the leader for 500 ms, as in a controller.

#include "core/raft/raft.h"
#include "tests/core/raft/memory_log.h"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace brokerscope::tests {

class RaftQuorum {
public:
    struct Node final : core::Tracer {
        MemoryLog log;
        core::RandomStream random;
        std::unique_ptr<core::Raft> raft;  ///< null while it is down
        int life = 0;
        std::vector<core::trace::Payload> events;

        void emit(const core::trace::Payload& payload) override { events.push_back(payload); }
        core::trace::Name intern(std::string_view) override { return {}; }
    };

    /// How long the next message takes; nothing if it is lost.
    std::function<std::optional<core::Duration>()> latency = [] { return core::milliseconds(1); };
    std::function<void()> after_each_input = [] {};
    /// Small, so that logs and snapshots travel in several parts.
    std::int64_t fetch_bytes_max = 4;

    explicit RaftQuorum(int size, std::uint64_t seed = 1) : nodes_(static_cast<std::size_t>(size)) {
        for (int id = 1; id <= size; ++id) {
            node(id).random = core::RandomStream::named(seed, std::to_string(id));
            start(id);
        }
    }

    int size() const { return static_cast<int>(nodes_.size()); }
    core::Instant now() const { return now_; }
    Node& node(int id) { return nodes_.at(static_cast<std::size_t>(id - 1)); }
    core::Raft& raft(int id) { return *node(id).raft; }
    /// The running leader of the highest epoch; 0 if there is none.
    int leader() {
        int found = 0;
        for (int id = 1; id <= size(); ++id)
            if (node(id).raft && raft(id).is_leader() &&
                (found == 0 || raft(id).epoch() > raft(found).epoch()))
                found = id;
        return found;
    }
    /// The values in a log, such as "^ab^c".
    std::string log(int id) {
        std::string values;
        for (const MemoryLog::Record& record : node(id).log.records) values += record.value;
        return values;
    }
    std::string committed(int id) {
        return log(id).substr(0, static_cast<std::size_t>(raft(id).high_watermark().value));
    }

    void start(int id) {
        core::RaftConfig config{.self = core::BrokerId{id}, .voters = {}};
        for (int voter = 1; voter <= size(); ++voter) config.voters.emplace_back(voter);
        node(id).raft =
            std::make_unique<core::Raft>(config, node(id).log, node(id).random, node(id));
        raft(id).start(now_);
    }
    void power_off(int id) {
        node(id).raft.reset();
        node(id).log.lose_power();
        ++node(id).life;
    }
    void cut(int a, int b) { cuts_.insert({{a, b}, {b, a}}); }
    void isolate(int id) {
        for (int other = 1; other <= size(); ++other) cut(id, other);
    }
    void heal() { cuts_.clear(); }
    void append(int id, char value) { raft(id).append(core::as_bytes(std::string(1, value))); }

    void run_for(core::Duration span) {
        const core::Instant end = now_ + span;
        while (true) {
            core::Instant next = poll_all();
            if (!agenda_.empty()) next = std::min(next, agenda_.begin()->first);
            now_ = std::min(next, end);
            if (next > end) return;
            if (!agenda_.empty() && agenda_.begin()->first == now_)
                agenda_.extract(agenda_.begin()).mapped()();
        }
    }

private:
    struct Exchange {
        int from = 0;
        int life = 0;
        core::RaftCall call;
        core::Instant parked_until = {};
    };

    core::Instant poll_all() {
        core::Instant next = core::Instant::never();
        for (int id = 1; id <= size(); ++id) {
            if (!node(id).raft) continue;
            for (core::RaftCall& call : raft(id).poll(now_)) {
                const Exchange exchange{id, node(id).life, std::move(call)};
                carry(exchange, [this, exchange] { serve(exchange); });
            }
            next = std::min(next, raft(id).next_poll());
        }
        for (const Exchange& parked : std::exchange(parked_, {})) respond_or_park(parked);
        for (const Exchange& parked : parked_) next = std::min(next, parked.parked_until);
        after_each_input();
        return next;
    }
    void carry(const Exchange& exchange, std::function<void()> arrive) {
        const auto delay = latency();
        if (delay && !cuts_.contains({exchange.from, exchange.call.to.value}))
            agenda_.emplace(now_ + *delay, std::move(arrive));
        else
            fail(exchange, core::seconds(2));
    }
    void fail(const Exchange& exchange, core::Duration after) {
        agenda_.emplace(now_ + after, [this, exchange] { complete(exchange, std::nullopt); });
    }
    void complete(const Exchange& exchange, const std::optional<core::RaftResponse>& response) {
        if (node(exchange.from).life == exchange.life)
            raft(exchange.from).on_response(now_, exchange.call, response);
    }
    void respond(const Exchange& exchange, const core::RaftResponse& response) {
        carry(exchange, [this, exchange, response] { complete(exchange, response); });
    }
    void serve(Exchange exchange) {
        core::Raft* const server = node(exchange.call.to.value).raft.get();
        if (server == nullptr) return fail(exchange, core::milliseconds(50));
        const auto handle = [&]<class Request>(Request& request) {
            if constexpr (requires { request.bytes_max; }) request.bytes_max = fetch_bytes_max;
            if constexpr (std::same_as<Request, core::RaftFetch>) {
                server->on_fetch(now_, request);
                exchange.parked_until = now_ + core::milliseconds(500);
                respond_or_park(exchange);
            } else {
                respond(exchange, server->on_request(now_, request));
            }
        };
        std::visit(handle, exchange.call.request);
    }
    void respond_or_park(const Exchange& exchange) {
        core::Raft* const server = node(exchange.call.to.value).raft.get();
        if (server == nullptr) return fail(exchange, core::milliseconds(1));
        const auto& fetch = std::get<core::RaftFetch>(exchange.call.request);
        if (server->has_news_for(fetch) || exchange.parked_until <= now_)
            respond(exchange, server->respond_to(fetch));
        else
            parked_.push_back(exchange);
    }

    std::deque<Node> nodes_;
    core::Instant now_{0};
    std::multimap<core::Instant, std::function<void()>> agenda_;
    std::vector<Exchange> parked_;
    std::set<std::pair<int, int>> cuts_;
};

}  // namespace brokerscope::tests
