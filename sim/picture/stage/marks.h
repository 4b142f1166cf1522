#pragma once
// The text styles, labels and buttons that the stage shares with the controls around it.

#include "core/base/hash.h"
#include "sim/judge/view/records/harm.h"
#include "sim/language/speech.h"
#include "sim/picture/scene/cards.h"
#include "sim/picture/scene/drawing/icons.h"
#include "sim/picture/scene/drawing/text_metrics.h"

#include <initializer_list>
#include <optional>
#include <string>

namespace brokerscope::sim::stage {

using scene::Align;
using scene::Colour;
using scene::EntityKind;
using scene::HarmSign;
using scene::Icon;
using scene::Point;
using scene::Rect;
using scene::Size;
using scene::text_width;
using scene::TextStyle;

/// The ID of a sprite, or one of its origins, from texts and integers.
template <class... Parts>
std::uint64_t sprite_id(const Parts&... parts) {
    std::uint64_t id = 0;
    const auto add = [&id]<class Part>(const Part& part) {
        if constexpr (std::is_integral_v<Part>)
            id = core::hash_step(id, static_cast<std::uint64_t>(part));
        else
            id = core::hash64(std::string_view(part), id);
    };
    (add(parts), ...);
    return id;
}

/// What stays the same in a label whose counts or offsets change.
std::string without_numbers(std::string text);

struct Button {
    enum class Look : std::uint8_t { plain, flat, chosen, dark };
    std::string id;  ///< without `button:`
    std::string text;
    Icon icon = Icon::none;
    Look look = Look::plain;
    std::string name = {};  ///< for a screen reader, if the text does not say enough
    bool is_enabled = true;
};

struct Marks {
    Marks(scene::DrawList& into, const scene::Theme& look, std::string_view tongue)
        : list(into), sketch(into), theme(look), language(tongue) {}

    TextStyle plain(double size = 14, Align align = Align::left) const;
    TextStyle bold(double size = 16, Align align = Align::left) const;
    TextStyle quiet(double size = 14, Align align = Align::left) const;
    TextStyle harmful(double size = 14, Align align = Align::left) const;
    /// In the leader's color.
    TextStyle accented(double size = 14, Align align = Align::left) const;

    double pill_width(std::string_view text) const { return text_width(text, bold(14)) + 16; }
    void pill(Rect rect, std::string_view text, Colour fill, scene::Pen edge = {});
    /// A dark pill that ends at `right`. Returns its width.
    double badge(double right, double middle, const std::string& text);
    /// The first of `texts` that fits into `width`, as near to `center` as there is a free place.
    void centered_badge(Point center, double width, std::initializer_list<std::string> texts);
    /// The first of `texts` that fits, or else the last one in smaller letters. Returns its width.
    double write(Rect rect, std::initializer_list<std::string> texts, TextStyle style);
    /// The same for the name of a node or a partition, which nothing may cover.
    double write_name(Rect rect, std::initializer_list<std::string> texts, const TextStyle& style);
    /// The nearest place within `reach` that covers no name, pill or message.
    std::optional<Rect> free_place(Rect wanted, double reach) const;
    void arrow(Point from, Point to, scene::Pen pen);

    /// What is drawn while these exist moves together. A part's ID is unique within its frame.
    [[nodiscard]] scene::SpriteScope frame(Rect rect, std::uint64_t id);
    [[nodiscard]] scene::SpriteScope frame_part(Rect rect, std::uint64_t id);
    [[nodiscard]] scene::SpriteScope token_part(Rect rect, std::uint64_t id);
    /// `of` is what its bearer leads. The crown moves when another bears it.
    void crown(Rect rect, Colour color, std::string_view of);

    double width_of(const Button& button) const;
    /// A control that would be refused is drawn faint. It still takes a press, and says why.
    void button(Rect rect, const Button& button);
    /// Buttons that share the width of `rect`.
    void button_row(Rect rect, const std::vector<Button>& buttons);
    /// Wraps `text` to the width of `area`, from its top. Returns the bottom of the last line.
    double paragraph(Rect area, const std::string& text, const scene::TextStyle& style);
    /// Minus and plus for the control `id`, at the two ends of `rect`.
    void stepper(Rect rect, const std::string& id, const std::string& name,
                 const std::string& text);

    scene::DrawList& list;
    scene::Sketch sketch;
    const scene::Theme& theme;
    std::string_view language;
    Speech say{language};
    std::vector<Rect> uncovered;  ///< names, pills and messages
    /// Those of records. A message may pass over one, but does not step aside onto it.
    std::vector<Rect> labels;
};

/// Empty if none does.
std::string first_that_fits(std::initializer_list<std::string> texts, const TextStyle& style,
                            double width);

HarmSign sign_of(const Harm& harm);

/// `4.2 ms`, `150 ms`, `58 s`
std::string duration_text(core::Duration duration);

/// Hands out places on one line, so that its labels never overlap.
class LabelLine {
public:
    explicit LabelLine(Rect line) : line_(line) {}

    /// The free place that is nearest to `x`, and at most `reach` away from it.
    std::optional<Rect> claim(double x, double width, double reach);

private:
    Rect line_;
    std::vector<Rect> taken_;
};

}  // namespace brokerscope::sim::stage
