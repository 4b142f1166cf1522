#include "core/client/coordinator_client.h"

#include "core/protocol/groups/find_coordinator.h"

namespace brokerscope::core {

CoordinatorClient::CoordinatorClient(Env& env, NetworkClient& brokers, ClusterMetadata& metadata,
                                     CoordinatorClientConfig config,
                                     std::function<void()> on_change)
    : env_(env),
      brokers_(brokers),
      metadata_(metadata),
      config_(std::move(config)),
      on_change_(std::move(on_change)),
      network_(env, config_.network),
      backoff_(config_.backoff, config_.backoff_max),
      jitter_(env.random(config_.network.purpose + "/look")),
      retry_at_(env.clock().now()),
      wake_(env.clock(), [this] { on_change_(); }) {
    network_.on_change([this] { on_change_(); });
    // Only the coordinator is spoken to here, and only a broken connection backs off.
    network_.on_broken([this] {
        if (coordinator_ && network_.is_backing_off(*coordinator_)) lose();
    });
}

bool CoordinatorClient::ready() {
    if (coordinator_ && network_.is_backing_off(*coordinator_)) lose();
    if (!coordinator_) {
        look();
        return false;
    }
    if (!network_.ready(*coordinator_)) return false;
    attempts_ = 0;
    return true;
}

void CoordinatorClient::forget() {
    if (!coordinator_) return;
    const Endpoint former = *coordinator_;
    lose();
    network_.disconnect(former);
}

void CoordinatorClient::lose() {
    coordinator_.reset();
    ++failures_;
    retry_at_ = env_.clock().now() + backoff_.after(attempts_++, jitter_);
}

void CoordinatorClient::look() {
    if (looking_) return;
    if (retry_at_ > env_.clock().now()) {
        if (retry_at_ < wake_.due()) wake_.arm_at(retry_at_);
        return;
    }
    const auto broker = metadata_.least_loaded();
    if (!broker) {
        ++failures_;
        metadata_.request_update();
        retry_at_ = env_.clock().now() + backoff_.after(attempts_++, jitter_);
        wake_.arm_at(retry_at_);
        return;
    }
    FindCoordinatorRequest request;
    request.key = config_.key;
    request.key_type = static_cast<std::int8_t>(config_.kind);
    request.coordinator_keys = {config_.key};
    looking_ = true;
    brokers_.send(
        *broker, std::move(request),
        OnAnswer<FindCoordinatorResponse>([this](const auto& answer) { on_found(answer); }));
}

void CoordinatorClient::on_found(const Answer<FindCoordinatorResponse>& answer) {
    looking_ = false;
    ErrorCode error = ErrorCode::network_exception;
    Endpoint told;
    if (answer && !answer->coordinators.empty()) {
        const auto& first = answer->coordinators.front();
        error = first.error_code;
        told = {first.host, first.port};
    } else if (answer) {
        error = answer->error_code;
        told = {answer->host, answer->port};
    }
    if (error == ErrorCode::none) {
        coordinator_ = told;
    } else {
        ++failures_;
        retry_at_ = env_.clock().now() + backoff_.after(attempts_++, jitter_);
        if (is_retriable(error))
            metadata_.request_update();
        else
            refusal_ = error;
    }
    on_change_();
}

void CoordinatorClient::close() {
    network_.close();
    wake_.disarm();
    coordinator_.reset();
}

}  // namespace brokerscope::core
