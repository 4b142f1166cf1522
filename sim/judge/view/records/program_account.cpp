#include "sim/judge/view/records/program_account.h"

#include "core/base/printable.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

namespace brokerscope::sim {

namespace {

// Each value is some numbers and then a text, with a space after each number.
constexpr std::string_view account_counts_key = "program.counts";
constexpr std::string_view account_record_key = "program.record";
constexpr std::string_view account_step_key = "program.step";
constexpr std::array<std::pair<std::string_view, std::string ProgramAccount::*>, 6> account_texts{{
    {"program.command", &ProgramAccount::program},
    {"program.result", &ProgramAccount::result},
    {"program.headline", &ProgramAccount::headline},
    {"program.cause", &ProgramAccount::cause},
    {"program.fix", &ProgramAccount::fix},
    {"program.partition", &ProgramAccount::partition},
}};

/// 0 if there is none, or if it is so large that a sum could overflow.
std::int64_t next_number(std::string_view& text) {
    constexpr std::int64_t largest = INT64_MAX / 8;
    std::int64_t number = 0;
    const char* end = std::from_chars(text.data(), text.data() + text.size(), number).ptr;
    text.remove_prefix(std::min(static_cast<std::size_t>(end - text.data()) + 1, text.size()));
    return number < -1 || number > largest ? 0 : number;
}

}  // namespace

core::Instant ProgramAccount::moment() const {
    core::Instant latest = steps.empty() ? core::Instant{} : steps.back().time;
    bool has_ended = false;
    for (const Step& step : steps) {
        if (step.text.empty()) continue;
        if (step.kind == Step::Kind::fault) has_ended = false;
        if (step.kind == Step::Kind::fault || step.kind == Step::Kind::end ||
            (step.kind == Step::Kind::commit && !has_ended))
            latest = step.time;
        has_ended |= step.kind == Step::Kind::end;
    }
    return latest;
}

void add_program_account(const ProgramAccount& account, TraceHeader& header) {
    header.more.emplace_back(account_counts_key,
                             fmt::format("{} {} {} {} {} ", account.once, account.repeated,
                                         account.lost, account.waiting, account.harmed));
    for (const auto& [key, text] : account_texts) header.more.emplace_back(key, account.*text);
    for (const ProgramAccount::Record& one : account.records)
        header.more.emplace_back(account_record_key,
                                 fmt::format("{} {} {}", one.offset, one.copies, one.name));
    for (const ProgramAccount::Step& one : account.steps)
        header.more.emplace_back(
            account_step_key, fmt::format("{} {} {} {}", std::to_underlying(one.kind), one.time.ns,
                                          one.offset, one.text));
}

std::optional<ProgramAccount> read_program_account(const TraceHeader& header) {
    using Kind = ProgramAccount::Step::Kind;
    ProgramAccount account;
    bool has_counts = false;
    for (const auto& [key, value] : header.more) {
        std::string_view rest = value;
        for (const auto& [known, text] : account_texts)
            if (key == known) account.*text = core::printable(value);
        if (key == account_counts_key) {
            has_counts = true;
            for (auto* count : {&account.once, &account.repeated, &account.lost, &account.waiting})
                *count = next_number(rest);
            account.harmed = static_cast<std::size_t>(next_number(rest));
        } else if (key == account_record_key) {
            ProgramAccount::Record& one = account.records.emplace_back();
            one.offset = next_number(rest);
            one.copies = next_number(rest);
            one.name = core::printable(rest);
        } else if (key == account_step_key) {
            ProgramAccount::Step& one = account.steps.emplace_back();
            const std::int64_t kind = next_number(rest);
            if (kind > 0 && kind <= std::to_underlying(Kind::start))
                one.kind = static_cast<Kind>(kind);
            one.time = core::Instant{next_number(rest)};
            one.offset = next_number(rest);
            one.text = core::printable(rest);
        }
    }
    if (account.harmed >= account.records.size()) account.records.clear();
    return has_counts ? std::optional(std::move(account)) : std::nullopt;
}

}  // namespace brokerscope::sim
