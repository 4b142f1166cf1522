// The interface of release 0.1.0, as thin wrappers around today's explanations.
//
// Nothing else in Brokerscope uses phrases.h, record_story.h, story_teller.h, explanation_parts.h
// or `Explainable::try_out`.

#include "sim/compat/explanation_parts.h"
#include "sim/experiment/explain/contains.h"
#include "sim/experiment/explain/experiments.h"
#include "sim/experiment/explain/kafka_view.h"
#include "sim/experiment/explain/vacuous_faults.h"

#include <array>

namespace brokerscope::sim {

namespace {

constexpr std::size_t phrase_count = static_cast<std::size_t>(Phrase::count_);

/// The closest message for each released phrase.
constexpr auto successors = [] {
    std::array<narrative::Message, phrase_count> messages{};
#define PHRASE(phrase, message) \
    messages[static_cast<std::size_t>(Phrase::phrase)] = narrative::Message::message;
#include "sim/compat/compatibility_phrases.inc"
#undef PHRASE
    return messages;
}();

/// A placeholder of today, and a released name for the same value.
constexpr std::pair<std::string_view, std::string_view> renamed_placeholders[] = {
    {"node", "client"},
    {"node", "broker"},
    {"node", "brokers"},
    {"sender", "client"},
    {"member", "client"},
    {"who", "client"},
    {"who", "group"},
    {"to", "broker"},
    {"at", "offset"},
    {"name", "fault"},
    {"meaning", "error"},
    {"holders", "brokers"},
    {"places", "offsets"},
    {"reason", "because"},
    {"measure", "check"},
    {"change", "settings"},
    {"early", "second"},
    {"late", "first"},
    {"end", "to"},
    {"min", "least"},
    {"interval_ms", "ms"},
    {"timeout", "ms"},
    {"block", "ms"},
    {"whom", "others"},
    {"log_end_offset", "end"},
    {"correlation_id", "correlation"},
    {"message", "correlation"},
    {"what", "target"},
    {"what", "messages"},
    {"faults", "fault"},
    {"change", "variant"},
    {"text", "title"},
    {"text", "changes"},
    {"other", "first"},
    {"first", "offsets"},
    {"owner", "second"},
    {"event", "fate"},
    {"to", "brokers"}};

std::vector<PhraseText> phrases_in(std::string_view language) {
    std::vector<PhraseText> texts;
    texts.reserve(phrase_count);
    for (std::size_t i = 0; i < phrase_count; ++i)
        texts.push_back({static_cast<Phrase>(i), pattern_of(static_cast<Phrase>(i), language)});
    return texts;
}

narrative::Words words_of(const Wording& wording) {
    return {wording.names, wording.scenario, wording.language};
}

narrative::Slice slice_of(const Explainable& what, const std::vector<RecordId>& records,
                          std::string_view language) {
    return narrative::make_slice(what.reader, {what.reader.names(), what.scenario, language},
                                 {.records = records,
                                  .consumers = narrative::Focus::Consumers::all,
                                  .aspects = narrative::aspect::all});
}

Explanation explanation_of(const Explainable& what, const std::string& check,
                           const Wording& words) {
    return explain(what, {.check = check, .language = std::string(words.language)})
        .value_or(Explanation{});
}

void add_record_event(RecordFacts& facts, const Mark& mark, core::Offset offset,
                      const trace::Payload& event) {
    if (std::holds_alternative<trace::RecordSent>(event)) {
        if (facts.sends++ == 0) facts.sent = mark;
    } else if (const auto* sent = std::get_if<trace::BatchSent>(&event)) {
        facts.attempts.push_back({mark, sent->batch, sent->attempt, sent->correlation_id, sent->to,
                                  sent->producer_id, sent->producer_epoch, sent->base_sequence,
                                  sent->count});
    } else if (const auto* retry = std::get_if<trace::BatchRetried>(&event)) {
        facts.attempts.back().retried = mark;
        facts.attempts.back().error = retry->error;
    } else if (const auto* copy = std::get_if<trace::BatchAppended>(&event)) {
        facts.copies.push_back(
            {mark, copy->base_offset, offset, copy->epoch, copy->role, copy->producer_id});
    } else if (const auto* handled = std::get_if<trace::ProduceHandled>(&event)) {
        if (handled->duplicate) facts.recognised = Answered{mark, offset};
    } else if (const auto* answer = std::get_if<trace::ProduceAnswered>(&event)) {
        facts.answers.push_back({mark, offset, answer->error, answer->correlation_id});
    } else if (std::holds_alternative<trace::BatchAcknowledged>(event)) {
        facts.acknowledged = Answered{mark, offset};
    } else if (const auto* failed = std::get_if<trace::BatchFailed>(&event)) {
        facts.given_up = mark;
        facts.outcome = failed->outcome;
        facts.error = failed->error;
    } else if (std::holds_alternative<trace::AlarmRaised>(event)) {
        facts.alarm = mark;
    } else if (std::holds_alternative<trace::RecordPolled>(event)) {
        facts.polled.push_back({.mark = mark, .offset = offset});
    } else if (const auto* effect = std::get_if<trace::RecordEffect>(&event)) {
        facts.effects.push_back({mark, offset, effect->effect, effect->worker});
    } else if (std::holds_alternative<trace::AuditRead>(event)) {
        facts.readable.push_back(offset);
        facts.audit = mark;
    }
}

void add_replica_event(RecordFacts& facts, const Mark& mark, const trace::Payload& event) {
    const auto* cut = std::get_if<trace::LogTruncated>(&event);
    const auto* recovered = std::get_if<trace::LogRecovered>(&event);
    if (std::holds_alternative<trace::HwAdvanced>(event) && !facts.committed)
        facts.committed = mark;
    if (std::holds_alternative<trace::LogStartAdvanced>(event)) facts.removed = mark;
    if (cut == nullptr && recovered == nullptr) return;
    const core::Offset end = cut != nullptr ? cut->to : recovered->log_end_offset;
    for (Copy& copy : facts.copies) {
        if (copy.mark.node != mark.node || copy.mark.place > mark.place || copy.offset < end)
            continue;
        copy.cut = mark;
        copy.cut_to = end;
        copy.cut_at_start = cut == nullptr;
    }
}

void add_story_event(RecordStory& story, const Mark& mark, const trace::Payload& event) {
    for (RecordFacts& facts : story.records) add_replica_event(facts, mark, event);
    if (const auto* won = std::get_if<trace::LeaderElected>(&event))
        story.elections.push_back({mark, won->partition, won->leader, won->epoch, won->unclean});
    else if (const auto* crash = std::get_if<trace::NodeCrashed>(&event))
        story.deaths.push_back({mark, crash->power});
    else if (const auto* commit = std::get_if<trace::OffsetsCommitted>(&event))
        story.told.push_back(
            {mark, commit->group, commit->partition, commit->offset, commit->client});
    else if (const auto* taken = std::get_if<trace::PartitionAcquired>(&event))
        story.takeovers.push_back({mark, taken->group, taken->partition});
    else if (const auto* overdue = std::get_if<trace::PollOverdue>(&event))
        story.overdue.push_back({mark, overdue->interval_ms});
    else if (const auto* left = std::get_if<trace::MemberLeft>(&event))
        story.dismissals.push_back({mark, left->client, left->departure});
    else if (const auto* no = std::get_if<trace::CommitAnswered>(&event))
        story.refused_commits.push_back({mark, mark.node, no->partition, no->offset, no->error});
    else if (std::holds_alternative<trace::DiskDamaged>(event))
        story.flipped.push_back(mark);
}

Mark mark_at(TraceReader& reader, std::size_t place) {
    const trace::Event& event = reader.at(place);
    return {static_cast<Place>(place), event.id, event.time, event.node};
}

}  // namespace

cause::Preventions narrative::try_changes_by_callback(const Findings& findings,
                                                      const cause::Harm& harm) {
    constexpr std::size_t attempts_max = 12;
    cause::Preventions found;
    for (cause::Change& change :
         cause::changes_for(findings.what.scenario, findings.outcome, harm)) {
        // A report does not show stalls.
        if (harm.stall || found.fixes.size() + found.others.size() == attempts_max) break;
        std::vector<std::string> sets;
        sets.reserve(change.settings.size());
        for (const cause::Setting& setting : change.settings) sets.push_back(setting.set);
        const std::optional<Report> report = findings.what.try_out(sets);
        if (!report) continue;
        const cause::Outcome outcome{*report, {}};
        const cause::Harm whole{.kind = harm.kind, .name = harm.name, .who = harm.who};
        // Nor does it show the errors of failed sends.
        const cause::Harm& measured = harm.kind == cause::Harm::Kind::failed_sends ? whole : harm;
        cause::Attempt attempt{.change = std::move(change),
                               .value = cause::value_of(measured, outcome)};
        const bool prevents = cause::measure(measured, outcome) == 0;
        if (prevents) attempt.result = cause::Attempt::Result::prevents;
        (prevents ? found.fixes : found.others).push_back(std::move(attempt));
    }
    return found;
}

std::string_view pattern_of(Phrase phrase, std::string_view language) {
    if (phrase >= Phrase::count_) return "?";
    return narrative::pattern_of(successors[static_cast<std::size_t>(phrase)], language);
}

std::string say(Phrase phrase, std::string_view language, Values values) {
    if (phrase >= Phrase::count_) return "?";
    narrative::Arguments arguments;
    for (const auto& [name, value] : values) arguments.emplace_back(name, value);
    for (const auto& [today, released] : renamed_placeholders)
        for (const auto& [name, value] : values)
            if (name == released) arguments.emplace_back(today, value);
    // These placeholders are optional remarks today.
    for (const std::string_view remark : {"acks", "how", "details", "limit"})
        arguments.insert(arguments.begin(), {remark, ""});
    // A released caller cannot know the values that only today's message has.
    const auto unknown = [&](std::string_view) {
        return values.size() == 0 ? std::nullopt : std::optional<std::string>("…");
    };
    return narrative::say(successors[static_cast<std::size_t>(phrase)], language, arguments,
                          unknown);
}

std::span<const PhraseText> english_phrases() {
    static const std::vector<PhraseText> texts = phrases_in("en");
    return texts;
}

std::span<const PhraseText> chinese_phrases() {
    static const std::vector<PhraseText> texts = phrases_in("zh");
    return texts;
}

std::vector<const Copy*> RecordFacts::writes() const {
    std::vector<const Copy*> written;
    for (const Copy& copy : copies)
        if (copy.role == trace::Role::leader) written.push_back(&copy);
    return written;
}

std::vector<trace::Name> RecordFacts::holders_at(Place place) const {
    std::vector<trace::Name> holders;
    for (const Copy& copy : copies)
        if (copy.mark.place <= place && !(copy.cut && copy.cut->place < place) &&
            !narrative::contains(holders, copy.mark.node))
            holders.push_back(copy.mark.node);
    return holders;
}

RecordStory tell_records(const Explainable& what, const std::vector<RecordId>& records,
                         std::string_view language) {
    const narrative::Slice slice = slice_of(what, records, language);
    RecordStory story{.partitions = slice.partitions,
                      .nodes = slice.nodes,
                      .until = slice.until,
                      .sentences = slice.steps};
    for (const narrative::Fate& fate : slice.trail.fates)
        story.records.push_back({.id = fate.id, .label = fate.label, .partition = fate.partition});
    for (const narrative::Touch& touch : slice.trail.touches) {
        const Mark mark = mark_at(what.reader, touch.place);
        add_record_event(story.records[touch.record], mark, touch.offset,
                         what.reader.at(touch.place).payload);
    }
    for (const Sentence& step : slice.steps) {
        if (step.events.empty()) continue;
        const Mark mark = mark_at(what.reader, what.reader.lower_bound(step.events.back()));
        const trace::Payload& event = what.reader.at(mark.place).payload;
        add_story_event(story, mark, event);
        if (const auto* reset = std::get_if<trace::PositionReset>(&event))
            story.resets.push_back({mark, reset->partition, reset->to,
                                    std::string(what.reader.names().text(reset->policy)),
                                    reset->from < core::Offset{0}});
    }
    return story;
}

std::string Wording::partition(trace::Partition partition) const {
    return words_of(*this).partition(partition);
}
std::string Wording::topic_partition(trace::Partition partition) const {
    return words_of(*this).topic_partition(partition);
}
std::string Wording::broker(core::BrokerId broker) const { return words_of(*this).broker(broker); }
std::int32_t Wording::min_isr(trace::Partition partition) const {
    return words_of(*this).min_isr(partition);
}
std::string Wording::brokers(const trace::BrokerList& list) const {
    return words_of(*this).brokers(list);
}
std::string Wording::list(const std::vector<std::string>& items) const {
    return words_of(*this).list(items);
}
std::string Wording::offsets(const std::vector<core::Offset>& offsets) const {
    return words_of(*this).offsets(offsets);
}
std::string Wording::fault(std::int32_t number) const { return words_of(*this).fault(number); }
std::string Wording::target_of(std::int32_t fault) const {
    return words_of(*this).target(scenario.fault(fault) ? &scenario.fault(fault)->action : nullptr);
}
std::string Wording::messages_of(std::int32_t fault) const { return target_of(fault); }
std::string Wording::group_of(trace::Name client) const { return words_of(*this).group_of(client); }
std::string Wording::setting(std::string_view client, std::string_view key,
                             std::string_view otherwise) const {
    return words_of(*this).setting(client, key, otherwise);
}

std::vector<Sentence> reasons(const Finding& finding, const Wording&) {
    std::vector<Sentence> decisive = finding.story.sentences;
    std::erase_if(decisive, [](const Sentence& step) { return !step.on_chain; });
    return decisive;
}

std::vector<FailedSends> failed_sends(TraceReader& reader) {
    const scenario::Scenario unknown;
    std::vector<FailedSends> groups;
    using Kind = FailedSends::Kind;
    for (const narrative::FailureGroup& group :
         narrative::survey_trace(reader, {reader.names(), unknown, "en"}).failures)
        groups.push_back({group.example, group.error,
                          group.in_send   ? Kind::refused
                          : group.unknown ? Kind::unknown
                                          : Kind::failed,
                          group.count, mark_at(reader, group.first)});
    return groups;
}

std::vector<Sentence> reasons(const Explainable& what, const FailedSends& failed,
                              const RecordStory&, const Wording& words) {
    std::vector<Sentence> why;
    for (const narrative::Fact& fact : slice_of(what, {failed.record}, words.language).facts)
        why.push_back(
            {.text = words_of(words).sentence(fact.statement.text), .events = fact.events});
    return why;
}

std::vector<Sentence> vacuous_faults(const Explainable& what, const Wording& words) {
    return narrative::explain_vacuous_faults(what, words_of(words));
}

Tried try_remedies(const Explainable& what, const Finding& finding, const Wording& words) {
    Explanation told = explanation_of(what, finding.row.name, words);
    const auto fixes = std::ranges::count(told.tried, "prevents", &ChangeTrial::result);
    told.prevention.resize(std::min(static_cast<std::size_t>(fixes), told.prevention.size()));
    return {told.prevention, std::ssize(told.tried)};
}

std::vector<Sentence> preventions(const Explainable& what, const Finding& finding,
                                  const Wording& words) {
    Explanation told = explanation_of(what, finding.row.name, words);
    // The last sentence of "Why" says what the configuration guarantees.
    if (!told.why.empty()) told.prevention.insert(told.prevention.begin(), told.why.back());
    return told.prevention;
}

std::vector<LogLine> kafka_log_lines(const Explainable& what, const RecordStory& story,
                                     const Wording& words) {
    std::vector<RecordId> records;
    records.reserve(story.records.size());
    for (const RecordFacts& facts : story.records) records.push_back(facts.id);
    return narrative::log_lines(what.reader, slice_of(what, records, words.language),
                                words_of(words));
}

std::vector<MetricMove> kafka_metrics(const Explainable& what) {
    return narrative::metric_moves(what);
}

}  // namespace brokerscope::sim
