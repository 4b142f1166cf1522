#include "sim/experiment/explain/waits.h"

#include "sim/experiment/explain/contains.h"
#include "sim/experiment/rerun/settings_in_force.h"

#include <span>
#include <utility>

namespace brokerscope::sim::narrative {

namespace {

Message message_for(const cause::Wait& wait) {
    using For = cause::Wait::For;
    switch (wait.reason) {
        case For::member_to_rejoin: return Message::wait_member_to_rejoin;
        case For::session_timeout: return Message::wait_session_timeout;
        case For::rebalance:
            if (wait.setting.empty()) return Message::wait_rebalance;
            return wait.gaps.ns > 0 ? Message::wait_initial_delays : Message::wait_first_rebalance;
        case For::no_member: return Message::wait_no_member;
        case For::coordinator:
            return wait.whom.empty() ? Message::wait_no_coordinator : Message::wait_coordinator;
        case For::processing:
            if (wait.offset) return Message::wait_processing;
            return wait.partition.empty() ? Message::wait_busy : Message::wait_busy_with;
        case For::failing_record: return Message::wait_failing_record;
        case For::no_leader: return Message::wait_no_leader;
        case For::leader:
            return wait.value.empty() ? Message::wait_leader : Message::wait_only_replica;
        case For::follower: return Message::wait_follower;
        case For::min_isr: return Message::wait_min_isr;
        case For::controller: return Message::wait_controller;
        case For::producer_id: return Message::wait_producer_id;
        case For::quorum: return Message::wait_quorum;
        case For::fencing: return Message::wait_fencing;
        case For::registration:
            return wait.setting.empty() ? Message::wait_registration : Message::wait_old_session;
        case For::down: return Message::wait_down;
        case For::stopped: return Message::wait_stopped;
        case For::paused: return Message::wait_paused;
        case For::network:
            if (wait.whom.empty()) return Message::wait_isolated;
            if (wait.who == wait.whom) return Message::wait_network_to_itself;
            if (wait.is_lost) return Message::wait_one_message;
            return wait.request.empty() ? Message::wait_network : Message::wait_network_for_api;
        case For::slow_node: return wait.fault ? Message::wait_slow_node : Message::wait_own_disk;
        case For::throttled: return Message::wait_throttled;
        case For::response:
            return wait.is_lost && !contains(wait.because, For::network, &cause::Wait::reason)
                       ? Message::wait_lost_request
                       : Message::wait_response;
        case For::fenced_rejoin: return Message::wait_fenced_rejoin;
        case For::stale_metadata:
            return wait.request.empty() ? Message::wait_stale_metadata
                                        : Message::wait_metadata_refused;
        case For::heartbeat: return Message::wait_heartbeat;
        case For::assignment: return Message::wait_assignment;
        case For::pending_member: return Message::wait_pending_member;
        case For::former_coordinator: return Message::wait_former_coordinator;
        case For::coordinator_lookup: return Message::wait_coordinator_lookup;
        case For::markers: return Message::wait_markers;
        case For::transaction_coordinator: return Message::wait_transaction_coordinator;
        case For::open_transaction: return Message::wait_open_transaction;
        case For::commit:
            return wait.request.empty() ? Message::wait_commit : Message::wait_transaction_end;
        case For::connection: return Message::wait_connection;
        case For::high_watermark: return Message::wait_high_watermark;
        case For::deleted: return Message::wait_deleted;
        case For::election: return Message::wait_election;
        case For::activation: return Message::wait_activation;
        case For::read_replica: return Message::wait_read_replica;
        case For::transaction_end: return Message::wait_not_ended;
        case For::retries: return Message::wait_retries;
    }
    return Message::wait_down;
}

/// The state of a node or a link, which may outlast the time in which it is the reason to wait.
bool is_condition(const cause::Wait& wait) {
    using For = cause::Wait::For;
    constexpr For conditions[] = {For::down,
                                  For::connection,
                                  For::stopped,
                                  For::paused,
                                  For::network,
                                  For::slow_node,
                                  For::controller,
                                  For::no_leader,
                                  For::min_isr,
                                  For::quorum,
                                  For::response,
                                  For::retries,
                                  For::coordinator,
                                  For::stale_metadata,
                                  For::markers,
                                  For::transaction_coordinator,
                                  For::open_transaction,
                                  For::commit,
                                  For::session_timeout,
                                  For::registration,
                                  For::failing_record};
    return contains(conditions, wait.reason);
}

/// Any other wait can start or continue unseen, behind a better reason.
bool has_own_limits(const cause::Wait& wait) {
    using For = cause::Wait::For;
    return wait.reason == For::member_to_rejoin || (wait.reason == For::processing && wait.offset);
}

/// The whole time for which a node was down, paused or unregistered, if that was one outage and it
/// ended.
std::optional<core::Duration> outage_of(TraceReader& reader, const Words& words,
                                        const cause::Wait& wait) {
    using For = cause::Wait::For;
    if ((wait.reason != For::down && wait.reason != For::paused &&
         wait.reason != For::registration) ||
        wait.events.empty())
        return std::nullopt;
    std::size_t place = reader.lower_bound(wait.events.front());
    if (place >= reader.size()) return std::nullopt;
    const trace::Event start = reader.at(place);
    core::Instant ended = core::Instant::never();
    while (++place < reader.size()) {
        const trace::Event& event = reader.at(place);
        const auto* phase = std::get_if<trace::RunPhase>(&event.payload);
        if (phase != nullptr && phase->phase >= trace::Phase::audit) break;
        if (const auto* back = std::get_if<trace::BrokerUnfenced>(&event.payload);
            back != nullptr && wait.reason == For::registration &&
            words.broker(back->broker) == wait.whom)
            return event.time >= wait.to ? std::optional(event.time - start.time) : std::nullopt;
        // Another fault may keep it down after the end of this one.
        if (const auto* over = std::get_if<trace::FaultEnded>(&event.payload);
            over && over->fault == wait.fault && wait.reason == For::down)
            ended = event.time;
        if (event.time > ended) break;
        if (event.node != start.node) continue;
        if (wait.reason == For::registration) {
            if (std::holds_alternative<trace::NodeStarted>(event.payload)) break;
            continue;
        }
        if (std::holds_alternative<trace::NodeStarted>(event.payload) ||
            std::holds_alternative<trace::NodeResumed>(event.payload) ||
            (wait.reason == For::paused &&
             std::holds_alternative<trace::NodeCrashed>(event.payload)))
            return event.time >= wait.to ? std::optional(event.time - start.time) : std::nullopt;
    }
    return std::nullopt;
}

/// Why a wait outlasted the timeout that limits it, if it did.
std::optional<std::string> overrun_of(TraceReader& reader, const Words& words,
                                      const cause::Wait& wait) {
    using For = cause::Wait::For;
    const auto at = [&](Message message, core::Instant time) {
        return words.say(message, {{"time", duration_text(time - core::Instant{})}});
    };
    if (wait.reason == For::fencing) {
        std::optional<std::string> last;
        for (std::size_t place = reader.lower_bound(wait.from);
             place < reader.size() && reader.at(place).time < wait.to; ++place)
            if (std::holds_alternative<trace::ControllerActivated>(reader.at(place).payload))
                last = at(Message::word_session_restarted, reader.at(place).time);
        return last;
    }
    const bool is_request = wait.reason == For::network ? wait.is_lost && wait.request == "Produce"
                                                        : wait.reason == For::response &&
                                                              wait.setting == "request.timeout.ms";
    if (!is_request || words.scenario.client(wait.who) == nullptr) return std::nullopt;
    const core::Instant overdue =
        wait.from + core::seconds(1) +
        core::milliseconds(cause::number_in(
            wait.value.empty() ? words.setting(wait.who, "request.timeout.ms", "30000")
                               : wait.value));
    for (std::size_t place = reader.lower_bound(wait.from);
         wait.to > overdue && place < reader.size() && reader.at(place).time <= wait.to; ++place) {
        const trace::Event& event = reader.at(place);
        const auto* closed = std::get_if<trace::ConnectionClosed>(&event.payload);
        const auto* got = std::get_if<trace::MessageDelivered>(&event.payload);
        if (got && event.time > wait.from && words.name(got->to) == wait.who &&
            words.name(got->from) == wait.whom)
            break;
        if (!closed || words.name(event.node) != wait.who || words.name(closed->to) != wait.whom)
            continue;
        if (event.time <= overdue) break;
        return at(Message::word_noticed_late, event.time);
    }
    return std::nullopt;
}

void collect_faults(const cause::Wait& wait, std::vector<std::int32_t>& faults) {
    if (wait.fault) faults.push_back(*wait.fault);
    for (const cause::Wait& reason : wait.because) collect_faults(reason, faults);
}

/// When the fault behind a wait started.
core::Instant onset_of(TraceReader& reader, const cause::Wait& wait) {
    if (wait.reason == cause::Wait::For::connection) return wait.from;
    if (wait.fault && !wait.events.empty())
        return reader.at(reader.lower_bound(wait.events.front())).time;
    return wait.because.empty() ? core::Instant::never() : onset_of(reader, wait.because.front());
}

bool waits_mostly_for_others(const cause::Wait& wait) {
    return !wait.because.empty() && wait.because.front().length() > wait.length() / 2;
}

/// Any eligible replica can end a time without a leader, so only the one that did was waited for.
void keep_next_leader(TraceReader& reader, const Words& words, cause::Wait& wait) {
    for (std::size_t place = reader.lower_bound(wait.to);
         place < reader.size() && reader.at(place).time == wait.to; ++place) {
        const auto* elected = std::get_if<trace::LeaderElected>(&reader.at(place).payload);
        if (elected == nullptr || words.partition(elected->partition) != wait.partition) continue;
        const std::string leader = words.broker(elected->leader);
        const auto registers = [](const cause::Wait& one) {
            return one.reason == cause::Wait::For::registration;
        };
        if (std::ranges::none_of(wait.because, [&](const auto& one) {
                return (registers(one) && one.whom == leader) || one.who == leader;
            }))
            return;
        std::erase_if(wait.because,
                      [&](const cause::Wait& one) { return registers(one) && one.whom != leader; });
    }
}

/// If a wait for a restarted broker ends when it is fenced, its registration was not waited for.
void wait_for_fencing(TraceReader& reader, const Words& words, cause::Wait& wait) {
    using For = cause::Wait::For;
    for (cause::Wait& one : wait.because) {
        if (one.reason != For::registration || one.setting.empty() ||
            (!wait.value.empty() && wait.reason != For::commit) || waits_mostly_for_others(one))
            continue;
        bool is_fenced = false, is_replaced = wait.reason == For::follower;
        for (std::size_t place = reader.lower_bound(one.to - core::milliseconds(600));
             place < reader.size() && reader.at(place).time <= one.to; ++place) {
            const trace::Payload& fact = reader.at(place).payload;
            if (const auto* fenced = std::get_if<trace::BrokerFenced>(&fact))
                is_fenced |= words.broker(fenced->broker) == one.whom;
            if (const auto* elected = std::get_if<trace::LeaderElected>(&fact))
                is_replaced |= elected->leader != core::no_broker;
        }
        if (is_fenced && is_replaced) one.reason = For::fencing;
    }
}

/// The time in which both held.
core::Duration overlap_of(const cause::Wait& one, const cause::Wait& other) {
    core::Duration both;
    for (auto a = one.spans.begin(), b = other.spans.begin();
         a != one.spans.end() && b != other.spans.end(); ++(a->second < b->second ? a : b))
        both = both + std::max(core::Duration{},
                               std::min(a->second, b->second) - std::max(a->first, b->first));
    return both;
}

/// No setting of a client gets past these.
bool is_outage(const cause::Wait& wait) {
    using For = cause::Wait::For;
    return wait.reason == For::no_leader || wait.reason == For::min_isr ||
           wait.reason == For::assignment;
}

struct WaitTeller {
    TraceReader& reader;
    const Words& words;
    const std::set<std::int32_t>& needed_faults;
    const std::set<std::int32_t>& irrelevant_faults;

