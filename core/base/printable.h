#pragma once
// Text from users and clients (titles, ids, names, paths), made safe to print.
//
// Such text may contain terminal escapes, line breaks or invalid UTF-8. Printed as it is, it could
// forge a line of a report or corrupt the terminal.

#include <string>
#include <string_view>

namespace brokerscope::core {

/// `text` as one line of valid UTF-8. Control characters become `\n`, `\r`, `\t` or `\u001b`, as do
/// Unicode line separators and direction overrides; an invalid byte becomes `\xff`. Backslashes are
/// kept, so a second call changes nothing.
std::string printable(std::string_view text);

/// Like `printable`, but keeps line feeds: for a message that has several lines on purpose.
std::string printable_lines(std::string_view text);

}  // namespace brokerscope::core
