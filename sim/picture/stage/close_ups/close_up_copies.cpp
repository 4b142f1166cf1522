// The way of a batch from a broker's disk to a consumer, with sendfile(2) or through the heap. The
// batch is the last one of the first partition. See close_ups.h.

#include "sim/picture/stage/close_ups/close_ups.h"

namespace brokerscope::sim::stage {
namespace {

class CopyPath {
public:
    CopyPath(Pad& pad, Rect area, const ReplicaView& log)
        : pad_(pad),
          source_(pad.source),
          log_(log),
          area_(area),
          pitch_((area.width + 10) / 5),
          size_{std::min(pitch_ - 34, 170.0), std::min(area.height * 0.27, 96.0)} {
        if (log.log.empty()) return;
        const LogBatch& batch = log.log[log.log.size() - 1];
        for (core::Offset at = batch.base;
             at < batch.end() && std::ssize(records_) < Cargo::named_max; ++at)
            if (const auto record = source_.record_in(log.partition, batch, at))
                records_.push_back(*record);
    }

    void draw() {
        const std::string broker = source_.text(log_.node);
        const Rect frame{area_.x, area_.y, 3 * pitch_ + size_.width + 24, area_.height};
        const double border = area_.y + area_.height * 0.42;
        pad_.node_card(frame, broker);
        pad_.node_title({frame.x + 12, frame.y + 4, pitch_, 28}, broker, Icon::broker, true);
        pad_.sketch.line({frame.x + 12, border}, {frame.right() - 12, border},
                         {pad_.theme.edge, 1, scene::Dash::dashed});
        pad_.sketch.text({frame.x + 12, border - 20, 100, 18}, pad_.say("User space"),
                         pad_.quiet());
        pad_.sketch.text({frame.x + 12, border + 2, 140, 18}, pad_.say("Kernel and devices"),
                         pad_.quiet());

        const bool is_plain = source_.scenario.cluster.cpu.four_copies;
        const double low = border + 34;
        const Rect disk = station(0, low, pad_.say("Disk"), true);
        const Rect cache = station(1, low, pad_.say("Page cache"), true);
        const Rect heap =
            station(1.5, border - size_.height - 28, pad_.say("Broker's heap"), is_plain);
        const Rect socket = station(2, low, pad_.say("Socket buffer"), is_plain);
        const Rect card = station(3, low, pad_.say("NIC"), true);
        const double y = disk.centre().y;
        copy({{disk.right(), y}, {cache.x, y}}, {(disk.right() + cache.x) / 2, y - 20}, true,
             false);
        copy({{cache.centre().x, low}, {heap.x + 20, heap.bottom()}},
             {cache.centre().x - 22, border - 10}, is_plain, true);
        copy({{heap.right() - 20, heap.bottom()}, {socket.centre().x, low}},
             {socket.centre().x + 22, border - 10}, is_plain, true);
        copy({{socket.right(), y}, {card.x, y}}, {(socket.right() + card.x) / 2, y - 20}, is_plain,
             false);
        if (const double below = disk.bottom() + 26; !is_plain) {
            copy({{cache.centre().x, cache.bottom()},
                  {cache.centre().x, below},
                  {card.centre().x, below},
                  {card.centre().x, card.bottom()}},
                 {socket.centre().x, below}, true, false);
            pad_.sketch.text({socket.centre().x + 18, below + 3, 90, 20}, "sendfile",
                             pad_.accented(16));
        }
        const Rect total{frame.right() - 164, frame.y + 10, 150, 30};
        pad_.write(total, {pad_.say("{} copies", copies_)}, pad_.bold(26, Align::right));
        pad_.write({total.x, total.bottom(), total.width, 20}, {pad_.say("{} by the CPU", by_cpu_)},
                   pad_.quiet(14, Align::right));
        draw_consumer({area_.right() - size_.width, low, size_.width, size_.height}, card.right());
    }

private:
    Rect station(double column, double y, const std::string& name, bool is_used) {
        const Rect rect{area_.x + 12 + column * pitch_, y, size_.width, size_.height};
        pad_.sketch.box(rect, 8, {is_used ? pad_.theme.track : scene::transparent},
                        {pad_.theme.edge, 1.2, is_used ? scene::Dash::solid : scene::Dash::dashed});
        pad_.write({rect.x + 2, rect.y + 4, rect.width - 4, 22}, {name},
                   is_used ? pad_.bold(15, Align::centre) : pad_.quiet(15, Align::centre));
        // A recent batch need not be on the disk at all.
        if (is_used && column > 0)
            draw_records(rect, scene::leader_card(pad_.theme), true);
        else
            pad_.write(
                {rect.x, rect.y + 26, rect.width, rect.height - 30},
                {is_used ? pad_.say("if not cached") : pad_.say(msg("by a copier", "skipped"))},
                pad_.quiet(14, Align::centre));
        return rect;
    }