    core::Duration whole;
    std::vector<Fact> facts;
    std::set<std::tuple<cause::Wait::For, std::string, trace::EventId>> conditions = {};

    bool is_irrelevant(const cause::Wait& wait) const {
        if (wait.fault) return irrelevant_faults.contains(*wait.fault);
        // A partition has no leader only if all of its eligible replicas are gone.
        if (wait.reason == cause::Wait::For::no_leader)
            return std::ranges::any_of(wait.because,
                                       [&](const auto& one) { return is_irrelevant(one); });
        return !wait.because.empty() && is_irrelevant(wait.because.front());
    }

    bool is_for_other_faults(const cause::Wait& wait) const {
        std::vector<std::int32_t> roots;
        collect_faults(wait, roots);
        return !roots.empty() && !needed_faults.empty() &&
               std::ranges::find_first_of(roots, needed_faults) == roots.end();
    }

    /// Whether `wait` added no time, because `other` held throughout and ended no sooner.
    /// `are_alternatives`: each of the two would have been enough to cause the delay.
    bool is_covered_by(const cause::Wait& wait, const cause::Wait& other,
                       bool are_alternatives) const {
        if (&wait == &other || is_irrelevant(other) || other.to + whole / 50 < wait.to ||
            overlap_of(wait, other) < wait.length() / 5 * 4 ||
            (is_for_other_faults(other) && !is_for_other_faults(wait)))
            return false;
        // A request that waits for no known reason may be waiting for this one.
        if (other.reason == cause::Wait::For::response && other.because.empty() && !other.is_lost &&
            wait.length() > other.length() / 2)
            return false;
        if (wait.length().ns * 3 < other.length().ns * 2) return true;
        if (!are_alternatives || is_outage(wait)) return false;
        if ((is_outage(other) &&
             (wait.reason != cause::Wait::For::network || other.from <= wait.from)) ||
            other.to - wait.to > whole / 10)
            return true;
        if (wait.reason == cause::Wait::For::stale_metadata &&
            other.reason == cause::Wait::For::connection)
            return true;
        // Of two faults that last equally long, the first one did it.
        std::vector<std::int32_t> ours, theirs;
        collect_faults(wait, ours);
        collect_faults(other, theirs);
        return !theirs.empty() && !ours.empty() && ours.front() != theirs.front() &&
               std::pair(other.from, onset_of(reader, other)) <
                   std::pair(wait.from, onset_of(reader, wait));
    }

