#pragma once
// From a resolved scenario to a world with its nodes: controllers, brokers, clients, the admin.
// Nothing is started yet.

#include "core/protocol/admin/alter_client_quotas.h"
#include "sim/judge/invariant/invariants.h"
#include "sim/scenario/scenario.h"
#include "sim/world/app/record_directory.h"
#include "sim/world/node/world.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace brokerscope::sim {

/// What the applications of a run keep across their process lives, by client.
struct ApplicationMemory;
struct AdminTasks;
using Memories = std::map<std::string, std::unique_ptr<ApplicationMemory>>;

WorldOptions world_options(const scenario::Scenario& scenario);

/// Adds every node of the scenario and `admin`, in a fixed order. All but `seed` outlives the
/// world. `tasks` receives the topics that are there from the beginning.
void add_nodes(World& world, const scenario::Scenario& scenario, std::uint64_t seed,
               Memories& memories, const RecordDirectory& records, AdminTasks& tasks,
               const Outside* outside);
void add_task(AdminTasks& tasks, const scenario::Topic& topic);
/// `clients`: none, all that have no quota of their own.
core::AlterClientQuotasRequest quota_request(const std::vector<std::string>& clients,
                                             const scenario::Quota& quota);

/// `action` may be done in this run though `scenario` did not know it: its topics may grow so far.
void add_growth(scenario::Scenario& scenario, const scenario::Action& action);

/// Every partition that the scenario's topics ever have, topic by topic.
std::vector<core::TopicPartition> partitions_of(const scenario::Scenario& scenario);
std::vector<core::Endpoint> broker_endpoints(const scenario::Scenario& scenario);

/// Whom the checks look at, in the run's own names.
std::vector<ScopeRule> scope_rules(const scenario::Scenario& scenario, trace::NameTable& names);
/// What the checks are judged by, at the end of a run. `history` and `names` outlive it.
Judgement judgement_of(const scenario::Scenario& scenario, trace::NameTable& names,
                       const ClientHistory& history, const Invariants& invariants);
/// Tells `history` who reads for which group.
void set_groups(const scenario::Scenario& scenario, trace::NameTable& names,
                ClientHistory& history);
/// What brokers promise of topics that they make themselves.
PartitionRule rule_of_internal_topics(const scenario::Scenario& scenario);
std::vector<PartitionRule> partition_rules(const scenario::Scenario& scenario,
                                           trace::NameTable& names);

}  // namespace brokerscope::sim
