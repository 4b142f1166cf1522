// Why something is guaranteed or not, as a phrase .

#include "sim/tell/report/report_text.h"

#include "sim/language/speech.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// `broker-2 and broker-3 crashed, broker-1 lost power`.
std::string failures_text(const std::vector<Promise::Failure>& failures, const Speech& say) {
    constexpr Translatable verbs[] = {msg("crashed"), msg("lost power"), msg("lost all data"),
                                      msg("lost a log directory"), msg("had corrupted data")};
    std::string text;
    for (auto first = failures.begin(); first != failures.end();) {
        const auto end = std::find_if(first, failures.end(), [&](const Promise::Failure& next) {
            return next.kind != first->kind;
        });
        if (!text.empty()) text += say("; ");
        for (auto failure = first; failure != end; ++failure) {
            if (failure != first)
                text += say(failure + 1 == end ? msg("between nodes", " and ") : msg(", "));
            text += failure->node;
        }
        text += fmt::format(" {}", say(verbs[static_cast<std::size_t>(first->kind)]));
        first = end;
    }
    return text;
}

}  // namespace

std::string in_words(const Promise& promise, std::string_view language) {
    const Speech say(language);
    std::string text(Translatable({}, promise.because).in(language));
    std::string details = promise.subject;
    if (!details.empty() && !promise.failures.empty()) details += say(": ");
    details += failures_text(promise.failures, say);
    return details.empty() ? text : say("{} ({})", text, details);
}

}  // namespace brokerscope::sim