    /// Sorts the waits that decided the time before those that did not, and returns their number.
    std::size_t sort_by_effect(std::vector<cause::Wait>& waits, int depth) const {
        std::ranges::stable_sort(waits, std::greater{},
                                 [&](const cause::Wait& one) { return rank_of(one); });
        std::vector<cause::Wait> deciding, covered;
        for (const cause::Wait& wait : waits) {
            const bool is_covered = std::ranges::any_of(waits, [&](const cause::Wait& other) {
                return is_covered_by(
                    wait, other,
                    depth == 0 || (wait.whom == other.whom && wait.fault && other.fault));
            });
            (is_covered ? covered : deciding).push_back(wait);
        }
        if (deciding.empty()) return waits.size();
        waits = deciding;
        waits.insert(waits.end(), covered.begin(), covered.end());
        return deciding.size();
    }

    /// Of two waits of similar length, the one for a needed fault comes first.
    std::int64_t rank_of(const cause::Wait& wait) const {
        const bool is_foreign = is_for_other_faults(wait);
        // A registration that waits for the controller says less than that wait.
        const bool is_secondary =
            wait.reason == cause::Wait::For::registration && waits_mostly_for_others(wait);
        // Without a quorum, a link to the controller is of no use either.
        if (wait.reason == cause::Wait::For::quorum && !is_foreign) return wait.length().ns / 4 * 5;
        return is_foreign || is_secondary ? wait.length().ns / 3 * 2 : wait.length().ns;
    }

