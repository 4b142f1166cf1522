#pragma once
// The errors of the model `errors`: those that a broker can return to a valid request of a client.

#include "core/base/error_code.h"
#include "sim/search/fault_search/protocol_steps.h"

#include <vector>

namespace brokerscope::sim {

/// For a request, errors in place of handling it. For a response, errors that Kafka returns
/// although it has handled the request. `client` is null for a message between servers, which gets
/// none.
std::vector<core::ErrorCode> possible_errors(const StepFilter& message,
                                             const scenario::Client* client, bool is_fatal);

}  // namespace brokerscope::sim
