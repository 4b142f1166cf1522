#include "sim/language/text.h"

namespace brokerscope::sim::scenario {

const std::string& Text::in(std::string_view language) const {
    static const std::string nothing;
    for (const std::string_view wanted : {language, std::string_view{}, std::string_view{"en"}}) {
        const auto found = by_language.find(wanted);
        if (found != by_language.end()) return found->second;
    }
    return by_language.empty() ? nothing : by_language.begin()->second;
}

}  // namespace brokerscope::sim::scenario
