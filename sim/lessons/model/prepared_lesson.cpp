#include "sim/lessons/model/prepared_lesson.h"

#include "sim/judge/metrics/compared_figures.h"
#include "sim/judge/view/nodes_named.h"
#include "sim/judge/view/records/batch_records.h"
#include "sim/lessons/model/find_stop.h"
#include "sim/lessons/model/lab.h"
#include "sim/lessons/model/opening.h"
#include "sim/scenario/guarantees.h"
#include "sim/scenario/load.h"
#include "sim/scenario/metric_names.h"
#include "sim/scenario/variant_title.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <span>

namespace brokerscope::sim::lesson {

namespace {

class Preparation {
public:
    Preparation(const Lesson& lesson, std::optional<std::uint64_t> seed,
                const std::function<bool()>& go_on)
        : prepared_(std::make_shared<PreparedLesson>()), seed_(seed), go_on_(go_on) {
        prepared_->lesson = lesson;
    }

    void reuse_runs_of(const PreparedLesson& earlier) {
        prepared_->variants = earlier.variants;
        prepared_->runs = earlier.runs;
        for (const auto& run : earlier.runs) positions_.push_back(beginning_of(*run));
    }

    std::expected<std::shared_ptr<const PreparedLesson>, std::string> prepare(std::size_t steps) {
        const Lesson& lesson = prepared_->lesson;
        if (!run_of(lesson.variant)) return std::unexpected(error_);
        for (const Step& step :
             std::span(lesson.steps).first(std::min(steps, lesson.steps.size()))) {
            auto done =
                std::visit([&](const auto& what) { return prepare(step, what); }, step.what);
            if (!done || (step.chart && !measure(*step.chart, *done)))
                return std::unexpected(error_);
            if (lesson.has_table) put_into_table(*done);
            prepared_->steps.push_back(std::move(*done));
        }
        return prepared_;
    }

private:
    using Prepared = std::optional<PreparedStep>;

    /// The number of the variant's run, made if need be.
    std::optional<std::size_t> run_of(const std::string& variant) {
        const auto at = std::ranges::find(prepared_->variants, variant);
        if (at != prepared_->variants.end())
            return static_cast<std::size_t>(at - prepared_->variants.begin());
        const Lesson& lesson = prepared_->lesson;
        auto scenario = scenario::load_file(
            lesson.path, {.variant = variant, .sets = sets_of(lesson), .seed = seed_});
        if (!scenario) {
            error_ = scenario.error().lines().front();
            return std::nullopt;
        }
        auto recording = Recording::make(std::move(*scenario), {}, go_on_);
        if (!recording) return std::nullopt;  // interrupted: no error
        if (!recording->complaint().empty()) {
            error_ = fmt::format("{}: {}", lesson.path, recording->complaint());
            return std::nullopt;
        }
        positions_.push_back(beginning_of(*recording));
        prepared_->variants.push_back(variant);
        prepared_->runs.push_back(std::move(recording));
        return prepared_->runs.size() - 1;
    }

    /// Each line has the title of its run; the lines before stay, below it: on a small screen the
    /// newest is seen.
    void put_into_table(PreparedStep& done) const {
        const scenario::Scenario& story = prepared_->runs[0]->scenario();
        for (Figure& figure : done.figures)
            figure.line = scenario::title_of(story, prepared_->variants[*done.beside]);
        if (prepared_->steps.empty()) return;
        const std::vector<Figure>& before = prepared_->steps.back().figures;
        done.figures.insert(done.figures.end(), before.begin(), before.end());
    }
    Prepared prepare(const Step& step, const Say&) { return on_main(step); }

    Prepared prepare(const Step& step, const Ask& ask) {
        PreparedStep done = on_main(step);
        judge(ask.question, done, done.run, done.stop);
        if (const std::optional<Lab>& lab = prepared_->lesson.lab) {
            const auto healthy = run_of("");
            if (!healthy) return std::nullopt;
            for (const std::string& name : lab->symptoms)
                done.symptoms.push_back(
                    figure(name, *prepared_->runs[*healthy], *prepared_->runs[0]));
        }
        return done;
    }

