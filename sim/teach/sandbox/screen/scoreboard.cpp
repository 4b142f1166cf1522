// The account of records as an equation, followed by the duplicates and reorderings. See pad.h.

#include "sim/teach/sandbox/screen/controls.h"
#include "sim/teach/sandbox/screen/pad.h"
#include "sim/tell/scene/text_metrics.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

constexpr double score_height = 56;

/// Nothing: this score is no harm.
std::optional<scene::HarmSign> harm_sign(Score score) {
    if (score == Score::lost || score == Score::failed) return scene::HarmSign::lost;
    if (score == Score::duplicated) return scene::HarmSign::duplicate;
    if (score == Score::out_of_order) return scene::HarmSign::out_of_order;
    return std::nullopt;
}

std::vector<Score> equation_of(const Pad& pad) {
    std::vector terms{Score::sent, Score::processed, Score::waiting, Score::failed, Score::lost};
    if (pad.account.scores[Score::removed] > 0) terms.push_back(Score::removed);
    return terms;
}

void draw_operator(Pad& pad, Point at, Score next) {
    if (next == Score::duplicated)
        pad.sketch.line({at.x, at.y + 6}, {at.x, at.y + score_height - 6}, {pad.theme.hairline, 1});
    else if (next != Score::sent && next != Score::out_of_order)
        pad.sketch.text({at.x - 8, at.y + 4, 16, 30}, next == Score::processed ? "=" : "+",
                        pad.quiet(18, Align::centre));
}

/// They end at the right edge of `area`.
void draw_scores(Pad& pad, Rect area, const std::vector<Score>& scores) {
    const auto count = static_cast<double>(scores.size());
    const auto least_width = [&](Score score) {
        return std::max(harm_sign(score) ? 52.0 : 36.0,
                        scene::text_width(pad.score(score), pad.bold(14)) + 2);
    };
    double least = 0;
    for (const Score score : scores) least += least_width(score);
    const double spare = std::clamp((area.width - least) / count, 0.0, 32.0);
    const double gap = std::min(spare, 16.0);
    double x = area.right() - least - spare * count + gap;
    for (const Score score : scores) {
        const double width = least_width(score) + spare - gap;
        draw_operator(pad, {x - gap / 2, area.y}, score);
        draw_score(pad, {x, area.y, width, score_height}, score);
        x += width + gap;
    }
}

}  // namespace

void draw_score(Pad& pad, Rect rect, Score score) {
    const std::int64_t count = pad.account.scores[score];
    const auto sign = count > 0 ? harm_sign(score) : std::nullopt;
    const bool is_one_line = rect.height < score_height;
    std::string number = fmt::to_string(count);
    pad.sketch.begin(scene::EntityKind::button,
                     fmt::format("button:score:{}", score_ids[std::to_underlying(score)]), rect,
                     pad.score(score), number);
    if (is_one_line) number += " " + pad.score(score);
    scene::TextStyle large = count == 0 ? pad.quiet() : sign ? pad.harmful() : pad.bold();
    large.size = is_one_line ? 15 : 26;
    const double lead = sign ? 21 : 0;
    while (large.size > 14 && scene::text_width(number, large) + lead > rect.width - 6)
        large.size -= 1;
    const double width = scene::text_width(number, large);
    const Point at{rect.centre().x - (width + lead) / 2,
                   is_one_line ? rect.centre().y : rect.y + 19};
    if (sign) {
        pad.sketch.box(rect, 10, {pad.theme.harm_tint}, {pad.theme.harm, 2});
        scene::draw_harm_sign(pad.sketch, {at.x + 9, at.y}, 9, *sign, pad.theme);
    }
    pad.sketch.text({at.x + lead, at.y - 15, width + 2, 30}, number, large);
    if (!is_one_line)
        pad.sketch.text({rect.x, rect.y + 34, rect.width, 18}, pad.score(score),
                        sign ? pad.harmful(14, Align::centre) : pad.quiet(14, Align::centre));
    pad.sketch.end();
}

void draw_scoreboard(Pad& pad, Rect area) {
    std::vector<Score> scores = equation_of(pad);
    scores.push_back(Score::duplicated);
    scores.push_back(Score::out_of_order);
    draw_scores(pad, area, scores);
}

double stack_scoreboard(Pad& pad, Rect area) {
    draw_scores(pad, area, equation_of(pad));
    const double y = area.y + score_height + 4;
    const double half = area.width / 2;
    draw_score(pad, {area.x, y, half - 4, 30}, Score::duplicated);
    draw_score(pad, {area.x + half + 4, y, half - 4, 30}, Score::out_of_order);
    return y + 36;
}

}  // namespace brokerscope::sim::sandbox
