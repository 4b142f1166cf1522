#include "sim/explain/remedy/remedies.h"
#include "core/base/assert.h"
#include "sim/explain/rerun/settings_in_force.h"

#include <fmt/format.h>
#include <algorithm>

namespace brokerscope::sim::cause {

namespace {

/// Nothing if `now` is good enough.
std::optional<std::string> value_after(const Edit& edit, const std::string& now) {
    const std::int64_t number = number_in(now), bound = number_in(edit.value);
    switch (edit.op) {
        case Edit::Op::require: UNREACHABLE("a requirement has no value");
        case Edit::Op::set: break;
        case Edit::Op::replace:
            if (now.empty()) return std::nullopt;
            break;
        case Edit::Op::at_least:
            if (number >= bound || number < 0) return std::nullopt;
            break;  // -1: no limit
        case Edit::Op::at_most:
            if (number <= bound) return std::nullopt;
            break;
        case Edit::Op::raise: {
            const std::int64_t usual = number_in(default_value(edit.scope, edit.key));
            if (number < 0 || number > INT64_MAX / 10) return std::nullopt;
            return std::to_string(number < usual || usual < 0
                                      ? usual
                                      : std::min(10 * number, largest_value(edit.scope, edit.key)));
        }
    }
    return now == edit.value ? std::nullopt : std::optional(std::string(edit.value));
}

}  // namespace

bool is_one_of(std::string_view value, std::string_view choices) {
    return choices == "*" ? !value.empty()
                          : fmt::format("|{}|", choices).contains(fmt::format("|{}|", value));
}

const Remedy& remedy(std::string_view id) {
    const auto found = std::ranges::find(remedies(), id, &Remedy::id);
    ASSERT(found != remedies().end(), "there is no such remedy");
    return *found;
}

std::vector<NewValue> changes_of(const Remedy& remedy, const ValueLookup& lookup) {
    std::vector<NewValue> changes;
    for (const Edit& edit : remedy.edits) {
        const std::optional<std::string> now = lookup(edit.scope, edit.key);
        if (edit.op == Edit::Op::require) {
            // After the remedy itself, a requirement only limits the edits that follow.
            if (!now || !is_one_of(*now, edit.value)) break;
        } else if (std::optional<std::string> value =
                       now ? value_after(edit, *now) : std::nullopt) {
            changes.push_back({edit.scope, edit.key, std::move(*value)});
        } else if (changes.empty()) {
            break;
        }
    }
    return changes;
}

}  // namespace brokerscope::sim::cause
