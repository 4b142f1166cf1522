#include "sim/session/journal.h"

#include "sim/judge/trace/whole_file.h"
#include "sim/run/acts_from_outside.h"
#include "sim/run/guest_recording.h"
#include "sim/run/run.h"
#include "sim/session/stored_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

namespace {

constexpr std::string_view journal_key = "journal";

bool is_journal_key(const std::pair<std::string, std::string>& entry) {
    return entry.first == journal_key;
}

/// Returns why the run cannot follow the inputs, or nothing.
std::string repeat(const std::vector<StampedGuestInput>& inputs, Run& run) {
    for (const auto& [at, input] : inputs) {
        run.run_until(at.at - core::nanoseconds(1));
        if (input.kind != GuestInput::Kind::act)
            run.receive(input);
        else if (const auto done = perform_act(run, input.text); !done)
            return done.error();
        if (run.has_ended() || run.inputs_from_outside().back().at.step != at.step)
            return "the run differs from the one that was recorded";
    }
    return {};
}

std::expected<LoadedTrace, std::string> complete(const LoadedTrace& journal,
                                                 const std::string& path) {
    const auto outside = outside_of(journal);
    auto scenario = scenario_of(journal.header, path);
    if (!outside || !*outside || !scenario ||
        (*outside)->advertised.size() != scenario->cluster.brokers.size())
        return std::unexpected("its server was killed, and what it left is damaged");
    const std::vector<StampedGuestInput> inputs = std::exchange((*outside)->inputs, {});
    (*outside)->before = std::make_shared<scenario::Scenario>(*scenario);
    add_guests(journal.header, *scenario);
    scenario->came.outside = *outside;
    Run run(*std::move(scenario), {.keep_inputs = true});
    run.run_until(core::Instant{0});
    if (const std::string error = repeat(inputs, run); !error.empty())
        return std::unexpected(
            fmt::format("its server was killed, and its inputs cannot be run again: {}. Open it "
                        "with {}, which wrote it.",
                        error, journal.header.product));
    if (!run.guests()->has_ended()) run.receive({.kind = GuestInput::Kind::end});
    run.finish();

    TraceHeader header = journal.header;
    std::erase_if(header.more, is_journal_key);
    forget_guests(header);
    add_findings(run, header);
    describe_guests(**outside, run.whole_scenario(), header);
    core::Bytes file;
    const auto append = [&](core::BytesView bytes) {
        file.insert(file.end(), bytes.begin(), bytes.end());
        return true;
    };
    (void)write_trace(header, run.recorder().store(), append, encode(run.inputs_from_outside()));
    return read_trace(file);
}

}  // namespace

std::expected<Journal, std::string> Journal::begin(const std::string& path, TraceHeader header,
                                                   const Run& run) {
    header.more.emplace_back(journal_key, "1");
    describe_guests(*run.scenario().came.outside, run.scenario(), header);
    WholeFile beginning(path, WholeFile::Access::owner_only);
    (void)beginning.write(trace_beginning(header));
    if (const auto written = beginning.finish(); !written) return std::unexpected(written.error());
    return Journal(std::fopen(path.c_str(), "abe"), run);
}

void Journal::append() {
    const std::vector<StampedGuestInput>& inputs = run_->inputs_from_outside();
    if (!file_ || written_ == inputs.size()) return;
    const core::Bytes block =
        inputs_block(encode_from(inputs, std::exchange(written_, inputs.size())));
    if (std::fwrite(block.data(), 1, block.size(), file_.get()) != block.size() ||
        std::fflush(file_.get()) != 0)
        file_.reset();
}

std::expected<LoadedTrace, std::string> load_trace_or_journal(const std::string& path) {
    auto trace = load_trace(path);
    if (!trace || std::ranges::none_of(trace->header.more, is_journal_key)) return trace;
    return complete(*trace, path);
}

}  // namespace brokerscope::sim
