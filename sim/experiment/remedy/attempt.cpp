#include "sim/experiment/remedy/attempt.h"

#include "sim/experiment/remedy/draft.h"
#include "sim/experiment/rerun/settings_in_force.h"
#include "sim/judge/guarantee/because.h"
#include "sim/judge/guarantee/promises.h"
#include "sim/judge/guarantee/terms.h"
#include "sim/scenario/transactions.h"

#include <algorithm>

namespace brokerscope::sim::cause {

namespace {

/// The needed faults that had an effect in the original run, and have none in the rerun.
std::vector<std::int32_t> missed_faults(const Change& change, const NeededFaults& needed,
                                        const Report& before, const Report& after) {
    std::vector<std::int32_t> missed;
    for (const std::int32_t fault : needed.sufficient) {
        const auto was = std::ranges::find(before.faults, fault, &FaultRow::fault);
        if (was == before.faults.end() || was->vacuous()) continue;
        // A variant may have its own list of faults.
        const bool still_acts = std::ranges::any_of(after.faults, [&](const FaultRow& row) {
            return (row.fault == fault || change.variant) && row.action == was->action &&
                   !row.vacuous();
        });
        if (!still_acts) missed.push_back(fault);
    }
    return missed;
}

/// The verdict asks whether a check is guaranteed for all clients and topics. A change only has to
/// guarantee it for those that the harm concerns.
Promise promise_for(const Harm& harm, const scenario::Scenario& changed, const Outcome& outcome) {
    const Draft concerned(changed, outcome, harm);
    const auto is_other = [&](std::string_view topic) {
        return std::ranges::count(concerned.topics, topic, &scenario::Topic::name) == 0;
    };
    scenario::Scenario narrow = changed;
    narrow.faults.clear();
    std::erase_if(narrow.cluster.topics,
                  [&](const scenario::Topic& one) { return is_other(one.name); });
    for (scenario::Client& client : narrow.clients) {
        const auto is_client = [&](const auto& one) { return one.client->family == client.family; };
        // A processor is the producer of its output topic.
        if (client.consumer && !is_other(client.consumer->process.emit)) continue;
        if (std::ranges::none_of(concerned.producers, is_client)) client.producer.reset();
        if (std::ranges::none_of(concerned.consumers, is_client)) client.consumer.reset();
        if (client.producer)
            std::erase_if(client.producer->send,
                          [&](const auto& one) { return is_other(one.topic); });
        if (!client.consumer) continue;
        std::erase_if(client.consumer->subscribe, is_other);
        std::erase_if(client.consumer->assign,
                      [&](const auto& one) { return is_other(one.topic); });
    }
    const auto check =
        static_cast<Check>(std::ranges::find(check_names, harm.name) - std::begin(check_names));
    const Terms terms(narrow);
    // What goes wrong only for such a processor's own group is another harm.
    const bool is_one_of_several = terms.group(harm.who) != nullptr && terms.groups().size() > 1;
    return terms.promise(check, is_one_of_several ? harm.who : "");
}

/// Guarantees assume that records and inbox entries are kept long enough, and that no producer
/// crashes with unsent records. If the harm shows otherwise, a change has to be about that.
bool keeps_exception(const Harm& harm, const Change& change) {
    const auto lacks = [&](std::string_view one, std::string_view other) {
        return std::ranges::none_of(change.settings, [&](const Setting& setting) {
            return setting.key.contains(one) || setting.key.contains(other);
        });
    };
    if (harm.reason == because::deleted_before_read || harm.reason == because::inbox_expires)
        return lacks("retention", "ttl");
    // Neither resending nor an outbox helps a producer that never restarts.
    if (harm.reason == because::crash_loses_buffer) return true;
    constexpr std::string_view accidents[] = {
        because::disk_broke_contract, because::unclean_election, because::offsets_reset_forward,
        because::database_wiped,      because::topic_deleted,    because::endless_fault};
    return std::ranges::count(accidents, harm.reason) > 0;
}

void judge_guarantee(const Harm& harm, const CheckRow& row, const scenario::Scenario& changed,
                     const Outcome& after, Attempt& attempt) {
    const Promise promise =
        row.configured.given ? row.configured : promise_for(harm, changed, after);
    attempt.guaranteed = promise.given;
    attempt.reason = promise.because;
    attempt.subject = promise.subject;
    // The verdict of the rerun has the last word, unless its reason is about another client or
    // topic.
    const std::string& subject = row.promise.subject;
    const bool applies = harm.name == Check::lost_acked ||
                         (row.promise.because != because::deleted_before_read &&
                          (subject.empty() || subject == harm.who || subject == harm.scope ||
                           topic_of(subject) == harm.topic));
    if (applies && row.configured.given && !row.promise.given) {
        attempt.guaranteed = false;
        attempt.reason = row.promise.because;
        attempt.subject = row.promise.subject;
    }
    const scenario::Topic* topic = changed.topic(harm.topic);
    const bool is_deleted = topic != nullptr && topic->deleted && harm.name.starts_with("lost-");
    if (promise.given && (is_deleted || keeps_exception(harm, attempt.change))) {
        attempt.guaranteed = false;
        attempt.reason = is_deleted ? because::topic_deleted : harm.reason;
    }
}

/// The records wait just as long, only somewhere else.
bool moves_stall(const Harm& harm, const scenario::Scenario& changed, const Outcome& before,
                 const Outcome& after) {
    const auto is_sibling = [&](const Stall& stall) {
        const scenario::Client *own = changed.client(harm.who), *other = changed.client(stall.name);
        return own != nullptr && other != nullptr && own->family == other->family;
    };
    const bool reads = harm.stall && (harm.stall->subject == Stall::Subject::group ||
                                      harm.stall->subject == Stall::Subject::consumer);
    return harm.stall && std::ranges::any_of(after.stalls, [&](const Stall& stall) {
               return (stall.partition == harm.stall->partition ||
                       (reads && stall.subject == Stall::Subject::producer)) &&
                      stall.length().ns * 2 > harm.amount &&
                      (is_sibling(stall) ||
                       value_of(harm_of(stall), before) * 2 < stall.length().ns ||
                       (reads && stall.subject == Stall::Subject::partition));
           });
}

/// Such an application calls send() more often the more goes wrong.
bool resends(const scenario::Client& client) {
    if (!client.producer) return client.consumer && !client.consumer->process.emit.empty();
    return client.producer->on_failure == scenario::OnFailure::resend ||
           std::ranges::count(client.producer->database, scenario::DatabaseSpec::Write::outbox,
                              &scenario::DatabaseSpec::write) > 0;
}

/// Sends that no longer fail have to succeed. They may only be waiting when the rerun ends.
bool postpones_failures(const Harm& harm, std::int64_t left, const scenario::Scenario& changed,
                        const Report& before, const Report& after) {
    const auto was = std::ranges::find(before.clients, harm.who, &ClientRow::name);
    const auto is = std::ranges::find(after.clients, harm.who, &ClientRow::name);
    const scenario::Client* client = changed.client(harm.who);
    if (harm.kind != Harm::Kind::failed_sends || was == before.clients.end() ||
        is == after.clients.end() || client == nullptr)
        return false;
    const auto unfinished = [](const Counts& one) {
        return one.sent - one.acked - one.failed - one.unknown;
    };
    const std::int64_t saved = is->counts.acked - was->counts.acked;
    if (resends(*client) || !scenario::transactional_id_of(*client).empty())
        return saved <= 0 && unfinished(is->counts) >
                                 (after.reached_duration || after.verdict == RunVerdict::incomplete
                                      ? 0
                                      : unfinished(was->counts));
    return saved * 2 < harm.amount - left;
}

/// A group that the change keeps waiting until an excerpt ends has had no chance to do the harm.
bool postpones_reading(const Harm& harm, const Change& change, const Outcome& after) {
    const bool outlasts_it = std::ranges::any_of(change.settings, [&](const Setting& one) {
        return one.key.ends_with("timeout.ms") &&
               core::milliseconds(number_in(one.value)).ns > after.report.virtual_time_ns;
    });
    return harm.kind == Harm::Kind::check && outlasts_it &&
           std::ranges::any_of(after.stalls, [&](const Stall& stall) {
               return stall.name == harm.who && !stall.recovered &&

                      stall.length().ns * 2 > after.report.virtual_time_ns;
           });
}

bool sends_less(const Attempt& attempt, const scenario::Scenario& changed, const Report& before,
                const Report& after) {
    // A record that the application sends or emits again counts as sent twice.
    if (std::ranges::any_of(attempt.change.settings, [](const Setting& one) {
            return one.was == "resend" || one.was == "again";
        }))
        return false;
    std::int64_t missing = 0;
    for (const ClientRow& was : before.clients) {
        const auto is = std::ranges::find(after.clients, was.name, &ClientRow::name);
        const scenario::Client* client = changed.client(was.name);
        // A processor sends only what it is assigned, and its side effects show what is missing.
        if (client != nullptr && !client->producer && client->family != client->id) continue;
        const Counts now = is == after.clients.end() ? Counts{} : is->counts;
        const bool has_fewer_failures = now.acked >= was.counts.acked && now.acked == now.sent;
        if (client == nullptr || now.acked == 0 || (!resends(*client) && !has_fewer_failures))
            missing += was.counts.sent - now.sent;
    }
    return missing * 10 > before.counts.sent;
}

/// By the harmed group, or else by all consumers.
std::int64_t polled_by(const Harm& harm, const scenario::Scenario& scenario, const Report& report) {
    std::optional<std::int64_t> own;
    for (const ClientRow& row : report.clients)
        if (const scenario::Client* client = scenario.client(row.name);
            client != nullptr && client->consumer && !harm.who.empty() &&
            client->consumer->group() == harm.who)
            own = own.value_or(0) + row.counts.polled;
    return own.value_or(report.counts.polled);
}

/// A group that now polls the records has not skipped them, even if a consumer has yet to finish.
bool reads_what_it_skipped(const Harm& harm, const scenario::Scenario& changed,
                           const Report& before, const Report& after) {
    return (harm.name == Check::lost_effect || harm.name == Check::lost_delivery) &&
           harm.reason == because::reset_not_earliest && after.unreadable.empty() &&
           polled_by(harm, changed, after) >= polled_by(harm, changed, before) + harm.amount;
}

bool avoids_work(const Attempt& attempt, const Counts& before, const Counts& after) {
    // Rejecting every write is a way to keep a guarantee, and it is reported as a cost.
    return !attempt.guaranteed &&
           ((before.acked > 0 && after.acked == 0) || (before.polled > 0 && after.polled == 0));
}

std::vector<Cost> costs_of(const Harm& harm, const Report& before, const Report& after) {
    std::vector<Cost> costs;
    const auto add_time = [&](Cost::Kind kind, const std::string& metric, core::Duration least) {
        const auto was = find_metric(before.metrics, metric);
        const auto is = find_metric(after.metrics, metric);
        if (!was || !is || *is - *was < std::max(*was / 5, least.ns)) return false;
        costs.push_back({kind, metric, *was, *is});
        return true;
    };
    const auto add_latency = [&](Cost::Kind kind, const std::string& metric) {
        if (!add_time(kind, metric + ".p50", core::microseconds(500)))
            add_time(kind, metric + ".p99", core::milliseconds(10));
    };
    add_latency(Cost::Kind::ack_latency, "produce.latency");
    add_latency(Cost::Kind::end_to_end_latency, "consume.latency");
    if (!costs.empty() && costs.back().kind == Cost::Kind::end_to_end_latency)
        costs.back().has_more_records =
            after.counts.polled > before.counts.polled + before.counts.polled / 10;
    const std::int64_t failed_before = before.counts.failed + before.counts.unknown;
    const std::int64_t failed_after = after.counts.failed + after.counts.unknown;
    if (harm.kind != Harm::Kind::failed_sends && failed_after > failed_before + failed_before / 10)
        costs.push_back({Cost::Kind::failed_sends, "", failed_before, failed_after});
    const auto most_unavailable = [](const Report& report) {
        std::pair<std::int64_t, std::string> most;
        for (const auto& [key, value] : report.metrics)
            if (key.starts_with("unavailable.") && !key.contains(".__") && value > most.first)
                most = {value, key.substr(0, key.rfind("_ns"))};
        return most;
    };
    const std::int64_t was = most_unavailable(before).first;
    const auto [is, metric] = most_unavailable(after);
    if (is - was >= std::max(was / 5, core::milliseconds(100).ns))
        costs.push_back({Cost::Kind::unavailability, metric, was, is});
    // A send() that blocks, and a consumer that gets nothing, appear in no latency.
    if (costs.empty() && after.virtual_time_ns > before.virtual_time_ns * 2 + core::seconds(60).ns)
        costs.push_back(
            {Cost::Kind::run_time, "duration", before.virtual_time_ns, after.virtual_time_ns});
    return costs;
}

std::vector<SideEffect> side_effects_of(const Harm& cured, const Outcome& before,
                                        const Outcome& after) {
    std::vector<SideEffect> effects;
    for (Harm harm : harms_of(after)) {
        // Failed sends and stalls are costs. Expected counts describe the original run.
        const bool counts =
            harm.kind == Harm::Kind::check || harm.kind == Harm::Kind::invariant ||
            harm.kind == Harm::Kind::stopped ||
            (harm.kind == Harm::Kind::not_judged && after.report.verdict != RunVerdict::incomplete);
        const auto is_same = [&](const SideEffect& one) {
            return one.harm.kind == harm.kind && one.harm.name == harm.name;
        };
        // The end of an excerpt leaves work unfinished.
        const bool is_cut_off = after.report.verdict == RunVerdict::incomplete &&
                                (harm.name == Check::hung_txn || harm.name == Check::unseen);
        if (!counts || is_cut_off || std::ranges::any_of(effects, is_same)) continue;
        if (harm.kind == Harm::Kind::check) {
            harm = {.name = harm.name, .fails_run = harm.fails_run, .example = harm.example};
            harm.amount = measure(harm, after);
        }
        const bool is_cured = harm.kind == cured.kind && harm.name == cured.name &&
                              (harm.kind != Harm::Kind::stopped || harm.who == cured.who);
        const std::int64_t was = measure(harm, before);
        if (!is_cured && harm.amount > was + was / 4) effects.push_back({std::move(harm), was});
    }
    return effects;
}

}  // namespace

bool causes_loss(const Attempt& attempt) {
    return std::ranges::any_of(attempt.side_effects, [](const SideEffect& effect) {
        return effect.harm.kind != Harm::Kind::check || effect.harm.name.starts_with("lost-");
    });
}

Attempt judge_attempt(Change change, const Harm& harm, const NeededFaults& needed,
                      const Outcome& before, const scenario::Scenario& changed,
                      const Outcome& after) {
    Attempt attempt{.change = std::move(change), .value = value_of(harm, after)};
    std::int64_t left = measure(harm, after);
    // A skipped record has no side effect, even if no committed offset shows that any more.
    if (harm.kind == Harm::Kind::check && harm.name == Check::lost_effect) {
        const Harm skipped{.name = std::string(check_name(Check::lost_delivery)),
                           .who = harm.who,
                           .topic = harm.topic};
        left = std::max(left, std::min(measure(skipped, after) - harm.others, harm.amount));
        attempt.value = left;
    }

    if (harm.kind == Harm::Kind::failed_sends) {
        Harm same = harm;
        same.others = INT64_MAX;
        attempt.has_other_errors = measure(same, after) < left;
        if (attempt.has_other_errors) return attempt;
    }
    const bool is_excerpt = before.report.verdict == RunVerdict::incomplete &&
                            after.report.verdict == RunVerdict::incomplete;
    if (left * 2 > harm.amount || moves_stall(harm, changed, before, after)) return attempt;
    const auto row = std::ranges::find(after.report.checks, harm.name, &CheckRow::name);
    const bool has_row = harm.kind == Harm::Kind::check && row != after.report.checks.end();
    // No violations in a log that can no longer be read prove nothing.
    const bool was_blind =
        is_excerpt ||
        (!before.report.unreadable.empty() &&
         std::ranges::includes(before.report.unreadable, after.report.unreadable)) ||
        measure({.kind = Harm::Kind::not_judged, .name = harm.name}, before) > 0;
    const bool is_blind = has_row && row->status == Status::not_judged && !was_blind &&
                          !reads_what_it_skipped(harm, changed, before.report, after.report);
    attempt.is_unjudged = has_row && row->status == Status::not_judged &&
                          !after.report.unreadable.empty() && !is_excerpt;
    if (has_row) judge_guarantee(harm, *row, changed, after, attempt);
    attempt.guaranteed = attempt.guaranteed && left == 0 && !is_blind;
    attempt.missed_faults = missed_faults(attempt.change, needed, before.report, after.report);
    attempt.costs = costs_of(harm, before.report, after.report);
    attempt.side_effects = side_effects_of(harm, before, after);
    // Reading fewer records is the very purpose of read_committed.
    const bool skips_aborted = (harm.name == Check::aborted_read ||
                                harm.name == Check::dirty_read || harm.name == Check::eos_loop) &&
                               attempt.change.rows.size() == 1 &&
                               attempt.change.rows.front() == "read-committed";
    const bool stops_consumer =
        polled_by(harm, changed, after.report) * 2 < polled_by(harm, changed, before.report) &&
        std::ranges::any_of(attempt.side_effects, [](const SideEffect& one) {
            return one.harm.kind == Harm::Kind::stopped;
        });
    if (is_blind || stops_consumer ||
        (is_excerpt && postpones_reading(harm, attempt.change, after)) ||
        postpones_failures(harm, left, changed, before.report, after.report) ||
        (!skips_aborted && (sends_less(attempt, changed, before.report, after.report) ||
                            avoids_work(attempt, before.report.counts, after.report.counts))))
        attempt.result = left == 0 ? Attempt::Result::avoids_work : Attempt::Result::does_not_help;
    else if (left > 0)
        attempt.result = Attempt::Result::reduces;
    else if (!attempt.missed_faults.empty())
        attempt.result = Attempt::Result::avoids_fault;
    else
        attempt.result = Attempt::Result::prevents;
    return attempt;
}

}  // namespace brokerscope::sim::cause