    Prepared prepare(const Step& step, const Compare& compare) {
        const auto first = run_of(compare.first);
        const auto second = run_of(compare.second);
        if (!first || !second) return std::nullopt;
        PreparedStep done{.run = *first, .beside = *second};
        const Recording& one = *prepared_->runs[*first];
        const Recording& other = *prepared_->runs[*second];
        done.begin = beginning_of(one);
        if (!step.until || !step.until->event) {
            done.stop = end_of(one);
            done.stop_beside = end_of(other);
        } else if (const auto stop = find_stop(*step.until, other)) {
            done.stop_beside = stop;
            done.stop = at_time(stop->time + head_start(one, other, stop->time), one);
            const auto own = find_stop(*step.until, one);
            if (own && follows_closely(*own, *done.stop, compare)) done.stop = own;
        }
        if (compare.question) {
            const core::Instant end = done.stop_beside.value_or(Stop{}).time;
            core::Instant fork = opening_of(one, other, end);
            // A chart of rates is empty at the first send.
            if (std::ranges::count(prepared_->lesson.views_at(prepared_->steps.size()), "metrics") >
                0)
                fork = std::max(fork, core::Instant{end.ns / 50});
            done.opening = at_time(fork, one);
            done.opening_beside = at_time(fork + lag_at_opening(one, other, fork), other);
            if (const auto from = compare.from ? find_stop(*compare.from, other) : std::nullopt) {
                done.opening_beside = *from;
                done.opening = find_stop(*compare.from, one).value_or(at_time(from->time, one));
                if (done.stop && done.opening.time > done.stop->time)
                    done.opening = at_time(from->time, one);
            }
            judge(*compare.question, done, *second, done.stop_beside);
        }
        for (const std::string& name : compare.look)
            done.figures.push_back(figure(name, one, other));
        return done;
    }

    Prepared prepare(const Step&, Try attempt) {
        // A challenge opens near the moment of its solution, which would be a hint.
        if (prepared_->lesson.lab) {
            attempt.solution.clear();
            attempt.solution_sets.clear();
        }
        const auto run = run_of(attempt.variant);
        if (!run) return std::nullopt;
        const Recording& recording = *prepared_->runs[*run];
        return PreparedStep{
            .run = *run, .stop = end_of(recording), .begin = opening_of(attempt, recording)};
    }

    /// A step of the lesson's own run. One without a stop of its own that follows a comparison
    /// stays with it.
    PreparedStep on_main(const Step& step) {
        if (!step.until && !prepared_->steps.empty() && prepared_->steps.back().beside) {
            const PreparedStep& before = prepared_->steps.back();
            return {.run = before.run,
                    .beside = before.beside,
                    .stop = before.stop,
                    .stop_beside = before.stop_beside,
                    .begin = before.stop.value_or(before.begin)};
        }
        PreparedStep done{.stop = positions_[0], .begin = positions_[0]};
        if (step.until) done.stop = find_stop(*step.until, *prepared_->runs[0]);
        if (done.stop) positions_[0] = *done.stop;
        return done;
    }

    void judge(const Question& question, PreparedStep& done, std::size_t run,
               const std::optional<Stop>& stop) {
        const Recording& recording = *prepared_->runs[run];
        for (const Answer& answer : question.answers)
            done.right.push_back(is_right(answer.right, recording, stop));
        if (!stop) return;
        const StandingRun there(recording, stop->event);
        if (question.number) done.number = number_at(*question.number, there.cursor);
        done.points = entities_of(question.points, recording, there.cursor.view);
    }

    /// False: one of the runs cannot be made.
    bool measure(const Chart& chart, PreparedStep& done) {
        for (const std::string& variant : chart.of) {
            const auto run = run_of(variant);
            if (!run) return false;
            done.bars.push_back(
                {variant, value_named(chart.figure, prepared_->runs[*run]->report())});
        }
        return true;
    }

    bool is_right(const Right& right, const Recording& recording, const std::optional<Stop>& stop) {
        if (std::holds_alternative<Always>(right)) return true;
        if (const auto* occurs = std::get_if<Occurs>(&right)) {
            const auto at = find_event(occurs->event, occurs->nth, recording);
            return at && stop && at->event <= stop->event;
        }
        if (const auto* comes = std::get_if<ComesOut>(&right))
            return std::ranges::all_of(hold_against(comes->expect, recording), &Finding::holds) &&
                   std::ranges::all_of(comes->expect.compare, [&](const scenario::Compared& one) {
                       return holds_beside(one, recording);
                   });
        return false;
    }

