// Messages in flight: records are cards, and other messages are pills. See routes.h.

#include "sim/picture/scene/drawing/text_metrics.h"
#include "sim/picture/scene/way.h"
#include "sim/picture/stage/routes.h"

namespace brokerscope::sim::stage {
namespace {

/// More would hide the board.
constexpr std::size_t parcels_max = 24;
/// Farther from its message, a tag would seem to be about another.
constexpr double aside_max = 60;

/// A message with records of several partitions is several parcels.
struct Parcel {
    MessageView view;
    const Cargo* cargo = nullptr;
    bool is_dropped = false;
    bool has_arrived = false;  ///< its records wait for their turn
    bool is_dot = false;
    Path path = {};
    double length = 0;
    double last = 0;  ///< the distance at which it arrives
    double distance = 0;
    bool is_blocked = false;  ///< its link is cut

    const trace::Message& message() const { return view.message; }
    bool is_stopped() const { return is_dropped || is_blocked; }
    bool is_request() const { return message().kind == trace::Kind::request; }
    /// Empty unless it is the response of a broker that has rejected its records.
    std::string_view error() const {
        using enum core::ErrorCode;
        const bool is_known = cargo != nullptr && !is_request() && cargo->error != none &&
                              cargo->error != unknown_server_error;
        return is_known ? core::to_string(cargo->error) : std::string_view();
    }
    bool has_records() const {
        return cargo != nullptr && (is_request() || message().api == core::ApiKey::fetch ||
                                    message().api == core::ApiKey::share_fetch);
    }
};

/// Bookkeeping, which is a dot unless a fault strikes it.
bool is_routine(const Source& source, const trace::Message& message) {
    using enum core::ApiKey;
    const core::ApiKey api = message.api;
    if (api == fetch)
        return message.kind == trace::Kind::response || !source.shows(Layer::polling) ||
               std::ranges::count(source.cast.brokers, source.text(message.to)) == 0;
    return message.quiet || api == api_versions || api == metadata || api == broker_heartbeat ||
           api == heartbeat || api == find_coordinator || api == list_offsets ||
           api == broker_registration;
}

/// The part of a text's place that its letters take.
Rect ink_of(const scene::Item& text) {
    const double width = text_width(text.text, text.style);
    const double before = (text.rect.width - width) * std::to_underlying(text.style.align) / 2;
    return {text.rect.x + before, text.rect.centre().y - (text.style.size / 2), width,
            text.style.size};
}

class Parcels {
public:
    Parcels(Pad& pad, const Router& router, Rect area, bool has_cards)
        : pad_(pad), source_(pad.source), router_(router), area_(area), has_cards_(has_cards) {
        const auto& lost = source_.history.lost;
        for (auto one = std::ranges::lower_bound(lost, source_.time - source_.linger, {},
                                                 &History::LostMessage::time);
             one != lost.end() && one->event <= source_.now(); ++one)
            add(one->message, one->time, true);
        if (has_cards && !source_.emphasis.is_at_rest) add_waiting();
        std::vector<const MessageView*> flying;
        for (const MessageView& message : source_.view.in_flight()) flying.push_back(&message);
        std::ranges::sort(flying, {}, &MessageView::sent_event);
        for (const MessageView* message : flying) add(*message, source_.time, false);
        spread();
    }

    void draw() {
        for (const Parcel& parcel : parcels_)
            if (!parcel.is_dot && !parcel.has_arrived) draw_trail(parcel);
        for (const bool dots : {true, false})
            for (const Parcel& parcel : parcels_)
                if (parcel.is_dot == dots) draw(parcel);
    }

private:
    void add(const MessageView& message, core::Instant when, bool is_dropped) {
        const trace::Message& head = message.message;
        const auto add_part = [&](const Cargo* cargo) {
            const bool is_dot = !has_cards_ || (cargo == nullptr && message.held_by < 0 &&
                                                is_routine(source_, head));
            // Routine traffic is only in the way, until someone looks for it.
            if (is_dot && cargo == nullptr && !is_dropped && is_routine(source_, head) &&
                !source_.emphasis.tool && !source_.shows(Layer::polling))
                return;
            place({message, cargo, is_dropped, false, is_dot}, source_.progress(message, when));
        };
        if (const auto all = source_.history.cargo.find(head.message);
            all != source_.history.cargo.end()) {
            for (const Cargo& cargo : all->second) add_part(&cargo);
            return;
        }
        // The response to a commit matters only if it does not arrive.
        const bool is_commit = head.api == core::ApiKey::offset_commit &&
                               (head.kind == trace::Kind::request || is_dropped);
        const bool is_poll = head.api == core::ApiKey::fetch && !is_routine(source_, head);
        if (is_commit || is_poll || pad_.shows(Layer::requests)) add_part(nullptr);
    }