    /// Removes the limits and reasons that did not decide how long it took.
    void simplify(cause::Wait& wait) const {
        using For = cause::Wait::For;
        if (wait.reason == For::registration && waits_mostly_for_others(wait)) {
            std::vector<std::int32_t> roots;
            collect_faults(wait.because.front(), roots);
            if (needed_faults.empty() ||
                std::ranges::find_first_of(roots, needed_faults) != roots.end() ||
                wait.length() >
                    core::milliseconds(cause::number_in(wait.value)) + core::seconds(2)) {
                wait.setting = wait.value = "";
                if (!roots.empty()) wait.fault = roots.front();
            }
        }
        // A request that the network had blocked was not waiting for the restart.
        if (wait.reason == For::response &&
            contains(wait.because, For::network, &cause::Wait::reason))
            wait.fault.reset();
        // The controller has fenced the follower long before it could lag out of the ISR.
        if (wait.reason == For::follower &&
            contains(wait.because, For::fencing, &cause::Wait::reason) &&
            wait.length() < core::milliseconds(cause::number_in(wait.value) / 2))
            wait.setting = wait.value = "";
        if (wait.reason == For::leader || wait.reason == For::coordinator ||
            wait.reason == For::commit || wait.reason == For::follower)
            wait_for_fencing(reader, words, wait);
        if (wait.reason == For::no_leader) keep_next_leader(reader, words, wait);
    }

