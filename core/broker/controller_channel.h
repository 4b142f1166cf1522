#pragma once
// How a broker's requests reach the active controller (NodeToControllerChannelManager.scala).
//
// With several controllers, a request waits until a leader is known. After a broken connection or
// NOT_CONTROLLER it goes to whichever is the leader by then, until its timeout is over. With one
// controller there is nowhere else to go, so the caller gets the failure immediately.

#include "core/client/network_client.h"
#include "core/protocol/error_response.h"

#include <functional>
#include <optional>
#include <utility>
#include <vector>

namespace brokerscope::core {

/// Which of several controllers is the leader, and the requests that wait to be sent to it.
class ControllerLocator {
public:
    /// `timeout` is that of a request that has none of its own.
    ControllerLocator(Clock& clock, Duration timeout);

    void set_leader(std::optional<Endpoint> leader);

    template <class Request>
    void send(NetworkClient& client, Request body, OnAnswer<ResponseOf<Request>> on_answer,
              SendOptions options) {
        attempt(Pending<Request>{&client, std::move(body), std::move(on_answer), options,
                                 clock_.now() + options.timeout.value_or(timeout_)});
    }

private:
    template <class Request>
    struct Pending {
        NetworkClient* client = nullptr;
        Request body;
        OnAnswer<ResponseOf<Request>> on_answer;
        SendOptions options;
        Instant deadline;
        bool was_sent = false;
    };

    template <class Request>
    void attempt(Pending<Request> request);
    void retry_later(std::function<void()> retry);

    Clock& clock_;
    Duration timeout_;
    std::optional<Endpoint> leader_;
    std::vector<std::function<void()>> retries_;
    Timer timer_;
};

class ControllerChannel {
public:
    /// Without a `locator`, every request goes to `only_controller`.
    ControllerChannel(NetworkClient& client, Endpoint only_controller, ControllerLocator* locator)
        : client_(client), only_controller_(std::move(only_controller)), locator_(locator) {}

    /// Calls `on_answer` once, later.
    template <class Request>
    void send(Request body, OnAnswer<ResponseOf<Request>> on_answer, SendOptions options = {}) {
        if (locator_ != nullptr)
            locator_->send<Request>(client_, std::move(body), std::move(on_answer), options);
        else
            client_.send<Request>(only_controller_, std::move(body), std::move(on_answer), options);
    }

private:
    NetworkClient& client_;
    Endpoint only_controller_;
    ControllerLocator* locator_;
};

template <class Request>
void ControllerLocator::attempt(Pending<Request> request) {
    const auto retry = [this](Pending<Request> again) {
        retry_later([this, again = std::move(again)] {
            if (clock_.now() < again.deadline) return attempt(again);
            again.on_answer(std::unexpected(Failure{Failure::Kind::timed_out, again.was_sent}));
        });
    };
    if (!leader_) return retry(std::move(request));
    request.client->template send<Request>(
        *leader_, request.body,
        [request, retry](Answer<ResponseOf<Request>> answer) mutable {
            const bool is_final = answer ? !says_not_controller(*answer)
                                         : answer.error().kind != Failure::Kind::disconnected &&
                                               answer.error().kind != Failure::Kind::timed_out;
            if (is_final) return request.on_answer(std::move(answer));
            request.was_sent |= answer || answer.error().sent;
            request.options.quiet = false;
            retry(std::move(request));
        },
        request.options);
}

}  // namespace brokerscope::core
