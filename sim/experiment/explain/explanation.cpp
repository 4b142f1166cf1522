// Puts an explanation together: experiments first, then the slice that they point to.

#include "sim/experiment/explain/explanation.h"

#include "core/base/printable.h"
#include "sim/experiment/explain/contains.h"
#include "sim/experiment/explain/experiments.h"
#include "sim/experiment/explain/kafka_facts.h"
#include "sim/experiment/explain/kafka_view.h"
#include "sim/experiment/explain/vacuous_faults.h"
#include "sim/experiment/explain/waits.h"
#include "sim/judge/guarantee/because.h"
#include "sim/scenario/check_table.h"

#include <algorithm>

namespace brokerscope::sim::narrative {

namespace {

/// The `count` weightiest facts, in their original order. Among equals the first and the last are
/// preferred: where things went off course, and what finished it.
std::vector<Fact> weightiest(const std::vector<Fact>& facts, std::size_t count,
                             std::int32_t least = 1) {
    std::set<std::size_t> chosen;
    for (std::int32_t weight = Fact::weight_max; weight >= least; --weight) {
        std::vector<std::size_t> equals;
        for (std::size_t i = 0; i < facts.size(); ++i)
            if (facts[i].weight == weight) equals.push_back(i);
        // A timeout is not where things went off course.
        const bool has_start =
            weight == Fact::weight_max - 1 && !chosen.empty() &&
            (facts[*chosen.begin()].message != Message::fact_transaction_timed_out ||
             equals.empty() || equals.front() > *chosen.begin());
        if (!equals.empty() && chosen.size() < count && !has_start) chosen.insert(equals.front());
        for (; !equals.empty() && chosen.size() < count; equals.pop_back())
            chosen.insert(equals.back());
    }
    std::vector<Fact> kept;
    kept.reserve(chosen.size());
    for (const std::size_t i : chosen) kept.push_back(facts[i]);
    return kept;
}

/// Two facts, or up to four if they are all decisive and still make a readable sentence.
std::vector<Fact> for_summary(std::vector<Fact> facts) {
    constexpr std::size_t length_max = 450;
    if (!std::ranges::all_of(facts, &Fact::is_side_wait))
        std::erase_if(facts, [](const Fact& fact) { return fact.is_side_wait; });
    const bool has_waits = std::ranges::any_of(
        facts, [](const Fact& fact) { return !fact.roots.empty() && fact.weight >= 3; });
    for (std::size_t count = has_waits ? 4 : 3; count > 2; --count) {
        std::vector<Fact> some = weightiest(facts, count, 3);
        std::size_t length = 0;
        for (const Fact& fact : some) length += fact.statement.clause.size();
        if (some.size() == count && length <= length_max) return some;
    }
    return weightiest(facts, 2);
}

bool is_broker_trouble(const Fact& fact) {
    return fact.message == Message::fact_disk_error || fact.message == Message::past_halted ||
           fact.message == Message::fact_replica_offline;
}

/// These reasons say why a key is in two partitions, which no event shows.
bool is_mechanism(std::string_view reason) {
    constexpr std::string_view reasons[] = {
        because::key_hashes_differ, because::partitioner_ignores_keys,
        because::partitions_chosen_manually, because::partitions_added};
    return contains(reasons, reason);
}

/// A summary must not name one fault, and then describe the wait for another.
std::vector<Fact> of_named_faults(const std::vector<Fact>& facts, const Experiments& experiments) {
    const cause::NeededFaults& needed = experiments.needed();
    std::vector<Fact> kept = facts;
    std::erase_if(kept, [&](const Fact& fact) {
        return !fact.roots.empty() && std::ranges::none_of(fact.roots, [&](std::int32_t fault) {
            return experiments.names(fault) ||
                   (!needed.is_minimal && contains(needed.sufficient, fault));
        });
    });
    const bool keeps_a_decisive =
        std::ranges::any_of(kept, [](const Fact& fact) { return fact.weight >= 3; });
    return keeps_a_decisive && needed.tested ? kept : facts;
}

bool is_rejected(const Subject& subject) {
    return subject.failure != nullptr && !core::is_retriable(subject.failure->error);
}

/// A wait is the story of a stall, but only the background of a duplicate or a rejection.
bool waits_in_background(const Subject& subject) {
    return is_rejected(subject) ||
           (subject.focus.aspects & (aspect::rewritten | aspect::reordered)) != 0;
}

class Explainer {
public:
    Explainer(const Explainable& what, std::string_view language)
        : findings_(what, language), what_(what), words_(findings_.words) {
        made_.scenario = what.report.scenario;
        made_.variant = what.report.variant;
        made_.title = what.report.title.in(language);
        made_.time_zero = what.scenario.came.time_zero;
    }

