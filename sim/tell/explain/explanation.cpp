// What is explained, its headline, and the parts put together.

#include "sim/tell/explain/explanation.h"

#include "core/base/printable.h"
#include "sim/judge/trace/event_text.h"
#include "sim/scenario/check_table.h"
#include "sim/tell/explain/explanation_parts.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

using Places = std::vector<Place>;

/// Is it what the scenario is about, or not as it should be?
bool is_meant(const CheckRow& row) {
    return !row.holds || (row.expected && !row.expected->holds(0, 0));
}

/// Which row comes first: what is not as it should be, then what the scenario is about, then the
/// rest, in the order of the checks.
const CheckRow* choose(const Report& report, std::string_view wanted) {
    const CheckRow* best = nullptr;
    for (const CheckRow& row : report.checks) {
        if (!wanted.empty() && row.name != wanted) continue;
        if (wanted.empty() && !row.is_asked) continue;
        if (row.found == 0 || row.witnesses.empty()) continue;
        if (best == nullptr || (is_meant(row) && !is_meant(*best))) best = &row;
    }
    return best;
}

std::vector<RecordId> records_of(const CheckRow::Seen& witness, const trace::NameTable& names) {
    std::vector<RecordId> records;
    for (const std::string& text : witness.records)
        if (const auto record = parse_record(text, names)) records.push_back(*record);
    return records;
}

class Explainer {
public:
    Explainer(const Explainable& what, std::string_view language)
        : what_(what), words_{what.reader.names(), what.scenario, language} {
        made_.scenario = what.report.scenario;
        made_.variant = what.report.variant;
        made_.title = what.report.title.in(language);
        made_.time_zero = what.scenario.came.time_zero;
    }

    Explanation clean(std::string_view check);
    Explanation vacuous();
    Explanation failures(const std::vector<FailedSends>& failed);
    Explanation life(const RecordId& record);
    Explanation finding(const CheckRow& row);

private:
    std::string headline(const Finding& finding) const;
    std::string headline(const FailedSends& group) const;
    std::optional<Place> shown_at(const Finding& finding) const;
    void mark_chain(const Finding& finding);
    void tell_refusal(const RecordStory& story);
    void tell_generic();
    void note_logs(const std::string& check, const RecordStory& story);

    const Explainable& what_;
    Wording words_;
    Explanation made_;
    Places chain_;
    std::int32_t chain_fault_ = -1;
};

Explanation Explainer::clean(std::string_view check) {
    made_.headline = words_.say(Phrase::head_clean, {});
    std::vector<std::string> others;
    for (const CheckRow& row : what_.report.checks)
        if (row.found > 0 && row.is_asked) others.push_back(row.name);
    for (const FigureRow& row : what_.report.figures)
        if (!row.holds) others.push_back(row.name);
    if (!others.empty())
        made_.headline =
            words_.say(check.empty() ? Phrase::head_figures : Phrase::head_nothing_of,
                       {{"check", std::string(check)}, {"checks", words_.list(others)}});
    for (const CheckRow& row : what_.report.checks)
        if (!row.holds && row.found == 0 && row.expected)
            made_.headline =
                words_.say(Phrase::head_expected_missing,
                           {{"check", row.name}, {"expected", scenario::to_string(*row.expected)}});
    for (const InvariantRow& row : what_.report.invariants)
        if (row.broken > 0 && row.first)
            made_.headline =
                words_.say(Phrase::head_invariant, {{"invariant", row.name},
                                                    {"time", format_time(row.first->time)},
                                                    {"what", row.first->what}});
    return made_;
}

Explanation Explainer::vacuous() {
    made_.check = "vacuous";
    made_.headline = words_.say(Phrase::head_vacuous, {});
    made_.why = vacuous_faults(what_, words_);
    return made_;
}

