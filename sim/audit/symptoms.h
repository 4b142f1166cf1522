#pragma once
// The failures that answer the audit's questions, and how each shows in a run's report. Internal to
// this module.

#include "sim/audit/audit.h"
#include "sim/judge/verdict/report.h"

#include <algorithm>

namespace brokerscope::sim::audit {

struct Symptom {
    Question question;
    std::string_view check;   ///< or `failed`, for sends
    std::string_view expect;  ///< makes `brokerscope run` fail on it
    bool needs_consumer;

    /// Null for `failed`.
    const CheckRow* row_in(const Report& report) const {
        const auto row = std::ranges::find(report.checks, check, &CheckRow::name);
        return row == report.checks.end() ? nullptr : &*row;
    }

    bool shows_in(const Report& report) const {
        // A processor that is fenced has failed sends too, and that is correct.
        if (question == Question::availability)
            return std::ranges::any_of(report.clients, [](const ClientRow& client) {
                return client.name == "producer" &&
                       client.counts.failed + client.counts.unknown > 0;
            });
        // Records that never reach the consumer are the subject of other questions.
        const auto is_own = [&](const CheckRow::Kind& kind) {
            return !kind.follows || question != Question::skipped;
        };
        return std::ranges::any_of(report.checks, [&](const CheckRow& row) {
            return row.name == check && row.is_asked && std::ranges::any_of(row.kinds, is_own);
        });
    }

    bool is_unjudged_in(const Report& report) const {
        const CheckRow* row = row_in(report);
        return row != nullptr && row->status == Status::not_judged;
    }
};

/// A question's first symptom is the one that settings can prevent.
inline constexpr auto symptoms = std::to_array<Symptom>({
    {Question::loss, "lost-acked", "{lost-acked: 0}", false},
    {Question::duplicates, "dup-log", "{dup-log: 0}", false},
    {Question::duplicates, "dup-effect", "{dup-effect: 0}", true},
    {Question::order, "order-log", "{order-log: 0}", false},
    {Question::order, "order-key", "{order-key: 0}", true},
    {Question::skipped, "lost-effect", "{lost-effect: 0}", true},
    {Question::availability, "failed", "{failed: 0, unknown: 0}", false},
    {Question::exactly_once, "aborted-read", "{aborted-read: 0}", true},
    {Question::exactly_once, "txn-lost", "{txn-lost: 0}", false},
    {Question::exactly_once, "torn-txn", "{torn-txn: 0}", false},
    {Question::exactly_once, "eos-loop", "{eos-loop: 0}", true},
});

/// Positions in `symptoms`.
using SymptomSet = std::vector<std::size_t>;

inline SymptomSet symptoms_of(Question question) {
    SymptomSet found;
    for (std::size_t i = 0; i < symptoms.size(); ++i)
        if (symptoms[i].question == question) found.push_back(i);
    return found;
}

}  // namespace brokerscope::sim::audit
