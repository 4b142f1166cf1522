#pragma once
// The page of the settings form, for a document and for the live sandbox.

#include "sim/language/speech.h"
#include "sim/screen/document/settings_form.h"
#include "sim/screen/page/page.h"

#include <optional>
#include <string>

namespace brokerscope::sim::ui {

/// What the user has typed, apart from the settings themselves.
struct SettingsState {
    std::string filter;
    std::string name;     ///< of a new topic or client
    std::string refusal;  ///< of the last change

    /// False for any action but typing.
    bool take(const Action& action);
};

Block settings_page(const RunDocument& document, const SettingsState& state, const Speech& say);
/// The same without new parts, which the sandbox has controls for.
Block live_settings_page(const SettingsForm& form, const SettingsState& state, const Speech& say);

/// `PATH=VALUE`. Pre: its verb is `set`.
std::string setting_of(const Action& action);

struct DocumentChange {
    RunDocument document;
    std::string name;  ///< for its branch
};

/// What the front end should run next. Nothing if the action is only typing, or is refused.
std::optional<DocumentChange> change_by(const Action& action, const RunDocument& document,
                                        SettingsState& state, const Speech& say);

}  // namespace brokerscope::sim::ui
