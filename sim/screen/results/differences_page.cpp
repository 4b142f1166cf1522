#include "sim/screen/results/differences_page.h"

#include "sim/picture/scene/parting.h"
#include "sim/picture/scene/timeline/timeline.h"
#include "sim/tell/report/record_list_text.h"

namespace brokerscope::sim::ui {

std::string variant_title(const scenario::Scenario& story, std::string_view name,
                          const Speech& say) {
    if (name.empty()) return say("Base scenario");
    const auto variant = std::ranges::find(story.variants, name, &scenario::VariantInfo::name);
    const std::string title =
        variant == story.variants.end() ? "" : variant->title.in(say.language());
    return title.empty() ? std::string(name) : title;
}

RunComparison::RunComparison(std::shared_ptr<const Recording> second)
    : second_(std::move(second)), reader_(second_->store()) {}

Position RunComparison::position(const Playhead& first, bool has_ended) {
    const core::Instant time = has_ended ? second_->end() : std::min(first.time(), second_->end());
    const std::size_t behind = reader_.lower_bound(time + core::nanoseconds(1));
    return {behind == 0 ? trace::no_event : reader_.at(behind - 1).id, time};
}

Block RunComparison::page(const Playhead& first, Position at,
                          const std::array<std::string, 2>& titles, bool shows_future,
                          const Speech& say) {
    if (std::exchange(compared_, first.shared()).lock() != first.shared()) {
        TraceReader events(first.recording().store());
        parting_ = scene::parting_of(events, reader_);
    }
    const auto records = [](const Recording& run) {
        return RunRecords{run.records(), run.report().account, run.names()};
    };
    // Before the first event, `no_event` would mean the end. At the end, it should.
    const auto moment = [](const Recording& run, Position place) {
        if (place.time >= run.end()) return trace::no_event;
        return place.event == trace::no_event ? trace::EventId{0} : place.event;
    };
    std::vector<Row> rows;
    for (const RecordDifference& one : differences_between(
             records(first.recording()), moment(first.recording(), first.position()),
             records(*second_), moment(*second_, at), say.language()))
        rows.push_back({{{one.record}, {one.first}, {one.second}}, {Verb::follow, one.record}});

    Block page;
    Block& line = page.add(Block::Kind::row, "comparison");
    Block& head = rows.empty() ? line : line.add(Block::Kind::column);
    if (!rows.empty()) head.tone = Tone::quiet;
    head.add_text(rows.empty() ? say("No record has a different outcome so far.")
                               : say("Records with a different outcome: {}", rows.size()),
                  Tone::title);
    if (parting_ && (*parting_ <= first.furthest() || shows_future))
        head.add(Block::Kind::button, "divergence",
                 say("runs diverge at {}", scene::clock_text(*parting_)),
                 {Verb::go_to_step, std::to_string(parting_->ns)})
            .tone = Tone::link;
    if (rows.empty()) return page;
    Block& table = line.add(Block::Kind::table, "differences");
    table.label = say("Differences");
    table.table.columns = {{say("Record"), "billing/1000"},
                           {titles[0], "charged more than once, twice in the log"},
                           {titles[1]}};
    table.table.set_rows(std::move(rows));
    return page;
}

}  // namespace brokerscope::sim::ui
