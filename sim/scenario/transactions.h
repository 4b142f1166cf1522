#pragma once
// What a scenario says about transactions, for the simulation and the checks alike.

#include "sim/scenario/scenario.h"

#include <cstdint>
#include <string>

namespace brokerscope::sim::scenario {

/// The settings of the client's producer: its own, or the one for its output. Null without one.
const Settings* producer_settings_of(const Client& client);
/// Empty without one. Instances have their own: shop-tx-1 and shop-tx-2.
std::string transactional_id_of(const Client& client);
bool has_transactions(const Scenario& scenario);
/// Does `expect` name a check about transactions?
bool expects_transactions(const Scenario& scenario);
/// Of a cluster that sets none.
std::int16_t default_transaction_version(core::Release release);
/// Does the client use part 2 of KIP-890? A real client does if it can.
bool uses_transaction_version_2(const Scenario& scenario, const Client& client);
bool reads_committed(const Client& client);

}  // namespace brokerscope::sim::scenario
