#include "sim/picture/scene/charts/space_time.h"

#include "sim/judge/trace/batch_identity.h"
#include "sim/picture/scene/drawing/easel.h"
#include "sim/picture/scene/drawing/text_metrics.h"
#include "sim/picture/scene/record_label.h"
#include "sim/picture/scene/timeline/timeline.h"
#include "sim/picture/scene/visible.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <map>

namespace brokerscope::sim::scene {

namespace {

struct Lifeline {
    std::string node;
    double x = 0;
};

/// What happened at one instant.
struct Row {
    core::Instant time;
    double y = 0;
    std::vector<const trace::Event*> events;
};

/// What happened in a node at one instant, in words beside its dot.
struct Mark {
    std::string_view node;
    const trace::Event* event = nullptr;
    std::string text;
    bool grave = false;
    Point dot;
    Rect words;
};

/// A message, as far as it has come.
struct Arrow {
    const trace::MessageSent* sent = nullptr;
    Point from;
    Point to;
    double goal = 0;  ///< the x of the receiver
    bool is_over = false;
    bool is_lost = false;
    std::string text;
    Rect words;

    double y_at(double x) const {
        if (to.x == from.x) return from.y;
        return std::lerp(from.y, to.y, std::clamp((x - from.x) / (to.x - from.x), 0.0, 1.0));
    }
    bool crosses(const Rect& rect) const {
        if (rect.right() < std::min(from.x, to.x) || rect.x > std::max(from.x, to.x)) return false;
        const auto [top, bottom] = std::minmax({y_at(rect.x), y_at(rect.right())});
        return top < rect.bottom() && bottom > rect.y;
    }
};

/// `shop/7–10, till/2`.
std::string ranges_text(std::vector<RecordId> records, const trace::NameTable& names) {
    std::ranges::sort(records);
    std::vector<std::string> ranges;
    for (std::size_t first = 0, last = 0; first < records.size(); first = ++last) {
        while (last + 1 < records.size() && records[last + 1].client == records[last].client &&
               records[last + 1].number.value <= records[last].number.value + 1)
            ++last;
        ranges.push_back(sim::to_string(records[first], names));
        if (records[last] != records[first])
            ranges.back() += fmt::format("–{}", records[last].number.value);
    }
    return fmt::format("{}", fmt::join(ranges, ", "));
}

/// `dispatch-12` as `di-12`: names that differ at all mostly do so in their numbers.
std::string shortened(std::string name, const TextStyle& style, double width) {
    for (std::size_t dash = name.rfind('-');
         dash != std::string::npos && dash > 1 && text_width(name, style) > width;)
        name.erase(--dash, 1);
    return name;
}

double overlap(const Rect& a, const Rect& b) {
    const double width = std::min(a.right(), b.right()) - std::max(a.x, b.x);
    const double height = std::min(a.bottom(), b.bottom()) - std::max(a.y, b.y);
    return width > 0 && height > 0 ? width * height : 0;
}

template <class Fact>
const Fact* as(const trace::Event& event) {
    return std::get_if<Fact>(&event.payload);
}

bool is_fetch_request(const trace::Message& message) {
    return message.api == core::ApiKey::fetch && message.kind == trace::Kind::request;
}

class Painter {
public:
    Painter(const Moment& moment, const Look& look, std::span<const trace::Event> story)
        : moment_(moment), theme_(look.theme), labels_(moment.scenario), easel_(look) {
        scale_ =
            std::clamp(std::min(look.size.width / 1280, look.size.height / 720), theme_.least, 3.0);
        text_ = theme_.text * scale_;
        small_ = theme_.small * scale_;
        head_ = {text_ * 5, small_ * 0.6, look.size.width - text_ * 5.5, text_ * 1.7};
        pitch_ = small_ * 1.9;
        bottom_ = look.size.height - small_ * 2;
        lay_out(story);
    }