    void draw_records(Rect in, const scene::CardStyle& style, bool is_batch) {
        if (records_.empty()) return;
        const double width =
            std::max(in.width < 130 ? 24.0 : 32.0, pad_.card_width(records_.back()));
        const double pitch = width + (is_batch ? 2 : 4);
        const auto count = std::min(
            records_.size(), static_cast<std::size_t>(std::max((in.width - 4) / pitch, 1.0)));
        const double all = pitch * static_cast<double>(count - 1) + width;
        Rect card{in.centre().x - all / 2, in.centre().y - 5, width, 34};
        if (is_batch)
            pad_.sketch.box(Rect{card.x, card.y, all, card.height}.inset(-3), 4,
                            {pad_.theme.out_of_sync});
        for (const RecordId record : std::span(records_).first(count)) {
            pad_.card_face(card, {record, style});
            card.x += pitch;
        }
    }

    void copy(std::vector<Point> way, Point label, bool is_used, bool needs_cpu) {
        const Colour color = !is_used    ? pad_.theme.link
                             : needs_cpu ? pad_.theme.ink
                                         : pad_.theme.leader;
        const scene::Pen pen{color, is_used ? 2.5 : 1.5,
                             is_used ? scene::Dash::solid : scene::Dash::dashed};
        const Point end = way.back();
        way.pop_back();
        pad_.arrow(way.back(), end, pen);
        if (way.size() > 1) pad_.sketch.polyline(std::move(way), pen);
        if (!is_used) return;
        by_cpu_ += needs_cpu ? 1 : 0;
        const std::string text = fmt::format("{}{}", ++copies_, needs_cpu ? ": CPU" : "");
        const double width = pad_.pill_width(text);
        pad_.pill({label.x - width / 2, label.y - 12, width, 24}, text, color);
    }

    void draw_consumer(Rect rect, double from) {
        const Cast::Reader& reader = source_.cast.readers.front();
        pad_.arrow({from, rect.centre().y}, {rect.x, rect.centre().y},
                   {pad_.theme.leader, 2.5, scene::Dash::dotted});
        pad_.node_card(rect, reader.members.front());
        pad_.node_title({rect.x + 8, rect.y + 4, rect.width - 12, 22}, reader.members.front(),
                        Icon::consumer, true);
        const auto* last =
            source_.history.handled.latest({reader.name, log_.partition}, source_.now());
        if (last != nullptr && last->value.offset + 1 >= log_.log_end)
            draw_records(rect, pad_.member_style(reader.members.front()), false);
    }

    Pad& pad_;
    const Source& source_;
    const ReplicaView& log_;
    Rect area_;
    double pitch_;
    Size size_;
    std::vector<RecordId> records_;
    int copies_ = 0;
    int by_cpu_ = 0;
};

}  // namespace

void draw_copies(Pad& pad, Rect area) {
    if (const ReplicaView* log =
            pad.source.view.log_of({pad.source.name(pad.source.cast.topics.front().name), 0}))
        CopyPath(pad, area, *log).draw();
}

}  // namespace brokerscope::sim::stage