    std::expected<Explanation, std::string> answer(const Question& question) &&;

private:
    bool is_recording() const { return what_.scenario.came.outside != nullptr; }
    void add_why(Message message, const Arguments& arguments = {}) {
        made_.why.push_back({.text = words_.sentence(words_.say(message, arguments))});
    }
    void add_to_summary(Message message, const Arguments& arguments = {}) {
        words_.append(made_.summary, message, arguments);
    }
    std::string in_one_sentence(const std::vector<Fact>& facts, bool as_clause) const;
    std::vector<Fact> tell_story(Subject& subject);
    std::vector<Fact> with_waits(const Subject& subject, std::vector<Fact> waits) const;
    void tell_facts(const std::vector<Fact>& facts);
    std::optional<Fact> shared_client_id(const Subject& subject) const;
    void tell_guarantee(const cause::Harm& harm, bool in_summary);
    void tell_later_processing(const cause::Harm& harm);
    void tell_logs();
    bool tell_life(std::string_view label);
    void tell_vacuous();
    bool tell_minor_role(const cause::Harm& harm, const Experiments& experiments,
                         const std::string& facts);
    void tell_cause(const cause::Harm& harm, const Experiments& experiments,
                    const std::vector<Fact>& facts);
    void complete(std::vector<Fact>& facts, const cause::Harm& harm) const;
    void tell_harm(const cause::Harm& harm);

