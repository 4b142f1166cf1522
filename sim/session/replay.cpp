#include "sim/session/replay.h"

#include "core/base/printable.h"
#include "sim/judge/trace/event_text.h"
#include "sim/judge/trace/files/trace_difference.h"
#include "sim/run/run.h"
#include "sim/session/journal.h"
#include "sim/session/version.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

std::string line_at(TraceReader& reader, std::optional<std::size_t> place) {
    return place ? format_event(reader.at(*place), reader.names()) : "";
}

Replay::Difference in_words(TraceReader& recorded, TraceReader& now,
                            const TraceDifference& difference) {
    return {line_at(recorded, difference.recorded), line_at(now, difference.repeated),
            std::string(difference.field)};
}

/// The first entries that do not read the same.
std::optional<Replay::Difference> first_difference(TraceReader& recorded, TraceReader& now) {
    const std::size_t longer = std::max(recorded.size(), now.size());
    for (std::size_t place = 0; place < longer; ++place) {
        const auto in = [place](const TraceReader& reader) {
            return place < reader.size() ? std::optional(place) : std::nullopt;
        };
        Replay::Difference lines{line_at(recorded, in(recorded)), line_at(now, in(now)), ""};
        if (lines.recorded != lines.now) return lines;
    }
    return std::nullopt;
}

/// Runs all that is due up to and including `until`; false if it was told to stop.
bool run_as_far(Run& run, core::Instant until, const std::function<bool()>& go_on) {
    constexpr core::Duration ask_every = core::milliseconds(100);
    bool goes_on = true;
    while (goes_on && run.now() < until) {
        if (go_on && !go_on()) return false;
        goes_on = run.run_until(std::min(until, run.now() + ask_every));
    }
    return true;
}

}  // namespace

std::optional<Replay> replay(const StoredRun& stored, const std::function<bool()>& go_on) {
    const TraceHash& hash = stored.trace.store->hash();
    Replay result{.is_exact = stored.is_by_this_product() && !stored.trace.damage,
                  .is_partial = stored.trace.damage || !stored.has_ended()};
    Run run(stored.scenario);
    TraceReader recorded(*stored.trace.store);
    const core::Instant end = result.is_partial && recorded.size() > 0
                                  ? recorded.at(recorded.size() - 1).time
                                  : core::Instant::never();
    if (!run_as_far(run, end, go_on)) return std::nullopt;
    run.recorder().finish();
    TraceReader now(run.recorder().store());
    const bool is_equal = !stored.trace.damage && run.recorder().event_count() == hash.events &&
                          run.recorder().hash() == hash.value;
    if (result.is_exact || is_equal) {
        result.is_exact = true;
        result.compared = run.recorder().event_count();
        result.hash = run.recorder().hash();
        result.is_partial |= is_equal && !unfinished_notice(stored.trace.header).empty();
        if (is_equal) return result;
        if (!result.is_partial) result.difference = first_difference(recorded, now);
        if (result.difference) return result;
        result.is_exact = false;  // it is in what was folded: how often somebody asked for nothing
    }
    const TraceComparison comparison =
        compare(recorded, stored.trace.schema, now, {.recorded_is_partial = result.is_partial});
    result.compared = comparison.same;
    if (comparison.difference) result.difference = in_words(recorded, now, *comparison.difference);
    return result;
}

std::optional<Replay::Difference> deviation(const LoadedTrace& stored, TraceReader& again,
                                            core::Instant until) {
    TraceReader recorded(*stored.store);
    const TraceComparison comparison =
        compare(recorded, stored.schema, again, {.recorded_is_partial = true, .until = until});
    if (!comparison.difference) return std::nullopt;
    return in_words(recorded, again, *comparison.difference);
}

std::string sentence(const TraceHeader& stored, const Replay::Difference& difference) {
    if (const std::string own = this_product().product; stored.product != own)
        return fmt::format("this is a rerun by {}, which differs from the run that {} recorded.",
                           own, core::printable(stored.product));
    return fmt::format(
        "the rerun differs from the recorded run. Recorded: {}. Rerun: {}.",
        difference.recorded.empty() ? "no more events" : '"' + difference.recorded + '"',
        difference.now.empty() ? "no more events" : '"' + difference.now + '"');
}

}  // namespace brokerscope::sim
