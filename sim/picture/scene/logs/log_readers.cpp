#include "sim/picture/scene/logs/log_readers.h"

#include "sim/picture/scene/drawing/text_metrics.h"
#include "sim/picture/scene/membership.h"
#include "sim/picture/scene/record_label.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

namespace brokerscope::sim::scene {

namespace {

/// How often each program had an effect on the record at an offset: by their numbers in the row.
using Done = std::map<std::size_t, int>;

class ReaderPainter {
public:
    ReaderPainter(Easel& easel, const Moment& moment, const LogsPlan& plan, const ReaderRow& row,
                  const std::string& partition)
        : easel_(easel),
          moment_(moment),
          theme_(easel.theme()),
          plan_(plan),
          row_(row),
          id_(fmt::format("{}@{}", partition, row.node)),
          entity_(easel.entity(EntityKind::mark, "mark:position:" + id_, row.rect,
                               fmt::format("{}: {}", row.title, partition), facts())) {}

    void paint() {
        const double line = plan_.small * 1.35;
        easel_.text({plan_.legend_x, row_.rect.y, plan_.legend_width, plan_.text * 1.25},
                    row_.title, {.size = plan_.text, .bold = true, .colour = theme_.ink}, entity_);
        easel_.text({plan_.legend_x, row_.rect.y + plan_.text * 1.2, plan_.legend_width, line},
                    reader_state(row_, easel_.look().language), small(theme_.quiet), entity_);
        paint_position();
        for (const Reading& one : row_.all) paint_work(one);
        paint_effects();
        if (row_.owned != nullptr) paint_committed();
        paint_values();
    }

private:
    TextStyle small(Colour colour, bool bold = false) const {
        return {.size = plan_.small, .bold = bold, .colour = colour};
    }
    /// Members of groups are told apart by the colours that they have on the stage.
    Colour colour_of(const Reading& one) const {
        return row_.owned != nullptr || row_.is_shared ? band_of(one.number) : theme_.consumer;
    }
    /// What a real program does with its records, nobody sees.
    std::string done_text() const {
        std::int64_t polled = 0, processed = 0;
        bool only_polls = false;
        for (const Reading& one : row_.all) {
            polled += one.consumed->polled;
            processed += one.consumed->processed;
            const std::string_view node = moment_.view.names().text(one.consumed->node);
            const scenario::Client* client = moment_.scenario.client(node);
            only_polls |=
                moment_.scenario.is_real(node) ||
                (client != nullptr && client->consumer && !client->consumer->process.given);
        }
        return only_polls ? fmt::format("{} {}", easel_.say("polled"), polled)
                          : fmt::format("{} {}", easel_.say("processed"), processed);
    }
    std::string offset_text(core::Offset offset) const {
        return fmt::format(
            "{} {}", row_.is_share_group() ? easel_.say("start offset") : easel_.say("committed"),
            offset.value);
    }
    std::string position_text() const {
        if (row_.is_share_group()) {
            std::int64_t locked = 0;
            for (const SharedRecords& one : row_.owned->share.records)
                if (one.state == SharedRecords::State::locked) locked += one.end - one.first;
            return fmt::format("{} {}", easel_.say("locked"), locked);
        }
        if (const auto position = row_.position())
            return fmt::format("{} {}", easel_.say("position"), position->value);
        return std::string(row_.offline ? easel_.say("position gone")
                                        : easel_.say("no position yet"));
    }
    std::string facts() const {
        if (row_.all.empty()) return easel_.say("has read nothing yet");
        std::size_t in_work = 0;
        for (const Reading& one : row_.all) in_work += one.consumed->in_work.size();
        return fmt::format("{}, {}, {} {}", position_text(), done_text(), easel_.say("active"),
                           in_work);
    }

