#include "sim/screen/inspector/inspector.h"

#include "sim/judge/view/records/record_at.h"
#include "sim/screen/inspector/entity_ref.h"
#include "sim/screen/inspector/facts.h"

namespace brokerscope::sim::ui {

namespace {

std::vector<Row> rows_of(const Fact& fact) {
    std::vector<Row> rows;
    for (const Fact& part : fact.parts) {
        const Action link =
            part.entity.empty() ? seek_to(part.event) : Action{Verb::select, part.entity};
        rows.push_back({.cells = {{part.name}, {part.value, link}},
                        .tip = part.value,
                        .parts = rows_of(part)});
    }
    return rows;
}

}  // namespace

void Inspector::select(const std::string& entity) {
    constexpr std::size_t visited_max = 64;
    selected_ = entity;
    if (entity.empty() || (behind_ > 0 && visited_[behind_ - 1] == entity)) return;
    visited_.resize(behind_);
    visited_.push_back(entity);
    if (visited_.size() > visited_max) visited_.erase(visited_.begin());
    behind_ = visited_.size();
}

void Inspector::go_back() {
    if (behind_ > 1) selected_ = visited_[--behind_ - 1];
}

void Inspector::go_forward() {
    if (behind_ < visited_.size()) selected_ = visited_[behind_++];
}

Block Inspector::page(Playhead& run, const Speech& say) const {
    using Kind = Block::Kind;
    const Fact facts = factsOf(run, selected_, say);
    Block page;
    Block& head = page.add(Kind::row);
    head.add_text(facts.parts.empty() ? say("Inspector") : facts.name, Tone::title, "inspected");
    if (const std::string record = record_of(run, selected_); !record.empty())
        head.add(Kind::button, "inspectorFollow", say("Follow"), {Verb::follow, record}).tone =
            Tone::flat;
    for (const bool is_back : {true, false}) {
        Block& button =
            head.add(Kind::button, is_back ? "inspectorBack" : "inspectorForward",
                     is_back ? "‹" : "›", {is_back ? Verb::select_back : Verb::select_forward});
        button.tone = Tone::flat;
        button.label = say(is_back ? msg("Previous selection") : msg("Next selection"));
        button.is_enabled = is_back ? behind_ > 1 : behind_ < visited_.size();
    }
    if (facts.parts.empty()) {
        page.add_text(say("Click an object on the stage to see its details."), Tone::quiet);
        return page;
    }
    Block& tree = page.add(Kind::table, "inspector");
    tree.label = say("Details");
    tree.value = selected_;
    tree.table.style = Table::Style::tree;
    tree.table.columns = {{say("Property")}, {say("Value")}};
    tree.table.set_rows(rows_of(facts));
    return page;
}

std::string record_of(const Playhead& run, std::string_view entity) {
    const trace::NameTable& names = run.recording().names();
    const auto parsed = parseEntity(entity, names);
    if (!parsed || parsed->kind != scene::EntityKind::record) return {};
    const auto record = record_at(run.view().log_at(parsed->partition, parsed->node),
                                  parsed->offset, run.recording().index());
    return record ? sim::to_string(*record, names) : std::string();
}

}  // namespace brokerscope::sim::ui
