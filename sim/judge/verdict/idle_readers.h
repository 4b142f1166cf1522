#pragma once
// Consumers that no record was ever meant for, such as one that subscribes to the wrong topic. The
// account has no entry for them, so nothing else would notice. The reverse is a producer whose
// records no consumer waits for.

#include "sim/judge/account/account.h"
#include "sim/judge/guarantee/terms.h"

namespace brokerscope::sim {

struct IdleReader {
    std::string group, effect, topic;
};

/// Without those that only wait for dead letters, which a healthy run does not have.
std::vector<IdleReader> idle_readers(const Terms& terms, const Account& account);

/// Whether a topic that nobody reads was created only because a simulated client sent to it,
/// although the scenario has consumers.
bool is_sent_astray(const scenario::Scenario& scenario, std::string_view unread_topic);

}  // namespace brokerscope::sim
