#include "sim/picture/scene/disk/disk_parts.h"
#include "sim/picture/scene/drawing/text_metrics.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::sim::scene {

namespace {

/// What is over stays on the screen for so long, in its seconds.
constexpr double fades_in = 1.2;

class DevicePainter {
public:
    explicit DevicePainter(const DiskPicture& picture)
        : picture_(picture), plan_(picture.plan), theme_(picture.easel.theme()) {
        for (const DeviceRequest& request : picture.view.requests) {
            if (request.begun > picture.now)
                ++waiting_;
            else
                before_ = std::exchange(current_, &request);
        }
    }

    void paint() {
        const Pen track = picture_.pen(theme_.link, 1);
        const double y = plan_.arm.bottom();
        picture_.easel.line({plan_.arm.x, y}, {plan_.others.right(), y}, track);
        if (current_ != nullptr) paint_head(y);
        paint_state();
    }

private:
    bool is_busy() const { return current_ != nullptr && picture_.now < current_->done; }

    /// Where in the picture the device stands behind a request.
    double x_of(const DeviceRequest& request) const {
        const auto box = std::ranges::find_if(plan_.segments, [&](const SegmentBox& one) {
            return std::cmp_less_equal(one.first, request.segment) &&
                   std::cmp_less(request.segment, one.end);
        });
        if (request.segment < 0 || box == plan_.segments.end()) return plan_.others.centre().x;
        std::int64_t before = 0, all = 0;
        for (std::size_t i = box->first; i < box->end; ++i) {
            if (std::cmp_less(i, request.segment)) before += picture_.view.segments[i].size;
            all += picture_.view.segments[i].size;
        }
        const double part = static_cast<double>(before + request.position) /
                            static_cast<double>(std::max<std::int64_t>(all, 1));
        return box->rect.x + box->rect.width * std::clamp(part, 0.0, 1.0);
    }

    /// It stands where the last request ended, or is on its way there.
    void paint_head(double y) {
        const double to = x_of(*current_);
        double x = to;
        if (is_busy() && before_ != nullptr) {
            const double from = x_of(*before_);
            const double part = static_cast<double>((picture_.now - current_->begun).ns) /
                                static_cast<double>((current_->done - current_->begun).ns);
            x = from + (to - from) * part;
            if (current_->seeks && picture_.view.has_arm)
                picture_.easel.line({from, y - plan_.small * 0.3}, {to, y - plan_.small * 0.3},
                                    picture_.pen(theme_.ink, 1.6, Dash::dashed));
        }
        const double head = plan_.text * 0.42;
        const EntityIndex entity = picture_.easel.entity(
            EntityKind::mark, "mark:disk-head", {x - head, y - head * 1.7, 2 * head, head * 1.7},
            picture_.easel.say("read/write head"), words());
        picture_.easel.polygon({{x, y}, {x - head, y - head * 1.7}, {x + head, y - head * 1.7}},
                               {.colour = is_busy() ? theme_.ink : theme_.quiet},
                               picture_.pen(theme_.panel, 0.7), entity);
    }

    /// What it does or did last.
    std::string words() const {
        const Translatable what = current_->writes ? msg("writes {}") : msg("reads {}");
        std::string text = picture_.easel.say(what, bytes_text(current_->count));
        if (current_->seeks && picture_.view.has_arm) text += picture_.easel.say(", seeks first");
        return text;
    }

    void paint_state() {
        const double age = current_ == nullptr || picture_.pace.ns <= 0
                               ? fades_in
                               : static_cast<double>((picture_.now - current_->done).ns) /
                                     static_cast<double>(picture_.pace.ns);
        std::string text;
        Colour colour = theme_.ink;
        if (picture_.view.is_stalled) {
            text = picture_.easel.say("not responding");
            colour = theme_.ink;
        } else if (current_ != nullptr && age < fades_in) {
            text = words();
        } else {
            text = picture_.easel.say("idle");
            colour = theme_.quiet;
        }
        if (waiting_ > 0) text += picture_.easel.say(" · {} queued", waiting_);
        const Rect row{plan_.arm.x, plan_.arm.y, plan_.arm.width, plan_.arm.height * 0.9};
        const TextStyle style = picture_.small(colour, Align::left, is_busy());
        picture_.easel.text(row, text, style);
        // Whoever waits stands in a row behind the words.
        const double side = plan_.small * 0.6;
        double x = row.x + text_width(text, style) + side;
        for (const DeviceRequest& request : picture_.view.requests) {
            if (request.begun <= picture_.now || x + side > row.right()) continue;
            picture_.easel.box({x, row.centre().y - side / 2, side, side}, 1,
                               {.colour = request.writes ? theme_.leader : theme_.panel},
                               picture_.pen(theme_.leader));
            x += side * 1.4;
        }
    }

    const DiskPicture& picture_;
    const DiskPlan& plan_;
    const Theme& theme_;
    const DeviceRequest* current_ = nullptr;  ///< the last that has begun
    const DeviceRequest* before_ = nullptr;
    std::int64_t waiting_ = 0;
};

}  // namespace

Brush DiskPicture::unsynced() const {
    return {.colour = easel.theme().out_of_sync,
            .hatch = Hatch::diagonal,
            .hatch_colour = faded(easel.theme().on_light, 0.35)};
}

void paint_device(const DiskPicture& picture) { DevicePainter(picture).paint(); }

}  // namespace brokerscope::sim::scene
