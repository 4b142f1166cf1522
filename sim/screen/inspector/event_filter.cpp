#include "sim/screen/inspector/event_filter.h"

#include "core/base/hash.h"
#include "sim/judge/trace/event_text.h"
#include "sim/scenario/format/forms.h"

#include <algorithm>
#include <cctype>

namespace brokerscope::sim::ui {

namespace {

bool holds(std::string_view text, std::string_view part) {
    const auto lower = [](unsigned char c) { return std::tolower(c); };
    return std::ranges::contains_subrange(text, part, {}, lower, lower);
}

/// Every entry of the lives of the records that `wanted` takes.
template <class Wanted>
std::vector<Place> livesOf(const Recording& recording, Wanted wanted) {
    std::vector<Place> all;
    TraceReader reader(recording.store());
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        const auto* made = std::get_if<trace::RecordMade>(&event.payload);
        if (made == nullptr || !wanted(*made)) continue;
        const auto life = recording.index().life_of({event.node, made->record});
        all.push_back(static_cast<Place>(place));
        all.insert(all.end(), life.begin(), life.end());
    }
    std::sort(all.begin(), all.end());
    all.erase(std::unique(all.begin(), all.end()), all.end());
    return all;
}

}  // namespace

EventFilter::EventFilter(std::string text, const Recording& recording) {
    constexpr std::string_view wide_comma = "，";
    constexpr std::string_view separators = " \t\r\n,";
    for (std::size_t at = 0; (at = text.find(wide_comma, at)) != std::string::npos;)
        text.replace(at, wide_comma.size(), ",");
    for (std::size_t at = 0; (at = text.find_first_not_of(separators, at)) != std::string::npos;) {
        const std::size_t end = text.find_first_of(separators, at);
        terms_.push_back(read(text.substr(at, end - at), recording));
        at = end;
    }
}

EventFilter::Term EventFilter::read(const std::string& plain, const Recording& recording) const {
    const trace::NameTable& names = recording.names();
    Term term;
    term.text = plain;
    const auto behind = [&](const char* prefix, Kind kind) {
        const std::string_view head(prefix);
        if (!plain.starts_with(head) || plain.size() == head.size()) return false;
        term.kind = kind;
        term.text = plain.substr(head.size());
        return true;
    };
    if (behind("kind:", Kind::kind) || behind("error:", Kind::error)) return term;
    if (behind("offset:", Kind::offset) || behind("#", Kind::event)) {
        const auto number = scenario::parse_integer(term.text);
        term.number = number.value_or(0);
        if (number) return term;
        term.kind = Kind::text;
        term.text = plain;
        return term;
    }
    if (behind("key:", Kind::places)) {
        term.places =
            livesOf(recording, [hash = core::hash64(term.text)](const trace::RecordMade& made) {
                return made.key == hash;
            });
        return term;
    }
    if (const auto number = scenario::parse_integer(plain.substr(1));
        plain.starts_with('m') && number >= 0) {
        term.kind = Kind::places;
        term.places = livesOf(
            recording, [&](const trace::RecordMade& made) { return made.record.value == number; });
        return term;
    }
    const auto partition = parseEntity("partition:" + plain, names);
    if (partition && recording.scenario().topic(names.text(partition->partition.topic))) {
        term.kind = Kind::thing;
        term.thing = *partition;
        return term;
    }
    if (const auto record = parse_record(plain, names)) {
        term.kind = Kind::places;
        term.places = recording.index().life_of(*record);
        return term;
    }
    if (const auto node = parseEntity("node:" + plain, names)) {
        const auto ids = recording.scenario().node_ids();
        if (std::find(ids.begin(), ids.end(), plain) != ids.end()) {
            term.kind = Kind::thing;
            term.thing = *node;
        }
    }
    return term;
}

bool EventFilter::passes(const Term& term, std::size_t place, const trace::Event& event,
                         const scene::Teller& teller) {
    switch (term.kind) {
        case Kind::places:
            return std::binary_search(term.places.begin(), term.places.end(),
                                      static_cast<Place>(place));
        case Kind::thing: return concerns(event, term.thing);
        case Kind::event: return static_cast<std::int64_t>(event.id.value) == term.number;
        case Kind::kind: {
            if (holds(trace::kind_of(event.payload), term.text)) return true;
            const auto api = field(event, "api", teller.names);
            return api && holds(*api, term.text);
        }
        case Kind::error: {
            const auto error = field(event, "error", teller.names);
            return error && holds(*error, term.text);
        }
        case Kind::offset: {
            const auto range = record_range(event);
            if (range)
                return term.number >= range->offset.value &&
                       term.number < range->offset.value + range->count;
            return number_field(event, "offset") == term.number;
        }
        case Kind::text:
            return holds(trace::kind_of(event.payload), term.text) ||
                   holds(teller.names.text(event.node), term.text) ||
                   holds(scene::sentence_of(event, teller), term.text);
    }
    return false;
}

bool EventFilter::passes(std::size_t place, const trace::Event& event,
                         const scene::Teller& teller) const {
    return std::all_of(terms_.begin(), terms_.end(),
                       [&](const Term& term) { return passes(term, place, event, teller); });
}

}  // namespace brokerscope::sim::ui
