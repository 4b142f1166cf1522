#include "sim/picture/stage/chapter_strip.h"

#include "sim/picture/stage/marks.h"

#include <algorithm>

namespace brokerscope::sim::stage {

scene::DrawList chapter_strip(std::span<const Chapter> chapters, const scene::Look& look) {
    constexpr double dot_width = 26;
    const scene::Theme& theme = look.theme;
    scene::DrawList list{.size = look.size, .ground = theme.ground};
    Marks pad(list, theme, look.language);
    const double side = look.size.width < 600 ? 6 : 18;
    const double room = look.size.width - (2 * side);
    const double dots = dot_width * static_cast<double>(chapters.size());
    const auto width_of = [&](const Chapter& one) {
        return text_width(one.title, pad.bold(15)) + 14;
    };
    double titles = 0;
    for (const Chapter& one : chapters) titles += width_of(one);
    for (double x = side; const Chapter& one : chapters) {
        const bool has_title = one.is_current || dots + titles <= room;
        const double title = has_title ? std::min(width_of(one), room - dots) : 0;
        const Rect place{x, 3, dot_width + title, look.size.height - 4};
        pad.sketch.begin(EntityKind::button, std::string(chapter_entity) + one.id, place, one.title,
                         one.is_current    ? pad.say("the current chapter")
                         : one.is_finished ? pad.say("finished")
                                           : "");
        pad.sketch.circle({x + (dot_width / 2), place.centre().y}, 7,
                          {one.is_current    ? theme.attention
                           : one.is_finished ? theme.ink
                                             : theme.panel},
                          {one.is_current || one.is_finished ? theme.ink : theme.edge, 1.8});
        if (has_title)
            pad.write({x + dot_width, place.y, title, place.height}, {one.title},
                      one.is_current ? pad.bold(15) : pad.quiet(15));
        pad.sketch.end();
        x = place.right();
    }
    return list;
}

}  // namespace brokerscope::sim::stage
