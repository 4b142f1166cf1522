#include "sim/session/journal.h"

#include "sim/judge/trace/files/whole_file.h"
#include "sim/platform/files.h"
#include "sim/run/guests/acts_from_outside.h"
#include "sim/run/guests/guest_recording.h"
#include "sim/run/run.h"
#include "sim/session/replay.h"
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
constexpr std::string_view journal_version = "2";
constexpr std::string_view unfinished_key = "unfinished";
constexpr std::string_view no_events_key = "no-events";
/// Type, length and checksum (trace_file.h).
constexpr std::size_t block_header_bytes = 9;
/// Describing the clients copies the scenario, which is too slow for every request.
constexpr core::Duration pairs_interval = core::milliseconds(100);

bool is_journal_key(const std::pair<std::string, std::string>& entry) {
    return entry.first == journal_key;
}

bool is_idle(const trace::Payload& payload) {
    if (const auto* sent = std::get_if<trace::MessageSent>(&payload)) return sent->quiet;
    if (const auto* delivered = std::get_if<trace::MessageDelivered>(&payload))
        return delivered->quiet;
    return std::holds_alternative<trace::RequestParked>(payload);
}

core::Instant time_of_last_event(const LoadedTrace& journal) {
    TraceReader reader(*journal.store);
    return reader.size() == 0 ? core::Instant{0} : reader.at(reader.size() - 1).time;
}

/// Returns why the run cannot follow the inputs, or nothing.
std::string repeat(const std::vector<StampedGuestInput>& inputs, Run& run) {
    for (const auto& [at, input] : inputs) {
        if (!run.run_until(std::max(run.now(), at - core::nanoseconds(1))))
            return "the run ends before they do";
        if (input.kind != GuestInput::Kind::act)
            run.receive(input);
        else if (const auto done = perform_act(run, input.text); !done)
            return done.error();
    }
    return {};
}

/// Without the clients and topics that were appended later, because the inputs create them again.
TraceHeader header_at_start(TraceHeader header) {
    const HeaderPairs::value_type last(journal_key, journal_version);
    header.more.erase(std::ranges::find(header.more, last), header.more.end());
    return header;
}

/// Runs the inputs again, and then ends the run as a server does.
std::expected<LoadedTrace, std::string> run_again(const LoadedTrace& journal,
                                                  const std::string& path) {
    const auto outside = outside_of(journal);
    auto scenario = scenario_of(journal.header, path);
    if (!outside || !*outside || !scenario ||
        (*outside)->advertised.size() != scenario->cluster.brokers.size())
        return std::unexpected("its server was killed, and what it left is damaged");
    const std::vector<StampedGuestInput> inputs = std::exchange((*outside)->inputs, {});
    (*outside)->before = std::make_shared<scenario::Scenario>(*scenario);
    add_guests(header_at_start(journal.header), *scenario);
    scenario->came.outside = *outside;
    Run run(*std::move(scenario), {.keep_inputs = true});
    run.run_until(core::Instant{0});
    if (const std::string error = repeat(inputs, run); !error.empty())
        return std::unexpected(
            fmt::format("its server was killed, and its inputs cannot be run again: {}. Open it "
                        "with {}, which wrote it.",
                        error, journal.header.product));
    run.run_until(std::max(run.now(), time_of_last_event(journal)));
    if (!run.guests()->has_ended()) run.receive({.kind = GuestInput::Kind::end});
    run.finish();

    TraceHeader header = journal.header;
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

/// Without a last input that ends it, a rerun of the recording would never stop.
std::expected<LoadedTrace, std::string> as_stored(LoadedTrace journal) {
    const auto outside = outside_of(journal);
    if (!outside || !*outside)
        return std::unexpected("its server was killed, and what it left is damaged");
    std::vector<StampedGuestInput>& inputs = (*outside)->inputs;
    const core::Instant last =
        std::max(time_of_last_event(journal), inputs.empty() ? core::Instant{0} : inputs.back().at);
    inputs.push_back({last + core::nanoseconds(1), {.kind = GuestInput::Kind::end}});
    journal.inputs = encode(inputs);
    return journal;
}

std::expected<LoadedTrace, std::string> recording_of(LoadedTrace journal, const std::string& path) {
    if (journal.store->size() == 0) return run_again(journal, path);
    if (journal.header.product == this_product().product)
        if (auto whole = run_again(journal, path)) {
            TraceReader again(*whole->store);
            if (!deviation(journal, again)) return whole;
        }
    return as_stored(std::move(journal));
}

}  // namespace

std::expected<std::unique_ptr<Journal>, std::string> Journal::begin(const std::string& path,
                                                                    TraceHeader header, Run& run) {
    describe_guests(*run.scenario().came.outside, run.scenario(), header);
    header.more.emplace_back(journal_key, journal_version);  // last: see header_at_start
    WholeFile beginning(path, WholeFile::Access::owner_only);
    (void)beginning.write(trace_beginning(header));
    if (const auto written = beginning.finish(); !written) return std::unexpected(written.error());
    std::FILE* file = platform::File::open(path, platform::File::Mode::append).to_stream();
    if (file == nullptr)
        return std::unexpected(fmt::format("{}: cannot write: {}", path, std::strerror(errno)));
    // Without a buffer, an append is one system call, so SIGKILL seldom leaves a part of it.
    (void)std::setvbuf(file, nullptr, _IONBF, 0);
    return std::unique_ptr<Journal>(new Journal(file, run, header));
}

