#pragma once
// Sends one type of request to the share coordinators, this broker included
// (PersisterStateManager.java). Calls that wait for the same coordinator share one request.

#include "core/broker/share/share_context.h"
#include "core/client/exponential_backoff.h"
#include "core/share/share_shard.h"

namespace brokerscope::core {

template <class Body>
class SharePersister {
public:
    using Part = typename Body::Partition;

    explicit SharePersister(const ShareContext& context)
        : context_(context), timer_(context.env.clock(), [this] { pump(); }) {}

    /// Calls back once, in a later input.
    void send(const ShareKey& key, Part part, OnShareState<Body> on_result) {
        part.partition = key.partition;
        queue({key, std::move(part), std::move(on_result), context_.env.clock().now()});
    }

private:
    using Result = typename Body::Response::Partition;
    static constexpr std::int32_t attempts_max = 5;

    struct Call {
        ShareKey key;
        Part part;
        OnShareState<Body> on_result;
        Instant not_before;
        std::int32_t attempts = 0;
    };
    /// A coordinator and a group.
    using Route = std::pair<BrokerId, std::string>;

    void queue(Call call) {
        if (call.not_before < timer_.due()) timer_.arm_at(call.not_before);
        waiting_.push_back(std::move(call));
    }

    void pump() {
        std::map<Route, std::vector<Call>> ready;
        for (Call& call : std::exchange(waiting_, {})) {
            if (call.not_before > context_.env.clock().now()) {
                queue(std::move(call));
                continue;
            }
            const Route route{context_.finder.share_coordinator(coordinator_key(call.key)),
                              call.key.group_id};
            if (route.first == no_broker)
                conclude(call, {call.key.partition, ErrorCode::coordinator_not_available});
            else
                (busy_.contains(route) ? waiting_ : ready[route]).push_back(std::move(call));
        }
        for (auto& [route, calls] : ready) send(route, std::move(calls));
    }

    void send(const Route& route, std::vector<Call> calls) {
        Body body{route.second};
        for (const Call& call : calls) add_partition(body.topics, call.key.topic_id, call.part);
        busy_.insert(route);
        context_.client.template send<Body>(
            *live_endpoint(context_.image, route.first), std::move(body),
            [this, route, calls = std::move(calls)](const Answer<ResponseOf<Body>>& response) {
                busy_.erase(route);
                // A partition can be listed twice, so the results are matched by position.
                std::vector<Result> results;
                if (response)
                    for (const auto& topic : response->results)
                        results.insert(results.end(), topic.partitions.begin(),
                                       topic.partitions.end());
                results.resize(calls.size(), {0, ErrorCode::network_exception});
                for (std::size_t i = 0; i < calls.size(); ++i)
                    conclude(calls[i], std::move(results[i]));
                if (!waiting_.empty()) timer_.arm(Duration{});
            });
    }

    void conclude(Call call, Result result) {
        const bool retries =
            is_retriable(result.error_code) && result.error_code != ErrorCode::fenced_leader_epoch;
        if (!retries || ++call.attempts == attempts_max) return call.on_result(std::move(result));
        const ExponentialBackoff backoff(seconds(1), seconds(30));
        call.not_before = context_.env.clock().now() +
                          backoff.after(call.attempts - 1, context_.env.random("share/backoff"));
        queue(std::move(call));
    }

    const ShareContext& context_;
    std::vector<Call> waiting_;
    std::set<Route> busy_;
    Timer timer_;
};

}  // namespace brokerscope::core
