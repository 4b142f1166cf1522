#include "sim/screen/document/completion.h"

#include "core/config/config_table.h"
#include "sim/scenario/event_fields.h"
#include "sim/scenario/format/shape.h"
#include "sim/scenario/format/validate.h"
#include "sim/screen/document/setting_meanings.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

using scenario::Shape;

/// The keys and lists around the end of a text.
class CursorPath {
public:
    struct Step {
        std::string key;              ///< empty: an item of a list
        std::size_t indentation = 0;  ///< outside of braces
        int depth = 0;                ///< the braces and brackets around it
    };

    explicit CursorPath(std::string_view text) {
        for (std::size_t start = 0; start <= text.size();) {
            const std::size_t end = std::min(text.find('\n', start), text.size());
            read_line(text.substr(start, end - start), end == text.size());
            start = end + 1;
        }
    }

    std::vector<Step> steps;
    std::string word;         ///< that is being typed
    bool expects_key = true;  ///< or a value
    bool is_in_text = false;  ///< in a comment or between quotes

private:
    void read_line(std::string_view line, bool is_last) {
        std::size_t at = std::min(line.find_first_not_of(" \r"), line.size());
        word.clear();
        is_in_text = at < line.size() && line[at] == '#';
        if (is_in_text || (at == line.size() && !is_last)) return;
        if (open_.empty()) start_block_line(line, at);
        for (char quote = 0; at < line.size(); ++at) {
            const char c = line[at];
            if (quote != 0 || ((c == '"' || c == '\'') && word.empty())) {
                if (quote != 0 && c != quote) word += c;
                quote = quote == 0 ? c : c == quote ? '\0' : quote;
                is_in_text = quote != 0;
            } else if (c == '#' && line[at - 1] == ' ') {
                is_in_text = true;
                return;
            } else if (c == ':' && expects_key &&
                       (at + 1 == line.size() || line[at + 1] == ' ' || line[at + 1] == '\r')) {
                steps.push_back({std::exchange(word, {}), indentation_, depth()});
                expects_key = false;
            } else if (!take_punctuation(c) && (c != ' ' || !word.empty())) {
                word += c;
            }
        }
    }

    void start_block_line(std::string_view line, std::size_t& at) {
        const bool is_item = line.substr(at).starts_with("- ");
        // The items of a list may stand directly below their key.
        while (!steps.empty() && steps.back().indentation >= at &&
               !(is_item && steps.back().indentation == at && !steps.back().key.empty()))
            steps.pop_back();
        if (is_item) {
            steps.push_back({"", at, 0});
            at = std::min(line.find_first_not_of(' ', at + 1), line.size());
        }
        indentation_ = at;
        expects_key = true;
    }

    bool take_punctuation(char c) {
        if ((c == '{' || c == '[') && word.empty()) {
            open_ += c;
        } else if (!open_.empty() && (c == ',' || c == '}' || c == ']')) {
            while (!steps.empty() && steps.back().depth == depth()) steps.pop_back();
            if (c != ',') open_.pop_back();
        } else {
            return false;
        }
        word.clear();
        const bool begins = c != '}' && c != ']';
        expects_key = begins && open_.back() == '{';
        if (begins && !expects_key) steps.push_back({"", indentation_, depth()});
        return true;
    }

    int depth() const { return static_cast<int>(open_.size()); }

    std::string open_;  // braces and brackets
    std::size_t indentation_ = 0;
};

void add_keys(const Shape& shape, std::string_view language,
              std::vector<Completions::Choice>& choices) {
    for (const scenario::Key& key : shape.keys)
        if (!key.pending)
            choices.push_back({std::string(key.name) + ": ",
                               std::string(key.help.empty() ? key.shape->what : key.help),
                               std::string(key.fallback)});
    if (const auto role = scenario::settings_of(shape.names))
        for (const core::ConfigKey& key : core::config_table(*role))
            if (key.modelled)
                choices.push_back({std::string(key.name) + ": ",
                                   meaning_of(*role, key.name, language),
                                   std::string(key.default_text)});
    if (shape.names == scenario::Names::event || shape.names == scenario::Names::maybe_event)
        for (const std::string_view kind : scenario::event_kind_names())
            choices.push_back({std::string(kind) + ": ", "an event"});
}

void add_values(const Shape* shape, const core::ConfigKey* setting,
                std::vector<Completions::Choice>& choices) {
    if (shape != nullptr)
        for (const std::string_view word : shape->words) choices.push_back({std::string(word), {}});
    if (setting != nullptr && !setting->choices.empty())
        for (const auto word : std::views::split(setting->choices, '|'))
            choices.push_back({std::string(word.begin(), word.end()), {}});
    if ((shape != nullptr && shape->scalar == scenario::Form::boolean) ||
        (setting != nullptr && setting->type == core::ConfigType::boolean))
        choices.insert(choices.end(), {{"true", {}}, {"false", {}}});
}

}  // namespace

Completions completions_after(std::string_view before, std::string_view language) {
    const CursorPath path(before);
    if (path.is_in_text || !before.ends_with(path.word)) return {};
    const Shape* shape = &scenario::scenario_shape;
    const core::ConfigKey* setting = nullptr;
    for (const CursorPath::Step& step : path.steps) {
        if (shape == nullptr) return {};
        // Where a list may have a single item, the item can stand for it.
        if (!step.key.empty() && !shape->takes_map() && shape->item != nullptr) shape = shape->item;
        const scenario::Key* key = shape->key(step.key);
        const auto role = scenario::settings_of(shape->names);
        setting = role && key == nullptr ? core::find_config(*role, step.key) : nullptr;
        shape = step.key.empty() ? shape->item : key != nullptr ? key->shape : shape->value;
    }
    Completions found{.typed = path.word.size()};
    if (!path.expects_key)
        add_values(shape, setting, found.choices);
    else if (shape != nullptr)
        add_keys(shape->takes_map() || shape->item == nullptr ? *shape : *shape->item, language,
                 found.choices);
    std::erase_if(found.choices, [&](const Completions::Choice& one) {
        return !one.text.contains(path.word) || one.text == path.word;
    });
    std::ranges::stable_partition(found.choices, [&](const Completions::Choice& one) {
        return one.text.starts_with(path.word);
    });
    return found;
}

}  // namespace brokerscope::sim
