#pragma once
// A YAML map that a random scenario builds up. Internal to this folder.

#include <string>
#include <string_view>

namespace brokerscope::sim {

/// Entries of a map on one line; none where it is empty.
class FlowEntries {
public:
    void add(std::string_view entry) {
        if (!text_.empty()) text_ += ", ";
        text_ += entry;
    }
    bool has(std::string_view words) const { return text_.contains(words); }
    bool empty() const { return text_.empty(); }
    std::string text() const { return "{" + text_ + "}"; }

private:
    std::string text_;
};

}  // namespace brokerscope::sim