    /// `waits` explain the time from `from` to `to`. `is_main`: that is the stall, its longest
    /// wait, or the longest reason for that.
    void add(std::vector<cause::Wait> waits, core::Instant from, core::Instant to, bool is_main,
             int depth) {
        constexpr std::size_t waits_max = 3;
        constexpr int depth_max = 3;
        const std::size_t deciding = sort_by_effect(waits, depth);
        for (cause::Wait& wait : waits) simplify(wait);
        std::vector<Message> told;
        for (const cause::Wait& wait : waits) {
            // An ordinary round trip is no wait.
            const bool is_quick =
                wait.reason == cause::Wait::For::response && wait.because.empty() &&
                wait.length() < std::min(core::milliseconds(500), (to - from) / 4);
            // Nor is a follower's idle fetch (replica.fetch.wait.max.ms).
            const bool is_idle_fetch =
                wait.reason == cause::Wait::For::high_watermark &&
                (wait.length() < core::seconds(1) || wait.gaps > wait.length() / 10);
            if (is_irrelevant(wait) || is_quick || is_idle_fetch) continue;
            if (depth > depth_max || told.size() == waits_max ||
                (!told.empty() && wait.length().ns < (to - from).ns / 10))
                continue;
            const bool is_first = is_main && told.empty();
            const bool is_repeat = contains(told, message_for(wait));
            if (!is_repeat || depth > 0 || wait.from != waits.front().from)
                told.push_back(message_for(wait));
            // That a node was down adds little to the wait that it explains.
            const bool is_obvious = depth > 0 && wait.reason == cause::Wait::For::down &&
                                    (facts.empty() || facts.back().message != Message::wait_commit);
            const std::size_t first_fact = facts.size();
            const bool is_covered = &wait >= waits.data() + deciding;
            const core::Duration added = wait.length() - overlap_of(wait, waits.front());
            const bool is_phase = depth == 0 && !is_covered &&
                                  ((added >= whole / 4 && added > wait.length() / 2) ||
                                   (is_outage(wait) && wait.length() >= whole / 6) ||
                                   (wait.to >= to && waits.front().to < to && added >= whole / 8 &&
                                    wait.reason == cause::Wait::For::connection));
            // A reason for a small part of a wait does not explain that wait.
            const bool is_brief = depth == 0 ? wait.length() < whole / 10
                                             : wait.length() < (to - from) / 5 &&
                                                   (!wait.fault || is_for_other_faults(wait));
            const bool is_decisive =
                is_phase || (is_first && !is_brief && (depth < 2 || !wait.fault));
            // A wait is cut to the time that it explains, and may have lasted longer.
            tell(wait,
                 is_obvious || (is_repeat && !(is_phase && wait.whom != waits.front().whom)) ? 1
                 : is_decisive                                                               ? 3
                                                                                             : 2,
                 wait.from <= from || wait.to >= to || !has_own_limits(wait));
            add(wait.because, wait.from, wait.to,
                is_first || (is_phase && wait.reason == cause::Wait::For::assignment), depth + 1);
            for (Fact& fact : std::span(facts).subspan(first_fact)) {
                fact.is_side_wait |=
                    is_brief ||
                    (!is_first &&
                     (is_covered || (depth == 0 && !is_decisive && wait.length() < whole / 4)));
                if (!is_covered) continue;
                fact.awaited_fault.reset();
                fact.is_covered = true;
                fact.weight = std::min(fact.weight, 2);
            }
        }
    }

