// `Wording` and explanation_parts.h of release 0.1.0, as wrappers around today's explanations.

#include "sim/compat/explanation_parts.h"
#include "sim/compat/story_facts.h"
#include "sim/events/batch_contents.h"
#include "sim/experiment/explain/kafka_view.h"
#include "sim/experiment/explain/narrator.h"
#include "sim/experiment/explain/vacuous_faults.h"

namespace brokerscope::sim {

namespace {

narrative::Words words_of(const Wording& wording) {
    return {wording.names, wording.scenario, wording.language};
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
    using Kind = FailedSends::Kind;
    std::vector<FailedSends> groups;
    std::map<std::pair<trace::Name, trace::BatchNumber>, BatchContents> batches;
    for (Place place = 0; place < reader.size(); ++place) {
        const narrative::Moment one = narrative::moment_at(reader, place);
        const auto add = [&](std::int64_t record, Kind kind, std::int64_t count) {
            for (FailedSends& group : groups)
                if (group.record.client == one.client && group.error == one.error &&
                    group.kind == kind)
                    group.count += std::exchange(count, 0);
            if (count > 0)
                groups.push_back({{one.client, trace::RecordNumber{record}},
                                  one.error,
                                  kind,
                                  count,
                                  mark_at(reader, place)});
        };
        if (const auto* sent = one.as<trace::RecordSent>()) {
            if (sent->index == 0) batches.erase({one.client, sent->batch});
            batches[{one.client, sent->batch}].add({sent->record.value, sent->count, sent->index});
        } else if (const auto* split = one.as<trace::BatchSplit>()) {
            batches[{one.client, split->into}] =
                batches[{one.client, split->batch}].part(split->index, split->count);
        } else if (const auto* failed = one.as<trace::BatchFailed>()) {
            add(batches[{one.client, failed->batch}].record_at(0),
                failed->outcome == trace::Outcome::unknown ? Kind::unknown : Kind::failed,
                failed->count);
        } else if (const auto* refused = one.as<trace::RecordRefused>()) {
            add(refused->record.value, Kind::refused, refused->count);
        } else if (one.is<trace::CallAnswered>() && one.error != core::ErrorCode::none) {
            add(one.get<trace::CallAnswered>().record.value, Kind::failed, 1);
        }
    }
    std::ranges::stable_sort(groups, std::greater{}, &FailedSends::count);
    return groups;
}

std::vector<Sentence> reasons(const Explainable& what, const FailedSends& failed,
                              const RecordStory&, const Wording& words) {
    return explain(what, {.record = to_string(failed.record, words.names),
                          .language = std::string(words.language),
                          .is_brief = true})
        .value_or(Explanation{})
        .why;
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
    narrative::Slice slice{
        .nodes = story.nodes, .partitions = story.partitions, .until = story.until};
    for (const RecordFacts& facts : story.records)
        for (const Place place : what.graph.index().life_of(facts.id)) slice.lives.insert(place);
    return narrative::log_lines(what.reader, slice, words_of(words));
}

std::vector<MetricMove> kafka_metrics(const Explainable& what) {
    return narrative::metric_moves(what);
}

}  // namespace brokerscope::sim
