#include "sim/picture/scene/sentences/harm_words.h"

#include "core/base/assert.h"
#include "sim/language/speech.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <utility>

namespace brokerscope::sim::scene {

namespace {

struct KindWords {
    Harm::Kind kind;
    std::int64_t HarmCounts::* count;
    Translatable words;  ///< `{s}` marks a plural
    bool is_minor = false;
};

constexpr auto kind_words = std::to_array<KindWords>({
    {Harm::Kind::withdrawn, &HarmCounts::withdrawn, msg("withdrawn")},
    {Harm::Kind::dropped, &HarmCounts::dropped, msg("dropped")},
    {Harm::Kind::outdated, &HarmCounts::outdated, msg("outdated key{s}")},
    {Harm::Kind::removed, &HarmCounts::removed, msg("removed unread"), true},
    {Harm::Kind::bypassed, &HarmCounts::bypassed, msg("skipped on purpose"), true},
});

struct CheckWords {
    Check check;
    Translatable words;
    bool is_minor = false;
};

constexpr auto check_words = std::to_array<CheckWords>({
    {Check::torn_txn, msg("torn transaction{s}")},
    {Check::txn_lost, msg("lost transaction{s}")},
    {Check::hung_txn, msg("hanging transaction{s}")},
    {Check::eos_loop, msg("wrong result{s}")},
    {Check::ghost_effect, msg("row mismatch{es}")},
    {Check::phantom, msg("in the wrong log")},
    {Check::divergent, msg("divergent offset{s}")},
    {Check::read_cycle, msg("read cycle{s}")},
    {Check::aborted_read, msg("aborted read{s}"), true},
    {Check::failed_but_visible, msg("failed but written"), true},
    {Check::lost_unheard, msg("unreported failure{s}"), true},
    {Check::unseen, msg("unread"), true},
    {Check::inconsistent_offset, msg("reused offset{s}"), true},
    {Check::dup_delivery, msg("redelivered"), true},
    {Check::dirty_read, msg("uncommitted read{s}"), true},
    {Check::commit_ahead, msg("early commit{s}"), true},
    {Check::commit_regress, msg("backward commit{s}"), true},
    {Check::poll_skip, msg("skipped by a poll"), true},
    {Check::nonmonotonic_poll, msg("backward poll{s}"), true},
    {Check::write_cycle, msg("write cycle{s}"), true},
});

std::string for_count(Translatable words, std::int64_t count, std::string_view language) {
    return Speech(language)(words, {{"s", count == 1 ? "" : "s"}, {"es", count == 1 ? "" : "es"}});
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