    /// Whether the records of `arrival` are still at the door of the node that they have reached.
    bool waits(const History::Arrival& arrival, const Cargo& cargo) const {
        const trace::Message& head = arrival.message;
        const NodeView* node = source_.view.node(head.to);
        if (arrival.gone <= source_.now() || scene::is_down(node) ||
            (node->state == ProcessState::up && node->since > arrival.time))
            return false;
        if (head.kind == trace::Kind::request) {
            const ProducerView* producer = source_.producer(source_.text(head.from));
            return producer != nullptr &&
                   std::ranges::contains(buffered_records(*producer), cargo.records.front());
        }
        const auto* reset =
            source_.history.fetch_resets.latest({head.to, cargo.partition}, source_.now());
        return (reset == nullptr || reset->event < arrival.event) &&
               std::ranges::any_of(source_.view.consumed(), [&](const ConsumedView& read) {
                   return read.node == head.to && read.partition == cargo.partition &&
                          read.position && read.position <= cargo.offset;
               });
    }

    void add_waiting() {
        const std::vector<History::Arrival>& all = source_.history.arrivals;
        const std::span past(all.begin(), std::ranges::upper_bound(all, source_.now(), {},
                                                                   &History::Arrival::event));
        for (const History::Arrival& one : past.last(std::min(past.size(), 2 * parcels_max)))
            if (const Cargo& cargo = source_.history.cargo.at(one.message.message).at(one.cargo);
                waits(one, cargo))
                place({.view = {one.message}, .cargo = &cargo, .has_arrived = true}, 1);
    }

    /// It has `part` of its way behind it. Negative: it is not drawn.
    void place(Parcel parcel, double part) {
        const std::string from = source_.text(parcel.message().from);
        const std::string to = source_.text(parcel.message().to);
        parcel.is_blocked = !parcel.has_arrived && source_.barriers != nullptr &&
                            source_.barriers->between(from, to) == scene::Barrier::cut;
        // Traffic that is too fast to follow would only flicker.
        const bool stands_still = parcel.is_stopped() || parcel.view.held_by >= 0 ||
                                  (parcel.has_arrived && parcel.is_request());
        const bool is_blur = source_.pace == Pace::skipping && !stands_still;
        std::size_t& count = parcel.is_dot ? dots_ : others_;
        if (part < 0 || count == parcels_max || is_blur) return;
        const Path corners = router_(from, to, parcel.cargo);
        if (corners.empty()) return;
        ++count;
        parcel.path = rounded(corners);
        parcel.length = scene::length_of(parcel.path);
        // It starts and ends next to its nodes, but a record goes on to its place in a log.
        const double margin = std::min(parcel.is_dot          ? 5.0
                                       : parcel.has_records() ? 18.0
                                                              : 28.0,
                                       parcel.length / 2);
        const bool lands =
            has_cards_ && parcel.has_records() && std::ranges::contains(source_.cast.brokers, to);
        parcel.last = parcel.length - (lands ? 0 : margin);
        parcel.distance = margin + (parcel.last - margin) *
                                       (parcel.is_dropped ? std::clamp(part, 0.2, 0.8) : part);
        parcels_.push_back(std::move(parcel));
    }

    /// Those on the same way follow each other.
    void spread() {
        std::map<std::tuple<trace::Name, trace::Name, trace::Partition>, std::vector<Parcel*>> ways;
        for (Parcel& parcel : parcels_)
            if (!parcel.is_dot)
                ways[{parcel.message().from, parcel.message().to,
                      parcel.cargo != nullptr ? parcel.cargo->partition : trace::Partition{}}]
                    .push_back(&parcel);
        for (const auto& [ends, same] : ways) {
            auto behind = static_cast<double>(same.size() - 1);
            const double gap =
                std::clamp((same.front()->length - 32) / std::max(behind, 1.0), 4.0, 34.0);
            double ahead = 1e9;
            for (Parcel* parcel : same) {
                ahead = parcel->distance =
                    std::min(std::max(parcel->distance, 16 + behind * gap), ahead - gap);
                --behind;
            }
        }
    }

    Colour color_of(const Parcel& parcel) const {
        if (parcel.is_stopped() || (parcel.is_dot && parcel.cargo == nullptr))
            return pad_.theme.edge;
        return parcel.has_records() ? pad_.theme.leader : pad_.theme.ink;
    }

