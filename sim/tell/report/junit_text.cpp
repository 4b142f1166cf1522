#include "sim/tell/report/junit_text.h"

#include "core/base/printable.h"

namespace brokerscope::sim {

std::string junit_text(std::string_view text) {
    std::string valid = core::printable_lines(text);
    // U+FFFE and U+FFFF are valid UTF-8, but XML forbids them.
    for (const std::string_view forbidden : {"\xef\xbf\xbe", "\xef\xbf\xbf"})
        for (std::size_t at = 0; (at = valid.find(forbidden, at)) != std::string::npos;)
            valid.replace(at, forbidden.size(), "\xef\xbf\xbd");
    std::string escaped;
    for (const char c : valid) {
        switch (c) {
            case '&': escaped += "&amp;"; break;
            case '<': escaped += "&lt;"; break;
            case '>': escaped += "&gt;"; break;
            case '"': escaped += "&quot;"; break;
            default: escaped += c;
        }
    }
    return escaped;
}

}  // namespace brokerscope::sim
