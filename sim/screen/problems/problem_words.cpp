#include "sim/screen/problems/problem_words.h"

#include "sim/judge/view/records/program_account.h"
#include "sim/language/speech.h"
#include "sim/picture/scene/partition_nodes.h"
#include "sim/picture/scene/record_label.h"
#include "sim/tell/report/check_words.h"

#include <cctype>

namespace brokerscope::sim {

std::string title_of(const ListedProblem& problem) {
    const Speech say(problem.question.language);
    if (problem.question.check == "vacuous") return say("A fault had no effect");
    if (problem.count == 0) return problem.example;
    return violations_text(problem.question.check, problem.count, say.language());
}

bool can_be_rerun(const ListedProblem& problem) {
    return problem.question.check != crash_test_check;
}

std::string as_on_cards(std::string text, const scenario::Scenario& scenario,
                        std::string_view topic) {
    const scene::RecordLabels labels(scenario, topic);
    const auto is_in_name = [](char c) {
        return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_' || c == '.';
    };
    for (const scenario::Client& client : scenario.clients) {
        // With several producers, the whole name says more than a card's initial. With a topic of
        // the same name, `orders/2` may be a partition.
        if (!client.producer || labels.of(client.id, 1) != "1" ||
            scenario.topic(client.id) != nullptr ||
            (!topic.empty() && !scene::uses_topic(client, topic)))
            continue;
        const std::string prefix = client.id + "/";
        for (std::size_t at = 0; (at = text.find(prefix, at)) != std::string::npos; ++at)
            if (at == 0 || !is_in_name(text[at - 1])) text.replace(at, prefix.size(), "#");
    }
    return text;
}

}  // namespace brokerscope::sim
