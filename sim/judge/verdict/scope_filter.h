#pragma once
// Which violations an expectation with a scope is about, as in `lost-acked: {orders: 0}`.
//
// A scope is a side effect, a topic, a client or a family of clients. A consumer stands for its
// whole group, in a check about side effects for its effect in all groups, and in a check about
// logs for the topics that it reads. If a name could mean several of these, a check about consumers
// prefers a consumer or a side effect to a topic. A violation that involves several topics or
// clients belongs to each of them.

#include "sim/judge/check/checks.h"
#include "sim/scenario/scenario.h"

#include <set>
#include <string>

namespace brokerscope::sim {

class ScopeFilter {
public:
    /// An empty `scope` selects everything. `history` and `names` must outlive the filter.
    ScopeFilter(const scenario::Scenario& scenario, const ClientHistory& history,
                const trace::NameTable& names, std::string scope, Check check);

    /// Leaves out what `others` select.
    ScopeFilter without(std::vector<ScopeFilter> others) &&;

    /// Does the scope name this group, or this consumer without one?
    bool names_consumer(std::string_view name) const { return consumers_.contains(name); }

    const std::string& name() const { return scope_; }
    bool selects(const CheckResult::Kind& kind) const;
    bool selects(const Witness& witness) const;
    /// True if a violation that the gap hides could be selected.
    bool selects(const CheckResult::Gap& gap) const;
    /// The scope under which the settings for this check are looked up; empty for all of them.
    std::string for_guarantee(Check check) const;

private:
    void add_consumer(const scenario::Scenario& scenario, const scenario::Client& client,
                      const scenario::ConsumerSpec& consumer, Check check);
    bool is_excluded(const CheckResult::Kind& kind) const;

    const ClientHistory& history_;
    const trace::NameTable& names_;
    std::string scope_;
    std::set<std::string, std::less<>> consumers_;    ///< groups, and consumers without one
    std::set<std::string, std::less<>> read_topics_;  ///< by those
    std::set<std::string, std::less<>> producers_;
    std::set<std::string, std::less<>> processors_;  ///< the consumers that also write
    std::set<std::string, std::less<>> writers_;  ///< the clients or groups that write to the topic
    std::set<std::string, std::less<>> other_effects_;
    std::vector<ScopeFilter> excluded_;
    /// The side effects, or the unnamed work, of the consumers that it names.
    std::set<std::string, std::less<>> own_work_;
    std::set<std::string, std::less<>> colleagues_;  ///< other groups with those side effects
    std::string service_effect_;
    bool is_effect_ = false;
};

}  // namespace brokerscope::sim
