#include "sim/picture/stage/scoreboard.h"

#include "sim/picture/scene/drawing/text_metrics.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::stage {

namespace {

struct ScoreTerm {
    std::string id;
    std::string number;
    std::string name;
    std::optional<HarmSign> sign = {};  ///< nothing: it is no harm
    std::string_view before = {};       ///< `=` or `+`; empty outside the equation

    bool is_zero() const { return number == "0"; }
};

ScoreTerm term_of(const Marks& pad, const Scores& scores, Score score) {
    ScoreTerm term{std::string(score_ids[std::to_underlying(score)]), fmt::to_string(scores[score]),
                   score == Score::processed && !scores.has_readers
                       ? pad.say("written")
                       : std::string(title_of(score).in(pad.language))};
    if (score > Score::sent && score <= Score::skipped)
        term.before = score == Score::processed ? "=" : "+";
    if (term.is_zero()) return term;
    if (score == Score::lost || score == Score::failed) term.sign = HarmSign::lost;
    if (score == Score::duplicated) term.sign = HarmSign::duplicate;
    if (score == Score::out_of_order) term.sign = HarmSign::out_of_order;
    return term;
}

std::vector<ScoreTerm> equation_of(const Marks& pad, const Scores& scores) {
    std::vector<ScoreTerm> terms;
    for (const Score score : {Score::sent, Score::processed, Score::waiting, Score::failed,
                              Score::lost, Score::removed, Score::skipped})
        if (score <= Score::lost || scores[score] > 0) terms.push_back(term_of(pad, scores, score));
    return terms;
}

ScoreTerm term_of(const scene::OtherHarm& other) {
    const std::size_t space = other.text.find(' ');
    const bool has_count = other.text.find_first_not_of("0123456789") == space;
    return {other.id, has_count ? other.text.substr(0, space) : "",
            has_count ? other.text.substr(space + 1) : other.text,
            other.is_minor ? std::nullopt : std::optional(HarmSign::other)};
}

double least_width(const Marks& pad, const ScoreTerm& term) {
    return std::max({term.sign || term.before.empty() ? 52.0 : 40.0,
                     text_width(term.number, pad.bold(20)) + (term.sign ? 28 : 14),
                     text_width(term.name, pad.bold(14)) + (term.sign ? 8 : 2)});
}

double least_width(const Marks& pad, const std::vector<ScoreTerm>& terms) {
    double width = 0;
    for (const ScoreTerm& term : terms) width += least_width(pad, term);
    return width;
}

void draw_term(Marks& pad, Rect rect, const ScoreTerm& term) {
    const bool is_one_line = rect.height < scoreboard_height;
    const std::string number = is_one_line ? term.number + " " + term.name : term.number;
    pad.sketch.begin(EntityKind::button, "button:score:" + term.id, rect, term.name, term.number);
    TextStyle large = term.is_zero() ? pad.quiet() : term.sign ? pad.harmful() : pad.bold();
    large.size = is_one_line ? 15 : 26;
    const double lead = term.sign ? 21 : 0;
    while (large.size > 14 && text_width(number, large) + lead > rect.width - (term.sign ? 6 : 14))
        large.size -= 1;
    const double width = text_width(number, large);
    const Point at{rect.centre().x - (width + lead) / 2,
                   is_one_line ? rect.centre().y : rect.y + 19};
    if (term.sign) {
        pad.sketch.box(rect, 10, {pad.theme.harm_tint}, {pad.theme.harm, 2});
        scene::draw_harm_sign(pad.sketch, {at.x + 9, at.y}, 9, *term.sign, pad.theme);
    }
    pad.sketch.text({at.x + lead, at.y - 15, width + 2, 30}, number, large);
    if (!is_one_line)
        pad.sketch.text({rect.x, rect.y + 34, rect.width, 18}, term.name,
                        term.sign ? pad.harmful(14, Align::centre) : pad.quiet(14, Align::centre));
    pad.sketch.end();
}

double draw_terms(Marks& pad, Rect area, const std::vector<ScoreTerm>& terms) {
    const auto count = static_cast<double>(terms.size());
    const double least = least_width(pad, terms);
    const double spare = std::clamp((area.width - least) / count, 0.0, 32.0);
    const double gap = std::min(spare, 16.0);
    const double start = area.right() - least - spare * count + gap;
    bool follows_equation = false;
    for (double x = start; const ScoreTerm& term : terms) {
        const double width = least_width(pad, term) + spare - gap;
        const double between = x - gap / 2;
        if (!term.before.empty())
            pad.sketch.text({between - 8, area.y + 4, 16, 30}, term.before,
                            pad.quiet(18, Align::centre));
        else if (follows_equation)
            pad.sketch.line({between, area.y + 6}, {between, area.y + scoreboard_height - 6},
                            {pad.theme.hairline, 1});
        follows_equation = !term.before.empty();
        draw_term(pad, {x, area.y, width, scoreboard_height}, term);
        x += width + gap;
    }
    return start;
}

}  // namespace