    Findings findings_;
    const Explainable& what_;
    const Words& words_;
    Slice slice_;
    Explanation made_;
};

std::string Explainer::in_one_sentence(const std::vector<Fact>& facts, bool as_clause) const {
    std::vector<std::string> clauses;
    for (const Fact& fact : for_summary(facts))
        clauses.push_back(as_clause || !clauses.empty() ? fact.statement.clause
                                                        : fact.statement.text);
    return words_.join(clauses, Message::word_semicolon);
}

/// Fills in "What happened", and returns the facts for "Why".
std::vector<Fact> Explainer::tell_story(Subject& subject) {
    if (!subject.has_story) return {};
    if (subject.focus.aspects == aspect::skipped)
        subject.waiting = wait_until_skipped(what_.reader, subject.focus, words_);
    const bool is_background = waits_in_background(subject);
    std::vector<Fact> waits;
    if (subject.waiting)
        // A fault that is not needed, because another would do, may still be what was waited for.
        waits = wait_facts(
            what_.reader, *subject.waiting, words_, subject.focus.needed_faults,
            is_background ||
                    (subject.focus.needed_faults.empty() &&
                     (subject.focus.aspects != aspect::delayed || subject.is_same_without_faults) &&
                     (subject.focus.aspects != aspect::skipped || subject.waiting->offset))
                ? subject.focus.irrelevant_faults
                : std::set<std::int32_t>{});
    // A short wait of a record is ordinary, unless it is for a needed fault.
    if (subject.waiting && subject.waiting->subject == cause::Stall::Subject::producer &&
        subject.waiting->length() < core::seconds(1) && !subject.focus.records.empty())
        std::erase_if(waits, [&](const Fact& wait) {
            return std::ranges::find_first_of(wait.roots, subject.focus.needed_faults) ==
                   wait.roots.end();
        });
    for (Fact& wait : waits) {
        // Other records have no place in the story of one.
        if (!subject.focus.records.empty())
            std::erase_if(wait.events, [&](trace::EventId id) {
                return std::holds_alternative<trace::RecordTaken>(
                    what_.reader.at(what_.reader.lower_bound(id)).payload);
            });
        subject.focus.decisive.insert(wait.events.begin(), wait.events.end());
    }
    slice_ = make_slice(what_.reader, words_, subject.focus);
    made_.story = slice_.steps;
    made_.records.clear();
    for (const Fate& fate : slice_.trail.fates) made_.records.push_back(fate.label);
    return with_waits(subject, std::move(waits));
}

/// The facts of the slice, with the waits in their place and weighed against them.
std::vector<Fact> Explainer::with_waits(const Subject& subject, std::vector<Fact> waits) const {
    const bool is_background = waits_in_background(subject);
    std::vector<Fact> facts = slice_.facts;
    // Trouble on a broker explains a stall only if something waited for a fault.
    if (subject.focus.records.empty() && !waits.empty() &&
        std::ranges::all_of(
            waits, [](const Fact& wait) { return wait.roots.empty() || wait.is_side_wait; }) &&
        !subject.focus.consumer.empty())
        std::erase_if(facts, is_broker_trouble);
    for (Fact& fact : facts)
        fact.is_side_wait =
            is_broker_trouble(fact) && !waits.empty() &&
            std::ranges::none_of(waits, [&](const Fact& wait) {
                return !wait.is_side_wait &&
                       wait.statement.text.contains(words_.name(what_.reader.at(fact.place).node));
            });
    if (contains(waits, std::optional(Message::wait_connection), &Fact::message))
        std::erase_if(facts, [](const Fact& fact) {
            return fact.message == Message::fact_connection_timed_out;
        });
    // A wait says the same, and has been weighed against the other waits.
    if (subject.focus.records.empty() &&
        contains(waits, std::optional(Message::wait_deleted), &Fact::message))
        for (Fact& fact : facts) fact.is_side_wait |= fact.message == Message::fact_topic_deleted;
    // A record that had its result is sent again after a restart however long it had waited.
    if (facts.size() == 1 && facts.front().message == Message::fact_sent_after_restart)
        waits.clear();
    const bool is_of_transaction =
        (waits.empty() || is_rejected(subject)) && slice_.timed_out &&
        (!subject.focus.needed_faults.empty() || (subject.focus.irrelevant_faults.empty() &&
                                                  std::ranges::any_of(waits, [](const Fact& wait) {
                                                      return wait.awaited_fault.has_value();
                                                  })));
    if (is_of_transaction)
        if (std::vector<Fact> own =
                wait_facts(what_.reader, *slice_.timed_out, words_, subject.focus.needed_faults,
                           subject.focus.irrelevant_faults);
            !own.empty())
            waits = std::move(own);
    const bool is_minor = std::ranges::none_of(
        waits, [](const Fact& wait) { return wait.awaited_fault.has_value(); });
    for (Fact& wait : waits) {
        if (is_background || is_of_transaction) wait.awaited_fault.reset();
        // A processor waits for its output topic, which is not in the slice of its group.
        if (is_of_transaction && (!slice_.partitions.empty() || !wait.roots.empty()) &&
            words_.consumer(subject.focus.consumer) != subject.focus.consumer)
            wait.events.clear();
        if (is_of_transaction ? is_minor || (made_.records.empty() && &wait != &waits.front())
                              : is_background)
            --wait.weight;
    }
    // That a fenced producer gives up says less than what its transaction had waited for.
    for (Fact& fact : facts)
        if (is_of_transaction && !is_minor &&
            (fact.message == Message::fact_not_retriable || fact.message == Message::fact_rejected))
            fact.weight = 2;
    const Place start = waits.empty() ? 0 : waits.front().place;
    // What delayed the write does not explain why the record was never consumed.
    if (subject.focus.aspects == aspect::delayed && !subject.focus.consumer.empty())
        for (Fact& fact : facts)
            if (fact.place < start &&
                std::holds_alternative<trace::ProduceAnswered>(what_.reader.at(fact.place).payload))
                fact.weight = 1;
    const auto before =
        std::ranges::find_if(facts, [&](const Fact& fact) { return fact.place > start; });
    facts.insert(before, waits.begin(), waits.end());
    return facts;
}

void Explainer::tell_facts(const std::vector<Fact>& facts) {
    constexpr std::size_t facts_max = 8;
    for (const Fact& fact : weightiest(facts, facts_max))
        made_.why.push_back({.text = words_.sentence(fact.statement.text), .events = fact.events});
}

/// Real clients are told apart by their client.id alone.
std::optional<Fact> Explainer::shared_client_id(const Subject& subject) const {
    for (const auto& [client, groups] : slice_.trail.groups) {
        if (groups.size() < 2 || !words_.is_real(client) || !slice_.nodes.contains(client) ||
            subject.focus.consumer.empty())
            continue;
        std::vector<std::string> names;
        for (const trace::Name group : groups) names.push_back(words_.name(group));
        return Fact{.statement = words_.state(
                        Message::why_shared_by_groups,
                        {{"client", words_.name(client)}, {"groups", words_.list(names)}})};
    }
    return std::nullopt;
}

void Explainer::tell_guarantee(const cause::Harm& harm, bool in_summary) {
    const CheckRow* row = findings_.row_of(harm);
    if (harm.kind == cause::Harm::Kind::invariant)
        return add_why(harm.fails_run ? Message::why_invariant : Message::why_invariant_allowed);
    if (harm.kind != cause::Harm::Kind::check || row == nullptr) return;
    const Promise* promise = &row->promise;
    for (const auto& kind : row->kinds)
        if (kind.promise.because == harm.reason && kind.first.consumer == harm.who) {
            promise = &kind.promise;
            break;
        }
    const Message message = promise->given ? Message::why_guaranteed : Message::why_not_guaranteed;
    const Arguments arguments{{"check", harm.name},
                              {"reason", in_words(*promise, words_.language)}};
    add_why(message, arguments);
    if (in_summary) add_to_summary(message, arguments);
}

/// The story of an early commit ends at that commit, which would suggest a loss.
void Explainer::tell_later_processing(const cause::Harm& harm) {
    if (harm.name != Check::commit_ahead || slice_.trail.fates.empty()) return;
    const Fate& fate = slice_.trail.fates.front();
    if (std::ranges::any_of(fate.processed_by,
                            [&](trace::Name node) { return words_.group_of(node) == harm.who; }))
        add_why(Message::why_processed_later, {{"record", fate.label}});
}

void Explainer::tell_logs() {
    if (made_.story.empty()) return;
    made_.logs = log_lines(what_.reader, slice_, words_);
    if (made_.check.empty()) return;
    made_.metrics = metric_moves(what_);
    std::erase_if(made_.metrics, [&](const MetricMove& move) {
        const trace::Name* node = words_.names.find(move.node);
        return what_.scenario.client(move.node) != nullptr && node != nullptr &&
               !slice_.nodes.contains(*node);
    });
    const auto note = [&](Message message, const Arguments& arguments = {}) {
        made_.logs_note.push_back({.text = words_.sentence(words_.say(message, arguments))});
    };
    if (made_.check == Check::dup_log) note(Message::logs_duplicate_silent);
    if (made_.check.starts_with("order-")) note(Message::logs_order_silent);
    const std::size_t notes = made_.logs_note.size();
    for (const Touch& touch : slice_.trail.touches) {
        const trace::Event& event = what_.reader.at(touch.place);
        const auto* failed = std::get_if<trace::BatchFailed>(&event.payload);
        if (failed == nullptr || failed->error != core::ErrorCode::request_timed_out ||
            !runs_kafka_code(what_.scenario, words_.names.text(event.node)) ||
            words_.setting(words_.name(event.node), "retries", "") == "0")
            continue;
        note(Message::logs_expired, {{"partition", words_.topic_partition(failed->partition)}});
        break;
    }
    if (made_.check.starts_with("lost-") && !made_.records.empty() &&
        made_.logs_note.size() == notes)
        note(Message::logs_loss_silent, {{"record", made_.records.front()}});
    for (const scenario::Client& client : what_.scenario.clients)
        if (const trace::Name* node = words_.names.find(client.id);
            node != nullptr && slice_.nodes.contains(*node) && !client.is_real() &&
            !runs_kafka_code(what_.scenario, client.id))
            note(Message::logs_other_library, {{"client", client.id}});
    if (made_.logs.empty() && made_.logs_note.empty() && !is_recording())
        note(Message::logs_nothing);
}

bool Explainer::tell_life(std::string_view label) {
    const std::optional<RecordId> record = parse_record(label, words_.names);
    if (!record) return false;
    Subject subject{
        .focus = {.records = {*record}, .consumers = Focus::Consumers::all, .aspects = aspect::all},
        .has_story = true};
    const std::vector<Fact> facts = weightiest(tell_story(subject), SIZE_MAX, 2);
    if (slice_.trail.touches.empty()) return false;
    const Fate& fate = slice_.trail.fates.front();
    std::vector<std::string> pollers;
    for (const trace::Name node : fate.polled_by)
        if (!contains(pollers, words_.name(node))) pollers.push_back(words_.name(node));
    Message outcome = fate.acknowledged ? Message::life_acknowledged : Message::life_unacknowledged;
    if (fate.sends == 0) outcome = Message::life_unsent;
    Message end = fate.readable.empty() ? Message::life_gone : Message::life_readable;
    if (fate.readable.size() > 1) end = Message::life_duplicated;
    add_to_summary(outcome, {{"record", fate.label},
                             {"end", words_.say(end, {{"count", std::ssize(fate.readable)}})}});
    made_.headline = made_.summary;
    if (!fate.writes.empty())
        add_to_summary(pollers.empty() ? Message::life_unpolled : Message::life_polled,
                       {{"pollers", words_.list(pollers)}});
    const std::vector<Fact> deciding = weightiest(facts, SIZE_MAX, 3);
    if (deciding.empty()) return true;
    add_to_summary(Message::summary_facts, {{"facts", in_one_sentence(deciding, false)}});
    tell_facts(deciding);
    return true;
}

void Explainer::tell_vacuous() {
    made_.check = "vacuous";
    add_to_summary(Message::head_vacuous);
    made_.headline = made_.summary;
    made_.why = explain_vacuous_faults(what_, words_);
    if (!made_.why.empty())
        made_.summary = words_.say(Message::word_sentences,
                                   {{"first", made_.summary}, {"second", made_.why.front().text}});
}

/// Starts with the facts if the faults are not the main cause. Returns whether it did.
bool Explainer::tell_minor_role(const cause::Harm& harm, const Experiments& experiments,
                                const std::string& facts) {
    const cause::NeededFaults& needed = experiments.needed();
    const std::string faults = experiments.listed_faults();
    if (faults.empty()) return false;
    const Arguments arguments{
        {"faults", faults},
        {"facts", facts},
        {"length", measure_text(harm, needed.without_any.value_or(0))},
        {"seed", std::to_string(experiments.seed_without_faults().value_or(0))}};
    // To name untested faults that the story does not show would be a guess.
    if (experiments.is_indirect() && !needed.is_minimal && experiments.own().empty() &&
        experiments.blamed().size() > 2 && experiments.acting_faults().empty())
        add_to_summary(Message::summary_facts, arguments);
    else if (harm.stall &&
             needed.without_any > harm.amount / 10 * (experiments.is_awaited() ? 6 : 5) &&
             !needed.calm_stall_differs)
        add_to_summary(Message::summary_longer_with_faults, arguments);
    else if (experiments.seed_without_faults())
        add_to_summary(Message::summary_by_timing, arguments);
    else if (needed.changes_only_the_error)
        add_to_summary(Message::summary_other_error, arguments);
    else
        return false;
    return true;
}

void Explainer::tell_cause(const cause::Harm& harm, const Experiments& experiments,
                           const std::vector<Fact>& facts) {
    const cause::NeededFaults& needed = experiments.needed();
    const std::string faults = experiments.main_faults();
    const std::string others = experiments.other_faults();
    const Arguments cause{
        {"faults", faults}, {"others", others}, {"facts", in_one_sentence(facts, true)}};
    const Arguments facts_first{{"faults", faults}, {"facts", in_one_sentence(facts, false)}};
    if (!facts.empty() && tell_minor_role(harm, experiments, in_one_sentence(facts, false))) return;
    if (const std::string acting = experiments.acting_faults(); !acting.empty())
        add_to_summary(Message::summary_acting,
                       {{"faults", acting}, {"facts", in_one_sentence(facts, true)}});
    else if (!experiments.own().empty() && !facts.empty())
        add_to_summary(Message::summary_own_faults, {{"faults", experiments.own_faults()},
                                                     {"facts", in_one_sentence(facts, true)}});
    else if (experiments.needs_no_fault() && needed.example_differs && !facts.empty())
        add_to_summary(Message::summary_similar_without_faults, cause);
    else if (!facts.empty() && (needed.example_needs_no_fault ||
                                ((harm.name == Check::write_cycle ||
                                  (harm.name == Check::dirty_read && experiments.is_indirect())) &&
                                 needed.without_any > 0 && !faults.empty())))
        add_to_summary(Message::summary_more_with_faults, cause);
    else if (!facts.empty() && !faults.empty() && needed.example_differs)
        add_to_summary(
            Message::summary_similar_with_faults,
            {{"faults", experiments.listed_faults()}, {"facts", in_one_sentence(facts, true)}});
    else if (experiments.blamed() != needed.sufficient)
        add_to_summary(
            facts.empty() ? Message::summary_some_faults : Message::summary_some_faults_and_facts,
            cause);
    else if (!faults.empty() && !needed.is_minimal)
        add_to_summary(
            facts.empty() ? Message::summary_with_faults : Message::summary_with_faults_and_facts,
            cause);
    else if (!others.empty() && (facts.empty() || !experiments.is_indirect()))
        add_to_summary(facts.empty() ? Message::summary_either : Message::summary_either_and_facts,
                       cause);
    else if (!faults.empty() && !facts.empty() &&
             (contains(check_names, made_.check) || made_.check == "failed") &&
             needed.without_any > 0)
        add_to_summary(experiments.is_indirect()      ? Message::summary_others_without_faults
                       : experiments.is_replaceable() ? Message::summary_own_faults
                                                      : Message::summary_mainly,
                       cause);
    else if (is_unread(harm) && !faults.empty() && !facts.empty() &&
             !contains(needed.faults, cause::FaultRole::Role::needed, &cause::FaultRole::role) &&
             contains(needed.faults, cause::FaultRole::Role::contributes, &cause::FaultRole::role))
        add_to_summary(Message::summary_more_records, facts_first);
    else if (experiments.is_partial() && !faults.empty() && !facts.empty())
        add_to_summary(Message::summary_mainly, cause);
    else if (!faults.empty() && !facts.empty() && experiments.is_indirect())
        add_to_summary(Message::summary_indirect, facts_first);
    else if (!faults.empty())
        add_to_summary(facts.empty() ? Message::summary_faults : Message::summary_faults_and_facts,
                       cause);
    else if (experiments.needs_no_fault())
        add_to_summary(facts.empty() ? Message::why_no_fault : Message::summary_no_fault, cause);
    else if (!facts.empty())
        add_to_summary(Message::summary_facts, facts_first);
}

/// Adds what only the verdict knows.
void Explainer::complete(std::vector<Fact>& facts, const cause::Harm& harm) const {
    // The headline has already said this.
    if (harm.kind == cause::Harm::Kind::stopped && weightiest(facts, 4, 3).size() == 4)
        for (Fact& fact : facts)
            if (fact.message == Message::fact_stopped &&
                !fact.statement.text.contains("on.failure"))
                fact.weight = 2;
    if (harm.reason == because::members_differ || harm.reason == because::concurrent_calls ||
        (facts.empty() && harm.reason == because::dead_letters)) {
        const std::string reason = in_words({.because = harm.reason}, words_.language);
        facts.push_back({.weight = 3, .statement = {reason, reason}});
    }
    if (!facts.empty() && is_mechanism(harm.reason))
        facts.push_back({.weight = 3,
                         .statement = words_.state(
                             Message::fact_reason,
                             {{"reason", in_words({.because = harm.reason}, words_.language)}})});
}

void Explainer::tell_harm(const cause::Harm& harm) {
    made_.check = question_for(harm);
    const cause::Harm tested = findings_.narrowed(harm);
    Experiments experiments(findings_, tested);
    const cause::NeededFaults& needed = experiments.needed();
    Subject subject = subject_of(findings_, harm, needed.example);
    const std::vector<std::int32_t> blamed =
        experiments.own().empty() ? experiments.blamed() : experiments.own();
    subject.focus.needed_faults = {blamed.begin(), blamed.end()};
    // A fault that the number of cases does not need may still have caused this one.
    const bool is_settled = needed.example_faults || !needed.example_differs;
    for (const cause::FaultRole& one : needed.faults)
        if (is_settled && !contains(blamed, one.fault) && !contains(needed.sufficient, one.fault) &&
            (experiments.needs_no_fault() ||
             (one.role == cause::FaultRole::Role::irrelevant && !one.spares_example)))
            subject.focus.irrelevant_faults.insert(one.fault);
    subject.is_same_without_faults =
        harm.stall && std::abs(needed.without_any.value_or(0) - harm.amount) <= harm.amount / 100;
    std::vector<Fact> facts = tell_story(subject);
    const auto retell = [&] {
        const std::vector<std::int32_t> kept =
            experiments.own().empty() ? experiments.blamed() : experiments.own();
        subject.focus.needed_faults = {kept.begin(), kept.end()};
        for (const std::int32_t fault : kept) subject.focus.irrelevant_faults.erase(fault);
        facts = tell_story(subject);
    };
    if (experiments.weigh(facts)) retell();
    experiments.confirm(facts);
    if (experiments.retrace(for_summary(of_named_faults(facts, experiments)))) retell();
    experiments.try_changes();
    complete(facts, harm);
    if (const std::optional<Fact> warning = shared_client_id(subject)) facts = {*warning};
    made_.summary = made_.headline = headline_of(findings_, harm, subject, slice_);

    tell_cause(harm, experiments, of_named_faults(facts, experiments));
    const std::string fix = experiments.fix();
    for (const std::string& sentence : {fix, fix.empty() ? fix : experiments.extent()})
        if (!sentence.empty())
            made_.summary = words_.say(Message::word_sentences,
                                       {{"first", made_.summary}, {"second", sentence}});

    made_.why = experiments.fault_sentences();
    tell_facts(facts);
    tell_later_processing(harm);
    if (const auto settings = experiments.settings_that_mattered()) made_.why.push_back(*settings);
    if (what_.scenario.came.producers_share_a_name && subject.focus.consumer.empty())
        add_why(Message::why_shared_by_producers);
    if (!subject.has_story && harm.fails_run)
        std::ranges::copy(explain_vacuous_faults(what_, words_), std::back_inserter(made_.why));
    tell_guarantee(harm, fix.empty() && !is_recording());
    if (is_recording()) add_why(Message::why_recording);
    made_.prevention = experiments.change_sentences();
    made_.faults = experiments.fault_trials();
    made_.tried = experiments.change_trials();
    made_.groups = groups_of(findings_, &harm, subject.failure);
}

std::expected<Explanation, std::string> Explainer::answer(const Question& question) && {
    if (!question.record.empty()) {
        if (!tell_life(question.record))
            return std::unexpected("there is no record " + core::printable(question.record) +
                                   ". A record is named by its sender and number, such as shop/3");
    } else {
        const auto chosen = choose_harm(findings_, question.check);
        if (!chosen) return std::unexpected(chosen.error());
        const std::optional<cause::Harm>& harm = *chosen;
        const bool has_vacuous = std::ranges::any_of(what_.report.faults, &FaultRow::vacuous);
        // A stall is often all that is left of a run whose fault did not do what was meant.
        const bool is_minor = !harm || (harm->stall && !harm->fails_run);
        if (has_vacuous && (question.check == "vacuous" || (question.check.empty() && is_minor)))
            tell_vacuous();
        else if (harm)
            tell_harm(*harm);
        else
            made_.summary = made_.headline = headline_without_harm(findings_, question.check);
        if (made_.groups.empty()) made_.groups = groups_of(findings_, nullptr, nullptr);
        std::vector<std::string> idle;
        for (const FaultRow& row : what_.report.faults)
            if (row.vacuous()) idle.push_back(words_.fault(row.fault));
        if (has_vacuous && made_.check != "vacuous")
            made_.groups.push_back({.check = "vacuous",
                                    .count = std::ssize(idle),
                                    .text = words_.sentence(words_.say(
                                        Message::group_vacuous, {{"faults", words_.list(idle)}}))});
    }
    tell_logs();
    return std::move(made_);
}

}  // namespace

}  // namespace brokerscope::sim::narrative

namespace brokerscope::sim {

std::expected<Explanation, std::string> explain(const Explainable& what, const Question& question) {
    return narrative::Explainer(what, question.language).answer(question);
}

}  // namespace brokerscope::sim
