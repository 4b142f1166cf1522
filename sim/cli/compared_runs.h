#pragma once
// What `run --compare` puts beside a run: variants of its file, and changes as `--set` takes them.

#include "sim/cli/command.h"

#include <string>
#include <string_view>

namespace brokerscope::sim::cli {

/// A run to compare with, and what its column is called.
struct ComparedRun {
    std::string name;
    ScenarioChoice choice;
};

/// `written` is a variant, `story`, or changes: `cluster.disk.profile=hdd; cluster.brokers=5`, of
/// which the first may be a variant. All else is as in `run`.
ComparedRun compared_with(const ScenarioChoice& run, std::string_view written);

}  // namespace brokerscope::sim::cli
