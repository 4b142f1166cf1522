#include "core/broker/controller_channel.h"

namespace brokerscope::core {

ControllerLocator::ControllerLocator(Clock& clock, Duration timeout)
    : clock_(clock), timeout_(timeout), timer_(clock, [this] {
          for (const auto& retry : std::exchange(retries_, {})) retry();
      }) {}

void ControllerLocator::set_leader(std::optional<Endpoint> leader) { leader_ = std::move(leader); }

/// NodeToControllerRequestThread.doWork looks for the controller every 100 ms.
void ControllerLocator::retry_later(std::function<void()> retry) {
    retries_.push_back(std::move(retry));
    if (!timer_.armed()) timer_.arm(milliseconds(100));
}

}  // namespace brokerscope::core
