#include "sim/pages/problems_json.h"

#include "sim/picture/scene/timeline/timeline.h"
#include "sim/screen/problems/problem_words.h"

namespace brokerscope::sim::web {

namespace {

Json details_json(const Problems& problems, const ListedProblem& problem) {
    Json records = Json::array();
    for (const std::string& record : problems.harmed_records())
        records.push_back({{"record", record}, {"label", problems.label_of(record)}});
    Json details{{"headline", problems.headline()},
                 {"check", problem.question.check},
                 {"records", std::move(records)}};
    const Diagnosis* diagnosis = problems.diagnosis();
    if (diagnosis == nullptr) return details;
    Json steps = Json::array();
    for (const PlainAnswer::Step& step : diagnosis->steps)
        steps.push_back({{"event", step.event.value},
                         {"time", scene::clock_text(step.time)},
                         {"text", step.text}});
    details["diagnosis"] = {{"cause", diagnosis->cause},
                            {"steps", std::move(steps)},
                            {"advice", diagnosis->advice},
                            {"tested", diagnosis->result},
                            {"caveats", diagnosis->caveats}};
    return details;
}

}  // namespace

Json problems_json(const Problems& problems, std::string_view language) {
    Json titles = Json::array();
    for (const ListedProblem& problem : problems.list()) titles.push_back(title_of(problem));
    Json all{{"titles", std::move(titles)}, {"account", problems.account(language)}};
    if (const std::optional<std::size_t> chosen = problems.chosen()) {
        all["chosen"] = *chosen;
        all["details"] = details_json(problems, problems.list()[*chosen]);
    }
    return all;
}

}  // namespace brokerscope::sim::web