    bool holds_beside(const scenario::Compared& wanted, const Recording& recording) {
        const auto other = run_of(wanted.variant);
        if (!other) return false;
        return holds_against(wanted, value_named(wanted.metric, recording.report()),
                             value_named(wanted.metric, prepared_->runs[*other]->report()));
    }

    /// How much earlier the second run sends its first batch, if the first run has sent none by
    /// `stop`. An idempotent producer needs its ID first, and an empty picture compares nothing.
    static core::Duration head_start(const Recording& one, const Recording& other,
                                     core::Instant stop) {
        scenario::EventMatch sent;
        sent.kind = static_cast<trace::KindIndex>(trace::Payload(trace::BatchSent{}).index());
        const auto first = find_event(sent, 1, one);
        const auto second = find_event(sent, 1, other);
        if (!first || !second || first->time <= stop || second->time > stop) return {};
        return first->time - second->time;
    }

    /// Would the first run miss its own `until` event only by chance? A longer delay is a result of
    /// the comparison, and so is a short one if it compares latencies.
    static bool follows_closely(const Stop& own, const Stop& stop, const Compare& compare) {
        if (own.event <= stop.event) return false;
        const core::Duration delay = own.time - stop.time;
        if (delay < core::milliseconds(1)) return true;
        return delay <= core::milliseconds(200) && delay.ns <= stop.time.ns / 10 &&
               std::ranges::none_of(
                   compare.look, [](const std::string& name) { return name.contains("latency"); });
    }

    static Stop at_time(core::Instant time, const Recording& recording) {
        const Stop end = end_of(recording);
        if (time >= end.time) return end;
        TraceReader reader(recording.store());
        const std::size_t behind = reader.lower_bound(time + core::nanoseconds(1));
        if (behind == 0) return beginning_of(recording);
        return {reader.at(behind - 1).id, time};
    }

    static Figure figure(const std::string& name, const Recording& one, const Recording& other) {
        return {name, value_named(name, one.report()), value_named(name, other.report())};
    }

public:
    static std::int64_t value_named(const std::string& name, const Report& report) {
        if (report.scopes.contains(name)) return found_by(name, "", report);
        if (scenario::find_metric_fault(name)) return count_named(report.counts, name);
        return find_metric(report.metrics, name).value_or(0);
    }