std::string Explainer::headline(const FailedSends& group) const {
    constexpr Phrase heads[] = {Phrase::head_refused, Phrase::head_failed, Phrase::head_unknown};
    const std::string more =
        group.count == 1
            ? ""
            : words_.say(Phrase::word_and_more, {{"count", std::to_string(group.count - 1)}});
    return words_.say(heads[static_cast<std::size_t>(group.kind)],
                      {{"client", words_.name(group.record.client)},
                       {"record", to_string(group.record, what_.reader.names())},
                       {"more", more},
                       {"error", std::string(core::to_string(group.error))}});
}

/// Whom it befell most, with the life of the first record as an example.
Explanation Explainer::failures(const std::vector<FailedSends>& failed) {
    const FailedSends& most = failed.front();
    const std::string label = to_string(most.record, what_.reader.names());
    made_.check = "failed";
    made_.records = {label};
    for (const FailedSends& group : failed)
        made_.headline += (made_.headline.empty() ? "" : " ") + headline(group);
    RecordStory story = tell_records(what_, {most.record}, words_.language);
    made_.story = story.sentences;
    made_.why = reasons(what_, most, story, words_);
    CheckRow row{.name = "failed", .found = most.count};
    const CheckRow::Seen witness{.records = made_.records};
    made_.prevention = try_remedies(what_, {row, witness, story}, words_).good;
    made_.logs = kafka_log_lines(what_, story, words_);
    made_.metrics = kafka_metrics(what_);
    return made_;
}

Explanation Explainer::life(const RecordId& record) {
    RecordStory story = tell_records(what_, {record}, words_.language);
    const std::string label = to_string(record, what_.reader.names());
    made_.records = {label};
    made_.headline = words_.say(Phrase::head_record, {{"record", label}});
    made_.story = std::move(story.sentences);
    made_.logs = kafka_log_lines(what_, story, words_);
    return made_;
}

std::string Explainer::headline(const Finding& finding) const {
    const CheckRow::Seen& witness = finding.witness;
    struct Head {
        Check check;
        Phrase phrase;
    };
    constexpr Head heads[] = {
        {Check::dup_log, Phrase::head_dup_log},
        {Check::lost_acked, Phrase::head_lost_acked},
        {Check::lost_unheard, Phrase::head_lost_unheard},
        {Check::lost_silent, Phrase::head_lost_silent},
        {Check::lost_effect, Phrase::head_lost_effect},
        {Check::lost_delivery, Phrase::head_lost_delivery},
        {Check::dup_effect, Phrase::head_dup_effect},
        {Check::dup_delivery, Phrase::head_dup_delivery},
        {Check::order_log, Phrase::head_order_log},
        {Check::order_key, Phrase::head_order_key},
        {Check::order_global, Phrase::head_order_global},
        {Check::phantom, Phrase::head_phantom},
    };
    const auto* head =
        std::ranges::find_if(heads, [&](const Head& one) { return finding.row.name == one.check; });
    std::vector<core::Offset> offsets;
    for (const std::int64_t offset : witness.offsets) offsets.emplace_back(offset);
    const std::string partition = witness.partition.empty() && !finding.story.records.empty()
                                      ? words_.partition(finding.story.records.front().partition)
                                      : witness.partition;
    const auto& records = witness.records;
    const Phrase other = records.empty() ? Phrase::head_place : Phrase::head_other;
    std::string text =
        words_.say(head == std::end(heads) || records.empty() ? other : head->phrase,
                   {{"check", finding.row.name},
                    {"client", finding.story.records.empty()
                                   ? "?"
                                   : words_.name(finding.story.records.front().id.client)},
                    {"record", records.empty() ? "?" : records.front()},
                    {"records", words_.list(records)},
                    {"first", records.empty() ? "?" : records.back()},
                    {"second", records.empty() ? "?" : records.front()},
                    {"count", std::to_string(offsets.size())},
                    {"partition", partition},
                    {"offsets", words_.offsets(offsets)}});
    if (finding.row.found > 1)
        text += " " + words_.say(Phrase::head_more, {{"check", finding.row.name},
                                                     {"count", std::to_string(finding.row.found)}});
    return text;
}

