#include "sim/picture/scene/charts/figure_chart.h"

#include "sim/picture/scene/cards.h"
#include "sim/picture/scene/drawing/easel.h"
#include "sim/picture/scene/drawing/text_metrics.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::scene {

DrawList figure_chart(const FigureChart& chart, const Look& look) {
    const Theme& theme = look.theme;
    Easel easel(look);
    // Few bars are read from the last row of a class; many have to fit.
    const double lines = 3 + 2.9 * static_cast<double>(std::max<std::size_t>(chart.bars.size(), 5));
    const double scale = std::clamp(
        std::min(look.size.width / 900, look.size.height / (theme.text * lines)), 0.7, 2.5);
    const TextStyle title{.size = theme.text * 1.2 * scale, .bold = true, .colour = theme.ink};
    const TextStyle name{.size = theme.text * scale, .colour = theme.ink};
    const TextStyle value{.size = theme.text * 1.2 * scale, .bold = true, .colour = theme.ink};
    const double margin = 2 * theme.text * scale;
    const double head = margin + title.size * 2;
    easel.text({margin, margin * 0.6, look.size.width - 2 * margin, title.size * 1.6}, chart.title,
               title);
    std::int64_t most = 1;
    double widest = 0;
    for (const FigureBar& bar : chart.bars) {
        most = std::max(most, bar.amount);
        widest = std::max(widest, text_width(bar.value, value));
    }
    const double row = (look.size.height - head - margin * 0.4) /
                       static_cast<double>(std::max<std::size_t>(chart.bars.size(), 3));
    const double thick = std::min(row - name.size * 1.8, theme.text * 2.4 * scale);
    const double room = look.size.width - 2 * margin - widest - value.size * 1.5;
    double y = head;
    for (const FigureBar& bar : chart.bars) {
        const double length =
            bar.is_open
                ? room
                : std::max(room * static_cast<double>(bar.amount) / static_cast<double>(most), 2.0);
        const Rect all{margin, y, look.size.width - 2 * margin, name.size * 1.5 + thick};
        const EntityIndex entity = easel.entity(
            EntityKind::mark, fmt::format("mark:figure:{}", bar.name), all, bar.name, bar.value);
        if (bar.is_new)
            easel.box({all.x - margin * 0.3, all.y, all.width + margin * 0.6,
                       all.height + name.size * 0.3},
                      6, {theme.attention_tint}, {theme.attention, 2}, entity);
        easel.text({margin, y, all.width, name.size * 1.5}, bar.name, name, entity);
        const double top = y + name.size * 1.5;
        const Colour colour = bar.series == 0 ? theme.leader : series_color(bar.series - 1);
        easel.box({margin, top, length, thick}, 2, {bar.is_open ? transparent : colour},
                  bar.is_open ? Pen{theme.edge, theme.line, Dash::dashed} : Pen{}, entity);
        easel.text({margin + length + value.size * 0.6, top, widest + value.size, thick}, bar.value,
                   value, entity);
        y += row;
    }
    return std::move(easel).finish();
}

}  // namespace brokerscope::sim::scene
