// The producers, with the records in their buffers and the sends that have failed. See board.h.

#include "sim/teach/sandbox/screen/board.h"

#include <algorithm>
#include <cmath>

namespace brokerscope::sim::sandbox {

namespace {

class ProducerCard {
public:
    /// A producer that restarted with new settings is another node, and the card shows them all.
    ProducerCard(Pad& pad, const Client& producer) : pad_(pad), node_(producer.node) {
        const auto is_own = [&](trace::Name node) {
            return number_of(pad.run.view().names().text(node)) == producer.number;
        };
        for (const ProducerView& one : pad.run.view().producers()) {
            if (!is_own(one.node) || one.batches.empty()) continue;
            std::ranges::copy(buffered_records(one), std::back_inserter(buffered_));
            error_ = pad.run.retry_error(one);
        }
        if (pad.account.scores[Score::failed] == 0) return;
        const auto records = pad.run.ledger().records();
        for (std::size_t place = 0; place < records.size(); ++place)
            if (pad.account.counts_as(place, Score::failed) && is_own(records[place].id.client))
                failed_.push_back(records[place].id);
    }

    void draw(Rect rect) {
        pad_.node_card(rect, node_);
        const bool has_button = rect.height >= 58;
        const double header = !has_button         ? rect.height
                              : rect.height >= 90 ? Board::header - 4
                                                  : rect.height - 36;
        const Rect body{rect.x + 8, rect.y + header, rect.width - 16, rect.height - header - 46};
        draw_name({rect.x + 6, rect.y, rect.width - 12, header}, body.height < line);
        if (body.height >= line) draw_body(body);
        const Rect place{body.x, rect.bottom() - (rect.height >= 90 ? 40 : 36), body.width, 32};
        if (const std::string condition = pad_.condition(node_); !condition.empty()) {
            pad_.centered_badge({rect.centre().x, has_button ? place.centre().y : rect.bottom()},
                                140, {condition});
        } else if (has_button && !pad_.state.tool) {
            const std::string name = pad_.say("Send a record", "发送消息");
            pad_.button(place, {.id = "send:" + node_,
                                .text = place.width > 104 ? name : pad_.say("Send", "发送"),
                                .name = name});
        }
    }

private:
    static constexpr double line = 22;
    static constexpr scene::Size card{32, 36};
    static constexpr scene::Size pitch{36, 40};

    void draw_name(Rect rect, bool counts_buffer) {
        std::string name = pad_.node(node_);
        if (counts_buffer) {
            // One or two records are always in flight.
            const std::string counted =
                pad_.say("{}: {} waiting", "{}：{} 条等待", name, buffered_.size());
            name = first_that_fits(
                {buffered_.size() > 2 ? counted : name, name, fmt::to_string(number_of(node_))},
                pad_.bold(15), rect.width);
            pad_.sketch.text(rect, name, pad_.bold(15, Align::centre));
            return;
        }
        draw_icon(pad_.sketch, Icon::producer, {rect.x + 14, rect.centre().y + 2}, 17,
                  pad_.theme.ink);
        pad_.sketch.text({rect.x + 29, rect.y + 2, rect.width - 29, rect.height}, name,
                         pad_.bold(17));
    }

    /// With little height, the counts go first, then the error, and then the cards.
    void draw_body(Rect buffer) {
        const std::string error = error_ == core::ErrorCode::none
                                      ? ""
                                      : first_that_fits({std::string(core::to_string(error_)),
                                                         pad_.say("retrying", "重试中")},
                                                        pad_.plain(), buffer.width - 4);
        if (!failed_.empty() && buffer.height >= 2 * line) {
            const double height =
                line + (buffer.height >= 3 * line + 2 * pitch.height ? pitch.height : 0);
            buffer.height -= height;
            draw_failed({buffer.x + 8, buffer.bottom() + 1, buffer.width - 12, height});
        }
        pad_.sketch.box(buffer, 8, {pad_.theme.track});
        if (!error.empty() && buffer.height >= 2 * line) {
            buffer.height -= line;
            pad_.sketch.text({buffer.x, buffer.bottom(), buffer.width, line}, error,
                             pad_.plain(14, Align::centre));
        }
        const Rect inner{buffer.x + 8, buffer.y, buffer.width - 12, buffer.height};
        pad_.sketch.text({inner.x, inner.y, inner.width, line},
                         pad_.say("Buffer: {}", "缓冲区：{}", buffered_.size()), pad_.quiet());
        draw_cards(inner, buffered_, false);
    }

