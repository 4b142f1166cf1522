#include "sim/pages/page_json.h"

#include <algorithm>
#include <array>
#include <utility>

namespace brokerscope::sim::web {

namespace {

// Each is in the order of its enum.
// clang-format off
constexpr auto verb_names = std::to_array<std::string_view>({
    "", "seek", "select", "select-back", "select-forward", "follow", "filter-events", "show-idle",
    "reveal", "select-row", "examine-row", "explain", "open-problem",
    "go-to-step", "apply-fix", "compare-fix", "find-fix", "cancel-diagnosis", "play-from-start",
    "prolong", "open-search", "set-guarantee", "set-faults", "start-search", "stop-search",
    "minimize", "leave-view", "edit-file", "name-file", "remove-file", "restore-file", "paste-file",
    "choose-files", "set-client", "save-report", "watch", "find", "set", "set-name", "add-part",
    "go-to-mistake", "run-draft", "discard-draft", "edit-text", "use-control", "open-scenario",
    "open-recent", "choose-concept", "open-course", "open-lesson", "open-glossary", "choose-track",
    "unfold", "set-student", "save-answers", "start-afresh", "next", "back", "hint", "answer",
    "enter-number", "count-votes", "submit", "start-over", "skip", "claim-impossible",
    "stop-claim", "practice", "close"});
constexpr auto kind_names = std::to_array<std::string_view>({
    "column", "row", "list", "grid", "group", "tiles", "card", "tile", "text", "button", "fold",
    "entry", "answer", "choice", "progress", "field", "setting", "filter", "number", "editor",
    "toggle", "picture", "report", "table", "article"});
// clang-format on
constexpr auto style_names =
    std::to_array<std::string_view>({"plain", "tree", "matrix", "figures", "log", "history"});
static_assert(verb_names.size() == std::to_underlying(ui::Verb::close) + 1);
static_assert(kind_names.size() == std::to_underlying(ui::Block::Kind::article) + 1);
static_assert(style_names.size() == std::to_underlying(ui::Table::Style::history) + 1);

/// Empty texts are omitted, because a page is sent several times a second while a run plays.
void put_text(Json& json, const char* key, std::string_view text) {
    if (!text.empty()) json[key] = text;
}

void put_action(Json& json, const ui::Action& action) {
    if (action.verb == ui::Verb::none) return;
    Json& request = json["action"];
    put_text(request, "do", verb_names.at(std::to_underlying(action.verb)));
    put_text(request, "value", action.value);
    put_text(request, "target", action.target);
}

Json row_json(const ui::Row& row) {
    Json json;
    for (const ui::Cell& cell : row.cells) {
        Json& one = json["cells"].emplace_back(Json::object());
        put_text(one, "text", cell.text);
        put_text(one, "tone", name_of(cell.tone));
        put_action(one, cell.action);
    }
    put_action(json, row.action);
    put_text(json, "tip", row.tip);
    for (const ui::Row& part : row.parts) json["parts"].push_back(row_json(part));
    return json;
}

void put_table(Json& json, const ui::Table& table) {
    constexpr std::size_t log_rows_max = 100;
    const bool is_cut = table.style == ui::Table::Style::log && table.size > log_rows_max;
    const std::size_t omitted = is_cut ? table.size - log_rows_max : 0;
    put_text(json, "style", style_names.at(std::to_underlying(table.style)));
    json["omitted"] = omitted;
    for (const ui::Table::Column& column : table.columns) json["columns"].push_back(column.title);
    for (std::size_t i = omitted; i < table.size; ++i)
        json["rows"].push_back(row_json(table.row(i)));
}

}  // namespace

Json page_json(const ui::Block& block) {
    Json json;
    put_text(json, "kind", kind_names.at(std::to_underlying(block.kind)));
    put_text(json, "id", block.id);
    put_text(json, "text", block.text);
    put_text(json, "tone", name_of(block.tone));
    put_text(json, "label", block.label);
    put_text(json, "value", block.value);
    put_action(json, block.action);
    if (block.is_on) json["isOn"] = true;
    if (!block.is_enabled) json["isDisabled"] = true;
    if (block.kind == ui::Block::Kind::table) put_table(json, block.table);
    for (const ui::Block& part : block.parts)
        if (part.kind != ui::Block::Kind::picture) json["parts"].push_back(page_json(part));
    return json;
}

ui::Action action_of(const Json& request) {
    const Json action = request.value("action", Json::object());
    return action_in(action.value("do", ""), action).value_or(ui::Action{});
}

std::optional<ui::Action> action_in(std::string_view name, const Json& request) {
    const auto found = std::ranges::find(verb_names, name);
    if (found == verb_names.end()) return std::nullopt;
    return ui::Action{static_cast<ui::Verb>(found - verb_names.begin()), request.value("value", ""),
                      request.value("target", "")};
}

}  // namespace brokerscope::sim::web
