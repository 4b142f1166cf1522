// trace, replay: what a run left behind, event by event.

#include "core/base/printable.h"
#include "sim/cli/command.h"
#include "sim/cli/early_exit.h"
#include "sim/cli/trace_source.h"
#include "sim/judge/trace/event_text.h"
#include "sim/picture/scene/sentences/event_sentence.h"
#include "sim/scenario/format/forms.h"
#include "sim/session/journal.h"
#include "sim/session/replay.h"
#include "sim/session/version.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <memory>
#include <set>

namespace brokerscope::sim::cli {

namespace {

struct TraceOptions {
    ScenarioChoice choice;
    std::vector<std::string> kinds;
    std::vector<std::string> nodes;
    std::string from, to, follow;
    bool fields = false;
};

bool parse_bound(const std::string& text, core::Instant& bound) {
    if (text.empty()) return true;
    const bool negative = text.starts_with('-');
    const auto time = scenario::parse_duration(std::string_view(text).substr(negative ? 1 : 0));
    if (time) bound = core::Instant{negative ? -time->ns : time->ns};
    if (!time)
        report_problem(
            fmt::format("{} is not a valid time. Use a number and a unit, such as 1.5s.", text));
    return time.has_value();
}

bool know_kinds(const std::vector<std::string>& kinds) {
    const std::vector<std::string_view> known(trace::kind_names.begin(), trace::kind_names.end());
    for (const std::string& kind : kinds) {
        if (trace::kind_index(kind)) continue;
        report_problem(fmt::format("there is no event kind \"{}\"{}", kind,
                                   scenario::did_you_mean(kind, known)));
        return false;
    }
    return true;
}

/// The event as a person reads it: where `format_event` lists its fields, it has a sentence.
std::string told(const trace::Event& event, const scene::Teller& teller) {
    std::string line =
        fmt::format("#{:<6} {:>14}  {:<13} {:<18} {}", event.id.value, format_time(event.time),
                    event.node.value == 0 ? "world" : teller.names.text(event.node),
                    kind_of(event.payload), scene::sentence_of(event, teller));
    if (event.cause != trace::no_event) line += fmt::format("  (by #{})", event.cause.value);
    return line;
}

int print_trace(const Common& common, const TraceOptions& options) {
    core::Instant from{INT64_MIN};
    core::Instant to = core::Instant::never();
    if (!know_kinds(options.kinds) || !parse_bound(options.from, from) ||
        !parse_bound(options.to, to))
        return exit_bad_input;
    auto source = TraceSource::open(options.choice);
    if (!source) return exit_bad_input;
    TraceReader reader(source->store());
    // What a damaged trace lacks may well have been in the run.
    const Exit not_found = source->is_damaged() ? exit_not_as_expected : exit_bad_input;
    if (!know_nodes(reader, options.nodes)) return not_found;
    std::optional<std::set<std::size_t>> followed;
    const bool tells = !common.json && !options.fields;
    std::optional<TraceIndex> index;
    if (tells || !options.follow.empty()) index.emplace(reader);
    if (!options.follow.empty()) {
        const auto life = life_of(reader, *index, options.follow);
        if (!life) return not_found;
        followed.emplace(life->begin(), life->end());
    }
    const auto is_wanted = [](const std::vector<std::string>& wanted, std::string_view name) {
        return wanted.empty() || std::ranges::find(wanted, name) != wanted.end();
    };
    bool is_empty = true;
    for (std::size_t place = reader.lower_bound(from); place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (event.time >= to || was_interrupted()) break;
        if (followed && !followed->contains(place)) continue;
        if (!is_wanted(options.kinds, kind_of(event.payload))) continue;
        const std::string_view node = reader.names().text(event.node);
        if (!is_wanted(options.nodes, node.empty() ? "world" : node)) continue;
        if (common.json)
            print(json_event(event, reader.names()));
        else
            print(core::printable(tells ? told(event, {reader.names(), *index, common.language})
                                        : format_event(event, reader.names())));
        print("\n");
        is_empty = false;
        if (!can_print()) break;
    }
    if (is_empty && !was_interrupted() && !source->is_damaged())
        report_problem("no events match the filters");
    return source->is_damaged() ? exit_not_as_expected : exit_ok;
}

/// By whom the trace was made, if trace hashes cannot be compared with ours.
void name_product(const StoredRun& stored, const Replay& outcome) {
    const TraceHeader own = this_product();
    const TraceHeader& header = stored.trace.header;
    if (header.product != own.product && outcome.difference) {
        report_problem(core::printable(
            fmt::format("this trace is from {}, and {} runs this scenario differently",
                        header.product, own.product)));
        report_problem(
            "the trace is intact: `trace`, `explain` and the GUI show its events as recorded. Only "
            "the release that wrote it can replay it exactly.");
        return;
    }
    if (header.product != own.product || header.codecs != own.codecs)
        report_problem(
            core::printable(fmt::format("recorded by {} ({}); this is {} ({})", header.product,
                                        header.codecs, own.product, own.codecs)));
    else
        report_problem(fmt::format("recorded by an earlier build of {}", own.product));
    report_problem("comparing only the events and fields that both versions know");
}

std::string in_words(const Replay& outcome) {
    if (outcome.difference) {
        const Replay::Difference& difference = *outcome.difference;
        return fmt::format(
            "replay differs{} after {} matching events\nrecorded: {}\nreplayed: {}\n",
            difference.field.empty() ? "" : " in " + difference.field, outcome.compared,
            difference.recorded.empty() ? "no more events" : core::printable(difference.recorded),
            difference.now.empty() ? "no more events" : core::printable(difference.now));
    }
    const std::string_view as_far = outcome.is_partial ? " up to the end of the trace" : "";
    if (outcome.is_exact)
        return fmt::format("replay matches{}: {} events, trace {:016x}\n", as_far, outcome.compared,
                           outcome.hash);
    return fmt::format("replay is equivalent{}: {} events\n", as_far, outcome.compared);
}

std::string in_json(const Replay& outcome) {
    nlohmann::ordered_json json;
    json["same"] = !outcome.difference;
    json["events"] = outcome.compared;
    json["whole"] = !outcome.is_partial;
    json["trace_hash"] = nullptr;
    if (outcome.is_exact && !outcome.difference)
        json["trace_hash"] = fmt::format("{:016x}", outcome.hash);
    if (outcome.difference)
        json["difference"] = {{"field", outcome.difference->field},
                              {"recorded", outcome.difference->recorded},
                              {"now", outcome.difference->now}};
    // A trace of somebody else's may have names that are no text.
    return json.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

int replay(const Common& common, const std::string& path) {
    exit_immediately_on_interruption();
    const auto stored = read_intact_trace(path);
    if (!stored) return stored.error();
    // Opening such a recording has already run it again, and a rerun says nothing about itself.
    const bool has_events = has_recorded_events(stored->trace.header);
    const auto outcome = has_events ? sim::replay(*stored, [] { return !was_interrupted(); })
                                    : Replay{.is_partial = true};
    if (!outcome) return exit_interrupted;
    if (has_events && !stored->is_by_this_product() && !outcome->is_exact)
        name_product(*stored, *outcome);
    if (common.json)
        print(in_json(*outcome));
    else if (outcome->difference || !common.quiet)
        print(has_events ? in_words(*outcome)
                         : "replay ran the recorded requests, but has no events to compare with\n");
    return outcome->difference ? exit_not_as_expected : exit_ok;
}

}  // namespace

void add_trace(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command = app.add_subcommand("trace", "Print a run's events, one per line");
    auto options = std::make_shared<TraceOptions>();
    options->choice.add_to(*command);
    accept_trace(*command);
    command->add_option("--kind", options->kinds, "Print only events of this kind (repeatable)")
        ->allow_extra_args(false);
    command->add_option("--node", options->nodes, "Print only events on this node (repeatable)")
        ->allow_extra_args(false);
    command->add_option("--from", options->from, "Start at this virtual time");
    command->add_option("--until", options->to, "Stop before this virtual time");
    command->add_option("--record", options->follow,
                        "Print only the events of one record, such as shop/3");
    command->add_flag("--fields", options->fields,
                      "Print each event's fields instead of a sentence");
    command->callback([&common, &exit, options] { exit = print_trace(common, *options); });
}

void add_replay(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command =
        app.add_subcommand("replay", "Rerun a saved trace and verify that it matches");
    auto path = std::make_shared<std::string>();
    command->add_option("FILE", *path, "A trace file from run --trace or serve --trace")
        ->required();
    command->callback([&common, &exit, path] { exit = replay(common, *path); });
}

}  // namespace brokerscope::sim::cli
