#include "sim/experiment/explain/steps.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

namespace brokerscope::sim::narrative {

namespace {

/// A step that occurs this often is shown only the first and the last time.
constexpr std::size_t repeats_max = 4;
constexpr std::size_t surroundings_max = 24;

bool is_surrounding(const Step& step) { return step.record == SIZE_MAX && !step.decisive; }

void trim(std::vector<Step>& steps, Place from, Place until) {
    for (const Step& step : steps) {
        if (!is_surrounding(step)) until = std::max(until, step.place);
        if (step.record != SIZE_MAX) from = std::min(from, step.place);
    }
    // Every needed fault appears, even if it fired after the last step of the records.
    std::set<std::string> needed;
    for (const Step& step : steps) {
        if (!step.needed) continue;
        from = std::min(from, step.place);
        if (needed.insert(step.variety).second) until = std::max(until, step.place);
    }
    Place lasting = no_place;
    for (const Step& step : steps)
        if (step.lasting && step.place < from) lasting = step.place;
    std::erase_if(steps, [&](const Step& step) {
        return is_surrounding(step) && step.place != lasting &&
               (step.place < from || step.place > until);
    });
}

std::vector<bool> without_repeats(const std::vector<Step>& steps) {
    std::map<std::tuple<Message, trace::Name, std::size_t, std::string_view>,
             std::vector<std::size_t>>
        alike;
    for (std::size_t i = 0; i < steps.size(); ++i)
        alike[{steps[i].message, steps[i].node, steps[i].record, steps[i].variety}].push_back(i);
    std::vector<bool> kept(steps.size(), true);
    for (const auto& [kind, all] : alike)
        for (std::size_t i = 1; all.size() >= repeats_max && i + 1 < all.size(); ++i)
            kept[all[i]] = steps[all[i]].decisive;
    return kept;
}

/// Keeps the surroundings that are closest to a decisive step.
void limit_surroundings(const std::vector<Step>& steps, std::vector<bool>& kept) {
    std::vector<std::size_t> anchors;
    for (std::size_t i = 0; i < steps.size(); ++i)
        if (steps[i].decisive || i + 1 == steps.size()) anchors.push_back(i);
    std::vector<std::tuple<bool, std::size_t, std::size_t>> ranked;
    for (std::size_t i = 0; i < steps.size(); ++i)
        if (kept[i] && is_surrounding(steps[i]))
            ranked.emplace_back(!steps[i].needed, *std::ranges::lower_bound(anchors, i) - i, i);
    std::ranges::sort(ranked);
    for (std::size_t i = surroundings_max; i < ranked.size(); ++i)
        kept[std::get<2>(ranked[i])] = false;
}

}  // namespace

std::vector<Step> condense(std::vector<Step> steps, Place from, Place until, const Words& words) {
    std::ranges::stable_sort(steps, {}, &Step::place);
    // An event that concerns several records, or several log directories, is told once.
    const auto repeats = std::ranges::unique(steps, [](const Step& left, const Step& right) {
        const bool is_echo = left.sentence.time == right.sentence.time && !right.decisive;
        return (left.place == right.place || is_echo) && left.sentence.text == right.sentence.text;
    });
    steps.erase(repeats.begin(), repeats.end());
    trim(steps, from, until);
    std::vector<bool> kept = without_repeats(steps);
    limit_surroundings(steps, kept);
    std::vector<Step> story;
    std::set<std::string> injected;
    for (std::size_t i = 0; i < steps.size();) {
        if (steps[i].message == Message::step_fault && kept[i]) injected.insert(steps[i].variety);
        if (steps[i].message == Message::step_fault_ended && !injected.contains(steps[i].variety)) {
            ++i;
            continue;
        }
        std::size_t end = i;
        while (end < steps.size() && !kept[end]) ++end;
        if (end - i < 2) {
            Step& step = story.emplace_back(std::move(steps[i++]));
            step.sentence.text = words.sentence(step.sentence.text);
            step.sentence.on_chain = step.decisive || step.needed;
            continue;
        }
        const core::Duration span = steps[end - 1].sentence.time.value_or(core::Instant{}) -
                                    steps[i].sentence.time.value_or(core::Instant{});
        story.push_back(
            {.place = steps[i].place,
             .sentence = {.text = words.say(Message::step_omitted,
                                            {{"count", static_cast<std::int64_t>(end - i)},
                                             {"span", duration_text(span)}})}});
        i = end;
    }
    return story;
}

}  // namespace brokerscope::sim::narrative