    void draw_trail(const Parcel& parcel) {
        const double width = parcel.has_records() ? 2.5 : 1.5;
        pad_.sketch.polyline(scene::piece(parcel.path, 0, parcel.distance),
                             {color_of(parcel), width});
        if (!parcel.is_stopped() && parcel.distance < parcel.length)
            pad_.sketch.polyline(scene::piece(parcel.path, parcel.distance, parcel.length),
                                 {color_of(parcel), width, scene::Dash::dotted});
    }

    std::string api_of(const trace::Message& message) const {
        const auto is_service = [&](trace::Name node) {
            return source_.scenario.service(source_.text(node)) != nullptr;
        };
        return is_service(message.from) || is_service(message.to)
                   ? pad_.say("Call")
                   : std::string(core::to_string(message.api));
    }

    std::string words_of(const Parcel& parcel) const {
        if (const Cargo* cargo = parcel.cargo) {
            const std::string first =
                source_.label(cargo->records.front()) + (cargo->count > 1 ? "+" : "");
            return parcel.has_records()                    ? first
                   : cargo->error == core::ErrorCode::none ? "ack " + first
                                                           : pad_.say("{} rejected", first);
        }
        if (parcel.message().api == core::ApiKey::offset_commit && parcel.is_request())
            return pad_.say("commit");
        return parcel.is_request() ? api_of(parcel.message()) : pad_.say("response");
    }

    void begin(const Parcel& parcel, Rect rect) {
        const trace::Message& head = parcel.message();
        if (source_.is_live) return;
        if (parcel.has_arrived)
            return pad_.begin(EntityKind::mark, fmt::format("mark:arrived:{}", head.message.value),
                              rect, words_of(parcel),
                              pad_.say("waiting at {}", source_.text(head.to)));
        if (const auto known = entities_.find(head.message); known != entities_.end())
            return pad_.sketch.belong(known->second);
        std::string name = pad_.say(parcel.is_request() ? msg("{} request from {} to {}")
                                                        : msg("{} response from {} to {}"),
                                    api_of(head), source_.text(head.from), source_.text(head.to));
        std::string state = parcel.is_dropped          ? pad_.say("lost here")
                            : parcel.view.held_by >= 0 ? pad_.say("held")
                                                       : pad_.say("in flight");
        if (const Cargo* cargo = parcel.cargo) {
            name += fmt::format(" ({})", words_of(parcel));
            state += pad_.say(", records: {}", cargo->count);
            if (!parcel.error().empty()) state += pad_.say(", {}", parcel.error());
            if (cargo->attempt > 1) state += pad_.say(", try {}", cargo->attempt);
        }
        entities_[head.message] =
            pad_.sketch.begin(EntityKind::message, fmt::format("message:{}", head.message.value),
                              rect, std::move(name), std::move(state));
    }

    Rect around(Point at, Size size) const {
        return {std::max(area_.x, std::min(at.x - size.width / 2, area_.right() - size.width)),
                at.y - size.height / 2, size.width, size.height};
    }

    scene::Sprite sprite_of(const Parcel& parcel, Rect rect) const {
        return {scene::Sprite::Kind::message,
                sprite_id("message", parcel.message().message.value,
                          parcel.cargo != nullptr ? source_.text(parcel.cargo->partition) : ""),
                rect};
    }

    /// The receiver's cards of these records start where the message ends.
    void mark_landing(const Parcel& parcel, Size size) {
        scene::Sprite landing =
            sprite_of(parcel, around(scene::walk(parcel.path, parcel.last).at, size));
        landing.kind = scene::Sprite::Kind::token;
        landing.id = sprite_id("landing", landing.id);
        const std::string to = source_.text(parcel.message().to);
        for (const RecordId record : parcel.cargo->records)
            landing.offers.push_back(pad_.record_at(to, record));
        if (parcel.cargo->count > std::ssize(parcel.cargo->records))
            landing.offers.push_back(pad_.record_at(to, std::nullopt));
        const scene::SpriteScope unseen(pad_.sketch, std::move(landing));
    }

    bool covers_card(Rect rect) const {
        return std::ranges::any_of(pad_.list.entities, [&](const scene::Entity& one) {
            return one.kind == EntityKind::record && rect.contains(one.bounds.centre());
        });
    }

    bool covers_text(Rect rect) const {
        return std::ranges::any_of(pad_.list.items, [&](const scene::Item& item) {
            return !item.text.empty() && item.rect.intersects(rect) &&
                   ink_of(item).intersects(rect);
        });
    }

