#include "sim/judge/guarantee/routes.h"

#include "sim/judge/guarantee/because.h"
#include "sim/judge/guarantee/requirements.h"
#include "sim/scenario/guarantees.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

using scenario::FaultModel;
using scenario::Guarantee;

/// From one topic that applications send to, to one piece of work.
struct RecordRoute {
    std::string effect;
    const GroupTerms* reader = nullptr;  ///< null: a log, or a service
    std::string source = {};
    std::set<std::string> topics = {};
    std::set<std::string_view> producers = {};
    std::vector<const GroupTerms*> groups = {};  ///< the reader, and those upstream
    const scenario::Service* service = nullptr;
};

bool is_application(const Terms& terms, const ProducerTerms& producer) {
    return terms.setup().client(producer.name)->producer.has_value();
}

const GroupTerms* group_of(const Terms& terms, const ProducerTerms& producer) {
    const auto& consumer = terms.setup().client(producer.name)->consumer;
    if (!consumer || is_application(terms, producer)) return nullptr;
    return terms.group(consumer->group().empty() ? producer.name : consumer->group());
}

/// Follows `topic` upstream, and adds a route for each topic on the way that an application writes.
void add_routes(const Terms& terms, RecordRoute route, const std::string& topic,
                std::vector<RecordRoute>& routes) {
    if (!route.topics.insert(topic).second) return;
    RecordRoute direct = route;
    direct.source = topic;
    std::map<std::string_view, RecordRoute> through;  // by group
    for (const ProducerTerms& producer : terms.producers() | std::views::values) {
        if (!producer.topics.contains(topic)) continue;
        const GroupTerms* group = group_of(terms, producer);
        (group == nullptr ? direct : through.try_emplace(group->name, route).first->second)
            .producers.insert(producer.name);
    }
    if (direct.producers.size() > route.producers.size()) routes.push_back(std::move(direct));
    for (auto& [name, longer] : through) {
        longer.groups.push_back(terms.group(name));
        for (const std::string& input : longer.groups.back()->topics)
            add_routes(terms, longer, input, routes);
    }
}

std::vector<RecordRoute> routes_of(const Terms& terms) {
    std::vector<RecordRoute> routes;
    std::set<std::string_view> read, processed;
    for (const GroupTerms& group : terms.groups() | std::views::values) {
        read.insert(group.topics.begin(), group.topics.end());
        if (group.processes) processed.insert(group.topics.begin(), group.topics.end());
    }
    for (const GroupTerms& group : terms.groups() | std::views::values)
        for (const scenario::Client* member : group.members) {
            if (!member->consumer) continue;
            const scenario::Process& process = member->consumer->process;
            const bool is_known = std::ranges::any_of(routes, [&](const RecordRoute& one) {
                return one.reader == &group && one.effect == process.effect;
            });
            if (is_known || (process.effect.empty() && !process.emit.empty())) continue;
            for (const std::string& topic : group.topics)
                if (group.processes || !processed.contains(topic))
                    add_routes(terms,
                               {.effect = process.effect, .reader = &group, .groups = {&group}},
                               topic, routes);
        }
    std::set<std::string_view> callers;
    for (const ProducerTerms& producer : terms.producers() | std::views::values) {
        if (producer.topics.empty()) callers.insert(producer.name);
        for (const std::string& topic : producer.topics)
            if (read.insert(topic).second) add_routes(terms, {}, topic, routes);
    }
    for (const scenario::Service& service : terms.setup().services)
        routes.push_back({.effect = service.effect, .producers = callers, .service = &service});
    return routes;
}

/// The parts of a route that a requirement is about.
std::vector<RecordPath> paths_of(const Terms& terms, const RecordRoute& route,
                                 GuaranteeRequirement::Of of) {
    using Of = GuaranteeRequirement::Of;
    std::vector<RecordPath> paths;
    if (of == Of::run) paths.push_back({terms});
    if (of == Of::service && route.service != nullptr)
        paths.push_back({.terms = terms, .service = route.service});
    for (const std::string_view name : route.producers) {
        const ProducerTerms& producer = *terms.producer(name);
        if (of == Of::producer) paths.push_back({terms, &producer});
        for (const std::string& topic : route.topics) {
            if (!producer.topics.contains(topic)) continue;
            if (of == Of::written_topic) paths.push_back({terms, &producer, topic});
            for (const GroupTerms* group : route.groups)
                if ((of == Of::source && group->topics.contains(topic)) ||
                    (of == Of::output && group->emits && group_of(terms, producer) == group))
                    paths.push_back({terms, &producer, {}, group});
        }
    }
    for (const GroupTerms* group : route.groups) {
        if (of == Of::group) paths.push_back({.terms = terms, .group = group});
        for (const std::string& topic : route.topics)
            if (of == Of::read_topic && group->topics.contains(topic))
                paths.push_back({terms, nullptr, topic, group});
    }
    return paths;
}

