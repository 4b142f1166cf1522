#pragma once
// Text in both of the product's languages. `Speech` chooses one and fills in its values.

#include <string_view>

namespace brokerscope::sim {

struct Bilingual {
    std::string_view en;
    std::string_view zh;

    /// `language` is `en` or `zh`.
    constexpr std::string_view in(std::string_view language) const {
        return language == "zh" ? zh : en;
    }
};

}  // namespace brokerscope::sim
