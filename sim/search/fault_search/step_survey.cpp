#include "sim/search/fault_search/step_survey.h"

#include <fmt/format.h>

#include <iomanip>
#include <utility>

namespace brokerscope::sim {

StepPlace place_of(const StepOccurrence& occurrence, const StepContext& context) {
    const scenario::Client* client = context.scenario.client(context.names.text(occurrence.client));
    const scenario::Topic* topic = context.scenario.topic(context.names.text(occurrence.topic));
    return {occurrence.step, topic != nullptr ? topic->name : "",
            client != nullptr ? client->family : ""};
}

void count_step(const StepOccurrence& occurrence, const std::vector<FaultKind>& kinds,
                const StepContext& context, StepSurvey& survey) {
    PlaceCounts& counts = survey[place_of(occurrence, context)];
    counts.fitting.resize(kinds.size());
    counts.faults.resize(kinds.size());
    bool has_fault = false;
    for (std::size_t kind = 0; kind < kinds.size(); ++kind) {
        const std::int64_t faults = std::ssize(picks_at(occurrence, kinds[kind], context));
        counts.fitting[kind] += faults > 0 ? 1 : 0;
        counts.faults[kind] += faults;
        has_fault = has_fault || (faults > 0 && !kinds[kind].needs_sequel());
    }
    if (has_fault) ++counts.steps;
}

std::string to_words(const StepSurvey& survey) {
    std::string text = std::to_string(survey.size());
    for (const auto& [place, counts] : survey) {
        text += fmt::format(R"( {} "{}" "{}" {})", std::to_underlying(place.step), place.topic,
                            place.client, counts.steps);
        for (std::size_t kind = 0; kind < counts.faults.size(); ++kind)
            text += fmt::format(" {} {}", counts.fitting[kind], counts.faults[kind]);
    }
    return text;
}

StepSurvey read_survey(std::istream& words, std::size_t kinds) {
    StepSurvey survey;
    std::size_t size = 0;
    for (words >> size; size > 0; --size) {
        int step = 0;
        StepPlace place;
        PlaceCounts counts;
        words >> step >> std::quoted(place.topic) >> std::quoted(place.client) >> counts.steps;
        place.step = static_cast<ProtocolStep>(step);
        for (std::size_t kind = 0; kind < kinds; ++kind)
            words >> counts.fitting.emplace_back() >> counts.faults.emplace_back();
        survey.emplace(std::move(place), std::move(counts));
    }
    return survey;
}

}  // namespace brokerscope::sim