    DrawList paint() {
        for (const Lifeline& column : columns_) paint_life(column);
        for (const Row& row : rows_) paint_clock(row);
        // The ground of a label hides lifelines, and never an arrow.
        for (const Rect& words : labels_placed_)
            easel_.box(words, 3, {.colour = faded(theme_.ground, 0.88)}, {});
        for (const Arrow& arrow : arrows_) paint_arrow(arrow);
        for (const Mark& mark : marks_) paint_mark(mark);
        for (const Lifeline& column : columns_) paint_head(column);
        if (rows_.empty())
            easel_.text({0, 0, easel_.look().size.width, easel_.look().size.height},
                        easel_.say("Nothing has happened yet."),
                        {.size = text_, .align = Align::centre, .colour = theme_.quiet});
        return std::move(easel_).finish();
    }

private:
    TextStyle small(Colour colour, Align align = Align::left, bool bold = false) const {
        return {.size = small_, .bold = bold, .align = align, .colour = colour};
    }
    Pen pen(Colour colour, double width = 1, Dash dash = Dash::solid) const {
        return {.colour = colour, .width = width * theme_.line * scale_, .dash = dash};
    }
    std::string_view name(trace::Name known) const { return moment_.view.names().text(known); }

    // Layout

    /// Brokers fetch the metadata log all the time. What they learn from it has marks of its own.
    bool is_metadata_fetch(const trace::Event& event) const {
        const trace::Message* message = as<trace::MessageSent>(event);
        if (message == nullptr) message = as<trace::MessageDelivered>(event);
        const auto& controllers = moment_.scenario.cluster.controllers;
        return message != nullptr && message->api == core::ApiKey::fetch &&
               std::ranges::find(controllers, name(message->from), &scenario::Controller::id) !=
                   controllers.end();
    }

    void lay_out(std::span<const trace::Event> story) {
        for (const trace::Event& event : story) {
            if (as<trace::BatchSent>(event) != nullptr) batches_.push_back(&event);
            if (as<trace::BatchAppended>(event) != nullptr) appends_.push_back(&event);
            if (!is_in_space_time(event) || as<trace::BatchSent>(event) != nullptr) continue;
            if (is_metadata_fetch(event)) continue;
            if (rows_.empty() || rows_.back().time != event.time)
                rows_.push_back({event.time, 0, {}});
            rows_.back().events.push_back(&event);
        }
        const double room = bottom_ - head_.bottom() - pitch_;
        const auto fitting = static_cast<std::size_t>(std::max(1.0, std::floor(room / pitch_)));
        if (rows_.size() > fitting) {
            left_out_ = rows_.size() - fitting;
            rows_.erase(rows_.begin(), rows_.begin() + static_cast<std::ptrdiff_t>(left_out_));
        }
        double y = head_.bottom() + pitch_;
        for (Row& row : rows_) {
            row.y = y;
            y += pitch_;
        }
        now_ = std::min(y, bottom_);
        place_columns();
        for (const Row& row : rows_)
            for (const trace::Event* event : row.events) add_arrow(*event);
        for (const Row& one : rows_) place_marks(one);
        for (Arrow& arrow : arrows_) place_label(arrow);
    }

    void place_columns() {
        const auto add = [&](const std::string& node) { columns_.push_back({node, 0}); };
        for (const scenario::Client& client : moment_.scenario.clients)
            if (client.producer) add(client.id);
        for (const scenario::Broker& broker : moment_.scenario.cluster.brokers) add(broker.id);
        for (const scenario::Client& client : moment_.scenario.clients)
            if (!client.producer) add(client.id);
        for (const scenario::Controller& one : moment_.scenario.cluster.controllers)
            if (appears(one.id)) add(one.id);
        // Where names would not fit, only the nodes that do something keep their lifelines.
        if (head_.width < text_ * 5 * static_cast<double>(columns_.size()))
            std::erase_if(columns_, [&](const Lifeline& one) { return !appears(one.node); });
        // The last column has words at its right as the others have.
        const double step =
            head_.width / static_cast<double>(std::max<std::size_t>(columns_.size(), 1));
        for (std::size_t i = 0; i < columns_.size(); ++i)
            columns_[i].x = head_.x + step * (static_cast<double>(i) + 0.3);
        step_ = step;
    }

    bool appears(std::string_view node) const {
        return std::ranges::any_of(rows_, [&](const Row& row) {
            return std::ranges::any_of(row.events, [&](const trace::Event* event) {
                const auto* sent = as<trace::MessageSent>(*event);
                return name(event->node) == node || (sent != nullptr && name(sent->to) == node);
            });
        });
    }

