#pragma once
// `run --account`: the account as CSV, with one row for each record and reader.

#include "sim/cli/command.h"
#include "sim/judge/verdict/report.h"

#include <optional>
#include <string>

namespace brokerscope::sim {
class RecordList;
class Run;
}  // namespace brokerscope::sim

namespace brokerscope::sim::cli {

struct AccountFile {
    std::string path;  ///< empty: none is wanted
    std::optional<std::string> key, value;
    std::string at;

    void add_to(CLI::App& command);
    /// Prints an error and returns false if an option is malformed.
    bool check() const;
    /// Prints an error and returns false on failure. Pre: `run` has stored its trace.
    bool write(Run& run, const Report& report, const RecordList& list) const;
};

}  // namespace brokerscope::sim::cli
