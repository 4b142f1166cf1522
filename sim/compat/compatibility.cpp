// `Wording` and explanation_parts.h of release 0.1.0, as wrappers around today's explanations.

#include "sim/compat/explanation_parts.h"
#include "sim/compat/story_facts.h"
#include "sim/experiment/explain/experiments.h"
#include "sim/experiment/explain/kafka_view.h"
#include "sim/experiment/explain/vacuous_faults.h"

namespace brokerscope::sim {

namespace {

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

}  // namespace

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