    /// In a still, it moves along its trail until it covers no name, card or other message. One
    /// that waits stays there for long, so it covers no text at all.
    std::optional<Rect> place_on_trail(const Parcel& parcel, Size size) const {
        constexpr double step = 6;
        for (int steps = 0; steps * step <= parcel.length; ++steps)
            for (const double distance :
                 {parcel.distance - (steps * step), parcel.distance + (steps * step)}) {
                if (distance < 0 || distance > parcel.length) continue;
                const Rect rect = around(scene::walk(parcel.path, distance).at, size);
                if (source_.pace != Pace::still ||
                    (pad_.free_place(rect, 0) && !covers_card(rect) &&
                     !(parcel.has_arrived && covers_text(rect))))
                    return rect;
            }
        return std::nullopt;
    }

    void draw_dot(const Parcel& parcel, Point at) {
        const Rect rect = Rect{at.x, at.y, 0, 0}.inset(-6);
        const scene::SpriteScope moving(pad_.sketch, sprite_of(parcel, rect));
        begin(parcel, rect);
        const bool is_filled = parcel.is_request() || parcel.cargo != nullptr;
        pad_.sketch.circle(at, 3.5, {is_filled ? color_of(parcel) : pad_.theme.ground},
                           {color_of(parcel), 1.2});
        pad_.sketch.end();
    }

    /// Where its trail has no room for it, it is a dot.
    void draw(const Parcel& parcel) {
        const Point at = scene::walk(parcel.path, parcel.distance).at;
        if (parcel.is_dot) return draw_dot(parcel, at);
        const scene::Theme& theme = pad_.theme;
        std::string words = words_of(parcel);
        // A wide card would hide the next one.
        if (parcel.has_records() && (words.size() > 4 || pad_.shows(Layer::batches)))
            words = fmt::format("×{}", parcel.cargo->count);
        const Size size = parcel.has_records()
                              ? Size{std::max(28.0, text_width(words, pad_.bold(14)) + 6), 32}
                              : Size{pad_.pill_width(words), 24};
        if (parcel.has_records() && !parcel.is_stopped()) mark_landing(parcel, size);
        const std::optional<Rect> place = place_on_trail(parcel, size);
        if (!place) return draw_dot(parcel, at);
        const Rect rect = *place;
        const scene::SpriteScope moving(pad_.sketch, sprite_of(parcel, rect));
        begin(parcel, rect);
        if (parcel.has_records()) {
            if (pad_.shows(Layer::batches)) pad_.sketch.box(rect.inset(-4), 4, {theme.out_of_sync});
            scene::CardStyle style =
                parcel.is_stopped() ? scene::idle_card(theme) : scene::leader_card(theme);
            if (!parcel.is_stopped()) style.edge = {theme.panel, 1};
            if (parcel.has_arrived) style = pad_.waiting_style();
            scene::draw_card(pad_.sketch, rect, words, style);
            pad_.uncovered.push_back(rect);
        } else {
            const bool is_ack = parcel.cargo != nullptr &&
                                parcel.cargo->error == core::ErrorCode::none &&
                                !parcel.is_stopped();
            pad_.pill(rect, words, theme.panel, {is_ack ? theme.good : color_of(parcel), 1.6});
        }
        draw_tag(parcel, rect);
        pad_.sketch.end();
    }

    /// Once for each way, because its parcels are close together.
    void draw_tag(const Parcel& parcel, Rect rect) {
        std::string tag;
        if (parcel.has_records() && parcel.cargo->attempt > 1) tag = pad_.say("retry");
        if (!parcel.error().empty()) tag = parcel.error();
        if (parcel.view.held_by >= 0) tag = pad_.say("held");
        if (parcel.is_blocked) tag = pad_.say("blocked");
        if (parcel.is_dropped) tag = pad_.say("dropped");
        const std::pair way(parcel.message().from, parcel.message().to);
        if (tag.empty() || parcel.has_arrived || tagged_.contains(way)) return;
        const auto place = pad_.free_place(
            around({rect.centre().x, rect.bottom() + 10}, {pad_.pill_width(tag) - 4, 19}),
            aside_max);
        if (!place) return;
        tagged_.insert(way);
        const scene::SpriteScope moving(
            pad_.sketch, {scene::Sprite::Kind::message, sprite_id("tag"), *place}, true);
        pad_.pill(*place, tag, pad_.theme.ink);
    }

    Pad& pad_;
    const Source& source_;
    const Router& router_;
    Rect area_;
    bool has_cards_;
    std::vector<Parcel> parcels_;
    std::size_t dots_ = 0;
    std::size_t others_ = 0;
    std::map<trace::MessageId, scene::EntityIndex> entities_;
    std::set<std::pair<trace::Name, trace::Name>> tagged_;
};

}  // namespace

void draw_parcels(Pad& pad, const Router& router, Rect area, bool has_cards) {
    Parcels(pad, router, area, has_cards).draw();
}

}  // namespace brokerscope::sim::stage
