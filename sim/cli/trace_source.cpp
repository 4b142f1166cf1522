#include "sim/cli/trace_source.h"

#include "core/base/printable.h"
#include "core/base/shell_word.h"
#include "sim/session/journal.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace brokerscope::sim::cli {

namespace {

/// Who something happened at, or a message was for; the world itself is the empty name.
std::vector<std::string_view> nodes_of(TraceReader& reader) {
    const trace::NameTable& names = reader.names();
    std::vector<bool> seen(names.size());
    seen[0] = true;
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        seen[event.node.value] = true;
        if (const auto* sent = std::get_if<trace::MessageSent>(&event.payload))
            seen[sent->from.value] = seen[sent->to.value] = true;
    }
    std::vector<std::string_view> nodes{"world"};
    for (std::uint32_t i = 1; i < names.size(); ++i)
        if (seen[i]) nodes.push_back(names.text(trace::Name{i}));
    return nodes;
}

/// `shop/1 to shop/5, mail/1`: every record that was sent; of many clients the first few.
std::string records_in(TraceReader& reader) {
    std::map<trace::Name, std::int64_t> last;  // of each client
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        const auto* sent = std::get_if<trace::RecordSent>(&event.payload);
        if (sent == nullptr) continue;
        std::int64_t& number = last[event.node];
        number = std::max(number, sent->record.value + sent->count - 1);
    }
    constexpr std::size_t shown_max = 5;
    std::string text;
    std::size_t shown = 0;
    for (const auto& [client, number] : last) {
        if (shown++ == shown_max) return text + " …";
        const std::string_view name = reader.names().text(client);
        text += fmt::format("{}{}/1", text.empty() ? "" : ", ", name);
        if (number > 1) text += fmt::format(" to {}/{}", name, number);
    }
    return text;
}

void complain_of_damage(const std::string& path, const LoadedTrace& trace) {
    const auto say = [&](const std::string& text) {
        complain(core::printable(path + ": " + text));
    };
    const std::string unfinished = unfinished_notice(trace.header);
    if (const auto& damage = trace.damage) {
        say(fmt::format(
            "damaged at byte {}: {}. `brokerscope trace` prints the events up to that point.",
            damage->offset, damage->reason));
        if (!unfinished.empty())
            say(fmt::format("the other commands accept its intact part: head -c {} {} > part.trace",
                            damage->offset, core::shell_word(path)));
    } else if (!unfinished.empty()) {
        say(unfinished);
    }
    if (const std::string journal = journal_beside(path); is_trace_file(journal))
        say(fmt::format("another server has not finished recording to this file. Its run is in {}.",
                        journal));
}

bool is_intact(const std::string& path, const LoadedTrace& trace) {
    complain_of_damage(path, trace);
    return !trace.damage;
}

}  // namespace

void accept_trace(CLI::App& command) {
    command.get_option("SCENARIO")
        ->description("A library scenario ID, a scenario or trace file, or - for standard input");
}

std::optional<bool> names_trace(const ScenarioChoice& choice) {
    if (!is_trace_file(choice.name)) return false;
    if (choice.variant.empty() && choice.sets.empty() && !choice.seed) return true;
    report_problem(fmt::format(
        "{} is a trace of one run. --seed, --variant and --set apply only to scenarios.",
        choice.name));
    return std::nullopt;
}

std::expected<StoredRun, Exit> read_intact_trace(const std::string& path) {
    auto stored = open_run(path);
    if (stored) {
        if (!is_intact(path, stored->trace)) return std::unexpected(exit_not_as_expected);
        return std::move(*stored);
    }
    // A recording of real clients fails to open if the cut went through their inputs.
    const auto trace = load_trace_or_journal(path);
    if (trace && !is_intact(path, *trace)) return std::unexpected(exit_not_as_expected);
    // Only errors in the stored scenario take several lines.
    complain(trace ? stored.error() : core::printable(stored.error()));
    return std::unexpected(exit_bad_input);
}

std::optional<TraceSource> TraceSource::open(const ScenarioChoice& choice) {
    TraceSource source;
    const auto is_trace = names_trace(choice);
    if (!is_trace) return std::nullopt;
    if (*is_trace) {
        auto loaded = load_trace_or_journal(choice.name);
        if (!loaded) {
            complain(core::printable(fmt::format("{}: {}", choice.name, loaded.error())));
            return std::nullopt;
        }
        complain_of_damage(choice.name, *loaded);
        source.file_ = std::make_unique<LoadedTrace>(std::move(*loaded));
        return source;
    }
    const auto loaded = load_with_text(choice);
    if (!loaded || !has_room(*loaded)) return std::nullopt;
    source.run_ = std::make_unique<Run>(loaded->scenario);
    source.run_->finish([] { return !was_interrupted(); });
    if (was_interrupted()) return std::nullopt;
    if (source.run_->error().empty()) return source;
    report_problem(source.run_->error());
    return std::nullopt;
}

bool know_nodes(TraceReader& reader, const std::vector<std::string>& nodes) {
    if (nodes.empty()) return true;
    const std::vector<std::string_view> known = nodes_of(reader);
    for (const std::string& node : nodes) {
        if (std::ranges::find(known, node) != known.end()) continue;
        report_problem(
            fmt::format("the run has no node \"{}\"{}", node, scenario::did_you_mean(node, known)));
        return false;
    }
    return true;
}

std::optional<std::vector<Place>> life_of(TraceReader& reader, const TraceIndex& index,
                                          const std::string& record) {
    if (const auto id = parse_record(record, reader.names())) {
        std::vector<Place> life = index.life_of(*id);
        if (!life.empty()) return life;
    }
    const std::string all = records_in(reader);
    report_problem(
        fmt::format("the run has no record {}; it has {}", record, all.empty() ? "none" : all));
    return std::nullopt;
}

}  // namespace brokerscope::sim::cli
