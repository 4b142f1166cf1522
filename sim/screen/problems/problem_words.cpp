#include "sim/screen/problems/problem_words.h"

#include "sim/judge/view/records/program_account.h"
#include "sim/language/plural.h"
#include "sim/picture/scene/harm_marks.h"
#include "sim/picture/scene/partition_nodes.h"
#include "sim/picture/scene/record_label.h"
#include "sim/tell/report/account_text.h"
#include "sim/tell/report/check_words.h"

#include <cctype>

namespace brokerscope::sim {

std::string title_of(const ListedProblem& problem) {
    const Speech say(problem.question.language);
    if (problem.question.check == "vacuous") return say("A fault had no effect");
    const std::string& check = problem.question.check;
    const std::int64_t records = problem.records_harmed;
    if (problem.count == 0 && records == 0) return problem.example;
    if (check == "failed")
        return with_count(say, msgs("{n} record failed", "{n} records failed"), records);
    if (check == "unread")
        return with_count(say, msgs("{n} record removed unread", "{n} records removed unread"),
                          records);
    if (records == 0) return violations_text(check, problem.count, say.language());
    if (check == "lost-acked" && !problem.has_acks)
        return with_count(say, msgs("{n} sent record lost", "{n} sent records lost"), records);
    if (check == "dup-effect" && problem.copies_max > 0)
        return with_count(
            say,
            problem.copies_max == 2
                ? msgs("{n} record {done} twice", "{n} records {done} twice")
                : msgs("{n} record {done} more than once", "{n} records {done} more than once"),
            records, {{"done", effect_verb(problem.effect, Tense::past, say.language())}});
    if (check == "order-log")
        return with_count(
            say, msgs("{n} record out of order in the log", "{n} records out of order in the log"),
            records);
    if (check == "order-global")
        return with_count(
            say, msgs("{n} record processed out of order", "{n} records processed out of order"),
            records);
    if (check == "dup-log" && records != problem.count)
        return with_count(
            say,
            msgs("{n} record in the log several times", "{n} records in the log several times"),
            records);
    return violations_text(check, records, say.language());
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
        // With a topic of the same name, `orders/2` may be a partition.
        if (!client.producer || scenario.topic(client.id) != nullptr ||
            (!topic.empty() && !scene::uses_topic(client, topic)))
            continue;
        std::string on_card = scene::numbered(labels.of(client.id, 1));
        on_card.pop_back();
        const std::string prefix = client.id + "/";
        for (std::size_t at = 0; (at = text.find(prefix, at)) != std::string::npos; ++at)
            if (at == 0 || !is_in_name(text[at - 1])) text.replace(at, prefix.size(), on_card);
    }
    return text;
}

}  // namespace brokerscope::sim
