#pragma once
// An output replaces only an empty file or one of its own kind. If a user forgets the value of an
// option, the shell gives it the first input, and nothing else would notice.

#include <cstdint>
#include <string>
#include <string_view>

namespace brokerscope::sim {

enum class OutputKind : std::uint8_t {
    trace,
    account,
    sweep,
    junit,
    html,
    sarif,
    baseline,
    snapshot,
    gradescope,
    ready_file,
    svg,
    pcap,
    jsonl,
    sqlite,
    dot,
    scenario,    ///< as `sealed` leaves it
    postmortem,  ///< likewise
};

/// Empty if such an output may be written to `path`; otherwise a sentence that starts with `path`.
std::string why_not_replaceable(const std::string& path, OutputKind kind);

/// Users edit the scenarios and post-mortems that commands save. This adds a comment with a
/// checksum, which tells an edited file from one that may be replaced.
std::string sealed(std::string_view text, OutputKind kind = OutputKind::scenario);

}  // namespace brokerscope::sim
