#include "sim/pages/picture_json.h"

#include <cstdint>
#include <utility>

namespace brokerscope::sim::web {

namespace {

class PictureWriter {
public:
    explicit PictureWriter(std::string& out) : out_(out) {}

    void panes(const std::vector<Pane>& panes) {
        array(panes, [&](const Pane& pane) {
            out_ += fmt::format(R"({{"x":{},"y":{},"scale":{},"width":{},"height":{},"ground":)",
                                pane.at.x, pane.at.y, pane.scale, pane.list.size.width,
                                pane.list.size.height);
            color(pane.list.ground);
            out_ += R"("items":)";
            array(pane.list.items, [&](const scene::Item& one) { item(one); });
            out_ += R"("entities":)";
            array(pane.list.entities, [&](const scene::Entity& one) { entity(one); });
            close('}');
        });
    }

private:
    // Every value is followed by a comma, which `close` takes back.
    void close(char bracket) {
        if (out_.back() == ',') out_.pop_back();
        out_ += bracket;
        out_ += ',';
    }

    void array(const auto& all, const auto& write) {
        out_ += '[';
        for (const auto& one : all) write(one);
        close(']');
    }

    void integer(std::int64_t value) {
        const fmt::format_int digits(value);
        out_.append(digits.data(), digits.size());
        out_ += ',';
    }

    /// In hundredths of a pixel: integers are much quicker to write and to read.
    void length(double pixels) {
        constexpr double most = 1e9;
        const bool is_number = -most < pixels && pixels < most;
        integer(is_number ? static_cast<std::int64_t>(pixels * 100) : 0);
    }

    void color(scene::Colour one) {
        integer(std::int64_t{one.red} << 24 | one.green << 16 | one.blue << 8 | one.alpha);
    }

    void rect(const scene::Rect& one) {
        for (const double value : {one.x, one.y, one.width, one.height}) length(value);
    }

    void string(std::string_view text) {
        out_ += '"';
        for (const char sign : text) {
            if (sign == '"' || sign == '\\' || static_cast<unsigned char>(sign) < 0x20)
                out_ += fmt::format("\\u{:04x}", static_cast<int>(sign));
            else
                out_ += sign;
        }
        out_ += "\",";
    }

    void item(const scene::Item& one) {
        out_ += '[';
        integer(std::to_underlying(one.kind));
        rect(one.rect);
        if (one.kind == scene::Item::Kind::text) {
            string(one.text);
            length(one.style.size);
            color(one.style.colour);
            integer(std::to_underlying(one.style.align));
            for (const bool flag :
                 {one.style.bold, one.style.face == scene::Face::mono, one.style.strike})
                integer(flag ? 1 : 0);
            return close(']');
        }
        length(one.radius);
        color(one.fill.colour);
        integer(std::to_underlying(one.fill.hatch));
        color(one.fill.hatch_colour);
        color(one.pen.colour);
        length(one.pen.width);
        integer(std::to_underlying(one.pen.dash));
        array(one.points, [&](scene::Point point) {
            length(point.x);
            length(point.y);
        });
        close(']');
    }

    void entity(const scene::Entity& one) {
        out_ += '[';
        string(one.id);
        rect(one.bounds);
        string(one.name);
        string(one.description);
        close(']');
    }

    std::string& out_;
};

}  // namespace

std::string text_of(const Json& json) {
    return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

std::string frame_json(const Frame& frame) {
    std::string out = R"({"panes":)";
    PictureWriter(out).panes(frame.panes);
    out += R"("timeline":)";
    PictureWriter(out).panes(frame.timeline);
    return out +
           fmt::format(R"("isMoving":{},"state":{}}})", frame.is_moving, text_of(frame.state));
}

}  // namespace brokerscope::sim::web