    /// What was read, up to the position, whose head points up at the boundary. It lives in the
    /// program's memory, and dies with it.
    void paint_position() {
        const double width = theme_.line * plan_.scale;
        const double y = row_.rect.y + plan_.small * 0.8;
        const double right = plan_.cells_x + plan_.column * static_cast<double>(plan_.columns);
        easel_.line({plan_.cells_x, y}, {right, y}, {.colour = theme_.link, .width = width * 0.7},
                    entity_);
        const auto position = row_.position();
        if (!position) return;
        Colour colour = theme_.consumer;
        for (const Reading& one : row_.all)
            if (one.consumed == row_.consumed) colour = colour_of(one);
        if (*position > plan_.first)
            easel_.line({plan_.cells_x, y}, {plan_.x_of(std::min(*position, plan_.last())), y},
                        {.colour = colour, .width = 3 * width}, entity_);
        if (!plan_.shows_boundary(*position)) return;
        const double x = plan_.x_of(*position);
        const double r = plan_.small * 0.38;
        easel_.polygon({{x, y - 1.6 * r}, {x - 1.5 * r, y + 1.2 * r}, {x + 1.5 * r, y + 1.2 * r}},
                       {.colour = colour}, {.colour = theme_.ink, .width = width * 0.8}, entity_);
    }

    /// Below the record at an offset.
    Rect dot(core::Offset at) const {
        const double r = plan_.small * 0.38;
        const double x = plan_.x_of(at) + plan_.column / 2;
        return {x - r, row_.rect.y + plan_.small * 1.95 - r, 2 * r, 2 * r};
    }
    void paint_work(const Reading& one) {
        for (const core::Offset at : one.consumed->in_work)
            if (plan_.shows(at))
                easel_.ellipse(dot(at), {.colour = theme_.panel},
                               {.colour = theme_.ink,
                                .width = theme_.line * plan_.scale,
                                .dash = Dash::dotted},
                               entity_);
    }

    /// What happened for each record of the window, by the effect's name.
    std::map<std::string, std::map<core::Offset, Done>> effects() const {
        std::map<std::string, std::map<core::Offset, Done>> done;
        for (std::size_t i = 0; i < row_.all.size(); ++i)
            for (const EffectRange& range : row_.all[i].consumed->effects) {
                if (range.lost) continue;  // not of the records that lie here now
                auto& offsets = done[std::string(moment_.view.names().text(range.effect))];
                for (core::Offset at = std::max(range.from, plan_.first);
                     at < std::min(range.to, plan_.last()); ++at)
                    ++offsets[at][i];
            }
        return done;
    }
    void paint_effects() {
        for (const auto& [effect, offsets] : effects())
            for (const auto& [at, done] : offsets) {
                int times = 0;
                for (const auto& [reading, often] : done) times += often;
                if (times > 1)
                    paint_repeated(effect, at, done, times);
                else
                    easel_.ellipse(dot(at), {.colour = colour_of(row_.all[done.begin()->first])},
                                   {.colour = theme_.ink, .width = theme_.line * plan_.scale * 0.7},
                                   entity_);
            }
    }
    void paint_repeated(const std::string& effect, core::Offset at, const Done& done, int times) {
        const TextStyle style{.size = plan_.small,
                              .bold = true,
                              .align = Align::centre,
                              .colour = ink_on(theme_.violation, theme_)};
        const std::string text = fmt::format("{}×", times);
        const double width = std::min(text_width(text, style) + 6, plan_.column - 1);
        const Point middle = dot(at).centre();
        const Rect badge{middle.x - width / 2, middle.y - plan_.small * 0.6, width,
                         plan_.small * 1.25};
        std::vector<std::string> by;
        for (const auto& [reading, often] : done)
            by.push_back(fmt::format(
                "{} {}×", moment_.view.names().text(row_.all[reading].consumed->node), often));
        const EntityIndex repeated = easel_.entity(
            EntityKind::effect, fmt::format("effect:{}@{}#{}", effect, id_, at.value), badge,
            fmt::format("{} {}×", effect_name(effect, easel_.look().language), times),
            fmt::format("{}: {}", easel_.say("done more than once for this record"),
                        fmt::join(by, ", ")));
        easel_.box(badge, 3, {.colour = theme_.violation}, {}, repeated);
        easel_.text(badge, text, style, repeated);
    }