Translatable title_of(Score score) {
    static constexpr Translatable titles[] = {msg("sent"),
                                              msg("processed"),
                                              msg("waiting"),
                                              msg("failed"),
                                              msg("lost"),
                                              msg("removed"),
                                              msg("a total", "skipped"),
                                              msg("duplicated"),
                                              msg("out of order"),
                                              msg("acked")};
    static_assert(std::size(titles) == score_ids.size());
    return titles[std::to_underlying(score)];
}

double draw_scoreboard(Marks& pad, Rect area, const Scores& scores,
                       std::span<const scene::OtherHarm> others, bool hides_zeros,
                       bool exceeds_picture) {
    std::vector<ScoreTerm> terms = equation_of(pad, scores);
    for (const Score score : {Score::duplicated, Score::out_of_order})
        terms.push_back(term_of(pad, scores, score));
    for (const scene::OtherHarm& other : others) terms.push_back(term_of(other));
    const auto is_cramped = [&] {
        return hides_zeros &&
               least_width(pad, terms) + 16 * static_cast<double>(terms.size()) > area.width;
    };
    if (is_cramped())
        std::erase_if(terms, [](const ScoreTerm& one) {
            return one.is_zero() && one.before.empty() && one.id != "sent";
        });
    const auto is_too_wide = [&] { return least_width(pad, terms) > area.width; };
    for (std::size_t i = terms.size(); i-- > 2 && (is_too_wide() || is_cramped());)
        if (terms[i].is_zero()) terms.erase(terms.begin() + static_cast<std::ptrdiff_t>(i));
    // A part of the equation would be wrong. Harm matters most, and then the other findings.
    if (is_too_wide()) {
        const bool has_harm =
            std::ranges::any_of(terms, [](const ScoreTerm& one) { return one.sign.has_value(); });
        std::erase_if(terms, [&](const ScoreTerm& one) {
            return has_harm ? !one.sign : !one.before.empty();
        });
        for (ScoreTerm& term : terms) term.before = {};
        while (terms.size() > 1 && is_too_wide()) terms.pop_back();
    }
    if (exceeds_picture && terms.front().id == "sent") {
        const std::string name = std::exchange(terms.front().name, pad.say("sent, all topics"));
        if (is_too_wide()) terms.front().name = name;
    }
    return draw_terms(pad, area, terms);
}

void draw_program_score(Marks& pad, Rect area, const ProgramAccount& account) {
    std::vector<ScoreTerm> terms{
        {"sent", fmt::to_string(account.total()), pad.say("in")},
        {"processed", fmt::to_string(account.once), pad.say("stored once"), {}, "="}};
    const auto add = [&](Score score, std::int64_t count) {
        Scores scores;
        scores[score] = count;
        terms.emplace_back(term_of(pad, scores, score)).before = "+";
    };
    add(Score::duplicated, account.repeated);
    add(Score::lost, account.lost);
    if (account.waiting > 0) add(Score::waiting, account.waiting);
    draw_terms(pad, area, terms);
}

double stack_scoreboard(Marks& pad, Rect area, const Scores& scores) {
    draw_terms(pad, area, equation_of(pad, scores));
    const double y = area.y + scoreboard_height + 4;
    const double half = area.width / 2;
    draw_term(pad, {area.x, y, half - 4, 30}, term_of(pad, scores, Score::duplicated));
    draw_term(pad, {area.x + half + 4, y, half - 4, 30}, term_of(pad, scores, Score::out_of_order));
    return y + 36;
}

}  // namespace brokerscope::sim::stage
