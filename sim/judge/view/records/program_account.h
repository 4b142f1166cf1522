#pragma once
// What a crash test has found out about a real program. The events of its recording cannot show
// that, because the program's results are outside Kafka. So the header of the recording holds it.

#include "core/base/time.h"
#include "sim/judge/trace/files/trace_file.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

/// The name of its finding, as for `explain --check`.
inline constexpr std::string_view crash_test_check = "crash-test";

/// Its texts are printable, and in the language of the test's report.
struct ProgramAccount {
    /// An input record, or an item of the result if those do not match the input.
    struct Record {
        std::string name;
        std::int64_t offset = -1;  ///< -1: it is no input record
        std::int64_t copies = 0;   ///< in the result
    };
    struct Step {
        enum class Kind : std::uint8_t { other, fetch, commit, fault, end, start };
        Kind kind = Kind::other;
        core::Instant time;
        std::int64_t offset = -1;  ///< of a commit
        std::string text;          ///< empty: it is only drawn
    };

    std::string program, result;  ///< as the user has typed them
    std::string headline, cause, fix;
    std::string partition;  ///< of `records`; may be empty
    /// These add up to the input, or else to the items of the result without faults.
    std::int64_t once = 0, repeated = 0, lost = 0, waiting = 0;
    std::vector<Record> records = {};  ///< the harmed one and its neighbors
    std::size_t harmed = 0;            ///< its place; not a place if there are no records
    std::vector<Step> steps = {};      ///< in the order of their times

    std::int64_t total() const { return once + repeated + lost + waiting; }
    /// When the harm became final: at the last fault, or at the commit past the record after that.
    core::Instant moment() const;
};

void add_program_account(const ProgramAccount& account, TraceHeader& header);
/// Nothing if the header has none.
std::optional<ProgramAccount> read_program_account(const TraceHeader& header);

}  // namespace brokerscope::sim