class GapFinder {
public:
    explicit GapFinder(const Terms& terms) : terms_(terms) {}

    /// `judges_processors`: their duplicates count even if the groups after them filter them out.
    void add(const RecordRoute& route, std::vector<Check> checks, bool judges_processors) {
        if (std::ranges::count(checks, Check::lost_effect) > 0) {
            checks.push_back(Check::lost_acked);
            if (route.reader != nullptr && !route.reader->processes)
                checks.push_back(Check::lost_delivery);
        }
        if (std::ranges::count(checks, Check::dup_effect) > 0 && route.reader != nullptr &&
            !route.reader->processes)
            checks.push_back(Check::dup_delivery);
        for (std::size_t i = 0; i < guarantee_requirements().size(); ++i) {
            const GuaranteeRequirement& row = guarantee_requirements()[i];
            for (const Check check : checks) {
                if (!row.checks.contains(check)) continue;
                for (const RecordPath& path : paths_of(terms_, route, row.of)) {
                    if (check == Check::dup_effect && !judges_processors && path.group != nullptr &&
                        path.group->only_passes_on)
                        continue;
                    if (Allowance unmet = row.unmet(path))
                        found_.emplace(i,
                                       SettingsGap{check, unmet.because, std::move(unmet.subject),
                                                   row.is_about_replays});
                }
            }
        }
        if (std::ranges::count(checks, Check::lost_acked) > 0) add_unflushed(route);
    }

    std::vector<SettingsGap> gaps() && {
        std::vector<SettingsGap> all;
        for (SettingsGap& gap : found_ | std::views::values) all.push_back(std::move(gap));
        all.insert(all.end(), unflushed_.begin(), unflushed_.end());
        return all;
    }

private:
    /// Replication does not cover a power loss of all replicas, so that is asked only of a search.
    void add_unflushed(const RecordRoute& route) {
        const scenario::Scenario& setup = terms_.setup();
        if (std::ranges::count(setup.fault_models, FaultModel::power) == 0) return;
        const std::string of_brokers =
            setting_or(setup.cluster.config, "log.flush.interval.messages", "");
        for (const std::string& topic : route.topics)
            if (topic_setting(setup, topic, "flush.messages", of_brokers) != "1")
                unflushed_.push_back({Check::lost_acked, because::not_flushed, topic});
    }

    const Terms& terms_;
    std::multimap<std::size_t, SettingsGap> found_;  ///< by the row of the requirement
    std::vector<SettingsGap> unflushed_;
};

bool is_in_scope(const RecordRoute& route, std::string_view scope) {
    const auto is_named = [&](const scenario::Client* client) {
        return client->id == scope || client->family == scope;
    };
    return scope.empty() || route.effect == scope || route.topics.contains(std::string(scope)) ||
           (route.service != nullptr && route.service->id == scope) ||
           std::ranges::any_of(route.groups,
                               [&](const GroupTerms* group) {
                                   return group->name == scope ||
                                          std::ranges::any_of(group->members, is_named);
                               }) ||
           route.producers.contains(scope);
}

/// The models under which a gap can do harm. A gap that is not listed can under any of them.
struct Opening {
    std::string_view because;
    std::array<bool, 7> models;
};
constexpr Opening opened_by(std::string_view because, std::initializer_list<FaultModel> models) {
    Opening opening{because, {}};
    for (const FaultModel model : models) opening.models[static_cast<std::size_t>(model)] = true;
    return opening;
}
constexpr auto openings = [] {
    using enum FaultModel;
    using namespace because;
    return std::array{
        opened_by(acks_one, {one_broker, one_rack, network, power, operations}),
        opened_by(one_replica, {one_broker, one_rack, power}),
        opened_by(min_isr_of_one, {one_broker, one_rack, power}),
        opened_by(state_log_not_durable, {one_broker, one_rack, power}),
        opened_by(unclean_election_enabled, {one_broker, one_rack, network, power}),
        opened_by(without_replication_fix, {one_broker, one_rack, network, power, operations}),
        // A process must end for these. `power` also hits the clients, and an error can be fatal.
        opened_by(crash_loses_buffer, {clients, power}),
        opened_by(application_resends_after_restart, {clients, power, errors}),
        opened_by(no_rescan, {clients, power, errors}),
        opened_by(no_group, {clients, power, errors}),
        opened_by(delivery_limit_reached, {clients, power, network}),
    };
}();

