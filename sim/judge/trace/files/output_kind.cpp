#include "sim/judge/trace/files/output_kind.h"

#include "core/base/hash.h"
#include "sim/judge/trace/files/output_target.h"
#include "sim/scenario/input/input_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <filesystem>

namespace brokerscope::sim {

namespace {

/// How a file of a kind starts, and what else is near its start. One of a kind's rows must match.
struct Signature {
    OutputKind kind;
    std::string_view name;
    std::string_view start;
    std::string_view part = {};
};

constexpr auto signatures = std::to_array<Signature>({
    {OutputKind::trace, "a trace", "brktrace"},
    {OutputKind::account, "an account", "record,key,topic,"},
    {OutputKind::sweep, "a sweep result", "{\n \"product\": ", R"("runs": )"},
    {OutputKind::junit, "a JUnit report", "<?xml", R"(<testsuite name="brokerscope )"},
    {OutputKind::junit, "a JUnit report", "<?xml", R"(<testsuite name="crash-test.)"},
    {OutputKind::html, "a web page", "<!", R"(<meta name="generator" content="Brokerscope">)"},
    {OutputKind::html, "a web page", "<!", "<title>Brokerscope</title>"},
    {OutputKind::sarif, "a SARIF report", "{", R"("name": "Brokerscope")"},
    {OutputKind::baseline, "a baseline", "", R"("brokerscope_baseline")"},
    {OutputKind::snapshot, "a snapshot", "{", R"("brokerscope_snapshot")"},
    {OutputKind::gradescope, "a Gradescope result", "{", R"("test_output_format")"},
    {OutputKind::ready_file, "a ready file", R"({"bootstrap.servers":)", R"("pid":)"},
    {OutputKind::svg, "an SVG picture", "<", R"(" role="group" font-family=")"},
    {OutputKind::pcap, "a packet capture", "\x4d\x3c\xb2\xa1"},
    {OutputKind::pcap, "a packet capture", "\xa1\xb2\x3c\x4d"},
    {OutputKind::jsonl, "a JSONL export", R"({"id": )", R"("time_ns": )"},
    {OutputKind::sqlite, "an SQLite export", "SQLite format 3", "CREATE TABLE figures (time_ns"},
    {OutputKind::dot, "a DOT graph", "digraph causes {"},
    {OutputKind::scenario, "an unedited scenario", ""},
    {OutputKind::postmortem, "an unedited post-mortem", ""},
});

bool is_sealed(std::string_view text, OutputKind kind) {
    const std::size_t last_line = text.substr(0, text.size() - 1).rfind('\n') + 1;
    return sealed(text.substr(0, last_line), kind) == text;
}

}  // namespace

std::string why_not_replaceable(const std::string& path, OutputKind kind) {
    std::error_code missing;
    if (find_output_target(path).kind != OutputTarget::Kind::file ||
        std::filesystem::is_empty(path, missing) || missing)
        return {};
    constexpr std::size_t scenario_bytes = 2 << 20, start_bytes = 64 << 10;
    const bool has_seal = kind == OutputKind::scenario || kind == OutputKind::postmortem;
    const auto start = read_start_to_update(path, has_seal ? scenario_bytes : start_bytes);
    if (!start) return fmt::format("{} exists, and cannot be read: {}", path, start.error());
    const auto matches = [&](const Signature& one) {
        return one.kind == kind && start->starts_with(one.start) && start->contains(one.part);
    };
    if (has_seal ? is_sealed(*start, kind) : std::ranges::any_of(signatures, matches)) return {};
    return fmt::format(
        "{} exists, and is not {} that Brokerscope wrote. Choose another name, or delete the file.",
        path, std::ranges::find(signatures, kind, &Signature::kind)->name);
}

std::string sealed(std::string_view text, OutputKind kind) {
    const std::string whole = fmt::format("{}{}", text, text.ends_with('\n') ? "" : "\n");
    const std::string seal =
        fmt::format("Brokerscope replaces this file only while it has the checksum {:016x}.",
                    core::hash64(whole));
    return whole + (kind == OutputKind::scenario ? "# " + seal : "<!-- " + seal + " -->") + '\n';
}

}  // namespace brokerscope::sim