    const Lifeline* column_of(trace::Name node) const {
        const auto found = std::ranges::find(columns_, name(node), &Lifeline::node);
        return found == columns_.end() ? nullptr : &*found;
    }

    /// Nothing: that instant is above what is shown.
    std::optional<double> y_at(core::Instant time) const {
        const auto found = std::ranges::find(rows_, time, &Row::time);
        return found == rows_.end() ? std::nullopt : std::optional(found->y);
    }

    // Columns

    const NodeView* node_view(std::string_view node) const {
        const trace::Name* known = moment_.view.names().find(node);
        return known == nullptr ? nullptr : moment_.view.node(*known);
    }

    /// From the latest row upwards: what a process was before it changed is known by the change.
    void paint_life(const Lifeline& column) {
        const NodeView* view = node_view(column.node);
        bool runs = view != nullptr && view->state == ProcessState::up;
        double lower = now_;
        const auto piece = [&](double upper) {
            easel_.line({column.x, upper}, {column.x, lower},
                        runs ? pen(theme_.edge) : pen(theme_.offline, 1.4, Dash::dashed));
            lower = upper;
        };
        for (auto row = rows_.rbegin(); row != rows_.rend(); ++row)
            for (auto it = row->events.rbegin(); it != row->events.rend(); ++it) {
                const trace::Event& event = **it;
                if (name(event.node) != column.node) continue;
                const bool begins = as<trace::NodeStarted>(event) != nullptr ||
                                    as<trace::NodeResumed>(event) != nullptr;
                const bool ends = as<trace::NodeCrashed>(event) != nullptr ||
                                  as<trace::NodeStopped>(event) != nullptr ||
                                  as<trace::NodePaused>(event) != nullptr;
                if (!begins && !ends) continue;
                piece(row->y);
                runs = ends;
            }
        piece(head_.bottom());
    }

    void paint_head(const Lifeline& column) {
        const TextStyle style{
            .size = text_, .bold = true, .align = Align::centre, .colour = theme_.ink};
        const double width = std::min(text_width(column.node, style) + text_, step_ * 0.96);
        const double x = std::max(head_.x - text_, column.x - width / 2);
        const Rect rect{x, head_.y, width, head_.height};
        const NodeView* view = node_view(column.node);
        const bool runs = view != nullptr && view->state == ProcessState::up;
        const EntityIndex entity =
            easel_.entity(EntityKind::node, "node:" + column.node, rect, column.node,
                          std::string(runs ? easel_.say("up") : easel_.say("not running")));
        easel_.box(rect, 5 * scale_,
                   {.colour = theme_.panel,
                    .hatch = runs ? Hatch::none : Hatch::diagonal,
                    .hatch_colour = faded(theme_.offline, 0.5)},
                   pen(theme_.edge), entity);
        easel_.text(rect, shortened(column.node, style, width), style, entity);
    }

    void paint_clock(const Row& row) {
        const bool latest = &row == &rows_.back();
        const Rect place{small_ * 0.5, row.y - small_, text_ * 4.6, small_ * 2};
        const auto above = static_cast<std::size_t>(&row - rows_.data());
        const std::string clock = clock_text(row.time);
        // What is less than a millisecond apart has one number.
        if (latest || above == 0 || clock_text(rows_[above - 1].time) != clock)
            easel_.text(place, clock,
                        small(latest ? theme_.ink : theme_.quiet, Align::right, latest));
        if (&row != &rows_.front() || left_out_ == 0) return;
        easel_.text({place.x, place.y - pitch_, place.width, place.height},
                    fmt::format("+{} ↑", left_out_), small(theme_.quiet, Align::right));
    }

    // Messages

    /// The records of a Produce request.
    std::string load_of(const trace::MessageSent& sent) const {
        std::string text;
        if (sent.api != core::ApiKey::produce) return text;
        for (const trace::Event* event : batches_) {
            const auto* batch = as<trace::BatchSent>(*event);
            if (event->node != sent.from || batch->correlation_id != sent.correlation_id ||
                batch->to != sent.to)
                continue;
            for (std::int32_t i = 0; i < std::min(batch->count, 3); ++i)
                if (const auto record =
                        moment_.index.record_at(identity_of(moment_.index, *event), i))
                    text += " " + labels_.of(*record, moment_.view.names());
            if (batch->count > 3) text += fmt::format(" +{}", batch->count - 3);
            if (batch->attempt > 1) text += easel_.say(", try {}", batch->attempt);
        }
        return text;
    }

