#pragma once
// The table of remedies: the settings and application behaviors that can prevent a harm. `explain`
// applies its rows to a scenario, `audit` to configuration files, and the sandbox to its controls.

#include "sim/explain/rerun/setting.h"
#include "sim/explain/rerun/symptom.h"
#include "sim/language/catalog.h"

#include <functional>
#include <span>

namespace brokerscope::sim::cause {

struct Edit {
    enum class Op : std::uint8_t {
        require,  ///< the row applies only if the value is one of `a|b`; `*`: any but none
        set,
        replace,  ///< like `set`, but only if the key has a value
        at_least,
        at_most,
        raise,  ///< a limit: to its default if it is lower, or else tenfold
    };
    Op op = Op::set;
    Scope scope = Scope::producer;
    std::string_view key;         ///< a `*` in a path stands for each item
    std::string_view value = {};  ///< `$`: the name of the client; `@`: of its new database
};

struct Remedy {
    std::string_view id;
    Symptoms helps = 0;
    /// For `explain`: the row is a candidate only if the history has one of these mechanisms,
    /// settings, checks or fault actions, written as `a|b`. Empty: always.
    std::string_view clues;
    /// The first one that is no requirement is the remedy. The others only make it valid.
    std::vector<Edit> edits;
    Translatable advice = {};  ///< what else the user must do or know
    /// It gives up a protection that other rows add, so it is only tried alone.
    bool is_tradeoff = false;
};

/// A row that removes a cause comes before one that works around it.
std::span<const Remedy> remedies();
/// Pre: the table has this ID.
const Remedy& remedy(std::string_view id);

/// The value in force; nothing if there is no such scope.
using ValueLookup = std::function<std::optional<std::string>(Scope, std::string_view key)>;
struct NewValue {
    Scope scope;
    std::string_view key;
    std::string value;
};
/// What the remedy changes. Empty if it does not apply, or is already in force.
std::vector<NewValue> changes_of(const Remedy& remedy, const ValueLookup& lookup);

/// Whether `value` is one of `choices`, which are separated by `|`.
bool is_one_of(std::string_view value, std::string_view choices);

}  // namespace brokerscope::sim::cause
