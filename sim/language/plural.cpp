#include "sim/language/plural.h"

namespace brokerscope::sim {

std::string with_count(const Speech& say, PluralMessage message, std::int64_t count,
                       Arguments arguments) {
    // read_catalog.cmake stores each form under this context.
    const std::string form =
        fmt::format("plural {}", plural_form(say.language(), static_cast<std::uint64_t>(count)));
    std::string_view pattern = Translatable(form, message.many).in(say.language());
    if (pattern.data() == message.many.data() && count == 1) pattern = message.one;
    arguments.emplace_back("n", count);
    return Speech("en")(Translatable({}, pattern), arguments);
}

}  // namespace brokerscope::sim