/// Where a finding shows: a loss where the record's last copy went, all else at the witness.
std::optional<Place> Explainer::shown_at(const Finding& finding) const {
    std::optional<Place> place;
    if (finding.row.name.starts_with("lost-") && !finding.story.records.empty()) {
        const RecordFacts& facts = finding.story.records.front();
        for (const Copy& copy : facts.copies)
            if (copy.cut) place = std::max(place.value_or(0), copy.cut->place);
        for (const Election& election : finding.story.elections)
            if (!place && election.started && !facts.copies.empty() &&
                election.started->place > facts.copies.front().mark.place)
                place = election.started->place;
        return place;
    }
    if (!finding.witness.event) return std::nullopt;
    const auto at = what_.reader.resolve(trace::EventId{*finding.witness.event}, {});
    if (at) place = static_cast<Place>(*at);
    return place;
}

/// Finds the last fault from which a chain leads to what was found, and marks the sentences on it.
void Explainer::mark_chain(const Finding& finding) {
    const auto target = shown_at(finding);
    if (!target) return;
    struct Origin {
        Place place;
        trace::EventId fired;
        std::int32_t fault;
    };
    std::vector<Origin> origins;
    for (Place place = 0; place < what_.reader.size() && place <= *target; ++place) {
        const trace::Event event = what_.reader.at(place);
        const auto* fact = std::get_if<trace::FaultFired>(&event.payload);
        if (fact == nullptr) continue;
        origins.push_back({place, event.id, fact->fault});
        // What becomes of a message that a fault hits comes of that message.
        const std::string_view action = what_.reader.names().text(fact->action);
        const auto cause = what_.reader.resolve(event.cause, {});
        if (cause && (action == "lose" || action == "answer" || action == "delay"))
            origins.push_back({static_cast<Place>(*cause), event.id, fact->fault});
    }
    constexpr std::size_t tries_max = 32;
    std::ranges::reverse(origins);
    std::set<trace::EventId> on_chain;
    for (std::size_t i = 0; i < origins.size() && i < tries_max && chain_.empty(); ++i) {
        chain_ = what_.graph.chain(origins[i].place, *target);
        chain_fault_ = origins[i].fault;
        if (!chain_.empty()) on_chain.insert(origins[i].fired);
    }
    for (const Place place : chain_) on_chain.insert(what_.reader.at(place).id);
    for (Sentence& sentence : made_.story)
        sentence.on_chain = std::ranges::any_of(
            sentence.events, [&](trace::EventId event) { return on_chain.contains(event); });
}

/// Why the client was told no, though nobody listened.
void Explainer::tell_refusal(const RecordStory& story) {
    for (const FailedSends& group : failed_sends(what_.reader)) {
        if (story.records.empty() || group.record != story.records.front().id) continue;
        auto because = reasons(what_, group, story, words_);
        made_.why.insert(made_.why.begin(), because.begin(), because.end());
        return;
    }
}

/// No rule of ours knows this kind of finding: the shortest chain from the fault to it, event by
/// event.
void Explainer::tell_generic() {
    constexpr std::size_t events_max = 40;
    const Places& chain = chain_;
    if (chain.empty()) {
        made_.why.push_back({.text = words_.say(Phrase::why_nothing_known, {})});
        return;
    }
    made_.why.push_back(
        {.text = words_.say(Phrase::why_chain, {{"fault", words_.fault(chain_fault_)},
                                                {"length", std::to_string(chain.size())}})});
    for (std::size_t i = 0; i < chain.size() && i < events_max; ++i) {
        const trace::Event& event = what_.reader.at(chain[i]);
        made_.why.push_back({.time = event.time,
                             .text = format_event(event, what_.reader.names()),
                             .events = {event.id}});
    }
}

