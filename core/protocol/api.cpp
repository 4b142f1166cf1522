#include "core/protocol/api.h"

#include "core/base/assert.h"

namespace brokerscope::core {

const Api& api_of(ApiKey key) {
    const Api* const api = find_api(key);
    ASSERT(api != nullptr, "this build does not speak the request");
    return *api;
}

}  // namespace brokerscope::core