    void tell(const cause::Wait& wait, std::int32_t weight, bool is_cut) {
        // One outage can be behind several waits.
        if (wait.reason == cause::Wait::For::quorum &&
            !conditions.emplace(wait.reason, "", trace::no_event).second)
            return;
        if (wait.reason == cause::Wait::For::fencing &&
            !conditions.emplace(wait.reason, wait.whom, trace::no_event).second)
            return;
        if (wait.reason == cause::Wait::For::stale_metadata &&
            !conditions.emplace(wait.reason, wait.who + wait.partition, trace::no_event).second)
            return;
        if (is_condition(wait) && !wait.events.empty() &&
            !conditions.emplace(wait.reason, wait.whom, wait.events.front()).second)
            return;
        std::string length = duration_text(wait.length());
        const bool has_gaps = wait.gaps.ns * 20 > wait.length().ns ||
                              (wait.gaps.ns > 0 && wait.reason == cause::Wait::For::response);
        if (has_gaps || is_cut || wait.gaps.ns > 0)
            length = words.say(has_gaps ? Message::word_in_total : Message::word_at_least,
                               {{"length", length}});
        if (const auto outage = outage_of(reader, words, wait)) length = duration_text(*outage);
        std::vector<std::string> details;
        if (!wait.value.empty())
            details.push_back(wait.setting.empty() ? wait.value : wait.setting + '=' + wait.value);
        else if (wait.setting == "sink")
            details.push_back(words.say(Message::word_with_database));
        else if (!wait.setting.empty())
            details.push_back(wait.setting);
        if (wait.reason == cause::Wait::For::connection && !wait.events.empty())
            if (const core::Instant end = reader.at(reader.lower_bound(wait.events.front())).time;
                end > wait.to)
                details.push_back(words.say(Message::word_timed_out_at,
                                            {{"time", duration_text(end - core::Instant{})}}));
        // Only its timeout ends a client's wait for a message that was lost without a trace.
        if (wait.reason == cause::Wait::For::network && wait.is_lost &&
            words.scenario.client(wait.who) != nullptr)
            if (const std::string limit = words.setting(wait.who, "request.timeout.ms", "30000");
                wait.length() >= core::milliseconds(cause::number_in(limit) / 10 * 9))
                details.push_back("request.timeout.ms=" + limit);
        const std::optional<std::string> overrun = overrun_of(reader, words, wait);
        if (overrun) details.push_back(*overrun);
        // Another fault may have changed the controller.
        if (wait.fault && (!overrun || wait.reason != cause::Wait::For::fencing))
            details.push_back(words.fault(*wait.fault));
        Message message = message_for(wait);
        if (message == Message::wait_first_rebalance &&
            !conditions.emplace(wait.reason, wait.whom, trace::no_event).second)
            message = Message::wait_initial_delays;
        const Statement statement = words.state(
            message, {{"who", wait.who},
                      {"whom", wait.whom},
                      {"request", wait.request},
                      {"partition", wait.partition},
                      {"offset", wait.offset.value_or(-1)},
                      {"length", length},
                      {"details", words.aside(words.join(details, Message::word_comma))}});
        if (contains(facts, statement.text, [](const Fact& fact) { return fact.statement.text; }))
            return;
        facts.push_back(
            {static_cast<Place>(reader.lower_bound(wait.from)), weight, statement, wait.events});
        // The slice has no events of a transaction coordinator's own log.
        if (wait.partition.starts_with("__transaction_state/")) facts.back().events.clear();
        collect_faults(wait, facts.back().roots);
        facts.back().message = message;
        if (wait.length() >= whole / 4) facts.back().awaited_fault = wait.fault;
    }
};

}  // namespace

std::vector<Fact> wait_facts(TraceReader& reader, const cause::Stall& stall, const Words& words,
                             const std::set<std::int32_t>& needed_faults,
                             const std::set<std::int32_t>& irrelevant_faults) {
    WaitTeller teller{reader, words, needed_faults, irrelevant_faults, stall.length(), {}};
    teller.add(cause::find_waits(reader, words.scenario, stall), stall.from, stall.to, true, 0);
    return std::move(teller.facts);
}

}  // namespace brokerscope::sim::narrative
