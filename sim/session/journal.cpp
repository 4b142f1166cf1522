#include "sim/session/journal.h"

#include "sim/judge/trace/whole_file.h"
#include "sim/platform/files.h"
#include "sim/run/acts_from_outside.h"
#include "sim/run/guest_recording.h"
#include "sim/run/run.h"
#include "sim/scenario/input/input_file.h"
#include "sim/session/stored_run.h"
#include "sim/session/version.h"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <utility>

namespace brokerscope::sim {

namespace {

constexpr std::string_view journal_key = "journal";
constexpr std::string_view unfinished_key = "unfinished";
/// Type, length and checksum (trace_file.h).
constexpr std::size_t block_header_bytes = 9;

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
    if (!behavior_level_of(journal.header))
        return std::unexpected(fmt::format(
            "its server was killed, and its inputs need a later behavior level. Open it with {}, "
            "which wrote it.",
            journal.header.product));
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
    std::FILE* file = platform::File::open(path, platform::File::Mode::append).to_stream();
    if (file == nullptr)
        return std::unexpected(fmt::format("{}: cannot write: {}", path, std::strerror(errno)));
    // Without a buffer, a block is one system call, so SIGKILL seldom leaves a part of it.
    (void)std::setvbuf(file, nullptr, _IONBF, 0);
    return Journal(file, run);
}

std::expected<void, std::string> Journal::append() {
    const std::vector<StampedGuestInput>& inputs = run_->inputs_from_outside();
    if (!file_ || written_ == inputs.size()) return {};
    const core::Bytes block =
        inputs_block(encode_from(inputs, std::exchange(written_, inputs.size())));
    if (std::fwrite(block.data(), 1, block.size(), file_.get()) == block.size()) return {};
    std::string error = std::strerror(errno);
    file_.reset();
    return std::unexpected(std::move(error));
}

std::expected<LoadedTrace, std::string> load_trace_or_journal(const std::string& path) {
    const auto bytes = read_input_file(path);
    if (!bytes) return std::unexpected("cannot read: " + bytes.error());
    auto journal = read_trace(core::as_bytes(*bytes));
    if (!journal || std::ranges::none_of(journal->header.more, is_journal_key)) return journal;
    auto trace = complete(*journal, path);
    if (!trace) return trace;
    // No journal has a footer. It is damaged if what cannot be read may have held an input.
    const std::optional<TraceDamage>& damage = journal->damage;
    if (damage && bytes->size() - damage->offset >= block_header_bytes) trace->damage = damage;
    trace->header.more.emplace_back(unfinished_key,
                                    std::to_string(damage ? damage->offset : bytes->size()));
    return trace;
}

std::string unfinished_notice(const TraceHeader& header) {
    for (const auto& [key, offset] : header.more)
        if (key == unfinished_key)
            return fmt::format(
                "the recording is incomplete: it is cut off at byte {}, because its server was "
                "killed, is still running or could not write. Results cover only the requests up "
                "to there.",
                offset);
    return {};
}

std::string journal_beside(const std::string& recording, int number) {
    return number == 1 ? recording + ".journal" : fmt::format("{}.journal.{}", recording, number);
}

}  // namespace brokerscope::sim
