#include "sim/picture/scene/sentences/harm_words.h"

#include "core/base/assert.h"
#include "sim/language/plural.h"
#include "sim/language/speech.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <utility>
#include <variant>

namespace brokerscope::sim::scene {

namespace {

/// A participle, which needs no plural, or a noun.
using HarmWords = std::variant<Translatable, PluralMessage>;

struct KindWords {
    Harm::Kind kind;
    std::int64_t HarmCounts::* count;
    HarmWords words;
    bool is_minor = false;
};

constexpr auto kind_words = std::to_array<KindWords>({
    {Harm::Kind::withdrawn, &HarmCounts::withdrawn, msg("withdrawn")},
    {Harm::Kind::dropped, &HarmCounts::dropped, msg("dropped")},
    {Harm::Kind::outdated, &HarmCounts::outdated, msgs("outdated key", "outdated keys")},
    {Harm::Kind::removed, &HarmCounts::removed, msg("removed unread"), true},
    {Harm::Kind::bypassed, &HarmCounts::bypassed, msg("skipped on purpose"), true},
});

struct CheckWords {
    Check check;
    HarmWords words;
    bool is_minor = false;
};

constexpr auto check_words = std::to_array<CheckWords>({
    {Check::torn_txn, msgs("torn transaction", "torn transactions")},
    {Check::txn_lost, msgs("lost transaction", "lost transactions")},
    {Check::hung_txn, msgs("hanging transaction", "hanging transactions")},
    {Check::eos_loop, msgs("wrong result", "wrong results")},
    {Check::ghost_effect, msgs("row mismatch", "row mismatches")},
    {Check::phantom, msg("in the wrong log")},
    {Check::divergent, msgs("divergent offset", "divergent offsets")},
    {Check::read_cycle, msgs("read cycle", "read cycles")},
    {Check::aborted_read, msgs("aborted read", "aborted reads"), true},
    {Check::failed_but_visible, msg("failed but written"), true},
    {Check::lost_unheard, msgs("unreported failure", "unreported failures"), true},
    {Check::unseen, msg("unread"), true},
    {Check::inconsistent_offset, msgs("reused offset", "reused offsets"), true},
    {Check::dup_delivery, msg("redelivered"), true},
    {Check::dirty_read, msgs("uncommitted read", "uncommitted reads"), true},
    {Check::commit_ahead, msgs("early commit", "early commits"), true},
    {Check::commit_regress, msgs("backward commit", "backward commits"), true},
    {Check::poll_skip, msg("skipped by a poll"), true},
    {Check::nonmonotonic_poll, msgs("backward poll", "backward polls"), true},
    {Check::write_cycle, msgs("write cycle", "write cycles"), true},
});

std::string for_count(const HarmWords& words, std::int64_t count, std::string_view language) {
    const auto* noun = std::get_if<PluralMessage>(&words);
    return noun != nullptr ? with_count(Speech(language), *noun, count)
                           : std::string(std::get<Translatable>(words).in(language));
}

}  // namespace

std::string harm_name(const Harm& harm, std::string_view language) {
    if (const auto row = std::ranges::find(std::span(kind_words), harm.kind, &KindWords::kind);
        row != std::span(kind_words).end())
        return for_count(row->words, 1, language);
    const auto row = std::ranges::find(std::span(check_words), harm.check, &CheckWords::check);
    ASSERT(harm.kind == Harm::Kind::finding && row != std::span(check_words).end(),
           "a harm without words");
    return for_count(row->words, 1, language);
}

bool is_minor_finding(const Harm& harm) {
    return harm.kind == Harm::Kind::finding &&
           std::ranges::any_of(check_words, [&](const CheckWords& row) {
               return row.check == harm.check && row.is_minor;
           });
}

std::string harm_id(Harm::Kind kind, Check check) {
    if (kind == Harm::Kind::finding) return std::string(check_name(check));
    std::string id = harm_name({.kind = kind}, "en");
    std::ranges::replace(id, ' ', '-');
    return id;
}

std::vector<OtherHarm> other_harms(const HarmCounts& counts, std::string_view language) {
    std::vector<OtherHarm> all;
    const auto add = [&](std::int64_t count, const auto& row, Harm::Kind kind, Check check) {
        if (count > 0)
            all.push_back({fmt::format("{} {}", count, for_count(row.words, count, language)),
                           row.is_minor, harm_id(kind, check)});
    };
    for (const KindWords& row : kind_words) add(counts.*row.count, row, row.kind, {});
    for (const CheckWords& row : check_words)
        add(counts.findings[std::to_underlying(row.check)], row, Harm::Kind::finding, row.check);
    std::ranges::stable_sort(all, {}, &OtherHarm::is_minor);
    return all;
}

}  // namespace brokerscope::sim::scene
