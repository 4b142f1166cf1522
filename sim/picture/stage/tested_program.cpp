#include "sim/picture/stage/tested_program.h"

#include "sim/picture/stage/scoreboard.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::stage {

namespace {

using ProgramStep = ProgramAccount::Step;

/// What the steps up to one moment have left behind.
struct ProgramState {
    std::int64_t committed = -1;
    int fetches = 0;  ///< of the harmed record
    bool holds_record = false;
    bool is_down = false;
    std::string latest = {};

    ProgramState(const ProgramAccount& account, core::Instant time) {
        for (const ProgramStep& step : account.steps) {
            if (step.time > time) break;
            if (step.kind == ProgramStep::Kind::commit) committed = step.offset;
            if (step.kind == ProgramStep::Kind::fetch) ++fetches;
            if (step.kind == ProgramStep::Kind::end) is_down = true;
            if (step.kind == ProgramStep::Kind::start && is_down) holds_record = is_down = false;
            holds_record |= step.kind == ProgramStep::Kind::fetch;
            if (!step.text.empty() && (step.kind != ProgramStep::Kind::end || latest.empty()))
                latest = step.text;
        }
    }
};

class ProgramPicture {
public:
    ProgramPicture(Marks& pad, const ProgramAccount& account, core::Instant time)
        : pad_(pad), account_(account), state_(account, time) {}

    void draw(Rect area) {
        constexpr double gap = 22, row = 132;
        choose_records(area.width - 2 * margin);
        const bool has_input = !account_.records.empty() && account_.records.front().offset >= 0;
        if (has_input) draw_input({area.x, area.y, area.width, row});
        const double top = area.y + (has_input ? row + gap : 0);
        draw_program({area.x + area.width / 8, top, area.width * 3 / 4, 116});
        draw_result({area.x, top + 116 + gap, area.width, row - 26});
    }

private:
    static constexpr double margin = 18, card_height = 44;

    /// As many as fit with their names, around the harmed one.
    void choose_records(double width) {
        for (const ProgramAccount::Record& one : account_.records)
            pitch_ = std::clamp(text_width(one.name, pad_.bold(15)) + 30, pitch_, 220.0);
        count_ = std::min(account_.records.size(), static_cast<std::size_t>(width / pitch_));
        first_ = std::min(account_.harmed - std::min(account_.harmed, count_ / 2),
                          account_.records.size() - count_);
    }

    Rect card_at(Rect panel, std::size_t place) const {
        return {panel.x + margin + static_cast<double>(place - first_) * pitch_, panel.y + 46,
                pitch_ - 8, card_height};
    }

    void draw_panel(Rect rect, const std::string& title, const std::string& detail) {
        pad_.sketch.box(rect, 12, {pad_.theme.panel}, {pad_.theme.hairline, 1});
        const Rect line{rect.x + margin, rect.y + 6, rect.width - 2 * margin, 24};
        const double width = pad_.write_name(line, {title}, pad_.bold(18)) + 10;
        // At the far end, because a browser may set the title in a wider font.
        pad_.write_name({line.x + width, line.y, line.width - width, line.height}, {detail},
                        pad_.quiet(14, Align::right));
    }

    void draw_record(Rect rect, const std::string& name, const scene::CardStyle& style) {
        scene::draw_card(pad_.sketch, rect, "", style);
        TextStyle text = pad_.bold(15, Align::centre);
        text.colour = style.ink;
        pad_.write(rect.inset(5), {name}, text);
    }

    void draw_input(Rect panel) {
        draw_panel(panel, pad_.say("Input"), account_.partition);
        double line = -1;
        for (std::size_t place = first_; place < first_ + count_; ++place) {
            const ProgramAccount::Record& one = account_.records[place];
            const Rect card = card_at(panel, place);
            if (place == account_.harmed) scene::draw_attention(pad_.sketch, card, pad_.theme);
            pad_.sketch.begin(EntityKind::mark, fmt::format("mark:input:{}", place), card, one.name,
                              pad_.say("offset {}", one.offset));
            draw_record(card, one.name, scene::leader_card(pad_.theme));
            pad_.sketch.text({card.x, card.bottom() + 6, card.width, 18},
                             fmt::to_string(one.offset), pad_.quiet(13, Align::centre));
            pad_.sketch.end();
            if (one.offset < state_.committed) line = card.right() + 4;
        }
        if (state_.committed < 0) return;
        line = std::max(line, panel.x + margin - 4);
        const bool is_beyond =
            count_ > 0 && state_.committed > account_.records[first_ + count_ - 1].offset + 1;
        if (is_beyond) line = panel.right();
        const std::string text =
            pad_.say("Committed offset {}", state_.committed) + (is_beyond ? " →" : "");
        const double width = pad_.pill_width(text);
        const Rect pill{std::clamp(line - width / 2, panel.x + 4, panel.right() - width - 4),
                        panel.bottom() - 14, width, 24};
        pad_.sketch.begin(EntityKind::mark, "mark:committed", pill, text,
                          pad_.say("a restart begins here"));
        if (!is_beyond)
            pad_.sketch.line({line, panel.y + 40}, {line, pill.y}, {pad_.theme.good, 2.5});
        pad_.pill(pill, text, pad_.theme.members.front(), {pad_.theme.good, 1.5});
        pad_.sketch.end();
    }

