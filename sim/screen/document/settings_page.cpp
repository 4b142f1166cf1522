#include "sim/screen/document/settings_page.h"

#include "core/base/assert.h"

#include <algorithm>
#include <array>
#include <utility>

namespace brokerscope::sim::ui {

namespace {

/// In the order of `NewPart`.
constexpr std::array<std::pair<const char*, Translatable>, 3> new_parts{
    {{"addTopic", msg("+ Topic")},
     {"addProducer", msg("+ Producer")},
     {"addConsumer", msg("+ Consumer")}}};

std::string without_quotes(std::string path) {
    std::erase(path, '"');
    return path;
}

void add_section(Block& list, const SettingSection& section, const Speech& say) {
    using Kind = Block::Kind;
    Block& head = list.add(Kind::row, "section:" + section.title);
    head.add_text(section.title, Tone::heading);
    if (!section.removal.empty()) {
        Block& remove = head.add(Kind::button, "remove:" + without_quotes(section.removal),
                                 say("Remove"), {Verb::set, {}, section.removal});
        remove.label = say("Remove: {}", section.title);
        remove.tone = Tone::flat;
    }
    for (const SettingField& field : section.fields) {
        Block& line = list.add(Kind::row, "about:" + without_quotes(field.path));
        Block& words = line.add(Kind::column);
        words.add_text(field.name);
        words.add_text(field.meaning, Tone::quiet);
        Block& input = line.add_field(Kind::setting, "setting:" + without_quotes(field.path),
                                      field.fallback, {Verb::set, {}, field.path}, field.value);
        input.label = section.title + ": " + field.name;
        for (const std::string& choice : field.choices) input.add_text(choice);
    }
}

/// Its last part is for more controls.
Block form_page(const SettingsForm& form, const SettingsState& state, const Speech& say) {
    using Kind = Block::Kind;
    Block page;
    page.add_field(Kind::filter, "settingFilter", say("Find any setting by its name or meaning"),
                   {Verb::find}, state.filter);
    Block& list = page.add(Kind::list, "settingsForm");
    list.value = state.filter;
    for (const SettingSection& section : form.sections) add_section(list, section, say);
    if (form.omitted > 0)
        list.add_text(say("{} more. Type a name above to find them.", form.omitted), Tone::quiet);
    if (form.sections.empty() && !state.filter.empty())
        list.add_text(say("No modeled setting matches."), Tone::quiet);
    page.add(Kind::column, "settingsFoot").add_text(state.refusal, Tone::mistake, "refusal");
    return page;
}

}  // namespace

bool SettingsState::take(const Action& action) {
    if (action.verb != Verb::find && action.verb != Verb::set_name) return false;
    (action.verb == Verb::find ? filter : name) = action.value;
    refusal.clear();
    return true;
}

Block settings_page(const RunDocument& document, const SettingsState& state, const Speech& say) {
    Block page = form_page(settings_form(document, state.filter, say.language()), state, say);
    Block& adding = page.parts.back().add(Block::Kind::row, "adding");
    adding.add_field(Block::Kind::filter, "newName", say("Name"), {Verb::set_name}, state.name)
        .label = say("Name of a new topic or client");
    for (std::size_t i = 0; const auto& [id, text] : new_parts)
        adding.add(Block::Kind::button, id, say(text), {Verb::add_part, std::to_string(i++)});
    return page;
}

Block live_settings_page(const SettingsForm& form, const SettingsState& state, const Speech& say) {
    Block page = form_page(form, state, say);
    Block& foot = page.parts.back().add(Block::Kind::row, "live");
    foot.add_text(say("Changes apply from the start of the run."), Tone::quiet);
    foot.add(Block::Kind::button, "editText", say("Open as a document"), {Verb::edit_text});
    return page;
}

std::string setting_of(const Action& action) {
    ASSERT(action.verb == Verb::set);
    const std::size_t first = action.value.find_first_not_of(' ');
    if (first == std::string::npos) return action.target + "=null";
    return action.target + "=" +
           action.value.substr(first, action.value.find_last_not_of(' ') + 1 - first);
}

std::optional<DocumentChange> change_by(const Action& action, const RunDocument& document,
                                        SettingsState& state, const Speech& say) {
    if (state.take(action) || (action.verb != Verb::set && action.verb != Verb::add_part))
        return std::nullopt;
    const auto part =
        static_cast<std::size_t>(std::min<std::uint64_t>(action.number(), new_parts.size() - 1));
    auto changed = action.verb == Verb::set ? with_setting(document, setting_of(action))
                                            : with_new_part(document, static_cast<NewPart>(part),
                                                            state.name, say.language());
    state.refusal = changed ? "" : changed.error();
    if (!changed) return std::nullopt;
    std::string name = action.verb == Verb::set
                           ? without_quotes(setting_of(action))
                           : say(new_parts[part].second) + " " + std::exchange(state.name, {});
    if (name.starts_with("clients.") || name.starts_with("cluster."))
        name.erase(0, name.find('.') + 1);
    return DocumentChange{*std::move(changed), std::move(name)};
}

}  // namespace brokerscope::sim::ui
