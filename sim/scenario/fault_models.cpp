#include "sim/scenario/fault_models.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim::scenario {

std::string_view to_string(FaultModel model) {
    return fault_model_names[static_cast<std::size_t>(model)];
}

std::string to_string(const std::vector<FaultModel>& models) {
    std::string text;
    for (const FaultModel model : models) {
        if (!text.empty()) text += ',';
        text += to_string(model);
    }
    return text;
}

std::expected<std::vector<FaultModel>, std::string> parse_fault_models(std::string_view text) {
    std::vector<FaultModel> models;
    for (std::size_t start = 0; start <= text.size();) {
        const std::size_t comma = std::min(text.find(',', start), text.size());
        std::string_view name = text.substr(start, comma - start);
        start = comma + 1;
        while (name.starts_with(' ')) name.remove_prefix(1);
        while (name.ends_with(' ')) name.remove_suffix(1);
        const auto known = std::ranges::find(fault_model_names, name);
        if (known == fault_model_names.end())
            return std::unexpected(fmt::format("\"{}\" is not a fault model; the models are {}",
                                               name, fmt::join(fault_model_names, ", ")));
        models.push_back(static_cast<FaultModel>(known - fault_model_names.begin()));
    }
    std::ranges::sort(models);
    models.erase(std::ranges::unique(models).begin(), models.end());
    return models;
}

}  // namespace brokerscope::sim::scenario