    /// What a check found, in a scope or altogether.
    static std::int64_t found_by(const std::string& name, const std::string& scope,
                                 const Report& report) {
        for (const CheckRow& row : report.checks)
            if (row.name == name && row.scope.value_or("") == scope) return row.found;
        const auto scopes = report.scopes.find(name);
        if (scopes == report.scopes.end()) return 0;
        const auto own = scopes->second.find(scope);
        return own == scopes->second.end() ? 0 : own->second;
    }

private:
    std::shared_ptr<PreparedLesson> prepared_;
    std::optional<std::uint64_t> seed_;
    const std::function<bool()>& go_on_;
    std::vector<Stop> positions_;  // where the lesson is, by run
    std::string error_;
};

std::optional<trace::EventId> witness_of(const scenario::Expectation& wanted,
                                         const Report& report) {
    for (const CheckRow& row : report.checks)
        if (row.name == wanted.name)
            for (const CheckRow::Seen& seen : row.witnesses)
                if (seen.event) return trace::EventId{*seen.event};
    return std::nullopt;
}

/// A record's cells in every log that holds it.
void record_cells(const scenario::RecordName& record, const Recording& recording,
                  const ClusterView& view, std::vector<std::string>& ids) {
    const auto wanted = parse_record(scenario::to_string(record), view.names());
    if (!wanted) return;
    for (const ReplicaView& replica : view.replicas())
        for (std::size_t i = 0; i < replica.log.size(); ++i) {
            const LogBatch& batch = replica.log[i];
            for (std::int32_t index = 0; index < batch.count && !batch.control; ++index)
                if (record_in(recording.index(), replica.partition, batch, batch.base + index) ==
                    wanted)
                    ids.push_back(fmt::format(
                        "record:{}/{}@{}#{}", view.names().text(replica.partition.topic),
                        replica.partition.index, view.names().text(replica.node),
                        (batch.base + index).value));
        }
}

}  // namespace

std::int64_t figure_of(const std::string& name, const Recording& recording) {
    return Preparation::value_named(name, recording.report());
}

std::vector<Finding> hold_against(const scenario::Expect& expect, const Report& report) {
    std::vector<Finding> findings;
    const auto put = [&](const scenario::Expectation& wanted, std::int64_t found) {
        findings.push_back(
            {.name = wanted.scope.empty() ? wanted.name : wanted.name + " " + wanted.scope,
             .must = scenario::to_string(wanted.must),
             .wanted = wanted.must,
             .found = found,
             .holds = wanted.must.holds(found, report.counts.sent),
             .witness = witness_of(wanted, report)});
    };
    // A goal shows numbers, so a guarantee stands for its checks.
    std::vector<scenario::Expectation> checks = expect.checks;
    for (const scenario::ExpectedGuarantee& guarantee : expect.guarantees)
        for (const Check check : checks_of(guarantee.name))
            if (std::ranges::count(checks, check_name(check), &scenario::Expectation::name) == 0)
                checks.push_back({std::string(check_name(check)), guarantee.scope, {}});
    for (const scenario::Expectation& check : checks)
        put(check, Preparation::found_by(check.name, check.scope, report));
    for (const scenario::Expectation& count : expect.counts) {
        std::int64_t found = 0;
        if (count.scope.empty()) found = count_named(report.counts, count.name);
        for (const ClientRow& client : report.clients)
            if (client.name == count.scope) found = count_named(client.counts, count.name);
        put(count, found);
    }
    for (const scenario::Expectation& metric : expect.metrics)
        put(metric, find_metric(report.metrics, metric.name).value_or(0));
    return findings;
}

std::vector<Finding> hold_against(const scenario::Expect& expect, const Recording& recording) {
    std::vector<Finding> findings = hold_against(expect, recording.report());
    if (expect.reaches.empty()) return findings;
    std::vector<std::optional<trace::EventId>> first(trace::kind_count);
    TraceReader reader(recording.store());
    for (std::size_t place = reader.lower_bound(core::Instant{0}); place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (!first[event.payload.index()]) first[event.payload.index()] = event.id;
    }
    for (const trace::KindIndex kind : expect.reaches)
        findings.push_back({.name = std::string(trace::kind_names[kind]),
                            .must = ">= 1",
                            .wanted = {scenario::Comparison::Relation::at_least, 1},
                            .found = first[kind] ? 1 : 0,
                            .holds = first[kind].has_value(),
                            .witness = first[kind]});
    return findings;
}

std::vector<std::string> entities_of(const std::vector<Thing>& things, const Recording& recording,
                                     const ClusterView& view) {
    std::vector<std::string> ids;
    for (const Thing& thing : things) {
        if (const auto* node = std::get_if<scenario::NodeRef>(&thing)) {
            for (const std::string& name : nodes_named(*node, recording.scenario(), view))
                ids.push_back("node:" + name);
        } else if (const auto* partition = std::get_if<core::TopicPartition>(&thing)) {
            ids.push_back("partition:" + core::to_string(*partition));
        } else {
            record_cells(std::get<scenario::RecordName>(thing), recording, view, ids);
        }
    }
    return ids;
}

std::string title_of(const PreparedLesson& prepared, std::string_view variant,
                     std::string_view language) {
    return scenario::title_of(prepared.runs[0]->scenario(), variant).in(language);
}

std::string fault_of(const Question& question, const PreparedStep& step) {
    const auto right = std::ranges::count(step.right, true);
    switch (question.kind) {
        case QuestionKind::choice:
            return right == 1
                       ? ""
                       : fmt::format("exactly one answer must be correct, but {} are correct",
                                     right);
        case QuestionKind::several: return right > 0 ? "" : "none of the answers is correct";
        case QuestionKind::number:
            return step.number ? "" : "the answer has no value at this step's stop";
        case QuestionKind::point:
            return !step.points.empty() ? ""
                                        : "the node, partition or record in \"answer\" does not "
                                          "exist at this step's stop";
    }
    UNREACHABLE("a kind that is none");
}

std::expected<std::shared_ptr<const PreparedLesson>, std::string> prepare(
    const Lesson& lesson, std::optional<std::uint64_t> seed, const std::function<bool()>& go_on) {
    return Preparation(lesson, seed, go_on).prepare(lesson.steps.size());
}

std::expected<std::shared_ptr<const PreparedLesson>, std::string> prepare_first(
    std::size_t steps, const PreparedLesson& earlier, const std::function<bool()>& go_on) {
    Preparation preparation(earlier.lesson, {}, go_on);
    preparation.reuse_runs_of(earlier);
    return preparation.prepare(steps);
}

}  // namespace brokerscope::sim::lesson