    void draw_program(Rect rect) {
        const std::string down = state_.is_down ? pad_.say("not running") : "";
        pad_.sketch.begin(EntityKind::mark, "mark:program", rect, account_.program,
                          down + " " + state_.latest);
        pad_.sketch.box(rect, 12, {state_.is_down ? pad_.theme.frame : pad_.theme.panel},
                        {state_.is_down ? pad_.theme.quiet : pad_.theme.edge, 1.5,
                         state_.is_down ? scene::Dash::dashed : scene::Dash::solid});
        const Rect line{rect.x + margin, rect.y + 8, rect.width - 2 * margin, 26};
        const double badge = pad_.badge(line.right(), line.centre().y, down);
        pad_.write({line.x, line.y, line.width - badge - 8, line.height}, {account_.program},
                   pad_.bold(18));
        pad_.write({line.x, rect.bottom() - 28, line.width, 22}, {state_.latest}, pad_.plain());
        if (state_.holds_record && !account_.records.empty()) {
            const ProgramAccount::Record& one = account_.records[account_.harmed];
            const Rect card{line.x, rect.y + 39, pitch_ - 8, card_height};
            const bool is_gone = state_.is_down && one.copies == 0;
            draw_record(card, one.name,
                        is_gone ? scene::ghost_card(pad_.theme) : scene::follower_card(pad_.theme));
            pad_.write({card.right() + 12, card.y, line.right() - card.right() - 12, card.height},
                       {state_.fetches > 1 ? pad_.say("fetched again")
                        : is_gone          ? pad_.say("fetched, not stored")
                                           : pad_.say("fetched")},
                       is_gone || state_.fetches > 1 ? pad_.harmful() : pad_.quiet());
        }
        pad_.sketch.end();
    }

    void draw_result(Rect panel) {
        draw_panel(panel, pad_.say("Result at the end"), account_.result);
        if (count_ == 0)
            pad_.paragraph({panel.x + margin, panel.y + 46, panel.width - 2 * margin, 40},
                           account_.headline, pad_.harmful());
        for (std::size_t place = first_; place < first_ + count_; ++place) {
            const ProgramAccount::Record& one = account_.records[place];
            const Rect card = card_at(panel, place);
            pad_.sketch.begin(EntityKind::mark, fmt::format("mark:result:{}", place), card,
                              one.name, pad_.say("copies: {}", one.copies));
            draw_record(card, one.name,
                        one.copies == 0 ? scene::ghost_card(pad_.theme)
                                        : scene::member_card(pad_.theme, 0));
            if (one.copies != 1)
                scene::draw_harm_sign(pad_.sketch, {card.right() - 2, card.bottom() - 2}, 9,
                                      one.copies == 0 ? HarmSign::lost : HarmSign::duplicate,
                                      pad_.theme);
            pad_.sketch.end();
        }
    }

    Marks& pad_;
    const ProgramAccount& account_;
    const ProgramState state_;
    double pitch_ = 76;
    std::size_t first_ = 0, count_ = 0;
};

}  // namespace

scene::DrawList draw_tested_program(const ProgramAccount& account, core::Instant time,
                                    const scene::Look& look, bool has_controls) {
    constexpr Size least{720, 480};
    const Size size{std::max(look.size.width, 20.0), std::max(look.size.height, 20.0)};
    const double factor = std::min({size.width / least.width, size.height / least.height, 1.5});
    scene::DrawList list{.size = {size.width / factor, size.height / factor},
                         .ground = look.theme.ground};
    Marks pad(list, look.theme, look.language);
    const Rect area{24, 8, list.size.width - 48, list.size.height - 16};
    const Button cluster{"cluster", pad.say("Show the cluster")};
    const double button = pad.width_of(cluster);
    if (has_controls) pad.button({area.x, area.y + 12, button, 32}, cluster);
    draw_program_score(pad, {area.x + button + 12, area.y, area.width - button - 12, 0}, account);
    const double top = scoreboard_height + 10;
    ProgramPicture(pad, account, time).draw({area.x, area.y + top, area.width, area.height - top});
    list = scene::scaled(std::move(list), factor);
    list.size = look.size;
    return list;
}

}  // namespace brokerscope::sim::stage