    /// What a follower wrote of an answer when it came.
    std::string fetched(const trace::MessageSent& sent, core::Instant came) const {
        std::string text;
        const auto row = std::ranges::find(rows_, came, &Row::time);
        if (sent.api != core::ApiKey::fetch || row == rows_.end()) return text;
        for (const trace::Event* event : row->events)
            if (const auto* batch = as<trace::BatchAppended>(*event);
                batch != nullptr && event->node == sent.to)
                for (std::int32_t i = 0; i < std::min(batch->count, 3); ++i)
                    if (const auto record =
                            moment_.index.record_at(identity_of(moment_.index, *event), i))
                        text += " " + labels_.of(*record, moment_.view.names());
        return text;
    }

    /// Takes the first of `places` that is clear of arrows and other labels, or else the clearest.
    Rect take_place(const std::vector<Rect>& places) {
        Rect best = places.front();
        double least = std::numeric_limits<double>::max();
        for (const Rect& place : places) {
            const Rect letters = place.inset(small_ * 0.2);
            double covered = 0;
            for (const Rect& other : labels_placed_)
                covered += overlap(letters, other.inset(small_ * 0.2));
            for (const Arrow& arrow : arrows_)
                if (arrow.crosses(letters)) covered += small_ * small_ * 0.3;
            if (covered >= least) continue;
            best = place;
            least = covered;
            if (covered == 0) break;
        }
        labels_placed_.push_back(best);
        return best;
    }

    /// Above or below its arrow, preferably in the last gap between columns: arrows that leave
    /// together for several nodes are apart only there.
    void place_label(Arrow& arrow) {
        const double way = arrow.goal - arrow.from.x;
        const bool request = arrow.sent->kind == trace::Kind::request;
        const double width = std::min(text_width(arrow.text, small({}, Align::centre, request)) + 6,
                                      std::abs(way) * 0.92);
        const double height = small_ * 1.3;
        const double wanted = arrow.is_over && !arrow.is_lost
                                  ? arrow.goal - std::copysign(step_ / 2, way)
                                  : (arrow.from.x + arrow.to.x) / 2;
        const double gap = arrow.is_lost ? small_ * 0.4 : 0;  // for the cross
        const double left = std::min(arrow.from.x, arrow.goal) + std::abs(way) * 0.03;
        const double right = left + std::abs(way) * 0.94 - width;
        std::vector<Rect> places;
        for (int i = 0; i <= 24; ++i) {
            const int steps = i % 2 == 1 ? (i + 1) / 2 : -i / 2;  // 0, +1, -1, +2, -2 …
            const double x = std::clamp(
                wanted + (arrow.to.x - arrow.from.x) * 0.05 * steps - width / 2, left, right);
            const auto [top, bottom] = std::minmax({arrow.y_at(x), arrow.y_at(x + width)});
            places.push_back({x, top - gap - height * 0.9, width, height});
            places.push_back({x, bottom + gap - height * 0.1, width, height});
        }
        arrow.words = take_place(places);
    }

    void add_arrow(const trace::Event& event) {
        const auto* sent = as<trace::MessageSent>(event);
        if (sent == nullptr) return;
        const Lifeline* from = column_of(sent->from);
        const Lifeline* to = column_of(sent->to);
        const Flight* flight = moment_.flights.find(sent->message);
        if (from == nullptr || to == nullptr || flight == nullptr) return;
        // Nothing behind the cursor is known here, not even that it will arrive.
        const bool over = flight->end != FlightEnd::none && flight->end_event <= last_event();
        const bool lost = over && flight->end == FlightEnd::lost;
        const double begin = *y_at(event.time);
        double end = over ? y_at(flight->ended).value_or(now_) : now_;
        if (end <= begin) end = begin + pitch_ * 0.35;
        // Between two lifelines, so that it cannot seem to have arrived at another node.
        const double short_by = over && !lost ? 0 : std::copysign(step_ / 2, to->x - from->x);
        const Point a{from->x, begin};
        const Point b{to->x - short_by, lost || over ? end : (begin + end) / 2};
        const bool request = sent->kind == trace::Kind::request;
        std::string what(core::to_string(sent->api));
        what += request ? load_of(*sent) : easel_.say(" response");
        if (!request && over) what += fetched(*sent, flight->ended);
        arrows_.push_back({sent, a, b, to->x, over, lost, std::move(what), {}});
    }