void Explainer::note_logs(const std::string& check, const RecordStory& story) {
    const auto note = [&](Phrase phrase, const Values& values) {
        made_.logs_note.push_back({.text = words_.say(phrase, values)});
    };
    // Of a record that was done twice much is logged; of one that was written twice nothing.
    if (check == Check::dup_log) note(Phrase::logs_second_copy_silent, {});
    const RecordFacts* facts = story.records.empty() ? nullptr : &story.records.front();
    const bool is_loss = check.starts_with("lost-") && facts != nullptr;
    if (is_loss && facts->given_up && facts->error == core::ErrorCode::request_timed_out)
        note(Phrase::logs_given_up,
             {{"partition", words_.topic_partition(facts->partition)},
              {"ms", std::to_string((facts->given_up->time - facts->sent->time).ns / 1'000'000)}});
    else if (is_loss && !story.flipped.empty())
        note(Phrase::logs_damaged, {{"partition", words_.topic_partition(facts->partition)}});
    else if (is_loss)
        note(Phrase::logs_loss_silent, {{"record", made_.records.front()}});
    if (check.starts_with("order-")) note(Phrase::logs_order_silent, {});
    if (made_.logs.empty() && made_.logs_note.empty()) note(Phrase::logs_nothing, {});
}

Explanation Explainer::finding(const CheckRow& row) {
    const CheckRow::Seen& witness = row.witnesses.front();
    const auto records = records_of(witness, what_.reader.names());
    RecordStory story;
    if (!records.empty()) story = tell_records(what_, records, words_.language);
    made_.check = row.name;
    made_.records = witness.records;
    const Finding finding{row, witness, story};
    made_.headline = headline(finding);
    made_.story = story.sentences;
    mark_chain(finding);
    made_.why = reasons(finding, words_);
    if (row.name == Check::lost_unheard) tell_refusal(story);
    if (made_.why.empty()) tell_generic();
    if (what_.report.faults.empty())
        made_.why.push_back({.text = words_.say(Phrase::why_no_fault, {})});
    made_.prevention = preventions(what_, finding, words_);
    made_.logs = kafka_log_lines(what_, story, words_);
    made_.metrics = kafka_metrics(what_);
    if (!made_.records.empty()) note_logs(row.name, story);
    return made_;
}

}  // namespace

std::expected<Explanation, std::string> explain(const Explainable& what, const Question& question) {
    Explainer explainer(what, question.language);
    if (!question.record.empty()) {
        const auto record = parse_record(question.record, what.reader.names());
        if (!record || what.graph.index().life_of(*record).empty())
            return std::unexpected(fmt::format("there is no record {} (a record is client/n)",
                                               core::printable(question.record)));
        return explainer.life(*record);
    }
    const bool asks_failures =
        question.check == "failed" || question.check == "unknown" || question.check == "alarms";
    const bool asks_vacuous = question.check == "vacuous";
    const bool asks_all = question.check.empty();
    if (!asks_all && !asks_failures && !asks_vacuous &&
        std::ranges::find(check_names, question.check) == check_names.end())
        return std::unexpected(
            fmt::format("there is no check \"{}\" (nor \"failed\" or \"vacuous\")",
                        core::printable(question.check)));
    const CheckRow* row = choose(what.report, question.check);
    if (row != nullptr && !asks_all) return explainer.finding(*row);
    // What the scenario is about comes first, then what went wrong beside it.
    if (row != nullptr && is_meant(*row)) return explainer.finding(*row);
    const bool is_vacuous = std::ranges::any_of(what.report.faults, &FaultRow::vacuous);
    if (is_vacuous && (asks_vacuous || asks_all)) return explainer.vacuous();
    if (asks_failures || (asks_all && what.report.counts.failed + what.report.counts.unknown > 0)) {
        const std::vector<FailedSends> failed = failed_sends(what.reader);
        if (!failed.empty()) return explainer.failures(failed);
    }
    if (row != nullptr) return explainer.finding(*row);
    return explainer.clean(question.check);
}

}  // namespace brokerscope::sim