bool can_open(const scenario::Scenario& setup, const SettingsGap& gap) {
    const auto has = [&](FaultModel model) {
        return std::ranges::count(setup.fault_models, model) > 0;
    };
    if (gap.needs_second_member) return has(FaultModel::clients);
    // No model makes processing fail. If the scenario does, its runs show what comes of that.
    constexpr std::array after_failures{
        because::skips_failed_records, because::dead_letters, because::rejects_failed_records,
        because::continues_past_parked, because::closes_with_unprocessed};
    if (std::ranges::count(after_failures, gap.because) > 0)
        return (gap.because != because::dead_letters || gap.check != Check::lost_effect) &&
               std::ranges::any_of(setup.clients, [](const scenario::Client& client) {
                   return client.consumer && !client.consumer->process.fails.empty();
               });
    const auto opening = std::ranges::find(openings, gap.because, &Opening::because);
    return opening == openings.end() ||
           std::ranges::any_of(setup.fault_models, [&](FaultModel model) {
               return opening->models[static_cast<std::size_t>(model)];
           });
}

}  // namespace

std::vector<scenario::ExpectedGuarantee> guarantees_in_force(const Terms& terms) {
    const scenario::Expect& expect = terms.setup().expect;
    std::vector<scenario::ExpectedGuarantee> all = expect.guarantees;
    std::erase_if(all, [](const auto& one) { return one.name == Guarantee::none; });
    if (std::ranges::any_of(routes_of(terms), [&](const RecordRoute& route) {
            return guarantees_for(expect, route.effect, route.source, route.topics).back().name ==
                   Guarantee::by_default;
        }))
        all.push_back({Guarantee::by_default});
    return all;
}

std::vector<SettingsGap> gaps_of(const Terms& terms, const scenario::ExpectedGuarantee& guarantee) {
    GapFinder finder(terms);
    bool processes_compacted = false;
    for (RecordRoute& route : routes_of(terms)) {
        if (std::ranges::count(
                guarantees_for(terms.setup().expect, route.effect, route.source, route.topics),
                guarantee) == 0)
            continue;
        const auto is_left_out = [&](const std::string& topic) {
            return is_overridden_in(terms.setup().expect, guarantee, topic);
        };
        std::erase_if(route.topics, is_left_out);
        std::erase_if(route.groups, [&](const GroupTerms* group) {
            return std::ranges::all_of(group->topics, is_left_out);
        });
        finder.add(route, checks_of(guarantee.name), guarantee.name == Guarantee::exactly_once);
        processes_compacted |= route.reader != nullptr && route.reader->processes &&
                               std::ranges::any_of(route.topics, [&](const std::string& topic) {
                                   return topic_setting(terms.setup(), topic, "cleanup.policy",
                                                        setting_or(terms.setup().cluster.config,
                                                                   "log.cleanup.policy", ""))
                                       .contains("compact");
                               });
    }
    std::vector<SettingsGap> gaps = std::move(finder).gaps();
    const bool is_latest = guarantee.name == Guarantee::latest_value;
    if (is_latest || (guarantee.name == Guarantee::by_default && !processes_compacted))
        std::erase_if(gaps,
                      [](const auto& gap) { return gap.because == because::topic_compacted; });
    for (SettingsGap& gap : gaps) gap.needs_second_member &= is_latest;
    return gaps;
}

std::vector<SettingsGap> gaps_of(const Terms& terms, Check check, std::string_view scope) {
    const bool counts_effects = check == Check::dup_effect || check == Check::order_key;
    GapFinder finder(terms);
    for (const RecordRoute& route : routes_of(terms))
        if (is_in_scope(route, scope) && !(route.groups.empty() && route.service == nullptr &&
                                           (counts_effects || check == Check::lost_effect)))
            finder.add(route, {check}, !scope.empty());
    std::vector<SettingsGap> gaps = std::move(finder).gaps();
    for (SettingsGap& gap : gaps) gap.needs_second_member = false;
    return gaps;
}

Promise promise_of(const std::vector<SettingsGap>& gaps) {
    const auto gap = std::ranges::find(gaps, false, &SettingsGap::needs_second_member);
    if (gap == gaps.end()) return {.given = true};
    return {.because = std::string(gap->because), .subject = gap->subject};
}

Check accepted_by(const SettingsGap& gap) {
    if (gap.because == because::crash_loses_buffer ||
        gap.because == because::application_ignores_failures)
        return Check::lost_unheard;
    return gap.because == because::no_outbox ? Check::ghost_effect : gap.check;
}

std::vector<SettingsGap> open_in_search(const Terms& terms, std::vector<SettingsGap> gaps) {
    const scenario::Scenario& setup = terms.setup();
    const auto is_accepted = [&](const SettingsGap& gap) {
        return std::ranges::any_of(setup.expect.checks, [&](const scenario::Expectation& one) {
            if ((one.name != gap.check && one.name != accepted_by(gap)) ||
                !one.must.holds(INT32_MAX, 1))
                return false;
            return one.scope.empty() ||
                   std::ranges::any_of(gaps_of(terms, gap.check, one.scope), [&](const auto& own) {
                       return own.because == gap.because && own.subject == gap.subject;
                   });
        });
    };
    std::erase_if(gaps, [&](const auto& gap) { return !can_open(setup, gap) || is_accepted(gap); });
    return gaps;
}

}  // namespace brokerscope::sim
