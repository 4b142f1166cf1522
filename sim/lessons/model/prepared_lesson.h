#pragma once
// A lesson with everything computed that its steps need: the runs, the stops in them, which answers
// are right. Made on a worker thread, shared, never changed.

#include "sim/lessons/model/lesson.h"
#include "sim/session/recording.h"

#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim::lesson {

/// A place in a run: behind this event.
struct Stop {
    trace::EventId event = trace::no_event;
    core::Instant time;
    friend bool operator==(const Stop&, const Stop&) = default;
};

/// Time 0: the end of the boot.
Stop beginning_of(const Recording& recording);
/// Where the story is over and faults have ended, before what remains is read.
Stop end_of(const Recording& recording);
/// The last moment before faults end and whoever is down is started again.
std::optional<Stop> before_return(const Recording& recording);
/// The stop in this run; nothing if it does not come.
std::optional<Stop> find_stop(const StopAt& stop, const Recording& recording);

/// Does `expect` come out? With what was found for each of its lines.
struct Finding {
    std::string name;  ///< `dup-log`, with its scope `dup-effect charge`
    std::string must;  ///< `>= 1`
    scenario::Comparison wanted;
    std::int64_t found = 0;
    /// The same in the story that nobody touched; only where a person's acts are judged.
    std::optional<std::int64_t> untouched;
    bool holds = true;
    std::optional<trace::EventId> witness;
};
std::vector<Finding> hold_against(const scenario::Expect& expect, const Recording& recording);

/// The same without `reaches`.
std::vector<Finding> hold_against(const scenario::Expect& expect, const Report& report);
/// A check, a count or a metric of the whole run.
std::int64_t figure_of(const std::string& name, const Recording& recording);

/// One figure of `look`, in both runs.
struct Figure {
    std::string name;
    std::int64_t first = 0;
    std::int64_t second = 0;
    scenario::Text line;  ///< in a table: what its line is of, the second run's title
};

/// A run's figure in a chart.
struct Bar {
    std::string variant;
    std::int64_t value = 0;
};

struct PreparedStep {
    std::size_t run = 0;  ///< in `runs`, the one whose clock it plays on; compare: the first
    std::optional<std::size_t> beside;  ///< compare: the second
    /// Where it ends. Nothing: the stop does not come in this run.
    std::optional<Stop> stop;
    std::optional<Stop> stop_beside;  ///< compare: where the second stands then
    Stop begin;                       ///< where it begins: the stop of the step before on this run
    std::vector<bool> right;          ///< by answer
    std::optional<std::int64_t> number;
    std::vector<std::string> points;  ///< ids of entities, any of which is right
    std::vector<Figure> figures;      ///< of a table: those of the steps before, too
    std::vector<Bar> bars;            ///< of its chart
    /// Compare: where the two runs stand while its question is asked, before they go apart.
    Stop opening{};
    Stop opening_beside{};
    std::vector<Figure> symptoms = {};  ///< of a diagnosis: without its fault, and with it
};

struct PreparedLesson {
    Lesson lesson;
    std::vector<std::string> variants = {};                   ///< of `runs`
    std::vector<std::shared_ptr<const Recording>> runs = {};  ///< 0: the lesson's own
    std::vector<PreparedStep> steps = {};                     ///< beside lesson.steps
};

/// Runs what is needed. `seed`: instead of the scenario's (to test). Errors: a line; an empty one:
/// `go_on` said no.
std::expected<std::shared_ptr<const PreparedLesson>, std::string> prepare(
    const Lesson& lesson, std::optional<std::uint64_t> seed = {},
    const std::function<bool()>& go_on = {});

/// Only the first steps, for a front end that waits while it simulates. `earlier` has the lesson,
/// and any runs that it has are used again.
std::expected<std::shared_ptr<const PreparedLesson>, std::string> prepare_first(
    std::size_t steps, const PreparedLesson& earlier, const std::function<bool()>& go_on);

/// What a variant is called where runs stand beside each other.
std::string title_of(const PreparedLesson& prepared, std::string_view variant,
                     std::string_view language);

/// Why the question cannot be asked in this run; empty: it can. `no answer is right`
std::string fault_of(const Question& question, const PreparedStep& step);

/// Ids of entities that stand for `things` at the cursor.
std::vector<std::string> entities_of(const std::vector<Thing>& things, const Recording& recording,
                                     const ClusterView& view);

}  // namespace brokerscope::sim::lesson
