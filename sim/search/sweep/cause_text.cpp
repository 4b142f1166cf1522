#include "sim/search/sweep/cause_text.h"

#include "core/base/printable.h"
#include "core/base/shell_word.h"
#include "sim/language/plural.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <ranges>
#include <tuple>

namespace brokerscope::sim {

namespace {

constexpr std::string_view cause_indent = "     ";

std::string command_for(const ScenarioTally& tally, const FoundCause& found) {
    constexpr std::string_view run = "brokerscope run ";
    std::string command = found.finding.saved.empty()
                              ? tally.replay_of(found.finding.seeds.front())
                              : std::string(run) + core::shell_word(found.finding.saved);
    // A run that crashed or did not finish has nothing that `explain` could tell.
    if (const std::size_t at = command.rfind(run); at != command.npos && !found.cause.id.empty())
        command.replace(at, run.size(), "brokerscope explain ");
    return command;
}

}  // namespace

std::string describe_cause(const ScenarioTally& tally, const FoundCause& found,
                           std::string_view aside) {
    const bool is_known = !found.cause.id.empty();
    const std::string& headline = is_known ? found.cause.headline : found.what;
    const std::string& reason = is_known ? found.cause.reason : found.finding.example;
    std::string text = fmt::format("{}{}\n", core::printable(headline), aside);
    if (!reason.empty() && reason != headline)
        text += fmt::format("{}{}\n", cause_indent, core::printable(reason));
    return text + fmt::format("{}{}\n", cause_indent, core::printable(command_for(tally, found)));
}

std::string describe_causes(const ScenarioTally& tally, const Speech& say) {
    std::vector<const FoundCause*> list;
    list.reserve(tally.causes.size());
    for (const FoundCause& found : std::views::values(tally.causes)) list.push_back(&found);
    std::ranges::stable_sort(list, std::greater{}, [](const FoundCause* one) {
        return std::tie(one->finding.fate, one->finding.runs);
    });
    std::string text;
    for (std::size_t i = 0; i < list.size(); ++i) {
        const std::string runs = with_count(say, msgs(" ({n} run)", " ({n} runs)"),
                                            static_cast<std::int64_t>(list[i]->finding.runs));
        text += fmt::format("\n{:>3}. {}", i + 1, describe_cause(tally, *list[i], runs));
    }
    return text.empty() ? text : text + '\n';
}

}  // namespace brokerscope::sim