    void paint_arrow(const Arrow& arrow) {
        const auto& [sent, a, b, goal, over, lost, what, plate] = arrow;
        const bool request = sent->kind == trace::Kind::request;
        Colour colour = request ? theme_.request : theme_.good;
        if (lost) colour = theme_.ink;
        const EntityIndex entity =
            easel_.entity(EntityKind::message, fmt::format("message:{}", sent->message.value),
                          plate, fmt::format("{}: {} → {}", what, name(sent->from), name(sent->to)),
                          std::string(lost   ? easel_.say("lost")
                                      : over ? easel_.say("arrived")
                                             : easel_.say("in flight")));
        easel_.line(a, b, pen(colour, request ? 1.5 : 1, over ? Dash::solid : Dash::dashed),
                    entity);
        if (lost)
            cross(b, colour, entity);
        else if (over)
            tip(a, b, colour, entity);
        easel_.text(plate, what, small(colour, Align::centre, request), entity);
    }

    trace::EventId last_event() const { return moment_.view.last_event(); }

    void tip(Point from, Point to, Colour colour, EntityIndex entity) {
        const double length = std::hypot(to.x - from.x, to.y - from.y);
        const Point u{(to.x - from.x) / length, (to.y - from.y) / length};
        const double s = small_ * 0.7;
        easel_.polygon({to,
                        {to.x - u.x * s - u.y * s * 0.4, to.y - u.y * s + u.x * s * 0.4},
                        {to.x - u.x * s + u.y * s * 0.4, to.y - u.y * s - u.x * s * 0.4}},
                       {.colour = colour}, {}, entity);
    }

    void cross(Point at, Colour colour, EntityIndex entity) {
        const double s = small_ * 0.5;
        easel_.line({at.x - s, at.y - s}, {at.x + s, at.y + s}, pen(colour, 2), entity);
        easel_.line({at.x - s, at.y + s}, {at.x + s, at.y - s}, pen(colour, 2), entity);
    }

    // What happens in nodes

    /// Empty unless the story still has the appends of all of them.
    std::vector<RecordId> records_cut(const trace::Event& event,
                                      const trace::LogTruncated& cut) const {
        constexpr std::int64_t named_max = 1000;
        std::vector<RecordId> records;
        if (cut.from - cut.to > named_max) return records;
        core::Offset end = cut.from;
        for (auto it = appends_.rbegin(); it != appends_.rend() && end > cut.to; ++it) {
            const trace::Event& append = **it;
            const auto& batch = std::get<trace::BatchAppended>(append.payload);
            if (append.id > event.id || append.node != event.node ||
                batch.partition != cut.partition || end - batch.base_offset != batch.count)
                continue;
            end = batch.base_offset;
            for (std::int32_t i = 0; i < batch.count && !batch.control; ++i) {
                const auto record = moment_.index.record_at(identity_of(moment_.index, append), i);
                if (!record) return {};
                records.push_back(*record);
            }
        }
        if (end != cut.to) records.clear();
        return records;
    }

    /// Names the records if they are known, and else the offsets.
    std::string truncated(const trace::Event& event, const trace::LogTruncated& cut) const {
        if (auto records = records_cut(event, cut); !records.empty())
            return easel_.say("truncates {}",
                              ranges_text(std::move(records), moment_.view.names()));
        if (cut.from - cut.to == 1) return easel_.say("truncates offset {}", cut.to.value);
        return easel_.say("truncates offsets {}–{}", cut.to.value, cut.from.value - 1);
    }

