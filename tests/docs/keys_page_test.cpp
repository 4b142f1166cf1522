// The table in docs/reference/scenario-keys.md is generated from the rows in sim/scenario/format.

#include "sim/scenario/format/shape.h"
#include "tests/support/generated_table.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>

namespace brokerscope::sim::scenario {
namespace {

std::string values_of(const Shape& shape) {
    if (shape.words.empty() || shape.takes_map() || shape.item != nullptr)
        return std::string(shape.what);
    const std::string words = fmt::format("`{}`", fmt::join(shape.words, "`, `"));
    return shape.scalar == Form::none ? words : fmt::format("{}, or {}", shape.what, words);
}

class KeyRows {
public:
    std::string of(const Shape& shape) {
        add(shape, "");
        return rows_;
    }

private:
    /// The map whose keys come below this one's, and what stands between them in a path.
    static std::pair<const Shape*, std::string> map_in(const Shape& shape) {
        if (!shape.keys.empty() && shape.item == nullptr) return {&shape, "/"};
        if (shape.item != nullptr && !shape.item->keys.empty()) return {shape.item, "/N/"};
        if (shape.value != nullptr && !shape.value->keys.empty()) return {shape.value, "/NAME/"};
        return {shape.keys.empty() ? nullptr : &shape, "/"};
    }

    void add(const Shape& shape, const std::string& prefix) {
        for (const Key& key : shape.keys) {
            if (key.pending) continue;
            const std::string path = prefix + std::string(key.name);
            const auto [inner, step] = map_in(*key.shape);
            std::string values = values_of(*key.shape);
            // Lessons have their own guide.
            bool has_rows = inner != nullptr && key.shape != &lesson_shape;
            if (has_rows && inner->keys.size() > 1) {
                const auto [first, is_new] = first_paths_.emplace(inner->keys.data(), path);
                if (!is_new) values = fmt::format("as `{}`", first->second);
                has_rows = is_new;
            }
            const std::string fallback =
                key.fallback.empty() ? "" : fmt::format("`{}`", key.fallback);
            rows_ += fmt::format("| `{}` | {} | {} | {} |\n", path, values,
                                 key.required ? "required" : fallback, key.help);
            if (has_rows) add(*inner, path + step);
            if (has_rows && inner != key.shape && !key.shape->keys.empty() &&
                key.shape->keys.data() != inner->keys.data())
                add(*key.shape, path + "/");
        }
    }

    std::string rows_;
    std::map<const Key*, std::string> first_paths_;
};

TEST(Docs, the_keys_page_lists_every_key_of_a_scenario) {
    expect_generated_table("docs/reference/scenario-keys.md",
                           "| Key | Value | Default | Meaning |\n| --- | --- | --- | --- |\n",
                           [](const std::string&) { return KeyRows().of(scenario_shape); });
}

}  // namespace
}  // namespace brokerscope::sim::scenario
