#pragma once
// Settings that hold from the start of a sandbox's run: a fix that `explain` has tested, or a
// change in the settings form. Each holds for every topic, producer or consumer, including later
// ones.

#include "sim/screen/document/settings_form.h"
#include "sim/screen/sandbox/model/script.h"

#include <expected>
#include <span>
#include <string>
#include <string_view>

namespace brokerscope::sim::sandbox {

/// The same actions at the same times, with `settings`: arguments of `--set` for the sandbox's
/// scenario. The error is a sentence for the user.
std::expected<Script, std::string> with_settings(Script script,
                                                 std::span<const std::string> settings,
                                                 std::string_view language);

/// Whether `path` may be one of `Setup::others`.
bool is_other_setting(std::string_view path);

/// Those of the topic at this place, of its clients and of the brokers.
SettingsForm form_of(Setup setup, std::size_t topic, std::string_view filter,
                     std::string_view language);

}  // namespace brokerscope::sim::sandbox
