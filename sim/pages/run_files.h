#pragma once
// Scenarios from links and files, and runs as files to download.

#include "sim/pages/page.h"
#include "sim/scenario/diagnostics.h"
#include "sim/session/recording.h"

#include <string>

namespace brokerscope::sim::web {

/// The text of a scenario file, and where it is stored.
struct Source {
    std::string id;  ///< in the library; empty for any other file
    std::string path;
    std::string text;
};

/// `place` has `scenario` (an ID), `text` or `file` (a path).
Result<Source> source_at(const Json& place, const Context& context);

/// One line for each error, without the scratch folder's name.
std::string message_of(const scenario::Diagnostics& diagnostics, const Context& context);
std::string without_scratch(std::string message, const Context& context);

/// `kind` is `scenario` or `trace`. Returns `{download: {name, text or path}}`.
Reply download_of(const Recording& recording, const std::string& kind, const Context& context);

/// The place of a run with its actions, at `time`.
Json place_of(const Recording& recording, core::Instant time);

}  // namespace brokerscope::sim::web