    void draw_failed(Rect area) {
        pad_.sketch.text({area.x, area.y, area.width, line},
                         pad_.say("{} failed", "{} 条失败", failed_.size()), pad_.harmful());
        // The latest ones, as in a log.
        const auto count =
            std::min(failed_.size(), static_cast<std::size_t>(area.width / pitch.width));
        draw_cards(area, std::span(failed_).last(count), true);
    }

    /// Below the first line of `area`. If they do not all fit, the last place counts the rest.
    void draw_cards(Rect area, std::span<const RecordId> records, bool have_failed) {
        const scene::Theme& theme = pad_.theme;
        const auto columns = static_cast<std::size_t>(area.width / pitch.width);
        const auto places = columns * static_cast<std::size_t>((area.height - line) / pitch.height);
        for (std::size_t i = 0; i < std::min(records.size(), places); ++i) {
            const std::size_t row = i / columns;
            const Rect rect{area.x + static_cast<double>(i % columns) * pitch.width,
                            area.y + line + static_cast<double>(row) * pitch.height, card.width,
                            card.height};
            if (i + 1 == places && records.size() > places)
                pad_.sketch.text(rect.inset(-3), fmt::format("+{}", records.size() - i),
                                 pad_.bold(14, Align::centre));
            else if (have_failed)
                pad_.record(rect, records[i], {theme.harm_tint, {theme.harm, 1.5}, theme.violation},
                            node_, pad_.node(node_), scene::HarmSign::lost);
            else
                pad_.record(rect, records[i], {theme.panel, {theme.leader, 1.5}, theme.ink}, node_,
                            pad_.say("in the buffer of {}", "在{} 的缓冲区里", pad_.node(node_)));
        }
    }

    Pad& pad_;
    const std::string& node_;
    std::vector<RecordId> buffered_;
    std::vector<RecordId> failed_;
    core::ErrorCode error_ = core::ErrorCode::none;
};

/// `is_compact`: the key and the value share a row, and their buttons do not show them.
void draw_producer_controls(Pad& pad, Point at, double width, bool is_compact) {
    const ViewState& state = pad.state;
    if (!state.shows_all_controls) return;
    const std::string key = state.key.empty() ? pad.say("No key…", "没有键…")
                                              : pad.say("Key: {}…", "键：{}…", state.key);
    const std::string value = state.value.empty() ? pad.say("Value…", "值…")
                                                  : pad.say("Value: {}…", "值：{}…", state.value);
    if (is_compact) {
        pad.button_row({at.x, at.y, width, 32},
                       {{.id = "key", .text = pad.say("Key…", "键…"), .name = key},
                        {.id = "value", .text = pad.say("Value…", "值…"), .name = value}});
    } else {
        pad.button({at.x, at.y, width, 32}, {"key", key});
        at.y += 38;
        pad.button({at.x, at.y, width, 32}, {"value", value});
    }
    const std::string name = pad.say("Producers", "生产者");
    pad.stepper({at.x, at.y + 38, width, 30}, "producers", name, name);
}

void draw_producers_in_a_row(Pad& pad, Board& board) {
    const double controls = pad.state.shows_all_controls ? 140 : 0;
    const Rect& area = board.producers;
    const double pitch =
        std::min(206.0, (area.width - controls) / static_cast<double>(pad.topic.producers.size()));
    for (double x = area.x; const Client& producer : pad.topic.producers) {
        ProducerCard(pad, producer).draw({x, area.y, pitch - 6, area.height});
        board.ports[producer.node] = {x + (pitch - 6) / 2, area.bottom()};
        x += pitch;
    }
    draw_producer_controls(pad, {area.right() - controls, area.y}, controls, true);
}

}  // namespace

void draw_producers(Pad& pad, Board& board) {
    if (board.is_upright) return draw_producers_in_a_row(pad, board);
    const Rect& area = board.producers;
    const auto count = static_cast<double>(pad.topic.producers.size());
    const bool is_compact = area.height < 114 + count * 200;
    const double controls = !pad.state.shows_all_controls ? 0 : is_compact ? 70 : 108;
    const double height = std::floor(std::min(std::clamp(board.groups.height, 240.0, 360.0),
                                              (area.height - controls) / count - 6));
    const double all = count * (height + 6);
    double y = std::round(std::clamp(board.groups.centre().y - (all - 6) / 2, area.y,
                                     std::max(area.y, area.bottom() - all - controls)));
    for (const Client& producer : pad.topic.producers) {
        ProducerCard(pad, producer).draw({area.x, y, area.width, height});
        board.ports[producer.node] = {area.right(), y + height / 2};
        y += height + 6;
    }
    draw_producer_controls(pad, {area.x, y}, area.width, is_compact);
}

}  // namespace brokerscope::sim::sandbox