Journal::Journal(std::FILE* file, Run& run, const TraceHeader& header)
    : file_(file),
      run_(run),
      written_pairs_(header.more.begin(), header.more.end()),
      unwritten_(run.world().names()) {
    TraceReader boot = run.recorder().reader();
    for (std::size_t place = 0; place < boot.size(); ++place) {
        Row row;
        to_row(boot.at(place), row);
        unwritten_.append(row);
    }
    run_.world().subscribe(*this);
}

Journal::~Journal() { run_.world().unsubscribe(*this); }

void Journal::on_event(const trace::Event& event) {
    // Nothing is appended while a server settles, and a recording is about to replace the journal.
    if (!file_ || run_.phase() != trace::Phase::story) return;
    has_news_ = has_news_ || !is_idle(event.payload);
    to_row(event, folder_.room());
    folder_.add(event);
}

HeaderPairs Journal::new_pairs() {
    TraceHeader now;
    describe_guests(*run_.scenario().came.outside, run_.whole_scenario(), now);
    std::erase_if(now.more, [&](const auto& pair) {
        // Only a run that has ended knows that no client ever connects.
        return pair.first == no_client_key || !written_pairs_.insert(pair).second;
    });
    return now.more;
}

std::expected<void, std::string> Journal::append() {
    if (!file_) return {};
    core::Bytes bytes;
    const auto add = [&](const core::Bytes& block) {
        bytes.insert(bytes.end(), block.begin(), block.end());
    };
    if (const auto& inputs = run_.inputs_from_outside(); written_inputs_ < inputs.size())
        add(inputs_block(encode_from(inputs, std::exchange(written_inputs_, inputs.size()))));
    // A flush stores the open exchanges in full, so an idle cluster must not cause one.
    if (std::exchange(has_news_, false)) {
        folder_.flush();
        may_have_new_pairs_ = true;
    }
    if (const trace::NameTable& names = unwritten_.names(); written_names_ < names.size()) {
        add(names_block(names, std::exchange(written_names_, names.size())));
        next_pairs_ = run_.now();  // a new client or topic has a new name
    }
    if (may_have_new_pairs_ && run_.now() >= next_pairs_) {
        if (const HeaderPairs pairs = new_pairs(); !pairs.empty()) add(pairs_block(pairs));
        may_have_new_pairs_ = false;
        next_pairs_ = run_.now() + pairs_interval;
    }
    for (std::size_t i = 0; i < unwritten_.chunk_count(); ++i)
        add(short_events_block(unwritten_.chunk(i)));
    unwritten_.clear();
    if (bytes.empty() || std::fwrite(bytes.data(), 1, bytes.size(), file_.get()) == bytes.size())
        return {};
    std::string error = std::strerror(errno);
    file_.reset();
    return std::unexpected(std::move(error));
}

std::expected<LoadedTrace, std::string> load_trace_or_journal(const std::string& path) {
    const auto bytes = read_trace_bytes(path);
    if (!bytes) return std::unexpected("cannot read: " + bytes.error());
    auto journal = read_trace(core::as_bytes(*bytes));
    if (!journal || std::ranges::none_of(journal->header.more, is_journal_key)) return journal;
    const std::optional<TraceDamage> damage = std::exchange(journal->damage, std::nullopt);
    if (journal->store->size() == 0) journal->header.more.emplace_back(no_events_key, "");
    auto trace = recording_of(*std::move(journal), path);
    if (!trace) return trace;
    std::erase_if(trace->header.more, is_journal_key);
    // No journal has a footer. It is damaged if what cannot be read may have held an input.
    if (damage && bytes->size() - damage->offset >= block_header_bytes) trace->damage = damage;
    trace->header.more.emplace_back(unfinished_key,
                                    std::to_string(damage ? damage->offset : bytes->size()));
    return trace;
}

bool has_recorded_events(const TraceHeader& header) {
    return std::ranges::count(header.more, no_events_key, &HeaderPairs::value_type::first) == 0;
}

std::string unfinished_notice(const TraceHeader& header) {
    const std::string rerun =
        has_recorded_events(header)
            ? ""
            : fmt::format(" It has no events, so {} has run those requests again.",
                          this_product().product);
    for (const auto& [key, offset] : header.more)
        if (key == unfinished_key)
            return fmt::format(
                "the recording is incomplete: it is cut off at byte {}, because its server was "
                "killed, is still running or could not write. Results cover only the requests up "
                "to there.{}",
                offset, rerun);
    return {};
}

std::string journal_beside(const std::string& recording, int number) {
    return number == 1 ? recording + ".journal" : fmt::format("{}.journal.{}", recording, number);
}

}  // namespace brokerscope::sim
