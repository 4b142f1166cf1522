#pragma once
// A document's settings as a form: every modeled one by its name, with its meaning. A change is a
// `PATH=VALUE` for `with_setting`.

#include "sim/screen/document/run_document.h"

#include <functional>
#include <string>
#include <vector>

namespace brokerscope::sim {

struct SettingField {
    std::string name;
    std::string path;
    std::string value = {};     ///< as YAML; empty: it is not set
    std::string fallback = {};  ///< what holds then; may be empty
    std::string meaning = {};
    std::vector<std::string> choices = {};
};

/// The run, the cluster, a topic or a client.
struct SettingSection {
    std::string title;
    std::string removal = {};  ///< the path to remove; empty: it cannot be removed
    std::vector<SettingField> fields = {};
};

struct SettingsForm {
    static constexpr std::size_t fields_max = 120;

    std::vector<SettingSection> sections;
    std::size_t omitted = 0;  ///< fields beyond that limit
};

using PathFilter = std::function<bool(const std::string&)>;

/// Without a `filter`, the settings that the text has, and those that matter most. Otherwise, all
/// whose name, meaning or section has each of its words. Empty if the text is invalid.
SettingsForm settings_form(const RunDocument& document, std::string_view filter,
                           std::string_view language, const PathFilter& offers = {});

enum class NewPart : std::uint8_t { topic, producer, consumer };

/// Adds a topic, or a client of the last topic. An empty `name` gets a free one.
std::expected<RunDocument, std::string> with_new_part(const RunDocument& document, NewPart part,
                                                      std::string name, std::string_view language);

}  // namespace brokerscope::sim
