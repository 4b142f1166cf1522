#pragma once
// What the settings of one producer, one consumer group or one topic guarantee.
//
// Each `Obstacle` is a constant of because.h that says why a property is not guaranteed, or is
// empty if the settings do guarantee it.

#include "sim/judge/check/checks.h"
#include "sim/judge/guarantee/promises.h"
#include "sim/scenario/scenario.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

using Obstacle = std::string_view;

struct ProducerTerms {
    std::string name;
    bool is_real = false;
    std::set<std::string, std::less<>> topics;
    std::set<std::string, std::less<>> keyed_topics;
    std::map<std::string, Obstacle, std::less<>> dual_writes;  ///< by topic
    std::string key_hash;                                      ///< how it maps keys to partitions

    Obstacle durable;           ///< an acknowledged record is on all in-sync replicas
    Obstacle retries_once;      ///< the client library's retries write no duplicate
    Obstacle sends_once;        ///< the application calls send() once for each record
    Obstacle in_order;          ///< the client library's retries overtake nothing
    Obstacle resends_in_order;  ///< nor do the application's
    Obstacle handles_failures;
    Obstacle sends_promptly;  ///< no setting makes it wait longer than a run gets to settle
    Obstacle keeps_keys_together;
    Obstacle uses_send_order;  ///< no `number` defines another order

    bool is_transactional = false;
    bool emits = false;
    Obstacle has_transaction_fixes;  ///< its epoch changes only between transactions
    Obstacle ignores_late_requests;  ///< none of them can change a later transaction
    Obstacle ends_transactions;      ///< in time, and in every partition
};

/// A consumer group, or a consumer without one.
struct GroupTerms {
    std::string name;
    bool is_group = false;
    std::vector<const scenario::Client*> members;
    std::set<std::string, std::less<>> topics;
    std::set<std::string, std::less<>> effects;
    bool processes = false;
    bool has_inbox = false;
    std::string inbox;                        ///< the name of its database
    std::optional<core::Duration> inbox_ttl;  ///< the shortest
    /// It keeps no order for a record that it sends to a dead-letter topic.
    Obstacle orders_failures;
    bool has_dead_letters = false;
    /// It auto-commits records that still fail if it is shut down.
    bool commits_failing_on_close = false;

    Obstacle fetches_promptly;  ///< no setting makes it wait longer than a run gets to settle
    Obstacle has_coordinators;  ///< of its group, and of its transactions
    Obstacle starts_at_earliest;
    Obstacle follows_commits;    ///< it resumes where its group committed
    Obstacle polls_in_order;     ///< it never moves its own position between polls
    Obstacle has_one_committer;  ///< for each partition
    Obstacle commits_done;       ///< only records that are processed, or stored for a rescan
    Obstacle stores_nothing;
    Obstacle commits_first;  ///< before it processes
    Obstacle works_alike;    ///< a record has the same side effect whichever member gets it
    Obstacle retries_failures;
    Obstacle keeps_key_order;
    Obstacle keeps_total_order;
    Obstacle reads_committed;
    bool emits = false;
    Obstacle loops_once;  ///< its output and its offsets are committed together
    bool is_share = false;
    Obstacle fences_former_owners;  ///< they cannot commit offsets in a transaction
    Obstacle has_one_path;          ///< each record reaches it through one topic
    Obstacle has_own_effects;       ///< no other group has one of them for the same records
    Obstacle repeats_no_other;      ///< or all those groups share one inbox
    /// It has no effect but its results, and each group that reads those processes them.
    bool only_passes_on = false;
};

class Terms {
public:
    /// Covers the clients for which `takes_part` is true; all, if it is empty.
    explicit Terms(const scenario::Scenario& scenario,
                   const std::function<bool(const scenario::Client&)>& takes_part = {});

    /// Null if there is none of this name.
    const ProducerTerms* producer(std::string_view name) const;
    const GroupTerms* group(std::string_view name) const;
    const std::map<std::string, GroupTerms, std::less<>>& groups() const { return groups_; }
    const std::map<std::string, ProducerTerms, std::less<>>& producers() const {
        return producers_;
    }
    /// Those whose topics the group reads.
    std::vector<const ProducerTerms*> producers_for(const GroupTerms& group) const;
    const scenario::Scenario& setup() const { return scenario_; }
    /// Why a single failure can lose committed records of a topic.
    Obstacle durability(std::string_view topic) const;

    enum class Of : std::uint8_t { clients, clients_and_topics };
    /// The first setting that keeps a check from being guaranteed. With a `scope`, as in `expect`,
    /// only that group, side effect, producer or topic counts.
    Allowance obstacle(Check check, std::string_view scope, Of of) const;
    /// The setting that guarantees a check when there is no obstacle.
    std::string_view basis(Check check) const;
    /// Whether the settings guarantee a check, as the verdict, `explain` and the GUI state it.
    Promise promise(Check check, std::string_view scope) const;

private:
    void weigh_paths();

    const scenario::Scenario& scenario_;
    std::map<std::string, ProducerTerms, std::less<>> producers_;
    std::map<std::string, GroupTerms, std::less<>> groups_;
};

/// False for a spare instance that nothing started in this run.
bool takes_part(const scenario::Client& client, const trace::NameTable& names,
                const Incidents& incidents);
/// Does this timeout take more than half of the time that a run gets to settle?
bool waits_long(const scenario::Settings& config, std::string_view name);

/// The terms of one client's producer: its own, or the one for its dead letters.
std::optional<ProducerTerms> producer_terms(const scenario::Scenario& scenario,
                                            const scenario::Client& client);
/// Requires at least one member.
GroupTerms group_terms(const scenario::Scenario& scenario,
                       std::vector<const scenario::Client*> members);

/// The value of a setting, or `otherwise` if it is not set.
std::string setting_or(const scenario::Settings& settings, std::string_view name,
                       std::string_view otherwise);
std::int64_t number_or(const scenario::Settings& settings, std::string_view name,
                       std::int64_t otherwise);

/// Does `is_such` accept the action, or one that it may draw (`one.of`)?
bool may_be(const scenario::Action& action,
            const std::function<bool(const scenario::Action&)>& is_such);

}  // namespace brokerscope::sim