    void place_marks(const Row& row) {
        std::map<std::string_view, std::vector<const trace::Event*>> by_node;
        for (const trace::Event* event : row.events)
            if (as<trace::MessageSent>(*event) == nullptr &&
                as<trace::MessageDelivered>(*event) == nullptr && !word_of(*event).english.empty())
                by_node[name(place_of(*event))].push_back(event);
        for (const auto& [node, events] : by_node) {
            const auto column = std::ranges::find(columns_, node, &Lifeline::node);
            if (column == columns_.end()) continue;
            const double r = small_ * 0.32;
            const double room =
                std::min(step_ * 0.94, easel_.look().size.width - column->x - r - 6);
            Mark mark{.node = node, .event = events.front(), .dot = {column->x, row.y}};
            std::vector<std::string> words;
            std::size_t graves = 0;  // these stand first
            for (const trace::Event* event : events) {
                std::string word(word_of(*event).in(easel_.look().language));
                if (const auto* cut = as<trace::LogTruncated>(*event);
                    cut != nullptr && cut->to < cut->from)
                    word = truncated(*event, *cut);
                if (std::ranges::find(words, word) != words.end()) continue;
                const bool grave = is_notable(*event);
                words.insert(
                    grave ? words.begin() + static_cast<std::ptrdiff_t>(graves++) : words.end(),
                    std::move(word));
            }
            mark.grave = graves > 0;
            const TextStyle style = small({}, Align::left, mark.grave);
            const std::string between = easel_.say(msg("between clauses", ", "));
            // If there is no room for all, the last ones go.
            do {
                mark.text = fmt::format("{}", fmt::join(words, between));
                words.pop_back();
            } while (!words.empty() && text_width(mark.text, style) + 4 > room);
            mark.words = place_beside(mark.dot, std::min(text_width(mark.text, style) + 4, room));
            marks_.push_back(std::move(mark));
        }
    }

    /// To the right of a dot, unless arrows arrive or leave there.
    Rect place_beside(Point dot, double width) {
        const double gap = small_ * 0.32 + 4;
        std::vector<Rect> places;
        for (const double x : {dot.x + gap, dot.x - gap - width})
            for (const double up : {0.65, 0.05, 1.25})
                if (x > dot.x || x > head_.x + small_)
                    places.push_back({x, dot.y - small_ * up, width, small_ * 1.3});
        return take_place(places);
    }

    void paint_mark(const Mark& mark) {
        const double r = small_ * 0.32;
        const Colour colour = mark.grave ? theme_.violation : theme_.ink;
        const double left = std::min(mark.dot.x - r, mark.words.x);
        const Rect bounds{left, mark.words.y, std::max(mark.dot.x + r, mark.words.right()) - left,
                          mark.words.height};
        const EntityIndex entity = easel_.entity(
            EntityKind::event, fmt::format("event:{}", mark.event->id.value), bounds,
            fmt::format("{}: {}", mark.node, mark.text), clock_text(mark.event->time));
        easel_.ellipse({mark.dot.x - r, mark.dot.y - r, 2 * r, 2 * r}, {.colour = colour}, {},
                       entity);
        easel_.text(mark.words, mark.text, small(colour, Align::left, mark.grave), entity);
    }

    /// A fault stands at whom it hits.
    trace::Name place_of(const trace::Event& event) const {
        if (const auto* fault = as<trace::FaultFired>(event)) return fault->target;
        return event.node;
    }

    const Moment& moment_;
    const Theme& theme_;
    RecordLabels labels_;
    Easel easel_;
    double scale_ = 1, text_ = 16, small_ = 13, pitch_ = 24, bottom_ = 0, now_ = 0, step_ = 0;
    Rect head_;
    std::vector<Lifeline> columns_;
    std::vector<Row> rows_;
    std::vector<Mark> marks_;
    std::vector<Arrow> arrows_;
    std::vector<Rect> labels_placed_;
    std::vector<const trace::Event*> appends_;
    std::vector<const trace::Event*> batches_;  // as sent: what Produce requests carry
    std::size_t left_out_ = 0;
};

}  // namespace

bool is_in_space_time(const trace::Event& event) {
    if (as<trace::BatchSent>(event) != nullptr) return true;  // what a request carries
    if (!is_visible(event)) return false;
    if (const auto* sent = as<trace::MessageSent>(event)) return !is_fetch_request(*sent);
    if (const auto* came = as<trace::MessageDelivered>(event)) return !is_fetch_request(*came);
    return as<trace::RecordTaken>(event) == nullptr && as<trace::PositionReset>(event) == nullptr;
}

DrawList space_time(const Moment& moment, const Look& look, std::span<const trace::Event> story) {
    return Painter(moment, look, story).paint();
}

}  // namespace brokerscope::sim::scene
