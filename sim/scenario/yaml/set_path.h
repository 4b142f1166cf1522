#pragma once
// `set`: one value of the document replaced, or removed, by its dotted path. A path must exist in
// the format; it need not stand in the file, but for an item of a list.

#include "sim/scenario/yaml/document.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scenario {

/// The parts of a dotted path; a part in double quotes may have dots. Nothing if it is malformed.
std::optional<std::vector<std::string>> split_path(std::string_view path);

/// Puts `value` at `path`, null removing what is there. False, and a diagnostic at `place`, if the
/// path leads nowhere; the document is then as it was.
bool set_value(Node& document, std::string_view path, Place place, Node value,
               Diagnostics& diagnostics);

/// `clients.shp.send.count` makes a new client if there is none of that name, which is seldom
/// meant: what to say if that one turns out to be wrong. Nothing if the path makes no such name.
std::optional<std::string> doubt_about(const Node& document, std::string_view path);

/// `PATH=VALUE` of a command line, its value read as YAML. `source` numbers it for messages.
struct Setting {
    std::string path;
    Place place;
    Node value;
};
std::optional<Setting> parse_setting(std::string_view text, std::int32_t source,
                                     Diagnostics& diagnostics);

}  // namespace brokerscope::sim::scenario
