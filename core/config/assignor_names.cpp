#include "core/config/assignor_names.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::core {

ConfigResult parse_assignors(std::string_view key, std::span<const AssignorName> known,
                             std::string_view text, std::vector<std::string>& list) {
    std::vector<std::string> parsed;
    while (true) {
        const std::size_t comma = text.find(',');
        std::string_view one = text.substr(0, comma);
        while (one.starts_with(' ')) one.remove_prefix(1);
        while (one.ends_with(' ')) one.remove_suffix(1);
        const std::size_t package = one.rfind('.');
        const std::string_view plain =
            package == std::string_view::npos ? one : one.substr(package + 1);
        const auto assignor = std::ranges::find_if(known, [&](const AssignorName& candidate) {
            return plain == candidate.name || plain == candidate.of_class;
        });
        if (assignor == known.end()) {
            std::string names;
            for (const AssignorName& candidate : known)
                names += fmt::format("{}{}", names.empty() ? "" : ", ", candidate.of_class);
            return std::unexpected(
                fmt::format("{}: expected a list of {}, found \"{}\"", key, names, one));
        }
        if (std::ranges::find(parsed, assignor->name) != parsed.end())
            return std::unexpected(fmt::format("{}: \"{}\" is listed twice", key, one));
        parsed.emplace_back(assignor->name);
        if (comma == std::string_view::npos) break;
        text.remove_prefix(comma + 1);
    }
    list = std::move(parsed);
    return {};
}

}  // namespace brokerscope::core
