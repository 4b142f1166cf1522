#include "sim/screen/inspector/event_list.h"

#include "core/base/assert.h"
#include "sim/judge/trace/event_text.h"
#include "sim/picture/scene/timeline/timeline.h"
#include "sim/picture/scene/visible.h"
#include "sim/screen/inspector/event_filter.h"

#include <algorithm>

namespace brokerscope::sim::ui {

/// `places` only grows, so a table from an earlier page can still read its rows.
struct EventList::Matches {
    Matches(const Playhead& run, const std::string& words, std::string_view in)
        : recording(run.shared()),
          language(in),
          reader(recording->store()),
          filter(words, *recording) {}

    scene::Teller teller() const { return {recording->names(), recording->index(), language}; }

    Row row(std::size_t index) {
        ASSERT(index < places.size());
        const trace::Event& event = reader.at(places[index]);
        return {{{scene::clock_text(event.time)},
                 {std::string(recording->names().text(event.node))},
                 {std::string(trace::kind_of(event.payload))},
                 {scene::sentence_of(event, teller())}},
                seek_to(event.id),
                format_event(event, recording->names())};
    }

    std::shared_ptr<const Recording> recording;
    std::string language;  // a filter's word may be in a sentence
    TraceReader reader;
    EventFilter filter;
    std::vector<Place> places;  // ascending
    std::size_t untested = 0;   // the first place that the filter has not seen
};

void EventList::set_filter(const std::string& filter) {
    filter_ = filter;
    release();
}

void EventList::show_idle(bool shows) {
    shows_idle_ = shows;
    release();
}

Block EventList::page(const Playhead& run, const Speech& say) {
    using Kind = Block::Kind;
    if (!matches_ || matches_->recording != run.shared() || matches_->language != say.language()) {
        matches_ = std::make_shared<Matches>(run, filter_, say.language());
        if (!shows_idle_) matches_->untested = run.first_place();
    }
    const scene::Teller teller = matches_->teller();
    std::vector<Place>& places = matches_->places;
    for (std::size_t& place = matches_->untested; place < run.place(); ++place) {
        const trace::Event& event = matches_->reader.at(place);
        if ((shows_idle_ || scene::is_visible(event)) &&
            matches_->filter.passes(place, event, teller))
            places.push_back(static_cast<Place>(place));
    }
    const auto count = static_cast<std::size_t>(
        std::ranges::lower_bound(places, static_cast<Place>(run.place())) - places.begin());

    Block page;
    Block& head = page.add(Kind::row);
    Block& filter =
        head.add(Kind::filter, "filter",
                 say("Filter: m7, shop/7, broker-2, kind:fetch, error:NOT_LEADER, or any word"),
                 {Verb::filter_events});
    filter.label = say("Event filter");
    filter.value = filter_;
    head.add(Kind::toggle, "allEvents", say("Show idle traffic"), {Verb::show_idle}).is_on =
        shows_idle_;
    // Without the time, someone who looks for a later event would think that there is none.
    head.add_text(run.at_end() ? say("{} events", count)
                               : say("{} events up to {}", count, scene::clock_text(run.time())),
                  Tone::quiet, "eventCount");
    Block& log = page.add(Kind::table, "events");
    log.label = say("Events so far");
    log.value = fmt::format("{} {} {}", run.recording().hash(), shows_idle_, filter_);
    log.table.style = Table::Style::log;
    log.table.columns = {{say("Time"), "000.000 s"},
                         {say("Node"), "controller-1"},
                         {say("Type"), "message.delivered_"},
                         {say("Description")}};
    log.table.size = count;
    log.table.row = [matches = matches_](std::size_t index) { return matches->row(index); };
    return page;
}

}  // namespace brokerscope::sim::ui
