// export: a run in the formats of other tools.

#include "sim/cli/command.h"
#include "sim/cli/early_exit.h"
#include "sim/cli/explained_run.h"
#include "sim/cli/export_picture.h"
#include "sim/cli/trace_source.h"
#include "sim/judge/trace/causes/causal_graph.h"
#include "sim/judge/trace/files/output_kind.h"
#include "sim/judge/trace/files/whole_file.h"
#include "sim/lessons/model/load.h"
#include "sim/lessons/publish/written_lesson.h"
#include "sim/picture/export/dot.h"
#include "sim/picture/export/jsonl.h"
#include "sim/picture/export/pcap.h"
#include "sim/picture/export/sqlite.h"
#include "sim/run/guests/acts_from_outside.h"
#include "sim/screen/problems/postmortem.h"
#include "sim/search/sweep/shrink.h"
#include "sim/session/inspect/figure_series.h"
#include "sim/session/library.h"
#include "sim/session/recording.h"
#include "sim/session/replay.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <optional>
#include <utility>

namespace brokerscope::sim::cli {

namespace {

struct ExportOptions {
    ScenarioChoice choice;
    std::string to;
    std::string out;
    std::string record;
    bool decodable = false;
    bool without_lesson = false;
    PictureOptions picture;
};

/// Where it goes: stdout, or a file that is there whole or not at all.
class Destination {
public:
    /// A recording has its clients' records, so its export is as private as it is.
    explicit Destination(const ExportOptions& options) {
        namespace fs = std::filesystem;
        std::error_code no_file;
        const fs::perms source = fs::status(options.choice.name, no_file).permissions();
        const bool is_private =
            (source & (fs::perms::group_read | fs::perms::others_read)) == fs::perms::none;
        if (!options.out.empty())
            file_ =
                std::make_unique<WholeFile>(options.out, is_private ? WholeFile::Access::owner_only
                                                                    : WholeFile::Access::by_umask);
    }
    bool write(core::BytesView bytes) {
        if (file_) return file_->write(bytes);
        print(core::as_text(bytes));
        return can_print();
    }
    /// Complains if a file could not be written; of stdout the command itself does.
    int finish() {
        if (!file_) return exit_ok;
        const auto written = file_->finish();
        if (written) return exit_ok;
        report_problem(written.error());
        return exit_not_as_expected;
    }

private:
    std::unique_ptr<WholeFile> file_;
};

int write_whole(const std::string& text, const ExportOptions& options) {
    Destination out(options);
    (void)out.write(core::as_bytes(text));
    return out.finish();
}

/// What Wireshark 4.0 decodes, that of Debian 12: of newer versions it shows no more than a name.
void cap_versions(scenario::Scenario& scenario) {
    using core::ApiKey;
    constexpr std::pair<ApiKey, std::int16_t> caps[] = {
        {ApiKey::produce, 8},          {ApiKey::fetch, 11},
        {ApiKey::list_offsets, 5},     {ApiKey::metadata, 9},
        {ApiKey::api_versions, 3},     {ApiKey::offset_for_leader_epoch, 3},
        {ApiKey::init_producer_id, 3}, {ApiKey::create_topics, 5}};
    for (const auto& [api, cap] : caps) {
        const auto [own, is_new] = scenario.versions.emplace(api, cap);
        if (!is_new) own->second = std::min(own->second, cap);
    }
}

/// The scenario that is run for what no trace holds, bytes and figures, and the trace that it must
/// agree with, if it comes from one.
struct ToRun {
    scenario::Scenario scenario;
    std::optional<LoadedTrace> stored;
};

std::expected<ToRun, Exit> find_what_to_run(const ExportOptions& options) {
    const auto is_trace = names_trace(options.choice);
    if (!is_trace) return std::unexpected(exit_bad_input);
    if (!*is_trace) {
        auto scenario = load(options.choice);
        if (!scenario) return std::unexpected(exit_bad_input);
        return ToRun{std::move(*scenario), std::nullopt};
    }
    auto stored = read_intact_trace(options.choice.name);
    if (!stored) return std::unexpected(stored.error());
    return ToRun{std::move(stored->scenario), std::move(stored->trace)};
}

bool has_result(const Run& run) {
    if (run.error().empty()) return true;
    report_problem(run.error());
    return false;
}

/// Of a trace that does not come out the same again.
void complain_of_deviation(const ToRun& what, Run& run) {
    if (!what.stored) return;
    TraceReader again = run.recorder().reader();
    if (const auto other = deviation(*what.stored, again))
        report_problem(sentence(what.stored->header, *other));
}

int export_pcap(const ExportOptions& options) {
    auto what = find_what_to_run(options);
    if (!what) return what.error();
    if (options.decodable) cap_versions(what->scenario);
    Destination out(options);
    Run run(what->scenario);
    PcapExport capture(run.world().names(), what->scenario.came.time_zero,
                       [&](core::BytesView bytes) { return out.write(bytes); });
    for (const scenario::Service& service : what->scenario.services)
        capture.add_service(service.id);
    run.world().subscribe(capture);
    run.world().network().set_tap(&capture);
    run.finish([&] { return !was_interrupted() && capture.good(); });
    if (!has_result(run)) return exit_bad_input;
    // With other versions it is another run on purpose.
    if (!options.decodable && capture.good()) complain_of_deviation(*what, run);
    return out.finish();
}

int export_sqlite(const ExportOptions& options) {
    const auto what = find_what_to_run(options);
    if (!what) return what.error();
    constexpr core::Duration interval = core::milliseconds(100);
    Destination out(options);
    SqliteExport database;
    Run run(what->scenario);
    FigureSeries series(run, [&](const Sample& sample) {
        database.add_figure(sample.time, sample.node, sample.name, sample.value);
    });
    series.finish(interval, [] { return !was_interrupted(); });
    if (!has_result(run)) return exit_bad_input;
    if (was_interrupted()) return exit_interrupted;
    complain_of_deviation(*what, run);
    TraceReader reader = run.recorder().reader();
    database.add_events(reader);
    const auto built = database.write_to([&](core::BytesView bytes) { return out.write(bytes); });
    if (!built) {
        complain("brokerscope: " + built.error());
        return database.ran_out_of_memory() ? exit_bad_input : exit_not_as_expected;
    }
    return out.finish();
}

int export_dot(const ExportOptions& options) {
    if (options.record.empty()) {
        report_problem(
            "--to dot draws the causes of one record. Name it with --record, such as --record "
            "shop/3.");
        return exit_bad_input;
    }
    const auto source = TraceSource::open(options.choice);
    if (!source) return exit_bad_input;
    if (source->is_damaged()) return exit_not_as_expected;
    TraceReader reader(source->store());
    const TraceIndex index(reader);
    const auto life = life_of(reader, index, options.record);
    if (!life) return exit_bad_input;
    return write_whole(sim::export_dot(reader, CausalGraph(index), *life), options);
}

int export_jsonl(const ExportOptions& options) {
    const auto source = TraceSource::open(options.choice);
    if (!source) return exit_bad_input;
    if (source->is_damaged()) return exit_not_as_expected;
    Destination out(options);
    TraceReader reader(source->store());
    (void)sim::export_jsonl(reader, [&](core::BytesView bytes) { return out.write(bytes); });
    return out.finish();
}

/// What pictures are made of: a run that ends now, or what a trace file holds.
std::expected<std::shared_ptr<const Recording>, Exit> record(const ScenarioChoice& choice) {
    const auto is_trace = names_trace(choice);
    if (!is_trace) return std::unexpected(exit_bad_input);
    if (*is_trace) {
        auto stored = read_intact_trace(choice.name);
        if (!stored) return std::unexpected(stored.error());
        return Recording::of(std::move(*stored));
    }
    auto scenario = load(choice);
    auto recording = scenario ? Recording::make(std::move(*scenario)) : nullptr;
    if (!recording) return std::unexpected(exit_bad_input);
    return recording;
}

int export_picture(const ExportOptions& options) {
    const auto recorded = record(options.choice);
    if (!recorded) return recorded.error();
    const std::shared_ptr<const Recording>& recording = *recorded;
    if (!recording->complaint().empty()) {
        report_problem(recording->complaint());
        return exit_bad_input;
    }
    const auto text = svg_of(*recording, options.picture);
    return text ? write_whole(*text, options) : int{exit_bad_input};
}

int export_postmortem(const Common& common, const ExportOptions& options) {
    auto run = explain_choice(common, options.choice, {.language = common.language});
    if (!run) return run.error();
    const ExplainedIncident incident{
        run->recording, std::move(run->explanation),
        run->is_from_trace ? options.choice.command_line("replay") : ""};
    if (options.to == "markdown")
        return write_whole(
            sealed(postmortem_markdown(incident, common.language), OutputKind::postmortem),
            options);
    return write_whole(
        postmortem_html(incident, common.language, scene::theme_named(options.picture.theme)),
        options);
}

/// A lesson's page, if that is what the name stands for; else a post-mortem.
int export_page(const Common& common, ExportOptions options) {
    const std::string name = options.choice.name;
    if (name == "-" || find_scenario(name)) return export_postmortem(common, options);
    const lesson::Library library = lesson::load_library(library_folder());
    const lesson::Lesson* found = library.find(name);
    if (found != nullptr && !options.without_lesson) {
        const auto prepared = lesson::prepare(*found);
        if (!prepared) {
            complain(prepared.error());
            return exit_bad_input;
        }
        return write_whole(lesson::html_of(**prepared, library.glossary, common.language,
                                           scene::theme_named(options.picture.theme)),
                           options);
    }
    if (found != nullptr) options.choice.name = found->scenario;
    return export_postmortem(common, options);
}

int export_run(const Common& common, const ExportOptions& options) {
    exit_immediately_on_interruption();
    if (common.json && options.to != "jsonl") {
        report_problem("export has no --json option. Use --to jsonl for JSON Lines.");
        return exit_bad_input;
    }
    if (options.decodable && options.to != "pcap") {
        report_problem("--decodable applies only to --to pcap");
        return exit_bad_input;
    }
    if (options.to == "markdown") return export_postmortem(common, options);
    if (options.to == "html") return export_page(common, options);
    if (options.to == "pcap") return export_pcap(options);
    if (options.to == "sqlite") return export_sqlite(options);
    if (options.to == "dot") return export_dot(options);
    if (options.to == "jsonl") return export_jsonl(options);
    return export_picture(options);
}

}  // namespace

void add_export(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command =
        app.add_subcommand("export", "Export a run as a post-mortem, or for other tools");
    auto options = std::make_shared<ExportOptions>();
    options->choice.add_to(*command);
    accept_trace(*command);
    command->add_option("--to", options->to, "The output format")
        ->required()
        ->check(CLI::IsMember({"markdown", "pcap", "jsonl", "sqlite", "dot", "svg", "html"}));
    command->add_option("--out", options->out, "Write to this file (default: stdout)");
    command->add_flag("--decodable", options->decodable,
                      "For pcap: limit clients to API versions that Wireshark 4.0 decodes");
    command->add_option("--record", options->record,
                        "For dot: draw the causes of this record, such as shop/3");
    command->add_option("--at", options->picture.at,
                        "For svg: the time (1.5s) or event (#812) to draw (default: the end)");
    command
        ->add_option("--view", options->picture.view, "For svg: the view to draw (default: stage)")
        ->check(CLI::IsMember({"stage", "logs", "timeline"}));
    command
        ->add_option("--theme", options->picture.theme,
                     "For svg and html: the color theme (default: light)")
        ->check(CLI::IsMember({"light", "dark", "projector"}));
    command->add_option("--size", options->picture.size,
                        "For svg: the size in pixels (default: 1280x720)");
    command->add_flag("--no-lesson", options->without_lesson,
                      "For html of a lesson: write the post-mortem of its scenario instead");
    command->callback([&common, &exit, options] {
        options->picture.language = common.language;
        exit = export_run(common, *options);
    });
}

}  // namespace brokerscope::sim::cli