    void paint_committed() {
        const auto& committed = row_.owned->committed;
        if (!committed || !plan_.shows_boundary(*committed)) return;
        const double x = plan_.x_of(*committed);
        const double y = row_.rect.y;
        const EntityIndex mark = easel_.entity(
            EntityKind::mark, "mark:committed:" + id_, {x - 4, y - 2, 8, plan_.small * 1.7},
            offset_text(*committed), easel_.say("where the group resumes after a restart"));
        easel_.line({x, y - 2}, {x, y + plan_.small * 1.5},
                    {.colour = theme_.ink, .width = 2.4 * theme_.line * plan_.scale}, mark);
    }

    /// A member reads for its group: what the group has committed counts, not where it stands.
    std::string committed_text() const {
        const auto position = row_.position();
        if (position && commits_now(moment_, *row_.owned, *position))
            return easel_.say("commit in flight");
        const auto& committed = row_.owned->committed;
        if (!committed)
            return std::string(plan_.is_narrow ? easel_.say("committed –")
                                               : easel_.say("no offset committed"));
        std::string text = offset_text(*committed);
        if (const auto lag = lag_of(moment_, *row_.owned); lag && !plan_.is_narrow)
            text += fmt::format("   {} {}", easel_.say("lag"), lag->records);
        return text;
    }
    void paint_values() {
        const double line = plan_.small * 1.35;
        const Rect upper{plan_.values_x, row_.rect.y, plan_.values_width, line};
        const Rect lower{upper.x, upper.y + line, upper.width, line};
        // In half a window the second value of a line has no room.
        const auto and_also = [&](std::string first, const std::string& second) {
            return plan_.is_narrow ? std::move(first) : std::move(first) + "   " + second;
        };
        const std::string finished = done_text();
        if (row_.owned != nullptr) {
            easel_.text(upper, committed_text(), small(theme_.ink, true), entity_);
            if (!row_.all.empty())
                easel_.text(lower, and_also(position_text(), finished), small(theme_.ink), entity_);
            return;
        }
        if (row_.all.empty())
            return easel_.text({upper.x, upper.y, upper.width, plan_.text * 1.25}, "—",
                               small(theme_.quiet), entity_);
        std::string first = position_text();
        // Not "lag": Kafka's tools count that from the committed offset.
        if (const auto position = row_.position())
            first = and_also(std::move(first),
                             fmt::format("{} {}", easel_.say("unread"),
                                         std::max<std::int64_t>(plan_.leader_hw() - *position, 0)));
        easel_.text(upper, first, small(theme_.ink, true), entity_);
        std::size_t in_work = 0;
        for (const Reading& one : row_.all) in_work += one.consumed->in_work.size();
        easel_.text(lower,
                    in_work == 0
                        ? finished
                        : and_also(finished, fmt::format("{} {}", easel_.say("active"), in_work)),
                    small(theme_.ink), entity_);
    }

    Easel& easel_;
    const Moment& moment_;
    const Theme& theme_;
    const LogsPlan& plan_;
    const ReaderRow& row_;
    std::string id_;
    EntityIndex entity_;
};

}  // namespace

void paint_reader(Easel& easel, const Moment& moment, const LogsPlan& plan, const ReaderRow& row,
                  const std::string& partition) {
    ReaderPainter(easel, moment, plan, row, partition).paint();
}

std::string reader_state(const ReaderRow& row, std::string_view language) {
    if (!row.is_shared)
        return std::string(row.offline ? msg("offline").in(language)
                                       : msg("consumer").in(language));
    if (row.owned == nullptr || row.owned->assigned == trace::Name{})
        return std::string(msg("unassigned").in(language));
    const Translatable does = row.offline ? msg("offline") : msg("reads");
    return fmt::format("{} {}", row.node, does.in(language));
}

}  // namespace brokerscope::sim::scene
