#include "sim/lessons/model/challenge_words.h"

#include "sim/language/speech.h"
#include "sim/picture/scene/disk/disk_plan.h"
#include "sim/scenario/check_table.h"
#include "sim/tell/report/figure_words.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

namespace brokerscope::sim::lesson {

namespace {

using Relation = scenario::Comparison::Relation;
using Unit = scenario::Comparison::Unit;

constexpr std::pair<std::string_view, Translatable> act_names[] = {
    {"lose", msg("lose a message")},    {"delay", msg("delay a message")},
    {"hold", msg("hold a message")},    {"answer", msg("respond with an error")},
    {"cut", msg("cut a link")},         {"one-way", msg("cut a link in one direction")},
    {"isolate", msg("isolate a node")}, {"slow", msg("slow down a link")},
    {"crash", msg("crash a node")},     {"power-loss", msg("cut power")},
    {"pause", msg("pause a node")},     {"disk.flush", msg("flush a disk")},
    {"start", msg("start a node")},     {"shutdown", msg("shut down a node")},
    {"elect", msg("elect a leader")},   {"set", msg("change a setting")}};

/// `{}` is an effect, or a partition.
constexpr std::pair<std::string_view, Translatable> goal_names[] = {
    {"sent", msg("Sent")},
    {"acked", msg("Acknowledged")},
    {"failed", msg("Failed and reported to the application")},
    {"alarms", msg("Failures that the application saw")},
    {"polled", msg("Consumed")},
    {"processed", msg("Processed")},
    {"rebalances", msg("Rebalances")},
    {"elections", msg("Leader elections")},
    {check_name(Check::lost_acked), msg("Acknowledged but lost")},
    {check_name(Check::lost_delivery), msg("Never consumed")},
    {check_name(Check::lost_effect), msg("Records without their side effect")},
    {"lost-effect charge", msg("Customers never charged")},
    {"lost-effect {}", msg("Records without “{}”")},
    {check_name(Check::lost_unheard), msg("Dropped without notice")},
    {check_name(Check::dup_log), msg("Duplicates in the log")},
    {check_name(Check::dup_effect), msg("Duplicate side effects")},
    {"dup-effect charge", msg("Duplicate charges")},
    {"dup-effect {}", msg("Duplicate “{}” side effects")},
    {check_name(Check::order_log), msg("Swapped pairs in the log")},
    {check_name(Check::order_key), msg("Out of order within a key")},
    {check_name(Check::order_global), msg("Swapped pairs overall")},
    {check_name(Check::ghost_effect), msg("Partially completed orders")},
    {check_name(Check::aborted_read), msg("Aborted records that were read")},
    {"requests.fetch", msg("Fetch requests")},
    {"produce.latency.max", msg("Longest wait for a response")},
    {"unavailable {}", msg("Time without writes to {}")},
};

/// How a goal says that there is none of something, and that there is at least one.
struct PlainGoal {
    std::string_view name;
    Translatable none, some;
};
constexpr PlainGoal plain_goals[] = {
    {"failed", msg("no send fails"), msg("a send fails")},
    {"alarms", msg("the application sees no failure"), msg("the application sees a failure")},
    {"rebalances", msg("the group does not rebalance"), msg("the group rebalances")},
    {check_name(Check::lost_acked), msg("no acknowledged record is lost"),
     msg("an acknowledged record is lost")},
    {check_name(Check::lost_delivery), msg("every record is consumed"),
     msg("a record is never consumed")},
    {check_name(Check::lost_effect), msg("every record is processed"),
     msg("a record is never processed")},
    {check_name(Check::lost_unheard), msg("no record is dropped without notice"),
     msg("a record is dropped without notice")},
    {check_name(Check::dup_log), msg("no record is in the log twice"),
     msg("a record is in the log twice")},
    {check_name(Check::dup_effect), msg("no record is processed twice"),
     msg("a record is processed twice")},
    {check_name(Check::order_log), msg("the log stays in order"), msg("the log is out of order")},
    {check_name(Check::order_key), msg("each key stays in order"),
     msg("the records of a key are out of order")},
    {check_name(Check::order_global), msg("all records stay in order"),
     msg("a record overtakes another")},
    {check_name(Check::aborted_read), msg("no aborted record is read"),
     msg("an aborted record is read")}};

/// Nothing if it has a number that needs saying, or is about one side effect among several.
std::optional<Translatable> plain_goal(const Finding& finding, const std::vector<Finding>& goal) {
    const auto check_of = [](const Finding& one) { return one.name.substr(0, one.name.find(' ')); };
    const auto* plain = std::ranges::find(plain_goals, check_of(finding), &PlainGoal::name);
    if (plain == std::end(plain_goals) || std::ranges::count(goal, plain->name, check_of) > 1)
        return std::nullopt;
    const scenario::Comparison& wanted = finding.wanted;
    if (wanted.value == 0 && wanted.relation == Relation::more) return plain->some;
    if (wanted.value == 1 && wanted.relation == Relation::at_least) return plain->some;
    if (wanted.value == 0 && wanted.relation != Relation::at_least) return plain->none;
    return std::nullopt;
}

std::string name_of(const std::string& name, std::string_view language) {
    constexpr std::string_view unavailable = "unavailable.";
    const bool is_partition = name.starts_with(unavailable);
    const std::size_t end = is_partition ? unavailable.size() - 1 : name.find(' ');
    const std::string scope = end < name.size() ? name.substr(end + 1) : std::string();
    const std::string general = scope.empty() ? name : name.substr(0, end) + " {}";
    for (const std::string& wanted : {name, general})
        for (const auto& [goal, words] : goal_names)
            if (goal == wanted) return Speech(language)(words, scope);
    std::string figure = figure_words(name, language);
    if (figure.front() >= 'a' && figure.front() <= 'z')
        figure.front() = static_cast<char>(figure.front() - 'a' + 'A');
    return figure;
}

std::string amount(std::int64_t value, Unit unit) {
    if (unit == Unit::nanoseconds) return time_words(core::nanoseconds(value));
    if (unit == Unit::bytes) return scene::bytes_text(value);
    return fmt::format("{}{}", value, unit == Unit::percent ? " %" : "");
}

std::string wanted_words(const scenario::Comparison& wanted, std::string_view language) {
    if (wanted.value == 0 && wanted.relation != Relation::more)
        return std::string(msg("in a goal", "none").in(language));
    const auto relation = [&]() -> Translatable {
        switch (wanted.relation) {
            case Relation::equal: return msg("{}");
            case Relation::less: return msg("less than {}");
            case Relation::at_most: return msg("at most {}");
            case Relation::more: return msg("more than {}");
            case Relation::at_least: return msg("at least {}");
        }
        UNREACHABLE("a relation that is none");
    }();
    return Speech(language)(relation, amount(wanted.value, wanted.unit));
}

}  // namespace

std::string time_words(core::Duration duration) {
    constexpr std::pair<std::int64_t, std::string_view> units[] = {
        {1'000'000'000, "s"}, {1'000'000, "ms"}, {1'000, "µs"}};
    for (const auto& [size, unit] : units) {
        if (duration.ns < size) continue;
        // Three digits, never rounded up: 999.9 ms is not yet a second.
        std::int64_t cut = 1;
        while (duration.ns / cut >= 1'000) cut *= 10;
        const std::int64_t ns = duration.ns / cut * cut;
        const std::int64_t thousandths = ns % size * 1'000 / size;
        std::string text = fmt::format("{}.{:03}", ns / size, thousandths);
        text.erase(text.find_last_not_of('0') + 1);
        if (text.ends_with('.')) text.pop_back();
        return fmt::format("{} {}", text, unit);
    }
    return duration.ns == 0 ? "0 s" : fmt::format("{} ns", duration.ns);
}

std::string goal_words(const Finding& finding, std::string_view language) {
    const Translatable plain = msg("{}: {}");
    const Translatable missed = msg("{}: {}{}; goal: {}");
    const std::string name = name_of(finding.name, language);
    const std::string found = amount(finding.found, finding.wanted.unit);
    if (finding.holds) return Speech(language)(plain, name, found);
    const Translatable in_vain = msg(", unchanged by your action");
    return Speech(language)(missed, name, found,
                            finding.untouched == finding.found ? in_vain.in(language) : "",
                            wanted_words(finding.wanted, language));
}

std::string goal_sentence(const std::vector<Finding>& goal, std::string_view language,
                          const Translatable& form) {
    const Translatable part = msg("{} ({})");
    std::string parts;
    for (const Finding& finding : goal) {
        if (!parts.empty()) parts += msg("between clauses", ", ").in(language);
        if (const std::optional<Translatable> plain = plain_goal(finding, goal)) {
            parts += plain->in(language);
            continue;
        }
        std::string name = name_of(finding.name, language);
        const bool is_capitalized = name.size() > 1 && name[0] >= 'A' && name[0] <= 'Z' &&
                                    name[1] >= 'a' && language == "en";
        if (is_capitalized) name[0] = static_cast<char>(name[0] - 'A' + 'a');
        parts += Speech(language)(part, name, wanted_words(finding.wanted, language));
    }
    return Speech(language)(form, parts);
}

std::string act_words(std::string_view act, std::string_view language) {
    for (const auto& [name, words] : act_names)
        if (name == act) return std::string(words.in(language));
    return std::string(act);
}

}  // namespace brokerscope::sim::lesson
