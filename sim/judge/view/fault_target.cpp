#include "sim/judge/view/fault_target.h"

#include "sim/scenario/format/forms.h"

#include <algorithm>
#include <string>

namespace brokerscope::sim {

std::vector<scenario::NodeRefs> sides_of(std::string_view target) {
    std::vector<scenario::NodeRefs> sides(1);
    int depth = 0;
    std::size_t start = 0;
    for (std::size_t at = 0; at <= target.size(); ++at) {
        const char sign = at < target.size() ? target[at] : ',';
        depth += sign == '(' ? 1 : sign == ')' ? -1 : 0;
        if ((sign != ',' && sign != '|') || depth > 0) continue;
        std::string_view name = target.substr(start, at - start);
        if (name.starts_with(' ')) name.remove_prefix(1);
        if (name.ends_with(' ')) name.remove_suffix(1);
        std::string why;
        if (auto ref = scenario::parse_node(name, why)) sides.back().push_back(std::move(*ref));
        if (sign == '|') sides.emplace_back();
        start = at + 1;
    }
    return sides;
}

scenario::NodeRefs as_drawn(const scenario::NodeRefs& refs, std::string_view target,
                            std::size_t side) {
    if (std::ranges::find(refs, scenario::NodeRef::Kind::any, &scenario::NodeRef::kind) ==
        refs.end())
        return refs;
    const std::vector<scenario::NodeRefs> sides = sides_of(target);
    return side < sides.size() && sides[side].size() == refs.size() ? sides[side] : refs;
}

}  // namespace brokerscope::sim
